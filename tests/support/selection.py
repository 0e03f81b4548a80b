"""A pytest plugin for the tiers: it checks the paths and marks, and marks the tests that tests/weekly.toml names."""

import tomllib
from collections.abc import Generator, Sequence
from pathlib import Path
from typing import Any

import pytest
from programs import program


def _read(name: str) -> dict[str, Any]:
    return tomllib.loads((Path(__file__).parents[1] / name).read_text(encoding="utf-8"))


PROMISES = _read("promises.toml")
PROMISED = {f"tests/{name}" for table in PROMISES.values() for names in table.values() for name in names}
MAIN_JOB = {f"tests/{name}" for names in PROMISES["main-job"].values() for name in names}
# The weekly tests, each with "all" or the ids of its weekly cases.
WEEKLY = {f"tests/{name}": cases for table in _read("weekly.toml").values() for name, cases in table.items()}


def pytest_configure(config: pytest.Config) -> None:
    """Naming a test with `::` runs it even if it belongs to another tier."""
    for path in (each.partition("::")[0] for each in config.args):
        if not (config.invocation_params.dir / path).exists():  # xdist would only say that no tests ran
            raise pytest.UsageError(f"there is no file or folder {path}")
    if config.args and all("::" in each for each in config.args) and "-m" not in config.invocation_params.args:
        config.option.markexpr = ""


@pytest.hookimpl(wrapper=True)
def pytest_pycollect_makeitem(collector: pytest.Collector) -> Generator[None, Any, Any]:
    made = yield
    cases = [each for each in made if isinstance(each, pytest.Item)] if isinstance(made, list) else []
    if cases and _function_of(cases[0]) in WEEKLY:
        _mark_weekly(cases, collector)
    if mistake := next(filter(None, map(_mistake_in_marks, cases)), ""):
        raise collector.CollectError(mistake)
    return made


def pytest_runtest_setup(item: pytest.Item) -> None:
    for mark in item.iter_markers("needs"):
        for name in mark.args:
            program(name)


def _function_of(item: pytest.Item) -> str:
    return item.nodeid.partition("[")[0]


def _mark_weekly(cases: Sequence[pytest.Item], collector: pytest.Collector) -> None:
    """Mark the cases of one function that the list names."""
    function, existing = _function_of(cases[0]), {each.nodeid for each in cases}
    named = existing if WEEKLY[function] == "all" else {f"{function}[{case}]" for case in WEEKLY[function]}
    if unknown := named - existing:
        raise collector.CollectError(f"tests/weekly.toml names {min(unknown)}, which does not exist")
    if named & PROMISED or (function in PROMISED and named == existing):
        raise collector.CollectError(
            f"{function} tests a promise (tests/promises.toml), so it cannot be weekly: make it faster"
        )
    for each in cases:
        if each.nodeid in named:
            each.add_marker("weekly")


def _mistake_in_marks(item: pytest.Item) -> str:
    function = _function_of(item)
    is_integration, is_weekly = (item.get_closest_marker(name) is not None for name in ("integration", "weekly"))
    if is_weekly and function not in WEEKLY:
        return f"{item.nodeid} has the mark `weekly`: remove it, and name the test in tests/weekly.toml"
    if is_weekly and not is_integration:
        return f"{item.nodeid} is in tests/weekly.toml, so `make test` must not run it: mark it as `integration`"
    if {item.nodeid, function} & MAIN_JOB and is_integration:
        return f"{item.nodeid} tests the main job (tests/promises.toml), so it belongs in `make test`"
    if item.get_closest_marker("needs") and not is_integration:
        return f"{item.nodeid} needs a program that `make test` does not install: mark it as `integration`"
    return ""
