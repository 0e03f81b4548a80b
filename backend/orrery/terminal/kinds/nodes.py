"""Nodes."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping
from typing import Any

from orrery.machinery import quantity
from orrery.machinery.kinds.nodes import node_roles, node_status
from orrery.machinery.objects import (
    Object,
    dig,
    labels_of,
    meta,
)
from orrery.machinery.resources import (
    LEASES,
    NODES,
    PODS,
)
from orrery.records.objects import StatusRow
from orrery.scheduler.pod_requirements.requests import pod_requests
from orrery.terminal.kinds.display import Display, ObjectLookup
from orrery.terminal.kinds.leases import lease_row
from orrery.terminal.kinds.status_rows import condition_rows
from orrery.terminal.kubectl.describe.context import DescribeContext
from orrery.terminal.kubectl.describe.writer import PrefixWriter, date, go_bool

_INFO = (
    ("Machine ID", "machineID"), ("System UUID", "systemUUID"), ("Boot ID", "bootID"),
    ("Kernel Version", "kernelVersion"), ("OS Image", "osImage"), ("Operating System", "operatingSystem"),
    ("Architecture", "architecture"), ("Container Runtime Version", "containerRuntimeVersion"),
    ("Kubelet Version", "kubeletVersion"),
)


async def _describe(context: DescribeContext, obj: Object) -> str:
    name = obj["metadata"]["name"]
    lease = await context.api.find(LEASES, name, "kube-node-lease")
    fields = f"spec.nodeName={name},status.phase!=Failed,status.phase!=Succeeded"
    pods = await context.api.items(PODS, "", fields=fields)
    events = await _events(context, obj)
    writer = context.writer()
    _head(writer, obj, lease)
    _conditions(writer, obj)
    writer.line(0, "Addresses:")
    for address in dig(obj, "status", "addresses", default=()):
        writer.line(1, f"{address['type']}:\t{address['address']}")
    for title in ("capacity", "allocatable"):
        amounts = dig(obj, "status", title, default={})
        if amounts:
            writer.line(0, f"{title.title()}:")
        for amount in sorted(amounts):
            writer.line(1, f"{amount}:\t{amounts[amount]}")
    writer.line(0, "System Info:")
    info = dig(obj, "status", "nodeInfo", default={})
    for title, field in _INFO:
        writer.line(1, f"{title}:\t{info.get(field, '')}")
    spec = obj.get("spec") or {}
    if spec.get("podCIDR"):
        writer.line(0, f"PodCIDR:\t{spec['podCIDR']}")
    if spec.get("podCIDRs"):
        writer.line(0, f"PodCIDRs:\t{','.join(spec['podCIDRs'])}")
    if spec.get("providerID"):
        writer.line(0, f"ProviderID:\t{spec['providerID']}")
    _pods(writer, obj, pods)
    writer.events(events)
    return writer.text()


async def _events(context: DescribeContext, obj: Object) -> list[dict[str, Any]] | None:
    """Controllers name a Node in events by its uid, the kubelet by its name."""
    by_uid = await context.events(obj)
    by_name = await context.events(obj, uid=obj["metadata"]["name"])
    return None if by_uid is None or by_name is None else [*by_uid, *by_name]


def _head(writer: PrefixWriter, obj: Object, lease: Object | None) -> None:
    writer.line(0, f"Name:\t{obj['metadata']['name']}")
    writer.line(0, f"Roles:\t{','.join(node_roles(obj)) or '<none>'}")
    writer.labels("Labels", labels_of(obj))
    writer.annotations(obj)
    writer.line(0, f"CreationTimestamp:\t{date(obj['metadata'].get('creationTimestamp'))}")
    taints = sorted(dig(obj, "spec", "taints", default=()), key=lambda taint: str(taint["key"]))
    texts = [
        taint["key"] + (f"={taint['value']}" if taint.get("value") else "") + f":{taint.get('effect', '')}"
        for taint in taints
    ]
    writer.write(0, "Taints:\t" + "\n\t".join(texts or ["<none>"]) + "\n")
    writer.line(0, f"Unschedulable:\t{go_bool(dig(obj, 'spec', 'unschedulable'))}")
    if lease is None:
        missing = f'leases.coordination.k8s.io "{obj["metadata"]["name"]}" not found'
        writer.line(0, f"Lease:\tFailed to get lease: {missing}")
        return
    spec = lease.get("spec") or {}
    writer.line(0, "Lease:")
    writer.line(1, f"HolderIdentity:\t{spec.get('holderIdentity') or '<unset>'}")
    for title, field in (("AcquireTime", "acquireTime"), ("RenewTime", "renewTime")):
        writer.line(1, f"{title}:\t{date(spec[field]) if spec.get(field) else '<unset>'}")


def _conditions(writer: PrefixWriter, obj: Object) -> None:
    conditions = dig(obj, "status", "conditions", default=())
    if not conditions:
        return
    writer.write(0, "Conditions:\n  Type\tStatus\tLastHeartbeatTime\tLastTransitionTime\tReason\tMessage\n")
    writer.write(1, "----\t------\t-----------------\t------------------\t------\t-------\n")
    for one in conditions:
        times = f"{date(one.get('lastHeartbeatTime'))} \t{date(one.get('lastTransitionTime'))}"
        writer.line(
            1, f"{one['type']} \t{one['status']} \t{times} \t{one.get('reason', '')} \t{one.get('message', '')}"
        )


def requests_of(pod: Object, field: str) -> dict[str, int]:
    """The Pod's requests or limits in nano units, as the scheduler counts them."""
    amounts = pod_requests(pod.get("spec") or {}, field=field)
    return {name: amount * (10**6 if name == "cpu" else 10**9) for name, amount in amounts.items()}


def _percent(amount: int, of: int) -> int:
    return int(amount / of * 100) if of else 0


_AMOUNT: dict[str, Callable[[int], str]] = {
    "cpu": lambda nano: quantity.format_milli(-(-nano // 10**6)),
    "memory": lambda nano: quantity.format_bytes(-(-nano // 10**9)),
}


def _shown(name: str, nano: int, allocatable: dict[str, int]) -> str:
    text = _AMOUNT.get(name, _AMOUNT["memory"])(nano) if nano else "0"
    return f"{text} ({_percent(nano, allocatable.get(name, 0))}%)"


def _pods(writer: PrefixWriter, obj: Object, pods: list[dict[str, Any]]) -> None:
    status = obj.get("status") or {}
    given = status.get("allocatable") or status.get("capacity") or {}
    allocatable = {name: quantity.nano(amount) for name, amount in given.items()}
    writer.line(0, f"Non-terminated Pods:\t({len(pods)} in total)")
    writer.write(1, "Namespace\tName\t\tCPU Requests\tCPU Limits\tMemory Requests\tMemory Limits\tAge\n")
    writer.write(1, "---------\t----\t\t------------\t----------\t---------------\t-------------\t---\n")
    totals: dict[str, dict[str, int]] = {"requests": {}, "limits": {}}
    for pod in pods:
        asked = {field: requests_of(pod, field) for field in totals}
        for field, total in totals.items():
            for name, nano in asked[field].items():
                total[name] = total.get(name, 0) + nano
        cells = [
            _shown(name, asked[field].get(name, 0), allocatable) for name in ("cpu", "memory") for field in totals
        ]
        metadata = pod["metadata"]
        age = writer.since(metadata.get("creationTimestamp"))
        writer.line(1, f"{metadata['namespace']}\t{metadata['name']}\t\t" + "\t".join([*cells, age]))
    writer.write(0, "Allocated resources:\n  (Total limits may be over 100 percent, i.e., overcommitted.)\n")
    writer.write(1, "Resource\tRequests\tLimits\n")
    writer.write(1, "--------\t--------\t------\n")
    more = sorted(name for name in allocatable if name.startswith("hugepages-"))
    for name in ("cpu", "memory", "ephemeral-storage", *more):
        cells = [_shown(name, total.get(name, 0), allocatable) for total in totals.values()]
        writer.line(1, f"{name}\t" + "\t".join(cells))


def _status_rows(document: Mapping[str, Any], objects: ObjectLookup, time_ns: int) -> Iterator[StatusRow]:
    yield from condition_rows(document)
    name = str(meta(document).get("name"))
    pods = [pod for _, pod in objects.all_of(PODS, time_ns) if dig(pod, "spec", "nodeName") == name
            and dig(pod, "status", "phase") not in ("Succeeded", "Failed")]
    most = quantity.units(dig(document, "status", "allocatable", "pods", default=0))
    yield StatusRow(
        key="pods", wanted=str(most), actual=str(len(pods)), wanted_count=most, actual_count=len(pods),
        state="good" if len(pods) <= most else "bad",
    )
    for what, convert in (("cpu", quantity.milli), ("memory", quantity.units)):
        most = convert(dig(document, "status", "allocatable", what, default="0"))
        asked = sum(
            convert(dig(container, "resources", "requests", what, default="0"))
            for pod in pods for container in dig(pod, "spec", "containers", default=())
        )
        text = quantity.format_milli if what == "cpu" else quantity.format_bytes
        yield StatusRow(
            key="cpu" if what == "cpu" else "memory", wanted=text(most), actual=text(asked),
            wanted_count=most, actual_count=asked, state="good" if asked <= most else "bad",
        )
    for row, lease in objects.all_of(LEASES, time_ns):
        if row.namespace == "kube-node-lease" and row.name == name:
            yield lease_row(lease, objects, time_ns)


DISPLAY = Display(
    NODES,
    describe=_describe,
    status_rows=_status_rows,
    summary=node_status,
    controllers=("node-lifecycle", "node-ipam"),
)
