"""A pytest plugin for the lines around a run: what it has left out, and how to repeat a failure."""

import shlex
from collections import Counter
from collections.abc import Iterator, Sequence
from typing import Any

import pytest

MOST_NAMED = 30  # failures
LONGEST_CAUSE = 1000  # characters
COMMANDS = {"weekly": "make test-weekly", "integration": "make test-integration"}  # by mark
BEGINNING = "The test processes (pytest calls them nodes) first collect the tests. Then each dot is a passed test."
LEFT_OUT = pytest.StashKey[Counter[str]]()  # how many tests, by the command that runs them


@pytest.hookimpl(tryfirst=True)
def pytest_sessionstart(session: pytest.Session) -> None:
    config = session.config
    config.stash[LEFT_OUT] = Counter()
    if getattr(config.option, "numprocesses", None):
        config.get_terminal_writer().line(BEGINNING)
    if config.pluginmanager.has_plugin("terminalreporter") and not hasattr(config, "workerinput"):
        config.pluginmanager.register(NamesFailures(config))


class NamesFailures:
    """Names each failure at once, so that a run that is cut off has told them too."""

    def __init__(self, config: pytest.Config) -> None:
        self._config = config

    def pytest_runtest_logreport(self, report: pytest.TestReport) -> None:
        if report.failed:
            cause = getattr(report.longrepr, "reprcrash", report.longrepr)
            self._config.get_terminal_writer().line(f"\n{report.nodeid} has failed: {str(cause)[:LONGEST_CAUSE]}")


def pytest_deselected(items: Sequence[pytest.Item]) -> None:
    for item in items:
        command = next((named for mark, named in COMMANDS.items() if item.get_closest_marker(mark)), "make test")
        item.config.stash[LEFT_OUT][command] += 1


def pytest_sessionfinish(session: pytest.Session) -> None:
    """With xdist only the workers collect."""
    getattr(session.config, "workeroutput", {})["left_out"] = dict(session.config.stash[LEFT_OUT])


@pytest.hookimpl(optionalhook=True)
def pytest_testnodedown(node: Any) -> None:
    node.config.stash[LEFT_OUT] |= Counter(getattr(node, "workeroutput", {}).get("left_out", {}))


def pytest_terminal_summary(terminalreporter: pytest.TerminalReporter, config: pytest.Config) -> None:
    for report in terminalreporter.stats.get("passed", ()):
        for name, line in report.user_properties:
            if name == "summary":
                terminalreporter.line(line)
    if left_out := [f"{count:,} of `{command}`" for command, count in sorted(config.stash[LEFT_OUT].items())]:
        terminalreporter.line(f"Tests that this run leaves out: {', '.join(left_out)}.")
    if failed := list(dict.fromkeys(_failed(terminalreporter))):
        terminalreporter.section("to repeat")
        for name in failed[:MOST_NAMED]:
            terminalreporter.line(f".venv/bin/pytest {shlex.quote(name)}")


def _failed(reporter: pytest.TerminalReporter) -> Iterator[str]:
    return (report.nodeid for kind in ("failed", "error") for report in reporter.stats.get(kind, ()))
