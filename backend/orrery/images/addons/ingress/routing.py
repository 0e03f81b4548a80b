"""Which backend of which Ingress a request is for.

The most specific host counts: an exact name, then a wildcard for one label, then rules without a host. Among its paths
an exact one comes first, then the longest. What matches no path goes to the default backend of the host's Ingress,
and what matches no host to that of the oldest Ingress that has one."""

from __future__ import annotations

import re
from collections.abc import Container, Iterable
from dataclasses import dataclass, field
from typing import NamedTuple

from orrery.machinery.expressions.regex import UnsupportedPattern, compiled
from orrery.machinery.objects import Object, annotations_of, key_of, namespace_of

_ANNOTATION = "nginx.ingress.kubernetes.io/"
_GROUP = re.compile(r"\$(\d)")


class Backend(NamedTuple):
    """A port of a Service, by number or name."""

    namespace: str
    service: str
    port: int | str

    def __str__(self) -> str:
        return f"{self.namespace}-{self.service}-{self.port}"


@dataclass(frozen=True, slots=True)
class IngressPath:
    """A path of an Ingress. ``rewrite``: the path that the backend gets; the parts of a regular expression are $1, $2
    …"""

    ingress: str
    path: str
    kind: str  # Exact, Prefix or Regex
    backend: Backend
    rewrite: str = ""

    def matches(self, path: str) -> bool:
        if self.kind == "Exact":
            return path == self.path
        if self.kind == "Regex":
            return compiled(f"(?i)^{self.path}").search(path) is not None
        prefix = self.path.rstrip("/")
        return path == prefix or path.startswith(f"{prefix}/")

    def rewritten(self, path: str) -> str:
        if not self.rewrite:
            return path
        found = compiled(f"(?i)^{self.path}").search(path) if self.kind == "Regex" else None
        groups = found.groups() if found is not None else ()
        return _GROUP.sub(lambda number: _group(groups, int(number[1])), self.rewrite)


def _group(groups: tuple[str | None, ...], number: int) -> str:
    return (groups[number - 1] or "") if 0 < number <= len(groups) else ""


@dataclass(slots=True)
class IngressRules:
    """The rules of all Ingresses. ``secure``: hosts that have a certificate, with the name of its Secret.
    ``defaults``: the default backends by host, with "" for all other hosts."""

    hosts: dict[str, list[IngressPath]] = field(default_factory=dict)
    defaults: dict[str, Backend] = field(default_factory=dict)
    secure: dict[str, str] = field(default_factory=dict)
    plain: dict[str, None] = field(default_factory=dict)  # hosts that do not redirect to HTTPS

    def find(self, host: str, path: str) -> IngressPath | None:
        """The route of a request; None: it is for the default backend."""
        return next((route for route in self.hosts.get(_known_as(host, self.hosts), ()) if route.matches(path)), None)

    def default_for(self, host: str) -> Backend | None:
        return self.defaults.get(_known_as(host, self.hosts))

    def certified(self, host: str) -> str:
        """The name in the certificate for a host; "" if it has none."""
        return _known_as(host, self.secure)

    def redirects(self, host: str) -> bool:
        """Whether plain HTTP requests are redirected to HTTPS."""
        name = self.certified(host)
        return bool(name) and name not in self.plain


def _known_as(host: str, names: Container[str]) -> str:
    """The host's own name or its wildcard, whichever is among the names; otherwise ""."""
    return next((name for name in (host, f"*.{host.partition('.')[2]}") if name in names), "")


def build_routes(ingresses: Iterable[Object]) -> IngressRules:
    """The rules of these Ingresses; where two define the same path, the older one counts."""
    routes = IngressRules()
    for ingress in sorted(ingresses, key=lambda one: (one["metadata"].get("creationTimestamp", ""), key_of(one))):
        spec, namespace, settings = ingress.get("spec") or {}, namespace_of(ingress), annotations_of(ingress)
        if default := backend_of(namespace, spec.get("defaultBackend") or {}):
            for host in ("", *(rule.get("host") or "" for rule in spec.get("rules") or ())):
                routes.defaults.setdefault(host, default)
        for rule in spec.get("rules") or ():
            host = rule.get("host") or ""
            known = routes.hosts.setdefault(host, [])
            for path in (rule.get("http") or {}).get("paths") or ():
                route = _route(ingress, path)
                if route is not None and not any((one.path, one.kind) == (route.path, route.kind) for one in known):
                    known.append(route)
        for one in spec.get("tls") or ():
            for host in one.get("hosts") or ():
                routes.secure[host] = f"{namespace}/{one.get('secretName', '')}"
                if settings.get(f"{_ANNOTATION}ssl-redirect") == "false":
                    routes.plain[host] = None
    for paths in routes.hosts.values():
        paths.sort(key=lambda route: (route.kind != "Exact", -len(route.path)))
    return routes


def other_annotations(ingress: Object) -> list[str]:
    """Those for the controller that have no effect."""
    names = (name.removeprefix(_ANNOTATION) for name in annotations_of(ingress) if name.startswith(_ANNOTATION))
    return [name for name in names if name not in ("rewrite-target", "use-regex", "ssl-redirect")]


def _route(ingress: Object, path: Object) -> IngressPath | None:
    backend, settings = backend_of(namespace_of(ingress), path.get("backend") or {}), annotations_of(ingress)
    if backend is None:
        return None
    rewrite, text = settings.get(f"{_ANNOTATION}rewrite-target", ""), path.get("path") or "/"
    kind = "Exact" if path.get("pathType") == "Exact" else "Prefix"
    if kind == "Prefix" and (rewrite or settings.get(f"{_ANNOTATION}use-regex") == "true"):
        kind = "Regex"
        try:
            compiled(f"(?i)^{text}")
        except UnsupportedPattern:
            pass  # the controller reports it to each request that reaches this path
        except ValueError:
            return None
    return IngressPath(key_of(ingress), text, kind, backend, rewrite)


def backend_of(namespace: str, backend: Object) -> Backend | None:
    """None for a backend that is no Service."""
    service = backend.get("service")
    if not service:
        return None
    port = service.get("port") or {}
    return Backend(namespace, str(service.get("name")), port.get("number") or str(port.get("name") or ""))
