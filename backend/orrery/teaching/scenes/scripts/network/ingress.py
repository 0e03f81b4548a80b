"""An ingress controller runs as a Deployment, and sends requests to Services by host and path."""

from typing import Any

from orrery.images.addons import documents
from orrery.kernel import MINUTE, localized
from orrery.machinery.objects import dig
from orrery.machinery.resources import INGRESSES
from orrery.teaching.scenes import callers, focus, manifests, state, terminal, waiting
from orrery.teaching.scenes.scene import START, Do, Expect, Scene, SceneRun, Wait, say

PORTS = [{"port": 80, "targetPort": 8080}]
SHOP = focus.object_(INGRESSES, "shop")
LINES = {
    "shop": 'curl -sS -H "Host: shop.example.com" http://worker-1:30080/',
    "cart": 'curl -sS -H "Host: shop.example.com" http://worker-1:30080/cart',
    "other": 'curl -sS -H "Host: other.example.com" http://worker-1:30080/',
}


def _controller(run: SceneRun) -> None:
    """Without a cloud, a Service of type LoadBalancer gets no address that the controller could give the Ingress."""
    run.actions.apply([
        {**each, "spec": {**each["spec"], "type": "NodePort"}} if dig(each, "spec", "type") == "LoadBalancer" else each
        for each in documents("ingress-nginx")
    ])


def _path(path: str, service: str) -> dict[str, Any]:
    return {"path": path, "pathType": "Prefix", "backend": {"service": {"name": service, "port": {"number": 80}}}}


def _make(run: SceneRun) -> None:
    rule = {"host": "shop.example.com", "http": {"paths": [_path("/", "shop"), _path("/cart", "cart")]}}
    ingress = {
        "apiVersion": "networking.k8s.io/v1", "kind": "Ingress", "metadata": {"name": "shop", "namespace": "default"},
        "spec": {"ingressClassName": "nginx", "rules": [rule]},
    }
    run.actions.apply([
        *(manifests.deployment(name, replicas=2, image=callers.IMAGE) for name in ("shop", "cart")),
        *(manifests.service(name, ports=PORTS) for name in ("shop", "cart")), ingress,
    ])


def _is_ready(run: SceneRun) -> bool:
    """Whether the controller runs, knows the Ingress, and both Services have their Pods."""
    tables = [node.netfilter.table.services for node in run.cluster.pods.nodes.values()]
    services = ("default/shop", "default/cart", "ingress-nginx/ingress-nginx-controller:http")
    reachable = all(name in table and table[name].jumps for table in tables for name in services)
    running = all(len(state.ready_pods(run, name)) == 2 for name in ("shop", "cart"))
    return reachable and running and bool(state.events_about(run, "shop", "Sync"))


def _type(note: str) -> tuple[Do, Wait]:
    return (
        Do(LINES[note], lambda run: terminal.type_line(run, note, LINES[note], host=run.cluster.config.client.name)),
        Wait("it is answered", lambda run: terminal.finished(run, note)),
    )


def _answered(run: SceneRun, name: str) -> bool:
    return f"Hostname: {name}-" in terminal.output(run, name)


SCENE = Scene(
    id="ingress",
    title=localized("Ingress: one entry point for many Services"),
    text=localized("An ingress controller reads Ingresses and forwards requests by host name and path."),
    steps=(
        Do("install the controller", _controller),
        Do("make two Services and an Ingress", _make),
        Wait("they are ready", _is_ready, 5 * MINUTE),
        Wait("the Ingress has an address", lambda run: dig(
            state.stored(run, INGRESSES, "shop"), "status", "loadBalancer", "ingress"), 2 * MINUTE),
        *waiting.seconds_pass(5),  # the controller reloads its rules at a limited rate
        START,
        say("An Ingress is a list of rules: shop.example.com goes to the shop Service, and /cart to the cart Service.",
            focus.applications(SHOP)),
        Expect("the controller is an ordinary Pod", lambda run: len(state.ready_pods(run, "ingress-nginx")) == 1),
        *_type("shop"),
        *_type("cart"),
        Expect("each Service answers", lambda run: _answered(run, "shop") and _answered(run, "cart")),
        say("Both requests reach the controller, which is an ordinary Pod. It routes them by host name and path.",
            focus.applications(SHOP, focus.pods("ingress-nginx"))),
        *_type("other"),
        Expect("nobody answers for another host", lambda run: "404 Not Found" in terminal.output(run, "other")),
        say("No rule matches the host other.example.com, so the controller itself returns 404.",
            focus.applications(SHOP, focus.pods("ingress-nginx"))),
        Do("close the terminals", lambda run: terminal.close(run, *LINES)),
    ),
)
