"""The result of a check, as plain data. Its sentences are `localized`, so the page can show them in Korean."""

from collections.abc import Collection, Mapping
from dataclasses import dataclass
from typing import Literal, NamedTuple

from orrery.check.causes import NOT_CHECKED, SEVERITIES, gate_of
from orrery.check.input.places import CoverageEntry, FilePlace, UncheckedPart
from orrery.check.phrases import duration_text, short_name
from orrery.check.settled_cluster import ClusterChange
from orrery.kernel import SECOND, localized, localized_as
from orrery.records.checks import MOST_SKIPPED_S, EffectState, Severity
from orrery.run.trials.failures import FailureKind, TrialFailure
from orrery.run.trials.outcome import OutageStretch

BaselineStatus = Literal["new", "worse", "known"]

JSON_FORMAT = "check/1"
EXIT_PASSED, EXIT_FAILED, EXIT_NOTHING_CHECKED = 0, 1, 2
_BUT_FOR_OTHERS = localized("the remaining outages have other causes")
_LEAD_S = 45  # before an outage: more than a grace period, and less than the wait for a new machine


class OutageEffect(NamedTuple):
    """What a failure does to a Service or a workload. In the states "needs" and "unknown", it depends on the Service
    `because`, which is down or was not checked. "stand-in" means that nothing happens, but only a stand-in was tried,
    here or behind `because`. "stuck" means that a drain, rollout or recovery never finishes, and "ends" means that it
    does. `span_ns` is the longest duration, or None if there is no end. `times` counts the outages during one
    failure."""

    state: EffectState = "ok"
    span_ns: int | None = 0
    times: int = 1
    because: str = ""

    @property
    def label(self) -> str:
        """Returns the first half of the description, such as "down"."""
        because = short_name(self.because)
        if self.state in ("needs", "unknown", "stand-in") and self.because:
            return localized("needs {name}", name=because)
        if self.span_ns is None and self.state in ("down", "partly"):
            lasting = localized("stays down"), localized("stays partly down")
            return lasting[self.state == "partly"]
        return {
            "ok": localized("ok"), "not-tried": localized("not tried"),
            "partly": localized("partly"), "ends": localized("ends in"),
            "stuck": localized("never"), "down": localized_as("report of a check", "down"),
            "stand-in": localized("stand-in"),
        }[self.state]

    @property
    def length(self) -> str:
        """Returns the second half of the description, such as "6 min"."""
        if self.state in ("ok", "not-tried"):
            return ""
        if self.state in ("stuck", "unknown", "stand-in"):
            return localized("ends") if self.state == "stuck" else localized("(not checked)")
        if self.span_ns is None:
            return localized("(stays down)") if self.state == "needs" else ""
        span = duration_text(self.span_ns)
        return localized("{span} ×{times}", span=span, times=self.times) if self.times > 1 else span

    @property
    def text(self) -> str:
        """Returns the whole description."""
        return localized("{label} {length}", label=self.label, length=self.length) if self.length else self.label


class Occasion(NamedTuple):
    """One failure in one placement."""

    failure: TrialFailure
    placement: int


def skipped_s(failure: TrialFailure, stretch: OutageStretch | None) -> int:
    """Returns how many seconds playback can skip, since an upgrade may replace many nodes before an outage begins."""
    if stretch is None or failure.kind != "upgrade":
        return 0
    return min(MOST_SKIPPED_S, max(0, stretch.from_ns // SECOND - _LEAD_S))


class GridCell(NamedTuple):
    """The worst effect that one kind of failure has on a Service. `finding` is the number of the finding that explains
    it, or 0 if no manifest could prevent it."""

    effect: OutageEffect = OutageEffect()
    occasion: Occasion | None = None
    finding: int = 0
    skip_s: int = 0


class ServiceRow(NamedTuple):
    """A row of the grid. `service` is "namespace/name" for a Service, and "namespace/Kind/name" for an Ingress or
    route. If it was not checked, `problem` says why and there are no cells."""

    service: str
    cells: dict[FailureKind, GridCell]
    problem: str = ""


class TimedLine(NamedTuple):
    """One step in the story of an outage, with its time since the failure began."""

    at_ns: int | None
    text: str


class SuggestedFix(NamedTuple):
    """A change that should remove a finding. `change` is applied to the simulated cluster, and `patches` make the same
    change to the input. `diff` shows the patches as lines that begin with "+", "-" or a space."""

    title: str
    change: ClusterChange
    patches: tuple[dict[str, object], ...] = ()
    diff: tuple[str, ...] = ()
    is_for_all: bool = False  # it affects other workloads too


class TriedFix(NamedTuple):
    """A fix, with the effect of one kind of failure before and after it. `with_others` means that other workloads were
    fixed in the same trial. `leaves_others` means that equally long outages with other causes remain, which `after`
    does not include."""

    fix: SuggestedFix
    kind: FailureKind
    before: OutageEffect
    after: OutageEffect
    with_others: bool
    leaves_others: bool = False

    @property
    def after_text(self) -> str:
        """Returns a description of the effect with the fix applied."""
        return _BUT_FOR_OTHERS if self.leaves_others else self.after.text


@dataclass(frozen=True, slots=True)
class CheckFinding:
    """One problem in the input. `subject` is the object to change, as "namespace/Kind/name". If an object can have
    several findings with one cause, `aspect` tells them apart by a field path, port or client. `occasion` is the worst
    failure, which `story` describes, or None if no failure was needed. `no_fix` explains why there is no fix, and
    `accepted` is the reason given in the Check document."""

    number: int
    cause: str
    severity: Severity
    subject: str
    sentence: str
    place: FilePlace
    services: tuple[str, ...] = ()
    dependents: tuple[str, ...] = ()
    kinds: tuple[FailureKind, ...] = ()
    effect: OutageEffect = OutageEffect()
    occasion: Occasion | None = None
    story: tuple[TimedLine, ...] = ()
    skip_s: int = 0
    fix: TriedFix | None = None
    no_fix: str = ""
    accepted: str = ""
    path: str = ""  # of the field that `place` points at
    aspect: str = ""
    routes: tuple[str, ...] = ()  # that a simulated outage affects


class BaselineComparison(NamedTuple):
    """How a report differs from its baseline. `statuses` is keyed by finding number. `resolved` counts the findings
    that are gone, or is None if this check tried too little to tell. `is_less_thorough` means that the baseline was
    made with fewer failures or placements."""

    statuses: Mapping[int, BaselineStatus]
    known_parts: frozenset[UncheckedPart]
    resolved: int | None
    is_less_thorough: bool


@dataclass(frozen=True, slots=True)
class CheckReport:
    """Everything that a check found. `failures` counts the failures tried in all placements, and `workloads` counts the
    workloads that were checked. `files` and `objects` account for the whole input."""

    name: str
    nodes: int
    placements: int
    failures: int
    workloads: int
    is_sampled: bool
    rows: tuple[ServiceRow, ...]
    findings: tuple[CheckFinding, ...]
    unchecked: tuple[UncheckedPart, ...]
    assumptions: tuple[str, ...]
    files: tuple[CoverageEntry, ...] = ()
    objects: tuple[CoverageEntry, ...] = ()
    routes: tuple[ServiceRow, ...] = ()
    baseline: BaselineComparison | None = None

    def status_of(self, entry: CheckFinding | UncheckedPart) -> BaselineStatus | None:
        """Returns how a finding or an unchecked part compares with the baseline, or None if there is no baseline."""
        if self.baseline is None:
            return None
        if isinstance(entry, CheckFinding):
            return self.baseline.statuses[entry.number]
        return "known" if entry in self.baseline.known_parts else "new"

    def counting(self, fail_on: Collection[str]) -> list[CheckFinding]:
        """Returns the findings that fail the check. `fail_on` lists causes and a minimum severity."""
        gate = gate_of(fail_on)
        least = max((SEVERITIES.index(each) for each in SEVERITIES if each in gate), default=-1)
        return [
            each for each in self.findings
            if not each.accepted and self.status_of(each) != "known"
            and (SEVERITIES.index(each.severity) <= least or each.cause in gate)
        ]

    def counting_parts(self, fail_on: Collection[str]) -> list[UncheckedPart]:
        """Returns the unchecked parts that fail the check."""
        parts = self.unchecked if NOT_CHECKED in gate_of(fail_on) else ()
        return [each for each in parts if not each.accepted and self.status_of(each) != "known"]

    def fails(self, fail_on: Collection[str]) -> bool:
        """Returns whether any finding or unchecked part fails the check."""
        return bool(self.counting(fail_on) or self.counting_parts(fail_on))

    def exit_code(self, fail_on: Collection[str]) -> int:
        """Returns the command's exit code. A finding that counts fails the check even if no workload was checked."""
        if not self.workloads and not self.counting(fail_on):
            return EXIT_NOTHING_CHECKED
        return EXIT_FAILED if self.fails(fail_on) else EXIT_PASSED
