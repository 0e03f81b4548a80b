"""The README's ways to start Orrery, and its largest cluster."""

import os
import signal
import subprocess
import sys
from contextlib import contextmanager

import httpx
import psutil
import pytest
from checkouts import copy_checkout
from http_clients import http_client
from live_server import ROOT
from waiting import HANG_S, until

from orrery.bench.ports import free_port
from orrery.cli.application import run as orrery

pytestmark = pytest.mark.integration


@contextmanager
def started(command, folder, **variables):
    """The process, once its server answers at the address."""
    port, log = free_port(), folder / "log"
    arguments = f"--port {port} --kube-port {free_port()} --etcd-ports off --no-data --checkpoint-memory 300Mi"
    with log.open("wb") as output:
        process = subprocess.Popen(
            command(arguments), cwd=folder, stdout=output, stderr=output, start_new_session=True,
            env={**os.environ, "ORRERY_STATE": str(folder / "state"), "PYTHONUNBUFFERED": "1", **variables},
        )

    def is_ready():
        assert process.poll() is None, log.read_text()
        return f":{port}" in log.read_text()

    try:
        until(is_ready)
        yield process, f"http://127.0.0.1:{port}"
    finally:
        os.killpg(process.pid, signal.SIGTERM)
        process.wait(HANG_S)


@pytest.mark.parametrize("more", ["", "--class --host 127.0.0.1"])
def test_make_run_opens_the_page_and_for_a_class_its_private_address(tmp_path, more):
    browser, opened = tmp_path / "browser", tmp_path / "opened"
    browser.write_text(f'#!/bin/sh\necho "$1" > {opened}\n')
    browser.chmod(0o755)

    def make(arguments):
        return ["make", "-C", ROOT, "--assume-old=.venv/run.stamp", "run", f"ARGS={arguments} {more}"]

    with started(make, tmp_path, BROWSER=str(browser), DISPLAY=":99") as (process, address):
        shown = until(lambda: opened.exists() and opened.read_text().strip())
        assert shown.startswith(address) and ("#present=" in shown) == bool(more)
        assert until(lambda: shown.rstrip("/") in (tmp_path / "log").read_text())
        assert httpx.get(shown, timeout=HANG_S).status_code == 200
        shop = {"resource": "deployments", "namespace": "shop", "name": "frontend"}
        assert httpx.get(f"{address}/api/object", params=shop).json()["object"]["status"]["readyReplicas"] == 3
        sockets = (each for child in psutil.Process(process.pid).children(True) for each in child.net_connections())
        assert {each.laddr.ip for each in sockets if each.status == "LISTEN"} == {"127.0.0.1"}


def test_uv_installs_the_locked_versions_and_starts_the_demo(tmp_path):
    copy = copy_checkout(tmp_path / "내 Orrery")

    def uv(arguments):
        return ["uv", "run", "start.py", *arguments.split()]

    with started(uv, copy, BROWSER="true") as (_, address), http_client(address) as page:
        assert "cart" in page.get("/api/objects?resource=deployments").text
    installed = subprocess.check_output([copy / ".venv/bin/pip", "freeze", "--exclude-editable"], text=True).split()
    locked = (ROOT / "requirements/run.txt").read_text().split()
    assert installed and {each.lower().replace("_", "-") for each in installed} <= {*locked}
    assert not (copy / "uv.lock").exists()
    assert subprocess.call(uv("--help"), cwd=copy, env=os.environ | {"UV_OFFLINE": "1", "UV_NO_CACHE": "1"}) == 0
    assert subprocess.call(uv("--test -k hangs"), cwd=copy) == 0


def test_an_installed_package_serves_its_page(tmp_path):
    """Its dependencies are those of this environment."""
    install = ["pip", "install", "--quiet", "--no-deps", "--no-build-isolation", "--target", tmp_path / "lib", ROOT]
    subprocess.run([sys.executable, "-m", *install], check=True)
    where = [sys.executable, "-c", "import orrery; print(orrery.__file__)"]
    variables = {"PYTHONPATH": str(tmp_path / "lib")}
    assert subprocess.check_output(where, env=os.environ | variables, text=True).startswith(str(tmp_path))

    def serve(arguments):
        return [tmp_path / "lib" / "bin" / "orrery", "serve", *arguments.split()]

    with started(serve, tmp_path, **variables) as (_, address), http_client(address) as page:
        script = page.get("/").text.partition('type="module"')[2].partition('src="')[2].partition('"')[0]
        assert script.endswith(".js") and page.get(script).status_code == 200
        assert len(page.get("/api/objects?resource=nodes").json()["rows"]) > 3
        assert len(page.get("/api/exercises").json()["exercises"]) > 30
        assert "<h1" in page.get("/manual/project/CHANGELOG.html").text


def test_the_largest_cluster_boots(tmp_path, capsys):
    """A cluster has booted when all its nodes are Ready."""
    path = tmp_path / "large.yaml"
    for planes, workers, is_allowed in ((7, 200, True), (8, 200, False), (7, 201, False)):
        path.write_text(f"apiVersion: orrery.dev/v1\nkind: Cluster\ncontrolPlanes: {planes}\nworkers: {workers}")
        assert (orrery(["run", "--config", str(path), "--for", "1s"]) == 0) == is_allowed
        assert is_allowed or "must be a whole number from 1 to" in capsys.readouterr().err
