"""The tests of this folder pass on Korean Windows under Wine, from a wheel, and Linux can use what they stored."""

import os
import shutil
import subprocess
import sys
from contextlib import closing

import pytest
from live_server import ROOT
from test_system_class import FOLDER, HAND_IN, LESSON, assert_class_is_resumed, grades_in, start_class

from orrery.run.release import release

pytestmark = [pytest.mark.integration, pytest.mark.needs("micromamba", "wine", "x86_64-w64-mingw32-ld")]

WINE = ROOT / "build" / "wine"


def output_of(*command, cwd=ROOT):
    environment = {name: value for name, value in os.environ.items() if not name.startswith(("PYTEST", "PYTHON"))}
    done = subprocess.run(command, cwd=cwd, env=environment, stdin=subprocess.DEVNULL, capture_output=True, check=False)
    assert done.returncode == 0, (done.stdout + done.stderr).decode("cp949", "replace")
    return done.stdout.decode("cp949", "replace")


def install_wheel(venv):
    """Creates a Windows venv with Orrery's wheel and pytest, and returns the command that starts its Python."""
    output_of(ROOT / "tests/support/windows-python", WINE)
    output_of(WINE / "run", WINE / "windows/python.exe", "-m", "venv", "--without-pip", f"Z:{venv}")
    output_of(sys.executable, "-m", "hatchling", "build", "--target", "wheel", "--directory", venv)
    output_of(
        "uv", "pip", "install", "--python", sys.executable, "--python-platform", "windows",
        "--target", venv / "Lib/site-packages", "--constraint", "requirements/dev.txt",
        *venv.glob("*.whl"), "pytest", "hypothesis", "httpx",
    )
    return [WINE / "run", venv / "Scripts/python.exe"]


def test_a_class_works_under_wine_and_continues_on_linux(tmp_path, monkeypatch):
    for name in ("system", "support"):  # without backend/, so that only the wheel can be imported
        shutil.copytree(ROOT / "tests" / name, tmp_path / "tests" / name)
    for name in ("tests/conftest.py", "tests/promises.toml", "tests/weekly.toml", "pyproject.toml"):
        shutil.copy(ROOT / name, tmp_path / name)
    python = install_wheel(tmp_path / "가상 환경")
    try:
        output_of(*python, "-m", "pytest", "-m", "portable or not integration", "--basetemp=stored", cwd=tmp_path)
        assert output_of(*python, "-c", "from orrery.run.release import *; print(release())").strip() == release()
    finally:
        output_of(WINE / "stop")
    (folder,) = (tmp_path / "stored").glob(f"*0/{FOLDER}")
    monkeypatch.chdir(folder)
    with closing(start_class(folder)) as server:
        assert_class_is_resumed(server)
    assert server.cli("grade", HAND_IN, "--lesson", LESSON, "--csv", "linux.csv").returncode == 0
    assert grades_in(folder / "linux.csv") == [("학생 1", "3")]
    assert (folder / "linux.csv").read_bytes() == (folder / "grades.csv").read_bytes()
