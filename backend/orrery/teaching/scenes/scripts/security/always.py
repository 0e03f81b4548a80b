"""AlwaysAllow and AlwaysDeny: authorizers that do not look at the request."""

from orrery.apiserver import RequestAuthorized
from orrery.apiserver.access_config import AccessConfig
from orrery.cluster import ClusterConfig, default_config
from orrery.kernel import localized
from orrery.teaching.scenes import focus, judged, terminal, trace
from orrery.teaching.scenes.scene import START, Do, Expect, Scene, SceneRun, Show, say
from orrery.teaching.scenes.terminal import output

SECRETS = "api/v1/namespaces/default/secrets"
TOKEN = '-H "Authorization: Bearer $(kubectl create token default)"'
LINES = {host: f"curl -sk {TOKEN} https://{host}:6443/{SECRETS}" for host in ("cp-1", "cp-2", "cp-3")}
_type = terminal.typed(LINES)


def _config() -> ClusterConfig:
    return default_config().replace(access_of={
        "cp-2": AccessConfig(modes=("AlwaysAllow",)), "cp-3": AccessConfig(modes=("Node", "RBAC", "AlwaysDeny")),
    })


def _judged_by(run: SceneRun, host: str) -> str:
    """What the API server of a host said about the request."""
    events = trace.events(run, RequestAuthorized, resource="secrets", source=f"{host}/kube-apiserver")
    return next(verdict.reason for verdict in events[-1].stages if verdict.stage == "authorization")


def _chain(host: str) -> Show:
    request = judged.request(resource="secrets", source=f"{host}/kube-apiserver")
    return focus.picture("authorizers", request, focus.step("authorization"))


SCENE = Scene(
    id="always",
    title=localized("Allow all or deny all"),
    text=localized("AlwaysAllow and AlwaysDeny decide without looking at the request. They are meant for testing."),
    config=_config,
    steps=(
        Do("listen", lambda run: trace.listen(run, RequestAuthorized)),
        START,
        *_type("cp-1"),
        Expect("RBAC refuses", lambda run: "forbidden" in output(run, "cp-1")),
        say("An account with no Role requests Secrets. No RBAC rule allows this, so the response is 403.",
            _chain("cp-1")),
        *_type("cp-2"),
        Expect("AlwaysAllow allows it", lambda run: '"SecretList"' in output(run, "cp-2")),
        Expect("without a reason", lambda run: _judged_by(run, "cp-2") == "allowed by AlwaysAllow"),
        say("With AlwaysAllow, the same account can read every Secret. Never use this mode in a real cluster.",
            _chain("cp-2")),
        *_type("cp-3"),
        Expect("AlwaysDeny refuses", lambda run: "Everything is forbidden." in output(run, "cp-3")),
        say("AlwaysDeny allows nothing. Here it is the last authorizer, so it sees only the requests not yet allowed.",
            _chain("cp-3")),
        Do("close the terminals", lambda run: terminal.close(run, *LINES)),
    ),
)
