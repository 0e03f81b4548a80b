"""Reads texts that people paste, in a thread of its own and one at a time, so that the event loop goes on."""

import asyncio
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor

import orjson
from pydantic import ValidationError

from orrery.records.actions import ApplyRequest
from orrery.records.objects import TryRequest
from orrery.run.documents import RunDocument, read_run
from orrery.runner.pasted_documents import read_objects

_reader = ThreadPoolExecutor(1, "reading")


async def read_in_thread[T](read: Callable[[str], T], text: str) -> T:
    """The result of `read`, without blocking the event loop."""
    return await asyncio.get_running_loop().run_in_executor(_reader, read, text)


async def as_json(body: bytes, model: type[ApplyRequest] | type[TryRequest]) -> bytes:
    """A request whose `text` is YAML, with JSON instead, which a run reads quickly. Raises PasteError."""
    try:
        request = model.model_validate_json(body)
    except ValidationError:
        return body  # the run says what is wrong with it
    objects = await read_in_thread(read_objects, request.text)
    text = orjson.dumps({"apiVersion": "v1", "kind": "List", "items": objects}).decode()
    return request.model_copy(update={"text": text}).model_dump_json().encode()


async def read_step_run(text: str, t_ns: int | None, name: str) -> RunDocument | None:
    """The run of a prepared step up to an instant, for a branch; None without a text."""
    run = await read_in_thread(read_run, text) if text else None
    return run and run.until(t_ns).model_copy(update={"name": name})
