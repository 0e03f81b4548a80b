"""Random Nodes and Pods with few distinct names, labels, sizes and ports, so that they conflict."""

from __future__ import annotations

from orrery.kernel.randomness import RandomStream
from orrery.machinery.objects import Document

HOSTNAME, ZONE = "kubernetes.io/hostname", "topology.kubernetes.io/zone"
KEYS = (ZONE, HOSTNAME, "rack")
REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution"
PREFERRED = "preferredDuringSchedulingIgnoredDuringExecution"
NAMESPACES: dict[str, dict[str, str]] = {"default": {"team": "a"}, "shop": {"team": "b"}}
SERVICES: tuple[Document, ...] = (
    {"metadata": {"name": "web", "namespace": "default"}, "spec": {"selector": {"app": "web"}}},
)
BUDGETS: tuple[Document, ...] = tuple(
    {"metadata": {"name": app, "namespace": "default"}, "spec": {"selector": {"matchLabels": {"app": app}}},
     "status": {"disruptionsAllowed": allowed}} for app, allowed in (("web", 0), ("db", 1))
)
_MIB = 1024 * 1024
_IMAGES = {"nginx:1": 70 * _MIB, "big:2": 900 * _MIB, "db:3": 300 * _MIB}


def a_node(chance: RandomStream, name: str) -> Document:
    """A small node, which fills up quickly."""
    labels = {HOSTNAME: name, "size": chance.choice(("1", "2", "5"))}
    if chance.chance(0.9):
        labels[ZONE] = chance.choice(("east", "west", "north"))
    if chance.chance(0.7):
        labels["rack"] = chance.choice(("r1", "r2"))
    if chance.chance(0.4):
        labels["disk"] = chance.choice(("ssd", "hdd"))
    spec: Document = {}
    if chance.chance(0.3):
        spec["taints"] = [a_taint(chance) for _ in range(chance.between(1, 2))]
    if chance.chance(0.08):
        spec["unschedulable"] = True
    status: Document = {"allocatable": allocatable(chance)}
    held = [{"names": [image], "sizeBytes": size} for image, size in _IMAGES.items() if chance.chance(0.4)]
    if held:
        status["images"] = held
    return {"kind": "Node", "metadata": {"name": name, "labels": labels}, "spec": spec, "status": status}


def allocatable(chance: RandomStream) -> dict[str, str]:
    """The allocatable resources of a node."""
    more = {"example.com/gpu": "2"} if chance.chance(0.2) else {}
    return {
        "cpu": f"{chance.choice((1000, 2000, 4000))}m", "memory": f"{chance.choice((1024, 2048, 4096))}Mi",
        "pods": chance.choice(("2", "4", "8")), **more,
    }


def a_taint(chance: RandomStream) -> Document:
    effect = chance.choice(("NoSchedule", "NoExecute", "PreferNoSchedule", "PreferNoSchedule"))
    return {"key": chance.choice(("dedicated", "gpu")), "value": chance.choice(("", "x")), "effect": effect}


def a_pod(chance: RandomStream, name: str, created: int) -> Document:
    """A Pod with one or two constraints."""
    labels = {"app": chance.choice(("web", "db", "cache"))}
    if chance.chance(0.5):
        labels["version"] = chance.choice(("1", "2"))
    spec: Document = {"containers": [_container(chance) for _ in range(1 + chance.chance(0.2))]}
    spec["priority"] = chance.choice((0, 0, 0, 10, 100))
    if chance.chance(0.15):
        spec["preemptionPolicy"] = "Never"
    for likely, part, make in _WISHES:
        if chance.chance(likely):
            spec[part] = make(chance)
    return {
        "kind": "Pod",
        "metadata": {"name": name, "namespace": chance.choice(("default", "default", "shop")), "uid": name,
                     "labels": labels, "creationTimestamp": f"2026-01-01T00:{created // 60:02}:{created % 60:02}Z"},
        "spec": spec,
    }


def _container(chance: RandomStream) -> Document:
    requests = {}
    if chance.chance(0.8):
        requests["cpu"] = f"{chance.choice((50, 100, 500, 900, 1500))}m"
    if chance.chance(0.7):
        requests["memory"] = f"{chance.choice((64, 256, 700, 1500))}Mi"
    if chance.chance(0.08):
        requests["example.com/gpu"] = "1"
    container: Document = {"name": "c", "image": chance.choice(tuple(_IMAGES)), "resources": {"requests": requests}}
    if chance.chance(0.15):
        port = {"hostPort": chance.choice((80, 443)), "protocol": chance.choice(("TCP", "TCP", "UDP"))}
        address = {"hostIP": chance.choice(("10.0.0.1", "10.0.0.2"))} if chance.chance(0.5) else {}
        container["ports"] = [port | address]
    return container


def _inits(chance: RandomStream) -> list[Document]:
    found = []
    for _ in range(chance.between(1, 2)):
        always = {"restartPolicy": "Always"} if chance.chance(0.5) else {}
        found.append(_container(chance) | always)
    return found


def _tolerations(chance: RandomStream) -> list[Document]:
    kinds: tuple[Document, ...] = (
        {"key": "dedicated", "operator": "Exists"}, {"key": "gpu", "operator": "Equal", "value": "x"},
        {"key": "gpu", "operator": "Exists", "effect": "NoSchedule"}, {"operator": "Exists"},
        {"key": "node.kubernetes.io/unschedulable", "operator": "Exists", "effect": "NoSchedule"},
        {"key": "dedicated", "value": "x", "effect": "PreferNoSchedule"},
    )
    return [chance.choice(kinds) for _ in range(chance.between(1, 2))]


def _expression(chance: RandomStream) -> Document:
    return chance.choice((
        {"key": "disk", "operator": "In", "values": ["ssd"]}, {"key": "disk", "operator": "Exists"},
        {"key": ZONE, "operator": "NotIn", "values": ["east"]}, {"key": "rack", "operator": "DoesNotExist"},
        {"key": "size", "operator": "Gt", "values": ["1"]}, {"key": "size", "operator": "Lt", "values": ["5"]},
        {"key": ZONE, "operator": "In", "values": ["east", "west"]},
    ))


def _node_term(chance: RandomStream) -> Document:
    return {"matchExpressions": [_expression(chance) for _ in range(chance.between(1, 2))]}


def _selector(chance: RandomStream) -> Document:
    if chance.chance(0.2):
        return {"matchExpressions": [{"key": "version", "operator": chance.choice(("Exists", "DoesNotExist"))}]}
    return {"matchLabels": {"app": chance.choice(("web", "db", "cache"))}}


def _pod_term(chance: RandomStream) -> Document:
    term: Document = {"topologyKey": chance.choice(KEYS), "labelSelector": _selector(chance)}
    kind = chance.below(6)
    if kind == 0:
        term["namespaces"] = [chance.choice(tuple(NAMESPACES))]
    elif kind == 1:
        term["namespaceSelector"] = {"matchLabels": {"team": chance.choice(("a", "b"))}} if chance.chance(0.6) else {}
    return term


def _affinity(chance: RandomStream) -> Document:
    found: Document = {}
    if chance.chance(0.5):
        part: Document = {}
        if chance.chance(0.6):
            part[REQUIRED] = {"nodeSelectorTerms": [_node_term(chance) for _ in range(chance.between(1, 2))]}
        if chance.chance(0.6):
            part[PREFERRED] = [
                {"weight": chance.between(1, 100), "preference": _node_term(chance)} for _ in range(2)
            ]
        found["nodeAffinity"] = part
    for kind, likely in (("podAffinity", 0.35), ("podAntiAffinity", 0.4)):
        if chance.chance(likely):
            part = {}
            if chance.chance(0.6):
                part[REQUIRED] = [_pod_term(chance) for _ in range(1 + chance.chance(0.2))]
            if chance.chance(0.5):
                part[PREFERRED] = [{"weight": chance.between(1, 100), "podAffinityTerm": _pod_term(chance)}]
            found[kind] = part
    return found


def _spread(chance: RandomStream) -> list[Document]:
    found: list[Document] = []
    for _ in range(chance.between(1, 2)):
        action = chance.choice(("DoNotSchedule", "ScheduleAnyway"))
        each: Document = {"topologyKey": chance.choice(KEYS), "maxSkew": chance.between(1, 2),
                        "whenUnsatisfiable": action, "labelSelector": _selector(chance)}
        if any((one["topologyKey"], one["whenUnsatisfiable"]) == (each["topologyKey"], action) for one in found):
            continue  # an API server rejects duplicates
        if action == "DoNotSchedule" and chance.chance(0.2):
            each["minDomains"] = chance.between(2, 4)
        if chance.chance(0.2):
            each["nodeAffinityPolicy"] = "Ignore"
        if chance.chance(0.2):
            each["nodeTaintsPolicy"] = "Honor"
        if chance.chance(0.2):
            each["matchLabelKeys"] = ["version"]
        found.append(each)
    return found


_WISHES = (
    (0.15, "initContainers", _inits),
    (0.1, "overhead", lambda chance: {"cpu": "100m", "memory": "64Mi"}),
    (0.3, "tolerations", _tolerations),
    (0.12, "nodeSelector", lambda chance: chance.choice(({"disk": "ssd"}, {ZONE: "west"}, {"rack": "r1"}))),
    (0.45, "affinity", _affinity),
    (0.3, "topologySpreadConstraints", _spread),
    (0.06, "schedulingGates", lambda chance: [{"name": "example.com/wait"}]),
)
