"""How objects of a kind are created, updated and deleted: status, generation, grace period.

Most kinds need no more than the class ``Strategy``; the others override a part of it.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping
from typing import TYPE_CHECKING, Any

from orrery.machinery import validation
from orrery.machinery.objects import Document, drop, is_deleting, meta
from orrery.machinery.validation import warnings
from orrery.machinery.wire import StatusCause

if TYPE_CHECKING:
    from orrery.machinery.resource import Resource

ALL_METADATA = ("labels", "annotations", "finalizers", "ownerReferences")  # that clients can change


class Strategy:
    """The strategy of most kinds.

    ``generation_of``: the fields whose change raises ``metadata.generation``; without any, the kind has no generation.
    ``unconditional_update``: an update may leave out the resourceVersion. ``create_on_update``: an update may create.
    ``returns_deleted``: a deletion answers with the object, not with a Status. ``warning`` is sent with every answer.
    ``expires``: the API server deletes the object after its ``event_ttl_s``.
    ``changes_first``: an answer names forbidden changes before the other errors of the new version.
    ``orphans``: a deletion that names no propagation policy keeps what the object owns; ``orphan_warning`` says so.
    ``kept_by_status``: the metadata that a write to ``status`` cannot change.
    """

    generation_of: tuple[str, ...] = ()
    unconditional_update = True
    create_on_update = False
    returns_deleted = False
    warning = ""
    expires = False
    changes_first = False
    orphans = False
    orphan_warning = ""
    kept_by_status: tuple[str, ...] = ()

    def __init__(self, resource: Resource) -> None:
        self.resource = resource
        self.has_status = resource.subresource("status") is not None

    # -- creation and update: pure functions of documents

    def with_creator(self, obj: Document, user: Mapping[str, Any]) -> Document:
        """The new object with its creator (``UserInfo``), for kinds that record this."""
        return obj

    def with_times(self, new: Document, old: Document | None, now: Callable[[], str]) -> Document:
        """The new object or version with the defaults that are the current time, for kinds that have such."""
        return new

    def warnings(self, new: Document, old: Document | None = None) -> list[str]:
        """What the client should know although the object is valid."""
        return warnings.of(new, old) if self.resource.custom is None else []

    def warnings_as_sent(self, obj: Document) -> list[str]:
        """Warnings about a new object that `prepare_for_create` would hide."""
        return []

    def status_warnings(self, new: Document) -> list[str]:
        """What the client should know although the status is valid."""
        return warnings.of_status(new) if self.resource.custom is None else []

    def prepare_for_create(self, obj: Document) -> Document:
        """The new object with its initial status and generation 1."""
        if self.has_status:
            obj = self.initial_status(obj)
        if self.generation_of:
            obj = {**obj, "metadata": {**obj["metadata"], "generation": 1}}
        return obj

    def initial_status(self, obj: Document) -> Document:
        """The object with the status that it has before any controller has seen it."""
        return {**drop(obj, "status"), "status": {}}

    def with_identity(self, obj: Document) -> Document:
        """Completes a new object that has just got its name and uid, for kinds whose spec contains them."""
        return obj

    def prepare_for_update(self, new: Document, old: Document) -> Document:
        """The new version with the old status; the generation is raised if the spec changed."""
        if self.has_status and new.get("status") != old.get("status"):
            new = drop(new, "status")
            if "status" in old:
                new["status"] = old["status"]
        if self.generation_of and any(part(new, field) != part(old, field) for field in self.generation_of):
            generation = int(meta(old).get("generation") or 0) + 1
            new = {**new, "metadata": {**new["metadata"], "generation": generation}}
        return new

    def prepare_for_status(self, new: Document, old: Document) -> Document:
        """The new version for a write to ``status``: the spec and ``kept_by_status`` stay as they were."""
        metadata = {**meta(new)}
        for field in self.kept_by_status:
            if field in meta(old):
                metadata[field] = meta(old)[field]
            else:
                metadata.pop(field, None)
        return {**old, "metadata": metadata, "status": new.get("status") or {}}

    def prepare_for(self, part: str, new: Document, old: Document) -> Document:
        """The new version for a write to the whole object (``""``) or to one of its subresources."""
        return self.prepare_for_status(new, old) if part == "status" else self.prepare_for_update(new, old)

    def check_part(self, part: str, new: Document, old: Document) -> list[StatusCause]:
        """Everything that is wrong with a write to the whole object or to one of its subresources."""
        return self.check_status(new, old) if part == "status" else self.check_update(new, old)

    def check_update(self, new: Document, old: Document) -> list[StatusCause]:
        """Everything that is wrong with a new version."""
        return validation.validate_update(self.resource, new, old)

    def check_status(self, new: Document, old: Document) -> list[StatusCause]:
        """Everything that is wrong with a new status."""
        return validation.validate_status(self.resource, new, old)

    # -- deletion

    def grace_s(self, obj: Document, wanted_s: int | None) -> int | None:
        """The grace period of the deletion; None if the kind has none."""
        return None

    def refuse_deletion(self, obj: Document) -> None:
        """Raises StatusError 403 if the object may not be deleted."""

    def mark_deleted(self, obj: Document, now: str) -> Document:
        """Changes the object when its deletion starts, for kinds that do more than set deletionTimestamp."""
        return obj

    def is_finished(self, obj: Document) -> bool:
        """Whether a deleted object can be removed: it has no finalizers and no grace period left."""
        if not is_deleting(obj) or meta(obj).get("finalizers"):
            return False
        return not meta(obj).get("deletionGracePeriodSeconds")


def part(obj: Document, field: str) -> Any:
    """The value at ``spec`` or ``metadata.annotations``."""
    value: Any = obj
    for step in field.split("."):
        value = (value or {}).get(step)
    return value or None
