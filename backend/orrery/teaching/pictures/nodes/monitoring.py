"""The way of metrics: from targets through Prometheus and Alertmanager to a receiver, or from the kubelets through
metrics-server to an autoscaler."""

from collections import Counter
from collections.abc import Iterator

from orrery.images.addons.events import AlertsChanged, AlertsNotified, TargetsChanged
from orrery.kernel import MINUTE, localized
from orrery.machinery.objects import dig, name_of
from orrery.machinery.resources import HORIZONTALPODAUTOSCALERS
from orrery.node.events import KubeletAnswered
from orrery.records.figures import Arrow, Box, Figure, Graph, Line
from orrery.teaching.pictures import shared_words
from orrery.teaching.pictures.nodes.metrics import metric_of
from orrery.teaching.pictures.nodes.pods_on_nodes import placed_pods, pod_of_process
from orrery.teaching.pictures.picture import Asked, NothingToDraw, Picture, PictureRun, figure
from orrery.teaching.pictures.things import pod_box, shortened

MOST_JOBS, MOST_CHIPS, MOST_ALERTS = 4, 8, 3


def _draw(run: PictureRun, asked: Asked) -> Figure:
    """Subjects: "prometheus:targets", "prometheus:notifications" or "autoscaler:NAMESPACE/NAME"."""
    if not asked.subjects:
        asked = Asked(tuple(subject for subject, _ in _subjects(run))[:1], asked.since_ns)
    if asked.one("autoscaler"):
        return figure(_autoscaler(run, asked.one("autoscaler")))
    scrape = _last_scrape(run)
    if scrape is None:
        raise _not_installed()
    if asked.one("prometheus") == "notifications":
        return figure(_notifications(run, scrape, asked.since_ns))
    return figure(_targets(run, scrape))


def _not_installed() -> NothingToDraw:
    return NothingToDraw(localized(
        "No add-on is collecting metrics. Play the monitoring or autoscaling scene to install one.",
    ))


def _last_scrape(run: PictureRun) -> TargetsChanged | None:
    """Of a Prometheus that still exists."""
    found = run.projections.recent.of(TargetsChanged)
    return found[-1] if found and pod_of_process(run, found[-1].source) else None


def _program(run: PictureRun, source: str, title: str) -> Box:
    pod = pod_of_process(run, source)
    return pod_box(pod, title=title) if pod else Box(id=source, title=title, missing=True)


def _alerts(run: PictureRun, source: str) -> list[tuple[str, str, str]]:
    found = [each.alerts for each in run.projections.recent.of(AlertsChanged) if each.source == source]
    return sorted(found[-1], key=lambda alert: alert[1]) if found else []


def _alert_box(key: str, name: str, state: str, count: int = 1) -> Box:
    return Box(
        id=f"alert:{key}", kind=localized("Alert"), title=shortened(name, 24), symbol="bell", stack=count,
        tone="bad" if state == "firing" else "wait",
        state=shared_words.FIRING if state == "firing" else localized("pending"),
    )


def _targets(run: PictureRun, scrape: TargetsChanged) -> Graph:
    jobs: dict[str, list[str]] = {}
    for job, _, error in sorted(scrape.targets):
        jobs.setdefault(job, []).append(error)
    prometheus, boxes, arrows = _program(run, scrape.source, "Prometheus"), [], []
    for job, errors in sorted(jobs.items(), key=lambda each: not any(each[1]))[:MOST_JOBS]:
        down = sum(map(bool, errors))
        shown = errors if len(errors) <= MOST_CHIPS else sorted(errors, reverse=True)[:MOST_CHIPS]
        boxes.append(Box(id=f"job:{job}", title=shortened(job, 24), tone="bad" if down else "plain",
                         chips=tuple(Line(text="", tone="bad" if error else "ok") for error in shown)))
        arrows.append(Arrow(
            source=boxes[-1].id, target=prometheus.id, tone="bad" if down else "teal",
            label=shared_words.UP_OF_COUNT.filled({"up": len(errors) - down, "count": len(errors)}),
        ))
    counts = Counter((name, state) for name, state, _ in _alerts(run, scrape.source))
    alerts = [_alert_box(f"{name}/{state}", name, state, count)
              for (name, state), count in [*counts.items()][:MOST_ALERTS]]
    arrows += [Arrow(source=prometheus.id, target=box.id, tone=box.tone) for box in alerts]
    columns = (tuple(sorted(boxes, key=lambda box: box.id)), (prometheus,), tuple(alerts))
    return Graph(columns=tuple(filter(None, columns)), arrows=tuple(arrows))


def _notifications(run: PictureRun, scrape: TargetsChanged, since_ns: int) -> Graph:
    sent = run.projections.recent.of(AlertsNotified, since_ns)
    if not sent:
        return _targets(run, scrape)
    last, alerts = sent[-1], _alerts(run, scrape.source)[:MOST_ALERTS]
    boxes = [_alert_box(str(index), name, state) for index, (name, state, _) in enumerate(alerts)]
    manager = _program(run, last.source, "Alertmanager")
    receiver = Box(
        id="receiver", kind=localized("Receiver"), title=shortened(last.receiver, 24), symbol="person",
        tone="bad" if last.status == "firing" else "ok",
        state=localized("{count} firing", count=last.count) if last.status == "firing" else
        shared_words.RESOLVED,
    )
    count = sum(each.receiver == last.receiver for each in sent)
    return Graph(columns=tuple(filter(None, (tuple(boxes), (manager,), (receiver,)))), arrows=(
        *(Arrow(source=box.id, target=manager.id, tone="orange") for box in boxes if box.tone == "bad"),
        Arrow(source=manager.id, target=receiver.id, tone="orange",
              label=localized("1 notification") if count == 1 else
              localized("{count} notifications", count=count)),
    ))


def _autoscaler(run: PictureRun, key: str) -> Graph:
    namespace, _, name = key.partition("/")
    stored = run.projections.objects.get(HORIZONTALPODAUTOSCALERS, namespace, name)
    if stored is None:
        raise _not_installed()
    answers = run.projections.recent.of(KubeletAnswered, run.kernel.now_ns - MINUTE)
    count = len({each.source for each in answers if each.path == "/metrics/resource"})
    kubelets = Box(id="kubelets", title="kubelet", symbol="kubelet", stack=max(1, count), faint=not count,
                   state=localized("on {count} nodes", count=count))
    pod = next((each for each in placed_pods(run) if name_of(each).startswith("metrics-server")), None)
    server = pod_box(pod, title="metrics-server") if pod else Box(id="server", title="metrics-server", missing=True)
    metric, value, target, unit = metric_of(stored.document)
    replicas = dig(stored.document, "status", "desiredReplicas", default=0)
    autoscaler = Box(
        id="autoscaler", title=localized("Autoscaler"), symbol="gear", address=f"object:{stored.id}",
        lines=(Line(text=shared_words.TARGET_AMOUNT.filled({"amount": f"{target:g}{unit}"}), tone="pink"),
               Line(text=shared_words.PODS_COUNT.filled({"count": replicas}), tone="blue")),
    )
    measured = shared_words.WHAT_AMOUNT.filled({"what": metric, "amount": "?" if value is None else f"{value:g}{unit}"})
    return Graph(columns=((kubelets,), (server,), (autoscaler,)), arrows=(
        *([Arrow(source=kubelets.id, target=server.id, label=localized("usage"), number=1, tone="teal")]
          if count and pod else ()),
        Arrow(source=server.id, target=autoscaler.id, label=measured, number=2, refused=value is None,
              tone="bad" if value is None else "teal"),
    ))


def _subjects(run: PictureRun) -> Iterator[tuple[str, str]]:
    if _last_scrape(run):
        yield "prometheus:targets", localized("Targets and alerts")
        yield "prometheus:notifications", localized("Notifications")
    for each in run.projections.objects.all_of(HORIZONTALPODAUTOSCALERS)[:12]:
        yield f"autoscaler:{each.namespace}/{each.name}", f"HorizontalPodAutoscaler {shortened(each.name, 28)}"


PICTURE = Picture(
    localized("Monitoring"),
    localized("See how metrics reach Prometheus or an autoscaler, and how alerts reach their receiver."),
    _draw, _subjects,
)
