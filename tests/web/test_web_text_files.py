"""The server decodes the files that the page cannot."""

import base64

import httpx
import pytest
from fake_runs import FakeRuns, application, browse

pytestmark = pytest.mark.integration


def test_a_file_becomes_utf_8_or_is_refused_with_the_cause() -> None:
    async def visit(client: httpx.AsyncClient) -> None:
        async def send(data: bytes) -> httpx.Response:
            return await client.post("/api/text", json={"data": base64.b64encode(data).decode()})

        assert (await send("title: 수업\r\n".encode("cp949"))).content == "title: 수업\r\n".encode()
        binary = await send(bytes(range(256)))
        assert binary.status_code == 422 and "not a text file" in binary.json()["error"]["message"]
        assert (await client.post("/api/text", json={"data": "a"})).status_code == 422

    browse(application(FakeRuns()), visit, "http://127.0.0.1:8000")
