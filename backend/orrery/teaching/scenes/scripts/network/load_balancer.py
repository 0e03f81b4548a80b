"""cloud-controller-manager: a Service gets a load balancer, and the Node of a deleted machine disappears."""

from orrery.cluster import ClusterConfig, default_config
from orrery.cluster.config import CloudConfig
from orrery.kernel import MINUTE, localized
from orrery.machinery.objects import dig
from orrery.machinery.resources import NODES, SERVICES
from orrery.teaching.pictures.network.proxied import connections
from orrery.teaching.scenes import callers, focus, manifests, state, terminal
from orrery.teaching.scenes.scene import START, Do, Expect, Scene, SceneRun, Wait, say

PORTS = [{"port": 80, "targetPort": 8080}]


def _config() -> ClusterConfig:
    return default_config().replace(name="cloud", cloud=CloudConfig())


def _address(run: SceneRun) -> str:
    found = dig(state.stored(run, SERVICES, "hello"), "status", "loadBalancer", "ingress") or [{}]
    return str(found[0].get("ip", ""))


def _zone(run: SceneRun, node: str) -> str:
    zone: str = dig(state.stored(run, NODES, node, ""), "metadata", "labels", "topology.kubernetes.io/zone") or ""
    return zone


def _has_routes(run: SceneRun) -> bool:
    """The route controller looks every ten seconds. Until then, packets from a node to Pods on another get lost."""
    network = run.cluster.pods
    return all(str(node.pods) in (network.routes or {}) for node in network.nodes.values())


def _make(run: SceneRun) -> None:
    run.actions.apply([manifests.service("hello", type="LoadBalancer", ports=PORTS)])


def _is_reachable(run: SceneRun) -> bool:
    """Whether every node has rules for the load balancer's address."""
    tables = [node.netfilter.table for node in run.cluster.pods.nodes.values()]
    return bool(_address(run)) and all(table.match(_address(run), 80) for table in tables) and callers.follows(run)


def _ask(run: SceneRun) -> None:
    terminal.type_line(run, "ask", f"curl -sS http://{_address(run)}", host=run.cluster.config.client.name)


def _entered_node(run: SceneRun) -> str:
    """Where the load balancer has sent the request."""
    return f"host:{connections(run, 'default/hello', run.step_ns)[-1].source}"


SCENE = Scene(
    id="load-balancer",
    title=localized("Cloud load balancers"),
    text=localized(
        "In the cloud, cloud-controller-manager provisions load balancers and keeps Node objects in sync with the "
        "machines.",
    ),
    steps=(
        Wait("Nodes have a zone from the cloud", lambda run: _zone(run, "worker-1") and _zone(run, "worker-2")),
        Wait("the cloud has routes to the Pods of every node", _has_routes),
        Do("run the Pods", lambda run: run.actions.apply([manifests.deployment("hello", image=callers.IMAGE)])),
        Wait("they are ready", lambda run: len(callers.servers(run)) == 3, 2 * MINUTE),
        START,
        say("In the cloud, a controller copies each machine's zone and external address to its Node object.",
            focus.picture("cloud", "host:worker-1", "host:worker-2")),
        Do("make a Service of type LoadBalancer", _make),
        Wait("it has an address", _is_reachable, 2 * MINUTE),
        say("For a LoadBalancer Service, the controller provisions a load balancer and records its address.",
            focus.picture("cloud", callers.SERVICE)),
        Do("ask it from outside", _ask),
        Wait("it is answered", lambda run: terminal.finished(run, "ask")),
        Expect("by a Pod", lambda run: "Hello" in terminal.output(run, "ask")),
        say("The load balancer passes a request to a node. The node's rules forward it to a Pod.",
            focus.picture("service-rules", callers.SERVICE, _entered_node)),
        Do("delete a machine", lambda run: terminal.type_line(run, "delete", "cloud delete worker-4")),
        Wait("its Node is gone", lambda run: state.stored(run, NODES, "worker-4", "") is None, 3 * MINUTE),
        say("The worker-4 machine is deleted from the cloud, so the controller deletes its Node too.",
            focus.picture("cloud", "host:worker-3", "host:worker-4")),
        Do("close the terminals", lambda run: terminal.close(run, "ask", "delete")),
    ),
    config=_config,
)
