"""Creates the default roles and bindings when an API server starts, and gives back what they have lost.

As in Kubernetes, a default role gets missing rules back, and a default binding missing subjects, unless somebody has
set its annotation ``rbac.authorization.kubernetes.io/autoupdate`` to ``false``.
"""

from __future__ import annotations

from collections.abc import Sequence

from orrery.apiserver.policy.bindings import default_objects
from orrery.apiserver.storage.registry import ObjectRegistry
from orrery.apiserver.storage.store import Changed
from orrery.machinery.objects import Document, annotations_of, name_of, namespace_of
from orrery.machinery.policies.rbac import AUTOUPDATE, GROUP, missing
from orrery.machinery.resources import Resource, by_kind
from orrery.machinery.writing.defaults import apply_defaults

Wanted = tuple[Resource, Document]

_AT_ONCE = 100  # etcd allows 128 operations in one transaction


async def ensure(registry: ObjectRegistry, uploads: Sequence[Document]) -> None:
    """Returns when the server's watch cache has all default roles and bindings. Raises StatusError."""
    wanted = [*default_objects(), *_uploaded(uploads)]
    for start in range(0, len(wanted), _AT_ONCE):
        part = wanted[start : start + _AT_ONCE]
        while lacking := [one for one in part if _known(registry, *one) is None]:
            for resource, _ in lacking:
                registry.cacher.require_readable(resource)  # if an unreadable value has its key, it cannot be created
            objects = [(resource, _identified(registry, resource, obj)) for resource, obj in lacking]
            await registry.cacher.wait_fresh(await registry.storage.create_all(objects, quiet=True))
    for resource, obj in wanted:
        await _reconcile(registry, resource, obj)


def _uploaded(uploads: Sequence[Document]) -> Sequence[Wanted]:
    """What kubeadm adds to the policy."""
    kinds = ((by_kind(obj["apiVersion"], obj["kind"]), obj) for obj in uploads)
    return [(kind, obj) for kind, obj in kinds if kind is not None and kind.group == GROUP]


def _known(registry: ObjectRegistry, resource: Resource, obj: Document) -> Document | None:
    return registry.cacher.find(resource, namespace_of(obj), name_of(obj))


def _identified(registry: ObjectRegistry, resource: Resource, obj: Document) -> Document:
    whole = {"kind": resource.kind, "apiVersion": resource.api_version, **obj}
    return apply_defaults(resource, {**whole, "metadata": {**obj["metadata"], **registry.identity()}})


async def _reconcile(registry: ObjectRegistry, resource: Resource, obj: Document) -> None:
    known = _known(registry, resource, obj)
    if known is None or annotations_of(known).get(AUTOUPDATE) != "true":
        return
    field = "subjects" if "roleRef" in obj else "rules"
    there, wanted = known.get(field) or [], obj.get(field) or []
    lost = [one for one in wanted if one not in there] if field == "subjects" else missing(there, wanted)
    if lost:
        try:
            new = {**known, field: [*there, *lost]}
            await registry.storage.replace(resource, namespace_of(obj), name_of(obj), known, new, quiet=True)
        except Changed:
            pass  # another server was faster
