"""Disks, processes, faults, recorded inputs, and digests of runs."""

import dataclasses
import gc
import os
import subprocess
import sys
import warnings
from pathlib import Path

import orjson
import pytest
from apart import apart
from kernel_world import World

from orrery.kernel import (
    SECOND,
    DiskFull,
    DiskProfile,
    FlowStarted,
    Kernel,
    MessageReceived,
    MessageSent,
    Process,
    ProcessExited,
    TraceEvent,
    encode,
    event,
    sleep,
)


def _disk(capacity_bytes: int = 1 << 20) -> tuple[Kernel, Process]:
    kernel = Kernel(1)
    host = kernel.add_host("a", ip="10.0.0.1", disk=DiskProfile(capacity_bytes=capacity_bytes))

    async def idle(process: Process) -> None:
        await process.event().wait()

    process = host.add_process("idle", idle)
    kernel.run_until(0)
    return kernel, process


def test_a_power_cut_loses_unsynced_data_but_a_process_crash_does_not() -> None:
    kernel, process = _disk()
    disk = process.disk

    async def write() -> None:
        disk.append("log", b"one")
        await disk.sync("log")
        disk.append("log", b"two")

    kernel.run(write())
    process.crash()
    assert disk.records("log") == (b"one", b"two")
    process.host.crash()
    assert disk.records("log") == (b"one",)


def test_a_power_cut_undoes_an_unsynced_rewrite() -> None:
    kernel, process = _disk()
    disk = process.disk

    async def write() -> None:
        disk.append("log", b"one")
        disk.append("log", b"two")
        await disk.sync("log")
        disk.truncate("log", 1)
        disk.append("log", b"other two")

    kernel.run(write())
    assert disk.records("log") == (b"one", b"other two")
    process.host.crash()
    assert disk.records("log") == (b"one", b"two")
    assert disk.used_bytes == 6


def test_a_running_sync_does_not_cover_data_appended_meanwhile() -> None:
    kernel, process = _disk()
    disk = process.disk

    async def write() -> None:
        disk.append("log", b"one")
        kernel.call_at(kernel.now_ns + 10, disk.append, "log", b"late")
        await disk.sync("log")

    kernel.run(write())
    process.host.crash()
    assert disk.records("log") == (b"one",)


def test_a_packed_file_keeps_its_content_and_survives_a_power_cut() -> None:
    kernel, process = _disk()
    disk = process.disk
    text = b"one entry of a log" * 500

    async def work() -> None:
        disk.append("log", text)
        disk.append("log", text)
        disk.append("late", text)
        disk.pack("late")  # not durable: a power cut still takes it
        await disk.sync("log")
        disk.pack("log")

    kernel.run(work())
    kernel.hosts["a"].crash()
    assert disk.read("log") == disk.durable("log") == 2 * text
    assert disk.read("late") is None
    assert disk.used_bytes == disk.size_bytes("log") == 2 * len(text)


def test_a_packed_file_can_be_damaged_repaired_and_continued() -> None:
    kernel, process = _disk()
    disk = process.disk
    disk.install("log", b"sound")
    disk.pack("log")
    kernel.faults.apply("corrupt-disk", host="a", path="log", at=0)
    assert disk.read("log") != b"sound"
    disk.pack("log")  # has no effect, or the flipped bit could not be found again
    kernel.faults.apply("heal-corrupt-disk", host="a")
    disk.pack("log")
    disk.append("log", b" and more")
    assert disk.read("log") == b"sound and more"


def test_syncs_of_one_disk_run_one_after_another() -> None:
    kernel, process = _disk()
    disk = process.disk
    ends: list[int] = []

    async def write(path: str) -> None:
        disk.append(path, b"x")
        await disk.sync(path)
        ends.append(kernel.now_ns)

    for path in ("one", "two", "three"):
        kernel.spawn(write(path), name=path)
    kernel.run_until(SECOND)
    assert all(later - earlier >= disk.profile.sync_ns for earlier, later in zip(ends, ends[1:], strict=False))


def test_writing_to_a_full_disk_fails() -> None:
    _, process = _disk(capacity_bytes=10)
    process.disk.append("log", b"0123456789")
    with pytest.raises(DiskFull, match="a: no space left on device"):
        process.disk.append("log", b"x")
    process.disk.delete("log")
    process.disk.append("log", b"x")


def test_a_process_that_keeps_failing_is_restarted_with_exponential_backoff() -> None:
    kernel = Kernel(1)
    host = kernel.add_host("a", ip="10.0.0.1")
    starts: list[int] = []
    exits: list[TraceEvent] = []
    kernel.trace.subscribe(lambda e: exits.append(e) if isinstance(e, ProcessExited) else None)

    async def crash(process: Process) -> None:
        starts.append(kernel.now_ns)
        raise RuntimeError("boom")

    host.add_process("bad", crash)
    kernel.run_until(20 * SECOND)
    assert starts == [0, 1 * SECOND, 3 * SECOND, 7 * SECOND, 15 * SECOND]
    assert isinstance(exits[0], ProcessExited) and exits[0].reason == "RuntimeError: boom" and not exits[0].crashed


@pytest.mark.integration
def test_a_process_that_never_started_causes_no_warnings() -> None:
    def forget_a_kernel() -> None:
        with warnings.catch_warnings(record=True) as heard:
            warnings.simplefilter("always")
            Kernel(1).add_host("a", ip="10.0.0.1").add_process("idle", lambda process: process.event().wait())
            gc.collect()
        assert not heard

    apart(forget_a_kernel)  # a fork does not collect what earlier tests left


def test_a_process_crashed_by_a_fault_stays_down_when_its_host_reboots() -> None:
    world = World()
    world.kernel.faults.apply("crash-process", component="b/echo")
    world.kernel.faults.apply("restart-host", host="b")
    world.kernel.run_for(100 * SECOND)
    assert world.server.state == "crashed"
    world.kernel.faults.apply("restart-process", component="b/echo")
    world.kernel.run_for(SECOND)
    assert world.server.state == "running"


def test_a_crashed_process_loses_its_timers_and_tasks() -> None:
    world = World()
    seen: list[str] = []

    async def late() -> None:
        await sleep(SECOND)
        seen.append("task")

    world.client.spawn(late(), name="late")
    world.client.call_later(SECOND, seen.append, "timer")
    world.client.crash()
    world.client.start()
    world.kernel.run_for(5 * SECOND)
    assert seen == []


def test_a_partition_cuts_links_between_groups_and_heal_all_repairs_everything() -> None:
    world = World()
    kernel = world.kernel
    kernel.faults.apply("partition", groups=[["a"], ["b", "c"]])
    cut = {(link.a, link.b): link.is_cut(link.a) for link in kernel.network.links()}
    assert cut[("a", "b")] and cut[("a", "c")] and ("b", "c") not in cut
    kernel.faults.apply("crash-host", host="c")
    kernel.faults.apply("hang-process", component="b/echo")
    kernel.faults.apply("skew-clock", host="a", skew_ns=SECOND)
    kernel.faults.apply("heal-all")
    kernel.run_for(1)
    assert all(link.healthy for link in kernel.network.links())
    assert kernel.hosts["c"].up and world.server.state == "running" and not kernel.hosts["a"].clock_skew_ns


@pytest.mark.parametrize(
    ("name", "arguments", "sentence"),
    [
        ("explode", {}, "unknown fault 'explode'"),
        ("crash-process", {"component": "b/none"}, "there is no component 'b/none'"),
        ("crash-host", {"host": "z"}, "there is no host 'z'"),
        ("cut-link", {"a": "a", "b": "a"}, "a link needs two different hosts, but both ends are a"),
        ("cut-link", {"a": "a"}, "cut-link needs b"),
        ("drop-link", {"a": "a", "b": "b", "probability": 2}, "probability must be a fraction from 0"),
        ("partition", {"groups": [["a"], ["a"]]}, "host 'a' is in two groups of the partition"),
    ],
)
def test_an_invalid_fault_is_refused_with_a_clear_message(
    name: str, arguments: dict[str, object], sentence: str
) -> None:
    with pytest.raises(ValueError, match=sentence.replace("(", r"\(")):
        World().kernel.faults.apply(name, **arguments)


def test_a_fault_starts_a_flow_that_includes_its_consequences() -> None:
    world = World()
    flow = world.kernel.faults.apply("crash-process", component="b/echo")
    started = world.of(FlowStarted)[-1]
    assert (started.flow, started.kind, started.subject) == (flow, "fault", "b/echo")
    assert world.of(ProcessExited)[-1].flow == flow


@event("Noted")
class Noted(TraceEvent):
    text: str
    data: object


def test_an_event_is_one_line_of_json_with_its_type() -> None:
    kernel = Kernel(1)
    noted = Noted(text="한글", data={"bytes": b"ab", "pair": (1, 2), 3: None})
    kernel.trace.emit(noted)
    assert orjson.loads(encode(noted)) == {
        "type": "Noted", "id": 1, "time_ns": 0, "flow": 0, "parent": 0, "source": "", "text": "한글",
        "data": {"bytes": "ab", "pair": [1, 2], "3": None},
    }


def test_messages_are_encoded_like_any_other_event() -> None:
    sent = MessageSent(
        id=3, time_ns=4, flow=1, parent=2, source="a/x", message=5, target='b/"y"', protocol="api", kind="GET /한글\n",
        part="request", call=6, quiet=True, arrives_ns=7, body={"value": b'{"a":1}', "no": None},
    )
    for told in (sent, MessageReceived(id=8, time_ns=9, flow=1, parent=3, source='b/"y"', message=5)):
        assert told.line() == TraceEvent.line(told)
        assert list(orjson.loads(encode(told)))[1:] == [field.name for field in dataclasses.fields(told)]


def test_a_trace_that_is_not_hashed_gives_no_digest() -> None:
    kernel = Kernel(1)
    kernel.trace.hashing = False
    with pytest.raises(AssertionError, match="no digest"):
        kernel.trace.digest()


def test_the_digest_is_the_hash_of_the_lines_and_reading_it_changes_nothing() -> None:
    import hashlib

    one, two = World(), World()
    lines: list[bytes] = []
    two.kernel.trace.subscribe_lines(lines.append)
    for world in (one, two):
        for _ in range(3):
            world.run(lambda world=world: world.dial().call("GET", 1))
            if world is two:
                world.kernel.trace.digest()
    assert one.kernel.trace.digest() == two.kernel.trace.digest()
    begun = [event for event in two.events if event.id <= two.kernel.trace.count]
    assert two.kernel.trace.digest() == hashlib.sha256(b"".join(encode(e) + b"\n" for e in begun)).hexdigest()
    assert b"".join(lines).endswith(encode(two.events[-1]) + b"\n")


def test_disabling_the_trace_does_not_change_the_run() -> None:
    loud, silent = World(), World()
    silent.kernel.trace.enabled = False
    for world in (loud, silent):
        world.kernel.faults.apply("drop-link", a="a", b="b", probability=0.3)
        channel = world.dial()
        for number in range(5):
            world.run(lambda channel=channel, number=number: channel.call("GET", number))
    assert (loud.kernel.now_ns, loud.kernel.steps) == (silent.kernel.now_ns, silent.kernel.steps)


def _inject_faults(kernel: Kernel, world: World) -> None:
    kernel.inbox.handle("fault", lambda payload: kernel.faults.apply(payload["name"], **payload["arguments"]))
    channel = world.dial()

    async def chatter() -> None:
        while True:
            try:
                await channel.call("GET", 1, timeout_ns=SECOND)
            except Exception:
                await sleep(SECOND // 3)

    world.client.spawn(chatter(), name="chatter")


def test_replaying_the_recorded_inputs_gives_the_same_trace() -> None:
    first = World(seed=9)
    _inject_faults(first.kernel, first)
    first.kernel.run_for(SECOND)
    first.kernel.inbox.take("fault", {"name": "drop-link", "arguments": {"a": "a", "b": "b", "probability": 0.2}})
    first.kernel.trace.subscribe(lambda e: first.kernel.stop() if e.id % 97 == 0 else None)
    first.kernel.run_until(3 * SECOND)  # stops in the middle of an instant
    first.kernel.inbox.take("fault", {"name": "crash-process", "arguments": {"component": "b/echo"}})
    with pytest.raises(ValueError, match="no host"):
        first.kernel.inbox.take("fault", {"name": "crash-host", "arguments": {"host": "z"}})
    first.kernel.run_for(SECOND)
    first.kernel.inbox.take("fault", {"name": "restart-process", "arguments": {"component": "b/echo"}})
    while first.kernel.now_ns < 10 * SECOND:
        first.kernel.run_until(10 * SECOND)

    again = World(seed=9)
    _inject_faults(again.kernel, again)
    again.kernel.inbox.replay(first.kernel.inbox.inputs, until_ns=10 * SECOND)
    assert again.kernel.trace.digest() == first.kernel.trace.digest()

    other = World(seed=10)
    _inject_faults(other.kernel, other)
    other.kernel.run_until(10 * SECOND)
    assert other.kernel.trace.digest() != first.kernel.trace.digest()


SCRIPT = """
import sys
sys.path[:0] = [{backend!r}, {here!r}, {here!r} + "/../support"]
from kernel_world import World
from test_kernel_world import _inject_faults
world = World(seed=4)
_inject_faults(world.kernel, world)
world.kernel.faults.apply("drop-link", a="a", b="b", probability=0.2)
world.kernel.run_for(20_000_000_000)
print(world.kernel.trace.digest())
"""


def test_two_processes_with_different_hash_seeds_give_the_same_digest() -> None:
    here = Path(__file__).parent
    script = SCRIPT.format(backend=str(here.parents[1] / "backend"), here=str(here))
    digests = [
        subprocess.run(
            [sys.executable, "-c", script], env={**os.environ, "PYTHONHASHSEED": seed}, capture_output=True, text=True,
            check=True,
        ).stdout
        for seed in ("1", "2")
    ]
    assert digests[0] == digests[1] != ""


def test_a_full_disk_refuses_writes_and_a_slow_one_delays_syncs() -> None:
    kernel, process = _disk()
    disk = process.disk
    spent: list[int] = []

    async def write() -> None:
        disk.append("log", b"one")
        begun_ns = kernel.now_ns
        await disk.sync("log")
        spent.append(kernel.now_ns - begun_ns)

    kernel.run(write())
    kernel.faults.apply("slow-disk", host="a", extra_ns=SECOND)
    kernel.run(write())
    assert spent[0] < SECOND // 10 and spent[1] > SECOND
    kernel.faults.apply("fill-disk", host="a")
    with pytest.raises(DiskFull):
        kernel.run(write())
    kernel.faults.apply("heal-disk", host="a")
    kernel.run(write())
    assert spent[2] < SECOND // 10
    for bad in ({"host": "z", "extra_ns": 1}, {"host": "a", "extra_ns": -1}):
        with pytest.raises(ValueError):
            kernel.faults.apply("slow-disk", **bad)
