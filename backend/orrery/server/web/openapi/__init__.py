"""GET /openapi.json: the description of the HTTP API, which is generated when it is first requested.

docstrings    reads a route's summary, and the meaning of its parameters and status codes, from its handler's docstring
handlers      finds the handlers of each route, and what they read and return
document      combines these with the route table and the models' schemas

A handler's docstring is the route's public description:

    Returns a chapter of the recording.

    Further paragraphs are optional.

    `number`: The chapter's number.
    404: The chapter is no longer stored.

Types and limits come from the signature. A handler that reads or returns plain bytes declares them with the decorators
in `orrery.runner.contents`.
"""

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
