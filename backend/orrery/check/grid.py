"""The grid: the worst effect of each kind of failure on each Service and route, including through dependencies."""

from collections.abc import Iterator, Mapping, Sequence

from orrery.check.failure_trials import TriedPlacement
from orrery.check.findings.finding_list import Diagnosed, all_needs
from orrery.check.findings.symptoms import FOR_EVER_NS, length_ns
from orrery.check.input.application import OwnApplication
from orrery.check.report import CheckFinding, GridCell, Occasion, OutageEffect, ServiceRow, skipped_s
from orrery.kernel import MINUTE, SECOND
from orrery.records.checks import EffectState
from orrery.run.trials.failures import FAILURE_KINDS, FailureKind
from orrery.run.trials.layout import ClusterLayout
from orrery.run.trials.outcome import FailureOutcome, OutageStretch

_LEVELS: dict[EffectState, int] = {
    "not-tried": 0, "ok": 1, "stand-in": 2, "unknown": 3, "partly": 4, "stuck": 5, "needs": 5, "down": 5
}
Numbers = Mapping[tuple[Occasion, str, str], int]  # of findings: by occasion, Service or workload, and state


def rows_of(
    application: OwnApplication, placements: Sequence[TriedPlacement], diagnosed: Sequence[Diagnosed]
) -> tuple[ServiceRow, ...]:
    """Returns a row for each Service. A defect that keeps one from working or recovering fills its whole row."""
    defects = [each.finding for each in diagnosed if not each.symptoms]
    broken = {name for each in defects for name in each.services}
    numbers: dict[tuple[Occasion, str, str], int] = {}
    for each in diagnosed:
        for symptom in each.symptoms:
            key = symptom.occasion, symptom.service or symptom.workload, symptom.effect.state
            numbers.setdefault(key, each.finding.number)
    rows = []
    for service in placements[0].layout.services:
        judged = [tried for tried in placements if service in tried.layout.services]
        problem = next(filter(None, (tried.layout.services[service].problem for tried in judged)), "")
        if problem and service not in broken:
            rows.append(ServiceRow(service, {}, problem))
            continue
        cells = dict.fromkeys(FAILURE_KINDS, _before_failures(service, all_needs(judged[0].layout, service), defects))
        for tried in judged if not problem else ():
            needs = all_needs(tried.layout, service)
            for outcome in tried.outcomes:
                kind: FailureKind = outcome.failure.kind
                found = _cells(
                    tried.layout, service, needs, outcome, Occasion(outcome.failure, tried.placement), numbers
                )
                cells[kind] = max((cells[kind], *found), key=_weight)
        rows.append(ServiceRow(service, _with_stand_ins(application, judged[0].layout, service, cells)))
    return tuple(rows)


def _with_stand_ins(
    application: OwnApplication, layout: ClusterLayout, service: str, cells: dict[FailureKind, GridCell]
) -> dict[FailureKind, GridCell]:
    """Replaces "ok" if a program behind the Service, or behind one that it needs, failed to start and was replaced."""
    for name in (service, *all_needs(layout, service)):
        if any(key in application.failed_starts for key in layout.services[name].workloads):
            effect = OutageEffect("stand-in", because="" if name == service else name)
            return {
                kind: cell._replace(effect=effect) if cell.effect.state == "ok" else cell
                for kind, cell in cells.items()
            }
    return cells


def _before_failures(service: str, needs: Sequence[str], defects: Sequence[CheckFinding]) -> GridCell:
    """Returns the effect that defects have on a Service at all times."""
    cells = [GridCell(OutageEffect("not-tried"))]
    for name, finding in ((name, each) for name in (service, *needs) for each in defects if name in each.services):
        cell = GridCell(finding.effect, finding=finding.number)
        if name == service or finding.effect.state != "stuck":
            cells.append(cell if name == service else _passed_on(cell, name))
    return max(cells, key=_weight)


def _passed_on(cell: GridCell, service: str) -> GridCell:
    """Returns what a cell of a Service means for something that depends on that Service."""
    effect = cell.effect
    if effect.state not in ("down", "partly", "stand-in"):
        return cell
    state: EffectState = "needs" if effect.state == "down" else effect.state
    return cell._replace(effect=effect._replace(state=state, because=effect.because or service))


def route_rows(
    application: OwnApplication, rows: Sequence[ServiceRow], findings: Sequence[CheckFinding]
) -> Iterator[ServiceRow]:
    """Yields a row for each Ingress or route, which is as available as the worst of its backends."""
    by_service = {row.service: row.cells for row in rows}
    for key, route in application.routes.items():
        own = [
            GridCell(OutageEffect("down", None), finding=each.number) for each in findings
            if each.subject == key and each.cause in ("never-works", "invalid")
        ]
        names = dict.fromkeys(each.service for each in route.backends)
        known = [name for name in names if by_service.get(name)]
        own += (GridCell(OutageEffect("unknown", because=name)) for name in names if name not in known)
        if names:
            yield ServiceRow(key, {
                kind: max((*own, *(_passed_on(by_service[name][kind], name) for name in known)), key=_weight)
                for kind in FAILURE_KINDS
            })


def _weight(cell: GridCell) -> tuple[int, int, bool, bool, int]:
    """Ranks a cell. Among outages of similar length, one with a finding wins, and then the Service's own. A drain or
    rollout that never ends counts like an outage of one minute."""
    effect = cell.effect
    span_ns = MINUTE if effect.state == "stuck" else length_ns(effect)
    is_explained = cell.finding > 0 and effect.state != "partly"
    return _LEVELS[effect.state], round(span_ns / (120 * SECOND)), is_explained, not effect.because, span_ns


def _cells(
    layout: ClusterLayout, service: str, needs: Sequence[str], outcome: FailureOutcome, occasion: Occasion,
    numbers: Numbers,
) -> Iterator[GridCell]:
    """Yields every effect that one failure has on a Service, directly or through those that it needs."""
    failure, workloads = outcome.failure, layout.services[service].workloads
    places = workloads if failure.kind == "rollout" else [
        node for key in workloads for node in layout.workloads[key].nodes
    ]
    if any(each in failure.targets for each in places) and not outcome.stopped:
        yield GridCell(OutageEffect(), occasion)
    for key in workloads if failure.kind in ("drain", "upgrade", "rollout") else ():
        is_held = any(
            each.workload == key and (each.obstacle == "not-evicted" or key == failure.name) for each in outcome.stuck
        )
        if is_held and (occasion, key, "stuck") in numbers:
            yield GridCell(OutageEffect("stuck", None), occasion, numbers[occasion, key, "stuck"])
    for other in (service, *needs):
        stretches, because = outcome.stretches.get(other, ()), other if other != service else ""
        if layout.services[other].problem and (stretches or not layout.services[other].ports):
            yield GridCell(OutageEffect("unknown", because=other), occasion)
            continue
        for state in ("down", "partly"):
            if same := [each for each in stretches if each.is_down == (state == "down")]:
                shown: EffectState = "partly" if state == "partly" else "needs" if because else "down"
                effect = OutageEffect(shown, _longest_ns(same), len(same) if state == "down" else 1, because)
                stuck = (numbers.get((occasion, key, "stuck"), 0) for key in layout.services[other].workloads)
                number = numbers.get((occasion, other, state)) or (max(stuck, default=0) if state == "down" else 0)
                yield GridCell(effect, occasion, number, skipped_s(failure, same[0]))


def _longest_ns(stretches: Sequence[OutageStretch]) -> int | None:
    """Returns the length of the longest stretch, or None if one never ends."""
    longest = max(FOR_EVER_NS if each.until_ns is None else each.until_ns - each.from_ns for each in stretches)
    return None if longest == FOR_EVER_NS else longest
