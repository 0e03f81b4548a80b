"""The whole check: settle each placement, try its failures, find the causes, try the fixes."""

from collections.abc import Callable, Sequence
from dataclasses import replace
from functools import partial

from orrery.check.assumptions import assumptions_of, unchecked_in
from orrery.check.findings.collecting import Diagnosed, diagnose
from orrery.check.findings.fix_trials import FixTrials
from orrery.check.grid import rows_of
from orrery.check.input.application import OwnApplication
from orrery.check.input.pod_specs import repositories_in
from orrery.check.plan import CheckOptions
from orrery.check.report import CheckFinding, CheckReport
from orrery.check.trying import Copier, Recipe, SettledCluster, TriedPlacement, try_failures
from orrery.check.wording import few
from orrery.kernel import localized
from orrery.run.trials.outcome import FailureOutcome


def first_placement(application: OwnApplication, *, shortcuts: bool = True) -> SettledCluster:
    """A program that does not start with placeholders is not the input's fault: the application gets a stand-in for
    it."""
    settled = SettledCluster(Recipe(application, 1, shortcuts))
    plain = dict(application.config.images.assumed.plain)
    failing = {
        each.name: images for key, each in settled.layout.workloads.items()
        if each.problem and key in application.altered and key not in application.unchecked and each.nodes
        and all(each.nodes)
        and (images := [name for name in repositories_in(each.template["spec"]) if name not in plain])
    }
    if not failing:
        return settled
    application.use_stand_ins([name for images in failing.values() for name in images])
    application.assumptions.append(localized(
        "These workloads run stand-in programs, because their own programs could not start with placeholder Secrets "
        "or ConfigMaps: {names}.",
        "다음 워크로드는 Secret이나 ConfigMap의 임시 값으로는 시작되지 않아 대체 프로그램을 썼습니다: {names}",
        names=few([*failing]),
    ))
    return SettledCluster(Recipe(application, 1, shortcuts))


def placed(application: OwnApplication, placement: int) -> SettledCluster:
    """As a check has it in that placement."""
    first = first_placement(application)
    return first if placement == 1 else SettledCluster(Recipe(application, placement))


def check(
    application: OwnApplication, options: CheckOptions, copier: Copier, *,
    say: Callable[[str], object] = lambda text: None, on_first: Callable[[CheckFinding], object] = lambda finding: None,
    on_placement: Callable[[CheckReport], object] | None = None,
) -> CheckReport:
    """`say` gets lines of progress, `on_first` the first error as soon as it is found, and `on_placement` the report so
    far. Raises BootFailure, CopyLost."""
    count = 1 if application.has_own_placement or options.quick else options.placements
    clusters: dict[int, SettledCluster] = {}
    placements: list[TriedPlacement] = []
    told: list[CheckFinding] = []

    def on_outcome(number: int, outcome: FailureOutcome, done: int, planned: int) -> None:
        say(localized(
            "placement {number} of {count}: {done} of {planned} failures",
            "배치 {number}/{count}: 장애 {planned}개 중 {done}개", number=number, count=count, done=done,
            planned=planned,
        ))
        if not told:
            found = diagnose(application, [TriedPlacement(number, clusters[number].layout, (outcome,))])
            told.extend(
                each.finding for each in found if each.finding.severity == "error" and not each.finding.accepted
            )
            if told:
                on_first(told[0])

    for number in range(1, count + 1):
        say(localized(
            "placement {number} of {count}: starting the Pods", "배치 {number}/{count}: Pod 시작 중",
            number=number, count=count,
        ))
        clusters[number] = (
            first_placement(application, shortcuts=options.shortcuts) if number == 1
            else SettledCluster(Recipe(application, number, options.shortcuts))
        )
        placements.append(try_failures(clusters[number], copier, options, partial(on_outcome, number)))
        if on_placement is not None:
            on_placement(_report(application, options, placements, diagnose(application, placements)))
    diagnosed = diagnose(application, placements)
    findings = FixTrials(application, clusters, copier, options, say).with_fixes(diagnosed)
    return replace(_report(application, options, placements, diagnosed), findings=(*findings,))


def _report(
    application: OwnApplication, options: CheckOptions, placements: Sequence[TriedPlacement],
    diagnosed: Sequence[Diagnosed],
) -> CheckReport:
    """Without fixes."""
    unchecked, layout = unchecked_in(application, placements), placements[0].layout
    left_out = dict.fromkeys(each.subject for each in unchecked)
    return CheckReport(
        application.name, len(layout.nodes), len(placements), sum(len(each.outcomes) for each in placements),
        sum(key not in left_out and each.wanted > 0 for key, each in layout.workloads.items()), options.quick,
        rows_of(placements, diagnosed), tuple(each.finding for each in diagnosed), unchecked,
        (*assumptions_of(application, placements, options, diagnosed),),
    )
