# /// script
# requires-python = ">=3.8"
# ///
"""Installs Orrery with its locked dependencies into .venv, and starts the demo. Works on Linux, macOS and Windows.

    uv run start.py            start the demo shop; further options go to `orrery serve`
    uv run start.py --test     run the tests that work on every system; further options go to pytest

This file runs on any Python from 3.8 on. uv finds or downloads the one in .python-version for Orrery itself.
"""

from __future__ import annotations

import os
import shutil
import signal
import subprocess
import sys
import sysconfig

from hatch_build import (
    CATALOGUE,
    EXTRACTOR,
    ROOT,
    STAMP,
    bundle_sources,
    digest,
    fail,
    install,
    is_built,
    is_current,
    say,
)

VERSION = (ROOT / ".python-version").read_text().strip()
VENV = ROOT / ".venv"
PYTHON = VENV / ("Scripts/python.exe" if os.name == "nt" else "bin/python")
OTHER_SYSTEMS_PROGRAMS = VENV / ("bin" if os.name == "nt" else "Scripts")
# Relative to ROOT, because uv splits the path of a constraints file at spaces.
RUN_LOCK, DEV_LOCK = "requirements/run.txt", "requirements/dev.txt"
TEST_TOOLS = ("pytest", "hypothesis", "httpx")
PORTABLE_TESTS = (
    "tests/kernel", "tests/raft", "tests/main_job", "tests/system", "tests/repository/test_repository_checkout.py",
)


def main(arguments: list[str]) -> int:
    uv = os.environ.get("UV") or shutil.which("uv")
    if uv is None:
        fail("this script needs uv: install it as README.md describes, then run 'uv run start.py'.")
    if not has_environment():
        create_environment(uv)
    pip_install = [uv, "pip", "install", "--python", str(PYTHON), "--compile-bytecode"]
    install_orrery(pip_install)
    if arguments[:1] != ["--test"]:
        has_own_cluster = any(each.partition("=")[0] == "--from" for each in arguments)
        return run_module("orrery", "serve", "--open", *([] if has_own_cluster else ["--demo"]), *arguments)
    install([*pip_install, "--constraint", DEV_LOCK, *TEST_TOOLS], "uv")
    os.chdir(ROOT)
    selection = "portable or not integration"
    return run_module("pytest", "--quiet", "-m", selection, *PORTABLE_TESTS, *arguments[1:])


def has_environment() -> bool:
    """Returns whether .venv has a working Python of the right version."""
    check = [str(PYTHON), "-P", "-c", f"import sys; sys.exit(not sys.version.startswith('{VERSION}.'))"]
    try:
        return subprocess.call(check, stderr=subprocess.DEVNULL) == 0
    except OSError:
        return False


def create_environment(uv: str) -> None:
    """Creates .venv with a suitable Python, which uv downloads if necessary."""
    if OTHER_SYSTEMS_PROGRAMS.is_dir():
        fail(f"{VENV} was made on another system: give Windows and WSL a clone each, or delete that folder.")
    command = [uv, "venv", "--no-project", "--python", wanted_python(), str(VENV)]
    if (VENV / "pyvenv.cfg").exists():
        say(f"replacing {VENV}, which has no working Python {VERSION}")
        command.append("--clear")
    else:
        command.append("--allow-existing")  # an attempt that failed may have left some files
    say("setting up Python")
    install(command, "uv")


def wanted_python() -> str:
    """Returns the Python to ask uv for: the one that runs this script, if it is suitable."""
    # Some locked packages have no wheels for 32-bit or ARM Windows. The latter emulates x86-64.
    if sysconfig.get_platform() in ("win32", "win-arm64"):
        return f"cpython-{VERSION}-windows-x86_64-none"
    return sys.executable if sys.version.startswith(f"{VERSION}.") else VERSION


def install_orrery(pip_install: list[str]) -> None:
    """Installs the dependencies and builds the page, unless nothing has changed since the last time."""
    recipes = [ROOT / name for name in (RUN_LOCK, "pyproject.toml", "hatch_build.py")]
    stamp = f"{digest([*recipes, EXTRACTOR, CATALOGUE, *bundle_sources()])} {ROOT.as_uri()}"
    if is_current(VENV, stamp) and is_built():
        return
    say("installing the dependencies and building the page (one or two minutes, once)")
    install([*pip_install, "--no-deps", "--require-hashes", "--only-binary", ":all:", "-r", RUN_LOCK], "uv")
    install([*pip_install, "--no-deps", "--reinstall", "--build-constraint", DEV_LOCK, "--editable", "."], "uv")
    install([*pip_install, "--reinstall", "pip"], "uv")  # for `make` and `orrery site`
    (VENV / STAMP).write_text(stamp)


def run_module(*arguments: str) -> int:
    """Runs a module in .venv, leaves Ctrl-C to it, and returns its exit code."""
    command = [str(PYTHON), "-P", "-m", *arguments]
    os.environ.pop("PYTHONDONTWRITEBYTECODE", None)  # without bytecode, every start takes seconds longer
    if os.name != "nt":
        os.execv(PYTHON, command)
    sys.path.append(str(ROOT / "backend"))
    from orrery.system.windows_job import add_to_job

    signal.signal(signal.SIGINT, lambda *_: None)
    with subprocess.Popen(command) as child:
        add_to_job(child.pid, with_children=False)
        return child.wait()


if __name__ == "__main__":
    try:
        sys.exit(main(sys.argv[1:]))
    except KeyboardInterrupt:
        sys.exit(130)
