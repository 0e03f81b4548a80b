"""Reads the JSON bodies of the server's own routes with the parser that a run uses.

FastAPI would use Python's parser, which lets through half of a surrogate pair. Such a text cannot be saved or sent on.
"""

import json
from collections.abc import Callable, Coroutine
from typing import Any

from fastapi import HTTPException, Request, Response
from fastapi.routing import APIRoute
from pydantic_core import from_json


class JsonRoute(APIRoute):
    def get_route_handler(self) -> Callable[[Request], Coroutine[Any, Any, Response]]:
        handle = super().get_route_handler()

        async def handle_json(request: Request) -> Response:
            return await handle(_JsonRequest(request.scope, request.receive))

        return handle_json


class _JsonRequest(Request):
    async def json(self) -> Any:
        body = await self.body()
        try:
            return from_json(body.decode(json.detect_encoding(body)))  # Windows' tools may send UTF-16, or a BOM
        except UnicodeDecodeError:
            raise HTTPException(422, "the request: Invalid JSON: it is not encoded as UTF-8") from None
        except ValueError as error:
            raise HTTPException(422, f"the request: Invalid JSON: {error}") from None
