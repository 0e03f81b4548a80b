"""A Service of three Pods that answer with their names, and a Pod that sends them requests."""

from collections.abc import Callable
from typing import Any

from orrery.machinery.objects import dig
from orrery.machinery.resources import SERVICES
from orrery.teaching.scenes import focus, manifests, state, terminal, trace
from orrery.teaching.scenes.scene import Do, SceneRun, Wait

IMAGE = "gcr.io/google-samples/hello-app:1.0"
SERVICE = "service:default/hello"
REQUESTS = focus.applications(focus.object_(SERVICES, "hello"))
RULES = focus.picture("service-rules", SERVICE, lambda run: f"host:{node(run)}")


def make(run: SceneRun, **spec: Any) -> None:
    """``spec``: further fields of the Service."""
    caller = manifests.pod("caller", image="curlimages/curl", container={"command": ["sleep", "infinity"]})
    ports = [{"port": 80, "targetPort": 8080}]
    service = manifests.service("hello", **{"ports": ports, **spec})
    run.actions.apply([manifests.deployment("hello", image=IMAGE), service, caller])


def servers(run: SceneRun) -> list[str]:
    """The names of the ready Pods."""
    return [pod["metadata"]["name"] for pod in state.ready_pods(run, "hello")]


def node(run: SceneRun) -> str:
    """The caller's node."""
    return state.node_of(state.pods(run, "caller")[0])


def service(run: SceneRun) -> dict[str, Any]:
    """The Service's spec."""
    return (state.stored(run, SERVICES, "hello") or {})["spec"]  # type: ignore[no-any-return]


def _endpoints(run: SceneRun, at: str, app: str) -> list[str]:
    """The endpoints in a node's rules."""
    rules = run.cluster.pods.nodes[at].netfilter.table.services.get(f"default/{app}")
    return sorted(jump.endpoint.ip for jump in rules.jumps) if rules is not None else []


def follows(run: SceneRun, *nodes: str, app: str = "hello", count: int = 3) -> bool:
    """Whether the rules have exactly the current Pods, on these nodes or on all."""
    wanted = sorted(dig(pod, "status", "podIP", default="") for pod in state.ready_pods(run, app))
    return len(wanted) == count and all(_endpoints(run, at, app) == wanted for at in nodes or state.workers(run))


def is_ready(run: SceneRun) -> bool:
    return follows(run) and len(state.ready_pods(run, "caller")) == 1


def is_ready_with_dns(run: SceneRun) -> bool:
    """For a cluster that has just booted: until then, kube-dns has no endpoints."""
    return is_ready(run) and state.is_reachable(run, "kube-dns:dns", "kube-system")


def ask(note: str, times: int) -> Callable[[SceneRun], None]:
    """Sends several requests from the caller to the Service's address."""

    def act(run: SceneRun) -> None:
        trace.clear(run)
        url = f"http://{service(run)['clusterIP']}/?[1-{times}]"
        terminal.type_line(run, note, f"kubectl exec caller -- curl -sS '{url}' | grep Hostname")

    return act


def asking(note: str, times: int) -> tuple[Do, Wait]:
    """Scene steps that send the requests and wait for all answers."""
    return Do("ask", ask(note, times)), Wait("all is answered", lambda run: terminal.finished(run, note))


def who(run: SceneRun, note: str) -> list[str]:
    """The Pods that answered, in order."""
    lines = terminal.output(run, note).splitlines()
    return [line.removeprefix("Hostname: ") for line in lines if line.startswith("Hostname: ")]


def typing(note: str, line: str) -> tuple[Do, Wait]:
    """Types a line on the caller's node."""
    return (
        Do(line, lambda run: terminal.type_line(run, note, line, host=node(run))),
        Wait("it is answered", lambda run: terminal.finished(run, note)),
    )
