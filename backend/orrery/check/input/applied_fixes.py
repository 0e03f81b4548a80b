"""Fixes that the user has applied on the page, or has saved from it and passed along with the input."""

from collections.abc import Iterable, Sequence
from dataclasses import replace

from orrery.check.input.application import OwnApplication
from orrery.check.input.documents import GivenObject, ObjectOrigin, SourceText, UnusableInput
from orrery.machinery.objects import Document, dig, uid_of
from orrery.machinery.patch import STRATEGIC_MERGE_PATCH, PatchError, apply
from orrery.records.checks import FixToApply
from orrery.run.trials.actions import key_with_kind

_NEW = ObjectOrigin("fixes.yaml", 1)  # the name under which the page saves them
PATCHES_BEGIN = (
    "# Patches from orrery check.\n# Copy their fields into your manifests. To check them first, pass this file along "
    "with the manifests.\n"
)


def has_patches(source: SourceText) -> bool:
    """Tells whether a file holds patches that the page has saved."""
    return source.text.lstrip().startswith(PATCHES_BEGIN.partition("\n")[0])


def saved_fixes(patches: tuple[Document, ...]) -> list[FixToApply]:
    """Returns the fix that consists of some saved patches, if there are any."""
    return [FixToApply(patches=patches, running=patches, nodes_like=())] if patches else []


def with_patched_manifests(application: OwnApplication, fixes: Sequence[FixToApply]) -> OwnApplication:
    """Applies the patches for hand-written objects, and adds the fixes' new objects. Raises UnusableInput."""
    return _patched(application, (each for fix in fixes for each in fix.patches if not _is_exported(application, each)))


def with_patched_dump(application: OwnApplication, fixes: Sequence[FixToApply]) -> OwnApplication:
    """Schedules the patches for exported objects, which first run as they are. Raises UnusableInput."""
    return replace(
        _patched(application, (each for fix in fixes for each in fix.patches if _is_exported(application, each))),
        patches=tuple(each for fix in fixes for each in fix.running if _is_exported(application, each)),
        nodes_like=tuple(node for fix in fixes for node in fix.nodes_like),
    )


def _is_exported(application: OwnApplication, patch: Document) -> bool:
    """Tells whether a patch is for an object that was exported from a real cluster."""
    return bool(uid_of(application.document_of(_key_of(patch))))


def _key_of(patch: Document) -> str:
    """Returns the key of the object that a patch is for. Raises UnusableInput if the patch does not name one."""
    names = (patch.get("apiVersion"), patch.get("kind"), dig(patch, "metadata", "name"))
    if not all(isinstance(each, str) for each in names):
        raise UnusableInput("a fix needs apiVersion, kind and metadata.name")
    return key_with_kind(patch)


def _patched(application: OwnApplication, patches: Iterable[Document]) -> OwnApplication:
    """Returns a copy of the application with the patches applied to its objects. Raises UnusableInput."""
    given = dict(application.given)
    for patch in patches:
        key = key_with_kind(patch)
        old, origin = given.get(key, (None, _NEW))
        try:
            new = patch if old is None else apply(STRATEGIC_MERGE_PATCH, old, patch, old["apiVersion"], old["kind"])
        except PatchError as error:
            raise UnusableInput(f"{origin.place_of()}: the fix cannot be applied: {error}") from None
        given[key] = GivenObject(new, origin)
    return replace(application, given=given)
