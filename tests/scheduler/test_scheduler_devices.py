"""DynamicResources and `explain` for Pods with ResourceClaims: which devices a claim gets, and why it gets none.

Sources: the documentation page "Dynamic Resource Allocation" (ResourceSlice, DeviceClass, ResourceClaim, device taints,
prioritized lists, admin access) and the API reference of resource.k8s.io/v1.
"""

from __future__ import annotations

from typing import Any

import pytest
from scheduler_objects import a_pod, node

from orrery.scheduler import Decision, explain, explain_all
from orrery.scheduler.devices import allocator
from orrery.scheduler.explainer.cluster import read_cluster
from orrery.scheduler.plugins.dynamic_resources import ClaimsCheck, DynamicResources
from orrery.scheduler.state.nodeinfo import PodInfo

Object = dict[str, Any]
DRIVER = "gpu.example.com"
ATTRIBUTES = f'device.attributes["{DRIVER}"]'


def resource_object(kind: str, name: str, **content: Any) -> Object:
    namespace = {"namespace": "default"} if kind.startswith("ResourceClaim") else {}
    return {"apiVersion": "resource.k8s.io/v1", "kind": kind, "metadata": {"name": name, **namespace}, **content}


def cel(*expressions: str) -> list[Object]:
    return [{"cel": {"expression": each}} for each in expressions]


def a_class(expression: str = f'device.driver == "{DRIVER}"', name: str = "gpu", **spec: Any) -> Object:
    return resource_object("DeviceClass", name, spec={"selectors": cel(expression), **spec})


def gpu(name: str, model: str = "a100", memory: str = "40Gi", **more: Any) -> Object:
    return {
        "name": name, "attributes": {"model": {"string": model}, "driverVersion": {"version": "1.2.3"}},
        "capacity": {"memory": {"value": memory}}, **more,
    }


def slice_of(on: str, *devices: Object, count: int = 1, **pool: Any) -> Object:
    return resource_object("ResourceSlice", f"{on}-{pool or ''}", spec={
        "driver": DRIVER, "nodeName": on, "devices": list(devices),
        "pool": {"name": on, "generation": 1, "resourceSliceCount": count, **pool},
    })


def offered(on: str, count: int) -> Object:
    return slice_of(on, *(gpu(f"gpu-{number}") for number in range(count)))


def wants(count: int = 1, **more: Any) -> Object:
    return {"devices": {"requests": [{"name": "gpu", "exactly": {"deviceClassName": "gpu", "count": count, **more}}]}}


def claiming(pod: str, claim: str, how: str = "resourceClaimName") -> Object:
    return {**a_pod(pod, resourceClaims=[{"name": "gpu", how: claim}]), "kind": "Pod"}


def decided(spec: Object, *objects: Object) -> Decision:
    """The decision for a Pod whose claim has this spec."""
    return explain([*objects, resource_object("ResourceClaim", "one", spec=spec)], claiming("p", "one"))


def allocation(spec: Object, *objects: Object, on: str = "b") -> Object:
    """What the claim gets on that node."""
    cluster = read_cluster([*objects, resource_object("ResourceClaim", "one", spec=spec)])
    snapshot = cluster.snapshot()
    check = DynamicResources().pre_filter(PodInfo(cluster.read_pod(claiming("p", "one"))), snapshot)
    there = snapshot.node(on)
    assert isinstance(check, ClaimsCheck) and there is not None
    (found,) = check.allocated(there)
    result: Object = found["status"]["allocation"]
    return result


def devices(found: Object) -> list[tuple[str, str]]:
    """(request, device) of each result."""
    return [(each["request"], each["device"]) for each in found["devices"]["results"]]


NODES = [node("a"), node("b"), a_class(), offered("b", 2)]


@pytest.mark.parametrize(("count", "selected"), [(1, "b"), (2, "b"), (3, None)])
def test_a_pod_is_placed_where_enough_devices_are_free(count: int, selected: str | None) -> None:
    decision = decided(wants(count), *NODES)
    assert decision.selected == selected
    if selected is None:
        assert decision.message == (
            "0/2 nodes are available: 2 cannot allocate all claims. preemption: 0/2 nodes are "
            "available: 2 Preemption is not helpful for scheduling."
        )
        assert {change.kind for fix in decision.fixes for change in fix.changes} == {"free-device"}


def test_devices_allocated_to_one_pod_are_not_free_for_the_next() -> None:
    template = resource_object("ResourceClaimTemplate", "each", spec={"spec": wants()})
    pods = [claiming(f"p{number}", "each", "resourceClaimTemplateName") for number in range(3)]
    found = explain_all([*NODES, template, *pods])
    assert [decision.selected for decision in found] == ["b", "b", None]


def test_pods_that_share_a_claim_run_on_the_same_node() -> None:
    objects = [node("a"), node("b"), a_class(), offered("a", 1), offered("b", 1)]
    shared = resource_object("ResourceClaim", "one", spec=wants())
    found = explain_all([*objects, shared, *(claiming(f"p{number}", "one") for number in range(3))])
    assert [decision.selected for decision in found] == ["a"] * 3


def test_an_allocated_claim_restricts_its_pods_to_its_node() -> None:
    there = {"matchFields": [{"key": "metadata.name", "operator": "In", "values": ["a"]}]}
    allocated = {"devices": {"results": []}, "nodeSelector": {"nodeSelectorTerms": [there]}}
    shared = resource_object("ResourceClaim", "one", spec=wants(), status={"allocation": allocated})
    assert explain([*NODES, shared], claiming("p", "one")).selected == "a"


def test_what_is_missing_is_named() -> None:
    assert 'could not find ResourceClaim "default/none"' in explain(NODES, claiming("p", "none")).message
    waiting = explain(NODES, claiming("p", "none", "resourceClaimTemplateName"))
    assert 'pod "default/p": ResourceClaim not created yet' in waiting.message
    assert "request gpu: device class gpu does not exist" in decided(wants(), node("a"), offered("a", 1)).message


@pytest.mark.parametrize(
    ("expression", "device"),
    [
        (f'{ATTRIBUTES}.model == "h100"', "h1"),
        (f'device.capacity["{DRIVER}"].memory.compareTo(quantity("60Gi")) >= 0', "h1"),
        (f'{ATTRIBUTES}.driverVersion.isGreaterThan(semver("1.0.0"))', "a1"),
        (f'"{DRIVER}" in device.attributes && "model" in {ATTRIBUTES}', "a1"),
        (f'{ATTRIBUTES}.model == "v100"', ""),
    ],
)
def test_selectors_choose_devices_by_attributes_and_capacity(expression: str, device: str) -> None:
    objects = [node("b"), a_class(), slice_of("b", gpu("a1"), gpu("h1", "h100", "80Gi"))]
    spec = wants(selectors=cel(expression))
    if device:
        assert devices(allocation(spec, *objects)) == [("gpu", device)]
    else:
        assert decided(spec, *objects).selected is None


def test_a_selector_that_fails_fails_the_cycle() -> None:
    decision = decided(wants(selectors=cel(f'{ATTRIBUTES}.speed > 3')), *NODES)
    assert decision.failed and decision.message.endswith(
        f"claim default/one: selector #0 on device {DRIVER}/b/gpu-0: CEL runtime error: no such key: speed"
    )


def test_the_first_alternative_that_is_possible_is_used() -> None:
    def option(name: str, model: str, count: int) -> Object:
        selectors = cel(f'{ATTRIBUTES}.model == "{model}"')
        return {"name": name, "deviceClassName": "gpu", "count": count, "selectors": selectors}

    spec = {"devices": {"requests": [{"name": "gpu", "firstAvailable": [
        option("large", "h100", 1), option("small", "a100", 2),
    ]}]}}
    assert devices(allocation(spec, *NODES)) == [("gpu/small", "gpu-0"), ("gpu/small", "gpu-1")]
    better = [node("b"), a_class(), slice_of("b", gpu("a1"), gpu("a2"), gpu("h1", "h100"))]
    assert devices(allocation(spec, *better)) == [("gpu/large", "h1")]


def test_nodes_with_a_better_alternative_score_higher() -> None:
    options = [
        {"name": model, "deviceClassName": "gpu", "selectors": cel(f'{ATTRIBUTES}.model == "{model}"')}
        for model in ("h100", "a100", "v100")
    ]
    spec = {"devices": {"requests": [{"name": "gpu", "firstAvailable": options}]}}
    nodes = [node(name) for name in "abc"]
    slices = [slice_of(name, gpu("gpu-0", model)) for name, model in zip("abc", ("v100", "h100", "a100"), strict=True)]
    decision = decided(spec, *nodes, a_class(), *slices)
    assert decision.selected == "b"
    scores = {each.node: next(s for s in each.scores if s.plugin == "DynamicResources") for each in decision.nodes}
    assert {name: (score.raw, score.normalized, score.weight) for name, score in scores.items()} == {
        "a": (6, 75, 2), "b": (8, 100, 2), "c": (7, 87, 2),
    }


def test_all_devices_means_every_one_and_at_least_one() -> None:
    every = wants(allocationMode="All", count=0)
    assert devices(allocation(every, *NODES)) == [("gpu", "gpu-0"), ("gpu", "gpu-1")]
    user = resource_object("ResourceClaim", "user", spec=wants())
    user["status"] = {"allocation": allocation(wants(), *NODES)}
    assert decided(every, *NODES, user).selected is None
    assert decided(every, node("a"), a_class()).selected is None
    updating = decided(every, node("b"), a_class(), slice_of("b", gpu("one"), count=2))
    assert f"asks for all devices, but resource pool {DRIVER}/b is currently being updated" in updating.message


def test_earlier_choices_are_revised_for_later_requests() -> None:
    """The first request could take the only large device, which the second needs."""
    requests = [
        {"name": "any", "exactly": {"deviceClassName": "gpu"}},
        {"name": "large", "exactly": {"deviceClassName": "gpu", "selectors": cel(f'{ATTRIBUTES}.model == "h100"')}},
    ]
    objects = [node("b"), a_class(), slice_of("b", gpu("h1", "h100"), gpu("a1"))]
    assert devices(allocation({"devices": {"requests": requests}}, *objects)) == [("any", "a1"), ("large", "h1")]


def test_a_constraint_demands_the_same_or_different_values() -> None:
    objects = [node("b"), a_class(), slice_of("b", gpu("a1"), gpu("h1", "h100"), gpu("h2", "h100"))]
    same = wants(2)
    same["devices"]["constraints"] = [{"requests": ["gpu"], "matchAttribute": f"{DRIVER}/model"}]
    assert devices(allocation(same, *objects)) == [("gpu", "h1"), ("gpu", "h2")]
    different = wants(2)
    different["devices"]["constraints"] = [{"distinctAttribute": f"{DRIVER}/model"}]
    assert devices(allocation(different, *objects)) == [("gpu", "a1"), ("gpu", "h1")]
    unknown = wants()
    unknown["devices"]["constraints"] = [{"matchAttribute": f"{DRIVER}/rack"}]
    assert decided(unknown, *objects).selected is None


@pytest.mark.parametrize(
    ("effect", "tolerations", "fits"),
    [
        ("NoSchedule", [], False),
        ("NoExecute", [], False),
        ("None", [], True),
        ("NoSchedule", [{"key": "broken", "operator": "Exists"}], True),
        ("NoSchedule", [{"key": "broken", "operator": "Equal", "value": "yes"}], False),
    ],
)
def test_a_tainted_device_needs_a_toleration(effect: str, tolerations: list[Object], fits: bool) -> None:
    tainted = gpu("gpu-0", taints=[{"key": "broken", "effect": effect}])
    decision = decided(wants(tolerations=tolerations), node("b"), a_class(), slice_of("b", tainted))
    assert (decision.selected == "b") == fits


def test_a_rule_taints_devices_like_their_driver() -> None:
    taint = {"key": "repair", "effect": "NoSchedule"}
    for selector, selected in (({"device": "gpu-0"}, "b"), ({"driver": DRIVER}, None), ({"pool": "a"}, "b")):
        rule = resource_object("DeviceTaintRule", "repair", spec={"deviceSelector": selector, "taint": taint})
        assert decided(wants(), *NODES, rule).selected == selected
    assert decided(wants(), *NODES, resource_object("DeviceTaintRule", "none", spec={"taint": taint})).selected == "b"


def test_admin_access_sees_devices_that_others_use_and_takes_none_away() -> None:
    user = resource_object("ResourceClaim", "user", spec=wants(2))
    user["status"] = {"allocation": allocation(wants(2), *NODES)}
    found = allocation(wants(2, adminAccess=True), *NODES, user)
    assert [each["adminAccess"] for each in found["devices"]["results"]] == [True, True]
    monitor = resource_object("ResourceClaim", "monitor", spec=wants(2, adminAccess=True), status={"allocation": found})
    assert decided(wants(2), *NODES, monitor).selected == "b"


def test_only_the_newest_generation_of_a_pool_counts_and_only_if_complete() -> None:
    old, new = slice_of("b", gpu("old")), slice_of("b", gpu("new"), generation=2)
    assert devices(allocation(wants(), node("b"), a_class(), old, new)) == [("gpu", "new")]
    half = slice_of("b", gpu("new"), generation=2, count=2)
    assert decided(wants(), node("b"), a_class(), old, half).selected is None
    twice = slice_of("b", gpu("same"), gpu("same"))
    assert decided(wants(), node("b"), a_class(), twice).selected is None


def test_partitions_share_the_counters_of_their_device() -> None:
    def part(name: str, memory: str) -> Object:
        uses = [{"counterSet": "card", "counters": {"memory": {"value": memory}}}]
        return gpu(name, consumesCounters=uses)

    whole = slice_of("b", part("half-1", "40Gi"), part("half-2", "40Gi"), part("whole", "80Gi"), count=2)
    counters = slice_of("b", count=2)
    counters["metadata"]["name"] = "counters"
    counters["spec"]["sharedCounters"] = [{"name": "card", "counters": {"memory": {"value": "80Gi"}}}]
    objects = [node("b"), a_class(), whole, counters]
    assert devices(allocation(wants(2), *objects)) == [("gpu", "half-1"), ("gpu", "half-2")]
    assert decided(wants(3), *objects).selected is None


def test_the_allocation_has_the_parameters_for_the_driver_and_the_node() -> None:
    def parameters(value: str) -> Object:
        return {"opaque": {"driver": DRIVER, "parameters": {"mode": value}}}

    spec = wants()
    spec["devices"]["config"] = [parameters("fast")]
    objects = [node("b"), a_class(config=[parameters("usual")]), offered("b", 1)]
    found = allocation(spec, *objects)
    assert [(each["source"], each["opaque"]["parameters"]["mode"]) for each in found["devices"]["config"]] == [
        ("FromClass", "usual"), ("FromClaim", "fast"),
    ]
    field = {"key": "metadata.name", "operator": "In", "values": ["b"]}
    assert found["nodeSelector"] == {"nodeSelectorTerms": [{"matchFields": [field]}]}


def test_a_search_that_takes_too_long_is_given_up(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(allocator, "MAX_STEPS", 50)
    spec = wants(8)
    spec["devices"]["constraints"] = [{"distinctAttribute": f"{DRIVER}/model"}]
    many = slice_of("b", *(gpu(f"gpu-{number}", f"m{number % 7}") for number in range(16)))
    assert "timed out trying to allocate devices" in decided(spec, node("b"), a_class(), many).message
