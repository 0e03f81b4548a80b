"""The generated values of all objects (names, UIDs, addresses, ports, ids of containers), and each object's origin."""

import re
from collections.abc import Iterator
from dataclasses import dataclass, field
from typing import Any

from orrery.etcd.events import EtcdApplied
from orrery.kernel.bounded import BoundedDict
from orrery.machinery.generated_names import SUFFIX, UID, stem_of
from orrery.machinery.objects import dig
from orrery.machinery.resources import EVENTS, LEASES, PERSISTENTVOLUMES, PODS, SERVICES, Resource
from orrery.run.facts.objects.stored import Objects, Stored

MOST_REMEMBERED = 2_000  # of families, and of the names of deleted objects
SHORTEST_ID = 8  # characters of a container's id by which it is found

_HASH_LABELS = ("pod-template-hash", "controller-revision-hash", "controller.kubernetes.io/hash")


@dataclass(slots=True, eq=False)
class GeneratedObject:
    """`family`: what it has in common with the objects that could stand in its place, such as all Pods of a Deployment.
    `numbers`: its place in the order of creation in its family, after those of its owners. `values`: by field."""

    stored: Stored
    family: str
    numbers: tuple[int, ...]
    values: dict[str, str] = field(default_factory=dict)

    @property
    def node(self) -> str:
        document = self.stored.document
        return str(dig(document, "spec", "nodeName", default=""))

    @property
    def state(self) -> str:
        """What tells a Pod apart in `kubectl get pods`."""
        document = self.stored.document
        if dig(document, "metadata", "deletionTimestamp"):
            return "Terminating"
        statuses = _list(document, "status", "containerStatuses")
        marks = (
            dig(document, "status", "phase"),
            statuses and all(dig(each, "ready") for each in statuses) and "ready",
            any(dig(each, "restartCount") for each in statuses) and "restarted",
        )
        return " ".join(str(each) for each in marks if each)


class GeneratedIndex:
    """Must be made before the cluster boots. It reads any document without an error, also one from `etcdctl put`."""

    def __init__(self, objects: Objects) -> None:
        self._by_id: dict[str, GeneratedObject] = {}
        self._by_value: dict[str, tuple[GeneratedObject, str]] = {}
        self._counts = BoundedDict[str, int](MOST_REMEMBERED)
        self._deleted = BoundedDict[str, None](MOST_REMEMBERED)
        objects.watch(self._on_object)

    def __iter__(self) -> Iterator[GeneratedObject]:
        return iter(self._by_id.values())

    def find(self, word: str) -> tuple[GeneratedObject, str] | None:
        """The object that has this value, and the field."""
        if found := self._by_value.get(word):
            return found
        found = self._by_value.get(word[:SHORTEST_ID])
        is_id = found is not None and found[1].startswith("container/") and found[0].values[found[1]].startswith(word)
        return found if is_id else None

    def has_had(self, name: str) -> bool:
        """Whether an object has this name, or had it as a generated one."""
        return name in self._deleted or any(each.stored.name == name for each in self)

    def _on_object(self, event: EtcdApplied, before: Stored | None, after: Stored | None) -> None:
        stored = after or before
        if stored is None or stored.resource is EVENTS or stored.resource is LEASES:
            return
        key = stored.resource.key(stored.namespace, stored.name)
        known = self._by_id.get(key) or self._by_id.setdefault(key, self._new(stored))
        known.stored = stored
        values = dict(_values(stored, has_generated_name=bool(known.numbers))) if after is not None else {}
        if values != known.values:
            self._set_values(known, values)
        if after is None:
            del self._by_id[key]
            if known.numbers:
                self._deleted.renew(stored.name, None)

    def _set_values(self, known: GeneratedObject, values: dict[str, str]) -> None:
        for name, value in known.values.items():
            if self._by_value.get(_key(name, value), (None,))[0] is known:
                del self._by_value[_key(name, value)]
        known.values = values
        self._by_value |= {_key(name, value): (known, name) for name, value in values.items()}

    def _new(self, stored: Stored) -> GeneratedObject:
        document, kind, stem = stored.document, stored.resource.kind, _stem(stored)
        if stem is None:
            return GeneratedObject(stored, f"{stored.namespace}/{kind}/{stored.name}", ())
        owners = [dig(document, "spec", "claimRef"), *_list(document, "metadata", "ownerReferences")]
        owner = next(filter(None, (self._by_value.get(str(dig(each, "uid"))) for each in owners)), (None,))[0]
        family = f"{owner.family}/{kind}/{stem}" if owner else f"{stored.namespace}/{kind}/{stem}"
        self._counts.renew(family, self._counts.get(family, 0) + 1)
        return GeneratedObject(stored, family, (*(owner.numbers if owner else ()), self._counts[family]))


def _stem(stored: Stored) -> str | None:
    """None if somebody has chosen the name."""
    name, metadata = stored.name, stored.document.get("metadata")
    prefix = str(dig(metadata, "generateName", default=""))
    hashes = (dig(metadata, "labels", label) for label in _HASH_LABELS)
    is_generated = (
        (prefix and re.fullmatch(SUFFIX, name[-5:]) and prefix.startswith(name[:-5]))
        or any(isinstance(each, str) and name.endswith(f"-{each}") for each in hashes)
        or (stored.resource is PERSISTENTVOLUMES and re.fullmatch(f"pvc-{UID}", name))
        or (stored.resource is PODS and re.fullmatch(f"node-debugger-.*-{SUFFIX}", name))
    )
    return stem_of(name) if is_generated else None


def _values(stored: Stored, *, has_generated_name: bool) -> Iterator[tuple[str, str]]:
    document = stored.document
    found: dict[str, Any] = {"uid": dig(document, "metadata", "uid"), **_fields(stored.resource, document)}
    if has_generated_name:
        found["name"] = stored.name.rpartition(".")[2]  # a dot ends a word
        if stored.resource is not PODS:
            found["hash"] = dig(document, "metadata", "labels", "pod-template-hash")
    return ((name, str(value)) for name, value in found.items() if value and value != "None")


def _fields(resource: Resource, document: Any) -> dict[str, Any]:
    found: dict[str, Any] = {}
    if resource is SERVICES:
        found |= {f"clusterIP/{at}": each for at, each in enumerate(_list(document, "spec", "clusterIPs"))}
        found |= {f"nodePort/{dig(one, 'port')}": dig(one, "nodePort") for one in _list(document, "spec", "ports")}
        found["externalIP"] = dig(document, "status", "loadBalancer", "ingress", 0, "ip")
    elif resource is PODS:
        for at, each in enumerate(() if dig(document, "spec", "hostNetwork") else _list(document, "status", "podIPs")):
            found[f"podIP/{at}"] = dig(each, "ip")
            found[f"podDNS/{at}"] = str(dig(each, "ip")).replace(".", "-") if "." in str(dig(each, "ip")) else ""
        for each in _list(document, "status", "containerStatuses"):
            found[f"container/{dig(each, 'name')}"] = str(dig(each, "containerID", default="")).rpartition("/")[2]
    return found


def _key(name: str, value: str) -> str:
    return value[:SHORTEST_ID] if name.startswith("container/") else value


def _list(document: Any, *path: str) -> list[Any]:
    found = dig(document, *path)
    return found if isinstance(found, list) else []
