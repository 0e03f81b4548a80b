"""The web server's application with runs that only note what is asked of them."""

import asyncio
from collections.abc import Callable, Coroutine
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import httpx

from orrery.runner.refusals import HttpReply
from orrery.server.branches.branch import BranchExercise, BranchUsage
from orrery.server.branches.run_links import RunLinks
from orrery.server.web.access.hosts import HostNames
from orrery.server.web.access.people import People
from orrery.server.web.access.public_url import PublicUrl
from orrery.server.web.app import create_api
from orrery.server.web.handlers.manual import add_manual
from orrery.server.web.handlers.openapi import add_openapi
from orrery.server.web.handlers.page import add_page


class FakeRuns:
    """Stands for a RunManager. `asked` has each request that reached a run: branch, method, path and person."""

    def __init__(self, *branches: str) -> None:
        self.asked: list[tuple[str, str, str, str]] = []
        self.waits_for_vote = lambda branch_id: False
        root = Path(__file__).with_name("no-data")
        self.store, self.run_bytes = SimpleNamespace(root=root, links=RunLinks(root)), 2**30
        self.branches = {name: self._branch(name) for name in ("main", *branches)}

    def find(self, name: str) -> Any:
        return self.branches[name or "main"]

    def _branch(self, name: str) -> Any:
        async def request(method: str, path: str, query: str = "", body: bytes = b"", *, person: str = "") -> HttpReply:
            self.asked.append((name, method, path, person))
            return HttpReply(b"{}")

        return SimpleNamespace(
            id=name, name=name, owner="", state="ready", usage=BranchUsage(), exercise=BranchExercise(),
            connection=SimpleNamespace(request=request),
        )


def application(runs: FakeRuns, host: str = "127.0.0.1", people: People | None = None, public_url: str = "") -> Any:
    manager: Any = runs
    hosts = HostNames(host, public_url=PublicUrl.parse(public_url) if public_url else None)
    app = create_api(manager, hosts=hosts, people=people or People(), kubeconfig=lambda name, _: f"for {name}")
    add_page(app)
    add_manual(app)
    add_openapi(app)
    return app


def browse(app: Any, visit: Callable[[httpx.AsyncClient], Coroutine[Any, Any, None]], url: str) -> None:
    """Runs `visit` with a client of the application, without a socket."""

    async def run() -> None:
        async with httpx.AsyncClient(transport=httpx.ASGITransport(app), base_url=url) as client:
            await visit(client)

    asyncio.run(run())
