"""ControllerRevisions: the earlier templates of a DaemonSet or StatefulSet, by number, for ``kubectl rollout undo``.

Each new template gets a revision. Its Pods name it in a label: a DaemonSet's by hash, a StatefulSet's by name. A
template that is used again gets the highest number.

Source: Kubernetes, pkg/controller/daemon/update.go and pkg/controller/history.
"""

from __future__ import annotations

from collections.abc import Collection

import orjson

from orrery.client import ApiClient
from orrery.controllers.common import reports
from orrery.controllers.controller import Controller
from orrery.controllers.workloads.pods import template_hash
from orrery.kernel import localized
from orrery.machinery.objects import (
    Document,
    annotations_of,
    dig,
    is_controlled_by,
    key_of,
    labels_of,
    name_of,
    namespace_of,
    owner_reference,
    uid_of,
)
from orrery.machinery.resources import CONTROLLERREVISIONS, Resource
from orrery.machinery.wire import StatusError

HASH = "controller-revision-hash"  # of Pods, and of the revisions of DaemonSets
STATEFUL_HASH = "controller.kubernetes.io/hash"  # of the revisions of StatefulSets


def state_of(owner: Document) -> Document:
    """A revision's data: a strategic merge patch that restores the template. kubectl compares its bytes with its own,
    so the keys are sorted as Go does."""
    state = {"spec": {"template": {**dig(owner, "spec", "template", default={}), "$patch": "replace"}}}
    kept: Document = orjson.loads(orjson.dumps(state, option=orjson.OPT_SORT_KEYS))
    return kept


def template_of(revision: Document) -> Document:
    """The template that a revision keeps."""
    return {key: value for key, value in revision["data"]["spec"]["template"].items() if key != "$patch"}


def revision_of(revision: Document) -> int:
    return int(revision.get("revision") or 0)


def present_and_old(owner: Document, revisions: list[Document]) -> tuple[Document | None, list[Document]]:
    """The revision of the current template (the newest if there are several), and the others."""
    state = state_of(owner)
    ordered = sorted(revisions, key=lambda each: (revision_of(each), name_of(each)))
    present = next((each for each in reversed(ordered) if each.get("data") == state), None)
    return present, [each for each in ordered if each is not present]


def revision_for(owner: Document, number: int) -> Document:
    """A new revision for the current template. ``owner`` has apiVersion and kind."""
    template = dig(owner, "spec", "template", default={})
    digest = template_hash(template, dig(owner, "status", "collisionCount"))
    label = STATEFUL_HASH if owner["kind"] == "StatefulSet" else HASH
    return {
        "apiVersion": CONTROLLERREVISIONS.api_version, "kind": CONTROLLERREVISIONS.kind,
        "metadata": {
            "name": f"{name_of(owner)}-{digest}", "namespace": namespace_of(owner),
            "labels": {**labels_of(template), label: digest}, "annotations": annotations_of(owner),
            "ownerReferences": [owner_reference(owner)],
        },
        "data": state_of(owner), "revision": number,
    }


async def keep(controller: Controller, owners: Resource, owner: Document, revisions: list[Document]) -> Document:
    """Ensures that the current template has a revision, with the highest number."""
    present, old = present_and_old(owner, revisions)
    number = max(map(revision_of, old), default=0) + 1
    if present is not None and revision_of(present) >= number:
        return present
    controller.acted(
        key_of(owner), observed=reports.old_revisions(len(old)),
        difference=localized("the template differs from the newest revision"),
        actions=[localized("saved it as revision {number}", number=number)],
    )
    if present is None:
        return await _make(controller.api, owners, owner, number)
    return await controller.api.update(CONTROLLERREVISIONS, {**present, "revision": number})


async def _make(api: ApiClient, owners: Resource, owner: Document, number: int) -> Document:
    wanted = revision_for(owner, number)
    try:
        return await api.create(CONTROLLERREVISIONS, wanted)
    except StatusError as error:
        if error.reason != "AlreadyExists":
            raise
    there = await api.get(CONTROLLERREVISIONS, name_of(wanted), namespace_of(owner))
    if is_controlled_by(there, owner) and there.get("data") == wanted["data"]:
        return there
    status = owner.get("status") or {}  # another template has the name: a collision changes the hash
    collisions = int(status.get("collisionCount") or 0) + 1
    await api.update(owners, {**owner, "status": {**status, "collisionCount": collisions}}, "status")
    raise StatusError.already_exists(CONTROLLERREVISIONS, name_of(wanted))


async def forget(
    controller: Controller, owner: Document, revisions: list[Document], used: Collection[str], *,
    count_used: bool = True,
) -> None:
    """Deletes the oldest revisions beyond ``revisionHistoryLimit``, except those with ``used`` names. These count
    towards the limit of a DaemonSet, but not of a StatefulSet."""
    _, old = present_and_old(owner, revisions)
    unused = [each for each in old if name_of(each) not in used]
    surplus = len(old if count_used else unused) - int(dig(owner, "spec", "revisionHistoryLimit", default=10))
    unused = unused[: max(0, surplus)]
    if unused:
        controller.acted(
            key_of(owner), observed=reports.old_revisions(len(old)), difference=reports.BEYOND_HISTORY,
            actions=[reports.deleted(name_of(each)) for each in unused],
        )
    for each in unused:
        await controller.api.delete(CONTROLLERREVISIONS, name_of(each), namespace_of(each), uid=uid_of(each))
