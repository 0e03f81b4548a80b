"""Allocations that the scheduler has chosen, before its cache shows them.

From Reserve until the API server has stored it, an allocation is *in flight*: its devices are taken, and no other Pod
can allocate the claim. After that the stored claim is assumed until the watch shows it. All profiles share this.
Source: kube-scheduler ``plugins/dynamicresources`` (claimTracker).
"""

from __future__ import annotations

from orrery.machinery.objects import Document, uid_of
from orrery.machinery.workloads.resource_claims import Device, device_of, results_of
from orrery.scheduler.changes import RESOURCE_CLAIM
from orrery.scheduler.state.assumed import AssumedObjects
from orrery.scheduler.state.objects import ObjectsByKind


class AssumedClaims:
    """Claims by uid, as they will be."""

    def __init__(self) -> None:
        self._in_flight: dict[str, Document] = {}
        self._written = AssumedObjects()

    def begin(self, claim: Document) -> None:
        """The allocation of this claim is about to be written."""
        self._in_flight[uid_of(claim)] = claim

    def end(self, claim: Document, written: Document | None = None) -> None:
        """It was written, or (without ``written``) has failed."""
        self._in_flight.pop(uid_of(claim), None)
        if written is not None:
            self._written.assume(RESOURCE_CLAIM, written)

    def is_in_flight(self, claim: Document) -> bool:
        return uid_of(claim) in self._in_flight

    def over(self, known: ObjectsByKind) -> ObjectsByKind:
        """The objects with the claims that were written."""
        return self._written.over(known)

    def taken(self, known: ObjectsByKind) -> dict[Device, None]:
        """The devices that claims have. Monitors with admin access do not count."""
        claims = [*known.all(RESOURCE_CLAIM), *self._in_flight.values()]
        return {
            device_of(result): None for claim in claims for result in results_of(claim) if not result.get("adminAccess")
        }
