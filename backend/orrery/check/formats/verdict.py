"""The verdict of a check: what fails it, and how to let that pass."""

import json
from collections.abc import Collection, Iterator

from orrery.check.causes import NOT_CHECKED, SEVERITIES, UNKNOWN_FIELD
from orrery.check.input.places import UncheckedPart
from orrery.check.report import EXIT_PASSED, CheckFinding, CheckReport
from orrery.kernel import localized

_SEVERITY_COUNTS = {
    "error": (localized("1 error"), localized("{count} errors", count=0)),
    "warning": (localized("1 warning"), localized("{count} warnings", count=0)),
    "note": (localized("1 note"), localized("{count} notes", count=0)),
}
_COUNTS = _SEVERITY_COUNTS | {
    "input": (
        localized("1 unread input"),
        localized("{count} unread inputs", count=0),
    ),
    "field": (
        localized("1 field to review"),
        localized("{count} fields to review", count=0),
    ),
    "failure": (
        localized("1 untested failure"),
        localized("{count} untested failures", count=0),
    ),
}
_ALWAYS_COUNTED = ("error", "input", "field")


def _failing(report: CheckReport, fail_on: Collection[str]) -> dict[str, list[CheckFinding | UncheckedPart]]:
    """Groups what fails the check by the keys of `_COUNTS`."""
    groups: dict[str, list[CheckFinding | UncheckedPart]] = {name: [] for name in _COUNTS}
    for finding in report.counting(fail_on):
        is_field = finding.cause == UNKNOWN_FIELD and finding.severity != SEVERITIES[0]
        groups["field" if is_field else finding.severity].append(finding)
    for part in report.counting_parts(fail_on):
        is_field = part.aspect not in ("", part.place.file)  # a replaced definition has its file as its aspect
        groups["failure" if part.about == "failure" else "field" if is_field else "input"].append(part)
    return groups


def verdict(report: CheckReport, fail_on: Collection[str]) -> str:
    """Returns a sentence that says whether the check has passed, and counts what fails it."""
    if report.exit_code(fail_on) == EXIT_PASSED:
        return localized("The check passed.")
    if not report.fails(fail_on):
        return localized("The check failed: no workload could be checked.")
    counts = [
        _COUNTS[name][0] if len(group) == 1 else _COUNTS[name][1].filled({"count": len(group)})
        for name, group in _failing(report, fail_on).items() if group or name in _ALWAYS_COUNTED
    ]
    return localized("The check failed: {counts}.", counts=counts)


def last_line(report: CheckReport, fail_on: Collection[str], saving: str) -> str:
    """Returns the verdict and the ways to pass. `saving` is the command that prints a baseline."""
    if not report.fails(fail_on) or not report.workloads:
        return verdict(report, fail_on)
    return (
        f"{verdict(report, fail_on)} To accept them, list them under \"accept\" in a Check document and add that file "
        f"to the input. Or save a baseline with \"{saving} > baseline.json\", and pass it with --baseline."
    )


def accepting_document(report: CheckReport, fail_on: Collection[str], most: int) -> Iterator[str]:
    """Yields the lines of a Check document that accepts what fails the check, with up to `most` entries of each
    group."""
    groups = _failing(report, fail_on).values()
    if not report.workloads or not any(groups):
        return
    yield from ("apiVersion: orrery.dev/v1", "kind: Check", "accept:")
    for group in groups:
        for entry in group[:most]:
            cause = entry.cause if isinstance(entry, CheckFinding) else NOT_CHECKED
            aspect = f", aspect: {json.dumps(entry.aspect, ensure_ascii=False)}" if entry.aspect else ""
            name = json.dumps(entry.subject, ensure_ascii=False)
            yield f"  - {{name: {name}, cause: {cause}{aspect}, reason: reviewed}}"
        if len(group) > most:
            yield f"  # {len(group) - most} more; -o json has their subjects and aspects"
