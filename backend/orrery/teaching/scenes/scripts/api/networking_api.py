"""Ingress and NetworkPolicy: objects that describe traffic, for controllers and network plugins that carry it out."""

from typing import Any

from orrery.apiserver import RequestAuthorized
from orrery.kernel import localized
from orrery.machinery.objects import dig, name_of
from orrery.machinery.resources import INGRESSES, NETWORKPOLICIES
from orrery.teaching.scenes import api, callers, focus, manifests, state, terminal, trace
from orrery.teaching.scenes.scene import START, Do, Expect, Scene, SceneRun, Wait, say
from orrery.teaching.scenes.terminal import output

VERSION = "networking.k8s.io/v1"
LINES = {"ingress": "kubectl describe ingress shop", "policy": "kubectl describe networkpolicy database"}
CALLERS = ("cart", "guest")
_type = terminal.typed(LINES)


def _ingress(path_type: str = "Prefix") -> dict[str, Any]:
    backend = {"service": {"name": "cart", "port": {"number": 80}}}
    path = {"path": "/cart", "pathType": path_type, "backend": backend}
    return {
        "apiVersion": VERSION, "kind": "Ingress", "metadata": {"name": "shop", "namespace": "default"},
        "spec": {"ingressClassName": "public", "rules": [{"host": "shop.example.com", "http": {"paths": [path]}}]},
    }


def _ingress_class() -> dict[str, Any]:
    spec = {"controller": "example.com/ingress-controller"}
    return {"apiVersion": VERSION, "kind": "IngressClass", "metadata": {"name": "public"}, "spec": spec}


def _policy() -> dict[str, Any]:
    source = {"podSelector": {"matchLabels": {"app": "cart"}}}
    return {
        "apiVersion": VERSION, "kind": "NetworkPolicy", "metadata": {"name": "database", "namespace": "default"},
        "spec": {
            "podSelector": {"matchLabels": {"app": "database"}},
            "ingress": [{"from": [source], "ports": [{"port": 8080}]}],
        },
    }


def _cart_is_ready(run: SceneRun) -> bool:
    return len(state.ready_pods(run, "cart")) == 2 and state.is_reachable(run, "cart")


def _is_enforced(run: SceneRun) -> bool:
    plugins = [node.plugin for node in run.cluster.pods.nodes.values()]
    return all(plugin is not None and plugin.decides and plugin.policies for plugin in plugins)


def _call_database(run: SceneRun) -> None:
    address = dig(state.pods(run, "database")[0], "status", "podIP")
    for app in CALLERS:
        caller = name_of(state.pods(run, app)[0])
        terminal.type_line(run, app, f"kubectl exec {caller} -- curl -sS -m 3 http://{address}:8080")


def _send_wrong(run: SceneRun) -> None:
    wrong = _ingress("Suffix")
    wrong["metadata"]["name"] = "wrong"
    api.send(run, "wrong", "POST", INGRESSES.path("default"), wrong)


SCENE = Scene(
    id="networking-api",
    title=localized("Ingress and NetworkPolicy"),
    text=localized(
        "An Ingress or a NetworkPolicy only describes how traffic should be handled. The actual work is done by "
        "add-ons that are not part of Kubernetes.",
    ),
    steps=(
        Do("listen", lambda run: trace.listen(run, RequestAuthorized)),
        Do("run the shop", lambda run: run.actions.apply([
            manifests.deployment("cart", replicas=2), manifests.service("cart"), manifests.pod("guest"),
            manifests.pod("database", image=callers.IMAGE)])),
        Wait("the Service has its Pods", lambda run: (
            _cart_is_ready(run) and state.ready_pods(run, "database") and state.ready_pods(run, "guest"))),
        START,
        Do("create the Ingress", lambda run: run.actions.apply([_ingress_class(), _ingress()])),
        Wait("it is stored", lambda run: state.stored(run, INGRESSES, "shop")),
        *_type("ingress"),
        Expect("it leads to both Pods", lambda run: all(
            f"{dig(pod, 'status', 'podIP')}:80" in output(run, "ingress") for pod in state.pods(run, "cart"))),
        Expect("no controller gave it an address", lambda run: not dig(
            state.stored(run, INGRESSES, "shop"), "status", "loadBalancer", "ingress")),
        say("An Ingress routes /cart to a Service. It has no address until an ingress controller is installed.",
            focus.applications(focus.object_(INGRESSES, "shop"))),
        Do("create a wrong Ingress", _send_wrong),
        Wait("422 Invalid", lambda run: api.code(run, "wrong") == 422),
        Expect("it names the field", lambda run: "pathType" in api.answer(run, "wrong").body["message"]),
        Do("create the policy", lambda run: run.actions.apply([_policy()])),
        Wait("it is stored", lambda run: state.stored(run, NETWORKPOLICIES, "database")),
        *_type("policy"),
        Expect("it allows one source", lambda run: "PodSelector: app=cart" in output(run, "policy")),
        Wait("it is enforced", _is_enforced),
        Do("call the database", _call_database),
        Wait("both calls have ended", lambda run: all(terminal.finished(run, app) for app in CALLERS)),
        Expect("only cart gets an answer", lambda run: (
            "Hello" in output(run, "cart") and "curl: (28)" in output(run, "guest"))),
        say("A NetworkPolicy isolates the database and allows traffic only from Pods labelled cart.",
            focus.applications(focus.object_(NETWORKPOLICIES, "database"))),
        say("The API server just stores the policy. The network plugin on each node receives it through a watch.",
            focus.picture("watchers", focus.last_request(resource="networkpolicies", verb="create"),
                          focus.step("watch"), "watcher:kindnetd")),
        Do("close the terminals", lambda run: terminal.close(run, *LINES, *CALLERS)),
    ),
)
