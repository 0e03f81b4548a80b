"""Adopts and releases objects: patches that add or remove one owner and keep the others.

Both are strategic merge patches that name the object's uid. The server refuses a second controller, so two controllers
cannot adopt the same orphan. Before the first adoption of a sync, the owner is read from the server: if it is being
deleted and the cache does not know yet, it would adopt orphans that were just released, and they would be deleted with
it.

Source: Kubernetes, pkg/controller/controller_ref_manager.go.
"""

from __future__ import annotations

from collections.abc import Iterable

from orrery.client import ApiClient
from orrery.controllers.common.reports import RELEASED_IT
from orrery.controllers.controller import Controller
from orrery.kernel import localized
from orrery.machinery.objects import (
    Document,
    controller_of,
    dig,
    is_controlled_by,
    is_deleting,
    key_of,
    labels_of,
    name_of,
    namespace_of,
    owner_reference,
    uid_of,
)
from orrery.machinery.resources import Resource
from orrery.machinery.selectors import from_object
from orrery.machinery.wire import StatusError


def adoption(obj: Document, owner: Document) -> Document:
    """The patch that makes ``owner`` (with apiVersion and kind) the controller of an orphan."""
    return {"metadata": {"uid": uid_of(obj), "ownerReferences": [owner_reference(owner)]}}


async def check_may_adopt(api: ApiClient, resource: Resource, owner: Document) -> None:
    """Asks the server for the owner. Raises 409 if it is being deleted or is a new object of that name; 404 if it is
    gone."""
    fresh = await api.get(resource, name_of(owner), namespace_of(owner))
    if uid_of(fresh) != uid_of(owner):
        why = f"original uid {uid_of(owner)} is gone: got {uid_of(fresh)}"
        raise StatusError.conflict(resource, name_of(owner), why)
    if is_deleting(fresh):
        raise StatusError.conflict(resource, name_of(owner), "it has just been deleted")


def release(obj: Document, owner: Document) -> Document:
    """The patch that removes one owner."""
    return {"metadata": {"uid": uid_of(obj), "ownerReferences": [{"$patch": "delete", "uid": uid_of(owner)}]}}


def report_adoption(controller: Controller, owner: Document, obj: Document) -> None:
    controller.acted(
        key_of(owner),
        observed=localized("{name} has no owner", name=name_of(obj)),
        difference=localized("the selector matches it"),
        actions=[localized("adopted it")],
    )


def report_release(controller: Controller, owner: Document, obj: Document) -> None:
    controller.acted(
        key_of(owner),
        observed=localized("{name} has different labels", name=name_of(obj)),
        difference=localized("the selector no longer matches it"),
        actions=[RELEASED_IT],
    )


async def claim(
    controller: Controller, owners: Resource, owner: Document, resource: Resource, objects: Iterable[Document], *,
    finalizer: str = "",
) -> list[Document]:
    """The objects that belong to the owner (with apiVersion and kind): those it controls, and orphans that match its
    selector, which it adopts and gives the ``finalizer``. Owned objects that no longer match are released."""
    api, selector = controller.api, from_object(dig(owner, "spec", "selector"))
    going = is_deleting(owner)
    claimed: list[Document] = []
    adopts = False
    for obj in objects:
        matches = selector.matches(labels_of(obj))
        if is_controlled_by(obj, owner):
            if matches:
                claimed.append(obj)
            elif not going:
                report_release(controller, owner, obj)
                patch = release(obj, owner)
                await api.patch(resource, name_of(obj), patch, namespace_of(obj), type="strategic")
        elif matches and controller_of(obj) is None and not going and not is_deleting(obj):
            if not adopts:
                await check_may_adopt(api, owners, owner)
                adopts = True
            report_adoption(controller, owner, obj)
            patch = adoption(obj, owner)
            if finalizer:
                patch["metadata"]["finalizers"] = [finalizer]
            claimed.append(await api.patch(resource, name_of(obj), patch, namespace_of(obj), type="strategic"))
    return claimed
