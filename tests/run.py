"""Runs the Python tests: all but the long ones for `make test`, or with --long those. Other arguments go to pytest.

The browser tests run first. They mostly wait for the page, so most other tests run in the background at the lowest
priority; their output is printed at the end. Tests that talk to servers depend on real time and run after the browser
tests. If one of these fails, it is run again with nothing else running: a busy machine can be too slow for it. The last
lines name every test that was repeated.
"""

import argparse
import json
import os
import signal
import subprocess
import sys
import time
from pathlib import Path
from typing import NamedTuple

ROOT = Path(__file__).resolve().parents[1]
BROWSER_FOLDER = "tests/browser"
SERVER_FOLDERS = tuple(
    f"tests/{name}" for name in ("branches", "cli", "clients", "compat", "exercises", "remote", "web")
)
FAILED, NO_TESTS = 1, 5  # pytest's exit codes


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
        command = [sys.executable, "-m", "pytest", "-o", f"cache_dir={self.cache}", *self.arguments, *more]
        return subprocess.call(command, cwd=ROOT)

    def _failed(self) -> list[str]:
        path = self.cache / "v" / "cache" / "lastfailed"
        return sorted(json.loads(path.read_text())) if path.exists() else []


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--long", action="store_true", help="also runs the browser tests against a static site")
    parser.add_argument("--share", action="store_true", help="only this commit's share")
    options, more = parser.parse_known_args()
    share = ("--share",) if options.share else ()
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(143))
    build, begun_s = ROOT / "build", time.monotonic()
    build.mkdir(exist_ok=True)
    of_browsers = [each for each in more if each == "--screenshots"]
    more = [each for each in more if each not in of_browsers]
    # The tests of a file often share a cluster, so one worker runs them in order. Long tests are too uneven for that.
    on_all_cores = ("-n", "auto", "--dist", "worksteal" if options.long else "loadfile")
    chosen = ("-m", "long" if options.long else "not long", *more)
    groups = {Group(build / "browser-tests", (BROWSER_FOLDER, *chosen, *of_browsers)): share}
    if options.long:
        groups[Group(build / "site-tests", (BROWSER_FOLDER, "--site", *more))] = share
    groups[Group(build / "server-tests", (*SERVER_FOLDERS, *chosen))] = (*share, *on_all_cores)
    ignored = [f"--ignore={folder}" for folder in (BROWSER_FOLDER, *SERVER_FOLDERS)]
    with (build / "tests.log").open("wb") as output:
        others = subprocess.Popen(
            [sys.executable, "-m", "pytest", "tests", *on_all_cores, *chosen, *share, *ignored], cwd=ROOT,
            stdout=output, stderr=subprocess.STDOUT, start_new_session=True, preexec_fn=yield_to_others,
        )
        try:
            statuses = {group: group.run(*arguments) for group, arguments in groups.items()}
            print("The tests in the background go on; what they print follows.", flush=True)
            rest = others.wait()
        finally:
            if others.poll() is None:
                os.killpg(others.pid, signal.SIGTERM)
    sys.stdout.buffer.write((build / "tests.log").read_bytes())
    sys.stdout.flush()
    repeated: list[str] = []
    for group, status in statuses.items():
        if status == FAILED:
            statuses[group], lines = group.repeat()
            repeated += lines
    print(f"Repeated tests: {len(repeated)}", *repeated, sep="\n  ")
    print(f"The tests took {(time.monotonic() - begun_s) / 60:.1f} minutes.")
    return next((status for status in (*statuses.values(), rest) if status not in (0, NO_TESTS)), 0)


if __name__ == "__main__":
    sys.exit(main())
