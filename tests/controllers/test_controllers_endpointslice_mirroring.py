"""Endpoints that users write for a Service without a selector.

Source: "Services without selectors" and "EndpointSlice mirroring" in Kubernetes' documentation.
"""

from typing import Any

import kube
from apart import booted
from cluster_lab import ClusterLab

from orrery.controllers.network.endpointslice_mirroring import MIRROR, changes, mirrors_of
from orrery.controllers.network.endpointslice_plan import MANAGED_BY, SliceChanges
from orrery.machinery.objects import Document, labels_of
from orrery.machinery.resources import ENDPOINTS, ENDPOINTSLICES, SERVICES


def endpoints(*subsets: Document, **metadata: Any) -> Document:
    return kube.thing("Endpoints", "db", metadata={"uid": "1", **metadata}, subsets=list(subsets))


def subset(port: int, *addresses: str, unready: str = "") -> Document:
    more = {"notReadyAddresses": [{"ip": unready}]} if unready else {}
    return {"ports": [{"port": port}], "addresses": [{"ip": each} for each in addresses], **more}


def test_each_set_of_ports_and_family_of_addresses_has_a_slice() -> None:
    slices = mirrors_of(endpoints(subset(5432, "10.9.0.1", "fd00::1", unready="10.9.0.2"), subset(80, "10.9.0.3")))
    found = [(one["addressType"], one["ports"][0]["port"], [
        (each["addresses"][0], each["conditions"]["ready"]) for each in one["endpoints"]
    ]) for one in slices]
    assert found == [
        ("IPv4", 5432, [("10.9.0.1", True), ("10.9.0.2", False)]), ("IPv6", 5432, [("fd00::1", True)]),
        ("IPv4", 80, [("10.9.0.3", True)]),
    ]


def test_only_differences_are_written() -> None:
    (old,) = mirrors_of(endpoints(subset(80, "10.9.0.1")))
    there = {**old, "metadata": {**old["metadata"], "name": "db-x"}}
    assert changes([there], mirrors_of(endpoints(subset(80, "10.9.0.1")))) == SliceChanges()
    moved = changes([there], mirrors_of(endpoints(subset(80, "10.9.0.2"))))
    assert [one["metadata"]["name"] for one in moved.update] == ["db-x"]
    assert changes([there], []).delete == [there]


def test_a_service_without_a_selector_follows_its_endpoints() -> None:
    lab = booted(ClusterLab)

    def mirrored() -> list[str]:
        slices = [one for one in lab.objects(ENDPOINTSLICES, "default") if labels_of(one).get(MANAGED_BY) == MIRROR]
        return [each["addresses"][0] for one in slices for each in one["endpoints"]]

    lab.make(kube.service("db", selector=None), endpoints(subset(80, "10.9.0.1")))
    skipped = {"endpointslice.kubernetes.io/skip-mirror": "true"}
    lab.make(kube.service("own", selector=None), kube.thing(
        "Endpoints", "own", metadata={"labels": skipped}, subsets=[subset(80, "10.9.0.9")]
    ))
    lab.until(lambda: mirrored() == ["10.9.0.1"], 5)
    patch = {"subsets": [subset(80, "10.9.0.2")]}
    lab.ask(lambda api: api.patch(ENDPOINTS, "db", patch, "default", type="merge"))
    lab.until(lambda: mirrored() == ["10.9.0.2"], 5)
    lab.ask(lambda api: api.delete(SERVICES, "db", "default"))
    lab.until(lambda: mirrored() == [], 10)
