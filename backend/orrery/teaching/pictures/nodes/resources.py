"""What Pods request, what they may use, and what they use of a node: with throttling, OOM kills and evictions."""

import re
from collections import Counter
from collections.abc import Iterator
from typing import NamedTuple

from orrery.kernel import SECOND, localized
from orrery.machinery import quantity
from orrery.machinery.objects import dig, find_condition, uid_of
from orrery.machinery.resources import NODES, PODS
from orrery.machinery.workloads.pod_resources import total
from orrery.node.events import ContainersMeasured
from orrery.node.usage import system_load
from orrery.records.figures import Bar, Bars, Figure, Line, Panel, Pin, Stretch, Tone
from orrery.scheduler.pod_requirements.requests import amount_of
from orrery.teaching.pictures import shared_words
from orrery.teaching.pictures.nodes.pods_on_nodes import (
    Pod,
    chosen_pods,
    machine_of,
    node_of,
    placed_pods,
    running_of,
    title_of,
)
from orrery.teaching.pictures.picture import Asked, NothingToDraw, Picture, PictureRun, figure
from orrery.teaching.pictures.things import shortened

CPU, MEMORY = "cpu", "memory"
TITLES = {CPU: "CPU", MEMORY: localized("Memory")}
MOST_PODS = 3
MIB = 1 << 20
_MEASURED_AFTER_NS = 20 * SECOND  # by then the kubelet has measured a container twice
_WAS_USING = re.compile(r"was using (\w+), request is \w+, has larger consumption of memory")


class _Use(NamedTuple):
    """`amount`: for an evicted Pod, what it used last."""

    pod: Pod
    amount: int
    is_evicted: bool


def amount_text(resource: str, amount: float) -> str:
    """CPU is counted in thousandths of a core, memory in bytes."""
    if resource == CPU:
        return f"{amount:.0f}m"
    return f"{amount / MIB / 1024:.1f}Gi" if amount >= 1024 * MIB else f"{amount / MIB:.0f}Mi"


def declared(pod: Pod, field: str, resource: str) -> int:
    """A Pod's "requests" or "limits"; 0: it has none."""
    return amount_of(resource, total(pod, field).get(resource, 0))


def _draw(run: PictureRun, asked: Asked) -> Figure:
    """Subjects: "host:NAME" for a node with its largest Pods, "pod:UID" for Pods, "resource:NAME"."""
    node = asked.one("host")
    pods = chosen_pods(run, asked.all("pod"), MOST_PODS) if asked.all("pod") else []
    if not pods and not node:
        node = node_of(chosen_pods(run, (), 1)[0])
    if node and (node not in run.cluster.pods.nodes or run.projections.objects.get(NODES, "", node) is None):
        raise NothingToDraw(localized("There is no such node. Choose another one."))
    resources = [each for each in TITLES if each in asked.all("resource")] or [*TITLES]
    return figure(*(Panel(title=TITLES[each], body=_bars(run, each, node, pods)) for each in resources))


def _bars(run: PictureRun, resource: str, node: str, pods: list[Pod]) -> Bars:
    measured = {event.uid: event for event in run.projections.recent.of(ContainersMeasured)}
    on_node = [_use(run, pod, resource, measured) for pod in placed_pods(run) if node_of(pod) == node]
    largest = sorted(on_node, key=lambda use: (not _trouble(run, use, resource), -use.amount))[:MOST_PODS]
    uses = [_use(run, pod, resource, measured) for pod in pods] or largest
    rows = [_node_row(run, node, resource, on_node)] if node else []
    rows += [_pod_row(run, use, resource) for use in uses]
    ends = [*(each.end for row in rows for each in row.stretches), *(pin.at for row in rows for pin in row.pins)]
    return Bars(rows=tuple(rows), high=max(1, *ends) * 1.04)


def _use(run: PictureRun, pod: Pod, resource: str, measured: dict[str, ContainersMeasured]) -> _Use:
    if dig(pod, "status", "reason") == "Evicted":
        last = _WAS_USING.findall(dig(pod, "status", "message", default="")) if resource == MEMORY else []
        return _Use(pod, sum(quantity.units(each) for each in last if quantity.is_valid(each)), True)
    now_ns, amount = run.kernel.now_ns, 0
    by_name = measured[uid_of(pod)].used if uid_of(pod) in measured else {}
    for each in running_of(run, pod):
        if resource == MEMORY:
            amount += each.meter.memory_bytes(now_ns)
            continue
        age_ns = max(1, now_ns - each.started_ns)
        average = round(each.meter.cpu_ns(now_ns) * 1000 / age_ns)
        lately = by_name.get(each.launch.container, (average,))[0] if age_ns > _MEASURED_AFTER_NS else average
        amount += average if abs(average - lately) <= 0.1 * average else lately  # a measurement has only two digits
    return _Use(pod, amount, False)


def _trouble(run: PictureRun, use: _Use, resource: str) -> Line | None:
    if use.is_evicted:
        return Line(text=shared_words.EVICTED, tone="bad")
    if resource == MEMORY:
        statuses = dig(use.pod, "status", "containerStatuses", default=())
        reasons = [dig(each, part, "terminated", "reason") for each in statuses for part in ("state", "lastState")]
        return Line(text="OOMKilled", tone="bad") if "OOMKilled" in reasons else None
    limit = declared(use.pod, "limits", CPU)
    was_stopped = any(each.meter.periods(run.kernel.now_ns)[1] for each in running_of(run, use.pod))
    is_throttled = was_stopped and 0 < 0.9 * limit <= use.amount
    return Line(text=localized("throttled"), tone="wait") if is_throttled else None


def _uses(resource: str, amount: int) -> Line:
    return Line(text=shared_words.USES_AMOUNT.filled({"amount": amount_text(resource, amount)}))


def _request_pin(resource: str, amount: int) -> Pin:
    label = localized("request {amount}", amount=amount_text(resource, amount))
    return Pin(at=amount, label=label, tone="blue")


def _pod_row(run: PictureRun, use: _Use, resource: str) -> Bar:
    request, limit = (declared(use.pod, field, resource) for field in ("requests", "limits"))
    trouble = _trouble(run, use, resource)
    tone: Tone = trouble.tone if trouble else "teal"
    pins = [_request_pin(resource, request)] if request else []
    if limit:
        label = shared_words.LIMIT_AMOUNT.filled({"amount": amount_text(resource, limit)})
        pins.append(Pin(at=limit, label=label, tone="pink"))
    used = Stretch(start=0, end=use.amount, tone=tone, label=_uses(resource, use.amount).text if tone == "bad" else "")
    return Bar(
        title=title_of(use.pod), kind="Pod", address=f"pod:{uid_of(use.pod)}", pins=tuple(pins),
        stretches=(*([Stretch(start=0, end=limit, hollow=True)] if limit else ()), used),
        result=trouble or _uses(resource, use.amount),
    )


def _node_row(run: PictureRun, node: str, resource: str, uses: list[_Use]) -> Bar:
    stored, machine = run.projections.objects.get(NODES, "", node), machine_of(run, node)
    document = stored.document if stored else {}
    capacity = amount_of(resource, dig(document, "status", "capacity", resource, default=0))
    system = system_load(machine.host)
    used = sum(use.amount for use in uses if not use.is_evicted)
    used += (system.cpu_milli if resource == CPU else system.memory_bytes) if machine.host.up else 0
    active = [use.pod for use in uses if dig(use.pod, "status", "phase") not in ("Succeeded", "Failed")]
    requested = sum(declared(pod, "requests", resource) for pod in active)
    stretches = [Stretch(start=0, end=capacity, hollow=True), Stretch(start=0, end=used, tone="teal")]
    result = _uses(resource, used)
    if resource == MEMORY and dig(find_condition(document, "MemoryPressure"), "status") == "True":
        result = Line(text="MemoryPressure", tone="bad")
        if freed := max((use.amount for use in uses if use.is_evicted), default=0):
            label = localized("freed by eviction")
            stretches.append(Stretch(start=used, end=min(capacity, used + freed), tone="bad", hollow=True, label=label))
    return Bar(
        title=shortened(node, 28), kind=localized("Node"), address=f"host:{node}", result=result,
        stretches=tuple(stretches),
        pins=(*([_request_pin(resource, requested)] if requested else ()),
              Pin(at=capacity, label=amount_text(resource, capacity))),
    )


def _subjects(run: PictureRun) -> Iterator[tuple[str, str]]:
    counts = Counter(node_of(each.document) for each in run.projections.objects.all_of(PODS))
    names = [each.name for each in run.projections.objects.all_of(NODES) if each.name in run.cluster.pods.nodes]
    for name in sorted(names, key=lambda name: (-counts[name], name))[:40]:
        yield f"host:{name}", name


PICTURE = Picture(
    localized("Resources"),
    localized(
        "Compare a node's CPU and memory usage with the requests and limits. Throttling, OOM kills and evictions are "
        "also shown.",
    ),
    _draw, _subjects,
)
