"""What a scene does to a cluster, recorded so that it can be undone.

Every object that a scene creates has the annotation `orrery.dev/scene`. When a scene ends, also by failure, its faults
and its patches to other objects (such as a node that it cordoned) are undone.
"""

from collections.abc import Callable, Mapping
from typing import Any

import orjson

from orrery.kernel import Kernel
from orrery.kernel.faults import FAULTS, Fault, find_fault, find_target, undo_of
from orrery.machinery.objects import annotations_of, dig, is_deleting, owners_of
from orrery.machinery.resources import CLUSTERROLEBINDINGS, CLUSTERROLES, PERSISTENTVOLUMES
from orrery.records.actions import ApplyResult
from orrery.run.actions.user_actions import ADMIN, ADMIN_GROUPS, ResponseHandler, UserActions
from orrery.run.facts.objects.stored import Objects, Stored

ANNOTATION = "orrery.dev/scene"
SYSTEM = "kube-system"
_HEADERS = {"content-type": "application/merge-patch+json", "accept": "application/json", "user-agent": "scene"}

Patch = dict[str, Any]


class SceneActions:
    """`UserActions` for one scene."""

    def __init__(self, actions: UserActions, kernel: Kernel, objects: Objects, scene_id: str) -> None:
        self._actions = actions
        self._kernel = kernel
        self._objects = objects
        self._scene_id = scene_id
        self._faults: list[tuple[str, dict[str, Any]]] = []
        self._patches: dict[str, tuple[Patch, Patch]] = {}  # by path: what was set last, what was there at first

    def apply(self, documents: list[dict[str, Any]]) -> int:
        return self._actions.apply([self._with_scene_annotation(document) for document in documents])

    def delete(self, resource: str, namespace: str, name: str) -> int:
        return self._actions.delete(resource, namespace, name)

    def scale(self, namespace: str, name: str, replicas: int) -> int:
        return self._actions.scale(namespace, name, replicas)

    def on_results(self, flow: int, callback: Callable[[list[ApplyResult]], object]) -> None:
        self._actions.on_results(flow, callback)

    def fault(self, name: str, **arguments: Any) -> int:
        flow = self._actions.fault(name, **arguments)
        self._faults.append((name, find_fault(name).read(arguments)))
        return flow

    def cancel_request(self, number: int) -> None:
        self._actions.cancel_request(number)

    def request(
        self, method: str, path: str, query: Mapping[str, str], headers: Mapping[str, str], body: bytes,
        listener: ResponseHandler, *, identity: tuple[str, tuple[str, ...]] = (ADMIN, ADMIN_GROUPS),
        certificate: str = "",
    ) -> int:
        document: Any = orjson.loads(body) if body else None
        if method == "POST" and _creates_object(path, document):
            body = orjson.dumps(self._with_scene_annotation(document))
        elif method == "PATCH":
            self._note_patch(path, document)
        return self._actions.request(
            method, path, query, headers, body, listener, identity=identity, certificate=certificate
        )

    def undo_faults(self) -> None:
        """Ends every fault of this scene that is still active."""
        faults, self._faults = self._faults, []
        for name, arguments in reversed(faults):
            undo = _undo_of(self._kernel, name, arguments)
            if undo is not None:
                self._actions.fault(undo[0], **undo[1])

    def undo_patches(self) -> None:
        """Restores the fields that the scene patched in objects of others, unless they have changed since."""
        patches, self._patches = self._patches, {}
        for path, (changed, before) in patches.items():
            stored = self._stored_at(path)
            if (
                stored is not None
                and _has_values(stored.document, changed)
                and not _has_values(stored.document, before)
            ):
                ignore = ResponseHandler(lambda response: None, lambda item: None, lambda: None)
                self._actions.request("PATCH", path, {}, _HEADERS, orjson.dumps(before), ignore)

    def _with_scene_annotation(self, document: dict[str, Any]) -> dict[str, Any]:
        metadata = document.get("metadata") or {}
        annotations = {**(metadata.get("annotations") or {}), ANNOTATION: self._scene_id}
        return {**document, "metadata": {**metadata, "annotations": annotations}}

    def _stored_at(self, path: str) -> Stored | None:
        return next((stored for stored in self._objects.by_key.values() if _path(stored) == path), None)

    def _note_patch(self, path: str, patch: Patch) -> None:
        stored = self._stored_at(path)
        if stored is not None and not is_marked(stored):
            changed, before = self._patches.get(path, ({}, {}))
            self._patches[path] = _merged(changed, patch), _merged(_inverse(stored.document, patch), before)


def is_marked(stored: Stored) -> bool:
    """Whether a scene created it."""
    return ANNOTATION in annotations_of(stored.document)


def left_by_scenes(objects: Objects, *, system: bool) -> list[Stored]:
    """Objects that scenes created and that are not being deleted: those of kube-system, or all others.

    What has an owner is deleted with it. A ReplicaSet has its Deployment's annotations: deleted first, it is replaced.
    """
    return [
        stored for stored in objects.by_key.values()
        if is_marked(stored) and _is_of_system(stored) == system and not is_deleting(stored.document)
        and not owners_of(stored.document)
    ]


def is_clean(objects: Objects, *, system: bool) -> bool:
    """Whether all objects of scenes are gone, and their dependents too."""
    uids = {dig(stored.document, "metadata", "uid") for stored in objects.by_key.values()}
    return not any(
        (is_marked(stored) and _is_of_system(stored) == system) or _is_orphan(stored, uids)
        for stored in objects.by_key.values()
    )


def _is_of_system(stored: Stored) -> bool:
    """Whether programs in kube-system may need this object (their permissions, for example) to delete the others."""
    return stored.namespace == SYSTEM or stored.resource in (CLUSTERROLES, CLUSTERROLEBINDINGS)


def _is_orphan(stored: Stored, uids: set[Any]) -> bool:
    """Whether its owner is gone, or a volume's claim."""
    if stored.resource == PERSISTENTVOLUMES:
        claim = dig(stored.document, "spec", "claimRef", "uid")
        return claim is not None and claim not in uids
    owners = owners_of(stored.document)
    return bool(owners) and not any(owner["uid"] in uids for owner in owners)


def _path(stored: Stored) -> str:
    return stored.resource.path(stored.namespace, stored.name)


def _creates_object(path: str, document: Any) -> bool:
    """Whether a POST stores an object: a Binding, an Eviction or a review does not."""
    return isinstance(document, dict) and "metadata" in document and document.get("kind") not in (
        "Binding", "Eviction") and "authorization.k8s.io" not in path


def _inverse(document: Mapping[str, Any], patch: Patch) -> Patch:
    """The merge patch that undoes another one."""
    return {
        name: _inverse(document[name], value)
        if isinstance(value, dict) and isinstance(document.get(name), dict) else document.get(name)
        for name, value in patch.items()
    }


def _merged(patch: Patch, later: Patch) -> Patch:
    """Both patches in one; the later one wins."""
    return patch | {
        name: _merged(patch[name], value) if isinstance(value, dict) and isinstance(patch.get(name), dict) else value
        for name, value in later.items()
    }


def _has_values(document: Mapping[str, Any], patch: Patch) -> bool:
    """Whether a document has all values of a merge patch."""
    return all(
        _has_values(document.get(name) or {}, value) if isinstance(value, dict) else document.get(name) == value
        for name, value in patch.items()
    )


def _undo_of(kernel: Kernel, name: str, arguments: dict[str, Any]) -> tuple[str, dict[str, Any]] | None:
    """The repair that undoes a fault, with its arguments; None where the fault has ended."""
    fault = FAULTS[name]
    if not isinstance(fault, Fault):
        return None
    try:
        _, target = find_target(kernel, fault.target, arguments)
    except ValueError:
        return None  # its process is gone
    return undo_of(name, arguments) if fault.present(target) else None
