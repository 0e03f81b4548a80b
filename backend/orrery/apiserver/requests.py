"""What a request asks for: verb, resource and name, read from its method and path.

As in Kubernetes (``endpoints/request/requestinfo.go``): ``/api/v1/namespaces/NS/pods/NAME/status`` and similar paths
are resource requests, all others are plain paths.
"""

from __future__ import annotations

from typing import NamedTuple
from urllib.parse import unquote

from orrery.machinery.resource import Resource
from orrery.machinery.serving.served import BUILT_IN, ServedKinds
from orrery.machinery.wire import ApiRequest, is_watch_path

_NAMED = {"GET": "get", "PUT": "update", "PATCH": "patch", "DELETE": "delete", "POST": "create", "HEAD": "get"}
_COLLECTION = {"GET": "list", "POST": "create", "DELETE": "deletecollection", "HEAD": "list"}
_KEPT = 8192


class RequestInfo(NamedTuple):
    """The target of a request. For a path without a kind, ``resource`` is None and ``verb`` is the method's name.
    ``beyond``: the path that ``proxy`` passes on. ``unserved``: group and name of a kind that does not exist."""

    verb: str
    path: str
    resource: Resource | None = None
    subresource: str = ""
    namespace: str = ""
    name: str = ""
    known: bool = True
    beyond: str = ""
    unserved: tuple[str, str] = ("", "")

    @property
    def group(self) -> str:
        """The API group."""
        return self.resource.group if self.resource is not None else self.unserved[0]

    @property
    def version(self) -> str:
        """The API version of a resource request; ``*`` for a question about an unknown kind."""
        if self.resource is not None:
            return self.resource.version
        parts = [part for part in self.path.split("/") if part]
        return parts[1 if parts[0] == "api" else 2] if parts else "*"

    @property
    def plural(self) -> str:
        """The resource's name, ``""`` for a path."""
        return self.resource.plural if self.resource is not None else self.unserved[1]

    @property
    def admitted(self) -> str:
        """The resource as admission plugins name it: like ``qualified``, but custom resources with their group."""
        resource = self.resource
        if resource is None:
            return self.qualified
        name = resource.plural if resource.custom is None else resource.group_resource
        return f"{name}/{self.subresource}" if self.subresource else name

    @property
    def qualified(self) -> str:
        """The resource as RBAC rules name it: ``pods/status``."""
        return f"{self.plural}/{self.subresource}" if self.subresource else self.plural


_cache: dict[tuple[str, str], RequestInfo] = {}


def resolve(request: ApiRequest, kinds: ServedKinds = BUILT_IN) -> RequestInfo:
    """Reads a request's method and path. Results for built-in kinds are cached, since the same paths repeat."""
    key = (request.method, request.path)
    info = _cache.get(key)
    if info is None:
        if len(_cache) >= _KEPT:
            _cache.clear()
        info = _cache[key] = _read(request.method, request.path, BUILT_IN)
    if not info.known and kinds is not BUILT_IN:
        info = _read(request.method, request.path, kinds)
    if info.verb == "list" and request.query and info.resource is not None:
        return _of_query(info, request)
    return info


def _of_query(info: RequestInfo, request: ApiRequest) -> RequestInfo:
    """A list with ``watch``, and the single name that a field selector selects."""
    verb = "watch" if is_true(request.query.get("watch", "")) else "list"
    selector = request.query.get("fieldSelector", "")
    name = ""
    if selector.startswith("metadata.name=") and "," not in selector:
        name = selector.removeprefix("metadata.name=").removeprefix("=")
    return info._replace(verb=verb, name=name) if verb != info.verb or name else info


def is_true(text: str) -> bool:
    """A boolean of the query, parsed like Go's ``strconv.ParseBool``."""
    return text in ("true", "1", "t", "T", "TRUE", "True")


def _read(method: str, path: str, kinds: ServedKinds) -> RequestInfo:
    parts = [part for part in path.split("/") if part]
    if len(parts) >= 3 and parts[0] == "api":
        group, version, rest = "", parts[1], parts[2:]
    elif len(parts) >= 4 and parts[0] == "apis":
        group, version, rest = parts[1], parts[2], parts[3:]
    else:
        return RequestInfo(method.lower(), path)
    if is_watch_path(path):
        return _watched(_target(method, path, (group, version), rest[1:], kinds))
    return _target(method, path, (group, version), rest, kinds)


def _target(method: str, path: str, api: tuple[str, str], rest: list[str], kinds: ServedKinds) -> RequestInfo:
    """Reads the parts of a path that follow its group and version."""
    group, version = api
    namespace = ""
    if rest[0] == "namespaces" and len(rest) > 2 and rest[2] not in ("status", "finalize"):
        namespace, rest = rest[1], rest[2:]
    resource = kinds.lookup(group, version, rest[0])
    proxies = rest[2:3] == ["proxy"]
    if resource is None:
        name, subresource = (*rest[1:3], "", "")[:2]
        verb = (_NAMED if name else _COLLECTION).get(method, method.lower())
        return RequestInfo(
            verb, path, None, subresource, namespace, name, known=False, unserved=(group, rest[0])
        )
    if (len(rest) > 3 and not proxies) or (namespace and not resource.namespaced):
        return RequestInfo(method.lower(), path, known=False)
    name = rest[1] if len(rest) > 1 else ""
    subresource = rest[2] if len(rest) > 2 else ""
    verb = (_NAMED if name else _COLLECTION).get(method, method.lower())
    if resource.plural == "namespaces" and name:
        namespace = name
    beyond = f"/{path.partition('/proxy/')[2]}" if proxies else ""
    return RequestInfo(verb, path, resource, subresource, namespace, name, beyond=beyond)


def _watched(read: RequestInfo) -> RequestInfo:
    """The watch of what the same path without ``watch`` would read. Only whole objects can be watched."""
    if read.verb not in ("get", "list") or read.subresource or not read.plural:
        return RequestInfo(read.verb, read.path, known=False)
    return read._replace(verb="watch")


def header(request: ApiRequest, name: str) -> str:
    """A header's value by its name in lower case; ``""`` if absent."""
    headers = request.headers
    if not headers:
        return ""
    value = headers.get(name)
    if value is not None:
        return value
    length = len(name)
    for key, text in headers.items():
        if len(key) == length and key.lower() == name:
            return text
    return ""


def extra_of(request: ApiRequest, prefix: str) -> tuple[tuple[str, tuple[str, ...]], ...]:
    """A user's extra values, from the headers with this prefix."""
    return tuple(sorted(
        (unquote(key.lower().removeprefix(prefix)), tuple(value.split("\n")))
        for key, value in request.headers.items() if key.lower().startswith(prefix)
    ))
