"""Somebody adds an autoscaler, or changes the load on a workload that has one."""

from orrery.client.reasons import Reason
from orrery.controllers.autoscaling import reasons
from orrery.controllers.common.reports import has_pods
from orrery.kernel import SECOND, localized
from orrery.machinery.objects import Object, dig, labels_of, uid_of
from orrery.machinery.resources import HORIZONTALPODAUTOSCALERS
from orrery.run.facts.objects.stored import Stored
from orrery.run.narration.stories.commands import PersonWrite
from orrery.run.narration.stories.kinds.scaling import replicas_of, target_of
from orrery.run.narration.stories.openings import CommandTeller
from orrery.run.narration.stories.phrases import BLOCKED, OF_WORKLOAD, WAITING
from orrery.run.narration.stories.sources import StorySources
from orrery.run.narration.stories.story import StepText
from orrery.run.narration.stories.wording import as_sentence, both, duration, fitting, short
from orrery.run.narration.stories.workload import FollowedWorkload, has_service
from orrery.run.narration.subjects.phrases import measured, scales_to
from orrery.run.words.reasons import clause

MEASURES_NS = 50 * SECOND  # until the metrics, and the autoscaler's next check, reflect a change
STORES_NS = SECOND // 5  # until the autoscaler has stored its measurement, and the Pods have changed
_SETTLED = localized("Settled")
_REASONS = (
    reasons.MetricsMissing, reasons.TargetUnusable, reasons.ScalingDisabled, reasons.ReplicasStabilized,
    reasons.ScalingSlowed, reasons.ReplicasLimited, reasons.MetricsFollowed,
)


def _is_load(sources: StorySources, workload: Stored) -> bool:
    """Whether a workload only sends requests: its command names a URL, and no Service leads to it."""
    template = (
        workload.document if workload.resource.kind == "Pod" else dig(workload.document, "spec", "template", default={})
    )
    words = (
        word
        for each in dig(template, "spec", "containers", default=())
        for key in ("command", "args")
        for word in each.get(key) or ()
    )
    is_served = has_service(sources.objects, workload.namespace, labels_of(template))
    return any("http://" in word for word in words) and not is_served


def _autoscaler(sources: StorySources, write: PersonWrite) -> Stored | None:
    if write.stored.resource is HORIZONTALPODAUTOSCALERS:
        is_new = not write.is_deletion and dig(write.before, "spec") != dig(write.after, "spec")
        return write.stored if is_new and target_of(sources, write.stored) else None
    if write.kind not in ("Deployment", "Pod") or _clients(write.before) == _clients(
        None if write.is_deletion else write.after
    ):
        return None
    own = (
        each for each in sources.objects.all_of(HORIZONTALPODAUTOSCALERS) if each.namespace == write.stored.namespace
    )
    found = next((each for each in own if (target := target_of(sources, each)) and target.id != write.stored.id), None)
    return found if found is not None and _is_load(sources, write.stored) else None


def _clients(document: Object | None) -> int:
    return 1 if document is not None and document["kind"] == "Pod" else replicas_of(document)


class AutoscalingTeller(CommandTeller):
    _autoscaler: Stored
    _replicas = 0
    _changed_ns = 0
    _has_grown = False  # then a low reading is only the lag of the measurements
    topic = "load"

    @classmethod
    def takes(cls, sources: StorySources, write: PersonWrite) -> bool:
        return _autoscaler(sources, write) is not None

    def take(self, write: PersonWrite) -> None:
        autoscaler = _autoscaler(self.sources, write)
        target = autoscaler and target_of(self.sources, autoscaler)
        if not self.workloads and autoscaler is not None and target is not None:
            self.follow([FollowedWorkload(self.sources, target)])
            self._autoscaler, self._replicas, self._changed_ns = (
                autoscaler, self.workloads[0].wanted, self.sources.now_ns,
            )

    def opening(self) -> tuple[str, StepText]:
        write, name = self.writes[0], self.workloads[0].name
        about = [f"object:{self._autoscaler.id}", self.workloads[0].address]
        if write.stored.resource is HORIZONTALPODAUTOSCALERS:
            title, sentence = (
                localized("Autoscaler"),
                localized(
                    "From now on an autoscaler sets the replicas of {name}, between {least} and {most}, according to "
                    "the load.",
                    name=name, least=dig(write.after, "spec", "minReplicas", default=1),
                    most=dig(write.after, "spec", "maxReplicas", default=1),
                ),
            )
        else:
            was, now = _clients(write.before), _clients(None if write.is_deletion else write.after)
            title = localized("More load") if now > was else localized("Less load")
            sentence = localized(
                "The number of {client} Pods, which send the requests, goes from {was} to {now}.",
                client=short(write.stored.name), was=was, now=now,
            )
        return OF_WORKLOAD.filled({"title": title, "name": name}), StepText("opening", title, sentence, about=about)

    def is_about(self, uid: str) -> bool:
        return uid in (uid_of(self._autoscaler.document), uid_of(self.writes[0].stored.document))

    def advance(self) -> None:
        stored = self.sources.objects.get(HORIZONTALPODAUTOSCALERS, self._autoscaler.namespace, self._autoscaler.name)
        if self.end_if_deleted() or stored is None:
            return
        target, now_ns = self.workloads[0], self.sources.now_ns
        about = [f"object:{stored.id}", target.address]
        report = self.sources.inquire().report(stored.document, *_REASONS)
        reason = report.reason if report is not None else None
        if now_ns - self._changed_ns >= STORES_NS:
            self.story.close(now_ns)
        if target.wanted != self._replicas:
            self._rescaled(target, about)
        elif self.story.quiet_ns >= SECOND and len(self.story.steps) == 1:
            self.story.tell(
                StepText(
                    "measuring", localized("Measuring"),
                    localized(
                        "Every 15 s, the autoscaler compares what the Pods of {name} use with its target.",
                        name=target.name,
                    ),
                    localized("The measurements are collected at intervals too, so they lag behind the load."),
                    "wait", about,
                )
            )
        elif isinstance(reason, reasons.ReplicasStabilized):
            self._stabilize(reason, about)
        elif now_ns - self._changed_ns >= MEASURES_NS and not self.tell_obstacle():
            self._finish(reason, target, about)
        elif not target.is_complete:
            self.tell_obstacle(only_lasting=True)

    def _rescaled(self, target: FollowedWorkload, about: list[str]) -> None:
        was, self._replicas, self._changed_ns = self._replicas, target.wanted, self.sources.now_ns
        self._has_grown = target.wanted > was
        fact = self.sources.facts.last(target.address)
        reason = fact.reason if fact is not None else None
        if not isinstance(reason, reasons.AutoscalerReason):
            return
        reading = getattr(reason, "reading", None)
        change = localized("So the autoscaler goes from {was} to {now}.", was=was, now=has_pods(target.wanted))
        sentence = both(_measured(reading), change) if reading is not None else as_sentence(clause(reason))
        title = localized("Scale up") if target.wanted > was else localized("Scale down")
        key = "scaled"
        if self.story.has(key):
            key, title = "rescaled", localized("Again")
        decision = measured(reading, scales_to(target.wanted)) if reading is not None else None
        text = StepText(key, title, sentence, as_sentence(clause(reason)), about=about, decision=decision)
        self.story.tell(text, is_open=True)

    def _stabilize(self, reason: reasons.ReplicasStabilized, about: list[str]) -> None:
        if not self.story.has("window") and not self._has_grown:
            self.story.tell(
                StepText(
                    "window", WAITING,
                    localized(
                        "The load now needs only {needed}, but it might return, so the autoscaler waits up to {time} "
                        "to scale down.",
                        needed=has_pods(max(1, reason.reading.replicas)),
                        time=duration(reason.window_s * SECOND),
                    )
                    if reason.reading.replicas < reason.replicas
                    else as_sentence(clause(reason)),
                    f"stabilizationWindowSeconds={reason.window_s}", "wait", about,
                )
            )

    def _finish(self, reason: Reason | None, target: FollowedWorkload, about: list[str]) -> None:
        if reason is None:
            return
        whole = as_sentence(clause(reason))
        match reason:
            case reasons.MetricsFollowed(reading) | reasons.ReplicasLimited(reasons.MetricReading() as reading):
                limit = getattr(reason, "setting", "")
                kept = (
                    localized("{name} stays at {pods}, the autoscaler's {limit}.")
                    if limit
                    else localized("{name} stays at {pods}, which suits that load.")
                )
                parts = {"name": target.name, "pods": has_pods(target.wanted), "limit": limit}
                self.conclude(_SETTLED, both(_measured(reading), kept.filled(parts)), whole, about)
            case reasons.MetricsMissing() | reasons.TargetUnusable() | reasons.ScalingDisabled():
                self.story.block(
                    StepText(
                        "metrics", BLOCKED,
                        fitting(
                            whole,
                            localized(
                                "The autoscaler gets no usable measurements for {name}, so it leaves the replicas "
                                "alone.",
                                name=target.name,
                            ),
                        ),
                        whole, "bad", about,
                    )
                )


def _measured(reading: reasons.MetricReading) -> str:
    if not reading.is_percent:
        return localized(
            "The last reading of {metric} is {value}; the target is {target}.",
            metric=short(reading.metric), value=reading.value, target=reading.target,
        )
    return localized(
        "The last reading is {value} % of the requested {metric}; the target is {target} %.",
        value=reading.value, metric="CPU" if reading.metric == "cpu" else short(reading.metric), target=reading.target,
    )
