"""Identifies the code that computed a run: the version, and a hash of the source that determines a run.

The version alone is not enough: nearly every change to the simulation between two releases changes what happens.
"""

from functools import cache
from hashlib import sha256
from pathlib import Path

import orrery

# The packages that determine what happens in a run.
PACKAGES = (
    "apiserver", "client", "cluster", "controllers", "etcd", "etcd_api", "images", "kernel", "machinery", "node",
    "raft", "run", "scheduler", "terminal", "userland",
)
STAMP = "release.txt"  # has the answer in a static site, which has no source


@cache
def release() -> str:
    """The version and a hash of the simulation's source, such as "0.1.0+5f0c2a9b71d3"."""
    home = Path(orrery.__file__).parent
    if (home / STAMP).exists():
        return (home / STAMP).read_text()
    found = sha256()
    for package in PACKAGES:
        for file in sorted((home / package).rglob("*")):
            if file.suffix in (".py", ".yaml"):
                found.update(file.relative_to(home).as_posix().encode() + b"\0")
                found.update(file.read_bytes())
    return f"{orrery.__version__}+{found.hexdigest()[:12]}"
