"""Imports modules from packs, in memory. This file is run before Orrery is there, and imports nothing of it.

A *pack* has modules and their data: a dictionary from path to contents, marshalled and compressed with Zstandard.
Only what is not a Python module becomes a file. Native modules are in no pack: the worker writes their files.
"""

import gc
import json
import marshal
import os
import sys
import time
from collections.abc import Callable, Iterator, Mapping
from importlib import import_module
from importlib.machinery import (
    EXTENSION_SUFFIXES,
    ExtensionFileLoader,
    ModuleSpec,
    SourceFileLoader,
    SourcelessFileLoader,
)
from importlib.util import spec_from_file_location
from typing import Any
from zipimport import zipimporter

FOLDER = "/packages"
IN_MEMORY = (".pyc", ".py")
SUFFIXES = (*IN_MEMORY, EXTENSION_SUFFIXES[0])

modules: dict[str, bytes] = {}  # of the packs that were opened, by their whole paths


class BytecodeLoader(SourcelessFileLoader):
    def get_data(self, path: str) -> bytes:
        return modules[path]


class SourceLoader(SourceFileLoader):
    def get_data(self, path: str) -> bytes:
        return modules[path]

    def path_stats(self, path: str) -> Mapping[str, float]:
        raise OSError("there is no cached bytecode")


class Packs:
    """The packs of modules. `contents`: the paths of each one's modules. `fetch` gives a pack by its name,
    decompressed. It must not fail: the error would reach the simulation, and change the run."""

    def __init__(self, contents: Mapping[str, list[str]], fetch: Callable[[str], bytes]) -> None:
        self.pack_of = {path: pack for pack, paths in contents.items() for path in paths}
        self.folders = {path[:end] for path in self.pack_of for end in _ends_of_folders(path)}
        self.found: set[str] = set()
        self._closed = set(contents)
        self.fetch = fetch

    def spec(self, name: str, path: str) -> ModuleSpec | None:
        if (pack := self.pack_of[path]) in self._closed:
            self._open(pack)
        self.found.add(path)
        whole = f"{FOLDER}/{path}"
        loader = {"pyc": BytecodeLoader, "py": SourceLoader}.get(path.rpartition(".")[2], ExtensionFileLoader)
        return spec_from_file_location(name, whole, loader=loader(name, whole))

    def connect(self, fetch: Callable[[str], Any] | None) -> None:
        """Sets `fetch`, which gives a Uint8Array. None: before a snapshot, which can have no JavaScript objects."""
        decompress = import_module("compression.zstd").decompress
        self.fetch = _no_pack if fetch is None else lambda name: decompress(fetch(name).to_bytes())

    def forget_imported(self) -> None:
        """Frees the bytecode that was run."""
        for module in sys.modules.values():
            if isinstance(loader := getattr(module, "__dict__", {}).get("__loader__"), BytecodeLoader):
                modules.pop(str(loader.path), None)

    def open_all(self) -> None:
        for pack in sorted(self._closed):
            self._open(pack)

    def _open(self, pack: str) -> None:
        for path, data in marshal.loads(self.fetch(pack)).items():
            whole = f"{FOLDER}/{path}"
            if path.endswith(IN_MEMORY):
                modules[whole] = data
            else:
                os.makedirs(os.path.dirname(whole), exist_ok=True)
                with open(whole, "wb") as file:
                    file.write(data)
        self._closed.remove(pack)


class FolderFinder:
    """Finds the modules of one folder. `prefix`: its path in the packs, with a slash."""

    def __init__(self, packs: Packs, prefix: str) -> None:
        self._packs, self._prefix = packs, prefix

    def find_spec(self, name: str, target: object = None) -> ModuleSpec | None:
        stem = self._prefix + name.rpartition(".")[2]
        is_package = stem in self._packs.folders
        for suffix in SUFFIXES:
            if (path := f"{stem}/__init__{suffix}" if is_package else stem + suffix) in self._packs.pack_of:
                return self._packs.spec(name, path)
        if not is_package:
            return None
        namespace = ModuleSpec(name, None)
        namespace.submodule_search_locations = [f"{FOLDER}/{stem}"]
        return namespace

    def iter_modules(self, prefix: str = "") -> Iterator[tuple[str, bool]]:
        """Lists the modules, for `pkgutil`."""
        inside = (path.removeprefix(self._prefix) for path in self._packs.pack_of if path.startswith(self._prefix))
        for name in sorted({path.partition("/")[0].partition(".")[0] for path in inside} - {"__init__"}):
            yield prefix + name, self._prefix + name in self._packs.folders

    def invalidate_caches(self) -> None:
        pass


def install(contents: Mapping[str, list[str]], fetch: Callable[[str], bytes]) -> Packs:
    gc.disable()  # importing leaves no garbage; the server turns it on again
    packs = Packs(contents, fetch)

    def finder(folder: str) -> FolderFinder:
        if not f"{folder}/".startswith(f"{FOLDER}/"):
            raise ImportError
        return FolderFinder(packs, f"{folder}/".removeprefix(f"{FOLDER}/"))

    sys.path_hooks.insert(0, finder)
    sys.path.insert(0, FOLDER)
    for name, module in sys.modules.items():  # Pyodide's zip file has only the modules that its own start needs
        if isinstance(getattr(module, "__loader__", None), zipimporter) and hasattr(module, "__path__"):
            module.__path__ = [f"{FOLDER}/{name.replace('.', '/')}", *module.__path__]
    return packs


def install_from_javascript(contents: str, fetch: Callable[[str], Any]) -> Packs:
    import_module("compression.zstd")  # from Pyodide's own files
    packs = install(json.loads(contents), _no_pack)
    packs.connect(fetch)
    # A browser cannot measure CPU time. Pyodide gives the elapsed time instead, but that overflows after 36 minutes.
    time.process_time = time.monotonic
    os.environ["PYDANTIC_DISABLE_PLUGINS"] = "1"  # the search for them leaves a file open
    import_module("pydantic").BaseModel.model_config["defer_build"] = True  # a start uses few of the models
    # FastAPI hides this warning itself, but a deferred build comes later.
    import_module("warnings").filterwarnings("ignore", "The 'alias' attribute with value")
    return packs


def _no_pack(name: str) -> bytes:
    raise LookupError(name)


def _ends_of_folders(path: str) -> Iterator[int]:
    end = len(path)
    while (end := path.rfind("/", 0, end)) > 0:
        yield end
