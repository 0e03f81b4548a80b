"""kube-proxy in the mode IPVS: virtual servers with a scheduler."""

from orrery.cluster import ClusterConfig, default_config
from orrery.kernel import MINUTE, localized
from orrery.node.proxy import ProxyConfig
from orrery.teaching.scenes import callers, terminal
from orrery.teaching.scenes.scene import START, Do, Expect, Scene, SceneRun, Wait, say


def _config() -> ClusterConfig:
    return default_config().replace(name="ipvs", proxy=ProxyConfig(mode="ipvs", scheduler="rr"))


def _in_turn(run: SceneRun) -> bool:
    """Whether each of the three Pods answered every third request."""
    answering = callers.who(run, "turns")
    return len({*answering}) == 3 and answering == answering[:3] * 3


SCENE = Scene(
    id="ipvs",
    title=localized("kube-proxy with IPVS"),
    text=localized(
        "IPVS is the Linux kernel's built-in load balancer. It finds a Service in a single lookup and supports "
        "several balancing algorithms.",
    ),
    steps=(
        Do("make a Service, and a caller", callers.make),
        Wait("they are ready", callers.is_ready_with_dns, 2 * MINUTE),
        START,
        *callers.typing("servers", "ipvsadm -Ln"),
        Expect("it lists the Service", lambda run: (
            f"{callers.service(run)['clusterIP']}:80 rr" in terminal.output(run, "servers"))),
        say("With IPVS, a Service is a virtual server in the kernel, with its Pods as backends.", callers.RULES),
        *callers.asking("turns", 9),
        Expect("the Pods take turns", _in_turn),
        say("Round robin is not random: nine requests go to the three Pods in turn.", callers.RULES),
        Do("close the terminals", lambda run: terminal.close(run, "turns", "servers")),
    ),
    config=_config,
)
