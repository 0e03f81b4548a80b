"""NetworkPolicies decide which Pods may connect to a database, and a dropped connection says why."""

from typing import Any

from orrery.cluster import default_config
from orrery.kernel import localized
from orrery.machinery.resources import SERVICES
from orrery.node.events import PolicyDecided
from orrery.teaching.scenes import focus, manifests, state, terminal, trace
from orrery.teaching.scenes.scene import START, Do, Expect, Scene, SceneRun, Wait, say
from orrery.teaching.scenes.terminal import output

ASK = "curl -sS -m 3 http://database"
IMAGE = "gcr.io/google-samples/hello-app:1.0"
CALLERS = ("guest", "shop")
TURNS = ("open", "closed", "allowed")
LINES = {f"{turn} {name}": f"kubectl exec {name} -- {ASK}" for turn in TURNS for name in CALLERS}
REQUESTS = focus.applications(focus.object_(SERVICES, "database"), focus.pods("guest"), focus.pods("shop"))
_type = terminal.typed(LINES)


def _caller(name: str) -> dict[str, Any]:
    return manifests.pod(name, image="curlimages/curl", container={"command": ["sleep", "infinity"]})


def _policy(name: str, **spec: Any) -> dict[str, Any]:
    return {
        "apiVersion": "networking.k8s.io/v1", "kind": "NetworkPolicy",
        "metadata": {"name": name, "namespace": "default"}, "spec": spec,
    }


_DENY = _policy("default-deny", podSelector={}, policyTypes=["Ingress"])
_ALLOW = _policy(
    "database", podSelector={"matchLabels": {"app": "database"}},
    ingress=[{"from": [{"podSelector": {"matchLabels": {"app": "shop"}}}], "ports": [{"port": 8080}]}],
)


def _is_ready(run: SceneRun) -> bool:
    reachable = state.is_reachable(run, "database") and state.is_reachable(run, "kube-dns:dns", "kube-system")
    return reachable and all(state.ready_pods(run, name) for name in ("shop", "guest"))


def _is_enforced(run: SceneRun, count: int) -> bool:
    """Whether the network plugin of every node knows this many policies."""
    plugins = [node.plugin for node in run.cluster.pods.nodes.values()]
    return all(plugin is not None and plugin.decides and plugin.policies == count for plugin in plugins)


def _ask(turn: str) -> list[Do | Wait]:
    return [step for name in CALLERS for step in _type(f"{turn} {name}")]


def _reached(run: SceneRun, turn: str) -> list[str]:
    """The callers that got an answer."""
    return [name for name in CALLERS if "Hello" in output(run, f"{turn} {name}")]


SCENE = Scene(
    id="network-policy",
    title=localized("NetworkPolicy: who can connect?"),
    text=localized(
        "A Pod accepts all connections until a policy selects it. After that, traffic gets through only if a rule "
        "allows it.",
    ),
    steps=(
        Do("listen", lambda run: trace.listen(run, PolicyDecided)),
        Do("make a database and two callers", lambda run: run.actions.apply([
            manifests.deployment("database", replicas=1, image=IMAGE),
            manifests.service("database", ports=[{"port": 80, "targetPort": 8080}]), _caller("shop"), _caller("guest"),
        ])),
        Wait("they are ready", _is_ready),
        START,
        *_ask("open"),
        Expect("anyone may connect", lambda run: _reached(run, "open") == ["guest", "shop"]),
        say("Without a policy, any Pod can reach the database. Both client Pods get through.", REQUESTS),
        Do("deny everything", lambda run: run.actions.apply([_DENY])),
        Wait("it is enforced", lambda run: _is_enforced(run, 1)),
        *_ask("closed"),
        Expect("the connections time out", lambda run: (
            "curl: (28)" in output(run, "closed shop") and not _reached(run, "closed"))),
        say("A policy with no rules isolates the Pods it selects. Packets sent to the database are dropped.", REQUESTS),
        Do("allow the shop", lambda run: run.actions.apply([_ALLOW])),
        Wait("it is enforced", lambda run: _is_enforced(run, 2)),
        *_ask("allowed"),
        Expect("only the shop reaches it", lambda run: _reached(run, "allowed") == ["shop"]),
        Expect("the second policy has allowed it", lambda run: (
            trace.events(run, PolicyDecided, other="default/shop")[-1].policy == "default/database")),
        Expect("its rule is for other clients than the guest", lambda run: (
            trace.events(run, PolicyDecided, other="default/guest")[-1].missed["default/database"] == ["peer"])),
        say("Policies are additive: a second one allows traffic from shop. Packets from guest are still dropped.",
            REQUESTS),
        Do("close the terminals", lambda run: terminal.close(run, *LINES)),
    ),
    config=default_config,  # flannel would enforce no policy
)
