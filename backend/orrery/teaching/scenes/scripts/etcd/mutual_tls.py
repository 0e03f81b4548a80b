"""Mutual TLS: etcd accepts only certificates that its own authority has signed."""

from orrery.cluster.pki import DIRECTORY, ETCD_CA
from orrery.etcd.events import EtcdHandshake
from orrery.etcd.server.tls import UNKNOWN_AUTHORITY
from orrery.kernel import localized, localized_as
from orrery.machinery.pki.handshake import NO_CERTIFICATE
from orrery.teaching.scenes import focus, judged, state, terminal, trace
from orrery.teaching.scenes.scene import START, Do, Expect, Scene, SceneRun, Show, Wait, say
from orrery.teaching.scenes.terminal import finished, output

RIGHT = f"--cert={DIRECTORY}/etcd/healthcheck-client.crt --key={DIRECTORY}/etcd/healthcheck-client.key"
WRONG = f"--cert={DIRECTORY}/apiserver-kubelet-client.crt --key={DIRECTORY}/apiserver-kubelet-client.key"
LINES = {
    "right": f"etcdctl {RIGHT} endpoint health",
    "wrong": f"etcdctl {WRONG} endpoint health",
    "none": f"etcdctl --cacert={DIRECTORY}/etcd/ca.crt endpoint health",
}


def _type(note: str) -> Do:
    def act(run: SceneRun) -> None:
        host = state.components(run, "etcd")[0].partition("/")[0]
        terminal.type_line(run, note, LINES[note], host=host)

    return Do(LINES[note], act)


def _answered(note: str) -> Wait:
    return Wait("it is answered", lambda run: finished(run, note))


def _handshake(**fields: str) -> Show:
    return focus.picture("handshake", judged.handshake(EtcdHandshake, **fields))


def _refusals(run: SceneRun) -> list[str]:
    return [event.refused for event in trace.events(run, EtcdHandshake, role="client") if event.refused]


def _restart(run: SceneRun) -> None:
    member = run.notes["member"] = state.components(run, "etcd")[-1]
    run.actions.fault("crash-process", component=member)
    run.actions.fault("restart-process", component=member)


def _peers(run: SceneRun) -> list[EtcdHandshake]:
    return trace.events(run, EtcdHandshake, role="peer", member=run.notes["member"])


SCENE = Scene(
    id="mutual-tls",
    title=localized_as("title of a scene", "Mutual TLS"),
    text=localized(
        "etcd has its own certificate authority (CA). Every client and every member must present a certificate signed "
        "by that CA.",
    ),
    steps=(
        Do("listen", lambda run: trace.listen(run, EtcdHandshake)),
        START,
        _type("right"),
        _answered("right"),
        Expect("it is healthy", lambda run: "is healthy" in output(run, "right")),
        say("etcd accepts a client whose certificate is signed by etcd's own certificate authority (CA).",
            _handshake(role="client", common_name="kube-etcd-healthcheck-client")),
        _type("wrong"),
        _answered("wrong"),
        Expect("it is refused", lambda run: "unknown certificate authority" in output(run, "wrong")),
        Expect("because of the authority", lambda run: _refusals(run)[-1] == UNKNOWN_AUTHORITY),
        say("A certificate signed by the Kubernetes CA is rejected, because etcd does not trust that CA.",
            _handshake(refused=UNKNOWN_AUTHORITY)),
        _type("none"),
        _answered("none"),
        Expect("it is refused, too", lambda run: "certificate required" in output(run, "none")),
        Expect("because it has no certificate", lambda run: _refusals(run)[-1] == NO_CERTIFICATE),
        say("A client without a certificate is also rejected.", _handshake(refused=NO_CERTIFICATE)),
        Do("restart a member", _restart),
        Wait("it has checked a peer's certificate", _peers),
        Expect("the certificate is from etcd's authority", lambda run: all(
            event.authority == ETCD_CA and not event.refused for event in _peers(run))),
        Expect("and has the member's name", lambda run: all(
            event.common_name == event.peer.partition("/")[0] for event in _peers(run))),
        say("etcd members verify each other in the same way. Each certificate contains the member's name.",
            _handshake(role="peer")),
        Do("close the terminals", lambda run: terminal.close(run, *LINES)),
    ),
)
