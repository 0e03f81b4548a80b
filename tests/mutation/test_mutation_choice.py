"""Which statements a test reaches, and which tests are chosen for a mutant."""

import importlib
import sys
from pathlib import Path

import pytest
from apart import apart
from groups import GROUPS
from planting import in_a_fork
from random_mutants import draw
from reach import Chooser, KnownTest, Probes

SOURCE = """\
LIMIT = 7


def size(number):
    "Its size."
    if (
        number < LIMIT
    ):
        return "small"
    return "large"
"""
CONDITION, SMALL, LARGE = range(3)


@pytest.fixture
def example(tmp_path: Path) -> Path:
    path = tmp_path / "probed_example.py"
    path.write_text(SOURCE)
    return path


def test_probes_see_the_statements_that_run_also_in_a_fork(example: Path) -> None:
    def work(report) -> None:
        probes = Probes([example])
        probes.install()
        sys.path.insert(0, str(example.parent))
        size = importlib.import_module(example.stem).size
        report([size(1), size.__doc__])
        report(sorted(probes.statements[number].text for number in probes.take()))
        apart(lambda: size(9))
        report(sorted(probes.statements[number].text for number in probes.take()))

    condition = "if ( number < LIMIT ):"
    assert in_a_fork(work)[0] == [["small", "Its size."], [condition, 'return "small"'], [condition, 'return "large"']]


def test_fast_tests_that_reach_the_mutant_come_first_within_the_time_and_keep_their_order(example: Path) -> None:
    statements = sorted(Probes([example]).statements, key=lambda each: each.lines.start)

    def known(name: str, cpu_s: float, *reached: int, shared_s: float = 0) -> KnownTest:
        return KnownTest(name, cpu_s, shared_s, frozenset(statements[number].key for number in reached))

    chooser = Chooser(statements, [
        known("a::slow", 5, CONDITION), known("a::other", 0.1, LARGE), known("b::first", 0.3, CONDITION, shared_s=1),
        known("b::second", 0.2, CONDITION, shared_s=1), known("c::fast", 0.1, CONDITION),
    ])
    mutants = draw([example], 1, 100)
    assert {mutant.definition for mutant in mutants} == {"LIMIT", "size"}
    for mutant in mutants:
        assert [test.id for test in chooser.choose(mutant, 2)] == ["c::fast", "b::first", "b::second"]
        assert [test.id for test in chooser.choose(mutant, 0)] == ["c::fast"]
    assert chooser.unreached() == [statements[SMALL]]


def test_a_test_that_only_names_a_constant_is_tried_for_it(example: Path) -> None:
    tests = example.with_name("test_example.py")
    tests.write_text("def test_limit(): assert LIMIT < 8")
    test = KnownTest(f"{tests}::test_limit", 0, 0, frozenset())
    chooser = Chooser(Probes([example]).statements, [test])
    for mutant in draw([example], 1, 100):
        assert chooser.choose(mutant, 2) == [test] * (mutant.definition == "LIMIT")


def test_the_groups_have_different_files() -> None:
    etcd, controllers = ({path.name for path in GROUPS[name].targets} for name in ("etcd", "controllers"))
    assert "lease.py" in etcd - controllers and {"eviction.py", "probes.py", "statefulset.py"} <= controllers - etcd
