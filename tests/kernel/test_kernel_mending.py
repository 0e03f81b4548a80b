"""Every fault can be repaired without affecting other faults."""

from typing import Any

import pytest
from kernel_world import World

from orrery.kernel import FAULTS, MENDS, SECOND, ClockChanged, FlowStarted

LINK = {"a": "a", "b": "b"}
BROKEN: dict[str, dict[str, Any]] = {
    "crash-process": {"component": "a/client"},
    "hang-process": {"component": "b/echo"},
    "crash-host": {"host": "c"},
    "skew-clock": {"host": "a", "skew_ns": SECOND},
    "slow-disk": {"host": "a", "extra_ns": SECOND},
    "fill-disk": {"host": "a"},
    "lose-writes-disk": {"host": "a"},
    "tear-disk": {"host": "a"},
    "corrupt-disk": {"host": "a", "path": "file"},
    "break-gpu": {"host": "a"},
    "cut-link": LINK,
    "slow-link": {**LINK, "extra_ns": SECOND},
    "drop-link": {**LINK, "probability": 0.5},
    "partition": {"groups": [["a"], ["b", "c"]]},
}
AMOUNTS = ("skew_ns", "extra_ns", "probability")


def broken(world: World) -> dict[str, object]:
    """The active faults, by name."""
    a, b, c = (world.kernel.hosts[name] for name in "abc")
    ab, ac = world.kernel.network.link("a", "b"), world.kernel.network.link("a", "c")
    found = {
        "crash-process": a.processes["client"].state == "crashed", "hang-process": b.processes["echo"].state == "hung",
        "crash-host": not c.up, "skew-clock": a.clock_skew_ns, "slow-disk": a.disk.slow_ns, "fill-disk": a.disk.full,
        "lose-writes-disk": a.disk.lies, "tear-disk": a.disk.tears, "corrupt-disk": a.disk.read("file") != b"sound",
        "break-gpu": a.broken_devices,
        "cut-link": "" in ab.cut.get("a", ()), "slow-link": ab.slow_ns, "drop-link": ab.drop,
        "partition": ac.is_cut("a"),
    }
    return {name: so for name, so in found.items() if so}


def a_world() -> World:
    world = World()
    world.kernel.hosts["a"].disk.install("file", b"sound")
    return world


def repair_of(fault: str) -> str:
    return {"crash-process": "restart-process", "hang-process": "resume-process", "crash-host": "restart-host"}.get(
        fault, f"heal-{fault}"
    )


def test_every_fault_is_tested_here_or_is_itself_a_repair() -> None:
    of_clusters = {name for name, fault in FAULTS.items() if fault.target in ("container", "zone")}
    assert {*BROKEN, *MENDS, *of_clusters, "shutdown-host"} == set(FAULTS)  # see test_run_cluster_faults.py


@pytest.mark.parametrize("fault", BROKEN)
def test_repairing_a_fault_leaves_all_others_active(fault: str) -> None:
    world = a_world()
    for name, arguments in BROKEN.items():
        world.kernel.faults.apply(name, **arguments)
    assert list(broken(world)) == list(BROKEN)
    where = {name: value for name, value in BROKEN[fault].items() if name not in (*AMOUNTS, "path")}
    world.kernel.faults.apply(repair_of(fault), **where)
    assert set(BROKEN) - set(broken(world)) == {fault}
    world.kernel.faults.apply("heal-all")
    world.kernel.run_for(1)
    assert broken(world) == {} and all(link.healthy for link in world.kernel.network.links())


def test_resetting_a_clock_is_traced_as_a_repair() -> None:
    world = a_world()
    for skew_ns in (SECOND, 0):
        world.kernel.faults.apply("skew-clock", host="a", skew_ns=skew_ns)
    assert [event.title for event in world.of(FlowStarted)] == ["skew-clock a", "heal-skew-clock a"]
    assert [event.skew_ns for event in world.of(ClockChanged)] == [SECOND, 0]


def test_a_link_in_two_partitions_is_cut_until_both_are_healed() -> None:
    world = a_world()
    one, two = [["a"], ["b", "c"]], [["b"], ["a", "c"]]
    for groups in (one, two):
        world.kernel.faults.apply("partition", groups=groups)
    world.kernel.faults.apply("heal-partition", groups=one)
    link = world.kernel.network.link
    assert link("a", "b").is_cut("a") and link("b", "c").is_cut("c") and not link("a", "c").is_cut("a")
    world.kernel.faults.apply("heal-partition", groups=two)
    assert all(link.healthy for link in world.kernel.network.links())


def test_repairing_a_disk_does_not_change_a_file_that_was_rewritten_since() -> None:
    world = a_world()
    disk = world.kernel.hosts["a"].disk
    for _ in range(2):
        world.kernel.faults.apply("corrupt-disk", host="a", path="file", at=0.5)
        world.kernel.faults.apply("corrupt-disk", host="a", path="file", at=0)
    disk.write("copy", disk.read("file") or b"")
    assert disk.damaged == ("file",)
    disk.write("file", b"anew")
    assert disk.damaged == ()
    world.kernel.faults.apply("heal-corrupt-disk", host="a")
    assert disk.read("file") == b"anew"
