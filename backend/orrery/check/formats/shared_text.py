"""The parts of a report that all formats show in the same words."""

import re
from collections.abc import Callable, Collection, Iterator
from typing import NamedTuple

from orrery.check.causes import SEVERITIES
from orrery.check.formats.coverage import coverage_phrases, part_names
from orrery.check.input.places import UncheckedPart
from orrery.check.phrases import KIND_TITLES
from orrery.check.report import CheckFinding, CheckReport, Occasion, TriedFix
from orrery.kernel import SECOND

_CONTROL = re.compile(r"[\x00-\x09\x0b-\x1f\x7f-\x9f\ud800-\udfff\ufffe\uffff]")


class ReportContext(NamedTuple):
    """What the formats need to know about the command line. `command_for` returns the command that plays a failure on
    the page, skipping the given number of seconds. `saving` is the command that prints a baseline."""

    fail_on: Collection[str]
    command_for: Callable[[Occasion, int], str]
    saving: str = "orrery check PATH -o json"


def printable(text: str) -> str:
    """Replaces control characters, so that names from the input cannot control a terminal or break a document."""
    return _CONTROL.sub("?", text)


def counted(count: int, noun: str) -> str:
    """Returns the count followed by the noun in the singular or plural."""
    return f"{count} {noun}{'' if count == 1 else 's'}"


def headline(report: CheckReport) -> str:
    """Returns the report's first line, which counts the findings, files and objects."""
    return "; ".join((f"{report.name}: {_verdict(report)}", *coverage_phrases(report)))


def _verdict(report: CheckReport) -> str:
    """Returns a phrase such as "1 new error in 32 simulated failures (2 known)"."""
    unaccepted = [each for each in report.findings if not each.accepted]
    fresh = [each for each in unaccepted if report.status_of(each) != "known"]
    has_worse = any(report.status_of(each) == "worse" for each in fresh)
    new = "new or worse " if has_worse else "new " if report.baseline else ""
    parts = [
        counted(count, new + severity) for severity in SEVERITIES
        if (count := sum(each.severity == severity for each in fresh))
    ]
    found = " and ".join(filter(None, (", ".join(parts[:-1]), *parts[-1:])))
    if report.workloads:
        tried = f"{'a sample of ' * report.is_sampled}{counted(report.failures, 'simulated failure')}"
        verdict = f"{found or f'no {new}findings'} in {tried}"
    else:
        verdict = f"{found}, and no workload could be checked" if found else "no workload could be checked"
    others = {
        "known": len(unaccepted) - len(fresh), "accepted": len(report.findings) - len(unaccepted),
        "resolved": report.baseline.resolved if report.baseline else 0,
    }
    aside = ", ".join(f"{count} {word}" for word, count in others.items() if count)
    verdict = f"{verdict} ({aside})" if aside else verdict
    new_parts = sum(report.status_of(each) == "new" and not each.accepted for each in report.unchecked)
    return f"{verdict}, with {counted(new_parts, 'new item')} under Not checked" if new_parts else verdict


def baseline_caveat(report: CheckReport) -> str:
    """Returns a warning if the baseline was made with fewer failures than this check, and otherwise an empty string."""
    if report.baseline is None or not report.baseline.is_less_thorough:
        return ""
    return (
        "the baseline was saved with --quick or fewer placements, so problems that it missed count as new; save it "
        "again with the options of this check."
    )


def nothing_checked(report: CheckReport) -> str:
    """Returns one sentence that says why no workload was checked, preferring a reason that comes with a command."""
    parts = [each for each in report.unchecked if each.about != "failure"]
    if not parts:
        return f"{report.name} has no running workload to check; include the manifests of your workloads."
    first = min(parts, key=lambda each: (not each.command, bool(each.aspect)))
    return f"no workload could be checked: {part_names([first])[first]}: {reason_and_command(first)}"


def reason_and_command(part: UncheckedPart) -> str:
    """Returns the reason why a part was not checked, followed by the command that would check it."""
    return " ".join(part.reason.split()).rstrip(".") + (f"; run: {part.command}" if part.command else ".")


def with_aspect(subject: str, aspect: str) -> str:
    """Returns a name that tells apart several entries about the same subject."""
    return f"{subject} ({aspect})" if aspect else subject


def story_lines(finding: CheckFinding) -> Iterator[str]:
    """Yields the steps of a finding's story, each with its time."""
    for at_ns, text in finding.story:
        seconds = (at_ns or 0) // SECOND
        yield f"{'then' if at_ns is None else f'{seconds // 60}:{seconds % 60:02d}':>5}  {text}"


def fix_line(tried: TriedFix) -> str:
    """Returns the title of a fix and the result of trying it."""
    how = f"{KIND_TITLES[tried.kind]}{', with other fixes' * tried.with_others}"
    return f"{tried.fix.title}. Tried ({how}). Before: {tried.before.text}. After: {tried.after_text}."


def details(finding: CheckFinding, context: ReportContext) -> str:
    """Returns a finding's story, fix and playback command as plain text."""
    lines = [*story_lines(finding)]
    lines += [f"Fix: {fix_line(finding.fix)}", *finding.fix.fix.diff] if finding.fix else filter(None, [finding.no_fix])
    if finding.occasion is not None:
        lines.append(f"Watch it: {context.command_for(finding.occasion, finding.skip_s)}")
    return "\n".join(lines)
