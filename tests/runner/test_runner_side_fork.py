"""Side work in a fork: its result, its limit, and its end."""

import json
import mmap
import os
import signal
from collections.abc import Callable
from typing import Any
from unittest.mock import Mock

import pytest
from waiting import let_pass, until

from orrery.runner.process import side_fork
from orrery.runner.process.side_fork import SideFork
from orrery.teaching.exercises.side_work import DueWork

pytestmark = [pytest.mark.integration, pytest.mark.filterwarnings("ignore:.*fork.*:DeprecationWarning")]


def begin(work: Callable[[Any], str]) -> SideFork:
    return SideFork(Mock(), DueWork(work, '["given up", 0]'), lambda: None)


def result_of(fork: SideFork) -> tuple[Any, ...]:
    return tuple(json.loads(until(fork.result)))


def forever(run: Any) -> str:
    signal.pause()
    return ""


def test_the_run_takes_a_long_result() -> None:
    fork = begin(lambda run: f'["tried", "{"x" * 1_000_000}"]')
    assert result_of(fork) == ("tried", "x" * 1_000_000)


@pytest.mark.parametrize("work", [forever, lambda run: os._exit(1)])
def test_work_without_a_result_is_given_up(work: Callable[[Any], str], monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(side_fork, "LONGEST_S", 0.0)
    fork = begin(work)
    assert result_of(fork) == ("given up", 0)


@pytest.mark.parametrize(("growth", "result"), [(0, ("tried", 1)), (40 << 20, ("given up", 0))])
def test_only_what_the_work_adds_to_the_runs_memory_is_limited(
    growth: int, result: tuple[str, int], monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(side_fork, "MOST_BYTES", 20 << 20)  # less than this process has
    monkeypatch.setattr(side_fork, "LOOK_S", 0.01)

    def work(run: Any) -> str:
        if growth:
            held = mmap.mmap(-1, growth)  # new pages: the heap may have as much free already
            held.write(bytes(growth))
            return forever(held)
        let_pass(0.2)
        return '["tried", 1]'

    fork = begin(work)
    assert result_of(fork) == result


def test_the_work_and_its_copies_end_with_the_run() -> None:
    reading, writing = os.pipe()

    def work(run: Any) -> str:
        os.fork()
        os.write(writing, b"+")
        return forever(run)

    fork = begin(work)
    os.close(writing)
    with open(reading, "rb") as held_by_all:
        assert held_by_all.read(2) == b"++" and fork.result() is None
        fork.close()
        assert held_by_all.read() == b""
