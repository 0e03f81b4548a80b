"""Creates the claims of Pods' ephemeral volumes. Each belongs to its Pod and is deleted with it.

Source: Kubernetes, pkg/controller/volume/ephemeral.
"""

from __future__ import annotations

from orrery.controllers.common import reports
from orrery.controllers.controller import Controller, cached
from orrery.kernel import localized
from orrery.machinery.objects import (
    Document,
    dig,
    is_deleting,
    namespace_of,
    owner_reference,
    pod_is_terminal,
    uid_of,
)
from orrery.machinery.resources import PERSISTENTVOLUMECLAIMS, PODS
from orrery.machinery.storage.volumes import claim_name, made_for


class EphemeralVolumeController(Controller):
    """Keys are Pods."""

    name = "ephemeral-volume"
    resource = PODS
    compares = localized("Pods' ephemeral volumes vs. existing claims")
    component = "ephemeral_volume"

    def start(self) -> None:
        self._pods = self.informers.of(PODS)
        self._claims = self.informers.of(PERSISTENTVOLUMECLAIMS)
        self._pods.add_handlers(self._pod_came)
        self._claims.add_handlers(on_delete=self.enqueue_pod_of)

    def _pod_came(self, pod: Document) -> None:
        if any(volume.get("ephemeral") is not None for volume in dig(pod, "spec", "volumes", default=None) or ()):
            self.enqueue(pod)

    async def sync(self, key: str) -> None:
        pod = cached(self._pods.cache, key)
        if pod is None or is_deleting(pod) or pod_is_terminal(pod):
            return
        for volume in dig(pod, "spec", "volumes", default=None) or ():
            if volume.get("ephemeral") is not None:
                await self._make(key, pod, volume)

    async def _make(self, key: str, pod: Document, volume: Document) -> None:
        name = claim_name(pod, volume)
        claim = self._claims.cache.get(namespace_of(pod), name)
        if claim is not None:
            problem = made_for(pod, claim)
            if problem:
                self.recorder.event(pod, "Warning", "ClaimMisbound", problem)
            return
        template = volume["ephemeral"].get("volumeClaimTemplate") or {}
        kept = {field: (template.get("metadata") or {}).get(field) for field in ("labels", "annotations")}
        owner = {**owner_reference(pod), "apiVersion": "v1", "kind": "Pod", "uid": uid_of(pod)}
        metadata = {"name": name, "namespace": namespace_of(pod), "ownerReferences": [owner]}
        await self.api.create(PERSISTENTVOLUMECLAIMS, {
            "apiVersion": "v1", "kind": "PersistentVolumeClaim",
            "metadata": metadata | {field: value for field, value in kept.items() if value},
            "spec": template.get("spec") or {},
        })
        self.acted(
            key,
            observed=localized("volume {volume} is ephemeral", volume=volume.get("name", "")),
            difference=reports.NO_CLAIM,
            actions=[reports.created_claim(name)],
        )
