"""Who gets a place for a branch in a class, and what is on the disk when the server has answered."""

import asyncio
import os
from collections.abc import Awaitable, Callable
from pathlib import Path
from typing import Any

import httpx
import pytest
from full_disk import full_disk
from waiting import let_pass

from orrery.cluster import default_config
from orrery.run.documents import new_run
from orrery.runner.storage.run_folder import RunFolder
from orrery.server.branches.branch import MAIN, Branch
from orrery.server.branches.branch_starter import BranchStarter
from orrery.server.branches.run_manager import RunManager
from orrery.server.branches.run_store import SERVER, RunStore
from orrery.server.branches.server_state import ServerState
from orrery.server.web.access.branch_limits import FOR_PRESENTER
from orrery.server.web.access.hosts import HostNames
from orrery.server.web.access.people import People
from orrery.server.web.app import create_api

pytestmark = pytest.mark.integration

PLACES = 7

Browser = Callable[[str], Awaitable[httpx.AsyncClient]]
Visit = Callable[[RunManager, Browser], Awaitable[None]]


@pytest.fixture
def in_class(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Callable[[Visit], None]:
    """A server whose branches have folders, but no processes."""
    async def open_(starter: BranchStarter, branch: Branch, copy: object = None, *, demo=False) -> None:
        branch.status.change("ready")

    monkeypatch.setattr(BranchStarter, "open", open_)
    monkeypatch.setattr("orrery.server.branches.run_manager.MAX_BRANCHES", 1 + PLACES + FOR_PRESENTER)
    monkeypatch.setattr("orrery.server.branches.run_process.is_enough_for_a_branch", lambda starting: True)

    async def run(visit: Visit) -> None:
        manager = RunManager(7, default_config(), RunStore(tmp_path))
        await manager.begin()
        app = create_api(manager, hosts=HostNames("127.0.0.1"), people=People(is_class=True), kubeconfig=str.__add__)

        async def browser(address: str) -> httpx.AsyncClient:
            transport = httpx.ASGITransport(app, client=(address, 1))
            client = httpx.AsyncClient(transport=transport, base_url="http://127.0.0.1:8000")
            await client.post("/api/access/leave")  # gets a cookie
            return client

        try:
            await visit(manager, browser)
        finally:
            manager.close()

    return lambda visit: asyncio.run(run(visit))


async def join(manager: RunManager, client: httpx.AsyncClient) -> Any:
    """The new branch when it is ready; None if there is no place."""
    answer = await client.post("/api/access/branch", json={"name": "student"})
    if answer.status_code != 200:
        assert "no room" in answer.text
        return None
    branch = manager.branches[answer.json()["id"]]
    assert branch.making is not None
    await branch.making
    return branch


def test_a_branch_that_was_given_away_on_a_full_disk_has_its_owner_when_there_is_room(
    in_class: Callable[[Visit], None],
) -> None:
    async def visit(manager: RunManager, browser: Browser) -> None:
        branch = await join(manager, await browser("10.0.0.1"))
        with full_disk():
            branch.usage.give_to("somebody")
            manager.announce()
        manager.save_state()
        assert "somebody" in (manager.branches[MAIN].folder.path / "server.json").read_text()

    in_class(visit)


def test_leaving_closes_a_persons_branches(in_class: Callable[[Visit], None]) -> None:
    async def visit(manager: RunManager, browser: Browser) -> None:
        stays = await join(manager, await browser("10.0.0.1"))
        client = await browser("10.0.0.2")
        for _ in range(3):
            assert await join(manager, client)
            await client.post("/api/access/leave")
        assert list(manager.branches) == [MAIN, stays.id]

    in_class(visit)


@pytest.mark.parametrize("acts", [False, True])
def test_a_browser_that_forgets_its_cookie_cannot_take_all_places(
    in_class: Callable[[Visit], None], acts: bool
) -> None:
    async def visit(manager: RunManager, browser: Browser) -> None:
        first = await join(manager, await browser("10.0.0.1"))
        first.usage.note_use()
        for _ in range(PLACES + 2):
            if (branch := await join(manager, await browser("10.0.0.2"))) and acts:
                branch.usage.note_use()
        assert await join(manager, await browser("10.0.0.3"))
        assert first.id in manager.branches and len(manager.branches) == 1 + PLACES

    in_class(visit)


def test_students_behind_one_address_do_not_lose_their_work_to_each_other(in_class: Callable[[Visit], None]) -> None:
    async def visit(manager: RunManager, browser: Browser) -> None:
        for _ in range(PLACES):
            (await join(manager, await browser("10.0.0.1"))).usage.note_use()
        assert await join(manager, await browser("10.0.0.1")) is None

    in_class(visit)


def test_a_branch_is_on_the_disk_with_its_owner_when_the_server_answers(
    in_class: Callable[[Visit], None], monkeypatch: pytest.MonkeyPatch
) -> None:
    create_until = RunFolder.create_until
    monkeypatch.setattr(RunFolder, "create_until", lambda *given: (let_pass(0.1), create_until(*given)))

    async def visit(manager: RunManager, browser: Browser) -> None:
        client = await browser("10.0.0.1")
        for path in ("access/branch", "fork"):
            made = (await client.post(f"/api/{path}", json={"name": "mine", "t_ns": 0})).json()
            main = manager.branches[MAIN].folder.path
            known = ServerState.model_validate_json((main / SERVER).read_bytes()).branches[-1]
            assert (known.id, known.owner) == (made["id"], made["owner"]) and known.owner
            assert RunFolder(main.parent / known.run).document().name == "mine"

    in_class(visit)


def test_a_folder_that_a_crash_has_left_unfinished_is_removed(tmp_path: Path) -> None:
    crashed, other = RunStore(tmp_path), RunStore(tmp_path)
    left, whole, being_written = crashed.new_folder(), crashed.new_folder(), other.new_folder()
    whole.create(new_run(7, default_config(), 0))
    crashed.close()
    for folder in (left, whole, being_written):
        os.utime(folder.path, (0, 0))
    RunStore(tmp_path).trim()
    assert [folder.path.exists() for folder in (left, whole, being_written)] == [False, True, True]
    other.close()
