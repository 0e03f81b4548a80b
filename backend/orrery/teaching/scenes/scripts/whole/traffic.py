"""Requests to a Service reach several Pods, as the rules on the client's node decide."""

from orrery.kernel import MINUTE, SECOND, MessageSent, localized
from orrery.machinery.objects import dig
from orrery.machinery.resources import PODS
from orrery.node.events import ServiceRouted
from orrery.teaching.scenes import callers, state, terminal, trace
from orrery.teaching.scenes.scene import START, Do, Expect, Scene, SceneRun, Wait, say
from orrery.teaching.scenes.terminal import finished, output

ASKED_TIMES = 12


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
    title=localized("Service traffic: which Pod responds?"),
    text=localized(
        "A Pod sends requests to a Service, and the rules on its node pick the Pod that responds. If the rules are "
        "out of date, requests fail.",
    ),
    steps=(
        Do("listen", lambda run: trace.listen(run, ServiceRouted, MessageSent, skip_heartbeats=True)),
        Do("make a Service, and a caller", lambda run: callers.make(run, type="NodePort")),
        Wait("they are ready, and the rules lead to them", callers.is_ready, 2 * MINUTE),
        START,
        *callers.asking("many", ASKED_TIMES),
        Expect("by several Pods", lambda run: len({*callers.who(run, "many")}) > 1),
        Expect("as the rules said", _as_the_rules_said),
        say("The caller Pod sends twelve requests to one address. Each is forwarded to one of the Service's Pods.",
            callers.REQUESTS),
        Do("ask from outside", _ask_from_outside),
        Wait("that is answered", lambda run: finished(run, "outside")),
        Expect("over the node", _over_a_node),
        say("An external client can use the NodePort on any node. That node forwards the request to a Pod.",
            callers.REQUESTS),
        Do("stop kube-proxy", _stop_proxy),
        *callers.asking("without", ASKED_TIMES),
        Expect("all are answered", lambda run: len(callers.who(run, "without")) == ASKED_TIMES),
        say("kube-proxy is down, but requests still get through, because the kernel itself applies the rules.",
            callers.RULES),
        Do("replace the Pods", _replace_all),
        Wait("other nodes lead to the new ones", _all_new, 3 * MINUTE),
        *callers.asking("stale", 1),
        Expect("it fails", lambda run: "curl: (7)" in output(run, "stale")),
        say("But the rules are no longer updated. After the Pods are replaced, the rules still point to the old ones.",
            callers.RULES),
        Do("start kube-proxy", lambda run: run.actions.fault(
            "restart-process", component=f"{run.notes['node']}/kube-proxy")),
        Wait("the rules follow", lambda run: callers.follows(run), 30 * SECOND),
        *callers.asking("again", 1),
        Expect("a new Pod answers", lambda run: callers.who(run, "again")[0] in callers.servers(run)),
        say("kube-proxy comes back and updates the rules. The next request reaches a new Pod.", callers.RULES),
        Do("leave", lambda run: terminal.close(run, "many", "outside", "without", "stale", "again")),
    ),
)
