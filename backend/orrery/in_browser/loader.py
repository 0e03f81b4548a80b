"""Unpacks a package when it is first imported. This file is run before Orrery is there, and imports nothing of it.

A *pack* has the compiled modules and the data of one top-level package: a dictionary from path to contents,
marshalled and compressed.
"""

import gc
import marshal
import os
import sys
import zlib
from collections.abc import Callable, Iterable

FOLDER = "/packages"


class PackFinder:
    """Finds nothing itself: it only puts the files where Python looks next. `fetch` gives a pack by its name."""

    def __init__(self, names: Iterable[str], fetch: Callable[[str], bytes]) -> None:
        self._packed = set(names)
        self._fetch = fetch

    def find_spec(self, name: str, path: object = None, target: object = None) -> None:
        if name in self._packed:
            _unpack(self._fetch(name))
            self._packed.remove(name)
            sys.path_importer_cache.pop(FOLDER, None)


def install(names: Iterable[str], fetch: Callable[[str], bytes]) -> None:
    gc.disable()  # importing leaves no garbage; the server turns it on again
    os.makedirs(FOLDER, exist_ok=True)
    sys.path.append(FOLDER)
    sys.meta_path.insert(0, PackFinder(names, fetch))


def _unpack(pack: bytes) -> None:
    files: dict[str, bytes] = marshal.loads(zlib.decompress(pack))
    for folder in {os.path.dirname(name) for name in files}:
        os.makedirs(f"{FOLDER}/{folder}", exist_ok=True)
    for name, data in files.items():
        descriptor = os.open(f"{FOLDER}/{name}", os.O_WRONLY | os.O_CREAT)
        os.write(descriptor, data)
        os.close(descriptor)
