"""Compares today's speed with that of the first release: `make bench-release`. Needs the repository's history.

Each release runs in a process of its own. They take turns with short pieces of the same work, so that a busy machine
slows both alike. The result is the median ratio of these pairs; above 1, today's code is faster.

`--check` compares `orrery check` with the latest release instead, and `--server` compares whole servers with it.
"""

import argparse
import io
import os
import subprocess
import sys
import tarfile
from pathlib import Path
from statistics import median

from check_cpu import compare_checks
from server_cost import PARTS, USUAL, compare_servers

ROOT = Path(__file__).resolve().parents[2]
RELEASE = "ee7eefa"
LATEST = "a8eaa7a9"
WORKLOADS = Path(__file__).with_name("release_workloads.py")
PAIRS = {
    "kernel": 20, "cluster": 100, "store": 20, "etcd": 10, "raft": 10, "api": 3, "decisions": 5, "scheduling": 3,
}


def source_at(commit: str) -> Path:
    """Returns the `backend` folder of a commit, with the schemas that its build makes."""
    folder = ROOT / "build" / f"source-{commit}"
    source = folder / "backend"
    if not (source / "orrery" / "machinery" / "data").is_dir():
        archive = subprocess.run(
            ["git", "archive", commit, "backend", "hatch_build.py"], cwd=ROOT, capture_output=True, check=False
        )
        if archive.returncode:
            sys.exit(f"Commit {commit} is not in this checkout: run 'git fetch --unshallow'.")
        with tarfile.open(fileobj=io.BytesIO(archive.stdout)) as files:
            files.extractall(folder)
        subprocess.run([sys.executable, "hatch_build.py"], cwd=folder, check=True)
    return source


class Side:
    """One release's process, which does a piece of a workload whenever it is asked."""

    def __init__(self, source: Path, workload: str) -> None:
        self._process = subprocess.Popen(
            [sys.executable, WORKLOADS, workload], env={**os.environ, "PYTHONPATH": str(source)},
            stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True, bufsize=1,
        )

    def step(self) -> tuple[str, float]:
        """The title of the next piece, and how much of it is done in a second."""
        print(file=self._process.stdin)
        speed, _, title = self._process.stdout.readline().strip().partition(" ")
        return title, float(speed)

    def close(self) -> None:
        self._process.communicate()


def compare(today: Path, before: Path, workload: str, pairs: int) -> dict[str, list[tuple[float, float]]]:
    """The speeds of both sides in each pair, by title."""
    sides = Side(today, workload), Side(before, workload)
    speeds: dict[str, list[tuple[float, float]]] = {}
    turn = 0
    try:
        while not speeds or min(map(len, speeds.values())) < pairs:
            turn += 1
            order = 1 if turn % 2 else -1  # neither side is always the first
            (title, ours), (_, theirs) = [side.step() for side in sides[::order]][::order]
            speeds.setdefault(title, []).append((ours, theirs))
    finally:
        for side in sides:
            side.close()
    return speeds


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("workloads", nargs="*", metavar="WORKLOAD", help=f"any of {', '.join(PAIRS)}; default: all")
    parser.add_argument("--check", type=float, nargs="?", const=1.0, metavar="SCALE",
                        help="compare only the CPU time of `orrery check`; SCALE multiplies the size of the dump")
    parser.add_argument("--server", nargs="*", choices=PARTS,
                        help=f"compare only servers with an open page; default: {' '.join(USUAL)}")
    options = parser.parse_args()
    if options.server is not None:
        before = source_at(LATEST)
        if not (before.parent / "static").exists():  # its page is not measured, but has to exist
            (before.parent / "static").symlink_to(ROOT / "static")
        compare_servers(ROOT / "backend", before, options.server or USUAL)
        return
    if options.check is not None:
        compare_checks(ROOT / "backend", source_at(LATEST), options.check)
        return
    chosen = options.workloads or list(PAIRS)
    if unknown := [name for name in chosen if name not in PAIRS]:
        parser.error(f"there is no workload {unknown[0]}; choose from {', '.join(PAIRS)}")
    before = source_at(RELEASE)
    print(f"{'a second':60}{'today':>12}{'first release':>15}{'ratio':>7}")
    for workload in chosen:
        for title, pairs in compare(ROOT / "backend", before, workload, PAIRS[workload]).items():
            ours, theirs = (median(side) for side in zip(*pairs, strict=True))
            print(f"{title:60}{ours:12,.0f}{theirs:15,.0f}{median(a / b for a, b in pairs):7.2f}", flush=True)


if __name__ == "__main__":
    main()
