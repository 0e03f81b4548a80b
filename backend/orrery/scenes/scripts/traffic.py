"""Requests to a Service reach several Pods, as the rules on the client's node decide."""


from orrery.kernel import MINUTE, SECOND, MessageSent, localized
from orrery.machinery.objects import dig
from orrery.machinery.resources import PODS
from orrery.node.events import ServiceRouted
from orrery.scenes import callers, focus, state, terminal, trace
from orrery.scenes.scene import Do, Expect, Scene, SceneRun, Wait, say
from orrery.scenes.terminal import finished, output

ASKED_TIMES = 8


def _ask_from_outside(run: SceneRun) -> None:
    node, port = state.workers(run)[0], callers.service(run)["ports"][0]["nodePort"]
    trace.clear(run)
    terminal.type_line(run, "outside", f"curl http://{node}:{port}", host=run.cluster.config.client.name)


def _as_the_rules_said(run: SceneRun) -> bool:
    """Whether each request was answered by the Pod that the node's rules had chosen."""
    chosen = [event.endpoint.partition(":")[0] for event in trace.events(run, ServiceRouted)]
    ips = {pod["metadata"]["name"]: dig(pod, "status", "podIP") for pod in state.ready_pods(run, "hello")}
    sent = [event.target.partition("/")[2] for event in trace.events(run, MessageSent, part="request")
            if event.protocol == "traffic"]
    answering = callers.who(run, "many")
    return len(answering) == ASKED_TIMES and sent == answering and [ips[name] for name in answering] == chosen


def _over_a_node(run: SceneRun) -> bool:
    """Whether the request went from the client to a node, and from there to a Pod."""
    hops = [event for event in trace.events(run, MessageSent, part="request") if event.protocol == "traffic"]
    return len(hops) == 2 and hops[0].target == hops[1].source == state.workers(run)[0] and (
        hops[1].target.partition("/")[2] == callers.who(run, "outside")[0]
    )


def _proxy(run: SceneRun) -> str:
    """The kube-proxy of the caller's node."""
    return f"component:{callers.node(run)}/kube-proxy"


def _stop_proxy(run: SceneRun) -> None:
    run.notes["node"] = callers.node(run)
    run.actions.fault("crash-process", component=f"{callers.node(run)}/kube-proxy")


def _replace_all(run: SceneRun) -> None:
    run.notes["before"] = callers.servers(run)
    for name in run.notes["before"]:
        run.actions.delete("pods", "default", name)


def _all_new(run: SceneRun) -> bool:
    others = [node for node in state.workers(run) if node != run.notes["node"]]
    return not {*callers.servers(run)} & {*run.notes["before"]} and callers.follows(run, *others) and all(
        state.stored(run, PODS, name) is None for name in run.notes["before"]
    )


SCENE = Scene(
    id="traffic",
    title=localized("Service traffic: who answers?", "서비스 트래픽: 누가 답하나"),
    text=localized(
        "A Pod sends requests to a Service. Its node's rules pick the Pod that answers. With old rules, requests fail.",
        "Pod가 서비스 주소로 요청하면 노드의 규칙이 답할 Pod를 고릅니다. 규칙이 옛것이면 없는 Pod로 갑니다.",
    ),
    steps=(
        Do("listen", lambda run: trace.listen(run, ServiceRouted, MessageSent, skip_heartbeats=True)),
        Do("make a Service, and a caller", lambda run: callers.make(run, type="NodePort")),
        Wait("they are ready, and the rules lead to them", callers.is_ready, 2 * MINUTE),
        say("The Pod caller sends eight requests to the Service. Several Pods share the answers.",
            "caller Pod가 서비스 주소로 여덟 번 요청합니다. 여러 Pod가 나누어 답합니다.",
            focus.stage(focus.pods("caller"), focus.pods("hello"))),
        Do("ask", callers.ask("many", ASKED_TIMES)),
        Wait("all is answered", lambda run: finished(run, "many")),
        Expect("by several Pods", lambda run: len({*callers.who(run, "many")}) > 1),
        say("These are the Pods that answered. The rules picked one for each request.",
            "답한 Pod의 이름입니다. 규칙이 요청마다 하나를 골랐습니다.",
            focus.TERMINAL),
        Expect("as the rules said", _as_the_rules_said),
        say("From outside we use the NodePort of any node. That node forwards the request to a Pod.",
            "밖에서는 아무 노드의 NodePort로 요청합니다. 그 노드가 Pod로 넘깁니다.",
            focus.stage(focus.worker(0), focus.pods("hello"))),
        Do("ask from outside", _ask_from_outside),
        Wait("that is answered", lambda run: finished(run, "outside")),
        Expect("over the node", _over_a_node),
        say("We crash kube-proxy on the caller's node, and replace every Pod that answered.",
            "caller가 있는 노드의 kube-proxy를 강제 종료하고, 답하던 Pod를 모두 새것으로 바꿉니다.",
            focus.stage(focus.pods("caller"), focus.pods("hello"))),
        Do("stop kube-proxy", _stop_proxy),
        Do("replace the Pods", _replace_all),
        Wait("other nodes lead to the new ones", _all_new, 3 * MINUTE),
        say("This node still has the old rules, so the request goes to a Pod that no longer exists.",
            "이 노드의 규칙은 옛것입니다. 요청이 이미 없는 Pod로 갑니다.",
            focus.inside(_proxy)),
        Do("send requests through outdated rules", callers.ask("stale", 1)),
        Wait("it fails", lambda run: finished(run, "stale") and "curl: (7)" in output(run, "stale")),
        say("The connection failed. We restart kube-proxy, and it writes new rules.",
            "연결이 실패했습니다. kube-proxy를 다시 시작하면 규칙이 새로 써집니다.",
            focus.TERMINAL),
        Do("start kube-proxy", lambda run: run.actions.fault(
            "restart-process", component=f"{run.notes['node']}/kube-proxy")),
        Wait("the rules follow", lambda run: callers.follows(run), 30 * SECOND),
        Do("ask again", callers.ask("again", 1)),
        Wait("a new Pod answers", lambda run: finished(run, "again") and (
            callers.who(run, "again")[0] in callers.servers(run))),
        Do("leave", lambda run: terminal.close(run, "many", "outside", "stale", "again")),
    ),
)
