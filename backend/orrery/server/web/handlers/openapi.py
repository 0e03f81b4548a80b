"""GET /openapi.json, which is generated when it is first requested."""

import asyncio
from functools import cache
from typing import Any

import orjson
from fastapi import FastAPI, Response

from orrery.runner.contents import returns
from orrery.runner.refusals import JSON


def add_openapi(app: FastAPI) -> None:
    """Adds the route to an application that has all its other routes."""
    one_at_a_time = asyncio.Lock()

    @cache
    def generate() -> bytes:
        from orrery.server.web.openapi.document import document_of  # it imports all handlers of a run

        return orjson.dumps(document_of(app))

    @app.get("/openapi.json")
    @returns(dict[str, Any])
    async def openapi() -> Response:
        """Returns this description of the API, in OpenAPI 3.1."""
        async with one_at_a_time:
            return Response(await asyncio.to_thread(generate), media_type=JSON)
