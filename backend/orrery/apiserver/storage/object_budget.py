"""The budget of a run: how many objects its API servers accept. Kubernetes has no such limit; it keeps the simulation
small enough to answer.

A creation beyond it is refused as a ResourceQuota refuses it. Updates and deletions never are. The counts are those of
the watch cache, and of the creations that this server is storing.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator
from contextlib import contextmanager

import orjson

from orrery.apiserver.events import BudgetExceeded
from orrery.apiserver.exchange import Exchange
from orrery.apiserver.storage.cacher import Cacher
from orrery.machinery.objects import Document, name_of, namespace_of
from orrery.machinery.resources import CSINODES, EVENTS, LEASECANDIDATES, LEASES, NODES, PODS
from orrery.machinery.wire import StatusError

BYTES_PER_OBJECT = 8 << 10  # on average
LARGE_BYTES = 16 << 10  # only for such an object are the bytes of all others added up
SYSTEM_PERCENT = 110  # of the budget, for kube-system

_APART = (PODS.plural, EVENTS.plural)  # counted by themselves; all other kinds together are "objects"
# Components can always create these.
_VITAL = (*(each.plural for each in (CSINODES, EVENTS, LEASECANDIDATES, LEASES, NODES)), "certificatesigningrequests")


class ObjectBudget:
    """The budget as one API server enforces it."""

    def __init__(self, cacher: Cacher, pod_budget: int, object_budget: int) -> None:
        self._cacher = cacher
        self._pods, self._objects = pod_budget, object_budget
        self._storing = Counter[str]()

    @contextmanager
    def place_for(self, exchange: Exchange, obj: Document) -> Iterator[None]:
        """Holds a place for a new object while it is stored. Raises StatusError 403 if there is none."""
        resource = exchange.resource
        plural = resource.plural if resource.custom is None else ""
        what = plural if plural in _APART else "objects"
        is_vital = plural in _VITAL and exchange.identity.is_component
        exists = self._cacher.find(resource, namespace_of(obj), name_of(obj)) is not None  # that is a conflict
        if self._pods and not is_vital and not exists:
            self._check(exchange, obj, what)
        self._storing[what] += 1
        try:
            yield
        finally:
            self._storing[what] -= 1

    def _check(self, exchange: Exchange, obj: Document, what: str) -> None:
        kinds = self._cacher.kinds
        percent = SYSTEM_PERCENT if namespace_of(obj) == "kube-system" else 100
        limit = self._pods if what == PODS.plural else self._objects
        counted = [kinds[what]] if what in _APART else [kind for name, kind in kinds.items() if name not in _APART]
        used = self._storing[what] + sum(len(kind.objects) for kind in counted)
        if used >= limit * percent // 100:
            raise self._refusal(exchange, obj, what, 1, used, limit)
        size = len(orjson.dumps(obj))
        if size > LARGE_BYTES:
            limit = (self._pods + self._objects) * BYTES_PER_OBJECT
            used = size * self._storing[what]
            used += sum(len(orjson.dumps(each)) for kind in kinds.values() for each in kind.objects.values())
            if used + size > limit * percent // 100:
                raise self._refusal(exchange, obj, "bytes", size, used, limit)

    def _refusal(self, exchange: Exchange, obj: Document, what: str, asked: int, used: int, limit: int) -> StatusError:
        exchange.stage = "validating admission"
        setting = "budget.pods" if what == PODS.plural else "budget.objects"
        if not exchange.dry_run:
            exchange.process.emit(BudgetExceeded(what=what, limit=limit), follow=False)
        return StatusError.forbidden(
            exchange.resource, name_of(obj),
            f"exceeded quota: orrery-budget, requested: {what}={asked}, used: {what}={used}, limited: {what}={limit} "
            f"(the limit of this simulation: delete or scale down, or raise {setting} in the cluster's configuration)",
        )
