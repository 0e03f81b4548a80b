"""The page's HTTP API.

Most requests are passed on to the run of their branch, which answers them (`orrery.host.api`). What concerns several
runs, or none, is answered here, one file an area. Requests that change something are POSTs. A refusal is one sentence
and the field that it is about.
"""

from fastapi import APIRouter

from orrery.branches.run_manager import RunManager
from orrery.classroom.shelf import Shelf
from orrery.web.api import branches, forwarding, general, prometheus, recording, rehearsals, runs, scenes, schema


def router(manager: RunManager, shelf: Shelf) -> APIRouter:
    """All routes below /api."""
    api = APIRouter(prefix="/api")
    for area in (branches, general, prometheus, recording, runs, scenes, schema):
        area.add(api, manager)
    rehearsals.add(api, manager, shelf)
    forwarding.add(api, manager)  # takes what the others leave
    return api
