"""A cluster for manifests: three zones, the labels that their Pods ask for, and room for all after losing a zone.

Its placements differ in what other applications use of each node. The scheduler prefers empty nodes, so that decides
whether replicas without a rule end up together.
"""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from math import ceil

from orrery.check.input.dump import ABSENT
from orrery.check.input.pod_specs import containers_in, pod_count, template_of
from orrery.cluster.config import PODS_PER_WORKER, WorkerConfig, worker_ip
from orrery.images.apps.pause import PAUSE
from orrery.kernel import RandomStream, localized
from orrery.machinery import quantity, selectors
from orrery.machinery.digits import is_decimal
from orrery.machinery.objects import Document, Object, dig
from orrery.machinery.storage.csi_migration import OLD_ZONE, ZONE
from orrery.machinery.workloads import pod_resources
from orrery.machinery.writing.defaults import with_implied_requests
from orrery.run.trials.nodes import HOSTNAME

ZONES, LEAST_IN_A_ZONE = ("zone-a", "zone-b", "zone-c"), 2
OTHERS = "other-apps"
BUSY_ZONES, BUSY_NODES = 70, 85  # per cent that other applications use
_GIB = 1 << 30
_LEAST = {"cpu": 4_000, "memory": 8 * _GIB * 1000, "ephemeral-storage": 100 * _GIB * 1000}  # in thousandths
_OF_ONE_NODE = (ZONE, OLD_ZONE, HOSTNAME)
_USUAL = {"kubernetes.io/os": "linux", "beta.kubernetes.io/os": "linux", "kubernetes.io/arch": "amd64"}
_REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution"


def workers_for(objects: Sequence[Object]) -> tuple[tuple[WorkerConfig, ...], dict[str, str]]:
    """Returns the workers, and the extended resources that each must have."""
    pods = [(obj, template["spec"]) for obj in objects if (template := template_of(obj)) is not None]
    terms = [*_terms(objects, [spec for obj, spec in pods if obj["kind"] != "DaemonSet"])]
    zones = [*dict.fromkeys(_values(terms, ZONE, OLD_ZONE))][:6]
    zones += ZONES[len(zones) :]
    count = sum(pod_count(obj) for obj, _ in pods if obj["kind"] != "DaemonSet")
    apart = max((pod_count(obj) + 1 for obj, spec in pods if _needs_own_node(spec)), default=0)
    in_a_zone = max(LEAST_IN_A_ZONE, ceil(apart / 2), ceil(count / (PODS_PER_WORKER - 20)))
    sizes = _sizes(pods, 2 * in_a_zone)
    memory, storage = (f"{ceil(sizes[name] / 1000 / _GIB)}Gi" for name in ("memory", "ephemeral-storage"))
    usual = WorkerConfig("", "", str(ceil(sizes["cpu"] / 1000)), memory, storage)
    named = [
        *dict.fromkeys((*_values(terms, HOSTNAME), *(spec["nodeName"] for _, spec in pods if spec.get("nodeName"))))
    ]
    places = [(pool, zone) for pool in _pools(terms) for _ in range(in_a_zone) for zone in zones]
    places += [places[number % len(places)] for number in range(len(named) - len(places))]
    names = [*named, *(f"worker-{n}" for n in range(1, 2 * len(places)) if f"worker-{n}" not in named)]
    has_old_label = any(_values(terms, OLD_ZONE)) or any(OLD_ZONE in str(spec) for _, spec in pods)
    workers = tuple(
        replace(usual, name=name, ip=worker_ip(number), zone=zone, labels={
            **pool, ZONE: zone, **({OLD_ZONE: zone} if has_old_label else {}),
        }) for number, (name, (pool, zone)) in enumerate(zip(names, places, strict=False), start=1)
    )
    return workers, {name: str(ceil(amount / 1000)) for name, amount in sizes.items() if "/" in name}


def _needs_own_node(spec: Object) -> bool:
    """Tells whether a host port or a required anti-affinity keeps a Pod's replicas on separate nodes."""
    ports = [port for container in containers_in(spec) for port in container.get("ports") or ()]
    rules = dig(spec, "affinity", "podAntiAffinity", _REQUIRED, default=())
    return any(each.get("topologyKey") == HOSTNAME for each in rules) or any(
        port.get("hostPort") or spec.get("hostNetwork") for port in ports
    )


def _sizes(pods: Sequence[tuple[Object, Object]], surviving: int) -> dict[str, int]:
    """Sizes a node, in thousandths, for its daemons, the largest Pod and twice its share of all Pods."""
    daemons, largest, total = dict[str, int](), dict[str, int](), dict[str, int]()
    for obj, spec in pods:
        for name, text in pod_resources.total(with_implied_requests({"spec": spec}), "requests").items():
            amount = quantity.milli(text) if quantity.is_valid(text) else 0
            if obj["kind"] == "DaemonSet":
                daemons[name] = daemons.get(name, 0) + amount
            else:
                largest[name] = max(largest.get(name, 0), amount)
                total[name] = total.get(name, 0) + 2 * amount * pod_count(obj)
    return {
        name: _LEAST.get(name, 0) + daemons.get(name, 0) + largest.get(name, 0) + total.get(name, 0) // surviving
        for name in (*_LEAST, *daemons, *largest)
    }


def _terms(objects: Sequence[Object], specs: Sequence[Object]) -> Iterator[list[Object]]:
    """Yields the label requirements of each Pod and volume. Some node must meet each of them."""
    for spec in specs:
        labels = spec.get("nodeSelector") or {}
        first = dig(spec, "affinity", "nodeAffinity", _REQUIRED, "nodeSelectorTerms", 0, "matchExpressions", default=())
        yield [*({"key": key, "operator": "In", "values": [value]} for key, value in labels.items()), *first]
        for rule in (
            *(spec.get("topologySpreadConstraints") or ()), *dig(spec, "affinity", "podAffinity", _REQUIRED, default=())
        ):
            yield [{"key": rule.get("topologyKey", HOSTNAME), "operator": "Exists"}]
    for volume in (obj for obj in objects if obj["kind"] == "PersistentVolume"):
        yield dig(volume, "spec", "nodeAffinity", "required", "nodeSelectorTerms", 0, "matchExpressions", default=[])


def _values(terms: Sequence[list[Object]], *keys: str) -> Iterator[str]:
    """Yields the values that the terms allow for any of these labels."""
    for each in (each for term in terms for each in term if each.get("key") in keys and each.get("operator") == "In"):
        yield from each.get("values") or ()


def _value_for(requirement: Object) -> str:
    """Returns a label's value that meets a requirement."""
    value, step = str((requirement.get("values") or ["true"])[0]), {"Gt": 1, "Lt": -1}.get(requirement["operator"])
    return str(max(0, int(value) + step)) if step and is_decimal(value) and len(value) < 19 else value


def _pools(terms: Sequence[list[Object]]) -> list[dict[str, str]]:
    """Returns the labels of each node pool. Terms share a pool unless they contradict each other."""
    def meets(labels: dict[str, str], term: list[Object]) -> bool:
        return not term or selectors.node_selector_term({"matchExpressions": term}).matches(_USUAL | labels, "")

    pools: list[tuple[dict[str, str], list[list[Object]]]] = [
        ({}, [[{"key": "kubernetes.io/os", "operator": "In", "values": ["linux"]}]])
    ]
    for term in ([each for each in term if each.get("key") not in _OF_ONE_NODE] for term in terms):
        for labels, served in (*pools, ({}, [])):
            wider = labels | {
                each["key"]: _value_for(each) for each in term
                if each.get("operator") in ("In", "Exists", "Gt", "Lt") and not meets(labels, [each])
            }
            if all(meets(wider, each) for each in (term, *served)):
                if not served:
                    pools.append((labels, served))
                labels |= wider
                served += [term] * (term not in served)
                break
    return [labels for labels, _ in pools]


def busy_percent(workers: Sequence[WorkerConfig], placement: int) -> list[int]:
    """Returns the percentage of each worker that other applications use."""
    if placement == 1:
        return [0] * len(workers)
    if placement == 2:
        return [0 if worker.zone == workers[0].zone else BUSY_ZONES for worker in workers]
    if placement == 3:
        return [0 if worker is workers[-1] else BUSY_NODES for worker in workers]
    random = RandomStream(placement, "other applications")
    return [random.below(BUSY_NODES) for _ in workers]


def placement_text(placement: int) -> str:
    """Describes how busy the nodes are in a placement."""
    if placement == 1:
        return localized("all nodes are empty")
    if placement == 2:
        return localized("other applications use {share} % of the capacity in two zones", share=BUSY_ZONES)
    if placement == 3:
        return localized("other applications use {share} % of the capacity on all but one node", share=BUSY_NODES)
    return localized("other applications use the nodes unevenly")


def with_others(workers: Sequence[WorkerConfig], placement: int) -> tuple[tuple[WorkerConfig, ...], list[Document]]:
    """Enlarges the workers by what other applications use, and returns them with Pods that occupy that room."""
    shares = busy_percent(workers, placement)
    factor = ceil(100 / (100 - max(shares)))
    cpus, gib = int(workers[0].cpu) * factor, int(workers[0].memory.removesuffix("Gi")) * factor
    owner = {"apiVersion": ABSENT, "kind": "DaemonSet", "name": OTHERS, "uid": OTHERS, "controller": True}
    pods = [
        {
            "apiVersion": "v1", "kind": "Pod",
            "metadata": {"name": f"{OTHERS}-{number}", "namespace": "kube-system", "ownerReferences": [owner]},
            "spec": {
                "nodeName": worker.name, "tolerations": [{"operator": "Exists"}], "priority": 2_000_000_000,
                "containers": [{"name": "others", "image": PAUSE, "resources": {
                    "requests": {"cpu": f"{cpus * share * 10}m", "memory": f"{gib * 1024 * share // 100}Mi"},
                }}],
            },
        } for number, (worker, share) in enumerate(zip(workers, shares, strict=True), start=1) if share
    ]
    return tuple(replace(worker, cpu=str(cpus), memory=f"{gib}Gi") for worker in workers), pods
