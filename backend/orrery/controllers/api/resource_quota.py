"""Counts what the objects of a namespace use of its ResourceQuotas.

The API server adds new objects itself when it admits them. This controller looks when a quota changes, when objects go
or their use changes, and every five minutes. Source: Kubernetes, pkg/controller/resourcequota.
"""

from __future__ import annotations

from functools import partial

from orrery.client import Informer
from orrery.controllers.common import reports
from orrery.controllers.controller import Controller, cached
from orrery.kernel import SECOND, localized
from orrery.machinery.objects import Document, dig, meta, namespace_of, pod_is_terminal
from orrery.machinery.policies import quotas
from orrery.machinery.resources import (
    EVENTS,
    PERSISTENTVOLUMECLAIMS,
    PODS,
    RESOURCEQUOTAS,
    RESOURCES,
    SERVICES,
    Resource,
)

RESYNC_NS = 300 * SECOND
SETTLE_NS = SECOND // 2  # objects that go together are counted once
_CHANGING = (PODS, SERVICES, PERSISTENTVOLUMECLAIMS)  # an update can change what they use, or their scopes


class ResourceQuotaController(Controller):
    """Keys are ResourceQuotas."""

    name = "resourcequota"
    compares = localized("actual resource usage vs. the usage recorded in ResourceQuotas")

    def start(self) -> None:
        self._quotas = self.informers.of(RESOURCEQUOTAS)
        self._quotas.add_handlers(self.enqueue, self._quota_updated)
        self._counted: dict[str, tuple[Resource, Informer]] = {}
        for resource in (*RESOURCES, *self.config.optional_kinds):
            if resource.namespaced and resource is not EVENTS:
                informer = self.informers.of(resource)
                self._counted[resource.group_resource] = resource, informer
                updated = partial(self._updated, resource)
                informer.add_handlers(on_update=updated, on_delete=partial(self._gone, resource))

    def _quota_updated(self, old: Document, new: Document) -> None:
        if meta(old).get("generation") != meta(new).get("generation") or old.get("spec") != new.get("spec"):
            self.enqueue(new)

    def _updated(self, resource: Resource, old: Document, new: Document) -> None:
        if resource is PODS and pod_is_terminal(new) and not pod_is_terminal(old):
            self._gone(resource, new)
        elif len(self._quotas.cache) and resource in _CHANGING:
            now_ns = self.process.wall_ns()
            for quota in self._quotas.cache.list(namespace_of(new)):
                if quotas.usage(quota, [(resource, old)], now_ns) != quotas.usage(quota, [(resource, new)], now_ns):
                    self._count_soon(quota)

    def _gone(self, resource: Resource, obj: Document) -> None:
        if not len(self._quotas.cache):
            return
        for quota in self._quotas.cache.list(namespace_of(obj)):
            kinds = map(quotas.counted_kind, dig(quota, "spec", "hard", default={}))
            if resource.group_resource in kinds:
                self._count_soon(quota)

    def _count_soon(self, quota: Document) -> None:
        self.queue.add_after(f"{namespace_of(quota)}/{quota['metadata']['name']}", SETTLE_NS)

    async def sync(self, key: str) -> None:
        quota = cached(self._quotas.cache, key)
        if quota is None:
            return
        hard = dig(quota, "spec", "hard", default={})
        kinds = dict.fromkeys(map(quotas.counted_kind, hard))
        objects = [
            (resource, obj) for kind in kinds if kind in self._counted
            for resource, informer in [self._counted[kind]] for obj in informer.cache.list(namespace_of(quota))
        ]
        status = {"hard": hard, "used": quotas.usage(quota, objects, self.process.wall_ns())}
        self.queue.add_after(key, RESYNC_NS)
        if status == quota.get("status"):
            return
        self.acted(
            key,
            observed=localized("objects counted: {count}", count=len(objects)),
            difference=reports.STATUS_IS_OLD,
            actions=[reports.WROTE_STATUS],
        )
        await self.api.update(RESOURCEQUOTAS, {**quota, "status": status}, "status")
