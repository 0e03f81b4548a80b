"""Measures how many random mutants the tests find; `make mutants-random` uses it.

The tests are collected once, and run once to learn their statements and CPU time. Each mutant then gets a forked
process that runs tests which reach its statement, until one fails or hangs; then a short run with random faults, if its
group has one. A test that fails without the mutant too does not count. A survivor counts as missed unless
`same_behaviour.toml` lists it.
"""

import argparse
import importlib
import json
import multiprocessing
import sys
import tomllib
from collections.abc import Callable, Iterator, Sequence
from dataclasses import replace
from itertools import groupby
from pathlib import Path
from typing import Any

import pytest
from groups import CACHE, GROUPS, PACKAGE, ROOT
from planting import Report, in_a_fork, limit_cpu, loaded_functions, replace_code, replace_module
from random_mutants import RandomMutant, draw
from reach import Chooser, KnownTest, Probes, learn, run_test

from orrery.runner.process.cores import usable_cores

SAME_BEHAVIOUR = Path(__file__).with_name("same_behaviour.toml")
PYTEST = ("-qq", "--assert=plain", "--tb=no", "-s", "-o", "faulthandler_timeout=0", "-m", "not weekly")  # as in CI
IMPORT_LIMIT_S = 30
SEED_LIMIT_S = 10
HANGS = ", which hangs"
_JOB: list[Any] = []  # in a worker: its function and all items


def each_in_parallel(work: Callable[[Any], Any], items: Sequence[Any], jobs: int) -> Iterator[Any]:
    """The results in order. The workers are forks, so that `work` and `items` need not be pickled."""
    with multiprocessing.get_context("fork").Pool(jobs, _JOB.extend, [(work, items)]) as pool:
        yield from pool.imap(_do_item, range(len(items)))


def _do_item(number: int) -> Any:
    work, items = _JOB
    return work(items[number])


class Trial:
    """Runs tests in a forked process. It reports each step before it begins, and "" if all have passed."""

    def __init__(self, tests: Sequence[KnownTest], report: Report) -> None:
        self.tests, self.report = tests, report
        self.passed = False

    def pytest_runtestloop(self, session: pytest.Session) -> bool:
        if session.testsfailed:
            return True  # an import has failed
        by_id = {item.nodeid: item for item in session.items}
        items = [by_id[test.id] for test in self.tests if test.id in by_id]  # an id can contain a changed constant
        times_s = {test.id: test.cpu_s + test.shared_s for test in self.tests}
        for at, item in enumerate(items):
            self.report(item.nodeid)
            limit_cpu(2 + 3 * times_s[item.nodeid])
            if not run_test(items, at):
                return True
        self.passed = True
        return True

    def after_importing_again(self, mutant: RandomMutant) -> None:
        self.report("importing")
        limit_cpu(IMPORT_LIMIT_S)
        replace_module(mutant, (PACKAGE, ROOT / "tests"))
        pytest.main([*PYTEST, *dict.fromkeys(str(ROOT / test.file) for test in self.tests)], plugins=[self])

    def chaos(self, profile: str, seeds: int) -> None:
        for seed in range(seeds):
            self.report(f"orrery chaos --profile {profile} --first {seed}")
            limit_cpu(SEED_LIMIT_S)
            try:
                if importlib.import_module(f"orrery.chaos.{profile}.profile").run(seed).broken:
                    return
            except Exception:
                return
        self.report("")


class Measurement:
    """A plugin that takes over from pytest once the tests are collected."""

    def __init__(self, options: argparse.Namespace, probes: Probes) -> None:
        self.options, self.probes, self.group = options, probes, GROUPS[options.group]
        self.seed = self.group.seed if options.seed is None else options.seed

    def pytest_runtestloop(self, session: pytest.Session) -> bool:
        if session.testsfailed:
            return True
        for profile, _ in self.group.chaos.values():
            importlib.import_module(f"orrery.chaos.{profile}.profile")
        self.session, self.functions = session, loaded_functions()
        files = [list(items) for _, items in groupby(session.items, lambda item: item.path)]
        learnt = each_in_parallel(lambda items: learn(items, self.probes), files, self.options.jobs)
        self.chooser = Chooser(self.probes.statements, [test for tests in learnt for test in tests])
        if self.options.unreached:
            self.print_unreached()
        else:
            self.try_sample()
        return True

    def print_unreached(self) -> None:
        unreached = self.chooser.unreached()
        for each in sorted(unreached, key=lambda each: (each.path, each.lines.start)):
            if self.options.only in str(each.path):
                print(f"{each.path.relative_to(PACKAGE)}:{each.lines.start}: {each.text}")
        print(f"\nNo test reaches {len(unreached)} of {len(self.probes.statements)} statements.")

    def try_sample(self) -> None:
        sample = draw(self.group.targets, self.seed, self.options.count, CACHE)
        sample = [mutant for mutant in sample if self.options.only in mutant.name]
        results = CACHE / f"found-{self.options.group}-{self.seed}.json"
        earlier = json.loads(results.read_text()) if results.exists() else {}
        mutants = [each for each in sample if not (self.options.missed and earlier.get(f"{each.name} {each.line}"))]
        self.check_for_false_alarms(mutants)
        same = tomllib.loads(SAME_BEHAVIOUR.read_text())
        found, harmless = len(sample) - len(mutants), 0
        for mutant, finder in zip(mutants, each_in_parallel(self.finder, mutants, self.options.jobs), strict=True):
            found += bool(finder)
            harmless += not finder and mutant.name in same
            verdict = f"found by {finder}" if finder else "same behaviour" if mutant.name in same else "MISSED"
            print(f"{mutant.name}\n    line {mutant.line} was: {mutant.before}\n    {verdict}", flush=True)
            earlier[f"{mutant.name} {mutant.line}"] = finder
            results.write_text(json.dumps(earlier))
        changing = len(sample) - harmless
        print(f"\nSeed {self.seed}: {len(sample)} mutants; {harmless} behave the same (model-labelled).")
        if len(mutants) < len(sample):
            print(f"{len(sample) - len(mutants)} were found in an earlier run, and not tried again.")
        print(f"The tests find {found} of the other {changing}: {found / max(changing, 1):.0%}.")

    def check_for_false_alarms(self, mutants: Sequence[RandomMutant]) -> None:
        """Unchanged code must survive, with both ways of planting and in each run with random faults."""
        kinds = {(self.group.chaos.get(each.path.parent.name), each.function_line > 0): each for each in mutants}
        unchanged = [replace(each, source=each.path.read_text()) for each in kinds.values()]
        for finder in filter(None, each_in_parallel(self.finder, unchanged, self.options.jobs)):
            pytest.exit(f"{finder} fails without a mutant: fix it first", returncode=1)

    def finder(self, mutant: RandomMutant) -> str:
        """What finds the mutant; "" if nothing does."""
        tests = self.chooser.choose(mutant, self.options.seconds)
        while True:
            finder = self.first_failure(tests, mutant)
            failed = next((test for test in tests if test.id == finder.removesuffix(HANGS)), None)
            if failed is None:
                return finder
            up_to_it = [test for test in tests[: tests.index(failed) + 1] if test.file == failed.file]
            if not self.first_failure(up_to_it if failed.shared_s else [failed], None):
                return finder
            tests.remove(failed)  # it depends on a test that was not chosen

    def first_failure(self, tests: Sequence[KnownTest], mutant: RandomMutant | None) -> str:
        def work(report: Report) -> None:
            trial = Trial(tests, report)
            if mutant is None:
                trial.pytest_runtestloop(self.session)
            elif function := self.functions.get((str(mutant.path), mutant.function_line)):
                replace_code(function, mutant)
                trial.pytest_runtestloop(self.session)
            elif tests:
                trial.after_importing_again(mutant)
            if trial.passed or not tests:
                trial.chaos(*self.group.chaos.get(mutant.path.parent.name if mutant else "", ("", 0)))

        steps, hung = in_a_fork(work)
        return steps[-1] + HANGS * hung


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument(
        "--group", choices=GROUPS, default="etcd",
        help="etcd: Raft, etcd's store and the API client; controllers: the controllers and the kubelet",
    )
    parser.add_argument("--seed", type=int, help="of the sample; the default is in docs/contributing/find-bugs.md")
    parser.add_argument("--count", type=int, default=100, help="the size of the sample")
    parser.add_argument("--seconds", type=float, default=6, help="the most CPU time of the tests for one mutant")
    parser.add_argument("--only", default="", help="try only the mutants of the sample whose names contain this")
    parser.add_argument("--missed", action="store_true", help="try only the mutants that the last run did not find")
    parser.add_argument("--unreached", action="store_true", help="only list the statements that no test reaches")
    parser.add_argument("--jobs", type=int, default=usable_cores(), help="how many mutants are tried at a time")
    options = parser.parse_args()
    group = GROUPS[options.group]
    probes = Probes(group.targets)
    probes.install()
    return pytest.main([*PYTEST, *map(str, group.tests)], plugins=[Measurement(options, probes)])


if __name__ == "__main__":
    sys.exit(main())
