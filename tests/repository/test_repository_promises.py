"""Every promise of the README has a test in the first two tiers, and the long tests all come round."""

import ast
import re
from collections import Counter

import pytest
import samples
from manual import ROOT, prose
from selection import MAIN_JOB, PROMISED, PROMISES, SHARES, shares_of

from orrery.teaching.exercises.library import exercise_names
from orrery.teaching.lessons.library import BUILT_IN
from orrery.teaching.scenes import SCENES

LINK = re.compile(r"!?\[([^]]*)\]\([^)]+\)")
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


@pytest.mark.parametrize("name", sorted(PROMISED))
def test_a_promised_test_exists(name):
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


def test_a_sample_is_always_the_same():
    assert [each for each in samples.one_in(5, range(12)) if isinstance(each, int)] == [0, 5, 10]


def test_shares_keep_files_together_and_deal_out_cases():
    shares = shares_of(["a.py::one", "a.py::two", *(f"a.py::cases[{at}]" for at in range(3 * SHARES))])
    assert shares[0] == shares[1] and Counter(shares[2:]) == dict.fromkeys(range(SHARES), 3)


@pytest.fixture
def run_tests(pytester, monkeypatch):
    def run(text, *arguments, name="tests/test_some.py"):
        (pytester.path / name).parent.mkdir(parents=True, exist_ok=True)
        (pytester.path / name).write_text(f"import pytest\nfrom samples import one_in\n{text}")
        pytester.makeini("[pytest]\nmarkers =\n long\n integration\n needs\n")
        monkeypatch.setenv("PYTEST_DISABLE_PLUGIN_AUTOLOAD", "1")
        return pytester.runpytest_inprocess("-pselection", "-psummary", "-pno:cacheprovider", "-Wignore", *arguments)

    return run


def test_a_promised_test_cannot_be_long(run_tests):
    name, _, function = min(PROMISED).partition("::")
    text = f"@pytest.mark.long\ndef {function}(): pass"
    result = run_tests(text, "-m", "not long", "--import-mode=importlib", name=name)
    assert result.ret == pytest.ExitCode.INTERRUPTED and "cannot be long" in result.stdout.str()


def test_the_first_tier_keeps_the_main_job_and_needs_no_program(run_tests):
    name, _, function = min(MAIN_JOB).partition("::")
    result = run_tests(f"@pytest.mark.integration\ndef {function}(): pass", "--import-mode=importlib", name=name)
    assert result.ret == pytest.ExitCode.INTERRUPTED and "belongs in `make test`" in result.stdout.str()
    result = run_tests("@pytest.mark.needs('sh')\ndef test_a(): pass", "tests/test_some.py")
    assert result.ret == pytest.ExitCode.INTERRUPTED and "mark it as `integration`" in result.stdout.str()


def test_a_test_that_is_named_runs_whatever_its_tier(run_tests, monkeypatch):
    monkeypatch.setenv("PYTEST_ADDOPTS", "-m 'not long'")
    text = "@pytest.mark.long\ndef test_a(): pass"
    unnamed = run_tests(text)
    unnamed.assert_outcomes(deselected=1)
    assert "Tests that this run leaves out: 1 of `make test-long`." in unnamed.stdout.str()
    run_tests(text, "tests/test_some.py::test_a").assert_outcomes(passed=1)


def test_a_wrong_path_is_named_and_a_share_says_which_it_is(run_tests):
    assert "there is no file or folder tests/rafft" in run_tests("", "tests/rafft").stderr.str()
    assert f"This is share 2 of {SHARES}." in run_tests("", f"--share={SHARES + 2}").stdout.str()


def test_a_mark_on_the_whole_test_cannot_cancel_its_sample(run_tests):
    result = run_tests("@pytest.mark.long\n@pytest.mark.parametrize('a', one_in(2, 'xy'))\ndef test_a(a): pass")
    assert result.ret == pytest.ExitCode.INTERRUPTED and "cancels its sample" in result.stdout.str()


def test_a_share_leaves_out_only_long_tests(run_tests):
    text = f"@pytest.mark.long\n@pytest.mark.parametrize('a', range({SHARES}))\ndef test_a(a): pass\ndef test_b(): pass"
    for share in (1, 2):
        run_tests(text, f"--share={share}").assert_outcomes(passed=2, deselected=SHARES - 1)


def test_every_long_test_is_in_exactly_one_share(run_tests):
    text = "@pytest.mark.parametrize('a', range(10))\ndef test_a(a): pass\ndef test_b(): pass\n"
    text += "pytestmark = pytest.mark.long"
    passed = []
    for share in range(7, 7 + SHARES):
        passed += re.findall(r"(test_[ab]\S*) PASSED", run_tests(text, f"--share={share}", "-v").stdout.str())
    assert sorted(passed) == sorted([*(f"test_a[{at}]" for at in range(10)), "test_b"])


@pytest.mark.parametrize(("ci", "outcome"), [("", {"skipped": 1}), ("true", {"errors": 1})])
def test_a_missing_program_fails_in_ci_and_says_how_to_repeat_it(run_tests, monkeypatch, ci, outcome):
    monkeypatch.setenv("CI", ci)
    result = run_tests("@pytest.mark.integration\n@pytest.mark.needs('no-such-program')\ndef test_a(): pass")
    result.assert_outcomes(**outcome)
    assert (".venv/bin/pytest tests/test_some.py::test_a" in result.stdout.str()) == bool(ci)
