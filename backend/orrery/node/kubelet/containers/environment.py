"""The environment of a container: addresses of Services, ConfigMaps, Secrets, and fields of the Pod.

``$(NAME)`` in command, args and values is replaced here; ``$NAME`` is left to the shell in the container.
Source: Kubernetes, pkg/kubelet/kubelet_pods.go (makeEnvironmentVariables), pkg/kubelet/envvars, pkg/fieldpath.
"""

from __future__ import annotations

import base64
import json
import re
from collections.abc import Callable, Iterable, Mapping

from orrery.client import ApiClient
from orrery.kernel import RpcError
from orrery.machinery import quantity
from orrery.machinery.ip_families import with_port
from orrery.machinery.objects import Object, annotations_of, dig, labels_of, name_of, namespace_of, uid_of
from orrery.machinery.resources import CONFIGMAPS, SECRETS, Resource
from orrery.machinery.wire import StatusError
from orrery.node.kubelet.view import Container, Pod, containers, init_containers
from orrery.userland.files.folders import normal

_REFERENCE = re.compile(r"\$(?:\$|\(([^)]*)\))")
_COMMENT = r"(?:[ \t]+(?:#[^\n]*)?)"
_LINE = re.compile(
    rf"[ \t]*(?:#[^\n]*|(?![ \t#])([^=\n]*[^\s=])=(?:'([^']*)'{_COMMENT}?|{_COMMENT}))?(?:\r?\n|\Z)"
)
_KEYED = re.compile(r"metadata\.(labels|annotations)\['(.+)'\]")
MAX_ADDED = 2 << 20  # as much as Linux lets a program have for arguments and variables


class NoEnvironment(Exception):
    """The container's environment cannot be built; the message is the kubelet's."""


def expanded(text: str, variables: Mapping[str, str]) -> str:
    """A text with its ``$(NAME)`` replaced; an unset name stays as it is, and ``$$`` is one dollar."""

    def one(found: re.Match[str]) -> str:
        return "$" if found[1] is None else variables.get(found[1], found[0])

    return _REFERENCE.sub(one, text)


def _added(texts: Iterable[object], variables: Mapping[str, str], before: int = 0) -> int:
    """The characters that ``$(NAME)`` adds to these texts, and those added ``before``. Raises NoEnvironment."""
    size = before + sum(len(variables.get(name, "")) for text in texts for name in referenced(str(text)))
    if size > MAX_ADDED:
        raise NoEnvironment(f"argument list too long: $(NAME) references expand to more than {MAX_ADDED >> 20} MiB")
    return size


def referenced(text: str) -> list[str]:
    """The names in a text's ``$(NAME)``."""
    return [found[1] for found in _REFERENCE.finditer(text) if found[1] is not None]


def field_value(pod: Pod, path: str, ips: Mapping[str, str]) -> str:
    """The value of a ``fieldRef``; ``ips``: podIP and hostIP, each as a list with commas. Raises NoEnvironment."""
    keyed = _KEYED.fullmatch(path)
    if keyed is not None:
        return str((labels_of(pod) if keyed[1] == "labels" else annotations_of(pod)).get(keyed[2], ""))
    spec = pod.get("spec") or {}
    values: dict[str, Callable[[], str]] = {
        "metadata.name": lambda: name_of(pod), "metadata.namespace": lambda: namespace_of(pod),
        "metadata.uid": lambda: uid_of(pod), "metadata.labels": lambda: _lines(labels_of(pod)),
        "metadata.annotations": lambda: _lines(annotations_of(pod)),
        "spec.nodeName": lambda: str(spec.get("nodeName") or ""),
        "spec.serviceAccountName": lambda: str(spec.get("serviceAccountName") or ""),
        "status.podIP": lambda: ips["podIP"].partition(",")[0], "status.podIPs": lambda: ips["podIP"],
        "status.hostIP": lambda: ips["hostIP"].partition(",")[0], "status.hostIPs": lambda: ips["hostIP"],
    }
    if path not in values:
        raise NoEnvironment(f"unsupported fieldPath: {path}")
    return values[path]()


def _lines(values: Mapping[str, str]) -> str:
    """Quoted as Go does."""
    return "\n".join(f"{key}={json.dumps(value, ensure_ascii=False)}" for key, value in sorted(values.items()))


def resource_value(pod: Pod, container: Container, reference: Object, allocatable: Mapping[str, str]) -> str:
    """The value of a ``resourceFieldRef``, rounded up. Without a limit, the Pod's, or the node's allocatable
    amount."""
    wanted = reference.get("containerName")
    if wanted:
        container = next((c for c in [*init_containers(pod), *containers(pod)] if c["name"] == wanted), container)
    kind, _, name = str(reference.get("resource", "")).partition(".")
    resources = (container.get("resources") or {}).get(kind) or {}
    amounts = [resources.get(name)]
    if kind == "limits" and not name.startswith("hugepages-"):
        amounts += [dig(pod, "spec", "resources", "limits", name), allocatable.get(name)]
    amount = next((each for each in amounts if each and quantity.nano(each)), "0")
    divisor = str(reference.get("divisor") or "1")
    unit = quantity.nano(divisor if quantity.nano(divisor) > 0 else "1")
    return str(-(-quantity.nano(amount) // unit))


def variable_in(text: str, name: str) -> str | None:
    """The first value of a variable in a file with lines such as ``NAME='value'``; a value may have several lines.
    NoEnvironment if a line before it is invalid."""
    at = 0
    while at < len(text):
        line = _LINE.match(text, at)
        if line is None:
            raise NoEnvironment("couldn't parse env file")
        if line[1] == name:
            return line[2] or ""
        at = line.end()
    return None


def service_variables(services: Iterable[Object], namespace: str, *, links: bool) -> dict[str, str]:
    """Variables such as KUBERNETES_SERVICE_HOST: for ``default/kubernetes`` and, with ``links``, the namespace's
    Services."""
    by_name: dict[str, Object] = {}
    for service in services:
        spec, name = service.get("spec") or {}, name_of(service)
        if spec.get("clusterIP") in (None, "", "None") or not spec.get("ports"):
            continue
        if (namespace_of(service), name) == ("default", "kubernetes"):
            by_name.setdefault(name, spec)
        elif links and namespace_of(service) == namespace:
            by_name[name] = spec
    found: dict[str, str] = {}
    for name, spec in by_name.items():
        ip, ports = spec["clusterIP"], spec["ports"]
        prefix = name.upper().replace("-", "_")
        found |= {f"{prefix}_SERVICE_HOST": ip, f"{prefix}_SERVICE_PORT": str(ports[0]["port"])}
        for port in ports:
            if port.get("name"):
                found[f"{prefix}_SERVICE_PORT_{port['name'].upper().replace('-', '_')}"] = str(port["port"])
        for number, port in enumerate(ports):
            protocol = str(port.get("protocol") or "TCP")
            url = f"{protocol.lower()}://{with_port(ip, port['port'])}"
            begin = f"{prefix}_PORT_{port['port']}_{protocol}"
            found |= {f"{prefix}_PORT": url} if number == 0 else {}
            found |= {begin: url, f"{begin}_PROTO": protocol.lower()}
            found |= {f"{begin}_PORT": str(port["port"]), f"{begin}_ADDR": ip}
    return found


class Environments:
    """``services`` returns the Services known to the kubelet, ``allocatable`` the resources of the node, ``folder`` the
    files of a volume by its key on the machine, ``as_seen`` a Pod with the annotations that the kubelet adds."""

    def __init__(
        self, api: ApiClient, services: Callable[[], Iterable[Object]], allocatable: Callable[[], Mapping[str, str]],
        folder: Callable[[str], Mapping[str, str | None]], as_seen: Callable[[Pod], Pod],
    ) -> None:
        self._as_seen = as_seen
        self.api = api
        self._services = services
        self._allocatable = allocatable
        self._folder = folder

    async def of(self, pod: Pod, container: Container, pod_ips: tuple[str, ...]) -> dict[str, str]:
        """The variables of a container. Raises NoEnvironment."""
        ips = {"podIP": ",".join(pod_ips), "hostIP": ",".join(self.api.process.host.ips)}
        links = (pod.get("spec") or {}).get("enableServiceLinks") is not False
        services = service_variables(self._services(), namespace_of(pod), links=links)
        found: dict[str, str] = {}
        for source in container.get("envFrom") or ():
            prefix = str(source.get("prefix") or "")
            for kind, resource in (("configMapRef", CONFIGMAPS), ("secretRef", SECRETS)):
                if source.get(kind) is not None:
                    data = await self._data(pod, resource, source[kind]) or {}
                    found |= {prefix + key: value for key, value in data.items() if "=" not in key}
        added = 0
        for variable in container.get("env") or ():
            value = str(variable.get("value") or "")
            if value:
                added = _added([value], services | found, added)
                found[variable["name"]] = expanded(value, services | found)
                continue
            looked_up = await self._looked_up(pod, container, variable.get("valueFrom") or {}, ips)
            if looked_up is not None:
                found[variable["name"]] = looked_up
        paths = (mount.get("subPathExpr") or "" for mount in container.get("volumeMounts") or ())
        _added([*(container.get("command") or ()), *(container.get("args") or ()), *paths], services | found, added)
        for probe in ("startupProbe", "livenessProbe", "readinessProbe"):
            _added(((container.get(probe) or {}).get("exec") or {}).get("command") or (), found)
        return services | found

    async def _looked_up(
        self, pod: Pod, container: Container, source: Object, ips: Mapping[str, str]
    ) -> str | None:
        """The value of ``valueFrom``; None if it is optional and missing."""
        if source.get("fieldRef"):
            return field_value(self._as_seen(pod), str(source["fieldRef"].get("fieldPath", "")), ips)
        if source.get("resourceFieldRef"):
            return resource_value(pod, container, source["resourceFieldRef"], self._allocatable())
        if source.get("fileKeyRef"):
            return self._in_file(pod, source["fileKeyRef"])
        for kind, resource in (("configMapKeyRef", CONFIGMAPS), ("secretKeyRef", SECRETS)):
            reference = source.get(kind)
            if reference is None:
                continue
            data, key = await self._data(pod, resource, reference), reference.get("key")
            if data is None or key in data:
                return None if data is None else data[key]
            if reference.get("optional"):
                return None
            raise NoEnvironment(
                f"couldn't find key {key} in {resource.kind} {namespace_of(pod)}/{reference.get('name', '')}"
            )
        return ""

    def _in_file(self, pod: Pod, reference: Object) -> str | None:
        """A variable in a file that another container has written into an emptyDir volume."""
        path, key = str(reference.get("path") or ""), str(reference.get("key") or "")
        volume, optional = reference.get("volumeName", ""), reference.get("optional")
        text = self._folder(f"{uid_of(pod)}/{volume}").get(normal(path))
        if text is None and not optional:
            raise NoEnvironment("couldn't parse env file")
        value = variable_in(text or "", key)
        if value is None and not optional:
            on_node = f"/var/lib/kubelet/pods/{uid_of(pod)}/volumes/kubernetes.io~empty-dir/{volume}{normal(path)}"
            raise NoEnvironment(f'environment variable key "{key}" not found in file "{on_node}"')
        return value

    async def _data(self, pod: Pod, resource: Resource, reference: Object) -> dict[str, str] | None:
        """The data of a ConfigMap or Secret; None if it is optional and missing."""
        name = str(reference.get("name") or "")
        try:
            stored = await self.api.get(resource, name, namespace_of(pod))
        except StatusError as error:
            if error.reason == "NotFound" and reference.get("optional"):
                return None
            gone = f'{resource.singular} "{name}" not found'
            raise NoEnvironment(gone if error.reason == "NotFound" else str(error)) from None
        except RpcError as error:
            raise NoEnvironment(f"failed to sync {resource.singular} cache: {error}") from None
        data = dig(stored, "data", default=None) or {}
        if resource is SECRETS:
            return {key: base64.b64decode(value).decode("utf-8", "replace") for key, value in data.items()}
        return {key: str(value) for key, value in data.items()}
