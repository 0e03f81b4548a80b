"""A RuntimeClass: some Pods run in a sandbox with a kernel of its own."""

from orrery.kernel import localized
from orrery.machinery.objects import uid_of
from orrery.machinery.resources import RUNTIMECLASSES
from orrery.teaching.scenes import focus, manifests, state, terminal
from orrery.teaching.scenes.scene import START, Do, Expect, Scene, SceneRun, Show, Wait, say
from orrery.teaching.scenes.terminal import output

NAMES = ("trusted", "untrusted")
LINES = {
    "trusted": "kubectl exec trusted -- uname -r",
    "untrusted": "kubectl exec untrusted -- uname -r",
    "messages": "kubectl exec untrusted -- dmesg",
}
_type = terminal.typed(LINES)


def _create(run: SceneRun) -> None:
    node = state.workers(run)[0]
    run.actions.apply([
        {"apiVersion": RUNTIMECLASSES.api_version, "kind": "RuntimeClass", "metadata": {"name": "gvisor"},
         "handler": "runsc"},
        manifests.pod(NAMES[0], nodeName=node), manifests.pod(NAMES[1], nodeName=node, runtimeClassName="gvisor"),
    ])


def _inside(aspect: str, *names: str) -> Show:
    return focus.picture("pod-inside", lambda run: [f"{aspect}:{uid_of(state.pods(run, name)[0])}" for name in names])


SCENE = Scene(
    id="sandboxed-runtime",
    title=localized("A sandboxed runtime", "격리된 런타임"),
    text=localized(
        "A RuntimeClass determines whether a Pod's containers run normally or in a sandbox with its own kernel.",
        "RuntimeClass로 컨테이너를 실행할 방법을 고릅니다. 평소처럼, 또는 커널이 따로 있는 샌드박스에서 실행합니다.",
    ),
    steps=(
        START,
        Do("create the class and the Pods", _create),
        Wait("both run", lambda run: all(state.ready_pods(run, name) for name in NAMES)),
        say("A RuntimeClass selects the handler that runs a Pod. This one uses runsc instead of the usual runc.",
            "RuntimeClass는 Pod를 실행할 핸들러를 고릅니다. 기본값인 runc 대신 runsc를 씁니다.",
            _inside("handler", *NAMES)),
        *_type("trusted"),
        say("An ordinary Pod makes its system calls directly to the node's kernel.",
            "일반 Pod는 노드의 커널에 직접 시스템 콜을 보냅니다.",
            focus.together(_inside("kernel", NAMES[0]), focus.output("trusted"))),
        *_type("untrusted"),
        Expect("they see different kernels", lambda run: output(run, "trusted") != output(run, "untrusted")),
        *_type("messages"),
        Expect("it is gVisor", lambda run: "gVisor" in output(run, "messages")),
        say("The sandboxed Pod has its own kernel, gVisor, which sits between the Pod and the node's kernel.",
            "격리된 Pod에는 전용 커널 gVisor가 있어서 노드의 커널에 직접 닿지 않습니다.",
            focus.together(_inside("kernel", NAMES[1]), focus.output("untrusted"))),
        Do("close the terminals", lambda run: terminal.close(run, *LINES)),
    ),
)
