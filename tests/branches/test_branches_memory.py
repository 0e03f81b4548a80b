"""How much memory branches may use, on a machine and in a container, and what happens at the limits."""

import asyncio
import os
import subprocess
import sys
from pathlib import Path
from types import SimpleNamespace

import pytest
from waiting import until_async

from orrery.cluster import parse
from orrery.run.documents import new_run
from orrery.runner.process.checkpoints import SIZE
from orrery.server.branches import memory
from orrery.server.branches.branch import MAIN, Branch, BranchOrigin
from orrery.server.branches.feed import Feed
from orrery.server.branches.run_manager import NotReady, RunManager
from orrery.server.branches.run_process import ProcessLink
from orrery.server.branches.run_store import RunStore
from orrery.server.classroom.live_copy import OF_A_LESSON
from orrery.server.web.gateway import _unavailable

MIB, GIB = 1 << 20, 1 << 30
SMALL = parse("apiVersion: orrery.dev/v1\nkind: Cluster\ncontrolPlanes: 1\nworkers: 1\n")


@pytest.fixture
def machine(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> SimpleNamespace:
    """A machine with 16 GiB, of which 8 are free; the files of its control group are in `tmp_path`."""
    found = SimpleNamespace(total=16 * GIB, available=8 * GIB)
    monkeypatch.setattr(memory.psutil, "virtual_memory", lambda: found)
    monkeypatch.setattr(memory, "CONTAINERS", [(tmp_path, *names) for _, *names in memory.CONTAINERS])
    return found


@pytest.mark.usefixtures("machine")
@pytest.mark.parametrize(("files", "checkpoints", "run", "is_enough"), [
    ({}, GIB, 4 * GIB, True),
    ({"max": "max", "current": GIB}, GIB, 4 * GIB, True),
    ({"max": 2 * GIB, "current": GIB}, GIB // 2, GIB, True),
    ({"max": GIB, "current": GIB - 1000, "stat": f"anon {GIB}\ninactive_file 0"}, GIB // 4, GIB // 2, False),
    ({"max": GIB, "current": GIB - 1000, "stat": f"inactive_file {GIB // 2}"}, GIB // 4, GIB // 2, True),
    ({"limit_in_bytes": GIB, "usage_in_bytes": GIB, "stat": f"total_active_file {GIB // 2}"}, GIB // 4, GIB // 2, True),
])
def test_the_limit_of_a_container_counts_but_not_its_page_cache(
    tmp_path: Path, files: dict[str, object], checkpoints: int, run: int, is_enough: bool
) -> None:
    for name, text in files.items():
        (tmp_path / f"memory.{name}").write_text(f"{text}\n")
    assert (memory.checkpoint_bytes(), memory.run_bytes()) == (checkpoints, run)
    assert memory.is_enough_for_a_branch() == is_enough


def test_only_available_memory_counts_and_not_what_starting_branches_will_take(machine: SimpleNamespace) -> None:
    machine.available = 400 * MIB
    assert memory.is_enough_for_a_branch() and not memory.is_enough_for_a_branch(starting=5)
    machine.available = 100 * MIB
    assert not memory.is_enough_for_a_branch()


@pytest.mark.parametrize("count", [1, 2, 7, 31])
def test_the_shares_for_checkpoints_add_up_to_their_memory(count: int) -> None:
    shares = memory.checkpoint_shares(500 * MIB, [f"b{number}" for number in range(count)])
    assert 499 * MIB < sum(shares.values()) <= 500 * MIB and shares["b0"] >= 250 * MIB
    assert min(shares.values()) >= SIZE


def test_a_new_branch_leaves_main_most_of_its_checkpoints() -> None:
    assert memory.checkpoint_shares(GIB, [MAIN, "new"]) == {MAIN: GIB - 2 * SIZE, "new": 2 * SIZE}


def test_a_lessons_branches_keep_checkpoints_in_a_large_class() -> None:
    presented, students = [MAIN, "l1", "l2", "l3", "l4", "l5"], [f"b{number}" for number in range(40)]
    shares = memory.checkpoint_shares(GIB, presented, students)
    assert list(shares) == presented and shares[MAIN] == GIB // 4
    assert list(memory.checkpoint_shares(GIB, presented, students[:2])) == [*presented, "b0", "b1"]


def stored(manager: RunManager, name: str) -> Branch:
    folder = manager.store.new_folder()
    folder.create(new_run(7, SMALL, 0))
    branch = manager.branches[name] = Branch(name, name, folder, 7, BranchOrigin())
    branch.status.change("stored")
    return branch


def test_a_resting_branch_is_not_woken_without_memory(tmp_path: Path, machine: SimpleNamespace) -> None:
    async def run() -> None:
        manager = RunManager(7, SMALL, RunStore(tmp_path / "data"))
        stored(manager, MAIN).status.change("ready")
        resting = stored(manager, "b1")
        machine.available = 100 * MIB
        manager.feed("b1")
        for ask in (manager.find, manager.for_clients):
            with pytest.raises(NotReady, match="not have enough memory"):
                ask("b1")
        assert resting.state == "stored" and resting.making is None
        machine.available = GIB
        with pytest.raises(NotReady, match="not ready yet"):
            manager.find("b1")
        assert resting.making is not None and not resting.status.message
        manager.close()

    asyncio.run(run())


def test_a_branch_that_a_lesson_prepares_does_not_rest(tmp_path: Path, machine: SimpleNamespace) -> None:
    async def run() -> None:
        manager = RunManager(7, SMALL, RunStore(tmp_path / "data"))
        for name in ("lesson", "idle"):
            branch = stored(manager, name)
            branch.attach(ProcessLink(lambda link, key: None))
            branch.status.change("ready")
            branch.process.end = lambda: None  # type: ignore[method-assign]
            branch.feed = Feed(branch.connection, name)
        manager.branches["lesson"].change_origin(scene_name=OF_A_LESSON)
        machine.available = 100 * MIB
        assert manager._make_room() and not manager._make_room()
        assert [branch.state for branch in manager.branches.values()] == ["ready", "stored"]
        manager.close()

    asyncio.run(run())


def test_clients_and_pages_learn_how_long_a_replay_will_take(tmp_path: Path) -> None:
    manager = RunManager(7, SMALL, RunStore(tmp_path))
    status = stored(manager, MAIN).status
    status.change("making")
    for progress, now_s in ((0.0, 100.0), (0.01, 100.1), (0.02, 105.0)):
        status.note_progress(progress, now_s)
        assert status.left_s is None
    status.note_progress(0.25, 110.0)
    assert manager.views()[0].left_s == 30
    with pytest.raises(NotReady) as refused:
        manager.for_clients("")
    answer = _unavailable(refused.value)
    assert answer.code == 503 and "25 % of its run has been replayed (about 30 s left)" in str(answer.body)
    manager.close()


def test_the_progress_of_a_replay_gives_its_time_left(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    manager = RunManager(7, SMALL, RunStore(tmp_path))
    main = stored(manager, MAIN)
    main.status.change("making")
    clock = SimpleNamespace(monotonic=lambda: 100.0 + 40 * progress)
    monkeypatch.setattr("orrery.server.branches.branch.time", clock)
    for progress in (0.0, 0.25):
        manager._starter._take_news(main, "progress", progress)
    assert (manager.views()[0].progress, manager.views()[0].left_s) == (0.25, 30)
    manager.close()


def test_all_branches_of_a_class_share_the_memory_for_checkpoints(tmp_path: Path) -> None:
    manager = RunManager(7, SMALL, RunStore(tmp_path), checkpoint_memory=500 * MIB)
    branches = [stored(manager, name) for name in (MAIN, "b1", "b2", "b3", "b4")]
    for branch in branches:
        branch.status.change("ready")
        branch.usage.give_to("" if branch.id in (MAIN, "b1") else "student")
    given = [manager.settings_of(branch).checkpoint_bytes for branch in branches]
    assert given == [125 * MIB, 2 * SIZE, 0, 0, 0]
    manager.close()


@pytest.mark.integration
def test_a_run_is_stopped_at_its_memory_limit_and_continues_from_before(tmp_path: Path) -> None:
    async def run() -> None:
        manager = RunManager(7, SMALL, RunStore(tmp_path), "real-time", checkpoint_memory=GIB, run_memory=256 * MIB)
        try:
            main = await manager.begin()
            await until_async(lambda: main.now_ns > main.begun_ns + 1)
            greedy = manager.fork(MAIN, main.now_ns, "greedy")
            await until_async(lambda: greedy.state == "ready")
            before_ns, digest, process = greedy.now_ns, greedy.digest, main.process
            greedy.connection.write(b"\xc6\x1f\x00\x00\x00" + bytes(256 * MIB))  # the beginning of a huge message
            await until_async(lambda: greedy.state == "failed")
            assert "needed more than 256Mi of memory" in greedy.status.message
            assert main.process is process and (await main.connection.request("GET", "/info")).status == 200
            again = manager.fork(greedy.id, before_ns, "again")
            await until_async(lambda: again.state == "ready")
            assert again.digest == digest
            assert again.process is not None and again.process.came_from_checkpoint, "from that of main"
        finally:
            manager.close()

    asyncio.run(run())


ORPHANS = """
import ctypes, os, psutil
from waiting import until
from orrery.server.branches.run_process import RunProcesses
ctypes.CDLL(None).prctl(36, 1)  # PR_SET_CHILD_SUBREAPER: it inherits orphans, as process 1 does
me = psutil.Process()
os.getpid, getpid = lambda: 1, os.getpid
RunProcesses().close()
os.getpid = getpid
os.system("sleep 0.1 & sleep 0.1 &")
until(lambda: not me.children())
print([child.status() for child in me.children()])
"""


@pytest.mark.integration
@pytest.mark.skipif(not sys.platform.startswith("linux"), reason="containers are Linux")
def test_the_first_process_of_a_container_leaves_no_zombies() -> None:
    environment = os.environ | {"PYTHONPATH": os.pathsep.join(sys.path)}
    assert subprocess.check_output([sys.executable, "-c", ORPHANS], env=environment, text=True) == "[]\n"
