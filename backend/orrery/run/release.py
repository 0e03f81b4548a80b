"""Identifies the code that computed a run: the version, and a hash of the source that determines a run.

The version alone is not enough: nearly every change to the simulation between two releases changes what happens.
"""

import os
from collections.abc import Iterator, Sequence
from functools import cache
from hashlib import sha256
from pathlib import Path

import orrery

# The packages that determine what happens in a run.
PACKAGES = (
    "apiserver", "client", "cluster", "controllers", "etcd", "etcd_api", "images", "kernel", "machinery", "node",
    "raft", "run", "scheduler", "terminal", "userland",
)
# Those that cannot change the recording of a lesson's section; all others can.
ABOVE_RECORDINGS = ("bench", "chaos", "cli", "server", "site")
SOURCE, DATA = (".py", ".yaml"), (".txt", ".gz")
CATALOGUE = "translations/ko.po"  # terminal commands print Korean too
STAMP = "release.txt"  # has both answers in a static site, which has no source
HOME = Path(orrery.__file__).parent


@cache
def release() -> str:
    """The version and a hash of the simulation's source, such as "1.0.0+5f0c2a9b71d3"."""
    return (HOME / STAMP).read_text("utf-8").split()[0] if (HOME / STAMP).exists() else _hash_of(PACKAGES, SOURCE)


@cache
def recording_release() -> str:
    """The same for all code that shapes a recording: also scenes, pictures, the pace and records."""
    if (HOME / STAMP).exists():
        return (HOME / STAMP).read_text("utf-8").split()[1]
    packages = sorted(path.parent.name for path in HOME.glob("*/__init__.py"))
    return _hash_of([package for package in packages if package not in ABOVE_RECORDINGS], (*SOURCE, *DATA))


def _hash_of(packages: Sequence[str], suffixes: tuple[str, ...]) -> str:
    found = sha256()
    sources = [path for package in packages for path in _files_in(package, suffixes)]
    for path in (*sources, CATALOGUE):
        with open(f"{HOME}/{path}", "rb", buffering=0) as file:
            found.update(path.encode() + b"\0" + file.read().replace(b"\r\n", b"\n"))
    return f"{orrery.__version__}+{found.hexdigest()[:12]}"


def _files_in(folder: str, suffixes: tuple[str, ...]) -> Iterator[str]:
    """Yields the paths of the files below a folder of the package, in the same order on every system."""
    for entry in sorted(os.scandir(HOME / folder), key=lambda each: each.name):
        if entry.is_dir() and entry.name != "__pycache__":
            yield from _files_in(f"{folder}/{entry.name}", suffixes)
        elif entry.name.endswith(suffixes) and not entry.name.startswith("."):
            yield f"{folder}/{entry.name}"
