"""The records that the page uses to request a check and to show its report."""

from typing import Any, Literal

from pydantic import Field

from orrery.records.base import DisplayText, Model

EffectState = Literal["ok", "not-tried", "stand-in", "unknown", "partly", "ends", "stuck", "needs", "down"]
Severity = Literal["error", "warning", "note"]
MOST_SKIPPED_S = 3600


class DroppedFile(Model):
    """An input file. `is_found` means that it was found in a folder rather than chosen by name."""
    name: str
    text: str
    is_found: bool


class FixToApply(Model):
    """A fix to include in the next check. `patches` change or add to the input's objects, and `running` makes the same
    change in a running cluster."""
    patches: tuple[dict[str, Any], ...]
    running: tuple[dict[str, Any], ...]
    nodes_like: tuple[str, ...]


class FailureToWatch(Model):
    """A failure to play on the page. The run opens `skip_s` seconds after the failure begins."""
    failure: str
    placement: int = Field(ge=1, le=100)
    title: DisplayText
    skip_s: int = Field(default=0, ge=0, le=MOST_SKIPPED_S)


class CheckRequest(Model):
    """A request to check files, or the demo shop if `is_example` is set. With `watch`, nothing is checked, and the
    answer is a run in which that failure happens."""
    name: str
    files: tuple[DroppedFile, ...]
    is_example: bool = False
    applied: tuple[FixToApply, ...] = ()
    watch: FailureToWatch | None = None


class EffectView(Model):
    """What a failure does to a Service. `span_ns` is None if the effect never ends."""
    state: EffectState
    label: DisplayText
    length: DisplayText
    span_ns: int | None


class CheckCellView(Model):
    """A cell of the grid. `finding` is the number of the finding that explains it, or 0."""
    effect: EffectView
    watch: FailureToWatch | None
    finding: int


class CheckRowView(Model):
    """The row of a Service, Ingress or route. If it was not checked, `problem` says why and there are no cells."""
    service: str
    cells: tuple[CheckCellView, ...]
    problem: DisplayText


class CheckFixView(Model):
    """A tested fix. `tried_in` is the kind of failure that `before` and `after` describe, and `text` holds the patches
    as YAML."""
    title: DisplayText
    diff: tuple[str, ...]
    text: str
    tried_in: DisplayText
    before: EffectView
    after: EffectView
    with_others: bool
    apply: FixToApply


class FindingStepView(Model):
    """One step in the story of an outage."""
    at_ns: int | None
    text: DisplayText


class FindingView(Model):
    """A finding. Its number may change while the check runs, but its cause, subject and aspect identify it."""
    number: int
    cause: str
    title: DisplayText
    severity: Severity
    subject: str
    sentence: DisplayText
    place: str
    story: tuple[FindingStepView, ...]
    watch: FailureToWatch | None
    fix: CheckFixView | None
    no_fix: DisplayText
    accepted: str
    aspect: str = ""


class UncheckedView(Model):
    """Something that was not checked. `command` is a shell command that would check it."""
    subject: DisplayText
    reason: DisplayText
    place: str = ""
    command: str = ""


class CheckReportView(Model):
    """A report, which is provisional until `is_final` is set. `kinds` holds the column titles, `coverage` counts the
    files and objects, and `irrelevant` summarizes those that do not affect availability. `has_passed` and
    `verdict` are those of `orrery check` with its default gate."""
    type: Literal["report"] = "report"
    is_final: bool
    has_passed: bool
    verdict: DisplayText
    nodes: int
    placements: int
    failures: int
    workloads: int
    kinds: tuple[DisplayText, ...]
    rows: tuple[CheckRowView, ...]
    findings: tuple[FindingView, ...]
    unchecked: tuple[UncheckedView, ...]
    assumptions: tuple[DisplayText, ...]
    coverage: tuple[DisplayText, ...] = ()
    irrelevant: tuple[DisplayText, ...] = ()


class CheckNews(Model):
    """A line in the answer to a CheckRequest, other than a report. For the type "run", `text` is a run file."""
    type: Literal["progress", "error", "run"]
    text: DisplayText
