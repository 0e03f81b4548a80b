"""A Windows node: its kube-proxy writes load balancers into the Windows kernel (mode kernelspace)."""

from dataclasses import replace

from orrery.cluster import ClusterConfig, default_config
from orrery.kernel import MINUTE, localized
from orrery.machinery.objects import dig, uid_of
from orrery.machinery.resources import SERVICES
from orrery.teaching.scenes import callers, focus, manifests, state, terminal
from orrery.teaching.scenes.scene import START, Do, Expect, Scene, SceneRun, Wait, say

IMAGE = "mcr.microsoft.com/windows/servercore/iis:windowsservercore-ltsc2022"
SITE = "service:default/site"
TAINT = {"key": "os", "value": "windows"}


def _config() -> ClusterConfig:
    config = default_config()
    *others, last = config.workers
    windows = replace(last, name="windows-1", os="windows", taints=({**TAINT, "effect": "NoSchedule"},))
    return config.replace(name="windows", workers=(*others, windows))


def _make(run: SceneRun) -> None:
    site = manifests.deployment("site", replicas=2, image=IMAGE)
    site["spec"]["template"]["spec"].update(nodeSelector={"kubernetes.io/os": "windows"}, tolerations=[TAINT])
    run.actions.apply([site, manifests.service("site"), manifests.deployment("web", replicas=3)])


def _ready(run: SceneRun) -> bool:
    return (
        len(state.ready_pods(run, "site")) == 2 and len(state.ready_pods(run, "web")) == 3
        and callers.follows(run, app="site", count=2) and state.is_reachable(run, "kube-dns:dns", "kube-system")
    )


def _nodes(run: SceneRun, app: str) -> set[str]:
    return {state.node_of(pod) for pod in state.pods(run, app)}


def _one_of_each(run: SceneRun) -> list[str]:
    return [f"pod:{uid_of(state.pods(run, app)[0])}" for app in ("web", "site")]


SCENE = Scene(
    id="windows-node",
    title=localized("A Windows node"),
    text=localized(
        "Workers can run Windows. Windows has no iptables, so kube-proxy uses kernelspace mode there instead.",
    ),
    steps=(
        Do("run a Windows site and a Linux site", _make),
        Wait("both are ready", _ready, 5 * MINUTE),
        START,
        Expect("each on its system", lambda run: _nodes(run, "site") == {"windows-1"} != _nodes(run, "web")),
        say('The "site" Pods select the Windows node. Its taint keeps out the Linux-based "web" Pods.',
            focus.picture("placement", _one_of_each, "show:filters")),
        say("Every node gets the same endpoints. kube-proxy uses iptables on Linux and kernelspace mode on Windows.",
            focus.picture("endpoints", SITE, focus.workers, "show:modes")),
        Do("hnsdiag", lambda run: terminal.type_line(run, "hns", "hnsdiag list loadbalancers", host="windows-1")),
        Wait("it is answered", lambda run: terminal.finished(run, "hns")),
        Expect("it has the Service", lambda run: (
            dig(state.stored(run, SERVICES, "site"), "spec", "clusterIP") in terminal.output(run, "hns"))),
        say("On Windows, each Service becomes a load balancer in the Host Networking Service (HNS).",
            focus.picture("service-rules", SITE, "host:windows-1")),
        Do("close the terminal", lambda run: terminal.close(run, "hns")),
    ),
    config=_config,
)
