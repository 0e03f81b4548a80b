"""A report for a terminal: the grid, the findings by cause, what was not checked, and what was assumed."""

import textwrap
from collections.abc import Callable, Iterator, Sequence
from itertools import groupby

from orrery.check.causes import CAUSES
from orrery.check.formats.coverage import irrelevant_phrases, object_names, part_names, part_place
from orrery.check.formats.shared_text import (
    ReportContext,
    counted,
    fix_line,
    headline,
    printable,
    story_lines,
    with_aspect,
)
from orrery.check.formats.verdict import accepting_document, last_line
from orrery.check.input.places import UncheckedPart
from orrery.check.phrases import KIND_TITLES, NAMED, few, short_name
from orrery.check.report import BaselineStatus, CheckFinding, CheckReport, GridCell, ServiceRow

LONGEST_GRID = 60  # rows; a longer grid shows only the rows that have a finding
MOST_ACCEPTED = 10  # entries of each kind in the suggested Check document
_COLOURS = {
    "down": "red", "needs": "red", "stuck": "magenta", "partly": "yellow", "unknown": "yellow", "ok": "green",
    "stand-in": "yellow", "error": "red", "warning": "yellow", "+": "green", "-": "red",
}
_BADGES = {"new": "NEW", "worse": "WORSE THAN THE BASELINE"}
Paint = Callable[[str, str], str]  # styles a text with a colour or "bold"
Wrap = Callable[[str, str], list[str]]  # breaks a text into lines, indented under a prefix


def table_lines(report: CheckReport, context: ReportContext, width: int, paint: Paint) -> Iterator[str]:
    """Yields the lines of the report, leaving out empty sections."""
    def wrapped(text: str, prefix: str) -> list[str]:
        return textwrap.wrap(
            printable(text), width, initial_indent=prefix, subsequent_indent=" " * len(prefix),
            break_long_words=False, break_on_hyphens=False,
        )

    def section(title: str, lines: Sequence[str]) -> Sequence[str]:
        return ("", paint(title, "bold"), *lines) if lines else ()

    def bullets(texts: Sequence[str]) -> list[str]:
        return [line for text in texts for line in wrapped(text, "  - ")]

    summary = paint(printable(headline(report)), "bold")
    yield summary
    if report.workloads:
        placements = f", {report.placements} placements; the worst is shown" if report.placements > 1 else ""
        yield f"{counted(report.workloads, 'workload')} on {counted(report.nodes, 'node')}{placements}."
    if rows := (*report.rows, *report.routes):
        yield from ("", *_grid(rows, paint))
    fresh = (each for each in report.findings if report.status_of(each) != "known")
    for cause, group in groupby(fresh, key=lambda each: each.cause):
        yield from ("", paint(f"{CAUSES[cause].title} ({cause})", "bold"))
        first_with_patch: dict[str, int] = {}
        for finding in group:
            patch_at = first_with_patch.setdefault(_patch_pattern(finding), finding.number)
            yield from ("", _heading(finding, report.status_of(finding), paint))
            yield from _finding(finding, context, patch_at, wrapped, paint)
    yield from section("Known from the baseline", [*_known(report)])
    yield from section("Not checked", [*_unchecked(report, wrapped)])
    yield from section("Irrelevant to availability", bullets(irrelevant_phrases(report)))
    yield from section("Assumed", bullets(report.assumptions))
    accepting = map(printable, accepting_document(report, context.fail_on, MOST_ACCEPTED))
    yield from section("A Check document that accepts what fails this check", [f"  {each}" for each in accepting])
    if report.workloads or report.findings:
        yield from ("", summary)
    yield printable(last_line(report, context.fail_on, context.saving))


def _known(report: CheckReport) -> Iterator[str]:
    """Yields one line for each finding that the baseline already has."""
    names = object_names(each.subject for each in report.findings)
    for each in report.findings:
        if report.status_of(each) == "known":
            name = with_aspect(names[each.subject], each.aspect)
            yield printable(f"  #{each.number} {_severity(each)}  {each.cause}  {name}  {each.place}")


def _unchecked(report: CheckReport, wrapped: Wrap) -> Iterator[str]:
    """Yields the unchecked parts, grouped by reason. Commands are never wrapped, so that they can be copied."""
    names = part_names(report.unchecked)
    groups: dict[tuple[bool, str], list[UncheckedPart]] = {}
    for part in sorted(report.unchecked, key=lambda each: report.status_of(each) == "known"):
        groups.setdefault((report.status_of(part) == "new" and not part.accepted, part.reason), []).append(part)
    is_shortened = False
    for (is_new, reason), parts in groups.items():
        subjects = [*dict.fromkeys(
            f"{names[each]} ({place})" if (place := part_place(each)) else names[each] for each in parts
        )]
        is_shortened |= len(subjects) > NAMED + 1
        yield from wrapped(f"{'NEW ' * is_new}{few(subjects)}: {reason.rstrip('.')}.", "  - ")
        yield from dict.fromkeys(f"      {printable(each.command)}" for each in parts if each.command)
    if is_shortened:
        yield "  Use -o json for the full list."


def _grid(rows: Sequence[ServiceRow], paint: Paint) -> Iterator[str]:
    """Yields the grid of Services and failures. A cell has no finding number if no manifest can prevent its effect."""
    def text(cell: GridCell) -> str:
        return printable(cell.effect.text) + (f" #{cell.finding}" if cell.finding else "")

    all_names = object_names(row.service for row in rows)
    shown = [row for row in rows if len(rows) <= LONGEST_GRID or any(cell.finding for cell in row.cells.values())]
    names = [printable(all_names[row.service]) for row in shown]
    first = max(map(len, ("Service", *names)))
    widths = {
        kind: max(map(len, (title, *(text(row.cells[kind]) for row in shown if row.cells))))
        for kind, title in KIND_TITLES.items()
    }
    yield "  ".join(
        ("Service".ljust(first), *(title.ljust(widths[kind]) for kind, title in KIND_TITLES.items()))
    ).rstrip()
    for name, row in zip(names, shown, strict=True):
        cells = [
            paint(text(cell), _COLOURS.get(cell.effect.state, "")) + " " * (widths[kind] - len(text(cell)))
            for kind, cell in row.cells.items()
        ]
        yield "  ".join((name.ljust(first), *(cells or ["not checked (see below)"]))).rstrip()
    if len(shown) < len(rows):
        yield f"{counted(len(rows) - len(shown), 'more Service')} without a finding; -o json lists them all."
    if any(cell.effect.state == "partly" and not cell.finding for row in shown for cell in row.cells.values()):
        yield (
            "Cells without # are not findings: a dead node keeps getting requests until it is NotReady, whatever the "
            "manifest."
        )


def _severity(finding: CheckFinding) -> str:
    """Returns a finding's severity, or "accepted"."""
    return "accepted" if finding.accepted else finding.severity


def _heading(finding: CheckFinding, status: BaselineStatus | None, paint: Paint) -> str:
    """Returns a finding's first line, with its number, severity, place and baseline status."""
    severity = _severity(finding)
    badge = f"  {paint(_BADGES[status], 'bold')}" if status and not finding.accepted else ""
    return f"  #{finding.number} {paint(severity, _COLOURS.get(severity, ''))}  {printable(str(finding.place))}{badge}"


def _patch_pattern(finding: CheckFinding) -> str:
    """Returns the changed lines of a finding's patch without the object's name, so that similar patches are equal."""
    diff = finding.fix.fix.diff if finding.fix and not finding.accepted else ()
    return "\n".join(line for line in diff if line[0] != " ").replace(short_name(finding.subject), "")


def _finding(
    finding: CheckFinding, context: ReportContext, patch_at: int, wrapped: Wrap, paint: Paint
) -> Iterator[str]:
    """Yields the details of a finding. `patch_at` is the number of the first finding with a similar patch."""
    yield from wrapped(finding.sentence, "    ")
    if finding.accepted:
        yield from wrapped(f"Accepted: {finding.accepted}", "    ")
        return
    for line in story_lines(finding):
        yield from wrapped(line[7:], f"    {line[:7]}")
    if finding.fix is None:
        yield from wrapped(finding.no_fix, "    ")
    else:
        fix = finding.fix.fix
        like = f" The patch is similar to the one for #{patch_at}." if patch_at != finding.number and fix.diff else ""
        yield from wrapped(f"Fix: {fix_line(finding.fix)}{like}", "    ")
        yield from (f"      {paint(printable(line), _COLOURS.get(line[0], ''))}" for line in fix.diff if not like)
    if finding.occasion is not None:
        yield f"    Watch it: {printable(context.command_for(finding.occasion, finding.skip_s))}"
