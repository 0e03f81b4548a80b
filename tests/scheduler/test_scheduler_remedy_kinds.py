"""Every kind of remedy is complete; for a new kind, the failure lists the missing parts."""

from __future__ import annotations

import ast
import string
from functools import cache
from pathlib import Path

from orrery.scheduler.remedies.kind import RemedyKind
from orrery.scheduler.remedies.kinds import KINDS

ROOT = Path(__file__).resolve().parents[2]
ONLY_EXPLAIN = ("label-any", "allow-by-scheduler", "ask-none", "pods-go", "make-class", "reach-volume")
"""They say why a node was rejected, and are never part of a fix."""


@cache
def suggested() -> dict[str, None]:
    """The kinds of remedies that the scheduler's code creates."""
    found: dict[str, None] = {}
    for path in sorted((ROOT / "backend/orrery/scheduler").rglob("*.py")):
        for node in ast.walk(ast.parse(path.read_text())):
            if isinstance(node, ast.Call) and isinstance(node.func, ast.Name) and node.args:
                kind = node.args[0]
                if node.func.id in ("remedy", "pods_gone") and isinstance(kind, ast.Constant):
                    found[str(kind.value)] = None
    return found


def missing_parts(kind: RemedyKind) -> list[str]:
    """The missing parts of this kind."""
    found = []
    if kind.name not in suggested() and not kind.replaces:
        found.append("nothing suggests it: a plugin's remedies(), a cause, or replaces and instead_of()")
    if kind.replaces and type(kind).instead_of is RemedyKind.instead_of:
        found.append("instead_of()")
    if (type(kind).apply is RemedyKind.apply) != (kind.name in ONLY_EXPLAIN):
        found.append("apply()")
    if f"`{kind.name}`" not in (ROOT / "docs/reference/explain.md").read_text():
        found.append("a place in the table of docs/reference/explain.md")
    if kind.text.form[0].isupper() or kind.text.form.endswith("."):
        found.append("a text that can stand within a sentence")
    places = {name for _, name, _, _ in string.Formatter().parse(kind.text.form) if name}
    if not {name for _, name, _, _ in string.Formatter().parse(kind.command) if name} <= places | {"node"}:
        found.append("a text that names what its command changes")
    return found


def test_every_kind_of_remedy_is_complete() -> None:
    assert {name: missing for name, kind in KINDS.items() if (missing := missing_parts(kind))} == {}


def test_every_suggested_or_replaced_kind_exists() -> None:
    named = [*suggested(), *(name for kind in KINDS.values() for name in kind.replaces)]
    assert [name for name in named if name not in KINDS] == []
