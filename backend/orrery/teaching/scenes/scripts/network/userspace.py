"""The first mode of kube-proxy, removed in Kubernetes 1.26: every connection goes through the process itself."""

from orrery.cluster import ClusterConfig, default_config
from orrery.kernel import MINUTE, MessageSent, localized
from orrery.node.proxy import ProxyConfig
from orrery.teaching.scenes import callers, terminal, trace
from orrery.teaching.scenes.scene import START, Do, Expect, Scene, SceneRun, Wait, say


def _config() -> ClusterConfig:
    config = default_config()
    return config.replace(name="userspace", kubernetes_version="v1.25.0", proxy=ProxyConfig(mode="userspace"))


def _through_proxy(run: SceneRun) -> bool:
    """Whether the caller sent its request to kube-proxy, and that to a Pod."""
    sent = [event for event in trace.events(run, MessageSent, part="request") if event.protocol == "traffic"]
    return [event.source.partition("/")[2] for event in sent][1:] == ["kube-proxy"]


def _proxy(run: SceneRun) -> str:
    return f"component:{callers.node(run)}/kube-proxy"


SCENE = Scene(
    id="userspace",
    title=localized("kube-proxy in userspace mode (legacy)"),
    text=localized(
        "The original kube-proxy really was a proxy: it accepted each connection and opened a second one to a Pod.",
    ),
    steps=(
        Do("listen", lambda run: trace.listen(run, MessageSent, skip_heartbeats=True)),
        Do("make a Service, and a caller", callers.make),
        Wait("they are ready", callers.is_ready_with_dns, 2 * MINUTE),
        START,
        *callers.asking("proxied", 1),
        Expect("over kube-proxy", _through_proxy),
        say("Up to Kubernetes 1.25, kube-proxy could accept each connection itself and open a new one to a Pod.",
            callers.RULES),
        Do("crash kube-proxy", lambda run: run.actions.fault(
            "crash-process", component=_proxy(run).removeprefix("component:"))),
        *callers.asking("refused", 1),
        Expect("the connection is refused", lambda run: "curl: (7)" in terminal.output(run, "refused")),
        say("If kube-proxy crashes in this mode, connections are refused even though all the Pods are running.",
            callers.RULES),
        Do("start it again", lambda run: run.actions.fault(
            "restart-process", component=_proxy(run).removeprefix("component:"))),
        Do("close the terminals", lambda run: terminal.close(run, "proxied", "refused")),
    ),
    config=_config,
)
