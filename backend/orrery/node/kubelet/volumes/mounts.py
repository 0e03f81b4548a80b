"""Mounts a Pod's volumes: files of ConfigMaps, Secrets and the downward API, tokens, and writable folders."""

from __future__ import annotations

import base64
import re
from collections.abc import Callable, Iterable, Mapping
from typing import Any

from orrery.client import ApiClient
from orrery.kernel import SECOND, Process, RpcError
from orrery.machinery import quantity
from orrery.machinery.encoding.byte_text import text_of
from orrery.machinery.objects import dig, name_of, namespace_of, uid_of
from orrery.machinery.resources import CONFIGMAPS, SECRETS, Resource
from orrery.machinery.storage.volumes import TOKEN_VOLUME, used_volumes
from orrery.machinery.wire import StatusError
from orrery.machinery.workloads.pod_resources import total
from orrery.node.containerd.machine import Machine
from orrery.node.cri import ContainerStatus
from orrery.node.kubelet.backoff import Backoff
from orrery.node.kubelet.containers.dns import ClusterDns, resolv_conf
from orrery.node.kubelet.containers.environment import field_value, resource_value
from orrery.node.kubelet.containers.security import fs_group
from orrery.node.kubelet.resources.plugins import MAX_RETRY_NS, RETRY_FIRST_NS
from orrery.node.kubelet.view import Container, Pod, all_containers
from orrery.node.kubelet.volumes.certificates import PodCertificates, trust_bundle
from orrery.node.kubelet.volumes.folders import VolumeData, make_sub_paths, prepare, sub_path
from orrery.node.kubelet.volumes.tokens import PodTokens

RETRY_NS = 2 * SECOND  # while a volume is not attached yet
_SOURCES: Mapping[str, tuple[Resource, str]] = {"configMap": (CONFIGMAPS, "name"), "secret": (SECRETS, "secretName")}
_NO_KEY = {"configMap": "configmap references non-existent config key", "secret": "references non-existent secret key"}

_USUAL_MODE = 0o644

Volumes = Mapping[str, Mapping[str, str]]
"""By volume: its files, by path within it."""


class NotMounted(Exception):
    """A volume could not be set up. The message is the kubelet's own, or empty if the kubelet only has to wait.
    ``retry_ns``: when to try again."""

    def __init__(self, message: str, retry_ns: int = RETRY_NS) -> None:
        super().__init__(message)
        self.retry_ns = retry_ns


class Mounts:
    """The mounted files. Changes of a ConfigMap reach running containers with the next sync of their Pod."""

    def __init__(
        self, api: ApiClient, machine: Machine, interval_ns: int, allocatable: Callable[[], Mapping[str, str]],
        dns: ClusterDns, data: Mapping[str, VolumeData], as_seen: Callable[[Pod], Pod],
    ) -> None:
        self._as_seen = as_seen
        self._data = data
        self._dns = dns
        self._api = api
        self._allocatable = allocatable
        self._machine = machine
        self._interval_ns = interval_ns
        self._known: dict[str, Volumes] = {}  # by the Pod's UID
        self._read_ns: dict[str, int] = {}
        self._tokens = PodTokens(api)
        self._certificates = PodCertificates(api)
        self._failures = Backoff(RETRY_FIRST_NS, MAX_RETRY_NS)

    async def set_up(self, pod: Pod, *, quiet: bool = False) -> None:
        """Reads the contents of the Pod's volumes. Raises NotMounted, unless they were already mounted; after each
        failure the delay before the next try doubles."""
        uid = uid_of(pod)
        try:
            await self._read(pod, uid, quiet)
        except NotMounted as error:
            now_ns = self._api.process.now_ns
            self._failures.increase(uid, now_ns, now_ns)
            error.retry_ns = self._failures.current_ns(uid)
            raise
        self._failures.forget(uid)

    async def _read(self, pod: Pod, uid: str, quiet: bool) -> None:
        self._read_ns[uid] = self._api.process.now_ns
        if uid not in self._known:
            problem = prepare(self._machine, pod, self._data, lambda: self._memory_bytes(pod))
            if problem:
                raise NotMounted(problem)
        try:
            found = {
                str(volume.get("name")): await self._volume(pod, volume, quiet)
                for volume in used_volumes(pod) if _has_files(volume)
            }
        except NotMounted:
            if uid not in self._known:
                raise
            return
        if uid in self._read_ns:  # otherwise the Pod has been deleted
            self._known[uid] = found

    def _memory_bytes(self, pod: Pod) -> int:
        """The Pod's memory limit, if it has one, but at most what the node can give to Pods."""
        own = dig(pod, "spec", "resources", "limits", "memory")
        has_limit = own or all(dig(each, "resources", "limits", "memory") for each in pod["spec"]["containers"])
        limit_bytes = quantity.units(total(pod, "limits").get("memory", 0)) if has_limit else 0
        node_bytes = quantity.units(self._allocatable().get("memory", 0))
        return min(limit_bytes or node_bytes, node_bytes)

    def sub_path_problem(self, pod: Pod, container: Container, variables: Mapping[str, str]) -> str:
        """Creates what a container mounts by subPath. Returns the error message, or ""."""
        return make_sub_paths(self._machine, pod, container, variables, self._data)

    def refresh(self, pod: Pod, running: Iterable[ContainerStatus], *, at_once: bool = False) -> None:
        """Updates mounted files in running containers, in the background: once in an interval, or ``at_once``."""
        process, uid = self._api.process, uid_of(pod)
        is_due = at_once or process.now_ns - self._read_ns.get(uid, -self._interval_ns) >= self._interval_ns
        if is_due and (self._tokens.is_due(pod) or any(map(_can_change, (pod.get("spec") or {}).get("volumes") or ()))):
            self._read_ns[uid] = process.now_ns
            process.spawn(self._refresh(pod, tuple(running)), name=f"volumes of {name_of(pod)}")

    async def _refresh(self, pod: Pod, running: tuple[ContainerStatus, ...]) -> None:
        uid = uid_of(pod)
        before = self._known.get(uid, {})
        try:
            await self.set_up(pod, quiet=True)
        except NotMounted:
            return
        if self._known.get(uid, before) == before:
            return
        specs = {str(each["name"]): each for each in all_containers(pod)}
        for status in running:
            inside = self._machine.running(status.id)
            if inside is not None and status.name in specs:
                container = specs[status.name]
                old, new = (_files(container, known) for known in (before, self._known[uid]))
                inside.interior.files.replace(old, new)

    def files(self, pod: Pod, container: Container, variables: Mapping[str, str]) -> tuple[tuple[str, str], ...]:
        """(path, text) of every file that is mounted into a container."""
        resolver = {"/etc/resolv.conf": resolv_conf(pod, self._dns)}
        return tuple((resolver | _files(container, self._known.get(uid_of(pod), {}), variables)).items())

    def forget(self, pod: Pod) -> None:
        self._failures.forget(uid_of(pod))
        self._known.pop(uid_of(pod), None)
        self._read_ns.pop(uid_of(pod), None)
        self._tokens.forget(uid_of(pod))
        self._certificates.forget(pod)

    async def _volume(self, pod: Pod, volume: Mapping[str, Any], quiet: bool) -> dict[str, str]:
        found: dict[str, str] = {}
        for part in (volume.get("projected") or {}).get("sources") or (volume,):
            found |= await self._part(pod, part, str(volume.get("name")), quiet)
        return found

    async def _part(self, pod: Pod, part: Mapping[str, Any], volume: str, quiet: bool) -> dict[str, str]:
        """The files of one source, by path within the volume."""
        for kind, (resource, named) in _SOURCES.items():
            source = part.get(kind)
            if source is not None:
                name = str(source.get(named) or source.get("name") or "")
                try:
                    return _chosen(await self._content(namespace_of(pod), resource, name, source, quiet), source, kind)
                except LookupError as error:
                    raise NotMounted(f'MountVolume.SetUp failed for volume "{volume}" : {error.args[0]}') from None
        token = part.get("serviceAccountToken")
        if token is not None:
            try:
                return {str(token["path"]): await self._tokens.get(pod, token)}
            except (StatusError, RpcError) as error:
                why = f"failed to fetch token: {error}"
                raise NotMounted(f'MountVolume.SetUp failed for volume "{volume}" : {why}') from None
        if part.get("podCertificate") is not None or part.get("clusterTrustBundle") is not None:
            return await self._certificates_in(pod, part, volume)
        items = (part.get("downwardAPI") or {}).get("items") or ()
        ips = {"podIP": "", "hostIP": ",".join(self._api.process.host.ips)}
        return {
            str(item["path"]): field_value(self._as_seen(pod), str(item["fieldRef"].get("fieldPath", "")), ips)
            if item.get("fieldRef") else resource_value(pod, {}, item["resourceFieldRef"], self._allocatable())
            for item in items if item.get("fieldRef") or item.get("resourceFieldRef")
        }

    async def _certificates_in(self, pod: Pod, part: Mapping[str, Any], volume: str) -> dict[str, str]:
        try:
            if part.get("clusterTrustBundle") is not None:
                return await trust_bundle(self._api, part["clusterTrustBundle"])
            found = await self._certificates.files(pod, part["podCertificate"])
        except (LookupError, StatusError, RpcError) as error:
            why = error.args[0] if isinstance(error, LookupError) else error
            raise NotMounted(f'MountVolume.SetUp failed for volume "{volume}" : {why}') from None
        if found is None:
            raise NotMounted("")
        return found

    async def _content(
        self, namespace: str, resource: Resource, name: str, source: Mapping[str, Any], quiet: bool
    ) -> dict[str, str]:
        """The data by key. Raises LookupError with the reason."""
        try:
            stored = await self._api.get(resource, name, namespace, quiet=quiet)
        except StatusError as error:
            if error.reason == "NotFound" and source.get("optional"):
                return {}
            raise LookupError(
                f'{resource.singular} "{name}" not found' if error.reason == "NotFound" else str(error)
            ) from None
        except RpcError as error:
            raise LookupError(str(error)) from None
        data = stored.get("data") or {}
        plain, encoded = ({}, data) if resource is SECRETS else (data, stored.get("binaryData") or {})
        return {key: str(value) for key, value in plain.items()} | {
            key: text_of(base64.b64decode(value)) for key, value in encoded.items()
        }


def _can_change(volume: Mapping[str, Any]) -> bool:
    """Whether the volume must be read again from time to time. The one with the token changes only with it."""
    return _has_files(volume) and not str(volume.get("name")).startswith(TOKEN_VOLUME)


def _has_files(volume: Mapping[str, Any]) -> bool:
    return any(volume.get(kind) is not None for kind in (*_SOURCES, "projected", "downwardAPI"))


def _chosen(content: Mapping[str, str], source: Mapping[str, Any], kind: str) -> dict[str, str]:
    """The files that ``items`` names, or all. Raises LookupError if a key is missing."""
    items = source.get("items")
    if not items:
        return dict(content)
    for item in items:
        if item["key"] not in content and not source.get("optional"):
            raise LookupError(f"{_NO_KEY[kind]}: {item['key']}")
    return {str(item["path"]): content[item["key"]] for item in items if item["key"] in content}


def _files(
    container: Container, known: Volumes, variables: Mapping[str, str] | None = None
) -> dict[str, str]:
    """A container's mounted files by path. Without ``variables``: only those that are updated, which are not mounted by
    subPath."""
    found: dict[str, str] = {}
    for mount in container.get("volumeMounts") or ():
        where, part = str(mount.get("mountPath") or "").rstrip("/"), sub_path(mount, variables or {})[1:]
        if part and variables is None:
            continue
        for name, text in known.get(str(mount.get("name")), {}).items():
            if name == part:
                found[where] = text
            elif not part or name.startswith(f"{part}/"):
                found[f"{where}/{name[len(part):].lstrip('/')}"] = text
    return found


def file_volumes(pod: Pod, container: Container) -> tuple[str, ...]:
    """Where volumes of files are mounted as a whole: their files change together."""
    named = {str(each.get("name")) for each in (pod.get("spec") or {}).get("volumes") or () if _has_files(each)}
    return tuple(
        str(mount.get("mountPath") or "").rstrip("/") for mount in container.get("volumeMounts") or ()
        if str(mount.get("name")) in named and not mount.get("subPath") and not mount.get("subPathExpr")
    )


def version_of(process: Process) -> str:
    """The name of the hidden folder with a volume's files."""
    return f"..{re.sub('[^0-9]', '_', process.timestamp()[:-1])}.{process.wall_ns() % SECOND:09}"


def rights(pod: Pod, container: Container, files: Iterable[str]) -> tuple[tuple[str, int, int, int], ...]:
    """(path, owner, group, mode) of the mounted files that do not have the usual ones."""
    volumes = {str(each.get("name")): each for each in (pod.get("spec") or {}).get("volumes") or ()}
    group, found = fs_group(pod), dict[str, tuple[int, int, int]]()
    for mount in container.get("volumeMounts") or ():
        where, volume = str(mount.get("mountPath") or "").rstrip("/"), volumes.get(str(mount.get("name"))) or {}
        source = next((volume[kind] for kind in (*_SOURCES, "projected", "downwardAPI") if volume.get(kind)), None)
        if source is None:
            continue
        items = [*(source.get("items") or ())]
        for part in source.get("sources") or ():
            items += [item for each in part.values() for item in each.get("items") or ()]
        own = {str(item.get("path")): item["mode"] for item in items if item.get("mode") is not None}
        usual = _USUAL_MODE if source.get("defaultMode") is None else int(source["defaultMode"])
        private = [dig(part, "serviceAccountToken", "path") for part in source.get("sources") or ()]
        user = _only_user(pod) if any(private) else None
        for path in files:
            if path == where or path.startswith(f"{where}/"):
                name = path[len(where) + 1:]
                is_private = name in private and (group is not None or user is not None)
                owner, mode = (user or 0, 0o600) if is_private else (0, int(own.get(name, usual)))
                found[path] = owner, group or 0, mode | 0o440 * (group is not None)
    return tuple((path, *each) for path, each in found.items() if each != (0, 0, _USUAL_MODE))


def _only_user(pod: Pod) -> int | None:
    """The user that the Pod names for all its containers, if there is one: it alone may read their tokens."""
    usual = dig(pod, "spec", "securityContext", "runAsUser")
    first, *others = (dig(each, "securityContext", "runAsUser", default=usual) for each in all_containers(pod))
    return first if all(user == first for user in others) else None
