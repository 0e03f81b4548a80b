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
    title=localized("A sandboxed runtime"),
    text=localized(
        "A RuntimeClass determines whether a Pod's containers run normally or in a sandbox with its own kernel.",
    ),
    steps=(
        START,
        Do("create the class and the Pods", _create),
        Wait("both run", lambda run: all(state.ready_pods(run, name) for name in NAMES)),
        say("A RuntimeClass selects the handler that runs a Pod. This one uses runsc instead of the usual runc.",
            _inside("handler", *NAMES)),
        *_type("trusted"),
        say("An ordinary Pod makes its system calls directly to the node's kernel.",
            focus.together(_inside("kernel", NAMES[0]), focus.output("trusted"))),
        *_type("untrusted"),
        Expect("they see different kernels", lambda run: output(run, "trusted") != output(run, "untrusted")),
        *_type("messages"),
        Expect("it is gVisor", lambda run: "gVisor" in output(run, "messages")),
        say("The sandboxed Pod has its own kernel, gVisor, which sits between the Pod and the node's kernel.",
            focus.together(_inside("kernel", NAMES[1]), focus.output("untrusted"))),
        Do("close the terminals", lambda run: terminal.close(run, *LINES)),
    ),
)
