"""Measures how many random mutants the tests find; `make mutants-random` uses it.

The tests are collected once, and run once to learn their lines and CPU time. Each mutant then gets a forked process
that runs the tests which reach its statement, fastest first, until one fails or hangs; then a short run with random
faults. A survivor counts as missed unless `same_behaviour.toml` lists it.
"""

import argparse
import hashlib
import importlib
import json
import multiprocessing
import os
import sys
import time
import tomllib
from collections.abc import Callable, Iterator, Sequence
from dataclasses import replace
from itertools import groupby
from pathlib import Path
from typing import Any, NamedTuple

import coverage
import pytest
from _pytest.runner import runtestprotocol
from planting import Report, in_a_fork, limit_cpu, loaded_functions, replace_code, replace_module
from random_mutants import RandomMutant, draw

HERE = Path(__file__).resolve().parent
ROOT = HERE.parents[1]
PACKAGE = ROOT / "backend" / "orrery"
STORE_AND_LEASES = (
    "mvcc/keys", "mvcc/lease", "server/lease_service", "mvcc/store", "mvcc/ranges", "mvcc/state_machine", "mvcc/txn",
)
TARGETS = (
    *sorted(PACKAGE.glob("raft/*.py")),
    *(PACKAGE / "etcd" / f"{name}.py" for name in STORE_AND_LEASES),
    *sorted(PACKAGE.glob("client/*.py")),
)
ETCD_TESTS = ("cluster", "cluster_watch", "lease", "lease_time", "model", "mvcc", "store")
TESTS = (
    "tests/raft", "tests/client", "tests/apiserver/test_apiserver_elections.py",
    *(f"tests/etcd/test_etcd_{name}.py" for name in ETCD_TESTS),
)
CHAOS = {"raft": ("raft", 30), "etcd": ("etcd", 2), "client": ("api", 1)}  # by package: a profile, and its seeds
PYTEST = ("-qq", "--assert=plain", "--tb=no", "-s", "-m", "not long", "-o", "faulthandler_timeout=0")
CACHE = ROOT / "build" / "mutation"
SEED = 2  # of the figure in docs/benchmarks.md
IMPORT_LIMIT_S = 30
SEED_LIMIT_S = 10
_JOB: list[Any] = []  # in a worker: its function and all items


class KnownTest(NamedTuple):
    """A test without a mutant: its CPU time, and the lines that it runs, by file."""

    id: str
    cpu_s: float
    lines: dict[str, list[int]]


def each_in_parallel(work: Callable[[Any], Any], items: Sequence[Any], jobs: int) -> Iterator[Any]:
    """The results in order. The workers are forks, so that `work` and `items` need not be pickled."""
    with multiprocessing.get_context("fork").Pool(jobs, _JOB.extend, [(work, items)]) as pool:
        yield from pool.imap(_do_item, range(len(items)))


def _do_item(number: int) -> Any:
    work, items = _JOB
    return work(items[number])


def passes(items: Sequence[pytest.Item], at: int) -> bool:
    following = items[at + 1] if at + 1 < len(items) else None
    return not any(result.failed for result in runtestprotocol(items[at], log=False, nextitem=following))


def learn(items: Sequence[pytest.Item]) -> list[KnownTest]:
    """Run the tests of one file without a mutant, unless neither they nor the targets have changed since last time."""

    def work(report: Report) -> None:
        tracer = coverage.Coverage(data_file=None, config_file=False, include=[str(path) for path in TARGETS])
        for at, item in enumerate(items):
            begun_s = time.process_time()
            with tracer.collect():
                if not passes(items, at):
                    raise RuntimeError(f"{item.nodeid} fails without a mutant: fix it first")
            cpu_s, data = time.process_time() - begun_s, tracer.get_data()
            report((item.nodeid, cpu_s, {file: lines for file in data.measured_files() if (lines := data.lines(file))}))
            data.erase()

    content = b"".join(path.read_bytes() for path in (items[0].path, *TARGETS))
    cached = CACHE / f"{hashlib.sha256(content + bytes(ROOT)).hexdigest()}.json"
    if not cached.exists():
        CACHE.mkdir(parents=True, exist_ok=True)
        cached.write_text(json.dumps(in_a_fork(work)[0]))
    return [KnownTest(*row) for row in json.loads(cached.read_text())]


def tests_for(mutant: RandomMutant, known: Sequence[KnownTest], most_s: float) -> list[KnownTest]:
    """The fastest tests that reach the mutant. For code that runs on import, those of its own package."""
    file = str(mutant.path)
    if mutant.function_line:
        reaching = [test for test in known if any(line in mutant.lines for line in test.lines.get(file, ()))]
    else:
        reaching = [test for test in known if test.id.startswith(f"tests/{mutant.path.parent.name}/")]
    chosen = []
    for test in sorted(reaching, key=lambda test: (file not in test.lines, test.cpu_s)):
        most_s -= test.cpu_s
        if most_s < 0 and chosen:
            break
        chosen.append(test)
    return chosen


class Trial:
    """Tries one mutant in a forked process. It reports each step before it begins, and "" if all have passed."""

    def __init__(self, mutant: RandomMutant, tests: Sequence[KnownTest], report: Report) -> None:
        self.mutant, self.tests, self.report = mutant, tests, report
        self.passed = False

    def pytest_runtestloop(self, session: pytest.Session) -> bool:
        if session.testsfailed:
            return True  # an import has failed
        by_id = {item.nodeid: item for item in session.items}
        items = [by_id[test.id] for test in self.tests]
        for at, test in enumerate(self.tests):
            self.report(test.id)
            limit_cpu(2 + 3 * test.cpu_s)
            if not passes(items, at):
                return True
        self.passed = True
        return True

    def after_importing_again(self) -> None:
        self.report("importing")
        limit_cpu(IMPORT_LIMIT_S)
        replace_module(self.mutant, (PACKAGE, ROOT / "tests"))
        files = dict.fromkeys(test.id.partition("::")[0] for test in self.tests)
        pytest.main([*PYTEST, *files], plugins=[self])

    def chaos(self) -> None:
        profile, seeds = CHAOS[self.mutant.path.parent.name]
        for seed in range(seeds):
            self.report(f"orrery chaos --profile {profile} --first {seed}")
            limit_cpu(SEED_LIMIT_S)
            try:
                if importlib.import_module(f"orrery.simtest.{profile}.profile").run(seed).broken:
                    return
            except Exception:
                return
        self.report("")


class Measurement:
    """A plugin that takes over from pytest once the tests are collected."""

    def __init__(self, options: argparse.Namespace) -> None:
        self.options = options

    def pytest_runtestloop(self, session: pytest.Session) -> bool:
        if session.testsfailed:
            return True
        for profile, _ in CHAOS.values():
            importlib.import_module(f"orrery.simtest.{profile}.profile")
        files = [list(items) for _, items in groupby(session.items, lambda item: item.path)]
        self.known = [test for tests in each_in_parallel(learn, files, self.options.jobs) for test in tests]
        self.session, self.functions = session, loaded_functions()
        mutants = draw(TARGETS, self.options.seed, self.options.count)
        mutants = [mutant for mutant in mutants if self.options.only in mutant.name]
        self.check_for_false_alarms(mutants)
        same = tomllib.loads((HERE / "same_behaviour.toml").read_text())
        found = harmless = 0
        for mutant, finder in zip(mutants, each_in_parallel(self.finder, mutants, self.options.jobs), strict=True):
            found += bool(finder)
            harmless += not finder and mutant.name in same
            verdict = f"found by {finder}" if finder else "same behaviour" if mutant.name in same else "MISSED"
            print(f"{mutant.name}\n    line {mutant.line} was: {mutant.before}\n    {verdict}", flush=True)
        changing = len(mutants) - harmless
        print(f"\nSeed {self.options.seed}: {len(mutants)} mutants; {harmless} behave the same (model-labelled).")
        print(f"The tests find {found} of the other {changing}: {found / max(changing, 1):.0%}.")
        return True

    def check_for_false_alarms(self, mutants: Sequence[RandomMutant]) -> None:
        """Unchanged code must survive, in each package and with both ways of planting."""
        kinds = {(each.path.parent, each.function_line > 0): each for each in mutants}
        unchanged = [replace(each, source=each.path.read_text()) for each in kinds.values()]
        for finder in filter(None, each_in_parallel(self.finder, unchanged, self.options.jobs)):
            pytest.exit(f"{finder} fails without a mutant: fix it first", returncode=1)

    def finder(self, mutant: RandomMutant) -> str:
        """What finds the mutant; "" if nothing does."""
        tests = tests_for(mutant, self.known, self.options.seconds)
        function = self.functions.get((str(mutant.path), mutant.function_line))

        def work(report: Report) -> None:
            trial = Trial(mutant, tests, report)
            if function is not None:
                replace_code(function, mutant)
                trial.pytest_runtestloop(self.session)
            else:
                trial.after_importing_again()
            if trial.passed:
                trial.chaos()

        steps, hung = in_a_fork(work)
        return f"{steps[-1]}, which hangs" if hung else steps[-1]


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--seed", type=int, default=SEED, help="chooses the sample")
    parser.add_argument("--count", type=int, default=100, help="the size of the sample")
    parser.add_argument("--seconds", type=float, default=6, help="the most CPU time of the tests for one mutant")
    parser.add_argument("--only", default="", help="try only the mutants of the sample whose names contain this")
    parser.add_argument("--jobs", type=int, default=os.cpu_count(), help="how many mutants are tried at a time")
    options = parser.parse_args()
    return pytest.main([*PYTEST, *(str(ROOT / name) for name in TESTS)], plugins=[Measurement(options)])


if __name__ == "__main__":
    sys.exit(main())
