"""Identifies the code that computed a run: the version, and a hash of the source that determines a run.

The version alone is not enough: nearly every change to the simulation between two releases changes what happens.
"""

from collections.abc import Sequence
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
ABOVE_RECORDINGS = ("bench", "cli", "server", "site")
SOURCE, DATA = (".py", ".yaml"), (".txt", ".gz")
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


def _hash_of(packages: Sequence[str], suffixes: Sequence[str]) -> str:
    found = sha256()
    for package in packages:
        for file in sorted((HOME / package).rglob("*"), key=lambda path: path.parts):  # Windows would ignore case
            if file.suffix in suffixes and not file.name.startswith("."):
                found.update(file.relative_to(HOME).as_posix().encode() + b"\0")
                found.update(file.read_bytes().replace(b"\r\n", b"\n"))
    return f"{orrery.__version__}+{found.hexdigest()[:12]}"
