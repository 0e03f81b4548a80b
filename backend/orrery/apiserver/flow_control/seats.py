"""How many seats a request takes: a long list takes several, and a write keeps some for the watches that it wakes."""

from __future__ import annotations

from math import ceil

from orrery.apiserver.requests import RequestInfo
from orrery.apiserver.storage.cacher import Cacher
from orrery.kernel import MILLISECOND
from orrery.machinery.digits import is_decimal
from orrery.machinery.wire import ApiRequest

MOST = 10
OBJECTS_PER_SEAT = 100
WATCHES_PER_SEAT = 10
EVENT_NS = 5 * MILLISECOND  # that sending an event to ten watches takes
_WRITES = ("create", "update", "patch", "delete", "deletecollection")


def seats_of(cacher: Cacher, request: ApiRequest, info: RequestInfo, most: int) -> tuple[int, int]:
    """Its seats, and for how many nanoseconds it keeps them after the answer. ``most``: that its level allows."""
    resource, most = info.resource, min(most, MOST)
    if resource is None or info.verb == "get" or resource.served_by is not None:
        return 1, 0
    if info.verb in _WRITES:
        watches = cacher.size(resource)[1]
        if watches < WATCHES_PER_SEAT:
            return 1, 0
        wanted = ceil(watches / WATCHES_PER_SEAT)
        seats = min(wanted, most)
        return seats, EVENT_NS * wanted // seats
    if info.verb != "list" or info.name:
        return 1, 0
    return max(1, min(ceil(_objects(cacher.size(resource)[0], request) / OBJECTS_PER_SEAT), most)), 0


def _objects(stored: int, request: ApiRequest) -> int:
    """How many objects the server must read for a list."""
    query = request.query
    version = query.get("resourceVersion", "")
    asked = query.get("limit", "")
    limit = min(int(asked[:9]) or stored, stored) if is_decimal(asked) else stored
    from_etcd = not version or query.get("continue") or query.get("resourceVersionMatch") == "Exact" or (
        limit < stored and version != "0"
    )
    if not from_etcd:
        return stored
    return stored + limit if query.get("fieldSelector") or query.get("labelSelector") else 2 * limit
