"""All objects that the scheduler uses, as one YAML text for the explain view."""

from typing import Annotated

from pydantic import Field

from orrery.machinery.apply.client_apply import LAST_APPLIED
from orrery.machinery.objects import dig
from orrery.machinery.resources import RESOURCES
from orrery.records.objects import ManifestReply
from orrery.run.dashboard.inventory import Inventory, as_yaml
from orrery.runner.api.hidden_setup import shown_instant
from orrery.runner.api.routes import Routes
from orrery.runner.process.live_run import LiveRun

KINDS = (
    "Namespace", "PriorityClass", "Node", "StorageClass", "CSIDriver", "CSINode", "CSIStorageCapacity",
    "PersistentVolume", "PersistentVolumeClaim", "PodDisruptionBudget", "Service", "ReplicationController",
    "ReplicaSet", "StatefulSet", "LimitRange", "ResourceQuota", "Pod",
)
_UNUSED = ("managedFields", "resourceVersion", "selfLink", "generation")


routes = Routes()


@routes.get("/manifest")
def manifest(live_run: LiveRun, at_ns: Annotated[int | None, Field(ge=0)] = None) -> ManifestReply:
    """Returns the objects that scheduling depends on as YAML, for POST /api/explain."""
    inventory = Inventory(live_run.kernel, live_run.projections.object_versions)
    at = shown_instant(live_run, at_ns)
    found = {kind: [resource for resource in RESOURCES if resource.kind == kind] for kind in KINDS}
    texts = [
        as_yaml(_plain(document))
        for kind in KINDS
        for resource in found[kind]
        for _, document in inventory.all_of(resource, at)
    ]
    return ManifestReply(text="---\n".join(texts))


def _plain(document: dict[str, object]) -> dict[str, object]:
    """Without fields that neither the scheduler nor people need."""
    metadata = {key: value for key, value in dict(dig(document, "metadata") or {}).items() if key not in _UNUSED}
    annotations = {key: value for key, value in (metadata.get("annotations") or {}).items() if key != LAST_APPLIED}
    metadata.pop("annotations", None)
    return {**document, "metadata": {**metadata, **({"annotations": annotations} if annotations else {})}}
