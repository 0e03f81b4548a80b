"""Runs a jq program. Each result comes with its path in the input, which assignments and ``del`` need."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from functools import cache
from itertools import groupby, islice, product
from typing import Any

from orrery.machinery.expressions.automaton import PatternTooComplex
from orrery.userland.options import UsageError
from orrery.userland.tools.text.jq.functions import DEFINED, FUNCTIONS
from orrery.userland.tools.text.jq.grammar import Tree, parse
from orrery.userland.tools.text.jq.values import JqBudget, JqError, child, is_true, with_child, without
from orrery.userland.tools.text.scanner import TextScriptError

Path = tuple[Any, ...] | None  # None: the value was computed
Found = Iterator[tuple[Any, Path]]
Scope = Mapping[str, Any]

_defined = cache(parse)
_PASSING_ON = 0.125  # steps for each result of a filter: in a long pipe, it passes hundreds of filters


class JqEvaluation(JqBudget):
    """Raises JqError, TextScriptError for an unknown name, and JqTooMuch."""

    def results(self, tree: Tree, value: Any, scope: Scope) -> Iterator[Any]:
        return (each for each, _ in self._run(tree, value, None, scope))

    def _run(self, tree: Tree, value: Any, path: Path, scope: Scope) -> Found:
        self.spend()
        try:
            for found in getattr(self, f"_{tree[0]}")(value, path, scope, *tree[1:]):
                self.left -= _PASSING_ON
                yield found
        except (UsageError, PatternTooComplex):
            raise
        except (TypeError, ValueError, AttributeError, LookupError, OverflowError):
            what = tree[1] if isinstance(tree[1], str) else tree[0]
            raise JqError(f"{what} cannot be applied to {self.named(value)}") from None

    def _paths(self, tree: Tree, value: Any, scope: Scope) -> list[tuple[Any, ...]]:
        found = [path for _, path in self._run(tree, value, (), scope)]
        if None in found:
            raise JqError("Invalid path expression")
        return [path for path in found if path is not None]

    def _same(self, value: Any, path: Path, scope: Scope) -> Found:
        yield value, path

    def _value(self, value: Any, path: Path, scope: Scope, constant: Any) -> Found:
        yield constant, None

    def _variable(self, value: Any, path: Path, scope: Scope, name: str) -> Found:
        if name not in scope:
            raise TextScriptError(f"{name} is not defined")
        yield scope[name], None

    def _pipe(self, value: Any, path: Path, scope: Scope, left: Tree, right: Tree) -> Found:
        for each, at in self._run(left, value, path, scope):
            yield from self._run(right, each, at, scope)

    def _bind(self, value: Any, path: Path, scope: Scope, source: Tree, name: str, body: Tree) -> Found:
        for each in self.results(source, value, scope):
            yield from self._run(body, value, path, {**scope, name: each})

    def _index(self, value: Any, path: Path, scope: Scope, term: Tree, keys: Tree) -> Found:
        for key in self.results(keys, value, scope):
            for each, at in self._run(term, value, path, scope):
                yield child(each, key), None if at is None else (*at, key)

    def _each(self, value: Any, path: Path, scope: Scope, term: Tree) -> Found:
        for each, at in self._run(term, value, path, scope):
            for key, one in self.items(each):
                self.spend()
                yield one, None if at is None else (*at, key)

    def _slice(self, value: Any, path: Path, scope: Scope, *parts: Tree) -> Found:
        for each, *ends in product(*(self.results(part, value, scope) for part in parts)):
            self.spend(each)
            yield each and each[slice(*(None if end is None else int(end) for end in ends))], None

    def _array(self, value: Any, path: Path, scope: Scope, inside: Tree) -> Found:
        yield [*self.results(inside, value, scope)], None

    def _object(self, value: Any, path: Path, scope: Scope, entries: tuple[tuple[Tree, Tree], ...]) -> Found:
        for flat in product(*(self.results(part, value, scope) for entry in entries for part in entry)):
            self.spend()
            if not all(isinstance(key, str) for key in flat[::2]):
                raise JqError("Object keys must be strings")
            yield dict(zip(flat[::2], flat[1::2], strict=True)), None

    def _if(self, value: Any, path: Path, scope: Scope, condition: Tree, then: Tree, otherwise: Tree) -> Found:
        for each in self.results(condition, value, scope):
            yield from self._run(then if is_true(each) else otherwise, value, path, scope)

    def _try(self, value: Any, path: Path, scope: Scope, body: Tree, handler: Tree | None) -> Found:
        try:
            yield from self._run(body, value, path, scope)
        except JqError as error:
            yield from self._run(handler, str(error), None, scope) if handler else ()

    def _reduce(self, value: Any, path: Path, scope: Scope, source: Tree, name: str, *parts: Tree) -> Found:
        for first in self.results(parts[0], value, scope):
            total = first
            for each in self.results(source, value, scope):
                total = [None, *self.results(parts[1], total, {**scope, name: each})][-1]
            yield total, None

    def _binary(self, value: Any, path: Path, scope: Scope, operator: str, left: Tree, right: Tree) -> Found:
        if operator == ",":
            yield from self._run(left, value, path, scope)
            yield from self._run(right, value, path, scope)
        elif operator == "//":
            found = [each for each in self._try(value, path, scope, left, None) if is_true(each[0])]
            yield from found or self._run(right, value, path, scope)
        elif operator in ("and", "or"):
            for a in self.results(left, value, scope):
                decided = is_true(a) == (operator == "or")
                yield from ((is_true(b), None) for b in ([a] if decided else self.results(right, value, scope)))
        else:
            for b in self.results(right, value, scope):
                yield from ((self.combine(operator, a, b), None) for a in self.results(left, value, scope))

    def _assign(self, value: Any, path: Path, scope: Scope, operator: str, left: Tree, right: Tree) -> Found:
        for given in [None] if operator == "|=" else self.results(right, value, scope):
            changed, emptied = value, []
            for at in self._paths(left, value, scope):
                old = changed
                for key in at:
                    self.spend(old)
                    old = child(old, key)
                new = [*islice(self.results(right, old, scope), 1)] if operator == "|=" else [
                    given if operator == "=" else self.combine(operator[0], old, given)]
                changed = with_child(self, changed, at, new[0]) if new else changed
                emptied += [] if new else [at]
            yield without(changed, emptied), None

    def _call(self, value: Any, path: Path, scope: Scope, name: str, arguments: tuple[Tree, ...]) -> Found:
        signature = f"{name}/{len(arguments)}"
        if signature in scope:
            tree, outer = scope[signature]
            yield from self._run(tree, value, path, outer)
        elif signature in DEFINED:
            inner = {f"{letter}/0": (each, scope) for letter, each in zip("ABC", arguments, strict=False)}
            yield from self._run(_defined(DEFINED[signature]), value, path, inner)
        elif signature in FUNCTIONS:
            for given in product(*(self.results(each, value, scope) for each in arguments)):
                self.spend(value)
                yield FUNCTIONS[signature](self, value, *given), None
        elif signature == "limit/2":
            for most in self.results(arguments[0], value, scope):
                yield from islice(self._run(arguments[1], value, path, scope), int(most))
        else:
            yield from ((each, None) for each in self._special(signature, value, scope, arguments))

    def _special(self, signature: str, value: Any, scope: Scope, arguments: tuple[Tree, ...]) -> Iterator[Any]:
        if signature == "del/1":
            yield without(value, self._paths(arguments[0], value, scope))
        elif signature == "env/0":
            yield scope["$ENV"]
        elif signature == "path/1":
            yield from map(list, self._paths(arguments[0], value, scope))
        elif signature == "range/2":
            for first, end in product(*(self.results(each, value, scope) for each in arguments)):
                at = first
                while at < end:
                    self.spend()
                    yield at
                    at += 1
        elif signature == "group_by/1":
            keyed = [(self.order([*self.results(arguments[0], each, scope)]), each) for _, each in self.items(value)]
            keyed.sort(key=lambda pair: pair[0])
            yield [[each for _, each in group] for _, group in groupby(keyed, key=lambda pair: pair[0])]
        elif signature != "empty/0":
            raise TextScriptError(f"{signature} is not defined, or not simulated")
