"""Tells the users of a claim that requests more than it has who must expand its volume.

Kubernetes expands no volume itself any more: CSI's resizer does. Without a resizer, this event is the only answer.
Source: Kubernetes, pkg/controller/volume/expand.
"""

from __future__ import annotations

from orrery.client.reasons import ObjectRef
from orrery.controllers.common import reports
from orrery.controllers.controller import Controller, cached
from orrery.controllers.storage import reasons
from orrery.kernel import localized
from orrery.machinery.objects import Document
from orrery.machinery.resources import PERSISTENTVOLUMECLAIMS
from orrery.machinery.storage.expansion import needs_expansion
from orrery.machinery.storage.volumes import requested_by


class VolumeExpansionController(Controller):
    """Keys are claims that are too small."""

    name = "persistentvolume-expander"
    compares = localized("a claim's requested size vs. its actual size")
    component = "volume_expand"
    account = "expand-controller"
    workers = 10

    def start(self) -> None:
        self._claims = self.informers.of(PERSISTENTVOLUMECLAIMS)
        self._claims.add_handlers(self._changed, self._updated, self.withdraw)

    def _changed(self, claim: Document) -> None:
        if needs_expansion(claim):
            self.enqueue(claim)

    def _updated(self, old: Document, new: Document) -> None:
        if not needs_expansion(new):
            self.withdraw(new)
        elif requested_by(old) != requested_by(new):
            self._changed(new)

    async def sync(self, key: str) -> None:
        claim = cached(self._claims.cache, key)
        if claim is not None and needs_expansion(claim):
            self.acted(
                key,
                observed=reports.claim_requests(requested_by(claim)),
                difference=reports.VOLUME_IS_SMALLER,
                actions=[localized("handed it over to an external resizer")],
            )
            message = "waiting for an external controller to expand this PVC"
            self.recorder.event(claim, "Normal", "ExternalExpanding", message)
            self.waits(key, ObjectRef.of(PERSISTENTVOLUMECLAIMS, claim), reasons.ResizerAwaited(requested_by(claim)))
