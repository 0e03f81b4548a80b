"""Limits how long a plugin may run, counted in steps, so that it is stopped at the same place in every run.

A step is one pass of a loop or one call of a function of the file. Counting starts when the scheduler calls into the
file.
"""

from __future__ import annotations

import ast
import functools
from collections.abc import Awaitable, Callable, Generator, Iterable, Iterator
from typing import Any

MAX_STEPS = 1_000_000
_STEP, _EACH, _CALL, _ASYNC_CALL = "__step__", "__each__", "__call_counted__", "__async_call_counted__"


class TooManySteps(RuntimeError):
    """The plugin seems to run forever."""


class StepLimit:
    """Counts the steps of one file's plugins."""

    __slots__ = ("_depth", "_steps")

    def __init__(self) -> None:
        self._depth = 0
        self._steps = 0

    @property
    def names(self) -> dict[str, Callable[..., Any]]:
        """The functions that a rewritten source calls."""
        return {_STEP: self.step, _EACH: self.each, _CALL: self.counted, _ASYNC_CALL: self.counted_async}

    def step(self) -> None:
        self._steps += 1
        if self._steps > MAX_STEPS:
            raise TooManySteps(f"it took more than {MAX_STEPS:,} steps; it may be in an endless loop")

    def each(self, items: Iterable[Any]) -> Iterator[Any]:
        """The items; each is a step."""
        if isinstance(items, set | frozenset):
            raise TypeError("the order of a set differs between runs; loop over sorted(...)")
        for item in items:
            self.step()
            yield item

    def enter(self) -> None:
        if not self._depth:
            self._steps = 0
        self._depth += 1

    def leave(self) -> None:
        self._depth -= 1

    def counted(self, function: Callable[..., Any]) -> Callable[..., Any]:
        """A function whose call is a step. A call from outside starts a new count."""

        @functools.wraps(function)
        def call(*args: Any, **named: Any) -> Any:
            self.enter()
            try:
                self.step()
                return function(*args, **named)
            finally:
                self.leave()

        return call

    def counted_async(self, function: Callable[..., Any]) -> Callable[..., Any]:
        """Limits the steps of a coroutine function; the count restarts after each wait."""

        @functools.wraps(function)
        async def call(*args: Any, **named: Any) -> Any:
            return await _CountedAwaitable(self, function(*args, **named))

        return call


class _CountedAwaitable:
    """An awaitable with a separate count for each part between waits."""

    __slots__ = ("_bound", "_inner")

    def __init__(self, bound: StepLimit, inner: Awaitable[Any]) -> None:
        self._bound = bound
        self._inner = inner

    def __await__(self) -> Generator[Any, Any, Any]:
        inner, bound = self._inner.__await__(), self._bound
        answer: Any = None
        problem: BaseException | None = None
        while True:
            bound.enter()
            try:
                bound.step()
                if problem is not None:
                    waits_for = inner.throw(problem)
                else:
                    waits_for = next(inner) if answer is None else inner.send(answer)
            except StopIteration as end:
                return end.value
            finally:
                bound.leave()
            problem = None
            try:
                answer = yield waits_for
            except GeneratorExit:
                inner.close()
                raise
            except BaseException as error:
                problem = error


def rewritten(source: str, filename: str) -> ast.Module:
    """The syntax tree of the source with steps counted. Raises SyntaxError."""
    tree = _Counting().visit(ast.parse(source, filename))
    assert isinstance(tree, ast.Module)
    return ast.fix_missing_locations(tree)


class _Counting(ast.NodeTransformer):
    def visit_FunctionDef(self, node: ast.FunctionDef) -> ast.AST:
        self.generic_visit(node)
        if not _yields(node):
            node.decorator_list.append(ast.copy_location(ast.Name(_CALL, ast.Load()), node))
        return node

    def visit_AsyncFunctionDef(self, node: ast.AsyncFunctionDef) -> ast.AST:
        self.generic_visit(node)
        if not _yields(node):
            node.decorator_list.append(ast.copy_location(ast.Name(_ASYNC_CALL, ast.Load()), node))
        return node

    def visit_While(self, node: ast.While) -> ast.AST:
        self.generic_visit(node)
        node.body.insert(0, ast.copy_location(ast.Expr(_called(_STEP)), node))
        return node

    def visit_For(self, node: ast.For) -> ast.AST:
        self.generic_visit(node)
        node.iter = ast.copy_location(_called(_EACH, node.iter), node.iter)
        return node

    def visit_comprehension(self, node: ast.comprehension) -> ast.AST:
        self.generic_visit(node)
        if not node.is_async:
            node.iter = ast.copy_location(_called(_EACH, node.iter), node.iter)
        return node


def _called(name: str, *arguments: ast.expr) -> ast.Call:
    return ast.Call(ast.Name(name, ast.Load()), list(arguments), [])


def _yields(function: ast.FunctionDef | ast.AsyncFunctionDef) -> bool:
    """Whether the function is a generator; functions inside it do not count."""
    waiting: list[ast.AST] = list(function.body)
    while waiting:
        node = waiting.pop()
        if isinstance(node, ast.Yield | ast.YieldFrom):
            return True
        if not isinstance(node, ast.FunctionDef | ast.AsyncFunctionDef | ast.Lambda | ast.ClassDef):
            waiting += ast.iter_child_nodes(node)
    return False
