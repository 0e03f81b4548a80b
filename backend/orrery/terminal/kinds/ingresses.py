"""Ingresses."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any

from orrery.machinery.kinds.ingresses import addresses
from orrery.machinery.objects import Object, dig, labels_of, name_of
from orrery.machinery.resources import ENDPOINTSLICES, INGRESSES, SERVICES
from orrery.machinery.serving.columns import NONE
from orrery.machinery.wire import StatusError
from orrery.records.objects import StatusRow
from orrery.terminal.kinds.display import Display, ObjectLookup
from orrery.terminal.kinds.services import endpoints_text
from orrery.terminal.kubectl.describe.context import DescribeContext


async def _describe(context: DescribeContext, obj: Object) -> str:
    spec, namespace = obj.get("spec") or {}, obj["metadata"].get("namespace", "")
    events = await context.events(obj)
    default = "<default>"
    if spec.get("defaultBackend") is not None:
        default = await _backend(context, namespace, spec["defaultBackend"])
    writer = context.writer()
    writer.line(0, f"Name:\t{name_of(obj)}")
    writer.labels("Labels", labels_of(obj))
    writer.line(0, f"Namespace:\t{namespace}")
    writer.line(0, f"Address:\t{addresses(obj)}")
    writer.line(0, f"Ingress Class:\t{spec.get('ingressClassName') or NONE}")
    writer.line(0, f"Default backend:\t{default}")
    if spec.get("tls"):
        writer.line(0, "TLS:")
    for one in spec.get("tls") or ():
        secret = one.get("secretName")
        hosts = ",".join(one.get("hosts") or ())
        writer.line(1, f"{secret} terminates {hosts}" if secret else f"SNI routes {hosts}")
    writer.write(0, "Rules:\n  Host\tPath\tBackends\n")
    writer.line(1, "----\t----\t--------")
    rules = [rule for rule in spec.get("rules") or () if rule.get("http") is not None]
    for rule in rules:
        writer.line(1, f"{rule.get('host') or '*'}\t")
        for path in rule["http"].get("paths") or ():
            backend = await _backend(context, namespace, path.get("backend") or {})
            writer.line(2, f"\t{path.get('path', '')} \t{backend}")
    if not rules:
        writer.line(1, f"*\t*\t{default}")
    writer.annotations(obj)
    writer.events(events)
    return writer.text()


async def _backend(context: DescribeContext, namespace: str, backend: Object) -> str:
    """A Service with its endpoints, or another object."""
    service, resource = backend.get("service"), backend.get("resource")
    if service is None:
        if resource is None:
            return ""
        group = resource.get("apiGroup")
        return f"APIGroup: {NONE if group is None else group}, Kind: {resource['kind']}, Name: {resource['name']}"
    name, wanted = service.get("name", ""), service.get("port") or {}
    shown = f"{name}:{wanted.get('name') or wanted.get('number', 0)}"
    slices = await context.api.items(ENDPOINTSLICES, namespace, labels=f"kubernetes.io/service-name={name}")
    try:
        found = await context.api.get(SERVICES, name, namespace)
    except StatusError as error:
        return f"{shown} (<error: {error.message}>)"
    port_name = ""
    for port in dig(found, "spec", "ports", default=()):
        if wanted.get("number") == port["port"] or wanted.get("name", "") == port.get("name"):
            port_name = port.get("name") or ""
    return f"{shown} ({endpoints_text(slices, port_name)})"


def _status_rows(document: Mapping[str, Any], objects: ObjectLookup, time_ns: int) -> Iterator[StatusRow]:
    """Whether the Services of the rules exist."""
    metadata = document["metadata"]
    present = {row.name: None for row, _ in objects.all_of(SERVICES, time_ns)
               if row.namespace == metadata.get("namespace")}
    for name in _services(document):
        yield StatusRow(
            key="backend",
            name=name,
            wanted=name,
            actual=name if name in present else "–",
            state="good" if name in present else "bad",
        )


def _services(document: Mapping[str, Any]) -> list[str]:
    spec = document.get("spec") or {}
    paths = [path for rule in spec.get("rules") or () for path in dig(rule, "http", "paths", default=())]
    backends = [spec.get("defaultBackend"), *(path.get("backend") for path in paths)]
    return list(dict.fromkeys(filter(None, (dig(backend, "service", "name") for backend in backends))))


def _summary(document: Mapping[str, Any]) -> str:
    hosts = [rule.get("host") or "*" for rule in dig(document, "spec", "rules", default=())]
    return f"{','.join(dict.fromkeys(hosts)) or '*'} → {','.join(_services(document))}"


DISPLAY = Display(INGRESSES, describe=_describe, status_rows=_status_rows, summary=_summary, controllers=("ingress",))
