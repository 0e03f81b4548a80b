"""Hints for Services with topology-mode Auto. Source: "Topology Aware Routing" in Kubernetes' documentation."""

from collections import Counter
from typing import Any

import kube
import pytest
from controllers_lab import World

from orrery.cluster.config import control_plane_hosts
from orrery.controllers.network.zone_hints import NoHints, allocate
from orrery.machinery.resources import ENDPOINTSLICES, NODES

ZONE = "topology.kubernetes.io/zone"


def node(zone: str, cpu: int, ready: str = "True", **labels: str) -> dict[str, Any]:
    status = {"allocatable": {"cpu": str(cpu)}, "conditions": [{"type": "Ready", "status": ready}]}
    return kube.node(metadata={"labels": {ZONE: zone, **labels}}, status=status)


@pytest.mark.parametrize(
    ("endpoints", "cpu", "hinted"),
    [
        ("aabb", (4, 4), "aabb"), ("aaaa", (4, 4), "bbaa"), ("aaabbb", (8, 4), "aaaabb"),
        ("aaabb", (4, 4), None), ("aaaabbb", (4, 4), "aaaabbb"), ("aaaaaa", (4, 4, 4), "bcbcaa"),
    ],
)
def test_zones_get_endpoints_by_their_cpu(endpoints: str, cpu: tuple[int, ...], hinted: str | None) -> None:
    nodes = [node(zone, amount) for zone, amount in zip("abc", cpu, strict=False)]
    nodes += [node("a", 64, "False"), node("", 64, **{"node-role.kubernetes.io/control-plane": ""})]
    if hinted is None:
        with pytest.raises(NoHints, match=r"overload threshold \(5 endpoints, 2 zones\)"):
            allocate(list(endpoints), nodes)
    else:
        assert "".join(allocate(list(endpoints), nodes)) == hinted


@pytest.mark.parametrize(
    ("endpoints", "zones", "why"),
    [
        (["a"], ["a", "b"], "Insufficient number of endpoints"), (["a", ""], ["a", "b"], "do not have a zone"),
        (["a", "b"], ["a", "b", ""], "Insufficient Node information"), (["a"], ["a"], "Insufficient Node information"),
    ],
)
def test_safeguards_prevent_hints(endpoints: list[str], zones: list[str], why: str) -> None:
    with pytest.raises(NoHints, match=why):
        allocate(endpoints, [node(zone, 4) for zone in zones])


def test_hints_follow_the_nodes_and_replace_those_of_the_traffic_distribution() -> None:
    world = World(control_planes=control_plane_hosts(1))

    def hints() -> Counter[str]:
        slices = [one for one in world.objects(ENDPOINTSLICES) if one["metadata"]["name"].startswith("web")]
        return Counter(str(endpoint.get("hints")) for one in slices for endpoint in one["endpoints"])

    world.deployed(4)
    annotations = {"service.kubernetes.io/topology-mode": "Auto"}
    world.make(kube.service(metadata={"annotations": annotations}, trafficDistribution="PreferSameNode"))
    world.run(2)
    assert hints() == {str({"forZones": [{"name": zone}]}): 2 for zone in ("zone-a", "zone-b")}
    assert len(world.event_messages("TopologyAwareHintsEnabled")) == 1
    world.ask(lambda api: api.patch(NODES, "worker-1", {"metadata": {"labels": {ZONE: None}}}, type="merge"))
    world.run(2)
    assert hints() == {"None": 4}
    assert "zone not specified on one or more nodes" in world.event_messages("TopologyAwareHintsDisabled")[0]
