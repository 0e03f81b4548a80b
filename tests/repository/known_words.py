"""Generates the list of words that `orrery check` may keep in a script or a configuration file."""

import ast
import re
from collections.abc import Iterator

from orrery.check.input.redaction.words import KNOWN_WORDS, WORD

PACKAGE = KNOWN_WORDS.parents[3]
# The code that reads commands, variables and files.
READERS = (
    "images", "userland", "node/behaviour.py", "node/containerd", "node/proxy", "node/traffic", "machinery/workloads",
    "scheduler/config.py", "scheduler/configuration", "scheduler/plugins", "scheduler/strategies.py",
    "run/facts/traffic", "check/fields", "check/defects",
)


def _literals(node: ast.AST) -> Iterator[str]:
    """Yields the strings in some code, except for docstrings and sentences for people."""
    is_docstring = isinstance(node, ast.Expr) and isinstance(node.value, ast.Constant)
    if is_docstring or (isinstance(node, ast.Call) and getattr(node.func, "id", "") == "localized"):
        return
    if isinstance(node, ast.Constant) and isinstance(node.value, str):
        yield node.value
    for child in ast.iter_child_nodes(node):
        yield from _literals(child)


def known_words() -> str:
    """Returns the words in the readers' strings, one on each line."""
    paths = (PACKAGE / each for each in READERS)
    files = (file for path in paths for file in (path.rglob("*.py") if path.is_dir() else [path]))
    texts = (text for file in files for text in _literals(ast.parse(file.read_text(encoding="utf-8"))))
    words = {word.lower() for text in texts for word in WORD.findall(re.sub(r"\\[A-Za-z]", " ", text))}
    return "".join(f"{word}\n" for word in sorted(words) if re.fullmatch(r"[a-z_][-a-z\d_]{1,50}", word))
