"""EndpointSlices."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from orrery.machinery.objects import (
    Object,
    dig,
    labels_of,
)
from orrery.machinery.resources import (
    ENDPOINTSLICES,
)
from orrery.terminal.kinds.display import Display
from orrery.terminal.kubectl.describe.context import DescribeContext
from orrery.terminal.kubectl.describe.writer import PrefixWriter, go_bool


async def _describe(context: DescribeContext, obj: Object) -> str:
    events = await context.events(obj)
    writer = context.writer()
    writer.title(obj)
    writer.labels("Labels", labels_of(obj))
    writer.annotations(obj)
    writer.line(0, f"AddressType:\t{obj.get('addressType', '')}")
    if not obj.get("ports"):
        writer.line(0, "Ports: <unset>")
    else:
        writer.line(0, "Ports:")
        writer.write(1, "Name\tPort\tProtocol\n")
        writer.write(1, "----\t----\t--------\n")
        for port in obj["ports"]:
            number = port.get("port")
            writer.line(1, f"{port.get('name') or '<unset>'}\t{'<unset>' if number is None else number}\t"
                          f"{port.get('protocol', 'TCP')}")
    if not obj.get("endpoints"):
        writer.line(0, "Endpoints: <none>")
    else:
        writer.line(0, "Endpoints:")
        for endpoint in obj["endpoints"]:
            _endpoint(writer, endpoint)
    writer.events(events)
    return writer.text()


def _endpoint(writer: PrefixWriter, endpoint: Object) -> None:
    writer.line(1, f"- Addresses:\t{', '.join(endpoint.get('addresses') or ()) or '<none>'}")
    writer.line(2, "Conditions:")
    ready = (endpoint.get("conditions") or {}).get("ready")
    writer.line(3, f"Ready:\t{'<unset>' if ready is None else go_bool(ready)}")
    writer.line(2, f"Hostname:\t{endpoint.get('hostname') or '<unset>'}")
    target = endpoint.get("targetRef")
    if target:
        writer.line(2, f"TargetRef:\t{target.get('kind')}/{target.get('name')}")
    writer.line(2, f"NodeName:\t{endpoint.get('nodeName') or '<unset>'}")
    writer.line(2, f"Zone:\t{endpoint.get('zone') or '<unset>'}")


def _summary(document: Mapping[str, Any]) -> str:
    endpoints = document.get("endpoints") or []
    ready = sum(1 for endpoint in endpoints if dig(endpoint, "conditions", "ready", default=True))
    return f"{ready}/{len(endpoints)} ready"


DISPLAY = Display(ENDPOINTSLICES, describe=_describe, summary=_summary)
