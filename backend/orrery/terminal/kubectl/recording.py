"""``--record``: notes the command in the annotation that ``rollout history`` shows."""

from __future__ import annotations

from orrery.machinery.objects import Document
from orrery.terminal.kubectl.flags import Flag
from orrery.terminal.kubectl.verb import Kubectl

FLAG = Flag("record", False, "Record the current command in an annotation of the resource. Deprecated.", "bool")
DEPRECATED = "Flag --record has been deprecated, --record will be removed in the future\n"


def recorded(kubectl: Kubectl, document: Document) -> Document:
    """An object or a merge patch, with the annotation if it was asked for."""
    if not kubectl.flags.get("record"):
        return document
    cause = " ".join(("kubectl", kubectl.verb.name, *kubectl.arguments, *kubectl.flags.written()))
    metadata = document.get("metadata") or {}
    annotations = {**(metadata.get("annotations") or {}), "kubernetes.io/change-cause": cause}
    return {**document, "metadata": {**metadata, "annotations": annotations}}
