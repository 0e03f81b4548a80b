"""Workloads that their controllers report as held back, where no stuck Pod is listed as the problem instead."""

from collections.abc import Callable, Iterator

from orrery.client.reasons import Reason
from orrery.controllers.workloads import reasons
from orrery.kernel import SECOND, localized
from orrery.machinery.objects import Object, name_of, namespace_of
from orrery.machinery.resources import by_kind
from orrery.records.availability import ProblemRecord
from orrery.records.texts import joined_words, words
from orrery.run.diagnosis.blockages import workloads
from orrery.run.diagnosis.chains.following import chain_of, in_sentences
from orrery.run.diagnosis.chains.inquiry import WhyInquiry
from orrery.run.facts.objects.reports import Report, Reports
from orrery.run.facts.objects.stored import Objects, Stored, top_owner
from orrery.run.words.names import pod_name

EXAMINED_FOR_NS = 5 * SECOND  # so long a diagnosis holds, unless its reason changes
MOST_EXAMINED = 50


class HeldWorkloads:
    """Their Pods are refused, or they wait for a Pod that cannot end."""

    def __init__(self, objects: Objects, reports: Reports, inquire: Callable[[], WhyInquiry]) -> None:
        self._objects, self._reports, self._inquire = objects, reports, inquire
        self._known: dict[Report[Reason], tuple[int, ProblemRecord | None]] = {}

    def problems(self) -> Iterator[ProblemRecord]:
        kinds = (reasons.CreationRefused, reasons.OldPodsAwaited, reasons.PodEndAwaited)
        found: list[Report[Reason]] = [each for kind in kinds for each in self._reports.current(kind)]
        inquiry, before, self._known = self._inquire(), self._known, {}
        for report in found[:MOST_EXAMINED]:
            if not inquiry.silences.holds(report, inquiry.at_ns):
                continue
            if report in before and inquiry.at_ns - before[report][0] < EXAMINED_FOR_NS:
                self._known[report] = before[report]
            else:
                self._known[report] = inquiry.at_ns, self._examine(inquiry, report)
        yield from (problem for _, problem in self._known.values() if problem is not None)

    def _examine(self, inquiry: WhyInquiry, report: Report[Reason]) -> ProblemRecord | None:
        resources = (by_kind(version, report.about.kind) for version in ("apps/v1", "batch/v1", "v1"))
        stored = self._objects.get(next(filter(None, resources)), report.about.namespace, report.about.name)
        if stored is None:
            return None
        if isinstance(report.reason, reasons.CreationRefused):
            return self._refused(inquiry, stored, report.reason)
        chain = chain_of(inquiry, stored.document)
        if chain[-1].outlook != "blocked":
            return None
        title = words(
            localized("{name} is stuck.", name=display_name(stored.document))
        )
        return ProblemRecord(
            id=f"problem/{stored.id}", about="workload", address=f"object:{stored.id}", title=title,
            text=joined_words(title, in_sentences(chain)),
        )

    def _refused(self, inquiry: WhyInquiry, stored: Stored, why: reasons.CreationRefused) -> ProblemRecord:
        top = top_owner(stored, self._objects) or stored
        has_template = why.child == "Pod" and top.resource.kind != "CronJob"
        found = workloads.of_refusal(inquiry.evidence, top.document, why.message) if has_template else None
        title = (
            localized("A ResourceQuota does not allow any more {child}s for {name}.")
            if "exceeded quota" in why.message and found is not None
            else localized("The API server has rejected {child}s for {name}.")
        ).filled({"child": why.child, "name": display_name(top.document)})
        told = words(found.sentence()) if found is not None else in_sentences(chain_of(inquiry, stored.document))
        return ProblemRecord(
            id=f"problem/{stored.id}", about="workload", address=f"object:{top.id}", title=words(title),
            text=joined_words(words(title), told), needs_edit=found is not None and found.needs_edit,
        )


def display_name(obj: Object) -> str:
    """Returns the name of an object, with its namespace unless that is the default."""
    name = pod_name(name_of(obj)) if obj["kind"] == "Pod" else name_of(obj)
    return name if namespace_of(obj) == "default" else f"{namespace_of(obj)}/{name}"
