"""While `orrery serve` starts, its page shows how far it has come, and everything else waits."""

import asyncio
import os
import signal
import socket
import ssl
import subprocess
import sys
from contextlib import closing, suppress
from pathlib import Path
from urllib.request import urlopen

import pytest
from live_server import AS_USERS_DO, SMALL_CLUSTER, LiveServer
from waiting import HANG_S, until

from orrery.bench.ports import free_port
from orrery.cluster import load
from orrery.server.web.entrance import Entrance, WaitingApp
from orrery.server.web.server import ServerOptions, serve
from orrery.server.web.starting_page import StartingPage

pytestmark = pytest.mark.integration

BROWSER = """import sys, urllib.request
with open(sys.argv[0] + ".log", "a") as log:
    print(sys.argv[1], urllib.request.urlopen(sys.argv[1]).status, file=log)
"""


async def get(port, path, tls=None):
    reader, writer = await asyncio.open_connection("127.0.0.1", port, ssl=tls)
    writer.write(f"GET {path} HTTP/1.1\r\nhost: localhost\r\nconnection: close\r\n\r\n".encode())
    try:
        return (await reader.read()).decode()
    finally:
        writer.close()


def test_early_requests_at_all_ports_are_answered_once_the_cluster_is_ready(tmp_path, monkeypatch):
    monkeypatch.setenv("ORRERY_STATE", str(tmp_path))
    port, kube_port, etcd_port = free_port(), free_port(), free_port()
    tls = ssl.create_default_context()
    tls.check_hostname, tls.verify_mode = False, ssl.CERT_NONE

    async def start():
        entrance, steps, is_ready = Entrance(StartingPage(has_shop=True)), [], asyncio.Event()
        entrance.starting.reach = steps.append
        await entrance.open("127.0.0.1", port, kube_port, "127.0.0.1", [etcd_port])
        places = ((port, "/healthz"), (port, "/api/info"), (kube_port, "/version", tls), (etcd_port, "/health"))
        early = [asyncio.ensure_future(get(*place)) for place in places]
        page = await get(port, "/?lang=ko")
        assert "200 OK" in page and '<li id="loading" aria-current="step">시뮬레이터' in page
        assert not any(each.done() for each in early)

        options = ServerOptions(port=port, kube_port=kube_port, etcd_ports=(etcd_port,), demo=True)
        serving = asyncio.ensure_future(serve(1, config, options, on_ready=is_ready.set, entrance=entrance))
        try:
            for answer in asyncio.as_completed(early):
                assert (await answer).startswith("HTTP/1.1 200")
            assert is_ready.is_set() and steps == ["booting", "shop"]
            assert "orrery-starting" not in await get(port, "/")
        finally:
            serving.cancel()
            with suppress(asyncio.CancelledError):
                await serving

    config = load(Path(SMALL_CLUSTER.partition("=")[2]))
    asyncio.run(start())


def test_the_page_answers_when_the_browser_is_opened(tmp_path, monkeypatch):
    browser, log = tmp_path / "browser", tmp_path / "browser.log"
    browser.write_text(f"#!{sys.executable}\n{BROWSER}")
    browser.chmod(0o755)
    monkeypatch.setenv("BROWSER", str(browser))
    monkeypatch.setenv("DISPLAY", ":0")
    with closing(LiveServer(tmp_path, "--no-data", "--open", SMALL_CLUSTER, program=AS_USERS_DO)) as server:
        until(lambda: log.exists() and log.read_text(), "the browser has its answer")
    assert log.read_text() == f"{server.address} 200\n"


@pytest.mark.parametrize("name", ["SIGINT", "SIGTERM"])
def test_a_signal_during_the_start_ends_all_processes_quietly(tmp_path, monkeypatch, name):
    monkeypatch.setenv("ORRERY_STATE", str(tmp_path))
    port = free_port()
    command = [
        sys.executable, "-m", "orrery.cli", "serve", "--no-data", SMALL_CLUSTER, "--port", str(port), "--kube-port",
        str(free_port()), "--etcd-ports", "off",
    ]

    def has_page():
        with suppress(OSError), urlopen(f"http://127.0.0.1:{port}/", timeout=HANG_S):
            return True

    with subprocess.Popen(command, stderr=subprocess.PIPE, text=True, start_new_session=True) as server:
        try:
            until(has_page, "the starting page answers")
        finally:
            os.killpg(server.pid, signal.Signals[name])
        errors = server.communicate(timeout=HANG_S)[1]
    assert server.returncode == 0 and "Traceback" not in errors, errors


@pytest.mark.parametrize(("kind", "answer"), [("http", {"status": 503}), ("websocket", {"type": "websocket.close"})])
def test_a_request_that_waits_for_a_start_that_fails_is_refused_without_an_error(kind, answer):
    sent = []

    async def send(message):
        sent.append(message)

    async def fail():
        waiting = asyncio.ensure_future(WaitingApp()({"type": kind}, None, send))
        await asyncio.sleep(0)
        waiting.cancel()
        await waiting

    asyncio.run(fail())
    assert answer.items() <= sent[0].items()


def test_an_etcd_port_that_is_in_use_does_not_stop_the_start():
    async def start(taken):
        entrance = Entrance(StartingPage())
        await entrance.open("127.0.0.1", free_port(), free_port(), "127.0.0.1", [taken])
        entrance.server.should_exit = True
        await entrance.serving
        entrance.kube_sockets[0].close()
        return entrance.etcd_sockets

    with socket.create_server(("127.0.0.1", 0)) as other:
        assert asyncio.run(start(other.getsockname()[1])) == {}
