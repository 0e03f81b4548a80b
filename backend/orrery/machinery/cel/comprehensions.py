"""The macros that go through a list or a map: ``all``, ``exists``, ``map`` ..."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from typing import Any

from orrery.machinery.cel.scope import Code, Scope, as_bool
from orrery.machinery.cel.values import CelError, TooExpensive, key_order

_ROUND = 5  # the cost of going on to the next item
_TRANSFORMS = {3: 2, 4: 2}

# For each macro and number of arguments, how many of them are variables: two are the index or key, and the value.
_VARIABLES = {
    **{name: {2: 1, 3: 2} for name in ("all", "exists", "exists_one", "existsOne")},
    "map": {2: 1, 3: 1}, "filter": {2: 1}, "sortBy": {2: 1},
    "transformList": _TRANSFORMS, "transformMap": _TRANSFORMS, "transformMapEntry": _TRANSFORMS,
}


def variables(name: str, count: int) -> int:
    """How many variables a macro with this number of arguments has; 0 if there is no such macro."""
    return _VARIABLES.get(name, {}).get(count, 0)


def comprehension(name: str, items: Code, names: Sequence[str], body: list[Code]) -> Code:
    """``list.all(x, condition)`` and the like."""
    finish = _FINISHERS[name]

    def code(scope: Scope) -> Any:
        value = items(scope)
        if isinstance(value, Mapping):
            pairs = [(key, value[key]) for key in sorted(value, key=key_order)]
        elif isinstance(value, list):
            pairs = list(enumerate(value))
        else:
            raise CelError("no such overload")
        scope.spend(1 + _ROUND * len(pairs))
        if len(names) == 2:
            first, second = names
            return finish([(key, scope.within({first: key, second: item})) for key, item in pairs], body)
        single = [key for key, _ in pairs] if isinstance(value, Mapping) else value
        return finish([(item, scope.within({names[0]: item})) for item in single], body)

    return code


Items = list[tuple[Any, Scope]]


def _quantified(decisive: bool) -> Callable[[Items, list[Code]], Any]:
    """``all`` and ``exists``: one item can decide the result, whatever errors others have."""

    def finish(items: Items, body: list[Code]) -> bool:
        failed: CelError | None = None
        for _, scope in items:
            try:
                if as_bool(body[0](scope)) is decisive:
                    return decisive
            except TooExpensive:
                raise
            except CelError as error:
                failed = failed or error
        if failed is not None:
            raise failed
        return not decisive

    return finish


def _mapped(items: Items, body: list[Code]) -> list[Any]:
    if len(body) == 1:
        return [body[0](scope) for _, scope in items]
    return [body[1](scope) for _, scope in items if as_bool(body[0](scope))]


def _sorted(items: Items, body: list[Code]) -> list[Any]:
    try:
        return [item for _, item in sorted([(body[0](scope), item) for item, scope in items], key=lambda pair: pair[0])]
    except TypeError:
        raise CelError("no such overload") from None


def _merged(items: Items, body: list[Code]) -> dict[Any, Any]:
    merged: dict[Any, Any] = {}
    for entries in _mapped(items, body):
        if not isinstance(entries, Mapping):
            raise CelError("no such overload")
        for key, value in entries.items():
            if key in merged:
                raise CelError(f"insert failed: key {key} already exists")
            merged[key] = value
    return merged


_FINISHERS: dict[str, Callable[[Items, list[Code]], Any]] = {
    "all": _quantified(decisive=False),
    "exists": _quantified(decisive=True),
    "exists_one": lambda items, body: sum(as_bool(body[0](scope)) for _, scope in items) == 1,
    "existsOne": lambda items, body: sum(as_bool(body[0](scope)) for _, scope in items) == 1,
    "filter": lambda items, body: [item for item, scope in items if as_bool(body[0](scope))],
    "map": _mapped,
    "transformList": _mapped,
    "transformMap": lambda items, body: {
        key: body[-1](scope) for key, scope in items if len(body) == 1 or as_bool(body[0](scope))
    },
    "transformMapEntry": _merged,
    "sortBy": _sorted,
}
