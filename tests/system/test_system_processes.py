"""Processes that hang, sleep or exceed a limit are ended, and locks and files behave the same on every system."""

import asyncio
import os
import subprocess
import sys
from contextlib import contextmanager
from functools import partial

import psutil
import pytest
from waiting import HANG_S, until, until_async

from orrery.run.trials.forks import has_fork
from orrery.runner.process.helper_process import HelperProcess
from orrery.runner.storage.private_files import append_to, replace_file
from orrery.server.branches import watchdog
from orrery.system import files
from orrery.system.locks import lock_folder
from orrery.system.processes import kill

SPIN, SLEEP = "while True: pass", "import threading; threading.Event().wait()"
BUSY = f"import os; print(os.getpid(), flush=True)\n{SPIN}"
HANGING = """
from orrery.system import limits

def hang():
    while True:
        pass

limits.LOOK_S = 0.01
limits.step_timer(0.05)()
hang()
"""


@contextmanager
def python(first, then=SLEEP):
    """Yields a process and its interpreter's id, once it has run the `first` code."""
    code = f"import os, sys\n{first}\nprint(os.getpid(), flush=True)\n{then}"
    with subprocess.Popen([sys.executable, "-c", code], stdout=subprocess.PIPE) as process:
        try:
            yield process, int(process.stdout.readline())
        finally:
            process.kill()


@pytest.mark.parametrize("setup", ["", "import signal; vars(signal).pop('setitimer', None)"], ids=["native", "thread"])
def test_a_process_that_hangs_is_ended_and_says_where(setup):
    ended = subprocess.run([sys.executable, "-c", setup + HANGING], capture_output=True, timeout=HANG_S, check=False)
    assert ended.returncode != 0 and b"in hang" in ended.stderr


@pytest.mark.parametrize(("code", "idle_looks", "most_cpu_s"), [(SLEEP, 3, HANG_S), (SPIN, 10**9, 0.05)])
def test_a_silent_process_is_ended_where_every_process_counts_as_running(code, idle_looks, most_cpu_s, monkeypatch):
    async def watch(process):
        watching = watchdog.Watchdog(lambda: None, lambda: None)
        watching.begin(process)
        await until_async(lambda: watching.has_ended_it)

    monkeypatch.setattr(psutil, "LINUX", False)
    monkeypatch.setattr(psutil.Process, "status", lambda process: psutil.STATUS_RUNNING)
    for name, value in (("LOOK_S", 0.001), ("IDLE", idle_looks), ("MOST_SILENT_CPU_S", most_cpu_s)):
        monkeypatch.setattr(watchdog, name, value)
    with python("", code) as (process, number):
        asyncio.run(watch(number))
        assert process.wait(HANG_S) != 0


@pytest.mark.skipif(sys.platform != "win32", reason="elsewhere, a child exits when its connection closes")
def test_a_busy_child_ends_with_its_killed_parent():
    start = f"from orrery.system.processes import *; child = start_child([sys.executable, '-c', {BUSY!r}], stdout=-1)"
    with python(start, f"print(int(child.stdout.readline()), flush=True); {SLEEP}") as (process, number):
        child = psutil.Process(int(process.stdout.readline()))
        kill(number)
        until(lambda: not child.is_running())


STARTS = {
    "program": "from orrery.system.processes import *\n"
               f"with tied_child([sys.executable, '-c', {BUSY!r}]) as child: child.wait()",
    "pool": f"from orrery.cli.players import *; [*worker_pool(2).map(exec, [{BUSY!r}])]",
    "fork": f"from orrery.run.trials.forks import *; in_fork(lambda: exec({BUSY!r}))",
}


@pytest.mark.integration
@pytest.mark.parametrize("kind", [kind for kind in STARTS if kind != "fork" or has_fork()])
def test_no_worker_outlives_a_killed_command(kind):
    def is_over(worker):
        try:
            return worker.status() == psutil.STATUS_ZOMBIE
        except psutil.NoSuchProcess:
            return True

    with python("", STARTS[kind]) as (process, number):
        assert int(process.stdout.readline()) != number
        workers = psutil.Process(number).children(recursive=True)
        kill(number)
        try:
            until(lambda: all(map(is_over, workers)))
        finally:
            for worker in workers:
                kill(worker.pid)
    assert workers


@pytest.mark.parametrize(("work", "limits", "result"), [
    (partial(str, "가\r\n" * 100_000), {}, "가\r\n" * 100_000), (partial(os._exit, 1), {}, None),
    (partial(exec, SPIN), {"most_cpu_s": 0.1}, None), (partial(exec, SLEEP), {"longest_s": 0}, None),
    (partial(exec, SLEEP), {"most_bytes": 1}, None),
], ids=["result", "crash", "cpu", "time", "memory"])
def test_a_helper_gives_its_result_or_is_given_up(work, limits, result):
    helper = HelperProcess(work, **limits)
    assert helper.done.wait(HANG_S) and helper.result == result


def test_a_lock_keeps_other_processes_out_until_its_holder_is_killed(tmp_path):
    with python(f"from orrery.system.locks import *; assert lock_folder(Path({str(tmp_path)!r}))"):
        assert lock_folder(tmp_path) is None
    until(lambda: lock_folder(tmp_path)).release()


def test_a_locked_folder_can_be_moved_and_deleted(tmp_path):
    (tmp_path / "old").mkdir()
    moved = lock_folder(tmp_path / "old").move_folder(tmp_path / "new")
    assert lock_folder(tmp_path / "new") is None
    moved.remove_folder()
    until(lambda: not list(tmp_path.iterdir()))


def test_files_keep_their_bytes_and_can_be_replaced_after_a_reader_is_done(tmp_path, monkeypatch):
    path = tmp_path / "inputs"
    replace_file(path, b"old")
    with path.open("rb") as reader:
        monkeypatch.setattr(files.time, "sleep", lambda seconds: reader.close())
        replace_file(path, b"a\nb\n\x1a")
    with append_to(path) as file:
        file.write(b"\n")
    descriptor = files.open_private(path, os.O_WRONLY)
    for start in (b"c\n", b"d\n"):
        files.overwrite_start(descriptor, start)
    os.close(descriptor)
    assert path.read_bytes() == b"d\nb\n\x1a\n"
