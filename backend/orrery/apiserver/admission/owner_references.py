"""OwnerReferencesPermissionEnforcement: who changes the owners of an object must be allowed to delete it. Who blocks
the deletion of an owner must be allowed to change the owner's finalizers.

Source: ``plugin/pkg/admission/gc``.
"""

from __future__ import annotations

from orrery.apiserver.admission.plugin import CREATE, UPDATE, AdmissionPlugin, Write
from orrery.apiserver.authorization.decision import Attributes
from orrery.apiserver.requests import RequestInfo
from orrery.machinery.objects import Document, meta


async def _validate(write: Write) -> None:
    info = write.exchange.info
    owners: list[Document] = meta(write.obj).get("ownerReferences") or []
    before: list[Document] = meta(write.old or {}).get("ownerReferences") or []
    if owners == before:
        return
    if not await _may(write, info._replace(verb="delete", name="" if write.old is None else info.name)):
        raise write.refusal("cannot set an ownerRef on a resource you can't delete: ")
    blocked = {one.get("uid") for one in before if one.get("blockOwnerDeletion")}
    for owner in owners:
        if not owner.get("blockOwnerDeletion") or owner.get("uid") in blocked:
            continue
        kind = write.tools.registry.kinds.by_kind(owner.get("apiVersion", ""), owner.get("kind", ""))
        if kind is None:
            raise write.refusal(
                f"cannot set blockOwnerDeletion in this case because cannot find RESTMapping for APIVersion "
                f"{owner.get('apiVersion')} Kind {owner.get('kind')}"
            )
        namespace = info.namespace if kind.namespaced else ""
        if not await _may(write, RequestInfo("update", "", kind, "finalizers", namespace, owner.get("name", ""))):
            raise write.refusal(
                "cannot set blockOwnerDeletion if an ownerReference refers to a resource you can't set finalizers on: "
            )


async def _may(write: Write, info: RequestInfo) -> bool:
    decision = await write.tools.authorizer.decide(Attributes(write.exchange.identity, info))
    return bool(decision.allowed)


def _handles(operation: str, what: str) -> bool:
    return operation in (CREATE, UPDATE) and what != "pods/status"


PLUGIN = AdmissionPlugin("OwnerReferencesPermissionEnforcement", _handles, validate=_validate, default=False)
