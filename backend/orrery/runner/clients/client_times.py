"""Converts the times in requests and answers of real clients between their clock and the cluster's (see wall_time)."""

import re
from collections.abc import Callable, Mapping
from dataclasses import replace
from math import ceil
from typing import Any, NamedTuple

import orjson

from orrery.apiserver.requests import RequestInfo, resolve
from orrery.kernel import SECOND
from orrery.machinery.digits import is_decimal
from orrery.machinery.encoding.bodies import media_type
from orrery.machinery.encoding.protobuf import MEDIA_TYPE as PROTOBUF
from orrery.machinery.encoding.protobuf import decode_protobuf
from orrery.machinery.patch import JSON_PATCH
from orrery.machinery.time import parse_time
from orrery.machinery.wire import ApiRequest, ApiResponse, StatusError
from orrery.runner.clients import wall_time
from orrery.runner.clients.wall_time import Offset
from orrery.runner.process.live_run import LiveRun

_HAS_TIME = re.compile(rb"\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d")


class TranslatedRequest(NamedTuple):
    """A request with times of the cluster's clock."""

    query: dict[str, str]
    headers: dict[str, str]
    body: bytes


class Translator:
    """For the clients of one run. `wall` gives the time of the clients' clock in unix seconds."""

    def __init__(self, live_run: LiveRun, wall: Callable[[], float]) -> None:
        self.live_run = live_run
        self._wall = wall
        kernel = live_run.kernel
        self._offset = Offset(lambda: wall() - kernel.epoch_s - kernel.now_ns / SECOND)

    def question(
        self, method: str, path: str, query: Mapping[str, str], headers: Mapping[str, str], body: bytes
    ) -> TranslatedRequest:
        """A body without times stays as it is, byte by byte."""
        asked = TranslatedRequest(dict(query), dict(headers), body)
        _make_relative(asked.query, self._wall())
        kind = media_type(headers.get("content-type", ""))
        if kind == PROTOBUF:
            document = _document(body)
        elif _HAS_TIME.search(body) is None:
            return asked
        else:
            document = _json(body)
        info = resolve(ApiRequest(method, path))
        if document is None or info.resource is None:
            return asked
        changed = self._moved_back(info, document, kind)
        if kind == PROTOBUF:
            asked.headers["content-type"] = "application/json"
        elif changed is document:
            return asked
        return asked._replace(body=orjson.dumps(changed))

    def answer(self, item: object, *, stamped: bool) -> object:
        """An answer, an event of a watch, or lines of a log. `stamped`: each line begins with its time."""
        offset_s = self._offset.now()
        if isinstance(item, ApiResponse):
            return replace(item, body=self._answered(item.body, offset_s, stamped))
        if isinstance(item, dict) and "object" in item:
            return {**item, "object": wall_time.answer(item["object"], offset_s)}
        return self._answered(item, offset_s, stamped)

    @staticmethod
    def _answered(body: object, offset_s: int, stamped: bool) -> object:
        if isinstance(body, str):
            return wall_time.log(body, offset_s) if stamped else body
        return wall_time.answer(body, offset_s)

    def _moved_back(self, info: RequestInfo, document: Any, kind: str) -> Any:
        assert info.resource is not None
        within = wall_time.fields(info.resource.api_version, info.resource.kind, info.namespace)
        if kind == JSON_PATCH and isinstance(document, list):
            offset_s = self._offset.now()
            return [_operation(each, within, -offset_s) for each in document]
        return wall_time.moved(document, within, -self._offset_of(info, document))

    def _offset_of(self, info: RequestInfo, document: Any) -> int:
        """By how much the times of a document were shifted when its client got it, which may be a while ago. Its
        creation time tells, so that an unchanged document is also unchanged in the cluster."""
        assert info.resource is not None
        metadata = document.get("metadata") if isinstance(document, dict) else None
        stored = self.live_run.projections.objects.get(info.resource, info.namespace, info.name)
        if stored is not None and isinstance(metadata, dict):
            known = stored.document["metadata"]
            if metadata.get("uid") and metadata["uid"] == known.get("uid"):
                try:
                    shown_ns = parse_time(str(metadata.get("creationTimestamp")))
                    return (shown_ns - parse_time(known["creationTimestamp"])) // SECOND
                except ValueError:
                    pass
        return self._offset.now()


def _make_relative(query: dict[str, str], now_s: float) -> None:
    """`kubectl logs --since-time`: "N seconds ago" is the same for both clocks."""
    since = query.get("sinceTime")
    if since:
        try:
            ago_s = now_s - parse_time(since) / SECOND
        except ValueError:
            return  # the API server says what is wrong with it
        del query["sinceTime"]
        query["sinceSeconds"] = str(max(1, ceil(ago_s)))


def _operation(operation: Any, within: wall_time.Fields, offset_s: int) -> Any:
    """One operation of a JSON patch."""
    if not isinstance(operation, dict) or "value" not in operation:
        return operation
    inside: Any = within
    for part in str(operation.get("path", "")).split("/")[1:]:
        if isinstance(inside, Mapping) and not (is_decimal(part) or part == "-"):  # an item of a list: see Fields
            inside = inside.get(part) or inside.get(wall_time.ANY)
    if inside is None:
        return operation
    return {**operation, "value": wall_time.moved(operation["value"], inside, offset_s)}


def _document(body: bytes) -> Any:
    try:
        return decode_protobuf(body)
    except StatusError:
        return None  # the API server rejects it


def _json(body: bytes) -> Any:
    """None for YAML, which only `kubectl apply --server-side` sends: it contains times that the user wrote."""
    try:
        return orjson.loads(body)
    except orjson.JSONDecodeError:
        return None
