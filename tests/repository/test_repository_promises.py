"""Every promise of the README has a test that `make test` runs, and the long tests all come round."""

import ast
import re
from collections import Counter

import pytest
import samples
from manual import ROOT, prose
from selection import PROMISED, PROMISES

from orrery.teaching.exercises.library import exercise_names
from orrery.teaching.lessons.library import BUILT_IN
from orrery.teaching.scenes import SCENES

LINK = re.compile(r"!?\[([^]]*)\]\([^)]+\)")
NO_PROMISES = ("Click these first:", "Often needed:", "Apache License 2.0.")


def sentences():
    """Without headings, tables, pictures, and the links at the end of a paragraph."""
    lines = (line for line in prose(ROOT / "README.md").splitlines() if not line.startswith(("#", "|", "![")))
    for paragraph in re.split(r"\n\n+|\n(?:-|\d\.) ", "\n".join(lines)):
        text = re.sub(r"(?<=\.)(?: ·)?(?: \[[^]]*\]\([^)]+\)(?: ·)?)+$|^\d\. |^- ", "", " ".join(paragraph.split()))
        yield from filter(None, re.split(r"(?<=\.) |(?<=\.\*\*) ", LINK.sub(r"\1", text)))


def test_each_sentence_of_the_readme_has_a_test_and_each_key_a_sentence():
    found = [each for each in sentences() if each not in NO_PROMISES]
    assert [each for each in found if not any(key in each for key in PROMISES["readme"])] == []
    assert [key for key in PROMISES["readme"] if not any(key in each for each in found)] == []


@pytest.mark.parametrize("name", sorted(PROMISED))
def test_a_promised_test_exists(name):
    path, _, function = name.partition("[")[0].partition("::")
    assert function in [getattr(node, "name", "") for node in ast.parse((ROOT / path).read_text(encoding="utf-8")).body]


def test_there_are_as_many_lessons_exercises_and_scenes_as_promised():
    assert len(BUILT_IN) == 3 and len(exercise_names()) > 30 and len(SCENES) > 90


def test_the_readmes_figures_are_those_of_the_benchmarks():
    measured = re.findall(r"\d[\d.,]*\d|\d", (ROOT / "docs" / "benchmarks.md").read_text(encoding="utf-8"))
    told = " ".join(each for each in sentences() if "frames a second" in each or "as fast as" in each)
    figures = re.findall(r"\d[\d.,]*\d|\d", told)
    assert len(figures) >= 6 and [each for each in figures if each not in measured] == []


@pytest.fixture
def set_turn(monkeypatch):
    def set_(turn):
        monkeypatch.setenv("ORRERY_TURN", str(turn))
        samples.turn.cache_clear()

    yield set_
    samples.turn.cache_clear()


def test_each_value_of_a_sample_has_its_turn(set_turn):
    taken = []
    for turn in range(40, 45):
        set_turn(turn)
        taken += [each for each in samples.one_in(5, range(12)) if isinstance(each, int)]
    assert sorted(taken) == list(range(12))


def test_shares_keep_files_together_and_deal_out_cases():
    shares = samples.shares_of(["a.py::one", "a.py::two", *(f"a.py::cases[{at}]" for at in range(3 * samples.SHARES))])
    assert shares[0] == shares[1] and Counter(shares[2:]) == dict.fromkeys(range(samples.SHARES), 3)


@pytest.fixture
def run_tests(pytester, monkeypatch):
    def run(text, *arguments, name="tests/test_some.py"):
        (pytester.path / name).parent.mkdir(parents=True, exist_ok=True)
        (pytester.path / name).write_text(f"import pytest\nfrom samples import one_in\n{text}")
        pytester.makeini("[pytest]\nmarkers =\n long\n needs\n")
        monkeypatch.setenv("PYTEST_DISABLE_PLUGIN_AUTOLOAD", "1")
        return pytester.runpytest_inprocess("-p", "selection", "-p", "no:cacheprovider", "-W", "ignore", *arguments)

    return run


def test_a_promised_test_cannot_be_long(run_tests):
    name, _, function = min(PROMISED).partition("::")
    text = f"@pytest.mark.long\ndef {function}(): pass"
    result = run_tests(text, "-m", "not long", "--import-mode=importlib", name=name)
    assert result.ret == pytest.ExitCode.INTERRUPTED and "cannot be long" in result.stdout.str()


def test_a_mark_on_the_whole_test_cannot_cancel_its_sample(run_tests):
    result = run_tests("@pytest.mark.long\n@pytest.mark.parametrize('a', one_in(2, 'xy'))\ndef test_a(a): pass")
    assert result.ret == pytest.ExitCode.INTERRUPTED and "cancels its sample" in result.stdout.str()


def test_every_test_is_in_the_share_of_one_turn(run_tests, set_turn):
    text = "@pytest.mark.parametrize('a', range(10))\ndef test_a(a): pass\ndef test_b(): pass"
    passed = []
    for turn in range(samples.SHARES):
        set_turn(turn)
        passed += re.findall(r"(test_[ab]\S*) PASSED", run_tests(text, "--share", "-v").stdout.str())
    assert sorted(passed) == sorted([*(f"test_a[{at}]" for at in range(10)), "test_b"])


@pytest.mark.parametrize(("ci", "outcome"), [("", {"skipped": 1}), ("true", {"errors": 1})])
def test_a_missing_program_fails_in_ci_and_says_how_to_repeat_it(run_tests, monkeypatch, ci, outcome):
    monkeypatch.setenv("CI", ci)
    result = run_tests("@pytest.mark.needs('no-such-program')\ndef test_a(): pass")
    result.assert_outcomes(**outcome)
    assert (".venv/bin/pytest tests/test_some.py::test_a" in result.stdout.str()) == bool(ci)
