"""A kubelet renews its client certificate, and shows the new one to an API server."""

from orrery.client.events import TlsHandshake
from orrery.cluster import ClusterConfig, default_config
from orrery.kernel import MINUTE, localized
from orrery.machinery.kinds.certificatesigningrequests import KUBELET_CLIENT, condition_text
from orrery.machinery.objects import dig
from orrery.machinery.resources import CERTIFICATESIGNINGREQUESTS
from orrery.node.events import ClientCertificateLoaded
from orrery.teaching.scenes import focus, state, trace
from orrery.teaching.scenes.scene import START, Do, Expect, Scene, SceneRun, Wait, say


def _config() -> ClusterConfig:
    return default_config().replace(kubelet_certificate_ns=MINUTE)


def _issued(run: SceneRun) -> list[str]:
    """The kubelets that have a new certificate."""
    return [
        dig(found.document, "spec", "username") for found in run.projections.objects.all_of(CERTIFICATESIGNINGREQUESTS)
        if dig(found.document, "spec", "signerName") == KUBELET_CLIENT
        and condition_text(found.document) == "Approved,Issued"
    ]


def _renewed(run: SceneRun) -> list[ClientCertificateLoaded]:
    """By the kubelets that the picture shows."""
    events = trace.events(run, ClientCertificateLoaded, renewed=True)
    return [event for event in events if f"kubelet:{event.source.partition('/')[0]}" in _kubelets(run)]


def _kubelets(run: SceneRun) -> list[str]:
    return [f"kubelet:{node}" for node in state.workers(run)[:2]]


def _handshakes(run: SceneRun) -> list[TlsHandshake]:
    """Those with a new certificate."""
    return [
        event for event in trace.events(run, TlsHandshake)
        if any(each.user == event.client and each.id < event.id for each in _renewed(run))
    ]


SCENE = Scene(
    id="kubelet-certificate",
    title=localized("A kubelet renews its certificate"),
    text=localized(
        "Certificates have a limited lifetime. Each kubelet requests a new certificate before the old one expires.",
    ),
    config=_config,
    steps=(
        Do("listen", lambda run: trace.listen(run, TlsHandshake, ClientCertificateLoaded)),
        START,
        Expect("no kubelet has renewed yet", lambda run: not _issued(run)),
        say("Every kubelet's certificate eventually expires. Here, the initial certificates last only a minute.",
            focus.picture("certificates", _kubelets)),
        Wait("a kubelet has a new certificate", _renewed, 2 * MINUTE),
        Expect("it was approved and signed", _issued),
        say("The kubelet automatically obtains a new certificate before the old one expires.",
            focus.picture("certificates", _kubelets)),
        Wait("it presents the new certificate", _handshakes, MINUTE),
        Expect("the API server accepts it", lambda run: not any(event.refused for event in _handshakes(run))),
        Expect("both sides have presented a certificate", lambda run: {
            message.sender for message in _handshakes(run)[0].messages if message.name == "Certificate"
        } == {"client", "server"}),
        say("Both sides present certificates in the TLS handshake. The kubelet's new certificate is accepted.",
            focus.picture("handshake", lambda run: f"handshake:{_handshakes(run)[0].id}", focus.step("TLS"))),
    ),
)
