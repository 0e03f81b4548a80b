"""Tests that share a booted cluster do not affect each other, and can fail."""

TESTS = """
from pathlib import Path
from apart import booted

def boot():
    with Path("boots").open("a") as file:
        file.write("x")
    return []

def test_one():
    booted(boot).append(1)

def test_two(tmp_path):
    assert booted(boot) == [] and tmp_path.is_dir()

def test_three():
    assert booted(boot) == [1], "as it should"
"""


def test_each_test_gets_its_own_copy_of_one_boot(pytester, monkeypatch):
    monkeypatch.setenv("PYTEST_DISABLE_PLUGIN_AUTOLOAD", "1")
    pytester.makepyfile(TESTS)
    result = pytester.runpytest_inprocess("-p", "apart", "-W", "ignore")
    result.assert_outcomes(passed=2, failed=1)
    assert "as it should" in result.stdout.str() and (pytester.path / "boots").read_text() == "x"
