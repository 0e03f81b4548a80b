"""The whole check: settle each placement, try its failures, find the causes, try the fixes."""

from collections.abc import Callable, Sequence
from dataclasses import replace
from functools import partial

from orrery.check.copiers import Copier
from orrery.check.coverage.assumptions import assumptions_of
from orrery.check.coverage.inventory import inventory_of
from orrery.check.defects.defect import Defect
from orrery.check.defects.rules import defects_in
from orrery.check.failure_trials import TriedPlacement, try_failures
from orrery.check.findings.finding_list import Diagnosed, diagnose
from orrery.check.findings.fix_trials import FixTrials
from orrery.check.grid import route_rows, rows_of
from orrery.check.input.application import OwnApplication
from orrery.check.plan import CheckOptions
from orrery.check.report import CheckFinding, CheckReport
from orrery.check.settled_cluster import Recipe, SettledCluster, settle_first_placement
from orrery.kernel import localized
from orrery.run.trials.outcome import FailureOutcome


def check(
    application: OwnApplication, options: CheckOptions, copier: Copier, *,
    say: Callable[[str], object] = lambda text: None, on_first: Callable[[CheckFinding], object] = lambda finding: None,
    on_placement: Callable[[CheckReport], object] | None = None,
) -> CheckReport:
    """Checks an application. `say` is called with progress messages, `on_first` with the first error as soon as it is
    found, and `on_placement` with the report so far. Raises BootFailure or CopyLost."""
    is_placed_once = application.has_own_placement or options.quick or not application.has_workloads
    count = 1 if is_placed_once else options.placements
    defects: list[Defect] = []
    clusters: dict[int, SettledCluster] = {}
    placements: list[TriedPlacement] = []
    told: list[CheckFinding] = []

    def on_outcome(number: int, outcome: FailureOutcome, done: int, planned: int) -> None:
        say(localized(
            "placement {number} of {count}: {done} of {planned} failures",
            number=number, count=count, done=done,
            planned=planned,
        ))
        if not told:
            found = diagnose(application, [TriedPlacement(number, clusters[number].layout, (outcome,))], defects)
            told.extend(
                each.finding for each in found if each.finding.severity == "error" and not each.finding.accepted
            )
            if told:
                on_first(told[0])

    for number in range(1, count + 1):
        say(localized("placement {number} of {count}: starting the Pods", number=number, count=count))
        clusters[number] = (
            settle_first_placement(application, shortcuts=options.shortcuts) if number == 1
            else SettledCluster(Recipe(application, number, options.shortcuts))
        )
        application = clusters[number].recipe.application
        defects = defects_in(application, clusters[number].layout, defects)
        placements.append(try_failures(clusters[number], copier, options, partial(on_outcome, number)))
        if on_placement is not None:
            on_placement(_report(application, options, placements, defects, diagnose(application, placements, defects)))
    diagnosed = diagnose(application, placements, defects)
    findings = FixTrials(application, clusters, copier, options, say).with_fixes(diagnosed)
    return replace(_report(application, options, placements, defects, diagnosed), findings=(*findings,))


def _report(
    application: OwnApplication, options: CheckOptions, placements: Sequence[TriedPlacement],
    defects: Sequence[Defect], diagnosed: Sequence[Diagnosed],
) -> CheckReport:
    """Assembles a report whose findings have no fixes yet."""
    rows, findings = rows_of(application, placements, diagnosed), tuple(each.finding for each in diagnosed)
    inventory = inventory_of(application, placements, defects, findings, rows)
    return CheckReport(
        application.name, len(placements[0].layout.nodes), len(placements),
        sum(len(each.outcomes) for each in placements), inventory.workloads, options.quick, rows, findings,
        inventory.unchecked, (*assumptions_of(application, placements, options, findings, inventory),),
        application.files, inventory.objects, (*route_rows(application, rows, findings),),
    )
