"""The demo shop, and random applications whose Services call each other."""

from typing import Any, NamedTuple

from orrery.chaos.diagnosis.rules import add_rules
from orrery.images.addons import documents
from orrery.kernel import RandomStream
from orrery.machinery.objects import deep_copy

NAMESPACE = "shop"
VISITORS = "visitors"
TOLERATED_S = 20  # instead of 300, so that a run sees evictions soon
Document = dict[str, Any]


class CallingApplication(NamedTuple):
    """`calls`: by Deployment, the Services that its Pods call. A Service has the name of its Deployment."""

    documents: list[Document]
    calls: dict[str, list[str]]

    @property
    def services(self) -> list[str]:
        return [name for name in self.calls if name != VISITORS]

    def document(self, kind: str, name: str) -> Document:
        """A copy."""
        found: Document = deep_copy(next(each for each in self.documents if _is(each, kind, name)))
        return found


def small_shop() -> list[Document]:
    """The demo shop with small, equal requests, so that any number of its Pods fits on any worker. Its programs
    need almost no CPU, so that any number of requests is answered at once."""
    made: list[Document] = deep_copy(documents("shop"))
    for image in (each for each in made if each["kind"] == "Image"):
        del image["spec"]["cpuPerRequest"]
    for deployment in (each for each in made if each["kind"] == "Deployment"):
        container = deployment["spec"]["template"]["spec"]["containers"][0]
        deployment["spec"].pop("minReadySeconds", None)
        container["resources"] = {"requests": {"cpu": "100m", "memory": "64Mi"}}
    return made


def application_of(seed: int) -> CallingApplication:
    shop = CallingApplication(
        small_shop(), {VISITORS: ["frontend"], "frontend": ["api"], "api": ["cart"], "cart": []}
    )
    application = shop if seed % 2 == 0 else _random(shop, RandomStream(seed, "application"))
    made = deep_copy(application.documents)
    for deployment in (each for each in made if each["kind"] == "Deployment"):
        deployment["spec"]["template"]["spec"]["tolerations"] = [
            {
                "key": f"node.kubernetes.io/{key}",
                "operator": "Exists",
                "effect": "NoExecute",
                "tolerationSeconds": TOLERATED_S,
            }
            for key in ("not-ready", "unreachable")
        ]
    served = [each for each in made if each["kind"] == "Deployment" and each["metadata"]["name"] != VISITORS]
    return application._replace(documents=[*made, *add_rules(served, RandomStream(seed, "rules"))])


def _random(shop: CallingApplication, random: RandomStream) -> CallingApplication:
    """Each Service but the first is called by one or two earlier ones."""
    names = ["frontend", "orders", "stock", "prices"][: random.between(2, 4)]
    calls: dict[str, list[str]] = {VISITORS: ["frontend"], **{name: [] for name in names}}
    for at, name in enumerate(names[1:], start=1):
        for caller in dict.fromkeys((random.choice(names[:at]), random.choice(names[:at]))):
            calls[caller].append(name)
    made = [shop.document("Namespace", NAMESPACE), shop.document("Deployment", VISITORS)]
    for name in names:
        made += _component(shop, name, calls[name], random)
    return CallingApplication(sorted(made, key=lambda each: each["kind"] not in ("Namespace", "Image")), calls)


def _component(shop: CallingApplication, name: str, calls: list[str], random: RandomStream) -> list[Document]:
    image, deployment = shop.document("Image", "example.com/shop/cart"), shop.document("Deployment", "cart")
    service, labels = shop.document("Service", "cart"), {"app": name}
    image["metadata"]["name"] = f"example.com/shop/{name}"
    image["spec"] |= {"startup": f"{random.choice((0, 0, 6))}s", **({"calls": calls} if calls else {})}
    deployment["metadata"]["name"] = service["metadata"]["name"] = name
    spec, service["spec"]["selector"] = deployment["spec"], labels
    spec |= {"replicas": random.choice((1, 1, 2, 3)), "selector": {"matchLabels": labels}}
    spec["strategy"] = {"type": random.choice(("RollingUpdate", "Recreate"))}
    spec["template"]["metadata"]["labels"] = labels
    container = spec["template"]["spec"]["containers"][0]
    container |= {"name": name, "image": f"example.com/shop/{name}:1.0"}
    if random.chance(0.3):
        del container["readinessProbe"]
    if spec["strategy"]["type"] == "Recreate":  # so that about half of all hangs go unnoticed
        container["livenessProbe"] = {"tcpSocket": {"port": 8080}}
    return [image, deployment, service]


def _is(document: Document, kind: str, name: str) -> bool:
    return bool(document["kind"] == kind and document["metadata"]["name"] == name)
