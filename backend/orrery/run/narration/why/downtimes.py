"""Why a Service was down, and what ended that."""

from collections.abc import Iterable

from orrery.kernel import localized
from orrery.machinery.digits import is_decimal
from orrery.records.stories import Story
from orrery.run.diagnosis.causes.cause import OutageCause, is_known
from orrery.run.diagnosis.causes.sentences import MOST_CAUSES, clauses, joined, span_text
from orrery.run.diagnosis.services.downtime import BRIEF_NS, Downtime
from orrery.run.diagnosis.services.remedies import is_due_to
from orrery.run.facts.causal.log import CausalFact
from orrery.run.facts.reach.callers import DNS
from orrery.run.narration.flows.lines import RUNNING, story_of
from orrery.run.narration.why.instant import RunAtInstant
from orrery.run.words import names

_COMING_BACK = ("created", "scheduled", "unschedulable", "blocked", "restarted", "ready")
MOST_INPUTS = 4
# By whether only some requests fail, and whether it lasts.
_STATES = {
    (False, True): localized("has been down for {time}"),
    (False, False): localized("was down for {time}"),
    (True, True): localized("has been partly down for {time}"),
    (True, False): localized("was partly down for {time}"),
}
_WITH_CAUSES = (
    localized("{text}: {causes}"),
    localized("{text}. The cause has changed, and now {causes}"),
)
_NEEDS = (
    localized("depends on {other} and {failed}"),
    localized("presumably depends on {other} and {failed}"),
)
_FAILED_ALONG = (
    localized("failed along with it for {time}"),
    localized("has been failing along with it for {time}"),
)


class DowntimeStories(RunAtInstant):
    def _downtime(self, number: str) -> Story | None:
        downtime = self._availability.downtimes.get(int(number)) if is_decimal(number) else None
        if downtime is None or downtime.from_ns > self._at_ns:
            return None
        name, time = _name(downtime.service), span_text(self._end_ns(downtime) - downtime.from_ns)
        if downtime.is_erring:
            title = localized("{name}: requests failed for {time}", name=name, time=time)
            return story_of(title, [self._line_of(downtime)])
        if downtime.state == "partly":
            title = localized("{name}: partly down for {time}", name=name, time=time)
        elif downtime.is_starting:
            title = localized("{name}: unavailable for the first {time}", name=name, time=time)
        else:
            title = localized("{name}: down for {time}", name=name, time=time)
        return story_of(
            title,
            [
                *self._course_of(self._root_of(downtime) or downtime, self._inputs_of(downtime)),
                *self._lines_of(downtime),
            ],
        )

    def _lines_of(self, downtime: Downtime) -> list[CausalFact]:
        """That of the Service whose trouble it is comes first."""
        root = self._root_of(downtime) or downtime
        return [self._line_of(each) for each in ((downtime,) if root is downtime else (root, downtime))]

    def _lasting_downtime(self, address: str) -> Downtime | None:
        key = address.removeprefix("object:object/services/")
        return next((
            each for each in reversed(self._availability.downtimes.values())
            if each.service == key and each.from_ns <= self._at_ns < (each.until_ns or 1 << 62) and not each.is_starting
        ), None)

    def _last_outage(self, address: str) -> list[CausalFact]:
        """The line about the latest time in which a Service was down, or failed because of another."""
        key = address.removeprefix("object:object/services/")
        outages = [
            each for each in self._availability.downtimes.values()
            if each.service == key and each.state != "partly" and not each.is_starting and each.from_ns <= self._at_ns
        ]
        return [self._line_of(each) for each in outages[-1:]]

    def _root_of(self, downtime: Downtime) -> Downtime | None:
        """The downtime of the Service whose trouble it is; None if that has none, or it has ended before."""
        if not downtime.because:
            return downtime
        return next((
            each for each in reversed(self._availability.downtimes.values())
            if each.service == downtime.because and each.from_ns <= downtime.from_ns < (each.until_ns or 1 << 62)
            and self._end_ns(each) + BRIEF_NS > self._end_ns(downtime)
        ), None)

    def _course_of(self, downtime: Downtime, inputs: list[CausalFact]) -> list[CausalFact]:
        """The inputs that are to blame, the changes of its endpoints, and the way of the Pod that has ended it."""
        address, end_ns = _address(downtime.service), self._end_ns(downtime)
        told = [*inputs, *self._inputs_of(downtime)]
        changes = [fact for fact in self._log.of(address, end_ns) if fact.kind == "endpoints"]
        during = [fact for fact in changes if fact.time_ns >= downtime.from_ns]
        told += [*during[:1], *during[-1:]]
        pods = [fact.subject for fact in self._log.chain(during[-1]) if fact.kind == "ready"] if during else []
        for pod in pods[:1] if during and during[-1].part == "more" else ():
            own = [fact for fact in self._log.of(pod, end_ns) if fact.time_ns >= downtime.from_ns]
            told += {fact.kind: fact for fact in own if fact.kind in _COMING_BACK}.values()
        for each in downtime.lost[:1]:
            told += [fact for fact in self._log.of(f"pod:{each.uid}", end_ns) if fact.kind in ("evicted", "deleted")][
                :1
            ]
        return self._with_causes(told, address, brief=True)

    def _line_of(self, downtime: Downtime) -> CausalFact:
        end_ns = self._end_ns(downtime)
        lasts, time = downtime.until_ns != end_ns, span_text(end_ns - downtime.from_ns)
        causes = self._causes_of(downtime)
        if downtime.is_erring:
            text: str = localized("had working Pods, but requests failed. See the Applications view for details")
        elif downtime.because and downtime.state == "partly" and not downtime.is_assumed:
            text = localized(
                "depends on {other}, so it was also partly down for {time}", other=_name(downtime.because), time=time,
            )
        elif downtime.because == DNS:
            text = localized("could not be resolved for {time}", time=time)
        elif downtime.because:
            failed = _FAILED_ALONG[lasts].filled({"time": time})
            text = _NEEDS[downtime.is_assumed].filled({"other": _name(downtime.because), "failed": failed})
        else:
            text = _STATES[downtime.state == "partly", lasts].filled({"time": time})
        if causes and (not downtime.because or self._root_of(downtime) is None):
            found = clauses(causes, is_over=not lasts)[:MOST_CAUSES]
            first = downtime.causes_at(downtime.from_ns)
            has_changed = lasts and is_known(first) and not {one.key for one in first} & {one.key for one in causes}
            text = _WITH_CAUSES[has_changed].filled({"text": text, "causes": joined(found)})
        weakness = downtime.weakness
        is_alone = weakness is not None and weakness.has_one_replica and is_due_to(weakness, downtime.all_causes)
        return CausalFact(
            RUNNING if lasts else "downtime", _address(downtime.service), f"Service {_name(downtime.service)}", text,
            "wait" if downtime.state == "partly" else "bad", "replicas=1" if is_alone else "",
            began_ns=downtime.from_ns, time_ns=end_ns,
        )

    def _causes_of(self, downtime: Downtime) -> tuple[OutageCause, ...]:
        return downtime.all_causes if downtime.until_ns == self._end_ns(downtime) else downtime.causes_at(self._at_ns)

    def _inputs_of(self, downtime: Downtime) -> list[CausalFact]:
        """The actions and faults that are to blame."""
        return self._first_facts(flow for each in self._causes_of(downtime) for flow in each.inputs)

    def _first_facts(self, flows: Iterable[int]) -> list[CausalFact]:
        facts = [fact for flow in dict.fromkeys(flows) for fact in self._log.of_flow(flow, self._at_ns)[:1]]
        return facts[-MOST_INPUTS:]

    def _end_ns(self, downtime: Downtime) -> int:
        return self._at_ns if downtime.until_ns is None else min(downtime.until_ns, self._at_ns)


def _name(key: str) -> str:
    return names.cut(key.partition("/")[2])


def _address(key: str) -> str:
    return f"object:object/services/{key}"
