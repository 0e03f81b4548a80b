"""`orrery serve` exits soon after SIGTERM with exit code 0, whatever connections and runs are active."""

from __future__ import annotations

import asyncio
import json
import signal
import ssl
from pathlib import Path

import pytest
import websockets
from live_server import AS_USERS_DO, SMALL_CLUSTER, LiveServer
from waiting import HANG_S

pytestmark = pytest.mark.integration

WITHOUT_ITS_BODY = (
    b"POST /api/apply HTTP/1.1\r\nhost: localhost\r\ncontent-type: application/json\r\ncontent-length: 90\r\n"
    b"expect: 100-continue\r\n\r\n"
)


def test_it_exits_while_pages_terminals_watches_and_requests_are_open(tmp_path: Path) -> None:
    server = LiveServer(tmp_path, SMALL_CLUSTER, program=AS_USERS_DO)
    token = (tmp_path / "state" / "token").read_text().strip()
    tls = ssl.create_default_context()
    tls.check_hostname, tls.verify_mode = False, ssl.CERT_NONE

    async def stay() -> None:
        address = f"ws://127.0.0.1:{server.port}/ws"
        async with (
            websockets.connect(address, origin=server.address, max_size=None) as page,  # type: ignore[arg-type]
            websockets.connect(f"{address}/terminal", origin=server.address) as terminal,  # type: ignore[arg-type]
        ):
            await page.send(json.dumps({"type": "hello"}))
            await terminal.send(json.dumps({"type": "line", "text": "kubectl get pods -A -w"}))
            await page.recv()
            await terminal.recv()
            watch, asking = await asyncio.open_connection("127.0.0.1", server.kube_port, ssl=tls)
            head = f"GET /api/v1/pods?watch=true HTTP/1.1\r\nhost: localhost\r\nauthorization: Bearer {token}\r\n\r\n"
            asking.write(head.encode())
            assert b"200" in await watch.readline()
            response, request = await asyncio.open_connection("127.0.0.1", server.port)
            request.write(WITHOUT_ITS_BODY)
            assert b"100 Continue" in await response.readline()
            server.process.send_signal(signal.SIGTERM)
            await asyncio.to_thread(server.process.wait, HANG_S)

    try:
        asyncio.run(stay())
        assert server.process.returncode == 0
        log = server.log.read_text()
        assert "Traceback" not in log and "ERROR" not in log, log
    finally:
        server.process.kill()
