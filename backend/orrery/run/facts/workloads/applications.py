"""The objects of applications: owners with their counts, and the Pods of Services, policies and claims."""

from collections import Counter
from collections.abc import Iterable, Mapping
from typing import Any

from orrery.client import InformerCache
from orrery.controllers.common.lookups import SelectorIndex, selected, users_of
from orrery.controllers.network.services import service_selector
from orrery.etcd.events import EtcdApplied
from orrery.kernel.bounded import BoundedDict
from orrery.machinery.objects import Document, controller_of, dig, is_deleting, labels_of, name_of, namespace_of, uid_of
from orrery.machinery.resources import ENDPOINTSLICES, NETWORKPOLICIES, PERSISTENTVOLUMECLAIMS, PODS, SERVICES
from orrery.machinery.selectors import LabelSelector, from_object
from orrery.machinery.storage.volumes import claims_of
from orrery.records.applications import AppRecord, AppRole
from orrery.run.facts.objects.custom_kinds import label_of
from orrery.run.facts.objects.stored import Objects, Stored
from orrery.run.facts.workloads.application_fields import FIELDS, ROLES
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
        self._pods = InformerCache()
        self._selecting = {SERVICES: InformerCache(), NETWORKPOLICIES: InformerCache()}
        self._slices: dict[tuple[str, str], dict[str, Stored]] = {}  # by namespace and Service, and by name
        self._gone = BoundedDict[str, None](GONE_KEPT)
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
        elif role in ("service", "policy"):
            _keep(self._selecting[either.resource], either, after)
        if after is None:
            self._bury(t_ns, either, role)
        elif role != "pod":
            self._gone.pop(_id(after), None)
            self._touch(t_ns, after)

    def _touch(self, t_ns: int, stored: Stored) -> None:
        self._store.touch(t_ns, _id(stored), lambda: self._record(stored))

    def _bury(self, t_ns: int, stored: Stored, role: AppRole) -> None:
        self._store.touch(t_ns, _id(stored), lambda: AppRecord(**_identity(stored, role), gone_ns=t_ns))
        for oldest, _ in self._gone.put(_id(stored), None):
            self._store.touch(t_ns, oldest, lambda: None)

    def _pod_changed(self, t_ns: int, before: Stored | None, after: Stored | None) -> None:
        versions = [each for each in (before, after) if each is not None]
        namespace = versions[0].namespace
        _keep(self._pods, versions[0], after)
        if before and after and _ties(before.document) == _ties(after.document):
            return
        for pod in (each.document for each in versions):
            selecting = [
                (resource, name_of(one)) for resource, cache in self._selecting.items()
                for one in _SELECTORS.selecting(cache, pod)
            ]
            for resource, name in (*selecting, *((PERSISTENTVOLUMECLAIMS, name) for name, _ in claims_of(pod))):
                if stored := self._objects.get(resource, namespace, name):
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
            fields["pods"] = self._selected(stored)
        if role == "service":
            fields |= _endpoints(self._slices.get((stored.namespace, stored.name), {}).values())
        return AppRecord(**fields)

    def _selected(self, stored: Stored) -> tuple[str, ...]:
        """The Pods of a claim, a Service or a policy. For a selector, an owner stands for its Pods if all are among
        them, so that the record stays small, and the same while Pods come and go."""
        if stored.resource is PERSISTENTVOLUMECLAIMS:
            return tuple(sorted(map(uid_of, users_of(self._pods, stored.document)))[:MOST_PODS])
        pods = selected(self._pods, stored.namespace, _selector(stored.document))
        counts = Counter(value for pod in pods for value in _by_owner(pod))
        whole = {value for value, count in counts.items() if count == self._pods.count(_by_owner, [value])}
        names = {str(_owner(pod)) if whole.intersection(_by_owner(pod)) else uid_of(pod) for pod in pods}
        return tuple(sorted(names)[:MOST_PODS])


def _keep(cache: InformerCache, either: Stored, after: Stored | None) -> None:
    if after is None:
        cache.remove((either.namespace, either.name))
    else:
        cache.put(after.document)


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


def _by_owner(pod: Document) -> list[str]:
    owner = _owner(pod)
    return [] if owner is None else [f"{namespace_of(pod)}/{owner}"]


def _selector(obj: Document) -> LabelSelector:
    """That of a Service or a policy."""
    if obj.get("kind") == SERVICES.kind:
        return service_selector(obj)
    return from_object(dig(obj, "spec", "podSelector", default={}))


_SELECTORS = SelectorIndex(_selector)


def _endpoints(slices: Iterable[Stored]) -> dict[str, Any]:
    ready = {
        dig(endpoint, "targetRef", "uid") or dig(endpoint, "addresses", 0, default=""):
            dig(endpoint, "conditions", "ready") is not False
        for stored in slices for endpoint in stored.document.get("endpoints") or ()
    }
    serving = sorted(key for key, is_ready in ready.items() if is_ready)
    return {"desired": len(ready), "actual": len(serving), "endpoints": tuple(serving[:MOST_ENDPOINTS])}
