"""Draws random mutants with cosmic-ray's operators. It only reads the source files.

A *place* is something that an operator can change, such as a `<` or a number. Each place is equally likely, and gets
one of its changes: otherwise the eleven replacements of each `+`, which are easy to find, would fill the sample. Places
are ranked by a hash of the seed and of their text, so that an edit elsewhere leaves a sample mostly as it is.
"""

import ast
import hashlib
import json
import warnings
from collections import Counter, defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from pathlib import Path

from cosmic_ray.ast import ast_nodes, get_ast
from cosmic_ray.mutating import mutate_code
from cosmic_ray.operators.provider import OperatorProvider

PROVIDER = OperatorProvider()
OPERATORS = {name: PROVIDER[name]() for name in PROVIDER if not PROVIDER[name].arguments()}
# No operator changes these nodes; leaving them out saves most of the time.
PLAIN_TYPES = {"name", "string", "newline", "trailer", "atom_expr", "simple_stmt", "suite", "param", "tfpdef"}
PUNCTUATION = {*"()[]{},.:=", "->"}

Position = tuple[int, int]  # line and column
Function = ast.FunctionDef | ast.AsyncFunctionDef


@dataclass(frozen=True)
class RandomMutant:
    """`source` is the whole changed file. `function_line`: the first line of the outermost function around the changed
    statement; 0 if the statement runs when the module is imported. `definition`: the name of that function, or of what
    the statement defines."""

    path: Path
    source: str
    line: int
    before: str
    after: str
    function_line: int
    definition: str

    @property
    def name(self) -> str:
        where = f", {self.definition}" if self.definition else ""
        return f"{self.path.parent.name}/{self.path.name}{where}: {self.after or f'without {self.before}'}"


def draw(paths: Sequence[Path], seed: int, count: int, cache: Path | None = None) -> list[RandomMutant]:
    """`cache` is a folder that keeps the places of each file."""
    ranked = []
    for path in paths:
        source, seen = path.read_text(), Counter[str]()
        lines = source.splitlines()
        for ((line, column), _), changes in _cached_places(source, cache) if cache else _places(source).items():
            text = f"{path.parent.name}/{path.name} {lines[line - 1]} {column}"
            seen[text] += 1
            digest = hashlib.sha256(f"{seed} {text} {seen[text]}".encode()).digest()
            ranked.append((digest, path, line, changes[int.from_bytes(digest[-4:]) % len(changes)]))
    mutants: list[RandomMutant] = []
    for _, path, line, (operator, occurrence) in sorted(ranked):
        source = path.read_text()
        changed = mutate_code(source, OPERATORS[operator], occurrence)
        try:
            with warnings.catch_warnings(action="ignore", category=SyntaxWarning):
                compile(changed, path, "exec")
        except SyntaxError:
            continue
        before, after = (text.splitlines()[line - 1].strip() for text in (source, changed))
        after = "" if operator == "RemoveDecorator" else after
        mutants.append(RandomMutant(path, changed, line, before, after, *_statement(ast.parse(source), line)))
        if len(mutants) == count:
            break
    return mutants


def _cached_places(source: str, cache: Path) -> list:
    cached = cache / f"places-{hashlib.sha256((source + ' '.join(OPERATORS)).encode()).hexdigest()[:16]}.json"
    if not cached.exists():
        cache.mkdir(parents=True, exist_ok=True)
        cached.write_text(json.dumps(list(_places(source).items())))
    return json.loads(cached.read_text())


def _places(source: str) -> dict[tuple[Position, Position], list[tuple[str, int]]]:
    """For the start and end of each place outside of type annotations: the operators, and their counts so far."""
    annotations = list(_annotations(ast.parse(source)))
    nodes = [
        node for node in ast_nodes(get_ast(source))
        if node.type not in PLAIN_TYPES and getattr(node, "value", "") not in PUNCTUATION
    ]
    places = defaultdict(list)
    for name, operator in OPERATORS.items():
        spans = (span for node in nodes for span in operator.mutation_positions(node))
        for occurrence, span in enumerate(spans):
            if not any(start <= span[0] < end for start, end in annotations):
                places[span].append((name, occurrence))
    return places


def _annotations(tree: ast.AST) -> Iterator[tuple[Position, Position]]:
    for node in ast.walk(tree):
        found = getattr(node, "annotation", None) or getattr(node, "returns", None)
        if isinstance(node, ast.If) and ast.unparse(node.test) == "TYPE_CHECKING":
            found = node
        if found is not None:
            yield (found.lineno, found.col_offset), (found.end_lineno, found.end_col_offset)


def _statement(tree: ast.AST, line: int) -> tuple[int, str]:
    around = [node for node in ast.walk(tree) if isinstance(node, ast.stmt) and _start(node) <= line <= node.end_lineno]
    for node in around:
        if isinstance(node, Function) and line >= node.body[0].lineno:
            return _start(node), node.name
    return 0, defined_by(around[-1])


def defined_by(node: ast.stmt) -> str:
    """The name that a statement defines; "" unless it is exactly one."""
    defined = getattr(node, "targets", [getattr(node, "target", node)])[0]
    return getattr(defined, "id", getattr(defined, "name", ""))


def _start(node: ast.stmt) -> int:
    return min(each.lineno for each in (node, *getattr(node, "decorator_list", ())))
