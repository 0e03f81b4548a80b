"""No process of Orrery imports code from the current folder, which may hold files that students have uploaded."""

import gc
import os
import re
import subprocess
import sys
from contextlib import closing
from pathlib import Path

import httpx
import pytest
from live_server import AS_USERS_DO, ROOT, SMALL_CLUSTER, LiveServer
from waiting import HANG_S

from orrery.cli.players import worker_pool
from orrery.runner.process.collector import YOUNG

MODULES = ("random", "socket", "warnings", "json", "click")
SERVICE = "apiVersion: v1\nkind: Service\nmetadata: {name: web}\nspec: {ports: [{port: 80}], selector: {app: web}}\n"


@pytest.fixture
def uploads(tmp_path, monkeypatch):
    """Makes a folder current whose modules leave a file when they are imported."""
    folder = tmp_path / "uploads"
    folder.mkdir()
    for name in MODULES:
        (folder / f"{name}.py").write_text(f"open({str(folder / f'{name}.imported')!r}, 'w').close()\n")
    monkeypatch.chdir(folder)
    monkeypatch.delenv("PYTHONSAFEPATH", raising=False)
    yield
    assert [each.name for each in folder.glob("*.imported")] == []


def orrery(*arguments, **variables):
    command = [sys.executable, "-m", "orrery", *arguments]
    return subprocess.run(command, capture_output=True, text=True, timeout=HANG_S, env=os.environ | variables)


@pytest.mark.integration
def test_serve_and_its_check_tab(uploads, tmp_path):
    with closing(LiveServer(tmp_path, SMALL_CLUSTER, program=AS_USERS_DO)) as server:
        assert server.get("/api/branches")[1][0]["state"] == "ready"
        files = [{"name": "a.yaml", "text": "a: [", "is_found": False}]
        checked = httpx.post(f"{server.address}/api/check", json={"name": "a", "files": files}, timeout=HANG_S)
        assert "a.yaml" in checked.text


@pytest.mark.integration
def test_grade(uploads):
    sample = ROOT / "tests/compat/94ab0748"
    arguments = (sample / "names-a-pod.json", "--lesson", sample / "mode.yaml")
    done = orrery("grade", *arguments, PYTHONPATH=f"{os.pathsep}{ROOT / 'backend'}")
    assert done.returncode == 0 and Path("grades.csv").exists(), done.stderr


@pytest.mark.integration
def test_check(uploads):
    Path("web.yaml").write_text(SERVICE)
    done = orrery("check", "web.yaml", "--quick")
    assert "web" in done.stdout, done.stderr


def test_only_one_module_names_the_python_to_start():
    """Use `python_command` from `orrery.system.python` to start a Python process."""
    found = set()
    for package in ("bench", "cli", "runner", "server", "site", "system", "teaching/scenes"):
        for path in (ROOT / "backend/orrery" / package).rglob("*.py"):
            text = path.read_text("utf-8")
            if re.search(r"\bsys\.(executable|orig_argv)\b|from sys import .*executable|[\"']python[\d.]*[\"'],", text):
                found.add(path.relative_to(ROOT / "backend/orrery").as_posix())
    assert found == {"system/python.py", "bench/etcd_real.py"}, "the latter looks for etcd beside Python"


@pytest.mark.integration
def test_workers_get_the_settings_of_the_garbage_collector():
    with worker_pool(1) as pool:
        assert pool.submit(gc.get_threshold).result()[0] == YOUNG
