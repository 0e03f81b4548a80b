"""Services."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from orrery.machinery.ip_families import with_port
from orrery.machinery.objects import (
    Object,
    dig,
    key_of,
    labels_of,
    meta,
)
from orrery.machinery.resources import (
    ENDPOINTSLICES,
    PODS,
    SERVICES,
)
from orrery.records.objects import StatusRow
from orrery.terminal.kinds.display import Display, ObjectLookup
from orrery.terminal.kinds.status_rows import count_row
from orrery.terminal.kubectl.describe.context import DescribeContext

_SHOWN = 3


async def _describe(context: DescribeContext, obj: Object) -> str:
    metadata, spec = obj["metadata"], obj.get("spec") or {}
    slices = await context.api.items(
        ENDPOINTSLICES, metadata["namespace"], labels=f"kubernetes.io/service-name={metadata['name']}"
    )
    events = await context.events(obj)
    writer = context.writer()
    writer.title(obj)
    writer.labels("Labels", labels_of(obj))
    writer.annotations(obj)
    selector = spec.get("selector") or {}
    writer.line(0, "Selector:\t" + (",".join(f"{key}={selector[key]}" for key in sorted(selector)) or "<none>"))
    writer.line(0, f"Type:\t{spec.get('type', '')}")
    if spec.get("ipFamilyPolicy"):
        writer.line(0, f"IP Family Policy:\t{spec['ipFamilyPolicy']}")
    writer.line(0, f"IP Families:\t{','.join(spec.get('ipFamilies') or ()) or '<none>'}")
    writer.line(0, f"IP:\t{spec.get('clusterIP', '')}")
    writer.line(0, f"IPs:\t{','.join(spec.get('clusterIPs') or ()) or '<none>'}")
    if spec.get("externalIPs"):
        writer.line(0, f"External IPs:\t{','.join(spec['externalIPs'])}")
    if spec.get("loadBalancerIP"):
        writer.line(0, f"Desired LoadBalancer IP:\t{spec['loadBalancerIP']}")
    if spec.get("externalName"):
        writer.line(0, f"External Name:\t{spec['externalName']}")
    ingress = dig(obj, "status", "loadBalancer", "ingress") or ()
    if ingress:
        writer.line(0, f"LoadBalancer Ingress:\t{', '.join(map(_ingress_text, ingress))}")
    for port in spec.get("ports") or ():
        name, protocol = port.get("name") or "<unset>", port.get("protocol", "TCP")
        writer.line(0, f"Port:\t{name}\t{port['port']}/{protocol}")
        writer.line(0, f"TargetPort:\t{port.get('targetPort')}/{protocol}")
        if port.get("nodePort"):
            writer.line(0, f"NodePort:\t{name}\t{port['nodePort']}/{protocol}")
        writer.line(0, f"Endpoints:\t{endpoints_text(slices, port.get('name') or '')}")
    writer.line(0, f"Session Affinity:\t{spec.get('sessionAffinity', '')}")
    for title, field in (("External Traffic Policy", "externalTrafficPolicy"),
                         ("Internal Traffic Policy", "internalTrafficPolicy"),
                         ("Traffic Distribution", "trafficDistribution"),
                         ("HealthCheck NodePort", "healthCheckNodePort")):
        if spec.get(field):
            writer.line(0, f"{title}:\t{spec[field]}")
    writer.events(events)
    return writer.text()


def _ingress_text(point: Mapping[str, Any]) -> str:
    mode = f" ({point['ipMode']})" if point.get("ipMode") else ""
    return f"{point.get('ip') or point.get('hostname', '')}{mode}"


def endpoints_text(slices: Sequence[Object], name: str) -> str:
    """The ready endpoints of a port."""
    if not slices:
        return "<none>"
    found: list[str] = []
    for one in slices:
        for port in one.get("ports") or ():
            if (port.get("name") or "") != name:
                continue
            for endpoint in one.get("endpoints") or ():
                ready = (endpoint.get("conditions") or {}).get("ready")
                if ready is None or ready:
                    found += [with_port(address, port.get("port")) for address in endpoint.get("addresses") or ()]
    shown = ",".join(found[:_SHOWN])
    return f"{shown} + {len(found) - _SHOWN} more..." if len(found) > _SHOWN else shown


def _status_rows(document: Mapping[str, Any], objects: ObjectLookup, time_ns: int) -> Iterator[StatusRow]:
    selector = dig(document, "spec", "selector", default={})
    slices = [
        s for row, s in objects.all_of(ENDPOINTSLICES, time_ns)
        if row.namespace == key_of(document).partition("/")[0]
        and labels_of(s).get("kubernetes.io/service-name") == meta(document).get("name")
    ]
    endpoints = [endpoint for s in slices for endpoint in s.get("endpoints") or ()]
    ready = [e for e in endpoints if dig(e, "conditions", "ready", default=True)]
    if selector:
        matching = [
            pod for row, pod in objects.all_of(PODS, time_ns)
            if row.namespace == meta(document).get("namespace")
            and all(labels_of(pod).get(key) == value for key, value in selector.items())
        ]
        yield count_row("members", len(matching), len(endpoints))
        yield count_row("endpoints", len(endpoints), len(ready))
    elif endpoints:
        yield count_row("endpoints", len(endpoints), len(ready))


def _summary(document: Mapping[str, Any]) -> str:
    ports = ",".join(str(port.get("port")) for port in dig(document, "spec", "ports", default=[]))
    return f"{dig(document, 'spec', 'clusterIP', default='')}:{ports}"


DISPLAY = Display(
    SERVICES, describe=_describe, status_rows=_status_rows, summary=_summary, controllers=("endpointslice", "endpoints")
)
