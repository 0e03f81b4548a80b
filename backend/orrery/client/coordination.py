"""Coordinated leader election: the API servers choose the holder of the Lease among the LeaseCandidates.

The leader only renews its Lease. If they prefer another candidate, it stops, and its Lease expires. Source: client-go,
tools/leaderelection.
"""

from __future__ import annotations

from typing import Any

from orrery.client.election import LeaderElector
from orrery.client.informer import Informer
from orrery.client.workqueue import WorkQueue
from orrery.kernel import MINUTE, SECOND, RpcError
from orrery.machinery.elections import moment
from orrery.machinery.kinds.leases import OLDEST
from orrery.machinery.objects import Document
from orrery.machinery.resources import LEASECANDIDATES, LEASES
from orrery.machinery.wire import StatusError

RENEWAL_NS = 5 * MINUTE


class CoordinatedElector(LeaderElector):
    """One candidate that the API servers can choose. ``version``: that of Kubernetes, "v1.37.0"."""

    def __init__(self, *arguments: Any, version: str, **options: Any) -> None:
        super().__init__(*arguments, **options)
        self._version = version.removeprefix("v")

    async def run(self) -> None:
        self._process.spawn(self._stand(), name="lease candidate")
        await super().run()

    async def _try_acquire_or_renew(self) -> bool:
        try:
            lease = await self._api.get(LEASES, self.name, self.namespace, quiet=True)
        except StatusError as error:
            if error.code != 404:
                raise
            return False  # nobody has been chosen yet
        spec: Document = lease.get("spec") or {}
        if self._observed is None or spec != self._observed.get("spec"):
            self._observe(lease)
        if not self._is_valid(spec) or spec.get("holderIdentity") != self.identity:
            return False
        if spec.get("preferredHolder"):
            self._process.log(f"lease {self.namespace}/{self.name} is marked as 'end of term'")
            return False
        lasts_s, now = self._lease_duration_ns // SECOND, self._process.timestamp_micro()
        self._observe(await self._put(lease, {**spec, "leaseDurationSeconds": lasts_s, "renewTime": now}))
        return True

    # -- the candidate

    async def _stand(self) -> None:
        """Keeps the LeaseCandidate alive. The API servers ask for an answer with a ``pingTime``."""
        queue: WorkQueue[str] = WorkQueue(self._process)
        selector = f"metadata.name={self.identity}"
        own = Informer(self._api, LEASECANDIDATES, namespace=self.namespace, field_selector=selector, quiet=True)

        def asked(_: Any, new: Document) -> None:
            if (moment(new, "pingTime") or 0) > (moment(new, "renewTime") or 0):
                queue.add(self.identity)

        own.add_handlers(on_update=asked)
        own.start()
        await own.synced()
        queue.add(self.identity)
        while True:
            await queue.get()
            try:
                await self._renew_candidate(own.cache.get(self.namespace, self.identity))
            except (StatusError, RpcError) as error:
                self._process.log(f"ensuring lease candidate failed: {error}", "error")
                queue.add_rate_limited(self.identity)
            else:
                queue.forget(self.identity)
                queue.add_after(self.identity, RENEWAL_NS)
            queue.done(self.identity)

    async def _renew_candidate(self, found: Document | None) -> None:
        now = self._process.timestamp_micro()
        if found is not None:
            await self._api.update(LEASECANDIDATES, {**found, "spec": {**found["spec"], "renewTime": now}}, quiet=True)
            return
        await self._api.create(LEASECANDIDATES, {
            "apiVersion": LEASECANDIDATES.api_version, "kind": LEASECANDIDATES.kind,
            "metadata": {"name": self.identity, "namespace": self.namespace},
            "spec": {
                "leaseName": self.name, "binaryVersion": self._version, "emulationVersion": self._version,
                "strategy": OLDEST, "renewTime": now,
            },
        }, quiet=True)
