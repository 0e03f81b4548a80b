"""A pytest plugin: chooses the tests of a share, keeps the README's promises in `make test`, and tells how to repeat a
failure."""

import shlex
import tomllib
from collections.abc import Generator, Iterator
from pathlib import Path
from typing import Any

import pytest
from programs import program
from samples import SHARES, shares_of, turn

PROMISES = tomllib.loads((Path(__file__).parents[1] / "promises.toml").read_text(encoding="utf-8"))
PROMISED = {f"tests/{name}" for table in PROMISES.values() for names in table.values() for name in names}
MOST_NAMED = 30  # failures


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addoption("--share", action="store_true", help=f"only this commit's share, one of {SHARES}")


def is_promised(item: pytest.Item) -> bool:
    return item.nodeid in PROMISED or item.nodeid.partition("[")[0] in PROMISED


def mistake_in_marks(item: pytest.Item) -> str:
    marks = list(item.iter_markers("long"))
    is_sample = [mark.kwargs.get("is_sample", False) for mark in marks]
    if is_promised(item) and not all(is_sample):
        return f"{item.nodeid} tests a promise (tests/promises.toml), so it cannot be long: make it faster"
    of_the_case = sum(mark.name == "long" for mark in item.callspec.marks) if hasattr(item, "callspec") else 0
    if 0 < of_the_case < len(marks):
        return f"{item.nodeid}: the mark `long` on the whole test cancels its sample"
    return ""


@pytest.hookimpl(wrapper=True)
def pytest_pycollect_makeitem(collector: pytest.Collector) -> Generator[None, Any, Any]:
    made = yield
    items = [each for each in made if isinstance(each, pytest.Item)] if isinstance(made, list) else []
    if mistake := next(filter(None, map(mistake_in_marks, items)), ""):
        raise collector.CollectError(mistake)
    return made


@pytest.hookimpl(tryfirst=True)
def pytest_collection_modifyitems(config: pytest.Config, items: list[pytest.Item]) -> None:
    """Before `-m` leaves tests out, so that a test's share does not depend on this turn's samples."""
    if config.getoption("--share"):
        shares = shares_of(item.nodeid for item in items)
        items[:] = [item for item, share in zip(items, shares, strict=True) if share == turn() % SHARES]


def pytest_runtest_setup(item: pytest.Item) -> None:
    for mark in item.iter_markers("needs"):
        for name in mark.args:
            program(name)


def pytest_terminal_summary(terminalreporter: pytest.TerminalReporter, config: pytest.Config) -> None:
    if failed := list(dict.fromkeys(_failed(terminalreporter))):
        site = " --site" * config.getoption("--site", default=False)
        terminalreporter.section("to repeat")
        for name in failed[:MOST_NAMED]:
            terminalreporter.line(f".venv/bin/pytest {shlex.quote(name)}{site}")
        terminalreporter.line(f"With the same other tests: ORRERY_TURN={turn()} before the same command.")


def _failed(reporter: pytest.TerminalReporter) -> Iterator[str]:
    return (report.nodeid for kind in ("failed", "error") for report in reporter.stats.get(kind, ()))
