"""Tries fixes: applies them to a copy of the settled cluster, and repeats the failures that showed their findings.

Fixes for different workloads are tried together. One counts if its finding is gone, and its workload has no new error.
"""

from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import partial

from orrery.check.copiers import Copier
from orrery.check.defects.defect import STAYS_DOWN
from orrery.check.failure_trials import TriedPlacement, try_failures
from orrery.check.findings.finding_list import Diagnosed, symptoms_in
from orrery.check.findings.fixes import FixSearch, startup_probe_fix
from orrery.check.findings.symptoms import BRIEF_NS, Symptom, effect_of, length_ns
from orrery.check.input.application import OwnApplication
from orrery.check.plan import CheckOptions
from orrery.check.report import CheckFinding, OutageEffect, SuggestedFix, TriedFix
from orrery.check.settled_cluster import ClusterChange, SettledCluster
from orrery.kernel import localized
from orrery.run.trials.actions import key_with_kind
from orrery.run.trials.failures import FailureKind

MOST_ROUNDS = 12


@dataclass(slots=True)
class _Search:
    """The fixes left to try for one finding. `is_alone` is set if the first failed beside others, perhaps for lack of
    room."""

    diagnosed: Diagnosed
    candidates: list[SuggestedFix]
    why_none: str
    is_alone: bool = False

    @property
    def workloads(self) -> dict[str, None]:
        """Returns the workloads that the finding affects, as an ordered set."""
        return dict.fromkeys(each.workload for each in self.diagnosed.symptoms)

    def shown_in(self, placement: int) -> list[Symptom]:
        """Returns the symptoms in a placement, if the finding appears there as its sentence describes it."""
        symptoms = self.diagnosed.symptoms
        shown = [each for each in symptoms if each.occasion.placement == placement]
        return shown if shown and _manner(shown[0]) == _manner(symptoms[0]) else []


def _manner(symptom: Symptom) -> tuple[str, str]:
    """Returns the kind of failure and the kind of effect, which together determine how a symptom is worded."""
    return symptom.occasion.failure.kind, symptom.effect.state


class FixTrials:
    """Tries fixes on the settled `clusters`, which are given by placement. `say` is called with progress messages."""

    def __init__(
        self, application: OwnApplication, clusters: Mapping[int, SettledCluster], copier: Copier,
        options: CheckOptions,
        say: Callable[[str], object],
    ) -> None:
        self._application, self._clusters, self._copier, self._options = application, clusters, copier, options
        self._say = say
        self._known: dict[tuple[str, str], None] = {}

    def with_fixes(self, diagnosed: Sequence[Diagnosed]) -> list[CheckFinding]:
        """Returns the findings, each with a fix that worked or with the reason why it has none."""
        findings = {each.finding.number: each.finding for each in diagnosed}
        findings |= {each.number: each for each in self._started_by_a_fix([*findings.values()])}
        self._known = dict.fromkeys((one.cause, one.workload) for each in diagnosed for one in each.symptoms)
        searches = [self._search(each) for each in diagnosed if each.symptoms and not each.finding.accepted]
        waiting = [each for each in searches if each.candidates][: self._options.fixes]
        for number in range(1, MOST_ROUNDS + 1):
            if not waiting:
                break
            placement, chosen = self._next_round(waiting)
            for search, tried in zip(chosen, self._try(number, placement, chosen), strict=True):
                finding = search.diagnosed.finding
                if tried is not None:
                    findings[finding.number], search.candidates = replace(finding, fix=tried), []
                elif len(chosen) > 1 and self._application.has_own_nodes and len(search.candidates) == 1:
                    search.is_alone = True
                else:
                    del search.candidates[0]
            waiting = [each for each in waiting if each.candidates]
        untried = localized("No fix was tried; increase --fixes to try more.")
        for search in searches:
            if (finding := findings[search.diagnosed.finding.number]).fix is None:
                findings[finding.number] = replace(finding, no_fix=untried if search.candidates else search.why_none)
        return [*findings.values()]

    def _started_by_a_fix(self, findings: Sequence[CheckFinding]) -> Iterator[CheckFinding]:
        """Rolls out the fixes for workloads that never start, and yields the findings whose workloads then do."""
        cluster = self._clusters[1]
        fixes = [
            (each, fix) for each in findings if each.cause == "never-works" and not each.accepted and not each.aspect
            and (workload := cluster.layout.workloads.get(each.subject))
            and (fix := startup_probe_fix(self._application, workload))
        ][: self._options.fixes]
        if fixes:
            change = ClusterChange(patches=tuple(patch for _, fix in fixes for patch in fix.change.patches))
            workloads = self._copier.changed(cluster, change, lambda changed: changed.layout.workloads)
            yield from (
                replace(each, fix=TriedFix(fix, "rollout", STAYS_DOWN, OutageEffect(), len(fixes) > 1), no_fix="")
                for each, fix in fixes if not workloads[each.subject].problem
            )

    def _search(self, diagnosed: Diagnosed) -> _Search:
        """Lists the candidate fixes for a finding."""
        layout = self._clusters[diagnosed.symptoms[0].occasion.placement].layout
        search = FixSearch(self._application, layout, diagnosed.symptoms)
        return _Search(diagnosed, search.candidates(), search.why_none())

    def _next_round(self, waiting: Sequence[_Search]) -> tuple[int, list[_Search]]:
        """Chooses the placement that shows the first finding at its worst, and the fixes to try there together."""
        first = min(waiting, key=lambda each: each.is_alone)
        worst = first.diagnosed.symptoms[0]
        as_bad = [each.occasion.placement for each in first.diagnosed.symptoms if each.weight[:3] == worst.weight[:3]]
        as_bad = [number for number in as_bad if first.shown_in(number)]
        placement = max(as_bad, key=lambda number: (sum(bool(each.shown_in(number)) for each in waiting), number))
        chosen, taken = [first], first.workloads
        for each in waiting if not first.is_alone and not first.candidates[0].is_for_all else ():
            is_free = not any(key in taken for key in each.workloads) and not each.candidates[0].is_for_all
            if is_free and not each.is_alone and each.shown_in(placement):
                chosen.append(each)
                taken |= each.workloads
        return placement, chosen

    def _try(self, number: int, placement: int, chosen: Sequence[_Search]) -> list[TriedFix | None]:
        """Applies the first candidate of each search to one copy, repeats the failures, and judges each fix."""
        parts = zip(*(each.candidates[0].change for each in chosen), strict=True)
        change = ClusterChange(*(sum(part, ()) for part in parts))
        kinds = dict.fromkeys(kind for each in chosen for kind in _kinds_for(each, placement))
        only = dict.fromkeys(key for each in chosen for key in each.workloads)
        work = partial(
            try_failures, copier=self._copier, options=replace(self._options, quick=False), kinds=kinds, only=only,
            on_outcome=lambda _, done, count: self._say(localized(
                "testing fixes, round {number}: {done} of {count} failures", number=number, done=done, count=count,
            )),
        )
        self._say(localized("testing fixes, round {number}: applying {count}", number=number, count=len(chosen)))
        tried = self._copier.changed(self._clusters[placement], change, work)
        left = [*symptoms_in(self._application, tried)]
        return [self._judge(each, tried, left, with_others=len(chosen) > 1) for each in chosen]

    def _judge(
        self, search: _Search, tried: TriedPlacement, left: Sequence[Symptom], *, with_others: bool
    ) -> TriedFix | None:
        """Returns a fix with its result if it has removed the finding without causing a new error."""
        fix, before, layout = search.candidates[0], search.shown_in(tried.placement)[0], tried.layout
        was = self._clusters[tried.placement].layout.workloads
        if any(key_with_kind(each) in layout.refused for each in (*fix.change.created, *fix.change.patches)):
            return None
        if any(layout.workloads[key].problem and not was[key].problem for key in search.workloads):
            return None
        own = [each for each in left if each.workload in search.workloads]
        if any(each.cause == before.cause for each in own) or any(each.stopped for each in tried.outcomes):
            return None
        if any(each.severity == "error" and (each.cause, each.workload) not in self._known for each in own):
            return None
        kind, worst = before.occasion.failure.kind, search.diagnosed.finding.effect
        after = _effect_after(before, tried, kind)
        if _is_better(after, worst):
            return TriedFix(fix, kind, worst, after, with_others)
        if any((each.cause, each.workload) not in self._known and not _is_better(each.effect, worst) for each in own):
            return None
        return TriedFix(fix, kind, worst, OutageEffect(), with_others, leaves_others=True)


def _is_better(after: OutageEffect, before: OutageEffect) -> bool:
    """Tells whether an effect has clearly improved: it is gone, ends, is only partial, or takes half the time."""
    if before.span_ns is None or after.state == "ok":
        return True
    is_milder = (before.state, after.state) == ("down", "partly")
    return length_ns(after) <= before.span_ns + BRIEF_NS if is_milder else 2 * length_ns(after) <= before.span_ns


def _kinds_for(search: _Search, placement: int) -> list[FailureKind]:
    """Returns the kinds of failure to repeat: those that showed the finding, and those that its fix could spoil."""
    symptoms = search.shown_in(placement)
    kinds = [each.occasion.failure.kind for each in symptoms]
    if symptoms[0].effect.state == "partly":
        return ["rollout"] if symptoms[0].occasion.failure.kind == "rollout" else [kinds[0], "rollout"]
    return [*kinds, "rollout"] if search.candidates[0].change.patches else kinds


def _effect_after(before: Symptom, tried: TriedPlacement, kind: FailureKind) -> OutageEffect:
    """Returns the worst effect that one kind of failure still has on the workload's Services."""
    outcomes = [
        each for each in tried.outcomes
        if each.failure.kind == kind and (kind != "rollout" or each.failure.name == before.occasion.failure.name)
    ]
    effects = [
        effect_of(stretch) for outcome in outcomes for stretches in outcome.stretches.values() for stretch in stretches
        if before.workload in stretch.workloads
    ]
    worst = max(effects, key=lambda each: (each.state == "down", length_ns(each)), default=OutageEffect())
    if before.effect.state == "stuck" and worst.state != "down":
        steps = [step.at_ns for outcome in outcomes for step in outcome.steps.get(before.workload, ())]
        return OutageEffect("ends", max(steps, default=0))
    return worst
