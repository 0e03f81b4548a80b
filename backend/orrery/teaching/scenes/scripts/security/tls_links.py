"""A restarted API server checks the certificate of everybody who connects, and shows its own to etcd."""

from collections.abc import Sequence

from orrery.client.events import TlsHandshake
from orrery.cluster.pki import ETCD_CA
from orrery.etcd.events import EtcdHandshake
from orrery.kernel import MINUTE, localized
from orrery.teaching.scenes import focus, judged, state, trace
from orrery.teaching.scenes.scene import START, Do, Expect, Scene, SceneRun, Wait, say

CONTROL = ("system:kube-scheduler", "system:kube-controller-manager")


def _restart(run: SceneRun) -> None:
    for server in state.components(run, "kube-apiserver"):
        run.actions.fault("crash-process", component=server)
        run.actions.fault("restart-process", component=server)


def _clients(run: SceneRun) -> set[str]:
    """Who has shown a certificate to an API server."""
    return {event.client for event in trace.events(run, TlsHandshake) if not event.refused}


def _kubelets(run: SceneRun) -> list[str]:
    return [f"system:node:{name}" for name in state.workers(run)]


def _handshakes(run: SceneRun, clients: Sequence[str]) -> list[str]:
    """The first of each client."""
    first = [event for client in clients for event in trace.events(run, TlsHandshake, client=client)[:1]]
    assert first, "none of them has connected"
    return [f"handshake:{event.id}" for event in first]


def _etcd_clients(run: SceneRun) -> set[str]:
    """The API servers that have shown a certificate to etcd."""
    return {event.peer for event in trace.events(run, EtcdHandshake, role="client") if not event.refused}


SCENE = Scene(
    id="tls-links",
    title=localized("TLS between components"),
    text=localized(
        "Before two components communicate, they verify each other's certificates. We restart the API servers to "
        "watch this happen.",
    ),
    steps=(
        Do("listen", lambda run: trace.listen(run, TlsHandshake, EtcdHandshake)),
        START,
        say("Three certificate authorities (CAs) sign the cluster's certificates. One of them is just for etcd.",
            focus.picture("certificates")),
        Do("restart the API servers", _restart),
        Wait("they have connected to etcd", _etcd_clients, MINUTE),
        Expect("with certificates of etcd's authority", lambda run: all(
            event.authority == ETCD_CA for event in trace.events(run, EtcdHandshake, role="client"))),
        say("An API server connects to etcd. Both present certificates signed by the etcd CA.",
            focus.picture("handshake", judged.handshake(EtcdHandshake, role="client"))),
        Wait("scheduler and controller manager are back", lambda run: _clients(run) >= {*CONTROL}, 2 * MINUTE),
        say("The scheduler and the controller manager present certificates signed by the cluster CA.",
            focus.picture("handshake", lambda run: _handshakes(run, CONTROL))),
        Wait("all kubelets are back", lambda run: _clients(run) >= {*_kubelets(run)}, 2 * MINUTE),
        Expect("no certificate was refused", lambda run: not any(
            event.refused for event in trace.events(run, TlsHandshake))),
        Expect("all use TLS 1.3", lambda run: {event.version for event in trace.events(run, TlsHandshake)} == {
            "TLS 1.3"}),
        say("Each kubelet presents its own certificate, which contains the name of its node.",
            focus.picture("handshake", lambda run: _handshakes(run, _kubelets(run)), focus.step("TLS"))),
    ),
)
