"""Cipher policy: the API servers' flags say which TLS versions and ciphers they accept."""

from orrery.client.events import TlsHandshake
from orrery.cluster import ClusterConfig, default_config
from orrery.kernel import localized
from orrery.machinery.pki.tls import TlsPolicy
from orrery.teaching.scenes import focus, judged, terminal, trace
from orrery.teaching.scenes.scene import START, Do, Expect, Scene, SceneRun, say
from orrery.teaching.scenes.terminal import output

ONLY = "TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384"
URL = "https://k8s-api:6443/livez"
LINES = {
    "new": f"curl -k --tlsv1.2 {URL}",
    "old": f"curl -k --tls-max 1.2 {URL}",
    "weak": f"curl -k --tls-max 1.2 --ciphers ECDHE-ECDSA-AES128-SHA {URL}",
}
_type = terminal.typed(LINES)
_AGREEMENT = focus.picture("handshake", judged.handshake(TlsHandshake, "hello", client=""), focus.step("TLS"))


def _config() -> ClusterConfig:
    return default_config().replace(tls=TlsPolicy(suites=(ONLY,)))


def _last(run: SceneRun) -> TlsHandshake:
    return trace.events(run, TlsHandshake, client="")[-1]


SCENE = Scene(
    id="cipher-policy",
    title=localized("Cipher policy"),
    text=localized(
        "--tls-min-version and --tls-cipher-suites control what a server accepts. A client that cannot meet these "
        "requirements fails to connect.",
    ),
    config=_config,
    steps=(
        Do("listen", lambda run: trace.listen(run, TlsHandshake)),
        START,
        *_type("new"),
        Expect("TLS 1.3 is chosen", lambda run: output(run, "new") == "ok" and _last(run).version == "TLS 1.3"),
        say("The client and server use the newest version they both support: TLS 1.3, which has its own cipher suites.",
            _AGREEMENT),
        *_type("old"),
        Expect("the only suite is chosen", lambda run: _last(run).cipher == ONLY),
        say("An older client supports only TLS 1.2. It offers many suites, but this server accepts just one of them.",
            _AGREEMENT),
        *_type("weak"),
        Expect("the handshake fails", lambda run: "alert handshake failure" in output(run, "weak")),
        Expect("the log says why", lambda run: "no cipher suite supported" in _last(run).refused),
        say("This client offers only a weak suite. The two sides have no suite in common, so the handshake fails.",
            _AGREEMENT),
        Do("close the terminals", lambda run: terminal.close(run, *LINES)),
    ),
)
