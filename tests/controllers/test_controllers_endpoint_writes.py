"""What the three controllers of endpoints write, and when: limits, hints, and changes that do not matter."""

from collections import Counter
from typing import Any

import kube
import pytest
from memory_lab import at
from sync_lab import SyncLab, deleting, node, pod

from orrery.controllers.network import endpointslice_plan as plan
from orrery.controllers.network.endpoints import EndpointsController, truncated
from orrery.controllers.network.endpointslice import EndpointSliceController
from orrery.controllers.network.endpointslice_mirroring import EndpointSliceMirroringController
from orrery.controllers.network.services import ports_of
from orrery.controllers.network.trigger_times import ANNOTATION
from orrery.controllers.network.zone_hints import NoHints, allocate
from orrery.machinery.objects import Document, annotations_of, labels_of
from orrery.machinery.resources import ENDPOINTS, ENDPOINTSLICES, NODES, PODS, SERVICES

BOTH = pytest.mark.parametrize(
    ("kind", "resource"), [(EndpointsController, ENDPOINTS), (EndpointSliceController, ENDPOINTSLICES)],
    ids=["old", "slices"]
)
AUTO = {"annotations": {"service.kubernetes.io/topology-mode": "Auto"}}


def service(**spec: Any) -> Document:
    return kube.service(**{"clusterIP": "10.96.0.5", "ipFamilies": ["IPv4"], "metadata": {"uid": "web"}, **spec})


def member(name: str, state: str = "ready", **more: Any) -> Document:
    ip = f"10.244.0.{ord(name[0])}"
    return pod(name, state, status={"podIP": ip, "podIPs": [{"ip": ip}]}, **more)


def zoned(name: str, zone: str, cpu: str = "1", ready: str = "True", **labels: str) -> Document:
    return node(
        name, ready, labels={"topology.kubernetes.io/zone": zone, **labels}, status={"allocatable": {"cpu": cpu}}
    )


def listed(lab: SyncLab) -> str:
    """The Pods' names: in capitals those that are ready."""
    found = [(each, each["conditions"]["ready"]) for one in lab.all(ENDPOINTSLICES) for each in one["endpoints"]]
    found += [(each, kind == "addresses") for one in lab.all(ENDPOINTS) for subset in one["subsets"]
              for kind in ("addresses", "notReadyAddresses") for each in subset.get(kind, ())]
    return "".join(
        sorted(
            (each["targetRef"]["name"].upper() if ready else each["targetRef"]["name"] for each, ready in found),
            key=str.lower
        )
    )


@BOTH
@pytest.mark.parametrize("always", [False, True])
def test_which_pods_are_endpoints(kind: Any, resource: Any, always: bool) -> None:
    pods = pod("0-no-address"), member("a", "Failed"), member("b", "deleting"), member("c", "unready"), member("d")
    lab = SyncLab(kind, node(), service(publishNotReadyAddresses=always), *pods)
    assert listed(lab) == ("BCD" if always else "cD" if resource is ENDPOINTS else "bcD")
    assert lab.reports()[0][0] == "5 Pods behind it, 3 ready"


@BOTH
def test_only_changes_that_matter_are_written_with_the_time_of_their_cause(kind: Any, resource: Any) -> None:
    def since() -> str | None:
        return annotations_of(lab.all(resource)[0]).get(ANNOTATION)

    lab = SyncLab(
        kind, node(), service(metadata={"creationTimestamp": at(-7), "annotations": {}}), member("a"), member("b")
    )
    assert since() == at(-7) and len(lab.writes()) == 1
    lab.change(PODS, "a", {"metadata": {"annotations": {"a": "b"}}})
    lab.change(SERVICES, "web", {"metadata": {"annotations": {"a": "b"}}})
    assert lab.writes() == []
    lab.put(member("a", "unready", since_s=-3), member("b", "unready", since_s=-5))
    assert (listed(lab), since()) == ("ab", at(-5))
    lab.change(PODS, "a", {"metadata": {"labels": {"app": "other"}}})
    assert (listed(lab), since()) == ("b", None)
    lab.change(SERVICES, "web", {"metadata": {"labels": {"tier": "a"}}})
    assert labels_of(lab.all(resource)[0])["tier"] == "a"
    lab.remove(resource, *lab.names(resource))
    lab.run(1)
    assert listed(lab) == "b"


@BOTH
def test_services_without_a_selector_or_being_deleted_get_none(kind: Any, resource: Any) -> None:
    for one in (service(selector={}), service(type="ExternalName"), deleting(service())):
        assert SyncLab(kind, node(), one, member("a")).writes() == []


@pytest.mark.parametrize(("manager", "left"), [("endpoint-controller", []), ("a", ["web"]), ("z", ["web"])])
def test_only_its_own_endpoints_go_with_their_service(manager: str, left: list[str]) -> None:
    lab = SyncLab(
        EndpointsController, service(selector={}),
        kube.thing("Endpoints", "web", metadata={"labels": {"endpoints.kubernetes.io/managed-by": manager}})
    )
    lab.remove(SERVICES, "web")
    assert lab.names(ENDPOINTS) == left


def test_a_named_port_is_found_by_name_and_protocol_in_containers_and_sidecars() -> None:
    def with_port(name: str, number: int, protocol: str = "TCP", **more: Any) -> Document:
        return kube.container(ports=[{"name": name, "containerPort": number, "protocol": protocol}], **more)

    one = member("b", containers=[
        with_port("z", 1), with_port("dns", 2, "UDP"), with_port("dns", 3, "SCTP"), with_port("dns", 4)
    ],
                 initContainers=[with_port("init", 5), with_port("side", 6, restartPolicy="Always")], hostname="h",
                 subdomain="web")
    wanted = service(
        ports=[{"port": 80, "name": name, "targetPort": name, "appProtocol": "x"} for name in ("dns", "init", "side")]
    )
    assert [(each["port"], each["appProtocol"]) for each in ports_of(wanted, one)] == [(4, "x"), (6, "x")]
    (subset,) = SyncLab(EndpointsController, wanted, member("a"), one).all(ENDPOINTS)[0]["subsets"]
    assert [each["hostname"] for each in subset["addresses"]] == ["h"] and len(subset["ports"]) == 2


@pytest.mark.parametrize(("sizes", "kept"), [
    ([(600, 400)], [(600, 400)]), ([(600, 401)], [(600, 400)]), ([(1000, 5), (500, 0), (0, 5)], [(667, 0), (333, 0)]),
    ([(900, 100), (0, 300)], [(900, 25), (0, 75)]),
])
def test_endpoints_keep_a_thousand_addresses_and_the_ready_ones_first(sizes: Any, kept: Any) -> None:
    kinds = ("addresses", "notReadyAddresses")
    subsets = [
        {"ports": [1], **{kind: [{}] * count for kind, count in zip(kinds, size, strict=True) if count}}
        for size in sizes
    ]
    found = truncated(subsets)
    assert [tuple(len(each.get(kind, ())) for kind in kinds) for each in found] == kept and found[0]["ports"] == [1]
    assert (found is subsets) == (sizes == kept)


def endpoints(numbers: Any) -> list[Document]:
    return [{"addresses": [str(number)]} for number in numbers]


@pytest.mark.parametrize(("there", "removed", "added", "created", "updated", "deleted"), [
    ([], [], 201, [100, 100, 1], [], 0), ([50, 80, 90], [], 20, [], [100], 0), ([50, 80], [], 51, [51], [], 0),
    ([0], [], 99, [], [99], 0),
    ([50, 80], [0, 50], 30, [], [58, 100], 0), ([1, 5], [0], 0, [], [], 1), ([1], [0], 0, [], [0], 0),
    ([1, 100], [0], 3, [], [3], 0),
    ([5], [], 0, [], [], 0), ([100], [0], 2, [1], [100], 0),
])
def test_slices_are_filled_with_as_few_writes_as_possible(
    there: Any, removed: Any, added: int, created: Any, updated: Any, deleted: int
) -> None:
    slices, count, ports = [], 0, [{"port": 80}]
    for size in there:
        slices.append(
            plan.new_slice(service(), plan.labels_for(service()), ports, endpoints(range(count, count + size)), "IPv4")
        )
        count += size
    wanted = endpoints(number for number in range(count + added) if number not in removed)
    found = plan.changes(service(), slices, [plan.PortGroup(ports, wanted)])
    assert [[len(each["endpoints"]) for each in group] for group in (found.create, found.update)] == [created, updated]
    assert len(found.delete) == deleted and len(found.actions) == len(created) + len(updated) + deleted


def test_slices_of_an_earlier_service_or_another_family_are_replaced_and_those_of_others_stay() -> None:
    def one(name: str, owner: str, family: str = "IPv4", **labels: str) -> Document:
        made = plan.new_slice(service(metadata={"uid": owner}), plan.labels_for(service()) | labels, [], [], family)
        return {**made, "metadata": {**made["metadata"], "name": name}}

    others = [one(name, "web", **{plan.MANAGED_BY: name}) for name in "az"]
    lab = SyncLab(
        EndpointSliceController, service(), one("earlier", "a"), one("later", "z"), one("six", "web", "IPv6"), *others
    )
    lab.run(1)
    assert lab.names(ENDPOINTSLICES)[::2] == ["a", "z"] and len(lab.all(ENDPOINTSLICES)) == 3


@pytest.mark.parametrize(("names", "text"), [("a", ": skipping Pod a for"), ("ab", ": [skipping Pod a for")])
def test_a_pod_on_an_unknown_node_is_left_out_and_looked_at_again(names: str, text: str) -> None:
    lab = SyncLab(EndpointSliceController, service(), member("e", "Failed"), pod("no-address"), *map(member, names))
    assert listed(lab) == "" and text in lab.events("FailedToUpdateEndpointSlices")[0]
    lab.put(node())
    lab.run(20)
    assert listed(lab) == names.upper() and round(lab.times("update")[0]) == 15
    lab = SyncLab(EndpointSliceController, service(publishNotReadyAddresses=True), member("a"))
    assert listed(lab) == "A" and not lab.events()


@pytest.mark.parametrize(
    ("how", "kinds"),
    [
        (None, []), ("PreferClose", ["forZones"]), ("PreferSameZone", ["forZones"]),
        ("PreferSameNode", ["forZones", "forNodes"])
    ]
)
def test_ready_endpoints_get_the_hints_of_the_traffic_distribution(how: str | None, kinds: list[str]) -> None:
    lab = SyncLab(
        EndpointSliceController, service(trafficDistribution=how), zoned("n1", "a"), member("a"), member("b", "unready")
    )
    assert [[*each.get("hints", ())] for each in lab.all(ENDPOINTSLICES)[0]["endpoints"]] == [kinds, []]


def test_automatic_hints_follow_the_nodes_and_each_change_is_reported_once() -> None:
    lab = SyncLab(
        EndpointSliceController, service(metadata=AUTO), zoned("n1", "a"), member("a"), member("b"),
        member("c", "unready")
    )
    for change, zones in (
        (zoned("n2", "b"), ["a", "b"]), (zoned("n2", "b", ready="False"), []), (zoned("n2", "c"), ["a", "c"]),
        (service(), []),
    ):
        lab.put(change)
        found = [
            each["hints"]["forZones"][0]["name"] for each in lab.all(ENDPOINTSLICES)[0]["endpoints"] if "hints" in each
        ]
        assert sorted(found) == zones
    lab.remove(NODES, "n2")
    assert len(lab.events("TopologyAwareHintsEnabled")) == 2
    assert lab.events("TopologyAwareHintsDisabled").count(
        "Topology Aware Hints has been disabled, addressType: IPv4"
    ) == 1


@pytest.mark.parametrize(("cpus", "zones", "result"), [
    ((1, 1), "aaaa", "aabb"), ((1, 1), "ab", "ab"), ((1, 1), "aaaab", "Unable"), ((3, 1), "bbbb", "aaab"),
    ((3, 2), "ab", "ab"),
    ((61, 39), "ab", "Unable"), ((1, 1), "a", "Insufficient number"), ((1,), "aa", "Insufficient Node"),
    ((1, 0), "ab", "Insufficient Node"),
    ((1, 1), "aaaabbb", "aaaabbb"), ((1, 1), "aaaaabb", "aaaabbb"), ((1, 1, 1), "aaaaaa", "aabbcc"),
    ((1, 1), ["a", ""], "One or more"),
])
def test_zones_get_endpoints_by_their_cpus_unless_one_would_be_overloaded(cpus: Any, zones: Any, result: str) -> None:
    nodes = [zoned(zone, zone, str(cpu)) for zone, cpu in zip("abc", cpus, strict=False)]
    nodes.append(zoned("control", "z", **{"node-role.kubernetes.io/control-plane": ""}))
    if result.islower():
        assert Counter(allocate([*zones], nodes)) == Counter(result)
    else:
        with pytest.raises(NoHints, match=result):
            allocate([*zones], nodes)


def written(ready: int = 1, **metadata: Any) -> Document:
    addresses = [{"ip": f"10.1.{number // 256}.{number % 256}", "hostname": "h"} for number in range(ready)]
    subsets = [{"addresses": addresses, "notReadyAddresses": [{"ip": "fd00::1"}], "ports": [{"port": 80}]}]
    return kube.thing("Endpoints", "web", metadata=metadata, subsets=subsets)


@pytest.mark.parametrize(("change", "count"), [
    (written(2), 2), (written(labels={"endpointslice.kubernetes.io/skip-mirror": "true"}), 0), (deleting(written()), 0),
    (service(), 0),
    (written(labels={"endpointslice.kubernetes.io/skip-mirror": "yes"}), 2),
    (written(annotations={"control-plane.alpha.kubernetes.io/leader": ""}), 0),
])
def test_endpoints_of_users_are_mirrored_unless_they_say_otherwise(change: Document, count: int) -> None:
    lab = SyncLab(EndpointSliceMirroringController, written())
    lab.put(service(selector={}))
    assert [each["endpoints"] for each in lab.all(ENDPOINTSLICES)] == [
        [{"addresses": ["10.1.0.0"], "conditions": {"ready": True}, "hostname": "h"}],
        [{"addresses": ["fd00::1"], "conditions": {"ready": False}}],
    ]
    assert lab.reports()[0][0] == "addresses in the Endpoints: 2"
    lab.remove(ENDPOINTSLICES, lab.names(ENDPOINTSLICES)[0])
    lab.put(change)
    lab.run(1)
    assert len(lab.all(ENDPOINTSLICES)) == count and len(lab.writes("create")) == 3 and not lab.events()


@pytest.mark.parametrize(("ready", "skipped"), [(999, 0), (1001, 2)])
def test_a_thousand_addresses_of_a_subset_are_mirrored(ready: int, skipped: int) -> None:
    lab = SyncLab(
        EndpointSliceMirroringController, service(selector={}), written(ready, annotations={"a": "b", ANNOTATION: ""})
    )
    assert sum(len(each["endpoints"]) for each in lab.all(ENDPOINTSLICES)) == 1000
    assert annotations_of(lab.all(ENDPOINTSLICES)[0]) == {"a": "b"}
    assert {
        text.partition(". ")[2] for text in lab.events("TooManyAddressesToMirror")
    } == ({"2 addresses were skipped"} if skipped else set())


@pytest.mark.parametrize(
    ("kind", "one"), [(EndpointSliceController, service()), (EndpointSliceMirroringController, service(selector={}))]
)
def test_no_slice_is_created_twice_while_the_cache_is_behind(kind: Any, one: Document) -> None:
    lab = SyncLab(kind, node(), written())
    lab.hold_watches(ENDPOINTSLICES)
    lab.put(one)
    count = len(lab.all(ENDPOINTSLICES))
    lab.put(written(2), member("a"))
    lab.release_watches()
    lab.run(1)
    assert len(lab.writes("create")) == count == len(lab.all(ENDPOINTSLICES)) and lab.times("update")
