"""Runs all Python tests but the long ones; `make test` uses it.

The browser tests run first. They mostly wait for the page, which plays at a pace that people can follow, so most other
tests run in the background at the lowest priority; their output is printed at the end. Tests that talk to servers
depend on real time and run after the browser tests. Tests of these two groups that fail are run again with nothing else
running: a busy machine can be too slow for them.
"""

import os
import signal
import subprocess
import sys
from pathlib import Path

ROOT = Path(__file__).resolve().parents[1]
SERVER_FOLDERS = ("tests/branches", "tests/cli", "tests/clients", "tests/web")
QUICK = ("-m", "not long")
BROWSER = ("-o", "cache_dir=build/browser-tests", *QUICK, "tests/browser")
SERVERS = ("-o", "cache_dir=build/server-tests", *QUICK, *SERVER_FOLDERS)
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


def pytest(*arguments: str) -> int:
    return subprocess.call([sys.executable, "-m", "pytest", *arguments], cwd=ROOT)


def main() -> int:
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(143))
    log = ROOT / "build" / "tests.log"
    log.parent.mkdir(exist_ok=True)
    ignored = [f"--ignore={folder}" for folder in ("tests/browser", *SERVER_FOLDERS)]
    with log.open("wb") as output:
        others = subprocess.Popen(
            ["sh", "-c", IN_THE_BACKGROUND, sys.executable, *ON_ALL_CORES, *QUICK, *ignored, "tests"], cwd=ROOT,
            stdout=output, stderr=subprocess.STDOUT, start_new_session=True, preexec_fn=yield_to_others,
        )  # fmt: skip
        try:
            browser = pytest(*sys.argv[1:], *BROWSER)
            servers = pytest(*ON_ALL_CORES, *SERVERS)
            print("The tests in the background go on; what they print follows.", flush=True)
            rest = others.wait()
        finally:
            if others.poll() is None:
                os.killpg(others.pid, signal.SIGTERM)
    sys.stdout.buffer.write(log.read_bytes())
    sys.stdout.flush()
    if browser == 1:
        browser = pytest("--last-failed", *BROWSER)
    if servers == 1:
        servers = pytest("--last-failed", *SERVERS)
    return browser or servers or rest


if __name__ == "__main__":
    sys.exit(main())
