"""Allocation of Pod subnets to Nodes.

Source: Kubernetes, pkg/controller/nodeipam/ipam.
"""

from ipaddress import IPv4Network
from typing import Any

import kube
import pytest
from apart import booted
from controllers_lab import World

from orrery.controllers.events import Reconciled
from orrery.controllers.nodes.node_ipam import cidrs_of, next_free, part
from orrery.machinery.objects import name_of
from orrery.machinery.resources import NODES

CLUSTER = IPv4Network("10.244.0.0/22")  # four /24 subnets


@pytest.mark.parametrize(
    ("taken", "begin", "expected"),
    [
        ([], 0, 0),
        ([], 3, 3),
        (["10.244.0.0/24"], 0, 1),
        (["10.244.3.0/24"], 3, 0),  # continues at the beginning
        (["10.244.0.0/24", "10.244.2.0/24"], 2, 3),
        (["10.244.0.0/23"], 0, 2),  # a large subnet covers several
        (["10.244.1.128/25"], 1, 2),  # a small subnet occupies the whole /24 that contains it
        (["10.0.0.0/8"], 0, None),
        (["192.168.0.0/24", "fd00::/64", "nonsense"], 0, 0),  # outside the cluster's subnet: ignored
        (["10.244.0.0/24", "10.244.1.0/24", "10.244.2.0/24", "10.244.3.0/24"], 1, None),
    ],
)
def test_the_next_free_subnet_overlaps_no_allocated_one(taken: list[str], begin: int, expected: int | None) -> None:
    assert next_free(CLUSTER, 24, taken, begin) == expected


def test_subnets_are_numbered_consecutively() -> None:
    assert [str(part(CLUSTER, 24, index)) for index in (0, 3)] == ["10.244.0.0/24", "10.244.3.0/24"]


def create(world: World, name: str, **spec: Any) -> None:
    world.ask(lambda api: api.create(NODES, kube.node(name, **spec)))
    world.run(2)


def cidrs(world: World) -> dict[str, list[str]]:
    return {name_of(node): cidrs_of(node) for node in world.objects(NODES)}


@pytest.mark.integration
def test_new_nodes_get_a_free_subnet_and_existing_subnets_are_kept() -> None:
    world = booted(World)
    before = cidrs(world)
    assert len(before) == 4 and all(before.values())
    events: list[Any] = []
    world.kernel.trace.subscribe(events.append)
    create(world, "odd", podCIDR="192.168.7.0/24", podCIDRs=["192.168.7.0/24"])
    create(world, "new-1")
    create(world, "new-2")
    after = cidrs(world)
    assert {name: after[name] for name in before} == before
    assert after["odd"] == ["192.168.7.0/24"]
    given = [after["new-1"], after["new-2"]]
    assert [len(one) for one in given] == [1, 1] and given[0] != given[1]
    assert not [one for one in given if one in before.values()]
    assert [(e.key, e.actions) for e in events if isinstance(e, Reconciled) and e.controller == "node-ipam"] == [
        ("new-1", [f"allocated {given[0][0]}"]), ("new-2", [f"allocated {given[1][0]}"]),
    ]


@pytest.mark.integration
def test_a_node_without_a_free_subnet_waits_until_another_node_is_deleted() -> None:
    world = World(pod_subnet="10.244.0.0/21")  # eight subnets, four of which belong to workers
    for number in range(4):
        create(world, f"new-{number}")
    create(world, "late")
    assert cidrs(world)["late"] == []
    assert world.event_messages("CIDRNotAvailable") == ["Node late status is now: CIDRNotAvailable"]
    freed = cidrs(world)["new-2"]
    world.ask(lambda api: api.delete(NODES, "new-2"))
    world.run(2)
    assert cidrs(world)["late"] == freed


@pytest.mark.integration
def test_with_dual_stack_a_node_gets_a_subnet_of_each_family_but_not_that_of_services() -> None:
    world = World(pod_subnet_ipv6="fd00::/56", service_subnet_ipv6="fd00::/112")
    create(world, "new")
    ipv4, ipv6 = cidrs(world)["new"]
    others = [cidr for name, both in cidrs(world).items() if name != "new" for cidr in both]
    assert ipv4.endswith("/24") and ipv6.endswith("/64") and len(others) == 8
    assert ipv4 not in others and ipv6 not in (*others, "fd00::/64")


@pytest.mark.integration
def test_a_new_leader_allocates_no_subnet_twice() -> None:
    world = booted(World)
    create(world, "new-1")
    world.fault("crash-process", component=world.manager())
    create(world, "new-2")
    world.until(lambda: bool(cidrs(world)["new-2"]), 60)
    everything = [cidr for one in cidrs(world).values() for cidr in one]
    assert len(everything) == len(dict.fromkeys(everything)) == 6
