"""Runs all Python tests but the long ones; `make test` uses it.

The browser tests run first. They mostly wait for the page, which plays at a pace that people can follow, so most other
tests run in the background at the lowest priority; their output is printed at the end. Tests that talk to servers
depend on real time and run after the browser tests. Tests of these two groups that fail are run again with nothing else
running: a busy machine can be too slow for them. The last lines name every test that was repeated.
"""

import json
import os
import signal
import subprocess
import sys
from pathlib import Path
from typing import NamedTuple

ROOT = Path(__file__).resolve().parents[1]
SERVER_FOLDERS = ("tests/branches", "tests/cli", "tests/clients", "tests/web")
QUICK = ("-m", "not long")
ON_ALL_CORES = ("-n", "auto", "--dist", "worksteal")
IN_THE_BACKGROUND = '"$0" tests/support/pythons.py && exec "$0" -m pytest "$@"'


def yield_to_others() -> None:
    """Give this process and its children the lowest priority."""
    os.nice(19)
    try:
        # Linux may divide CPU time among sessions first, and apply priorities only within each session.
        Path("/proc/self/autogroup").write_text("19")
    except OSError:
        pass


class Group(NamedTuple):
    """Tests whose failures are repeated. pytest remembers these in `cache`."""

    cache: Path
    arguments: tuple[str, ...]

    def run(self, *more: str) -> int:
        return self._pytest("--cache-clear", *more)

    def repeat(self) -> tuple[int, list[str]]:
        """Run the failed tests again; returns pytest's status, and a line for each of them."""
        first = self._failed()
        status = self._pytest("--last-failed")
        second = self._failed()
        return status, [f"{'failed twice' if id in second else 'passed only when repeated'}: {id}" for id in first]

    def _pytest(self, *more: str) -> int:
        command = [sys.executable, "-m", "pytest", "-o", f"cache_dir={self.cache}", *more, *self.arguments]
        return subprocess.call(command, cwd=ROOT)

    def _failed(self) -> list[str]:
        path = self.cache / "v" / "cache" / "lastfailed"
        return sorted(json.loads(path.read_text())) if path.exists() else []


BROWSER = Group(ROOT / "build" / "browser-tests", (*QUICK, "tests/browser"))
SERVERS = Group(ROOT / "build" / "server-tests", (*QUICK, *SERVER_FOLDERS))


def main() -> int:
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(143))
    log = ROOT / "build" / "tests.log"
    log.parent.mkdir(exist_ok=True)
    ignored = [f"--ignore={folder}" for folder in ("tests/browser", *SERVER_FOLDERS)]
    with log.open("wb") as output:
        others = subprocess.Popen(
            ["sh", "-c", IN_THE_BACKGROUND, sys.executable, *ON_ALL_CORES, *QUICK, *ignored, "tests"], cwd=ROOT,
            stdout=output, stderr=subprocess.STDOUT, start_new_session=True, preexec_fn=yield_to_others,
        )
        try:
            statuses = {BROWSER: BROWSER.run(*sys.argv[1:]), SERVERS: SERVERS.run(*ON_ALL_CORES)}
            print("The tests in the background go on; what they print follows.", flush=True)
            rest = others.wait()
        finally:
            if others.poll() is None:
                os.killpg(others.pid, signal.SIGTERM)
    sys.stdout.buffer.write(log.read_bytes())
    sys.stdout.flush()
    repeated: list[str] = []
    for group, status in statuses.items():
        if status == 1:
            statuses[group], lines = group.repeat()
            repeated += lines
    print(f"Repeated tests: {len(repeated)}", *repeated, sep="\n  ")
    return statuses[BROWSER] or statuses[SERVERS] or rest


if __name__ == "__main__":
    sys.exit(main())
