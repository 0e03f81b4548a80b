"""Why a Service was down, and what ended that."""

from dataclasses import replace

from orrery.kernel import localized
from orrery.records.stories import Story
from orrery.run.projections.availability import Downtime
from orrery.run.projections.downtime_reasons import span_text
from orrery.run.stories import names
from orrery.run.stories.instant import RunAtInstant
from orrery.run.stories.lines import RUNNING, story_of
from orrery.run.stories.steps import StoryStep

_COMING_BACK = ("created", "scheduled", "unschedulable", "blocked", "restarted", "ready")


class DowntimeStories(RunAtInstant):
    def _downtime(self, number: str) -> Story | None:
        downtime = self._projections.availability.downtimes.get(int(number)) if number.isdecimal() else None
        if downtime is None or downtime.from_ns > self._at_ns:
            return None
        name, time = _name(downtime.service), span_text(self._end_ns(downtime) - downtime.from_ns)
        if downtime.is_erring:
            title = localized(
                "{name}: requests failed for {time}", "{name}: {time} 동안 요청 실패", name=name, time=time
            )
            return story_of(title, [self._line_of(downtime)])
        if downtime.state == "partly":
            title = localized(
                "{name}: partly down for {time}", "{name}: {time} 동안 일부 중단", name=name, time=time
            )
        elif downtime.is_starting:
            title = localized(
                "{name}: not up for its first {time}", "{name}: 처음 {time} 동안 준비 중", name=name, time=time
            )
        else:
            title = localized("{name}: down for {time}", "{name}: {time} 동안 중단", name=name, time=time)
        root = self._root_of(downtime)
        steps = [*self._course_of(root), self._line_of(root)] if root is not None else []
        if downtime.because:
            steps += [*self._deletion_of(downtime), self._line_of(downtime)]
        return story_of(title, steps)

    def _last_outage(self, address: str) -> list[StoryStep]:
        """The line about the latest time in which a Service was down, or failed because of another."""
        key = address.removeprefix("object:object/services/")
        outages = [
            each for each in self._projections.availability.downtimes.values()
            if each.service == key and each.state != "partly" and not each.is_starting and each.from_ns <= self._at_ns
        ]
        return [self._line_of(each) for each in outages[-1:]]

    def _root_of(self, downtime: Downtime) -> Downtime | None:
        """The downtime of the Service whose trouble it is; None if that Service does not exist."""
        if not downtime.because:
            return downtime
        return next((
            each for each in reversed(self._projections.availability.downtimes.values())
            if each.service == downtime.because and each.from_ns <= downtime.from_ns < (each.until_ns or 1 << 62)
        ), None)

    def _deletion_of(self, downtime: Downtime) -> list[StoryStep]:
        """If the Service that was needed did not exist at some time of it."""
        address = _address(downtime.because)
        written = [step for step in self._log.of(address, self._end_ns(downtime)) if step.kind.endswith(" Service")]
        before = [step for step in written if step.time_ns <= downtime.from_ns][-1:]
        during = [step for step in written if step.time_ns > downtime.from_ns]
        return self._with_causes([step for step in (*before, *during) if step.kind == "deleted Service"][-1:], address)

    def _course_of(self, downtime: Downtime) -> list[StoryStep]:
        """The faults of its Pods' nodes, the changes of its endpoints, and the way of the Pod that has ended it."""
        address, end_ns = _address(downtime.service), self._end_ns(downtime)
        then = DowntimeStories(self._cluster, self._projections, downtime.from_ns)
        nodes = dict.fromkeys(each.node for each in downtime.lost)
        told = [fault for node in nodes for fault in then._faults_of(node, silencing=False)]
        changes = [step for step in self._log.of(address, end_ns) if step.kind == "endpoints"]
        during = [step for step in changes if step.time_ns >= downtime.from_ns]
        told += [*during[:1], *during[-1:]]
        pods = [step.subject for step in self._log.chain(during[-1]) if step.kind == "ready"] if during else []
        for pod in pods[:1] if during and during[-1].part == "more" else ():
            own = [step for step in self._log.of(pod, end_ns) if step.time_ns >= downtime.from_ns]
            told += {step.kind: step for step in own if step.kind in _COMING_BACK}.values()
        for each in downtime.lost[:1]:
            told += [step for step in self._log.of(f"pod:{each.uid}", end_ns) if step.kind in ("evicted", "deleted")][
                :1
            ]
        return self._with_causes(told, address, brief=True)

    def _line_of(self, downtime: Downtime) -> StoryStep:
        end_ns = self._end_ns(downtime)
        lasts, time = downtime.until_ns != end_ns, span_text(end_ns - downtime.from_ns)
        reason = self._projections.consequences.reasons.get(downtime.number)
        if downtime.because:
            text = localized(
                "needs {other}, and failed with it for {time}", "{other}(이/가) 필요해 {time} 동안 함께 실패했습니다",
                other=_name(downtime.because), time=time,
            )
        elif downtime.is_erring:
            text = localized(
                "had working Pods, but requests failed. Applications shows where they ended",
                "Pod는 동작했지만 요청이 실패했습니다. 어디에서 끝났는지는 애플리케이션 화면에 있습니다",
            )
        elif downtime.state == "partly":
            text = localized(
                "still listed dead Pods for {time}", "{time} 동안 멈춘 Pod가 엔드포인트에 남아 있었습니다", time=time
            )
        elif reason is not None and reason.setting:
            text = localized(
                "had no working Pod for {time}, because {reason}",
                "{reason} 때문에 {time} 동안 동작하는 Pod가 없었습니다",
                time=time,
                reason=reason.text,
            )
        else:
            text = localized("had no working Pod for {time}", "{time} 동안 동작하는 Pod가 없었습니다", time=time)
        step = StoryStep(
            RUNNING if lasts else "downtime", _address(downtime.service), f"Service {_name(downtime.service)}", text,
            "wait" if downtime.state == "partly" else "bad", began_ns=downtime.from_ns, time_ns=end_ns,
        )
        return replace(step, setting=reason.setting) if reason is not None else step

    def _end_ns(self, downtime: Downtime) -> int:
        return self._at_ns if downtime.until_ns is None else min(downtime.until_ns, self._at_ns)


def _name(key: str) -> str:
    return names.cut(key.partition("/")[2])


def _address(key: str) -> str:
    return f"object:object/services/{key}"
