"""Every promise of the README has a test that CI runs, and each test that CI leaves out is named."""

import ast
import re

import pytest
from manual import ROOT, prose
from selection import MAIN_JOB, PROMISED, PROMISES, WEEKLY

from orrery.teaching.exercises.library import exercise_names
from orrery.teaching.lessons.library import BUILT_IN
from orrery.teaching.scenes import SCENES

LINK = re.compile(r"!?\[([^]]*)\]\([^)]+\)")
CASES = "@pytest.mark.integration\n@pytest.mark.parametrize('a', 'xyz')\ndef test_a(a): pass"
NO_PROMISES = ("Apache License 2.0.",)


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


@pytest.mark.parametrize("name", sorted({*PROMISED, *WEEKLY}))
def test_a_promised_or_weekly_test_exists(name):
    path, _, function = name.partition("[")[0].partition("::")
    assert function in [getattr(node, "name", "") for node in ast.parse((ROOT / path).read_text(encoding="utf-8")).body]


def test_there_are_as_many_lessons_exercises_and_scenes_as_promised():
    assert len(BUILT_IN) == 3 and len(exercise_names()) > 30 and len(SCENES) > 90


def test_the_readmes_figures_are_those_of_the_benchmarks():
    measured = re.findall(r"\d[\d.,]*\d|\d", (ROOT / "docs" / "benchmarks.md").read_text(encoding="utf-8"))
    about_speed = re.compile("frames a second|as fast as|with real time|viewers can watch")
    told = " ".join(filter(about_speed.search, sentences()))
    figures = re.findall(r"\d[\d.,]*\d|\d", told)
    assert len(figures) >= 6 and [each for each in figures if each not in measured] == []


@pytest.fixture
def run_tests(pytester, monkeypatch):
    def run(text, *arguments, name="tests/test_some.py", weekly=()):
        for function, cases in dict(weekly).items():
            monkeypatch.setitem(WEEKLY, f"{name}::{function}", cases)
        (pytester.path / name).parent.mkdir(parents=True, exist_ok=True)
        (pytester.path / name).write_text(f"import pytest\n{text}")
        pytester.makeini("[pytest]\nmarkers =\n weekly\n integration\n needs\n")
        monkeypatch.setenv("PYTEST_DISABLE_PLUGIN_AUTOLOAD", "1")
        return pytester.runpytest_inprocess("-pselection", "-psummary", "-pno:cacheprovider", "-Wignore", *arguments)

    return run


def test_a_promised_test_keeps_at_least_one_case_in_ci(run_tests):
    name, _, function = min(PROMISED).partition("::")
    text = CASES.replace("test_a", function)
    for cases in ("all", ["x", "y", "z"]):
        result = run_tests(text, "--import-mode=importlib", name=name, weekly={function: cases})
        assert result.ret == pytest.ExitCode.INTERRUPTED and "cannot be weekly" in result.stdout.str()
    result = run_tests(text, "--import-mode=importlib", "-m", "not weekly", name=name, weekly={function: ["x", "z"]})
    result.assert_outcomes(passed=1, deselected=2)


@pytest.mark.parametrize(
    ("text", "weekly", "said"),
    [
        (CASES, {"test_a": ["w"]}, "names tests/test_some.py::test_a[w], which does not exist"),
        ("def test_a(): pass", {"test_a": "all"}, "mark it as `integration`"),
        (f"@pytest.mark.weekly\n{CASES}", {}, "name the test in tests/weekly.toml"),
    ],
)
def test_only_the_list_makes_a_test_weekly(run_tests, text, weekly, said):
    result = run_tests(text, weekly=weekly)
    assert result.ret == pytest.ExitCode.INTERRUPTED and said in result.stdout.str()


def test_the_first_tier_keeps_the_main_job_and_needs_no_program(run_tests):
    name, _, function = min(MAIN_JOB).partition("::")
    result = run_tests(f"@pytest.mark.integration\ndef {function}(): pass", "--import-mode=importlib", name=name)
    assert result.ret == pytest.ExitCode.INTERRUPTED and "belongs in `make test`" in result.stdout.str()
    result = run_tests("@pytest.mark.needs('sh')\ndef test_a(): pass", "tests/test_some.py")
    assert result.ret == pytest.ExitCode.INTERRUPTED and "mark it as `integration`" in result.stdout.str()


def test_a_test_that_is_named_runs_whatever_its_tier(run_tests, monkeypatch):
    monkeypatch.setenv("PYTEST_ADDOPTS", "-m 'not integration'")
    unnamed = run_tests(CASES, weekly={"test_a": ["y", "z"]})
    unnamed.assert_outcomes(deselected=3)
    assert "leaves out: 1 of `make test-integration`, 2 of `make test-weekly`." in unnamed.stdout.str()
    run_tests(CASES, "tests/test_some.py::test_a").assert_outcomes(passed=3)


def test_a_failure_is_named_before_the_run_ends(run_tests):
    text = "def test_a(): assert 1 == 2\ndef test_b(): pytest.exit('cut off')"
    printed_at_once = run_tests(text).stdout.str().partition("= FAILURES =")[0]
    assert "tests/test_some.py::test_a has failed: " in printed_at_once and "1 == 2" in printed_at_once


def test_a_wrong_path_is_named(run_tests):
    assert "there is no file or folder tests/rafft" in run_tests("", "tests/rafft").stderr.str()


@pytest.mark.parametrize(("ci", "outcome"), [("", {"skipped": 1}), ("true", {"errors": 1})])
def test_a_missing_program_fails_in_ci_and_says_how_to_repeat_it(run_tests, monkeypatch, ci, outcome):
    monkeypatch.setenv("CI", ci)
    result = run_tests("@pytest.mark.integration\n@pytest.mark.needs('no-such-program')\ndef test_a(): pass")
    result.assert_outcomes(**outcome)
    assert (".venv/bin/pytest tests/test_some.py::test_a" in result.stdout.str()) == bool(ci)
