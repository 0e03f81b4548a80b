"""Random mutants are drawn from a seed, and live only in the memory of a forked process with limits."""

import importlib
import runpy
import sys
from pathlib import Path

import pytest
from apart import apart
from planting import in_a_fork, limit_cpu, loaded_functions, replace_code, replace_module
from random_mutants import draw

SOURCE = """\
LIMIT = 7


def small(number: int | None) -> int | None:
    return (
        number < LIMIT
    )
"""


def sample(folder: Path, seed: int = 1) -> list:
    path = folder / "mutated_example.py"
    path.write_text(SOURCE)
    return sorted(draw([path], seed, 100), key=lambda mutant: mutant.line)


def test_each_place_outside_of_annotations_gets_one_change_from_the_seed(tmp_path: Path) -> None:
    constant, comparison = sample(tmp_path)
    assert constant.after in ("LIMIT = 6", "LIMIT = 8") and constant.function_line == 0
    assert (comparison.before, comparison.line, comparison.function_line) == ("number < LIMIT", 6, 4)
    assert (constant.definition, comparison.definition) == ("LIMIT", "small")
    assert sample(tmp_path) == [constant, comparison]
    assert len({sample(tmp_path, seed)[1].after for seed in range(6)}) > 1


def test_annotations_are_not_taken_for_the_function_that_begins_on_the_same_line() -> None:
    def work(report) -> None:
        names = {}
        exec(compile("def typed(number: int): pass", "typed.py", "exec"), names)
        report(loaded_functions()["typed.py", 1] is names["typed"])
        names["annotations"] = names.pop("typed").__annotate__
        report(("typed.py", 1) in loaded_functions())

    assert in_a_fork(work) == ([True, False], False)


def test_both_ways_of_planting_change_only_the_fork(tmp_path: Path) -> None:
    constant, comparison = sample(tmp_path)
    small = runpy.run_path(str(constant.path))["small"]

    def work(report) -> None:
        replace_code(small, comparison)
        report([small(number) for number in (6, 7, 8)])
        replace_module(constant, ())
        sys.path.insert(0, str(tmp_path))
        report(importlib.import_module("mutated_example").LIMIT)

    (answers, limit), hung = in_a_fork(work)
    assert answers != [True, False, False] == [small(number) for number in (6, 7, 8)] and limit != 7 and not hung
    assert [path.read_text() for path in tmp_path.iterdir()] == [SOURCE]


def test_a_fork_that_hangs_is_ended() -> None:
    def work(report) -> None:
        report("begun")
        limit_cpu(0.05)
        while True:
            pass

    assert in_a_fork(work) == (["begun"], True)


def test_a_fork_of_a_test_that_hangs_is_ended_too() -> None:
    def work(report) -> None:
        limit_cpu(0.2)
        with pytest.raises(AssertionError, match="ended with status"):
            apart(lambda: any(iter(bool, True)))
        report("ended")

    assert in_a_fork(work) == (["ended"], False)
