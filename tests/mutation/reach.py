"""Learns which statements each test reaches and how much CPU time it takes, and chooses the tests for a mutant.

The targets are imported with a probe before each statement. Unlike a tracer, this leaves the rest of the simulation at
full speed, and also sees what a test does in a forked process.
"""

import ast
import builtins
import hashlib
import json
import mmap
import os
import re
from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from importlib.machinery import SourceFileLoader
from pathlib import Path
from types import CodeType
from typing import NamedTuple

import pytest
from _pytest.runner import runtestprotocol
from groups import CACHE, ROOT
from planting import Report, in_a_fork, limit_cpu
from random_mutants import Function, RandomMutant, defined_by

SLOWEST_TEST_S = 8  # a test that needs more CPU time is left out
MOST_STATEMENTS = 1 << 16
OVERHEAD_S = 0.005  # of starting any test
INSTANT_S = 0.025
MOST_NAMING = 100


class Statement(NamedTuple):
    """A statement inside a function; of a compound statement, only the head."""

    path: Path
    lines: range
    function: str
    text: str

    @property
    def key(self) -> str:
        """Stays the same when other lines are edited, so that what was learnt can be kept."""
        return f"{self.path.parent.name}/{self.path.name} {self.function} {self.text}"


class KnownTest(NamedTuple):
    """A test without a mutant. `shared_s` is the CPU time for the fixtures that the tests of its file share, and
    `reached` has the keys of statements."""

    id: str
    cpu_s: float
    shared_s: float
    reached: frozenset[str]

    @property
    def file(self) -> str:
        return self.id.partition("::")[0]

    @property
    def is_instant(self) -> bool:
        return self.cpu_s + self.shared_s < INSTANT_S


class Probes:
    """`statements` are those of all targets. After `install`, a statement that runs sets its byte of `hit`."""

    def __init__(self, targets: Sequence[Path]) -> None:
        self.statements: list[Statement] = []
        self.hit = mmap.mmap(-1, MOST_STATEMENTS)
        self._trees = {path: ast.parse(path.read_text()) for path in targets}
        for path, tree in self._trees.items():
            self._add(path, path.read_text().splitlines(), tree, "")

    def _add(self, path: Path, source: list[str], node: ast.AST, function: str) -> None:
        function = function or (node.name if isinstance(node, Function) else "")
        for child in ast.iter_child_nodes(node):
            if not isinstance(child, ast.expr):
                self._add(path, source, child, function)
        for field in ("body", "orelse", "finalbody") if function else ():
            if block := getattr(node, field, None):
                setattr(node, field, list(self._probed(path, source, block, function)))

    def _probed(self, path: Path, source: list[str], block: list[ast.stmt], function: str) -> Iterator[ast.stmt]:
        for node in block:
            if not (isinstance(node, ast.Expr) and isinstance(node.value, ast.Constant)):
                last = max(node.lineno, node.body[0].lineno - 1) if hasattr(node, "body") else node.end_lineno
                last = node.lineno if isinstance(node, ast.Match) else last
                probe = ast.parse(f"probes_hit[{len(self.statements)}] = 1").body[0]
                text = " ".join(line.strip() for line in source[node.lineno - 1 : last])
                self.statements.append(Statement(path, range(node.lineno, last + 1), function, text))
                yield ast.increment_lineno(probe, node.lineno - 1)
            yield node

    def install(self) -> None:
        """Call it before the targets are imported."""
        builtins.probes_hit = self.hit
        get_code = SourceFileLoader.get_code

        def with_probes(loader: SourceFileLoader, name: str) -> CodeType | None:
            tree = self._trees.get(Path(loader.path))
            return compile(tree, loader.path, "exec", dont_inherit=True) if tree else get_code(loader, name)

        SourceFileLoader.get_code = with_probes

    def own_memory(self) -> None:
        """From now on, count only what this process and its forks run."""
        self.hit = builtins.probes_hit = mmap.mmap(-1, MOST_STATEMENTS)

    def take(self) -> list[int]:
        """The numbers of the statements that ran since the last call."""
        numbers = [found.start() for found in re.finditer(b"\1", self.hit[:])]
        self.hit[:] = bytes(MOST_STATEMENTS)
        return numbers


def run_test(items: Sequence[pytest.Item], at: int) -> bool:
    """Whether it passes. Fixtures that the next test shares stay."""
    following = items[at + 1] if at + 1 < len(items) else None
    return not any(result.failed for result in runtestprotocol(items[at], log=False, nextitem=following))


def _cpu_s() -> float:
    return sum(os.times()[:4])


class _SharedFixtures:
    """A plugin that adds up the CPU time of fixtures that serve more than one test."""

    def __init__(self) -> None:
        self.cpu_s = 0.0

    @pytest.hookimpl(wrapper=True)
    def pytest_fixture_setup(self, fixturedef: pytest.FixtureDef) -> Iterator[None]:
        begun_s = _cpu_s()
        try:
            return (yield)
        finally:
            self.cpu_s += (_cpu_s() - begun_s) * (fixturedef.scope != "function")


def learn(items: Sequence[pytest.Item], probes: Probes, cache: Path = CACHE) -> list[KnownTest]:
    """Runs the tests of one file without a mutant, unless they have not changed since last time."""
    folders = sorted({str(each.path.parent.name) for each in probes.statements})
    content = items[0].path.read_bytes() + " ".join(folders).encode()
    cached = cache / f"{items[0].path.stem}-{hashlib.sha256(content).hexdigest()[:16]}.json"
    if not cached.exists():
        rows = _measure(items, probes)
        keys = {number: probes.statements[number].key for row in rows for number in row[-1]}
        cache.mkdir(parents=True, exist_ok=True)
        cached.write_text(json.dumps([keys, rows]))
    keys, rows = json.loads(cached.read_text())
    shared_s = max((row[2] for row in rows), default=0)
    return [KnownTest(row[0], row[1], shared_s, frozenset(keys[str(number)] for number in row[-1])) for row in rows]


def _measure(items: Sequence[pytest.Item], probes: Probes) -> list[list]:
    def work(report: Report) -> None:
        shared = _SharedFixtures()
        items[0].config.pluginmanager.register(shared)
        probes.own_memory()
        for at, item in enumerate(items):
            limit_cpu(SLOWEST_TEST_S)
            begun_s = _cpu_s() - shared.cpu_s
            if not run_test(items, at):
                return
            report((item.nodeid, _cpu_s() - shared.cpu_s - begun_s, shared.cpu_s, probes.take()))

    if not items:
        return []
    rows, _ = in_a_fork(work)
    if len(rows) < len(items):
        why = f"it fails without a mutant, or needs more than {SLOWEST_TEST_S} s"
        print(f"{items[len(rows)].nodeid} is left out: {why}", flush=True)
    return rows + _measure(items[len(rows) + 1 :], probes)


class Chooser:
    """Chooses the tests for a mutant."""

    def __init__(self, statements: Sequence[Statement], known: Sequence[KnownTest]) -> None:
        self.statements, self.known = statements, known
        self.tests_of = Counter(key for test in known for key in test.reached)

    def unreached(self) -> list[Statement]:
        return [each for each in self.statements if not self.tests_of[each.key]]

    def choose(self, mutant: RandomMutant, most_s: float) -> list[KnownTest]:
        """Tests that reach the mutant, for so much CPU time. After those that take almost none come those that reach,
        for their time, most of the mutant's file that few others reach. The tests of a file keep their order."""
        own = [each for each in self.statements if each.path == mutant.path]
        affected = _keys(self._affected(mutant, own))
        near = _keys(own) | affected

        def cost(test: KnownTest) -> float:
            interest = sum(1 / self.tests_of[key] for key in sorted(near & test.reached))
            return (test.cpu_s + test.shared_s / 4 + OVERHEAD_S) / interest

        ranked = sorted((test for test in self.known if not affected.isdisjoint(test.reached)), key=cost)
        instant = [test for test in ranked if test.is_instant][: int(most_s / INSTANT_S)]
        chosen: dict[str, set[str]] = {}
        for test in dict.fromkeys([*instant, *ranked]):
            needs_s = test.cpu_s + OVERHEAD_S + (0 if test.file in chosen else test.shared_s)
            if needs_s <= most_s or not chosen:
                most_s -= needs_s
                chosen.setdefault(test.file, set()).add(test.id)
        for test in self._naming(mutant):
            chosen.setdefault(test.file, set()).add(test.id)
        return [test for ids in chosen.values() for test in self.known if test.id in ids]

    def _naming(self, mutant: RandomMutant) -> list[KnownTest]:
        """A test can look at a constant or a class without reaching a statement: instant tests whose files name it."""
        if mutant.function_line or not mutant.definition:
            return []
        instant = [test for test in self.known if test.is_instant]
        word = re.compile(rf"\b{mutant.definition}\b")
        files = {file for file in {test.file for test in instant} if word.search((ROOT / file).read_text())}
        naming = [test for test in instant if test.file in files]
        return sorted(naming, key=lambda test: len(test.reached))[:MOST_NAMING]

    def _affected(self, mutant: RandomMutant, own: Sequence[Statement]) -> Sequence[Statement]:
        """The changed statement. For code that runs on import: those that use what it defines, or else all of its
        file, or else of its folder."""
        if mutant.function_line:
            changed = [each for each in own if mutant.line in each.lines]
            return changed or [each for each in own if each.function == mutant.definition]
        names = _derived(mutant) if mutant.definition else []
        word = re.compile(rf"\b({'|'.join(names)})\b")
        if users := names and [each for each in self.statements if each.function in names or word.search(each.text)]:
            return users
        return own or [each for each in self.statements if each.path.parent == mutant.path.parent]


def _derived(mutant: RandomMutant) -> list[str]:
    """What the changed statement defines, and the constants, fields and defaults of its file that are made of that."""
    names = [mutant.definition]
    top = ast.parse(mutant.source).body
    for node in (each for outer in top for each in (outer.body if isinstance(outer, ast.ClassDef) else [outer])):
        used = node.args if isinstance(node, Function) else node
        if any(getattr(each, "id", "") in names for each in ast.walk(used)) and defined_by(node):
            names.append(defined_by(node))
    return names


def _keys(statements: Iterable[Statement]) -> set[str]:
    return {each.key for each in statements}
