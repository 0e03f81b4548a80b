"""Which Services the Pods of each owner need: those that their images call, and those that their variables, arguments
and ConfigMaps name."""

from collections.abc import Callable, Iterator
from contextlib import suppress
from dataclasses import dataclass, field
from itertools import islice
from typing import NamedTuple
from urllib.parse import SplitResult

from orrery.cluster import Cluster
from orrery.etcd.events import EtcdApplied
from orrery.machinery.objects import Object, controller_of, dig, labels_of, namespace_of, pod_is_active, uid_of
from orrery.machinery.resources import CONFIGMAPS, PODS, SERVICES
from orrery.machinery.workloads.references import CONFIG_MAP, ConfigReference, config_references
from orrery.records.availability import NeedsRecord
from orrery.run.facts.objects.stored import Objects, Stored
from orrery.run.facts.traffic.named_services import (
    NamedAddress,
    addresses_in,
    expanded_settings,
    member_at,
    services_at,
    stores_among,
    variable_texts,
    without_comments,
)
from orrery.run.record_store import RecordStore
from orrery.userland.http_client import parse
from orrery.userland.image import parse_reference
from orrery.userland.resolver import is_loopback

MOST_NAMED = 500  # addresses of one owner's Pods
MOST_NEEDS = 40
_READ = ("image", "command", "args", "env", "envFrom")


class ServiceNeed(NamedTuple):
    """`host`: the name that is looked up; "": none is. `port` 0: not known. `is_assumed`: the Pod only names the
    Service; whether its real program could do without it is not known. `member`: the one Pod that it asks for.
    `is_seen`: a request to its port has failed, so that is no guess from a text any more."""

    service: str
    host: str
    port: int = 0
    is_assumed: bool = False
    member: str = ""
    is_http: bool = False
    is_seen: bool = False

    @property
    def is_call(self) -> bool:
        """Whether the Pod's image makes it for each request."""
        return self.is_http and not self.is_assumed


def need_by_name(service: str, namespace: str, *, is_assumed: bool) -> ServiceNeed:
    """For a Pod in a namespace."""
    where, _, name = service.partition("/")
    return ServiceNeed(service, name if where == namespace else f"{name}.{where}", 0, is_assumed)


def behind_alias(service: str, objects: Objects) -> tuple[str, ...]:
    """The Service itself; for an ExternalName, those that its name may mean."""
    host = _alias_of(objects.get(SERVICES, *service.split("/")))
    return services_at(host, service.partition("/")[0]) if host else (service,)


@dataclass(slots=True)
class _Group:
    """The Pods of one owner. `pod`: the newest. `needs` keeps a Service that is deleted: they still need it.
    `started_with`: the variables of each container at its last start, since they do not follow their ConfigMaps."""

    pod: Stored
    pods: dict[str, Stored] = field(default_factory=dict)  # by uid
    config_maps: tuple[str, ...] = ()
    started_with: dict[str, Object] = field(default_factory=dict)
    named: dict[str, None] = field(default_factory=dict)
    needs: tuple[ServiceNeed, ...] = ()


def group_of(pod: Stored) -> str:
    owner = controller_of(pod.document)
    return f"{pod.namespace}/{owner['kind']}/{owner['name']}" if owner else f"{pod.namespace}/{uid_of(pod.document)}"


class Dependencies:
    """Reads a Pod only if it differs from the last one of its owner. `on_change` gets the Services that some
    Pods have begun or ceased to need; `on_pod` a Pod that needs some, when it has changed, with its group."""

    def __init__(self, store: RecordStore, cluster: Cluster, objects: Objects) -> None:
        self._store = store
        self._images = cluster.images
        self._objects = objects
        self._groups: dict[str, _Group] = {}
        self.needing: dict[str, dict[str, ServiceNeed]] = {}  # by Service and group
        self.on_change: Callable[[list[str]], object] = lambda services: None
        self.on_pod: Callable[[str, str], object] = lambda uid, group: None
        objects.watch(self._changed)

    def of(self, group: str) -> tuple[ServiceNeed, ...]:
        return self._groups[group].needs if group in self._groups else ()

    def pods_of(self, group: str) -> dict[str, Stored]:
        """By uid."""
        return self._groups[group].pods if group in self._groups else {}

    def is_needed(self, service: str, *, for_calls: bool) -> bool:
        """Whether a Pod that has started needs it. `for_calls`: naming it is not enough."""
        groups = (group for group, need in self.needing.get(service, {}).items() if need.is_call or not for_calls)
        pods = (pod.document for group in groups for pod in self.pods_of(group).values())
        return any(pod_is_active(pod) and dig(pod, "status", "podIP") for pod in pods)

    def confirm(self, t_ns: int, group: str, need: ServiceNeed) -> None:
        needs = self.of(group)
        self._set(t_ns, group, tuple(each._replace(is_seen=True) if each == need else each for each in needs))

    def _changed(self, event: EtcdApplied, before: Stored | None, after: Stored | None) -> None:
        either = after or before
        assert either is not None
        if either.resource is PODS:
            self._pod_changed(event.time_ns, before, after)
        elif either.resource is SERVICES and (before is None or _alias_of(before) != _alias_of(after)):
            for key, group in self._groups.items():
                if f"{either.namespace}/{either.name}" in group.named:
                    self._read(event.time_ns, key)
        elif either.resource is CONFIGMAPS:
            for key, group in self._groups.items():
                if either.name in group.config_maps and either.namespace == group.pod.namespace:
                    self._read(event.time_ns, key)

    def _pod_changed(self, t_ns: int, before: Stored | None, after: Stored | None) -> None:
        old, new = (group_of(pod) if pod is not None else "" for pod in (before, after))
        if before is not None and old != new and (left := self._groups.get(old)) is not None:
            left.pods.pop(uid_of(before.document), None)
            self.on_pod(uid_of(before.document), old)
            if not left.pods:
                self._set(t_ns, old, ())
                del self._groups[old]
        if after is not None:
            group = self._groups.setdefault(new, _Group(after))
            is_new = old != new and (not group.pods or _settings(group.pod.document) != _settings(after.document))
            group.pods[uid_of(after.document)] = after
            if is_new:
                group.pod, group.started_with = after, {}
                self._read(t_ns, new)
            if group.config_maps and self._note_starts(group, before, after):
                self._read(t_ns, new)
            if group.needs:
                self.on_pod(uid_of(after.document), new)

    def _note_starts(self, group: _Group, before: Stored | None, after: Stored) -> bool:
        """Whether a container has started with other variables than last time."""
        started, has_changed = dict(_container_ids(after).items() - _container_ids(before).items()), False
        for container in (each for each in _containers(group.pod.document) if each["name"] in started):
            variables = self._variables(group, container)
            has_changed |= group.started_with.get(container["name"], variables) != variables
            group.started_with[container["name"]] = variables
        return has_changed

    def _read(self, t_ns: int, key: str) -> None:
        group = self._groups[key]
        known = [need.service for need in group.needs]
        pod, namespace = group.pod.document, group.pod.namespace
        group.config_maps = tuple(dict.fromkeys(each.name for each in _config_maps(pod)))
        called = {name: url for url in self._called(pod) for name in services_at(url.hostname or "", namespace)}
        named: dict[str, list[NamedAddress]] = {name: [] for name in called}
        found = ((text.partition("=")[0], each) for text in self._texts(group) for each in addresses_in(text))
        settings: list[tuple[str, Object]] = []
        for setting, address in islice(found, MOST_NAMED):
            for name in services_at(address.host, namespace):
                is_seed = "INITIAL" in setting and member_at(address.host, name)  # it is only used to join the others
                host = address.host.partition(".")[2] if is_seed else address.host
                named.setdefault(name, []).append(address._replace(host=host))
                if name not in called and (stored := self._objects.get(SERVICES, *name.split("/"))):
                    settings.append((setting, stored.document))
        group.named, needs = {}, dict[str, ServiceNeed]()
        for name, addresses in named.items():
            need = _call(name, called[name]) if name in called else self._assumed(name, addresses, group.pod)
            for service in behind_alias(name, self._objects):
                group.named |= dict.fromkeys((name, service))
                target = _alias_of(self._objects.get(SERVICES, *name.split("/"))) or need.host
                is_sure = service in known or (name in called and _is_of_cluster(target))
                if is_sure or self._objects.get(SERVICES, *service.split("/")):
                    host = need.host if service == name else need_by_name(service, namespace, is_assumed=True).host
                    needs.setdefault(service, need._replace(service=service, host=host))
        for member, store in stores_among(settings).items():
            needs.pop(member, None)
            needs.setdefault(store, need_by_name(store, namespace, is_assumed=True))
        self._set(t_ns, key, (*needs.values(),)[:MOST_NEEDS])

    def _assumed(self, service: str, addresses: list[NamedAddress], pod: Stored) -> ServiceNeed:
        """A port or a member counts if all addresses agree on it. The Service's own Pods only look for their peers."""
        need = need_by_name(service, pod.namespace, is_assumed=True)
        stored = self._objects.get(SERVICES, *service.split("/"))
        selector = dig(stored.document, "spec", "selector") if stored and stored.namespace == pod.namespace else None
        if selector and selector.items() <= labels_of(pod.document).items():
            return need
        ports, members = {each.port for each in addresses} - {0}, {member_at(each.host, service) for each in addresses}
        member = members.pop() if len(members) == 1 else ""
        host = f"{member}.{need.host}" if member else need.host
        return need._replace(
            host=host if any(each.is_looked_up for each in addresses) else "", member=member,
            port=ports.pop() if len(ports) == 1 else 0, is_http=any(each.is_http for each in addresses),
        )

    def _set(self, t_ns: int, key: str, needs: tuple[ServiceNeed, ...]) -> None:
        group = self._groups[key]
        before, group.needs = group.needs, needs
        if needs == before:
            return
        for need in before:
            del self.needing[need.service][key]
            if not self.needing[need.service]:
                del self.needing[need.service]
        for need in needs:
            self.needing.setdefault(need.service, {})[key] = need
        record = NeedsRecord(
            id=f"needs/{key}", namespace=group.pod.namespace, pods=key.partition("/")[2],
            services=tuple(need.service for need in needs),
        )
        self._store.touch(t_ns, record.id, lambda: record if needs else None)
        self.on_change([need.service for need in (*before, *needs)])

    def _called(self, pod: Object) -> Iterator[SplitResult]:
        for container in _containers(pod):
            with suppress(ValueError):  # the kubelet tells about a wrong reference, and the program about a wrong URL
                reference = parse_reference(container.get("image", ""))
                definition, image = self._images.defined.find(reference), self._images.described(reference)
                urls = definition.calls if definition and not self._is_set_aside(pod) else ()
                if image is not None and image.executable is not None and image.executable.calls_arguments:
                    urls = (*urls, *(container.get("command") or ())[1:], *(container.get("args") or ()))
                yield from map(parse, urls)

    def _is_set_aside(self, pod: Object) -> bool:
        """A changed label has taken it from its owner and its Services. It gets no requests, so it makes no calls."""
        if controller_of(pod) or not dig(pod, "metadata", "generateName"):
            return False
        own = (each for each in self._objects.all_of(SERVICES) if each.namespace == namespace_of(pod))
        selectors = (dig(each.document, "spec", "selector") for each in own)
        return not any(each and each.items() <= labels_of(pod).items() for each in selectors)

    def _texts(self, group: _Group) -> Iterator[str]:
        for container in _containers(group.pod.document):
            variables = group.started_with.get(container["name"])
            variables = self._variables(group, container) if variables is None else variables
            line, variables = expanded_settings(container, group.pod.namespace, variables)
            yield line
            yield from variable_texts(variables)
        for each in _config_maps(group.pod.document):
            files = self._data(group, each.name) if each.is_volume else {}
            yield from variable_texts({name: without_comments(text) for name, text in files.items()})

    def _variables(self, group: _Group, container: Object) -> dict[str, str]:
        """Those that it would get now. `env` overrides `envFrom`."""
        found, own = dict[str, str](), {one["name"]: one.get("value", "") for one in container.get("env") or ()}
        for each in (one for one in _config_maps(group.pod.document) if one.holder is container):
            data, entry = self._data(group, each.name), dig(container, *each.path[2:4])
            if each.is_one_variable:
                own[entry["name"]] = data.get(each.source.get("key", ""), "")
            else:
                found |= {f"{entry.get('prefix', '')}{key}": value for key, value in data.items()}
        return found | own

    def _data(self, group: _Group, name: str) -> Object:
        stored = self._objects.get(CONFIGMAPS, group.pod.namespace, name) if name else None
        return (stored.document.get("data") or {}) if stored is not None else {}


def _is_of_cluster(host: str) -> bool:
    """Whether a name can only be that of a Service."""
    return "svc" in host.split(".")[2:4] or ("." not in host and not is_loopback(host))


def _call(service: str, url: SplitResult) -> ServiceNeed:
    host, port = url.hostname or "", url.port or (443 if url.scheme == "https" else 80)
    return ServiceNeed(service, host, port, member=member_at(host, service), is_http=True)


def _alias_of(service: Stored | None) -> str:
    return str(dig(service and service.document, "spec", "externalName", default=""))


def _containers(pod: Object) -> list[Object]:
    """Without init containers that end: what only they ask is not needed afterwards."""
    sidecars = (each for each in dig(pod, "spec", "initContainers", default=()) if each.get("restartPolicy"))
    return [*sidecars, *dig(pod, "spec", "containers", default=())]


def _container_ids(pod: Stored | None) -> dict[str, str]:
    kinds = ("initContainerStatuses", "containerStatuses")
    statuses = (each for kind in kinds for each in dig(pod and pod.document, "status", kind) or ())
    return {each["name"]: each["containerID"] for each in statuses if each.get("containerID")}


def _settings(pod: Object) -> list[object]:
    return [container.get(key) for container in _containers(pod) for key in _READ]


def _config_maps(pod: Object) -> list[ConfigReference]:
    containers = _containers(pod)
    found = config_references(pod.get("spec") or {}, CONFIG_MAP)
    return [each for each in found if each.is_volume or each.holder in containers]
