"""Compiles a module without what nothing reads in a browser. This file is run in Pyodide, and imports nothing of
Orrery. Assertions and line numbers stay."""

import ast
import marshal
import warnings
from importlib.util import MAGIC_NUMBER

HEADER = MAGIC_NUMBER + b"\1" + bytes(11)  # with a hash that is never checked
READ_NO_ANNOTATIONS = ("property", "staticmethod", "classmethod", "cache", "cached_property")
BLOCKS = ("body", "orelse", "finalbody", "handlers", "cases")


def bytecode(source: str, path: str) -> bytes:
    with warnings.catch_warnings(action="ignore"):
        tree = ast.parse(source, path)
        # FastAPI also reads the annotations of functions without a decorator
        annotations = not path.startswith("orrery/") or path.startswith("orrery/server/web/")
        _strip(tree, docstrings="__doc__" in source, annotations=annotations)
        return HEADER + marshal.dumps(compile(tree, path, "exec", dont_inherit=True))


def _strip(node: ast.AST, *, docstrings: bool, annotations: bool) -> None:
    """Removes what no program needs. `docstrings`, `annotations`: whether they stay."""
    if isinstance(node, ast.Module | ast.ClassDef | ast.FunctionDef | ast.AsyncFunctionDef) and not docstrings:
        _strip_docstring(node)
    if isinstance(node, ast.FunctionDef | ast.AsyncFunctionDef) and not annotations:
        _strip_annotations(node)
    for block in BLOCKS:
        for child in getattr(node, block, ()):
            _strip(child, docstrings=docstrings, annotations=annotations)


def _strip_docstring(node: ast.Module | ast.ClassDef | ast.FunctionDef | ast.AsyncFunctionDef) -> None:
    if ast.get_docstring(node, clean=False) is not None:
        node.body[:1] = [] if len(node.body) > 1 else [ast.copy_location(ast.Pass(), node.body[0])]
    if isinstance(node, ast.ClassDef) and node.decorator_list:  # a dataclass would make itself one, which is slow
        node.body.insert(0, ast.copy_location(ast.Expr(ast.copy_location(ast.Constant("-"), node)), node))


def _strip_annotations(node: ast.FunctionDef | ast.AsyncFunctionDef) -> None:
    if all(isinstance(each, ast.Name) and each.id in READ_NO_ANNOTATIONS for each in node.decorator_list):
        node.returns, given = None, node.args
        for argument in (*given.posonlyargs, *given.args, *given.kwonlyargs, given.vararg, given.kwarg):
            if argument is not None:
                argument.annotation = None
