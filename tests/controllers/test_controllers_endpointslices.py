"""Which EndpointSlices are written when endpoints come and go.

Source: "EndpointSlices" (Distribution of EndpointSlices) and "Service" (Traffic distribution) in Kubernetes'
documentation; staging/src/k8s.io/endpointslice.
"""

from typing import Any

import pytest
from controller_objects import pod, service

from orrery.controllers.network.endpointslice import endpoint_of
from orrery.controllers.network.endpointslice_plan import PortGroup, SliceChanges, changes
from orrery.controllers.network.services import ports_of
from orrery.machinery.objects import Document

HTTP = [{"name": "http", "port": 8080, "protocol": "TCP"}]
METRICS = [{"name": "metrics", "port": 9090, "protocol": "TCP"}]


def endpoints(*numbers: int, ready: bool = True) -> list[Document]:
    since = "2026-01-01T00:00:00Z" if ready else ""
    return [endpoint_of(service(), pod(f"p{n:03}", ip=f"10.1.{n // 250}.{n % 250}", ready=since)) for n in numbers]


def with_metadata(**changed: Any) -> Document:
    one = service()
    return {**one, "metadata": {**one["metadata"], **changed}}


def applied(there: list[Document], found: SliceChanges) -> list[Document]:
    """The slices after these writes."""
    written = {one["metadata"]["name"]: one for one in found.update}
    gone = {one["metadata"]["name"] for one in found.delete}
    kept = [written.get(one["metadata"]["name"], one) for one in there if one["metadata"]["name"] not in gone]
    number = max((int(one["metadata"]["name"]) for one in there), default=0)
    for new in found.create:
        number += 1
        kept.append({**new, "metadata": {**new["metadata"], "name": str(number)}})
    return kept


def sizes(slices: list[Document]) -> list[int]:
    return [len(one["endpoints"]) for one in slices]


def test_slices_hold_a_hundred_endpoints_and_pods_with_other_ports_are_apart() -> None:
    groups = [PortGroup(HTTP, endpoints(*range(250))), PortGroup(METRICS, endpoints(300))]
    slices = applied([], changes(service(), [], groups))
    assert sizes(slices) == [100, 100, 50, 1]
    assert [one["ports"] for one in slices] == [HTTP, HTTP, HTTP, METRICS]
    assert changes(service(), slices, groups) == SliceChanges()


def test_only_the_slice_of_a_lost_or_changed_endpoint_is_written() -> None:
    slices = applied([], changes(service(), [], [PortGroup(HTTP, endpoints(*range(250)))]))
    lost = changes(service(), slices, [PortGroup(HTTP, endpoints(*range(1, 250)))])
    assert (sizes(lost.update), lost.create, lost.delete) == ([99], [], [])
    changed = [*endpoints(*range(249)), *endpoints(249, ready=False)]
    assert sizes(changes(service(), slices, [PortGroup(HTTP, changed)]).update) == [50]


def test_new_endpoints_fill_a_slice_that_is_written_anyway_then_the_fullest_with_room() -> None:
    slices = applied([], changes(service(), [], [PortGroup(HTTP, endpoints(*range(250)))]))
    replaced = changes(service(), slices, [PortGroup(HTTP, endpoints(*range(1, 251)))])
    assert (sizes(replaced.update), replaced.create) == ([100], [])
    added = changes(service(), slices, [PortGroup(HTTP, endpoints(*range(260)))])
    assert (sizes(added.update), added.create) == ([60], [])
    many = changes(service(), slices, [PortGroup(HTTP, endpoints(*range(330)))])
    assert (many.update, sizes(many.create)) == ([], [80])


def test_a_service_always_has_a_slice_and_one_of_an_earlier_service_is_deleted() -> None:
    empty = applied([], changes(service(), [], []))
    assert [(one["endpoints"], one["ports"]) for one in empty] == [([], [])]
    assert changes(service(), empty, []) == SliceChanges()
    later = with_metadata(uid="another")
    found = changes(later, empty, [])
    assert (found.delete, len(found.create)) == (empty, 1)


def test_slices_follow_the_labels_of_their_service() -> None:
    slices = applied([], changes(service(), [], [PortGroup(HTTP, endpoints(1))]))
    labelled = with_metadata(labels={"team": "a", "kubernetes.io/service-name": "other"})
    (updated,) = changes(labelled, slices, [PortGroup(HTTP, endpoints(1))]).update
    assert updated["metadata"]["labels"]["team"] == "a"
    assert updated["metadata"]["labels"]["kubernetes.io/service-name"] == "web"


@pytest.mark.parametrize(
    ("how", "hints"),
    [
        ("PreferClose", {"forZones": [{"name": "a"}]}),
        ("PreferSameZone", {"forZones": [{"name": "a"}]}),
        ("PreferSameNode", {"forZones": [{"name": "a"}], "forNodes": [{"name": "n1"}]}),
        (None, None),
    ],
)
def test_the_traffic_distribution_becomes_hints_on_ready_endpoints(how: str | None, hints: Document | None) -> None:
    close = service(trafficDistribution=how)
    ready = pod("a", ip="10.1.0.1", ready="2026-01-01T00:00:00Z")
    assert endpoint_of(close, ready, "a").get("hints") == hints
    assert "hints" not in endpoint_of(close, pod("a", ip="10.1.0.1"), "a")


def test_a_named_target_port_can_belong_to_a_sidecar_but_not_to_another_init_container() -> None:
    ports = [{"name": name, "port": 80, "targetPort": name} for name in ("proxy", "setup")]
    inits = [{"ports": [{"name": "proxy", "containerPort": 15001}], "restartPolicy": "Always"},
             {"ports": [{"name": "setup", "containerPort": 9000}]}]
    found = ports_of({"spec": {"ports": ports}}, {"spec": {"containers": [{}], "initContainers": inits}})
    assert found == [{"name": "proxy", "port": 15001, "protocol": "TCP"}]


def test_a_slice_is_reused_for_other_ports_and_as_the_empty_one() -> None:
    slices = applied([], changes(service(), [], [PortGroup(HTTP, endpoints(1))]))
    for groups, ports in (([PortGroup(METRICS, endpoints(1))], METRICS), ([], [])):
        found = changes(service(), slices, groups)
        assert (found.create, found.delete) == ([], [])
        assert [(one["metadata"]["name"], one["ports"]) for one in found.update] == [("1", ports)]
