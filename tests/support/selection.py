"""A pytest plugin for the tiers: it checks the paths and marks, and picks a share of the long tests."""

import tomllib
import zlib
from collections import Counter
from collections.abc import Generator, Iterable
from pathlib import Path
from typing import Any

import pytest
from programs import program

PROMISES = tomllib.loads((Path(__file__).parents[1] / "promises.toml").read_text(encoding="utf-8"))
PROMISED = {f"tests/{name}" for table in PROMISES.values() for names in table.values() for name in names}
MAIN_JOB = {f"tests/{name}" for names in PROMISES["main-job"].values() for name in names}
SHARES = 60


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addoption("--share", type=int, help=f"only one of the {SHARES} shares of the long tests; numbers wrap")


def pytest_configure(config: pytest.Config) -> None:
    """Naming a test with `::` runs it even if it belongs to another tier."""
    for path in (each.partition("::")[0] for each in config.args):
        if not (config.invocation_params.dir / path).exists():  # xdist would only say that no tests ran
            raise pytest.UsageError(f"there is no file or folder {path}")
    if config.args and all("::" in each for each in config.args) and "-m" not in config.invocation_params.args:
        config.option.markexpr = ""


def mistake_in_marks(item: pytest.Item) -> str:
    names, marks = {item.nodeid, item.nodeid.partition("[")[0]}, list(item.iter_markers("long"))
    is_integration = item.get_closest_marker("integration") is not None
    if names & PROMISED and not all(mark.kwargs.get("is_sample") for mark in marks):
        return f"{item.nodeid} tests a promise (tests/promises.toml), so it cannot be long: make it faster"
    if names & MAIN_JOB and is_integration:
        return f"{item.nodeid} tests the main job (tests/promises.toml), so it belongs in `make test`"
    if item.get_closest_marker("needs") and not (marks or is_integration):
        return f"{item.nodeid} needs a program that `make test` does not install: mark it as `integration`"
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


def shares_of(ids: Iterable[str]) -> list[int]:
    """The share of each test. The cases of a function are dealt out; other tests stay with their file's fixtures."""
    cases = Counter[str]()
    shares = []
    for name, has_cases, _ in (each.partition("[") for each in ids):
        cases[name] += bool(has_cases)
        group = name if has_cases else name.partition("::")[0]
        shares.append((zlib.crc32(group.encode()) + cases[name]) % SHARES)
    return shares


@pytest.hookimpl(trylast=True)
def pytest_collection_modifyitems(config: pytest.Config, items: list[pytest.Item]) -> None:
    if (wanted := config.getoption("--share")) is not None:
        long = [item for item in items if item.get_closest_marker("long")]
        dealt = zip(long, shares_of(item.nodeid for item in long), strict=True)
        left_out = dict.fromkeys(item for item, share in dealt if share != wanted % SHARES)
        config.hook.pytest_deselected(items=[*left_out])
        items[:] = [item for item in items if item not in left_out]


def pytest_runtest_setup(item: pytest.Item) -> None:
    for mark in item.iter_markers("needs"):
        for name in mark.args:
            program(name)
