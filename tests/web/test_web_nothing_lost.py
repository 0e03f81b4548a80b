"""Through the routes: no action is without effect, and a full disk or a damaged file is one sentence."""

import asyncio
import json
import logging
from pathlib import Path
from typing import Any

import httpx
import pytest
from fake_runs import application
from full_disk import full_disk
from waiting import until_async

from orrery.cluster import parse
from orrery.runner.storage.recording_files import chapters_in
from orrery.server.branches.run_manager import RunManager
from orrery.server.branches.run_store import RunStore

pytestmark = pytest.mark.integration

SMALL = "apiVersion: orrery.dev/v1\nkind: Cluster\ncontrolPlanes: 1\nworkers: 1\n"


def config_map(name: str) -> dict[str, str]:
    return {"text": json.dumps({"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": name}})}


async def made(client: httpx.AsyncClient, branch: str, message: str = "") -> Any:
    async def look() -> Any:
        view = next(view for view in (await client.get("/api/branches")).json() if view["id"] == branch)
        return view["state"] != "making" and message in json.dumps(view["message"]) and view

    return await until_async(look)


async def act_without_a_page(client: httpx.AsyncClient) -> str:
    """Returns a branch with three actions."""
    now_ns = (await made(client, "main"))["now_ns"]
    branch: str = (await client.post("/api/fork", json={"t_ns": now_ns})).json()["id"]
    await made(client, branch)
    paused = await client.post(f"/api/apply?branch={branch}", json=config_map("first"))
    assert paused.status_code == 202 and "the clock is paused" in paused.json()["message"]["en"]
    await client.post(f"/api/control?branch={branch}", json={"action": "play"})
    for name, verb in (("second", "created"), ("first", "unchanged")):
        done = await client.post(f"/api/apply?branch={branch}", json=config_map(name))
        assert (done.status_code, [result["verb"] for result in done.json()["results"]]) == (200, [verb])
    return branch


async def write_on_a_full_disk(client: httpx.AsyncClient, manager: RunManager, branch: str) -> None:
    run, folders = manager.branches[branch].folder.id, set((manager.store.root / "runs").iterdir())
    text = (await client.get("/api/run/file")).text
    with full_disk():
        for path, body in (
            ("branch", {"action": "rename", "id": branch, "name": "a"}),
            ("runs", {"action": "rename", "id": run, "name": "b"}), ("run", {"seed": 1}),
        ):
            refused = await client.post(f"/api/{path}", json=body)
            assert refused.status_code == 507 and "free some space" in refused.json()["error"]["message"], path
        assert manager.branches[branch].name not in ("a", "b"), "a name that was not saved is not shown"
        for path, body in (("fork", {"t_ns": manager.branches["main"].now_ns}), ("open", {"text": text})):
            answer = await client.post(f"/api/{path}", json=body)
            said = answer.json() if answer.status_code == 507 else await made(client, answer.json()["id"])
            assert "No space left on device; free some space" in str(said), path
    assert set((manager.store.root / "runs").iterdir()) == folders, "nothing half written is left"


async def open_a_damaged_run(client: httpx.AsyncClient, manager: RunManager, branch: str) -> None:
    folder = manager.branches[branch].folder
    await client.post("/api/branch", json={"action": "close", "id": branch})
    journal = folder.path / "inputs"
    journal.write_bytes(journal.read_bytes().replace(b"first", b"fisst", 1))
    listed = (await client.post("/api/runs", json={"action": "open", "id": folder.id})).json()["runs"]
    view = next(run for run in listed if run["id"] == folder.id)
    assert view["damaged"] and "1 of 3 actions cannot be read" in view["message"]["en"]
    opened = await made(client, view["branch"])
    assert opened["state"] == "ready" and "3개 중 1개" in opened["message"]["ko"]
    assert (await client.get(f"/api/run?branch={opened['id']}")).json()["inputs"] == 2
    first = chapters_in(folder.recording)[0]
    first.path.write_bytes(first.path.read_bytes()[:-9])
    assert (await client.get(f"/api/recording/{first.number}?branch={opened['id']}")).status_code == 410
    await made(client, opened["id"], "recording is damaged")


def test_an_unwatched_branch_a_full_disk_and_a_damaged_journal(
    tmp_path: Path, caplog: pytest.LogCaptureFixture
) -> None:
    async def visit() -> None:
        manager: Any = RunManager(7, parse(SMALL), RunStore(tmp_path), "real-time")
        transport = httpx.ASGITransport(application(manager))
        try:
            await manager.begin()
            async with httpx.AsyncClient(transport=transport, base_url="http://127.0.0.1") as client:
                branch = await act_without_a_page(client)
                await write_on_a_full_disk(client, manager, branch)
                await open_a_damaged_run(client, manager, branch)
        finally:
            manager.close()

    with caplog.at_level(logging.WARNING):
        asyncio.run(visit())
    assert "1 of 3 actions cannot be read" in caplog.text and "Traceback" not in caplog.text
