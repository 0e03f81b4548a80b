"""On a slow link, the desired, the real and the reported state differ for a while."""

from orrery.kernel import MINUTE, SECOND, localized
from orrery.machinery.objects import dig
from orrery.machinery.resources import PODS
from orrery.node.events import ContainerChanged
from orrery.scenes import focus, manifests, state, trace
from orrery.scenes.scene import Do, Expect, Scene, SceneRun, Wait, say

EXTRA_NS = 3 * SECOND


def _slow(run: SceneRun) -> None:
    node = state.workers(run)[0]
    run.notes["node"] = node
    trace.listen(run, ContainerChanged)
    run.actions.fault("slow-link", a="lb", b=node, extra_ns=EXTRA_NS)


def _apply(run: SceneRun) -> None:
    run.actions.apply([manifests.pod("distant", nodeName=run.notes["node"])])


def _runs(run: SceneRun) -> bool:
    """Whether the container is running on the node."""
    return bool(trace.events(run, ContainerChanged, pod="default/distant", container="distant", state="running"))


def _phase(run: SceneRun) -> str:
    return str(dig(state.stored(run, PODS, "distant"), "status", "phase", default=""))


SCENE = Scene(
    id="slow-link",
    title=localized("A slow link, and eventual consistency", "느린 링크와 최종 일관성"),
    text=localized(
        "On a slow link the desired, the actual and the reported state differ for a while. In the end they agree.",
        "링크가 느리면 원하는 상태, 실제 상태, 알려진 상태가 잠시 어긋납니다. 결국에는 같아집니다.",
    ),
    steps=(
        say("We slow the link between one worker and the load balancer by three seconds.",
            "워커 하나와 로드 밸런서 사이의 링크를 3초 느리게 합니다.",
            focus.stage(focus.worker(0), "host:lb")),
        Do("slow the link", _slow),
        Do("apply a Pod for that worker", _apply),
        Wait("it is stored", lambda run: state.stored(run, PODS, "distant")),
        say("The Pod is stored, but its kubelet does not know yet.",
            "Pod는 저장되었습니다. 하지만 kubelet은 아직 모릅니다.",
            focus.stage(focus.noted_host("node"), focus.pods("distant"))),
        Expect("nothing runs yet", lambda run: not _runs(run) and _phase(run) == "Pending"),
        Wait("its container runs", _runs, MINUTE),
        say("The container already runs. The API server still says Pending.",
            "컨테이너는 이미 실행 중입니다. API 서버는 아직 Pending이라고 합니다.",
            focus.inside(focus.pod("distant"))),
        Expect("the reported state lags behind the real one", lambda run: _phase(run) == "Pending"),
        Wait("the API server has the current state", lambda run: state.ready_pods(run, "distant"), MINUTE),
        Do("heal the link", lambda run: run.actions.fault("heal-link", a="lb", b=run.notes["node"])),
        Expect("the node never became NotReady",
               lambda run: state.node_readiness(run, run.notes["node"]) == "True"),
        say("Now the API server knows as well: both agree again.",
            "이제 API 서버도 압니다. 잠시 달랐던 상태가 같아졌습니다.",
            focus.stage(focus.pods("distant"))),
    ),
)
