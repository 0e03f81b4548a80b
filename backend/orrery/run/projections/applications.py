"""The objects of applications: owners with their counts, and the Pods of Services, policies and claims."""

from collections.abc import Callable, Iterable, Mapping
from functools import partial
from typing import Any

from orrery.etcd.events import EtcdApplied
from orrery.machinery.objects import controller_of, dig, is_deleting, labels_of, uid_of
from orrery.machinery.resources import ENDPOINTSLICES, PODS, SERVICES
from orrery.machinery.selectors import from_labels, from_object
from orrery.records.applications import AppRecord, AppRole
from orrery.run.projections.application_fields import FIELDS, ROLES
from orrery.run.projections.custom_kinds import label_of
from orrery.run.projections.objects import Objects, Stored
from orrery.run.record_store import RecordStore

GONE_KEPT = 40
MOST_PODS = 100
MOST_ENDPOINTS = 24
SERVICE_LABEL = "kubernetes.io/service-name"


class Applications:
    """A change of a Pod's status costs nothing here: only its labels and its owner decide what selects it."""

    def __init__(self, store: RecordStore, objects: Objects) -> None:
        self._store = store
        self._objects = objects
        self._pods: dict[str, dict[str, Stored]] = {}       # by namespace and uid
        self._selecting: dict[str, dict[str, Stored]] = {}  # Services, policies and claims, by namespace and record
        self._slices: dict[tuple[str, str], dict[str, Stored]] = {}  # by namespace and Service, and by name
        self._gone: dict[str, None] = {}
        objects.watch(self._changed)

    def _changed(self, event: EtcdApplied, before: Stored | None, after: Stored | None) -> None:
        either, t_ns = after or before, event.time_ns
        assert either is not None
        if either.resource is ENDPOINTSLICES:
            self._slice_changed(t_ns, before, after)
            return
        role = _role(either)
        if role is None:
            return
        if role == "pod":
            self._pod_changed(t_ns, before, after)
        elif role in ("service", "policy", "claim"):
            _index(self._selecting, either.namespace, _id(either), after)
        if after is None:
            self._bury(t_ns, either, role)
        elif role != "pod":
            self._gone.pop(_id(after), None)
            self._touch(t_ns, after)

    def _touch(self, t_ns: int, stored: Stored) -> None:
        self._store.touch(t_ns, _id(stored), lambda: self._record(stored))

    def _bury(self, t_ns: int, stored: Stored, role: AppRole) -> None:
        self._gone[_id(stored)] = None
        self._store.touch(t_ns, _id(stored), lambda: AppRecord(**_identity(stored, role), gone_ns=t_ns))
        if len(self._gone) > GONE_KEPT:
            oldest = next(iter(self._gone))
            del self._gone[oldest]
            self._store.touch(t_ns, oldest, lambda: None)

    def _pod_changed(self, t_ns: int, before: Stored | None, after: Stored | None) -> None:
        versions = [each for each in (before, after) if each is not None]
        namespace = versions[0].namespace
        for each in versions:
            _index(self._pods, namespace, uid_of(each.document), each if each is after else None)
        if before and after and _ties(before.document) == _ties(after.document):
            return
        for stored in self._selecting.get(namespace, {}).values():
            selects = _selector(stored)
            if any(selects(each.document) for each in versions):
                self._touch(t_ns, stored)

    def _slice_changed(self, t_ns: int, before: Stored | None, after: Stored | None) -> None:
        for each in filter(None, (before, after)):
            name = labels_of(each.document).get(SERVICE_LABEL, "")
            _index(self._slices, (each.namespace, name), each.name, each if each is after else None)
            if name and (service := self._objects.get(SERVICES, each.namespace, name)):
                self._touch(t_ns, service)

    def _record(self, stored: Stored) -> AppRecord:
        role = _role(stored)
        assert role is not None
        fields = _identity(stored, role) | {"deleting": is_deleting(stored.document)}
        fields |= FIELDS.get(stored.resource.kind if role != "custom" else "", FIELDS[""])(stored.document)
        if role in ("service", "policy", "claim"):
            fields["pods"] = _selected(self._pods.get(stored.namespace, {}).values(), _selector(stored))
        if role == "service":
            fields |= _endpoints(self._slices.get((stored.namespace, stored.name), {}).values())
        return AppRecord(**fields)


def _index(index: dict[Any, dict[str, Stored]], group: object, key: str, stored: Stored | None) -> None:
    """Adds an object to a group, or removes it."""
    members = index.setdefault(group, {})
    if stored is not None:
        members[key] = stored
        return
    members.pop(key, None)
    if not members:
        del index[group]


def _role(stored: Stored) -> AppRole | None:
    resource = stored.resource
    return ROLES.get(resource.kind) if label_of(resource) == resource.plural else "custom"


def _id(stored: Stored) -> str:
    name = uid_of(stored.document) if stored.resource is PODS else stored.name
    is_namesake = stored.resource.kind in ROLES and _role(stored) == "custom"
    return f"app/{stored.namespace}/{label_of(stored.resource) if is_namesake else stored.resource.kind}/{name}"


def _owner(document: Mapping[str, Any]) -> str | None:
    owner = controller_of(document)
    return f"{owner['kind']}/{owner['name']}" if owner else None


def _ties(pod: Mapping[str, Any]) -> object:
    return uid_of(pod), labels_of(pod), _owner(pod)


def _identity(stored: Stored, role: AppRole) -> dict[str, Any]:
    return {
        "id": _id(stored), "address": f"pod:{uid_of(stored.document)}" if role == "pod" else f"object:{stored.id}",
        "role": role, "kind": stored.resource.kind, "namespace": stored.namespace, "name": stored.name,
        "owner": _owner(stored.document), "created_ns": stored.created_ns,
    }


def _uses(claim: str, pod: Mapping[str, Any]) -> bool:
    return any(
        dig(volume, "persistentVolumeClaim", "claimName") == claim
        or ("ephemeral" in volume and f"{pod['metadata']['name']}-{volume.get('name')}" == claim)
        for volume in dig(pod, "spec", "volumes") or ()
    )


def _selector(stored: Stored) -> Callable[[Mapping[str, Any]], bool]:
    """Whether a Service or a policy selects a Pod of its namespace, or the Pod uses a claim."""
    spec = stored.document.get("spec") or {}
    if stored.resource.kind == "PersistentVolumeClaim":
        return partial(_uses, stored.name)
    if stored.resource is SERVICES and not spec.get("selector"):
        return lambda pod: False
    is_service = stored.resource is SERVICES
    selector = from_labels(spec["selector"]) if is_service else from_object(spec.get("podSelector") or {})
    return lambda pod: selector.matches(labels_of(pod))


def _selected(pods: Iterable[Stored], selects: Callable[[Mapping[str, Any]], bool]) -> tuple[str, ...]:
    """Owners stand for their Pods, so that the record stays small, and the same while Pods come and go."""
    chosen: list[tuple[str | None, str]] = []
    partly: set[str | None] = {None}
    for pod in pods:
        if selects(pod.document):
            chosen.append((_owner(pod.document), uid_of(pod.document)))
        else:
            partly.add(_owner(pod.document))
    return tuple(sorted({uid if owner in partly else str(owner) for owner, uid in chosen})[:MOST_PODS])


def _endpoints(slices: Iterable[Stored]) -> dict[str, Any]:
    ready = {
        dig(endpoint, "targetRef", "uid") or dig(endpoint, "addresses", 0, default=""):
            dig(endpoint, "conditions", "ready") is not False
        for stored in slices for endpoint in stored.document.get("endpoints") or ()
    }
    serving = sorted(key for key, is_ready in ready.items() if is_ready)
    return {"desired": len(ready), "actual": len(serving), "endpoints": tuple(serving[:MOST_ENDPOINTS])}
