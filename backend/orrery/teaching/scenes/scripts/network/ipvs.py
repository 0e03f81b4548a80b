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
    title=localized("kube-proxy with IPVS", "IPVS 모드의 kube-proxy"),
    text=localized(
        "IPVS is the Linux kernel's built-in load balancer. It finds a Service in a single lookup and supports "
        "several balancing algorithms.",
        "IPVS는 리눅스 커널에 내장된 로드 밸런서입니다. Service를 한 번에 찾고, 여러 분배 알고리즘을 지원합니다.",
    ),
    steps=(
        Do("make a Service, and a caller", callers.make),
        Wait("they are ready", callers.is_ready_with_dns, 2 * MINUTE),
        START,
        *callers.typing("servers", "ipvsadm -Ln"),
        Expect("it lists the Service", lambda run: (
            f"{callers.service(run)['clusterIP']}:80 rr" in terminal.output(run, "servers"))),
        say("With IPVS, a Service is a virtual server in the kernel, with its Pods as backends.",
            "IPVS 모드에서 Service는 커널의 가상 서버 하나이고, 그 뒤에 Pod가 있습니다.", callers.RULES),
        *callers.asking("turns", 9),
        Expect("the Pods take turns", _in_turn),
        say("Round robin is not random: nine requests go to the three Pods in turn.",
            "라운드 로빈은 확률을 쓰지 않습니다. 요청 아홉 개가 Pod 셋에 차례로 전달됩니다.", callers.RULES),
        Do("close the terminals", lambda run: terminal.close(run, "turns", "servers")),
    ),
    config=_config,
)
