"""A report as JSON. Existing fields keep their meaning, and new ones may be added."""

import json
from collections.abc import Sequence

from orrery.check.formats.coverage import coverage_counts, statuses_of
from orrery.check.formats.shared_text import ReportContext
from orrery.check.formats.verdict import verdict
from orrery.check.input.places import CoverageEntry
from orrery.check.report import (
    EXIT_PASSED,
    JSON_FORMAT,
    CheckFinding,
    CheckReport,
    GridCell,
    Occasion,
    OutageEffect,
    ServiceRow,
)
from orrery.kernel import SECOND


def as_json(report: CheckReport, context: ReportContext) -> str:
    """Returns the whole report as JSON, with every entry that the table only summarizes."""
    counting = {each.number for each in report.counting(context.fail_on)}
    counting_parts = {*report.counting_parts(context.fail_on)}
    return json.dumps({
        "format": JSON_FORMAT, "input": report.name, "passed": report.exit_code(context.fail_on) == EXIT_PASSED,
        "verdict": verdict(report, context.fail_on), "nodes": report.nodes,
        "placements": report.placements, "failures": report.failures,
        "workloads": report.workloads, "sampled": report.is_sampled, "coverage": coverage_counts(report),
        "baseline": report.baseline and {"resolved": report.baseline.resolved},
        "findings": [
            _finding(each, context) | {"counts": each.number in counting, "baseline": report.status_of(each)}
            for each in report.findings
        ],
        "services": [{"service": row.service, **_row(row)} for row in report.rows],
        "routes": [{"route": row.service, **_row(row)} for row in report.routes],
        "notChecked": [
            {"subject": each.subject, "aspect": each.aspect, "about": each.about, "reason": each.reason,
             **each.place._asdict(), "command": each.command or None, "counts": each in counting_parts,
             "baseline": report.status_of(each), "accepted": each.accepted or None}
            for each in report.unchecked
        ],
        "assumptions": report.assumptions,
        "files": _entries(report.files, report), "objects": _entries(report.objects, report),
    }, indent=2)


def _entries(entries: Sequence[CoverageEntry], report: CheckReport) -> list[dict[str, object]]:
    """Lists files or objects, each with its status, reason and place."""
    return [
        {"subject": each.subject, "status": status, "reason": each.reason or None, **each.place._asdict()}
        for each, status in zip(entries, statuses_of(entries, report), strict=True)
    ]


def _row(row: ServiceRow) -> dict[str, object]:
    """Returns the JSON fields of a row of the grid."""
    return {"notChecked": row.problem or None, "failures": {kind: _cell(cell) for kind, cell in row.cells.items()}}


def _seconds(span_ns: int | None) -> float | None:
    """Converts a duration to seconds with one decimal place. None means that it never ends."""
    return None if span_ns is None else round(span_ns / SECOND, 1)


def _effect(effect: OutageEffect) -> dict[str, object]:
    """Returns the JSON fields of an effect."""
    return {
        "state": effect.state, "seconds": _seconds(effect.span_ns), "times": effect.times,
        "because": effect.because or None,
    }


def _occasion(occasion: Occasion | None) -> dict[str, object]:
    """Returns the JSON fields that identify a failure and its placement."""
    return {"failure": occasion and occasion.failure.id, "placement": occasion and occasion.placement}


def _cell(cell: GridCell) -> dict[str, object]:
    """Returns the JSON fields of a cell of the grid."""
    return _effect(cell.effect) | _occasion(cell.occasion) | {"finding": cell.finding or None}


def _finding(finding: CheckFinding, context: ReportContext) -> dict[str, object]:
    """Returns the JSON fields of a finding, including its fix and its playback command."""
    tried = finding.fix
    return {
        "number": finding.number, "cause": finding.cause, "severity": finding.severity, "subject": finding.subject,
        "aspect": finding.aspect, "sentence": finding.sentence, **finding.place._asdict(), "services": finding.services,
        "dependents": finding.dependents, "routes": finding.routes,
        "kinds": finding.kinds, "effect": _effect(finding.effect),
        **_occasion(finding.occasion),
        "command": finding.occasion and context.command_for(finding.occasion, finding.skip_s),
        "story": [{"seconds": _seconds(at_ns), "text": text} for at_ns, text in finding.story],
        "fix": tried and {
            "title": tried.fix.title, "patches": tried.fix.patches, "diff": tried.fix.diff,
            "nodesLike": tried.fix.change.nodes_like, "triedIn": tried.kind, "before": _effect(tried.before),
            "after": _effect(tried.after), "withOtherFixes": tried.with_others,
            "otherCausesRemain": tried.leaves_others,
        },
        "noFix": finding.no_fix or None, "accepted": finding.accepted or None,
    }
