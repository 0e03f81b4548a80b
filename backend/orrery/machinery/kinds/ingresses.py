"""Ingresses. Their rules take effect through an ingress controller, which users install themselves."""

from __future__ import annotations

from collections.abc import Sequence

from orrery.machinery.objects import Object, annotations_of, dig, name_of
from orrery.machinery.resource import Resource, status_of
from orrery.machinery.serving.columns import AGE, NAME, NONE, Cells, Column, age
from orrery.machinery.validation import names
from orrery.machinery.validation.addresses import address, parsed
from orrery.machinery.validation.causes import by_rule, invalid, not_supported, required
from orrery.machinery.wire import StatusCause
from orrery.machinery.writing.strategy import Strategy

CLASS_ANNOTATION = "kubernetes.io/ingress.class"
PATH_TYPES = ("Exact", "ImplementationSpecific", "Prefix")
_IN_NO_PATH = ("//", "/./", "/../", "%2f", "%2F")
_AT_NO_END = ("/..", "/.")
_HOSTS_SHOWN = 3


def _validate(obj: Object) -> list[StatusCause]:
    spec = obj.get("spec") or {}
    causes: list[StatusCause] = []
    if not spec.get("rules") and spec.get("defaultBackend") is None:
        causes.append(invalid("spec", spec.get("rules"), "either `defaultBackend` or `rules` must be specified"))
    if spec.get("defaultBackend") is not None:
        causes += _backend(spec["defaultBackend"], "spec.defaultBackend")
    for index, rule in enumerate(spec.get("rules") or ()):
        causes += _rule(rule, f"spec.rules[{index}]")
    for index, one in enumerate(spec.get("tls") or ()):
        for at, host in enumerate(one.get("hosts") or ()):
            causes += _host(host, f"spec.tls[{index}].hosts[{at}]")
        secret = one.get("secretName") or ""
        problems = names.subdomain(secret) if secret else []
        causes += [invalid(f"spec.tls[{index}].secretName", secret, problem) for problem in problems]
    chosen = spec.get("ingressClassName")
    if chosen is not None:
        causes += [invalid("spec.ingressClassName", chosen, problem) for problem in names.subdomain(chosen)]
    return causes


def _validate_new(obj: Object) -> list[StatusCause]:
    """The class may be given in the old way too, if it is the same."""
    chosen = dig(obj, "spec", "ingressClassName")
    annotation = annotations_of(obj).get(CLASS_ANNOTATION, chosen)
    if chosen is None or annotation == chosen:
        return []
    detail = "must match `ingressClassName` when both are specified"
    return [invalid(f"annotations.{CLASS_ANNOTATION}", annotation, detail)]


def _validate_status(new: Object, old: Object) -> list[StatusCause]:
    causes: list[StatusCause] = []
    for index, one in enumerate(dig(new, "status", "loadBalancer", "ingress", default=())):
        path, ip, host = f"status.loadBalancer.ingress[{index}]", one.get("ip") or "", one.get("hostname") or ""
        causes += by_rule(f"{path}.ip", ip, address) if ip else []
        causes += by_rule(f"{path}.hostname", host, names.subdomain) if host else []
        if parsed(host) is not None:
            causes.append(invalid(f"{path}.hostname", host, "must be a DNS name, not an IP address"))
    return causes


def _host(host: str, path: str) -> list[StatusCause]:
    if "*" not in host:
        return [invalid(path, host, problem) for problem in names.subdomain(host)]
    return [invalid(path, host, problem) for problem in names.wildcard_subdomain(host)]


def _rule(rule: Object, path: str) -> list[StatusCause]:
    host, causes = rule.get("host") or "", list[StatusCause]()
    if host:
        if parsed(host) is not None:
            causes.append(invalid(f"{path}.host", host, "must be a DNS name, not an IP address"))
        causes += _host(host, f"{path}.host")
    http = rule.get("http")
    if http is None:
        return causes
    if not http.get("paths"):
        causes.append(required(f"{path}.http.paths"))
    for index, one in enumerate(http.get("paths") or ()):
        causes += _path(one, f"{path}.http.paths[{index}]")
    return causes


def _path(one: Object, path: str) -> list[StatusCause]:
    kind, value, causes = one.get("pathType"), one.get("path") or "", list[StatusCause]()
    if kind is None:
        return [required(f"{path}.pathType", "pathType must be specified")]
    if kind not in PATH_TYPES:
        causes.append(not_supported(f"{path}.pathType", kind, PATH_TYPES))
    elif not value.startswith("/") and (value or kind != "ImplementationSpecific"):
        causes.append(invalid(f"{path}.path", value, "must be an absolute path"))
    if kind in ("Exact", "Prefix"):
        problems = [f"must not contain '{part}'" for part in _IN_NO_PATH if part in value]
        problems += [f"cannot end with '{end}'" for end in _AT_NO_END if value.endswith(end)]
        causes += [invalid(f"{path}.path", value, problem) for problem in problems]
    return causes + _backend(one.get("backend") or {}, f"{path}.backend")


def _backend(backend: Object, path: str) -> list[StatusCause]:
    resource, service = backend.get("resource"), backend.get("service")
    if resource is not None and service is not None:
        return [invalid(path, "", "cannot set both resource and service backends")]
    if resource is not None:
        return typed_reference(resource, f"{path}.resource")
    if service is None:
        return [invalid(path, "", "resource or service backend is required")]
    name, port, causes = service.get("name") or "", service.get("port") or {}, list[StatusCause]()
    if not name:
        causes.append(required(f"{path}.service.name"))
    else:
        causes += [invalid(f"{path}.service.name", name, problem) for problem in names.label(name)]
    if port.get("name") and port.get("number"):
        causes.append(invalid(path, "", "cannot set both port name & port number"))
    elif port.get("name"):
        problems = names.port_name(port["name"])
        causes += [invalid(f"{path}.service.port.name", port["name"], problem) for problem in problems]
    elif port.get("number"):
        problems = names.port_number(port["number"])
        causes += [invalid(f"{path}.service.port.number", port["number"], problem) for problem in problems]
    else:
        causes.append(required(path, "port name or number is required"))
    return causes


def typed_reference(reference: Object, path: str) -> list[StatusCause]:
    """A reference to an object by group, kind and name."""
    group, causes = reference.get("apiGroup"), list[StatusCause]()
    if group is not None:
        causes += [invalid(f"{path}.apiGroup", group, problem) for problem in names.subdomain(group)]
    for field in ("kind", "name"):
        value = reference.get(field) or ""
        problems = names.path_segment(value)
        causes += [required(f"{path}.{field}")] if not value else [
            invalid(f"{path}.{field}", value, problem) for problem in problems
        ]
    return causes


def _hosts(rules: Sequence[Object]) -> str:
    hosts = [rule["host"] for rule in rules if rule.get("host")]
    shown = ",".join(hosts[:_HOSTS_SHOWN]) or "*"
    return f"{shown} + {len(rules) - _HOSTS_SHOWN} more..." if len(hosts) > _HOSTS_SHOWN else shown


def addresses(ingress: Object) -> str:
    """Where the Ingress can be reached."""
    found = dig(ingress, "status", "loadBalancer", "ingress", default=())
    return ",".join(sorted({one.get("ip") or one.get("hostname") or "" for one in found} - {""}))


def _cells(ingress: Object, now_s: int) -> Cells:
    spec = ingress.get("spec") or {}
    return [
        name_of(ingress), spec.get("ingressClassName") or NONE, _hosts(spec.get("rules") or ()), addresses(ingress),
        "80, 443" if spec.get("tls") else "80", age(ingress, now_s),
    ]


_COLUMNS = (
    NAME,
    Column("Class", "The IngressClass, whose controller implements this Ingress."),
    Column("Hosts", "The host names of the rules."),
    Column("Address", "Where the Ingress can be reached."),
    Column("Ports", "The ports that it listens on."),
    AGE,
)


class IngressStrategy(Strategy):
    """A change of the spec raises the generation."""

    generation_of = ("spec",)


INGRESSES = Resource(
    group="networking.k8s.io",
    version="v1",
    plural="ingresses",
    singular="ingress",
    kind="Ingress",
    namespaced=True,
    storage_prefix="ingress",
    short_names=("ing",),
    subresources=(status_of("Ingress"),),
    validate=_validate,
    validate_new=_validate_new,
    validate_status=_validate_status,
    columns=_COLUMNS,
    cells=_cells,
    strategy=IngressStrategy,
)
