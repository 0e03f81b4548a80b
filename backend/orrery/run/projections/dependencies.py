"""Which Services the Pods of each owner need: those that their images call, and those that their variables, arguments
and ConfigMaps name."""

from collections.abc import Callable, Iterator
from contextlib import suppress
from dataclasses import dataclass, field
from urllib.parse import urlsplit

from orrery.cluster import Cluster
from orrery.etcd.events import EtcdApplied
from orrery.machinery.objects import Object, controller_of, dig, uid_of
from orrery.machinery.resources import CONFIGMAPS, PODS, SERVICES
from orrery.records.availability import NeedsRecord
from orrery.run.projections.named_services import hosts_in, services_at
from orrery.run.projections.objects import Objects, Stored
from orrery.run.record_store import RecordStore
from orrery.userland.image import parse_reference

MOST_NAMED = 500  # addresses of one owner's Pods
MOST_NEEDS = 40
_READ = ("image", "command", "args", "env", "envFrom")


@dataclass(slots=True)
class _Group:
    """The Pods of one owner. `pod`: the newest. `services` keeps one that is deleted: they still need it."""

    pod: Stored
    count: int = 0
    config_maps: tuple[str, ...] = ()
    named: dict[str, None] = field(default_factory=dict)
    services: tuple[str, ...] = ()


def group_of(pod: Stored) -> str:
    owner = controller_of(pod.document)
    return f"{pod.namespace}/{owner['kind']}/{owner['name']}" if owner else f"{pod.namespace}/{uid_of(pod.document)}"


class Dependencies:
    """Reads a Pod only if it differs from the last one of its owner. `on_change` gets the instant of each change."""

    def __init__(self, store: RecordStore, cluster: Cluster, objects: Objects) -> None:
        self._store = store
        self._images = cluster.images.defined
        self._objects = objects
        self._groups: dict[str, _Group] = {}
        self.on_change: Callable[[int], object] = lambda t_ns: None
        objects.watch(self._changed)

    def of(self, group: str) -> tuple[str, ...]:
        return self._groups[group].services if group in self._groups else ()

    def _changed(self, event: EtcdApplied, before: Stored | None, after: Stored | None) -> None:
        either = after or before
        assert either is not None
        if either.resource is PODS:
            self._pod_changed(event.time_ns, before, after)
        elif either.resource is SERVICES and before is None:
            for key, group in self._groups.items():
                if f"{either.namespace}/{either.name}" in group.named:
                    self._read(event.time_ns, key, group.services)
        elif either.resource is CONFIGMAPS:
            for key, group in self._groups.items():
                if either.name in group.config_maps and either.namespace == group.pod.namespace:
                    self._read(event.time_ns, key)

    def _pod_changed(self, t_ns: int, before: Stored | None, after: Stored | None) -> None:
        old, new = (group_of(pod) if pod is not None else "" for pod in (before, after))
        if old == new:
            return
        if old in self._groups:
            self._groups[old].count -= 1
            if not self._groups[old].count and self._groups.pop(old).services:
                self._store.touch(t_ns, f"needs/{old}", lambda: None)
        if after is not None:
            group = self._groups.setdefault(new, _Group(after))
            is_new = not group.count or _settings(group.pod.document) != _settings(after.document)
            group.pod, group.count = after, group.count + 1
            if is_new:
                self._read(t_ns, new)

    def _read(self, t_ns: int, key: str, known: tuple[str, ...] = ()) -> None:
        group = self._groups[key]
        pod, namespace = group.pod.document, group.pod.namespace
        group.config_maps = tuple(dict.fromkeys(_config_maps(pod)))
        called = [*self._called(pod)]
        hosts = (*called, *(host for text in self._texts(group) for host in hosts_in(text)))
        group.named = dict.fromkeys([name for host in hosts for name in services_at(host, namespace)][:MOST_NAMED])
        sure = (*known, *(services_at(host, namespace)[0] for host in called if "." not in host))
        services = tuple(
            name for name in group.named if name in sure or self._objects.get(SERVICES, *name.split("/"))
        )[:MOST_NEEDS]
        if services != group.services:
            group.services = services
            record = NeedsRecord(id=f"needs/{key}", namespace=namespace, pods=key.partition("/")[2], services=services)
            self._store.touch(t_ns, record.id, lambda: record if services else None)
            self.on_change(t_ns)

    def _called(self, pod: Object) -> Iterator[str]:
        for container in _containers(pod):
            with suppress(ValueError):  # the kubelet tells about a wrong reference
                definition = self._images.find(parse_reference(container.get("image", "")))
                yield from (urlsplit(url).hostname or "" for url in (definition.calls if definition else ()))

    def _texts(self, group: _Group) -> Iterator[str]:
        for container in _containers(group.pod.document):
            yield " ".join((*(container.get("command") or ()), *(container.get("args") or ())))
            for variable in container.get("env") or ():
                source = dig(variable, "valueFrom", "configMapKeyRef", default={})
                given = self._data(group, source.get("name", "")).get(source.get("key", ""), "")
                yield f"{variable.get('name')}={variable.get('value', given)}"
        for name in _whole_config_maps(group.pod.document):
            yield from (f"{key}={value}" for key, value in self._data(group, name).items())

    def _data(self, group: _Group, name: str) -> Object:
        stored = self._objects.get(CONFIGMAPS, group.pod.namespace, name) if name else None
        return (stored.document.get("data") or {}) if stored is not None else {}


def _containers(pod: Object) -> list[Object]:
    """Without init containers that end: what only they ask is not needed afterwards."""
    sidecars = (each for each in dig(pod, "spec", "initContainers", default=()) if each.get("restartPolicy"))
    return [*sidecars, *dig(pod, "spec", "containers", default=())]


def _settings(pod: Object) -> list[object]:
    return [container.get(key) for container in _containers(pod) for key in _READ]


def _whole_config_maps(pod: Object) -> Iterator[str]:
    sources = (source.get("configMapRef") for each in _containers(pod) for source in each.get("envFrom") or ())
    volumes = (volume.get("configMap") for volume in dig(pod, "spec", "volumes", default=()))
    return (each.get("name", "") for each in (*sources, *volumes) if each)


def _config_maps(pod: Object) -> Iterator[str]:
    yield from _whole_config_maps(pod)
    variables = (variable for each in _containers(pod) for variable in each.get("env") or ())
    yield from filter(None, (dig(variable, "valueFrom", "configMapKeyRef", "name") for variable in variables))
