"""A report as records for the page."""

import yaml

from orrery.check.causes import CAUSES, DEFAULT_GATE
from orrery.check.formats.coverage import coverage_phrases, irrelevant_phrases, part_names, part_place
from orrery.check.formats.verdict import verdict
from orrery.check.input.applied_fixes import PATCHES_BEGIN
from orrery.check.phrases import KIND_TITLES, failure_text
from orrery.check.report import EXIT_PASSED, CheckFinding, CheckReport, GridCell, OutageEffect, TriedFix
from orrery.records.checks import (
    CheckCellView,
    CheckFixView,
    CheckReportView,
    CheckRowView,
    EffectView,
    FailureToWatch,
    FindingStepView,
    FindingView,
    FixToApply,
    UncheckedView,
)
from orrery.records.texts import localize


def as_view(report: CheckReport, *, is_final: bool) -> CheckReportView:
    """Returns the report in both languages. Ingresses and routes follow the Services in the grid."""
    rows = (
        CheckRowView(service=row.service, problem=localize(row.problem), cells=tuple(
            CheckCellView(effect=_effect(cell.effect), watch=_watch(cell), finding=cell.finding)
            for cell in row.cells.values()
        )) for row in (*report.rows, *report.routes)
    )
    unchecked = (
        UncheckedView(subject=localize(name), reason=localize(part.reason), place=part_place(part),
                      command=part.command)
        for part, name in part_names(report.unchecked).items()
    )
    return CheckReportView(
        is_final=is_final, nodes=report.nodes, placements=report.placements, failures=report.failures,
        workloads=report.workloads, kinds=(*map(localize, KIND_TITLES.values()),), rows=(*rows,),
        findings=(*map(_finding, report.findings),), unchecked=(*unchecked,),
        assumptions=(*map(localize, report.assumptions),), coverage=(*map(localize, coverage_phrases(report)),),
        irrelevant=(*map(localize, irrelevant_phrases(report)),),
        has_passed=report.exit_code(DEFAULT_GATE) == EXIT_PASSED, verdict=localize(verdict(report, DEFAULT_GATE)),
    )


def _effect(effect: OutageEffect) -> EffectView:
    """Converts an effect for the page, in both languages."""
    label, length = localize(effect.label), localize(effect.length)
    return EffectView(state=effect.state, label=label, length=length, span_ns=effect.span_ns)


def _watch(part: GridCell | CheckFinding) -> FailureToWatch | None:
    """Returns the failure that the page can play for a cell or finding, if it has one."""
    if (occasion := part.occasion) is None:
        return None
    title = localize(failure_text(occasion.failure))
    return FailureToWatch(failure=occasion.failure.id, placement=occasion.placement, title=title, skip_s=part.skip_s)


def _fix(tried: TriedFix) -> CheckFixView:
    """Converts a fix for the page, with its diff, its patches and its result."""
    fix = tried.fix
    running = tuple({**each} for each in fix.change.patches)
    after = _effect(tried.after)
    after = after.model_copy(update={"label": localize(tried.after_text)}) if tried.leaves_others else after
    text = PATCHES_BEGIN + yaml.safe_dump_all(fix.patches, sort_keys=False) if fix.patches else ""
    return CheckFixView(
        title=localize(fix.title), diff=fix.diff, text=text,
        tried_in=localize(KIND_TITLES[tried.kind]), before=_effect(tried.before), after=after,
        with_others=tried.with_others,
        apply=FixToApply(patches=fix.patches, running=running, nodes_like=fix.change.nodes_like),
    )


def _finding(finding: CheckFinding) -> FindingView:
    """Converts a finding for the page, in both languages."""
    return FindingView(
        number=finding.number, cause=finding.cause, title=localize(CAUSES[finding.cause].title),
        severity=finding.severity, subject=finding.subject, sentence=localize(finding.sentence),
        place=str(finding.place), watch=_watch(finding), fix=_fix(finding.fix) if finding.fix else None,
        story=tuple(FindingStepView(at_ns=at_ns, text=localize(text)) for at_ns, text in finding.story),
        no_fix=localize(finding.no_fix), accepted=finding.accepted, aspect=finding.aspect,
    )
