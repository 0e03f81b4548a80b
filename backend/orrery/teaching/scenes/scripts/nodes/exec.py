"""Commands in containers: the API server and the kubelet connect kubectl with the container runtime."""

from orrery.apiserver import RequestAuthorized
from orrery.kernel import MessageSent, localized
from orrery.node.cri import PROTOCOL
from orrery.teaching.scenes import focus, manifests, state, terminal, trace
from orrery.teaching.scenes.scene import START, Do, Expect, Scene, SceneRun, Wait, say
from orrery.teaching.scenes.terminal import finished, output

NAME = "clock"
AGENTS = ("kubelet", "containerd")
CLOCK = ["sh", "-c", "while true; do date; sleep 1; done"]
LINES = {
    "ps": f"kubectl exec {NAME} -- ps",
    "stream": f"kubectl exec {NAME} -- sh -c 'while true; do date +%T; sleep 1; done'",
    "logs": f"kubectl logs {NAME}",
}
_type = terminal.typed(LINES)


def _hops(run: SceneRun) -> list[str]:
    """The components that the command in the container came from, and the runtime that started it."""
    call = next(
        event for event in trace.events(run, MessageSent, protocol=PROTOCOL, kind="Exec") if event.part == "stream"
    )
    return [call.source, call.target]


SCENE = Scene(
    id="exec",
    title=localized("Inside a container"),
    text=localized("kubectl exec opens a connection through the API server and the kubelet to the container runtime."),
    steps=(
        Do("listen", lambda run: trace.listen(run, MessageSent, RequestAuthorized, skip_heartbeats=True)),
        Do("create the Pod", lambda run: run.actions.apply([
            manifests.pod(NAME, image="busybox:1.36", container={"command": CLOCK})])),
        Wait("it runs", lambda run: state.ready_pods(run, NAME)),
        START,
        *_type("ps"),
        Expect("ps saw the container's process", lambda run: "sh -c while true" in output(run, "ps")),
        Expect("the kubelet asked containerd", lambda run: _hops(run) == [
            f"{state.node_of(state.pods(run, NAME)[0])}/{name}" for name in AGENTS]),
        say("kubectl exec goes through the API server and the kubelet to containerd, which runs ps in the Pod.",
            focus.picture("pod-connection", focus.last_request(subresource="exec"), focus.step("connect"))),
        Do("run a command that does not end", lambda run: terminal.type_line(run, "stream", LINES["stream"])),
        Wait("its output arrives", lambda run: output(run, "stream").count("\n") >= 4),
        Expect("it is still running", lambda run: not finished(run, "stream")),
        say("The connection stays open while the command runs. A new line of output arrives every second.",
            focus.picture("pod-connection", focus.last_request(subresource="exec"))),
        Do("Ctrl-C", lambda run: terminal.interrupt(run, "stream")),
        Wait("it has ended", lambda run: finished(run, "stream")),
        *_type("logs"),
        Expect("the log has every second", lambda run: output(run, "logs").count("UTC") >= 3),
        say("kubectl logs never contacts the container. The kubelet just reads a file on the node.",
            focus.picture("pod-connection", focus.last_request(subresource="log"))),
        Do("close the terminals", lambda run: terminal.close(run, *LINES)),
    ),
)
