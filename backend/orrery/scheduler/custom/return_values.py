"""Checks what the methods of a user's plugins return, so that other code can rely on the types."""

from __future__ import annotations

import functools
import inspect
from collections.abc import Callable, Mapping, Sequence
from typing import Any

from orrery.scheduler.framework import EventHint, FilterCheck, Nomination, Plugin, Scorer, Status

Rule = Callable[[Any], bool]


def _is(*kinds: type) -> Rule:
    return lambda found: isinstance(found, kinds)


def _is_check(found: Any) -> bool:
    if isinstance(found, FilterCheck):
        return found.nodes is None or _is_list_of(str)(found.nodes)
    return isinstance(found, Status)


def _is_list_of(kind: type) -> Rule:
    return lambda found: isinstance(found, list | tuple) and all(isinstance(each, kind) for each in found)


def _is_permit(found: Any) -> bool:
    return (
        isinstance(found, tuple) and len(found) == 2 and isinstance(found[0], Status) and isinstance(found[1], int)
    )


def _is_score(found: Any) -> bool:
    return isinstance(found, int | Status) and not isinstance(found, bool)


RULES: Mapping[str, tuple[Rule, str]] = {
    "rank": (lambda found: _is_list_of(int)(found) and len(found) == 2, "two whole numbers"),
    "pre_enqueue": (_is(Status), "a Status"),
    "pre_filter": (_is_check, "a FilterCheck (its nodes: names or None) or a Status"),
    "filter": (_is(Status), "a Status"),
    "post_filter": (_is(Nomination, Status), "a Nomination or a Status"),
    "carry_out": (_is(Status), "a Status"),
    "pre_score": (_is(Scorer, Status), "a Scorer or a Status"),
    "score": (_is_score, "a whole number or a Status"),
    "normalize": (lambda found: isinstance(found, Status) or _is_list_of(int)(found), "whole numbers or a Status"),
    "reserve": (_is(Status), "a Status"),
    "permit": (_is_permit, "(a Status, nanoseconds)"),
    "pre_bind": (_is(Status), "a Status"),
    "bind": (_is(Status), "a Status"),
    "hints": (_is_list_of(EventHint), "EventHints"),
}


def check_return_values(classes: Sequence[type]) -> None:
    """Makes every method of these classes that the scheduler calls raise TypeError if it returns anything else."""
    for each in classes:
        if not issubclass(each, Plugin | FilterCheck | Scorer):
            continue
        for name, (rule, expected) in RULES.items():
            function = vars(each).get(name)
            if inspect.isfunction(function):
                setattr(each, name, _checked(function, rule, f"{name} must return {expected}"))


def _checked(function: Callable[..., Any], rule: Rule, expected: str) -> Callable[..., Any]:
    def check(found: Any) -> Any:
        if not rule(found):
            raise TypeError(f"{expected}, not {type(found).__name__}")
        return found

    if inspect.iscoroutinefunction(function):

        @functools.wraps(function)
        async def call_async(*args: Any, **named: Any) -> Any:
            return check(await function(*args, **named))

        return call_async

    @functools.wraps(function)
    def call(*args: Any, **named: Any) -> Any:
        return check(function(*args, **named))

    return call
