"""The resource claim controller: creates the ResourceClaims of Pods, and frees devices that no Pod uses any more.

A Pod that names a template gets a claim of its own, whose name goes into ``status.resourceClaimStatuses``. When the
last Pod of a claim ends, the claim is deallocated; a generated one is deleted. Source: Kubernetes,
pkg/controller/resourceclaim.
"""

from __future__ import annotations

from orrery.controllers.common import reports
from orrery.controllers.controller import Controller, cached
from orrery.kernel import localized
from orrery.machinery.objects import (
    Document,
    annotations_of,
    controller_of,
    dig,
    drop,
    is_controlled_by,
    is_deleting,
    key_of,
    meta,
    name_of,
    namespace_of,
    node_name_of,
    owner_reference,
    pod_is_terminal,
    put,
    uid_of,
)
from orrery.machinery.resources import PODS, RESOURCECLAIMS, RESOURCECLAIMTEMPLATES
from orrery.machinery.wire import StatusError, status_failure
from orrery.machinery.workloads.resource_claims import (
    FINALIZER,
    POD_CLAIM_ANNOTATION,
    allocation_of,
    consumer,
    consumers_of,
    created_claims,
    is_reserved_for,
)

CLAIM = "claim:"
MAX_BASE = 57  # of a generated name: it gets five more characters
_POD_IS_DONE = localized("a Pod that used the claim has terminated")


class ResourceClaimController(Controller):
    """Keys are Pods, and claims with the prefix ``claim:``."""

    name = "resource-claim"
    compares = localized("Pods' device requests vs. their ResourceClaims")
    component = "resource_claim"

    def start(self) -> None:
        self._pods = self.informers.of(PODS)
        self._claims = self.informers.of(RESOURCECLAIMS, pod=_owner_uid)
        self._templates = self.informers.of(RESOURCECLAIMTEMPLATES)
        self._pods.add_handlers(self._pod_changed, lambda old, new: self._pod_changed(new), self._release)
        self._claims.add_handlers(self._claim_changed, lambda old, new: self._claim_changed(new), self.enqueue_pod_of)

    def _pod_changed(self, pod: Document) -> None:
        if not dig(pod, "spec", "resourceClaims", default=None):
            return
        if is_done(pod):
            self._release(pod)
        elif not is_deleting(pod):
            self.enqueue(pod)

    def _release(self, pod: Document) -> None:
        """The Pod no longer uses its claims."""
        for name in created_claims(pod):
            self.queue.add(f"{CLAIM}{namespace_of(pod)}/{name}")

    def _claim_changed(self, claim: Document) -> None:
        self.queue.add(CLAIM + key_of(claim))

    async def sync(self, key: str) -> None:
        if key.startswith(CLAIM):
            claim = cached(self._claims.cache, key.removeprefix(CLAIM))
            if claim is not None:
                await self._clean_up(claim)
            return
        pod = cached(self._pods.cache, key)
        if pod is not None and not is_deleting(pod) and not pod_is_terminal(pod):
            await self._provide_claims(pod, key)

    # -- a Pod's claims

    async def _provide_claims(self, pod: Document, key: str) -> None:
        statuses = {each["name"]: each for each in dig(pod, "status", "resourceClaimStatuses", default=None) or ()}
        made = {}
        for entry in dig(pod, "spec", "resourceClaims", default=None) or ():
            template = entry.get("resourceClaimTemplateName")
            if template is None:
                continue
            known = statuses.get(entry["name"])
            if known is not None and known.get("resourceClaimName") is None:
                continue  # it needs none
            claim = self._claims.cache.get(namespace_of(pod), known["resourceClaimName"]) if known else None
            if claim is None or not is_controlled_by(claim, pod):
                made[entry["name"]] = await self._generated(pod, entry["name"], template)
        if made:
            listed = [*(each for name, each in statuses.items() if name not in made),
                      *({"name": name, "resourceClaimName": claim} for name, claim in made.items())]
            patch = {"metadata": {"uid": uid_of(pod)}, "status": {"resourceClaimStatuses": listed}}
            await self.api.patch(PODS, name_of(pod), patch, namespace_of(pod), type="strategic", subresource="status")
            self.acted(
                key,
                observed=localized("the Pod references a ResourceClaimTemplate"),
                difference=reports.NO_CLAIM,
                actions=[reports.created_claim(claim) for claim in made.values()],
            )
        if node_name_of(pod):
            await self._reserve(pod)

    async def _generated(self, pod: Document, entry: str, template: str) -> str:
        """The name of the Pod's claim, which is created unless an earlier attempt has done that."""
        for claim in self._claims.cache.by_index("pod", uid_of(pod)):
            if annotations_of(claim).get(POD_CLAIM_ANNOTATION) == entry and not is_deleting(claim):
                return name_of(claim)
        source = self._templates.cache.get(namespace_of(pod), template)
        if source is None:
            missing = f'resourceclaimtemplate.resource.k8s.io "{template}" not found'
            problem = f'PodResourceClaim {entry}: resource claim template "{template}": {missing}'
            self.recorder.event(pod, "Warning", "FailedResourceClaimCreation", problem)
            raise StatusError(status_failure(404, "NotFound", f"pod {key_of(pod)}, {problem}"))
        given = dig(source, "spec", "metadata", default=None) or {}
        owner = {**owner_reference(pod), "apiVersion": "v1", "kind": "Pod"}
        claim = await self.api.create(RESOURCECLAIMS, {
            "apiVersion": RESOURCECLAIMS.api_version, "kind": RESOURCECLAIMS.kind,
            "metadata": {
                "generateName": generate_name(name_of(pod), entry), "namespace": namespace_of(pod),
                "annotations": {**(given.get("annotations") or {}), POD_CLAIM_ANNOTATION: entry},
                "ownerReferences": [owner], **({"labels": given["labels"]} if given.get("labels") else {}),
            },
            "spec": dig(source, "spec", "spec", default={}),
        })
        return name_of(claim)

    async def _reserve(self, pod: Document) -> None:
        """Reserves allocated claims for a Pod that got its node without the scheduler."""
        for name in created_claims(pod):
            claim = self._claims.cache.get(namespace_of(pod), name)
            if claim is not None and allocation_of(claim) is not None and not is_reserved_for(claim, pod):
                self.acted(
                    key_of(pod),
                    observed=localized("the Pod is scheduled and uses {claim}", claim=name),
                    difference=localized("the claim is not reserved for this Pod"),
                    actions=[localized("reserved it")],
                )
                reserved = [*consumers_of(claim), consumer(pod)]
                await self.api.update(RESOURCECLAIMS, put(claim, "status", "reservedFor", value=reserved), "status")

    # -- a claim that may not be used any more

    async def _clean_up(self, claim: Document) -> None:
        """Removes the reservations of Pods that have ended; with the last one, the allocation."""
        reserved = consumers_of(claim)
        valid = [each for each in reserved if await self._is_used_by(claim, each)]
        has_finalizer = FINALIZER in (meta(claim).get("finalizers") or ())
        if len(valid) < len(reserved) or has_finalizer and is_deleting(claim) and not valid:
            claim = await self._reduce(claim, valid, has_finalizer)
        owner = controller_of(claim)
        if valid or owner is None or owner["kind"] != "Pod" or is_deleting(claim):
            return
        pod = self._pods.cache.get(namespace_of(claim), owner["name"])
        if pod is not None and (uid_of(pod) != owner["uid"] or is_done(pod)):
            self.acted(
                CLAIM + key_of(claim), observed=_POD_IS_DONE, difference=reports.MUST_BE_DELETED,
                actions=[reports.DELETED_IT],
            )
            await self.api.delete(RESOURCECLAIMS, name_of(claim), namespace_of(claim), uid=uid_of(claim))

    async def _is_used_by(self, claim: Document, entry: Document) -> bool:
        pod = self._pods.cache.get(namespace_of(claim), entry["name"])
        if pod is None:  # the cache may be late
            pod = await self.api.find(PODS, entry["name"], namespace_of(claim))
        return pod is not None and uid_of(pod) == entry["uid"] and not is_done(pod)

    async def _reduce(self, claim: Document, valid: list[Document], has_finalizer: bool) -> Document:
        if valid:
            self.acted(
                CLAIM + key_of(claim), observed=_POD_IS_DONE,
                difference=localized("the claim is still reserved for that Pod"),
                actions=[localized("removed the reservation")],
            )
            return await self.api.update(RESOURCECLAIMS, put(claim, "status", "reservedFor", value=valid), "status")
        freed = drop(claim, "status", "reservedFor")
        if has_finalizer:
            freed = drop(drop(freed, "status", "allocation"), "status", "devices")
        if allocation_of(claim) is not None or consumers_of(claim):
            freed = await self.api.update(RESOURCECLAIMS, freed, "status")
            self.acted(
                CLAIM + key_of(claim),
                observed=localized("no Pod uses the claim"),
                difference=localized("it still has devices"),
                actions=[localized("freed its devices")],
            )
        left = [each for each in meta(freed).get("finalizers") or () if each != FINALIZER]
        if has_finalizer:
            self.acted(
                CLAIM + key_of(claim), observed=localized("the claim has no devices"),
                difference=localized("a finalizer still protects it"),
                actions=[reports.REMOVED_FINALIZER],
            )
            freed = await self.api.update(RESOURCECLAIMS, put(freed, "metadata", "finalizers", value=left))
        return freed


def generate_name(pod: str, entry: str) -> str:
    """The beginning of a generated claim's name. If it is too long, both parts are shortened."""
    whole = f"{pod}-{entry}-"
    if len(whole) <= MAX_BASE:
        return whole
    return f"{pod[:len(pod) * MAX_BASE // len(whole)]}-{entry[:len(entry) * MAX_BASE // len(whole)]}"


def is_done(pod: Document) -> bool:
    """Whether no container of the Pod runs or will run."""
    return pod_is_terminal(pod) or is_deleting(pod) and not node_name_of(pod)


def _owner_uid(claim: Document) -> list[str]:
    owner = controller_of(claim)
    return [owner["uid"]] if owner is not None and owner["kind"] == "Pod" else []
