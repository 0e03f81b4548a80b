"""Charts of what was measured: a Pod's use, an autoscaler's metric and replicas, and Prometheus' targets and alerts."""

from collections.abc import Iterator
from itertools import groupby
from typing import Any

from orrery.images.addons.events import AlertsChanged, AlertsNotified, TargetsChanged
from orrery.kernel import MINUTE, localized
from orrery.machinery import quantity
from orrery.machinery.objects import dig, find_condition, uid_of
from orrery.machinery.resources import HORIZONTALPODAUTOSCALERS
from orrery.node.events import ContainersMeasured
from orrery.records.figures import Curve, Figure, Panel, Pin, Plot, Stretch
from orrery.teaching.pictures import shared_words
from orrery.teaching.pictures.nodes.pods_on_nodes import (
    Pod,
    chosen_pods,
    container_changes,
    duration_text,
    offered_pods,
    running_of,
    seconds,
    time_ticks,
    title_of,
    versions_of,
)
from orrery.teaching.pictures.nodes.resources import CPU, MEMORY, MIB, TITLES, amount_text, declared
from orrery.teaching.pictures.picture import Asked, NothingToDraw, Picture, PictureRun, figure
from orrery.teaching.pictures.things import shortened

LONGEST_NS = 15 * MINUTE
MOST_MARKS = 3  # moments, and periods
Point = tuple[float, float]


def _draw(run: PictureRun, asked: Asked) -> Figure:
    """Subjects: "autoscaler:NAMESPACE/NAME"; "job:NAME" of Prometheus; or "pod:UID", with "resource:cpu" or
    "resource:memory"."""
    since_ns = max(asked.since_ns, run.kernel.now_ns - LONGEST_NS)
    if not asked.subjects:
        asked = Asked(tuple(subject for subject, _ in _subjects(run))[:1])
    if asked.one("autoscaler"):
        return _autoscaler(run, asked.one("autoscaler"), since_ns)
    if asked.one("job"):
        return _job(run, asked.one("job"), since_ns)
    pod = chosen_pods(run, asked.all("pod"), 1)[0]
    resources = [each for each in TITLES if each in asked.all("resource")] or [*TITLES]
    return figure(*(_use(run, pod, resource, since_ns) for resource in resources))


def _no_samples() -> NothingToDraw:
    return NothingToDraw(localized(
        "Nothing has been measured yet. Let the cluster run for a minute, or choose something else.",
    ))


def _held(points: list[Point], start: float, end: float) -> tuple[Point, ...]:
    """The points between two instants, of a value that holds until it changes."""
    earlier = [(start, value) for at, value in points if at <= start][-1:]
    shown = [*earlier, *(point for point in points if point[0] > start)]
    return (*shown, (end, shown[-1][1]))


def _spans(states: list[tuple[float, str]], start: float, end: float) -> list[tuple[float, float, str]]:
    """From when to when each state other than "" has held, if that reaches past `start`."""
    firsts = [next(same) for _, same in groupby(states, key=lambda each: each[1])]
    ends = [*(at for at, _ in firsts[1:]), end]
    return [(at, until, state) for (at, state), until in zip(firsts, ends, strict=False) if state and until > start]


# -- a Pod


def _use(run: PictureRun, pod: Pod, resource: str, since_ns: int) -> Panel:
    now_ns, uid = run.kernel.now_ns, uid_of(pod)
    limit, changes = declared(pod, "limits", resource), container_changes(run, uid)
    points: list[Point] = [
        (seconds(event.time_ns), sum(cpu if resource == CPU else mib * MIB for cpu, mib in event.used.values()))
        for event in run.projections.recent.of(ContainersMeasured) if event.uid == uid
    ]
    running: set[str] = set()
    for change in changes:
        if change.state in ("running", "exited"):
            was_empty, at = not running, seconds(change.time_ns)
            (running.add if change.state == "running" else running.discard)(change.container_id)
            if not running and resource == MEMORY and change.reason == "OOMKilled":
                points += _at_the_limit(sorted(points), at, limit)
            if was_empty or not running:
                points.append((at, 0))
    points.sort(key=lambda point: point[0])
    if not points:
        raise _no_samples()
    start, end = max(seconds(since_ns), points[0][0]), seconds(now_ns)
    if resource == MEMORY:
        points.append((end, sum(each.meter.memory_bytes(now_ns) for each in running_of(run, pod))))
    shown = _held(points, start, end)
    kills = [each for each in changes if each.state == "exited" and each.reason == "OOMKilled"]
    label = shared_words.LIMIT_AMOUNT.filled({"amount": amount_text(resource, limit)})
    name = shared_words.USES_AMOUNT.filled({"amount": amount_text(resource, shown[-1][1])})
    return Panel(title=shared_words.POD_WHAT.filled({"pod": title_of(pod), "what": TITLES[resource]}), body=Plot(
        curves=(Curve(name=name, points=shown, tone="teal", steps=resource == CPU),), start=start, end=end,
        high=1.15 * max(1, limit, *(value for _, value in shown)), ticks=time_ticks(start, end),
        levels=(Pin(at=limit, label=label, tone="pink"),) if limit else (),
        moments=tuple(Pin(at=seconds(each.time_ns), label="OOMKilled", tone="bad")
                      for each in kills[-MOST_MARKS:] if resource == MEMORY and each.time_ns >= since_ns),
    ))


def _at_the_limit(points: list[Point], at: float, limit: int) -> list[Point]:
    """The kernel kills between two samples. If the samples lead to the limit, that is why; else the node was full."""
    before = [point for point in points if point[0] < at][-2:]
    if not limit or len(before) < 2 or before[0][0] == before[1][0]:
        return []
    (first_at, first), (last_at, last) = before
    return [(at, limit)] if last + (last - first) * (at - last_at) / (last_at - first_at) >= 0.9 * limit else []


# -- an autoscaler


def metric_of(autoscaler: dict[str, Any]) -> tuple[str, float | None, float, str]:
    """An autoscaler's first metric: its name, its value (None: not known), its target, and their unit."""
    def parts(metrics: list[dict[str, Any]], field: str) -> tuple[str, float | None, str]:
        source = next((each for each in dig(metrics, 0, default={}).values() if isinstance(each, dict)), {})
        name, values = source.get("name") or dig(source, "metric", "name", default=""), source.get(field) or {}
        if "averageUtilization" in values:
            return name, values["averageUtilization"], "%"
        text = values.get("averageValue") or values.get("value")
        return name, quantity.milli(text) / 1000 if text else None, ""

    name, target, unit = parts(dig(autoscaler, "spec", "metrics", default=[]), "target")
    _, value, value_unit = parts(dig(autoscaler, "status", "currentMetrics", default=[]), "current")
    return TITLES.get(name, shortened(name, 24)), value if unit == value_unit else None, target or 0, unit


def _is_holding(autoscaler: dict[str, Any]) -> bool:
    """Whether it would remove Pods, but for its stabilization window."""
    reason = dig(find_condition(autoscaler, "AbleToScale"), "reason")
    replicas = dig(autoscaler, "status", "desiredReplicas", default=0)
    return bool(reason == "ScaleDownStabilized" and replicas > dig(autoscaler, "spec", "minReplicas", default=1))


def _autoscaler(run: PictureRun, key: str, since_ns: int) -> Figure:
    namespace, _, name = key.partition("/")
    versions = versions_of(run, HORIZONTALPODAUTOSCALERS, namespace, name)
    values = [(at, value) for at, each in versions if (value := metric_of(each)[1]) is not None]
    if not values:
        raise _no_samples()
    start, end = max(seconds(since_ns), values[0][0]), seconds(run.kernel.now_ns)
    metric, _, target, unit = metric_of(versions[-1][1])
    usage = _held(values, start, end)
    replicas = _held([(at, dig(each, "status", "desiredReplicas", default=0)) for at, each in versions], start, end)
    holds = _spans([(at, "held" if _is_holding(each) else "") for at, each in versions], start, end)
    name = shared_words.WHAT_AMOUNT.filled({"what": metric, "amount": f"{usage[-1][1]:g}{unit}"})
    goal = shared_words.TARGET_AMOUNT.filled({"amount": f"{target:g}{unit}"})
    return figure(
        Plot(
            curves=(Curve(name=name, points=usage, tone="teal", steps=True),),
            start=start, end=end, high=1.1 * max(1, target, *(value for _, value in usage)),
            levels=(Pin(at=target, tone="pink", label=goal),),
        ),
        Plot(
            curves=(Curve(name=shared_words.PODS_COUNT.filled({"count": int(replicas[-1][1])}),
                          points=replicas, steps=True),),
            start=start, end=end, high=1 + max(value for _, value in replicas), ticks=time_ticks(start, end),
            periods=tuple(
                Stretch(start=at, end=until, tone="wait",
                        label=localized("waits {time}", time=duration_text(until - at)))
                for at, until, _ in holds[-1:]
            ),
        ),
    )


# -- Prometheus


def _job(run: PictureRun, job: str, since_ns: int) -> Figure:
    recent = run.projections.recent
    scrapes = [
        (event, errors) for event in recent.of(TargetsChanged)
        if (errors := [error for name, _, error in event.targets if name == job])
    ]
    if not scrapes:
        raise _no_samples()
    source, count = scrapes[-1][0].source, max(len(errors) for _, errors in scrapes)
    scrapes = [(event, errors) for event, errors in scrapes if event.source == source]
    points: list[Point] = [(seconds(event.time_ns), errors.count("")) for event, errors in scrapes]
    start, end = max(seconds(since_ns), points[0][0]), seconds(run.kernel.now_ns)
    states = [
        (seconds(event.time_ns), min((state for _, state, _ in event.alerts), default=""))
        for event in recent.of(AlertsChanged) if event.source == source
    ]
    shown = _held(points, start, end)
    name = shared_words.UP_OF_COUNT.filled({"up": int(shown[-1][1]), "count": len(scrapes[-1][1])})
    periods = tuple(
        Stretch(start=at, end=until, tone="bad", label=shared_words.FIRING) if state == "firing" else
        Stretch(start=at, end=until, tone="wait", label=localized("pending {time}", time=duration_text(until - at)))
        for at, until, state in _spans(states, start, end)[-MOST_MARKS:]
    )
    moments = tuple(
        Pin(at=seconds(each.time_ns), symbol="bell", tone="orange" if each.status == "firing" else "ok",
            label=localized("notified") if each.status == "firing" else shared_words.RESOLVED)
        for each in recent.of(AlertsNotified, since_ns)[-MOST_MARKS:]
    )
    title = localized("Responding targets: {job}", job=shortened(job, 24))
    return figure(Panel(title=title, body=Plot(
        curves=(Curve(name=name, points=shown, steps=True),), start=start, end=end, high=count * 1.15,
        periods=periods, moments=moments, ticks=time_ticks(start, end),
    )))


def _subjects(run: PictureRun) -> Iterator[tuple[str, str]]:
    for each in run.projections.objects.all_of(HORIZONTALPODAUTOSCALERS)[:12]:
        yield f"autoscaler:{each.namespace}/{each.name}", f"HorizontalPodAutoscaler {shortened(each.name, 28)}"
    for event in run.projections.recent.of(TargetsChanged)[-1:]:
        for job in sorted({job for job, _, _ in event.targets})[:12]:
            yield f"job:{job}", f"Prometheus: {shortened(job, 28)}"
    for uid, title in offered_pods(run):
        yield f"pod:{uid}", f"Pod {title}"


PICTURE = Picture(
    localized("Metrics"),
    localized("Track Pod resource usage, autoscaler decisions or Prometheus data (targets and alerts) over time."),
    _draw, _subjects,
)
