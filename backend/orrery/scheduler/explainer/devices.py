"""What the resource claim controller does for a Pod in a cluster: creates its claims from templates."""

from __future__ import annotations

from collections.abc import Mapping

from orrery.machinery.objects import Document, dig, name_of, namespace_of, owner_reference, put
from orrery.machinery.resources import (
    DEVICECLASSES,
    DEVICETAINTRULES,
    RESOURCECLAIMS,
    RESOURCECLAIMTEMPLATES,
    RESOURCESLICES,
)

KINDS = (RESOURCECLAIMS, RESOURCECLAIMTEMPLATES, RESOURCESLICES, DEVICECLASSES, DEVICETAINTRULES)


def with_generated_claims(
    pod: Document, objects: Mapping[tuple[str, str, str], Document]
) -> tuple[Document, list[Document]]:
    """The Pod with the names of its claims in its status, and the claims that do not exist yet."""
    statuses = list(dig(pod, "status", "resourceClaimStatuses", default=None) or ())
    known, made = {each.get("name") for each in statuses}, []
    for entry in dig(pod, "spec", "resourceClaims", default=None) or ():
        template = objects.get(
            (RESOURCECLAIMTEMPLATES.kind, namespace_of(pod), entry.get("resourceClaimTemplateName") or "")
        )
        if template is None or entry.get("name") in known:
            continue
        name = f"{name_of(pod)}-{entry.get('name')}"
        owner = {**owner_reference(pod), "apiVersion": "v1", "kind": "Pod"}
        made.append({
            "apiVersion": RESOURCECLAIMS.api_version, "kind": RESOURCECLAIMS.kind,
            "metadata": {"name": name, "namespace": namespace_of(pod), "ownerReferences": [owner]},
            "spec": dig(template, "spec", "spec", default={}),
        })
        statuses.append({"name": entry.get("name"), "resourceClaimName": name})
    return (put(pod, "status", "resourceClaimStatuses", value=statuses) if made else pod), made
