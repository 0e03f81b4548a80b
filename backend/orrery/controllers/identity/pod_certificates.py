"""Deletes PodCertificateRequests after 15 minutes: by then the kubelet has its certificate, or has asked again.

Source: Kubernetes, pkg/controller/certificates/cleaner/pcrcleaner.go.
"""

from __future__ import annotations

from orrery.controllers.common import reports
from orrery.controllers.controller import Controller, cached, split
from orrery.kernel import MINUTE, SECOND, localized
from orrery.machinery.objects import meta
from orrery.machinery.resources import PODCERTIFICATEREQUESTS
from orrery.machinery.time import parse_time

KEPT_NS = 15 * MINUTE


class PodCertificateCleaner(Controller):
    """Keys are requests."""

    name = "podcertificaterequest-cleaner"
    compares = localized("the age of PodCertificateRequests vs. their retention period")
    account = "podcertificaterequestcleaner"
    workers = 1

    def start(self) -> None:
        self._requests = self.informers.of(PODCERTIFICATEREQUESTS)
        self._requests.add_handlers(self.enqueue)

    async def sync(self, key: str) -> None:
        found = cached(self._requests.cache, key)
        if found is None:
            return
        left_ns = parse_time(meta(found)["creationTimestamp"]) + KEPT_NS - self.process.wall_ns()
        if left_ns > 0:
            self.queue.add_after(key, left_ns + SECOND)
            return
        observed = localized("the request is 15 minutes old")
        self.acted(key, observed=observed, difference=reports.MUST_BE_DELETED, actions=[reports.DELETED_IT])
        namespace, name = split(key)
        await self.api.delete(PODCERTIFICATEREQUESTS, name, namespace)
