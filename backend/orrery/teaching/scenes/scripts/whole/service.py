"""A Service: a controller collects the addresses of its Pods, and kube-proxy turns them into rules."""

from typing import Any

from orrery.kernel import MINUTE, SECOND, localized
from orrery.machinery.objects import dig
from orrery.machinery.resources import ENDPOINTSLICES, SERVICES
from orrery.node.events import ProxyRulesChanged
from orrery.teaching.scenes import focus, manifests, state, trace
from orrery.teaching.scenes.scene import START, Do, Expect, Scene, SceneRun, Wait, say

EXTERNAL_IP = "198.51.100.7"
FRONT, SERVICE = focus.object_(SERVICES, "front"), "service:default/front"
ON_ALL_NODES = focus.picture("endpoints", SERVICE, focus.workers)


def _slices(run: SceneRun) -> list[dict[str, Any]]:
    return [
        found.document for found in run.projections.objects.all_of(ENDPOINTSLICES)
        if dig(found.document, "metadata", "labels", "kubernetes.io/service-name") == "front"
    ]


def _ready_addresses(run: SceneRun) -> list[str]:
    return sorted(
        endpoint["addresses"][0] for found in _slices(run) for endpoint in found.get("endpoints") or ()
        if dig(endpoint, "conditions", "ready")
    )


def _pod_addresses(run: SceneRun) -> list[str]:
    return sorted(dig(pod, "status", "podIP", default="") for pod in state.ready_pods(run, "front"))


def _rules(run: SceneRun, node: str) -> dict[str, Any]:
    """The rules of the Service on a node, as its kube-proxy last wrote them."""
    for event in reversed(trace.events(run, ProxyRulesChanged, source=f"{node}/kube-proxy")):
        if "default/front" in event.services:
            return event.services["default/front"] or {}  # type: ignore[return-value]
    return {}


def _endpoints(run: SceneRun, node: str) -> list[str]:
    return sorted(entry["endpoint"].partition(":")[0] for entry in _rules(run, node).get("endpoints", ()))


def _rules_follow(run: SceneRun) -> bool:
    """Every node's rules lead to exactly the Pods that are ready."""
    wanted = _pod_addresses(run)
    return bool(wanted) and all(_endpoints(run, node) == wanted for node in state.workers(run))


def _virtual_ip(run: SceneRun) -> bool:
    """Whether the Service's address is in the rules of every node, and belongs to no host."""
    ip = dig(state.stored(run, SERVICES, "front"), "spec", "clusterIP", default="")
    return ip not in ("", "None") and all(host.ip != ip for host in run.kernel.hosts.values()) and all(
        f"{ip}:80/TCP" in _rules(run, node).get("destinations", ()) for node in state.workers(run)
    )


def _fair(run: SceneRun) -> bool:
    """1/3, then 1/2 of what is left, then all that is left: each endpoint gets a third."""
    return all(
        [round(entry["probability"], 4) for entry in _rules(run, node)["endpoints"]] == [0.3333, 0.5, 1.0]
        for node in state.workers(run)
    )


def _kill_one(run: SceneRun) -> None:
    pod = state.ready_pods(run, "front")[0]
    run.notes.update(name=pod["metadata"]["name"], ip=pod["status"]["podIP"])
    run.actions.delete("pods", "default", run.notes["name"])


def _replaced(run: SceneRun) -> bool:
    return len(state.ready_pods(run, "front")) == 3 and all(
        pod["metadata"]["name"] != run.notes["name"] for pod in state.ready_pods(run, "front")
    )


def _open(run: SceneRun) -> None:
    run.actions.apply([manifests.service("front", type="NodePort", externalIPs=[EXTERNAL_IP])])


def _is_open(run: SceneRun) -> bool:
    """Whether the node port is in the range for node ports, and in every node's rules with the external address."""
    ports = dig(state.stored(run, SERVICES, "front"), "spec", "ports", default=[])
    node_port = int(ports[0].get("nodePort") or 0) if ports else 0
    return 30000 <= node_port <= 32767 and all(
        _rules(run, node).get("node_port") == node_port
        and f"{EXTERNAL_IP}:80/TCP" in _rules(run, node).get("destinations", ())
        for node in state.workers(run)
    )


SCENE = Scene(
    id="service",
    title=localized("A Service: many Pods, one address"),
    text=localized(
        "A controller collects the addresses of ready Pods in EndpointSlices. kube-proxy turns them into rules on "
        "every node.",
    ),
    steps=(
        Do("listen", lambda run: trace.listen(run, ProxyRulesChanged)),
        Do("apply Deployment and Service",
           lambda run: run.actions.apply([manifests.deployment("front"), manifests.service("front")])),
        Wait("three Pods are Ready", lambda run: len(state.ready_pods(run, "front")) == 3, 2 * MINUTE),
        Wait("the EndpointSlice has their addresses",
             lambda run: _ready_addresses(run) == _pod_addresses(run) != [], 30 * SECOND),
        Wait("every kube-proxy has rules for them", _rules_follow, 30 * SECOND),
        START,
        Expect("a virtual address", _virtual_ip),
        say("This Service provides a single address for three Pods.", focus.applications(FRONT)),
        say("An EndpointSlice lists the ready Pods. On every node, kube-proxy turns that list into forwarding rules.",
            ON_ALL_NODES),
        Expect("in a chain of its own", lambda run: all(
            _rules(run, node)["chain"].startswith("KUBE-SVC-") for node in state.workers(run))),
        Expect("equal probabilities", _fair),
        say("The rules are tried in order, with probabilities 1/3, 1/2 and 1. Each Pod gets a third of the traffic.",
            focus.picture("service-rules", SERVICE, focus.worker(0))),
        Do("delete a Pod", _kill_one),
        Wait("it is replaced", _replaced, 2 * MINUTE),
        Wait("the rules have the new Pod, not the old one", lambda run: _rules_follow(run)
             and run.notes["ip"] not in _endpoints(run, state.workers(run)[0]), 60 * SECOND),
        Wait("the old Pod is gone", lambda run: len(state.labelled(run, "front")) == 3),
        say("A Pod is deleted and replaced. The Service keeps its address and routes traffic to the new Pod.",
            focus.applications(FRONT)),
        Do("open it to the outside", _open),
        Wait("it is in every node's rules", _is_open, 30 * SECOND),
        say("The Service gets a NodePort and an external IP. Every node now accepts traffic for both.", ON_ALL_NODES),
    ),
)
