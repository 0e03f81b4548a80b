"""A Pod's life on a time line: its sandbox, containers, probes and restarts, and when its Services use it."""

from collections.abc import Iterator
from itertools import pairwise
from typing import Any

from orrery.kernel import MINUTE, localized, localized_as
from orrery.machinery.objects import dig, labels_of, namespace_of, uid_of
from orrery.machinery.resources import ENDPOINTSLICES
from orrery.node.containerd.inside import SIGKILL_CODE
from orrery.node.events import ContainerChanged, PodWorkerChanged, ProbeResult, SandboxChanged
from orrery.records.figures import Bar, Bars, Figure, Line, Pin, Stretch
from orrery.teaching.pictures import shared_words
from orrery.teaching.pictures.nodes.pods_on_nodes import (
    Pod,
    chosen_pods,
    container_changes,
    duration_text,
    machine_of,
    node_of,
    offered_pods,
    seconds,
    time_ticks,
    versions_of,
)
from orrery.teaching.pictures.picture import Asked, NothingToDraw, Picture, PictureRun, figure
from orrery.teaching.pictures.things import shortened

LONGEST_NS = 15 * MINUTE
MOST_ROWS, MOST_RUNS = 7, 6
BACK_OFF = "CrashLoopBackOff"
SHORTEST_WAIT_S = 5  # shorter gaps are the time that a restart takes
SHORTEST_UNREADY_S = 1  # a probe that passes sooner has not kept the Pod waiting
PROBES = {
    "startup": localized("Startup probe"),
    "readiness": localized("Readiness probe"),
    "liveness": localized("Liveness probe"),
}
Life = tuple[float, float, ContainerChanged | None]  # of one container: start, end, and how it ended


def _draw(run: PictureRun, asked: Asked) -> Figure:
    """Subjects: "pod:UID"; "probe:NAME" to leave out what that probe does not decide; "part:containers" to leave
    out the sandbox."""
    pod = chosen_pods(run, asked.all("pod"), 1)[0]
    uid, recent, now = uid_of(pod), run.projections.recent, seconds(run.kernel.now_ns)
    changes = container_changes(run, uid)
    sandboxes = [event for event in recent.of(SandboxChanged) if event.uid == uid]
    if not changes and not sandboxes:
        raise NothingToDraw(localized(
            "This Pod has had no recent activity on its node. Choose a newer one or run a Deployment.",
        ))
    low = max(seconds(min(event.time_ns for event in (*sandboxes, *changes))), now - seconds(LONGEST_NS))
    host = machine_of(run, node_of(pod)).host
    probes = [name for name in PROBES if name in asked.all("probe")]
    rows = [] if probes or "containers" in asked.all("part") else [_sandbox_row(sandboxes, now)]
    results = [event for event in recent.of(ProbeResult) if event.uid == uid]
    for field in ("initContainers", "containers"):
        for container in dig(pod, "spec", field, default=()):
            lives = _lives([each for each in changes if each.container == container["name"]], now)
            lives = [life for life in lives if life[1] >= low]
            row = _container_row(container["name"], lives, is_init=field == "initContainers", is_up=host.up)
            rows += [row, *_back_off_rows(pod, container["name"], lives, now)]
            own = [each for each in results if each.container == container["name"]]
            rows += [
                _probe_row(name, container[f"{name}Probe"], lives, own)
                for name in probes or PROBES if container.get(f"{name}Probe")
            ]
    if not probes or "readiness" in probes:
        rows += _service_rows(run, pod, low, now)
    stops = [each for each in recent.of(PodWorkerChanged) if each.uid == uid and each.state == "TerminatingPod"]
    return figure(Bars(
        rows=tuple(rows[:MOST_ROWS]), low=low, high=max(now, low + 1), ticks=time_ticks(low, now),
        rules=tuple(Pin(at=seconds(each.time_ns), label=localized("terminating"), tone="orange")
                    for each in stops[:1]),
    ))


def _sandbox_row(events: list[SandboxChanged], now: float) -> Bar:
    ends = [*(seconds(event.time_ns) for event in events[1:]), now]
    return Bar(title=shared_words.SANDBOX, stretches=tuple(
        Stretch(start=seconds(event.time_ns), end=end, label=event.ip, tone="orange")
        for event, end in zip(events, ends, strict=False) if event.state == "ready"
    )[-MOST_RUNS:])


def _lives(changes: list[ContainerChanged], now: float) -> list[Life]:
    exits = {each.container_id: each for each in changes if each.state == "exited"}
    starts = [(each, exits.get(each.container_id)) for each in changes if each.state == "running"]
    return [(seconds(start.time_ns), seconds(end.time_ns) if end else now, end) for start, end in starts[-MOST_RUNS:]]


def _container_row(name: str, lives: list[Life], *, is_init: bool, is_up: bool) -> Bar:
    stretches, pins = [], []
    for index, (start, end, ended) in enumerate(lives):
        is_last = index == len(lives) - 1
        label = shared_words.RESTARTED if index else shared_words.RUNNING
        stretches.append(Stretch(
            start=start, end=end, label=label if is_last and not ended else "",
            tone="unknown" if not is_up and not ended else "violet" if is_init else "teal" if index % 2 else "blue",
        ))
        if ended is not None:
            text = _ending(ended) if index >= len(lives) - 2 else ""
            pins.append(Pin(at=end, tone="bad" if ended.exit_code else "ok", label=text))
    kind = localized("Init container") if is_init else shared_words.CONTAINER
    result = None if is_up else Line(text=localized("node is off"), tone="bad")
    return Bar(title=shortened(name, 24), kind=kind, stretches=tuple(stretches), pins=tuple(pins), result=result)


def _back_off_rows(pod: Pod, name: str, lives: list[Life], now: float) -> Iterator[Bar]:
    """The kubelet's waits between a container's runs."""
    statuses = dig(pod, "status", "containerStatuses", default=())
    is_waiting = any((each["name"], dig(each, "state", "waiting", "reason")) == (name, BACK_OFF) for each in statuses)
    waits = [
        Stretch(start=end, end=start, label=duration_text(start - end), tone="wait")
        for (_, end, _), (start, _, _) in pairwise(lives) if start - end >= SHORTEST_WAIT_S
    ]
    if is_waiting and lives and lives[-1][2] is not None:
        waits.append(Stretch(start=lives[-1][1], end=now, label=BACK_OFF, tone="wait", hollow=True))
    if waits:
        yield Bar(title=localized_as("label in a picture", "Back-off"), kind="kubelet", stretches=tuple(waits))


def _ending(ended: ContainerChanged) -> str:
    if ended.reason == "OOMKilled":
        return ended.reason
    if ended.exit_code == SIGKILL_CODE:
        return localized("killed")
    if ended.exit_code:
        return localized("exit {code}", code=ended.exit_code)
    return localized("done")


def _probe_row(name: str, spec: dict[str, Any], lives: list[Life], results: list[ProbeResult]) -> Bar:
    stretches, pins = [], []
    for start, end, _ in lives:
        verdicts = [(at, each.success) for each in results
                    if each.probe == name and start <= (at := seconds(each.time_ns)) <= end][-MOST_RUNS:]
        if name == "readiness" and (not verdicts or verdicts[0][0] - start >= SHORTEST_UNREADY_S):
            stretches.append(Stretch(start=start, end=verdicts[0][0] if verdicts else end, tone="wait", hollow=True))
        for (at, success), until in zip(verdicts, [*(at for at, _ in verdicts[1:]), end], strict=False):
            if name == "readiness":
                stretches.append(Stretch(start=at, end=until, tone="ok" if success else "bad"))
            elif not success:
                count = int(spec.get("failureThreshold") or 3)
                label = localized("failed {count} times", count=count)
                pins.append(Pin(at=at, tone="bad", label=label))
            elif name == "startup":
                pins.append(Pin(at=at, tone="ok", label=shared_words.PASSED))
    words = {"wait": localized("not yet"), "ok": localized("passes"), "bad": localized("fails")}
    return Bar(title=PROBES[name], pins=tuple(pins[-2:]), stretches=tuple(
        Stretch(start=each.start, end=each.end, tone=each.tone, hollow=each.hollow,
                label=words[each.tone] if index >= len(stretches) - 2 else "")
        for index, each in enumerate(stretches)
    ))


def _service_rows(run: PictureRun, pod: Pod, low: float, now: float) -> Iterator[Bar]:
    def endpoint(document: dict[str, Any]) -> dict[str, Any] | None:
        found = (each for each in document.get("endpoints") or () if dig(each, "targetRef", "uid") == uid_of(pod))
        return next(found, None)

    slices = [each for each in run.projections.objects.all_of(ENDPOINTSLICES) if endpoint(each.document)]
    for stored in slices[:2]:
        spans: list[list[float]] = []
        is_ready = False
        for at, document in versions_of(run, ENDPOINTSLICES, namespace_of(pod), stored.name):
            was_ready, is_ready = is_ready, bool(dig(endpoint(document), "conditions", "ready"))
            if is_ready and not was_ready:
                spans.append([at, now])
            elif was_ready and not is_ready:
                spans[-1][1] = at
        service = labels_of(stored.document).get("kubernetes.io/service-name", stored.name)
        yield Bar(
            title=localized("Traffic"), kind=f"Service {shortened(service, 24)}",
            stretches=tuple(Stretch(start=at, end=end, tone="pink") for at, end in spans[-MOST_RUNS:] if end > low),
            result=Line(text=localized("gets traffic"), tone="ok") if is_ready else
            Line(text=localized("no traffic"), tone="bad"),
        )


PICTURE = Picture(
    localized("Pod timeline"),
    localized(
        "See when a Pod's containers ran, when its probes passed or failed, and when it received Service traffic.",
    ),
    _draw, lambda run: [(f"pod:{uid}", title) for uid, title in offered_pods(run)],
)
