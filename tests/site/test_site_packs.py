"""Modules as a site has them: compiled without what nothing reads, and imported from packs."""

import gc
import inspect
import marshal
import pkgutil
import sys
import traceback
from collections.abc import Iterator
from importlib import import_module
from importlib.resources import files
from typing import Any

import pytest

from orrery.site.browser import loader
from orrery.site.build.bytecode import HEADER, bytecode

SOURCE = '''
"""A module."""
from dataclasses import dataclass

@dataclass
class Point:
    """A class."""
    x: int

def route(function):
    """Only a docstring, and a result."""
    return function

@route
def answer(count: int) -> str:
    """Only a docstring."""

def check(count: int) -> None:
    assert count
'''
PACKS = {
    "first": {
        "packed/__init__.pyc": bytecode("", "packed/__init__.py"), "packed/table.txt": b"data",
        "packed/early.pyc": bytecode("VALUE = 1", "packed/early.py"),
    },
    "later": {"packed/late.py": b"VALUE = 2\n", "packed_space/inner/deep.pyc": bytecode("VALUE = 3", "deep.py")},
}


def compiled(source: str, path: str) -> dict[str, Any]:
    names: dict[str, Any] = {"__name__": __name__}
    exec(marshal.loads(bytecode(source, path).removeprefix(HEADER)), names)
    return names


def test_bytecode_keeps_fields_assertions_lines_and_the_annotations_of_routes():
    module = compiled(SOURCE, "orrery/runner/sample.py")
    assert module["Point"](3).x == 3
    assert module["answer"].__annotations__ == {"count": int, "return": str}
    assert (module["check"].__annotations__, module["route"].__doc__, module["answer"].__doc__) == ({}, None, None)
    with pytest.raises(AssertionError) as raised:
        module["check"](0)
    assert traceback.extract_tb(raised.tb)[-1].lineno == len(SOURCE.splitlines())


@pytest.mark.parametrize("path", ["orrery/server/web/sample.py", "fastapi/sample.py"])
def test_all_annotations_stay_where_fastapi_may_read_them(path):
    assert compiled(SOURCE, path)["check"].__annotations__["count"] is int


def test_a_module_that_reads_a_docstring_keeps_it():
    assert compiled(f"{SOURCE}USAGE = __doc__", "orrery/sample.py")["USAGE"] == "A module."


@pytest.fixture
def fetched(monkeypatch, tmp_path) -> Iterator[list[str]]:
    monkeypatch.setattr(loader, "FOLDER", str(tmp_path))
    for name in ("path", "path_hooks", "path_importer_cache"):
        monkeypatch.setattr(sys, name, getattr(sys, name).copy())
    names: list[str] = []

    def fetch(name: str) -> bytes:
        names.append(name)
        return marshal.dumps(PACKS[name])

    loader.install({name: [path for path in pack if ".py" in path] for name, pack in PACKS.items()}, fetch)
    gc.enable()
    yield names
    for name in [name for name in sys.modules if name.startswith("packed")]:
        del sys.modules[name]


def test_a_pack_is_fetched_once_when_a_module_of_it_is_imported(fetched):
    assert import_module("packed.early").VALUE == 1
    assert files("packed").joinpath("table.txt").read_bytes() == b"data"
    assert [each.name for each in pkgutil.iter_modules(sys.modules["packed"].__path__)] == ["early", "late"]
    with pytest.raises(ModuleNotFoundError):
        import_module("packed.unknown")
    assert fetched == ["first"]
    assert inspect.getsource(import_module("packed.late")) == "VALUE = 2\n"
    assert import_module("packed_space.inner.deep").VALUE == 3
    assert fetched == ["first", "later"]
