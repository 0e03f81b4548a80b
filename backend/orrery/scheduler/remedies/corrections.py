"""Remedies that set single fields of the Pod. The argument ``patch`` has the change as a JSON Patch (RFC 6902)."""

from __future__ import annotations

import json
from collections.abc import Iterator, Sequence
from typing import Any

from orrery.kernel import localized
from orrery.machinery import quantity
from orrery.machinery.objects import Document, dig
from orrery.machinery.patch import PatchError, json_patch
from orrery.machinery.writing.defaults import with_implied_requests
from orrery.scheduler.remedies import Remedy, remedy
from orrery.scheduler.remedies.draft import Draft
from orrery.scheduler.remedies.kind import Arguments, RemedyKind

Path = tuple[str | int, ...]


def _pointer(path: Path) -> str:
    return "".join("/" + str(step).replace("~", "~0").replace("/", "~1") for step in path)


def setting(path: Path, value: Any) -> Document:
    """The operation that sets a field or replaces an item of a list."""
    return {"op": "replace" if isinstance(path[-1], int) else "add", "path": _pointer(path), "value": value}


def renaming(path: Path, key: str) -> Document:
    """The operation that gives an entry of a map another key."""
    return {"op": "move", "from": _pointer(path), "path": _pointer((*path[:-1], key))}


def patch_text(operations: Sequence[Document]) -> str:
    """The argument ``patch``."""
    return json.dumps(operations)


def correction(field: str, wrong: str, right: str, operations: Sequence[Document]) -> Remedy:
    """The remedy for something that was probably mistyped."""
    return remedy("correct", field=field, wrong=wrong, right=right, patch=patch_text(operations))


def containers_in(spec: Document) -> Iterator[tuple[Path, Document]]:
    """All containers, each with its path in the Pod."""
    for group in ("containers", "initContainers"):
        yield from ((("spec", group, index), each) for index, each in enumerate(spec.get(group) or ()))


def amounts_in(spec: Document, resource: str) -> Iterator[tuple[Path, Any]]:
    """The containers' requests and limits of a resource, each with its path in the Pod."""
    for path, container in containers_in(spec):
        for part in ("requests", "limits"):
            if (amount := dig(container, "resources", part, resource)) is not None:
                yield (*path, "resources", part, resource), amount


def largest_amount(pod: Document, part: str, resource: str) -> Path:
    """The field that adds most to a Pod's ``requests`` or ``limits``."""
    places = [*(path for path, _ in containers_in(pod["spec"])), ("spec",)]
    paths = [(*place, "resources", part, resource) for place in places]
    return max(paths, key=lambda path: quantity.nano(dig(pod, *path, default="0")))


class CorrectField(RemedyKind):
    name = "correct"
    text = localized("change {wrong} to {right} in the Pod's {field}")
    effort = 60

    def apply(self, draft: Draft, arguments: Arguments) -> bool:
        try:
            draft.pod = with_implied_requests(json_patch(draft.pod, json.loads(arguments["patch"])))
        except PatchError:
            return False
        return True


class AddAffinityNamespace(CorrectField):
    name = "add-namespace"
    text = localized("add {namespace} to the namespace list in the Pod's affinity rule")
    effort = 80


class SetResources(CorrectField):
    name = "set-resources"
    text = localized("set the containers' resources, for example {amounts}")
    effort = 100


class HardenPod(CorrectField):
    name = "harden"
    text = localized(
        "set runAsNonRoot, allowPrivilegeEscalation: false, capabilities.drop: [ALL] and the seccompProfile "
        "RuntimeDefault in each securityContext (the image must work without root)",
    )
    effort = 150
