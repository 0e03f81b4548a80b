"""Prevents the deletion of claims that Pods use, and of volumes that are bound to claims.

Both have a finalizer from their creation on (admission plugin StorageObjectInUseProtection). It is removed from a
deleted claim when no Pod on a node uses it, not even a finished one, and from a deleted volume when it is not bound.

Source: Kubernetes, pkg/controller/volume/pvcprotection and pvprotection.
"""

from __future__ import annotations

from orrery.client.reasons import ObjectRef
from orrery.controllers.common.lookups import users_of
from orrery.controllers.controller import Controller, cached
from orrery.controllers.storage import reasons
from orrery.kernel import localized
from orrery.machinery.objects import (
    Document,
    dig,
    is_deleting,
    meta,
    name_of,
    namespace_of,
    node_name_of,
)
from orrery.machinery.resources import PERSISTENTVOLUMECLAIMS, PERSISTENTVOLUMES, PODS, Resource
from orrery.machinery.storage.volumes import CLAIM_FINALIZER, VOLUME_FINALIZER, claims_of


class VolumeProtection(Controller):
    """Keys are claims ("namespace/name") and volumes (a name alone)."""

    name = "volume-protection"
    compares = localized("claims and volumes marked for deletion vs. those still in use")
    account = "pvc-protection-controller"
    workers = 1

    def start(self) -> None:
        self._claims = self.informers.of(PERSISTENTVOLUMECLAIMS)
        self._volumes = self.informers.of(PERSISTENTVOLUMES)
        self._pods = self.informers.of(PODS)
        # Kubernetes has a controller of its own for volumes.
        self._volumes_api = self.api.as_service_account("kube-system", "pv-protection-controller")
        for informer in (self._claims, self._volumes):
            informer.add_handlers(self._changed, lambda _, new: self._changed(new), self.withdraw)
        self._pods.add_handlers(None, lambda _, new: self._pod_changed(new), self._pod_gone)

    def _changed(self, obj: Document) -> None:
        if is_deleting(obj):
            self.enqueue(obj)

    def _pod_changed(self, pod: Document) -> None:
        if _is_shut_down(pod):
            self._pod_gone(pod)

    def _pod_gone(self, pod: Document) -> None:
        for name, _ in claims_of(pod):
            self.queue.add(f"{namespace_of(pod)}/{name}")

    async def sync(self, key: str) -> None:
        claim = cached(self._claims.cache, key) if "/" in key else None
        volume = cached(self._volumes.cache, key) if "/" not in key else None
        if claim is not None and is_deleting(claim):
            users = [pod for pod in users_of(self._pods.cache, claim) if _holds(pod, claim)]
            if users:
                self.waits(key, ObjectRef.of(PERSISTENTVOLUMECLAIMS, claim), reasons.ClaimInUse(name_of(users[0])))
            else:
                await self._remove_finalizer(key, PERSISTENTVOLUMECLAIMS, claim, CLAIM_FINALIZER)
        elif volume is not None and is_deleting(volume):
            if dig(volume, "status", "phase") == "Bound":
                user = dig(volume, "spec", "claimRef", "name", default="")
                self.waits(key, ObjectRef.of(PERSISTENTVOLUMES, volume), reasons.VolumeInUse(user))
            else:
                await self._remove_finalizer(key, PERSISTENTVOLUMES, volume, VOLUME_FINALIZER)

    async def _remove_finalizer(self, key: str, resource: Resource, obj: Document, finalizer: str) -> None:
        there = meta(obj).get("finalizers") or []
        if finalizer not in there:
            return
        left = [each for each in there if each != finalizer]
        api = self.api if resource is PERSISTENTVOLUMECLAIMS else self._volumes_api
        await api.update(resource, {**obj, "metadata": {**meta(obj), "finalizers": left}})
        self.acted(
            key,
            observed=localized("it is being deleted"),
            difference=localized("nothing uses it"),
            actions=[localized("allowed the deletion")],
        )


def _holds(pod: Document, claim: Document) -> bool:
    """Whether a user of a claim keeps it. A Pod may wait for the deletion of its own ephemeral claim."""
    is_ephemeral = (name_of(claim), True) in claims_of(pod)
    return bool(node_name_of(pod)) and not (is_ephemeral and _is_shut_down(pod))


def _is_shut_down(pod: Document) -> bool:
    return is_deleting(pod) and meta(pod).get("deletionGracePeriodSeconds") == 0
