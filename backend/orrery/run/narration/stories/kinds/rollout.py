"""Somebody changes a workload's Pod template, restarts it, or rolls it back."""

from dataclasses import replace

from orrery.controllers.common.reports import has_pods
from orrery.controllers.workloads import deployment_plan
from orrery.controllers.workloads.reasons import RolloutPaused, UpdateOnDelete, UpdatePartitioned
from orrery.kernel import localized
from orrery.machinery.objects import Object, controller_of, dig, node_name_of, uid_of
from orrery.run.narration.stories.commands import PersonWrite
from orrery.run.narration.stories.obstacles import StoryObstacle
from orrery.run.narration.stories.openings import CommandTeller
from orrery.run.narration.stories.phrases import DONE, OF_WORKLOAD, WAITING
from orrery.run.narration.stories.resizing import SetResizing
from orrery.run.narration.stories.sources import StorySources
from orrery.run.narration.stories.story import BY_CONTROLLER, BY_KUBELET, StepText
from orrery.run.narration.stories.wording import as_sentence, both, fitting, image_name, pod_addresses, short
from orrery.run.narration.stories.workload import FollowedWorkload
from orrery.run.narration.subjects.phrases import ready_too_briefly
from orrery.run.words.reasons import clause

_ONE_BY_ONE = localized("One by one")
_AT_ONCE = localized(
    "Removing the other version's Pods stays within maxUnavailable, so they go without waiting for a new one.",
)
_UNCHANGEABLE = localized("Running Pods are not edited. They are replaced by new ones from the new template.")


def _template(document: Object | None) -> Object:
    template: Object = dig(document, "spec", "template", default={})
    return template


def _images(document: Object | None) -> list[str]:
    return [each.get("image", "") for each in dig(_template(document), "spec", "containers", default=())]


def _first_ready(workload: FollowedWorkload, pod: Object) -> StepText:
    node, seconds = short(node_name_of(pod)), dig(workload.document, "spec", "minReadySeconds", default=0)
    sentence = (
        localized(
            "The first new Pod is ready on {node}. It counts as available once it has stayed ready for {seconds} s.",
            node=node, seconds=seconds,
        )
        if seconds
        else localized("The first new Pod is ready on {node}, so the controller can remove an old one.", node=node)
    )
    background = (
        localized(
            "This catches a version that crashes soon after it starts (minReadySeconds={seconds}).", seconds=seconds,
        )
        if seconds
        else localized("A Pod is ready once its containers run and its readiness probe passes, if it has one.")
    )
    return StepText(
        "first", localized("First Pod ready"), sentence, background, about=pod_addresses([pod]),
        by=BY_KUBELET, decision=ready_too_briefly(seconds) if seconds else None,
    )


class RolloutTeller(CommandTeller):
    _first: dict[str, None]  # the uids of the Pods that were there at the beginning
    _resizing: SetResizing
    _old_count = 0
    _had_set = False  # a ReplicaSet of the template existed already
    topic = "replicas"

    @classmethod
    def takes(cls, sources: StorySources, write: PersonWrite) -> bool:
        if write.kind not in ("Deployment", "StatefulSet", "DaemonSet") or write.before is None or write.is_deletion:
            return False
        is_resumed = dig(write.before, "spec", "paused") and not dig(write.after, "spec", "paused")
        is_behind = dig(write.after, "status", "updatedReplicas", default=0) < dig(
            write.after, "status", "replicas", default=0
        )
        return _template(write.before) != _template(write.after) or bool(is_resumed and is_behind)

    def take(self, write: PersonWrite) -> None:
        super().take(write)
        if len(self.writes) == 1:
            first = self.workloads[0]
            self._first = dict.fromkeys(map(uid_of, first.pods))
            self._old_count = len(self._split(first)[1])
            self._had_set = self._current_set(first) is not None
            self._resizing = SetResizing(first)

    def opening(self) -> tuple[str, StepText]:
        write, name = self.writes[0], self.workloads[0].name
        new = [image_name(each) for each in _images(write.after) if each not in _images(write.before)]
        if _template(write.before) == _template(write.after):
            title, sentence = (
                localized("Resumed"),
                localized("{name} is no longer paused, so its controller goes on with the rollout.", name=name),
            )
        elif self._had_set or "undo" in self.command.line.split():
            title, sentence = (
                localized("Rollback"),
                localized("{name} gets an earlier Pod template back. A rollback is just another rollout.", name=name),
            )
        elif new:
            title, sentence = (
                localized("New image"),
                localized(
                    "{name} now asks for the image {image}. Its Pods still have the old one, so they must be replaced.",
                    name=name, image=new[0],
                ),
            )
        elif _template(write.before).get("spec") == _template(write.after).get("spec"):
            title, sentence = (
                localized("Rolling restart"),
                localized(
                    "Only the metadata in the Pod template of {name} changes, but that is enough to replace all its "
                    "Pods.",
                    name=name,
                ),
            )
        else:
            title, sentence = (
                localized("New template"),
                localized(
                    "The Pod template of {name} changes. Its Pods still follow the old one, so they must be replaced.",
                    name=name,
                ),
            )
        whole = OF_WORKLOAD.filled({"title": title, "name": name})
        return whole, StepText(
            "opening", title, sentence, "" if self._had_set else _UNCHANGEABLE, about=[self.workloads[0].address]
        )

    def is_about(self, uid: str) -> bool:
        return self.workloads[0].uid == uid

    def _current_set(self, workload: FollowedWorkload) -> Object | None:
        document = workload.document
        return deployment_plan.new_and_old(dict(document), [*map(dict, workload.sets)])[0] if document else None

    def _split(self, workload: FollowedWorkload) -> tuple[list[Object], list[Object]]:
        """Returns the active Pods of the current template, and the others."""
        owner = uid_of(self._current_set(workload) or {"metadata": {}})

        def is_new(pod: Object) -> bool:
            if workload.kind == "Deployment":
                return bool((controller_of(pod) or {}).get("uid") == owner)
            return uid_of(pod) not in self._first

        return [*filter(is_new, workload.active)], [pod for pod in workload.active if not is_new(pod)]

    def is_settled(self, workload: FollowedWorkload) -> bool:
        status = dig(workload.document, "status", default={})
        updated = status.get("updatedReplicas", status.get("updatedNumberScheduled", 0))
        available = status.get("availableReplicas", status.get("numberAvailable", 0))
        return (
            workload.is_complete
            and min(updated, available) >= workload.wanted
            and not (workload.kind == "Deployment" and self._split(workload)[1])
        )

    def advance(self) -> None:
        first = self.workloads[0]
        if self.end_if_deleted() or first.document is None or self._is_held(first, first.document):
            return
        new, old = self._split(first)
        if first.kind != "Deployment":
            self._in_place(first, new, old)
        elif deployment_plan.is_rolling(dict(first.document)):
            self._roll(first, new, old)
        else:
            self._recreate(first, new, old)
        self.tell_outage()
        if self.is_over():
            self._conclude(first)

    def _is_held(self, first: FollowedWorkload, document: Object) -> bool:
        """Tells of a setting that keeps the old Pods on purpose."""
        report = self.sources.inquire().report(document, RolloutPaused, UpdateOnDelete, UpdatePartitioned)
        if report is None or (isinstance(report.reason, RolloutPaused) and not dig(document, "spec", "paused")):
            return False
        sentence = as_sentence(clause(report.reason, f"{first.kind} {first.name}"))
        self.story.block(
            StepText(
                "held", WAITING,
                fitting(
                    sentence,
                    localized("The update strategy of {name} leaves some Pods on the old template.", name=first.name),
                ),
                tone="wait", about=[first.address],
            )
        )
        return True

    def _roll(self, first: FollowedWorkload, new: list[Object], old: list[Object]) -> None:
        surge, unavailable = deployment_plan.limits(dict(first.document or {}))
        limits = localized(
            "With {count} replicas, the strategy allows {surge} extra (maxSurge) and {unavailable} missing "
            "(maxUnavailable).",
            count=first.wanted, surge=surge, unavailable=unavailable,
        )
        decision = self._resizing.decision(first, self._current_set(first))
        started = [pod for pod in new if uid_of(pod) not in self._first]
        ready = [pod for pod in started if self.sources.is_ready(pod)]
        if started and not self.story.has("set"):
            self.story.tell(replace(self._new_set(first, limits), decision=decision))
        elif not started and len(old) < self._old_count and len(new) >= first.wanted:
            self.story.tell(
                StepText(
                    "set", localized("Old ReplicaSet"),
                    localized(
                        "The earlier ReplicaSet still has all its Pods, so the controller only removes the "
                        "newer version.",
                    ),
                    about=[first.address], decision=decision,
                )
            )
        if self.story.has("at-once"):
            return
        is_scaled_down = not old and self._old_count > 0 and not self._wants_old_pods(first)
        if is_scaled_down and not ready and len(first.ready) < first.wanted:
            title = localized("Removed")
            self.story.tell(StepText("at-once", title, _AT_ONCE, limits, about=[first.address], decision=decision))
        elif ready and not self.story.has("first"):
            self.story.tell(_first_ready(first, ready[0]))
        elif ready and len(old) < self._old_count and first.wanted > 1:
            rule = (
                localized(
                    "Up to {most} may be missing, so old Pods go while new ones are starting: {gone} of {all} so far.",
                )
                if unavailable
                else localized(
                    "No Pod may be missing, so an old one goes only when a new one is available: {gone} of {all} so "
                    "far.",
                )
            )
            counts = {
                "most": has_pods(unavailable),
                "gone": str(self._old_count - len(old)),
                "all": str(self._old_count),
            }
            self.story.tell(
                StepText("each", _ONE_BY_ONE, rule.filled(counts), limits, about=[first.address], decision=decision)
            )

    def _wants_old_pods(self, first: FollowedWorkload) -> bool:
        current = uid_of(self._current_set(first) or {})
        return any(dig(each, "spec", "replicas") for each in first.sets if uid_of(each) != current)

    def _new_set(self, first: FollowedWorkload, limits: str) -> StepText:
        if self._had_set:
            return StepText(
                "set", localized("Scaled up"),
                localized("That template's ReplicaSet still exists, so the Deployment controller scales it up again."),
                limits, about=[first.address],
            )
        return StepText(
            "set", localized("New ReplicaSet"),
            localized("The Deployment controller adds a ReplicaSet for the new version, which creates its first Pod."),
            limits, about=[first.address],
        )

    def _recreate(self, first: FollowedWorkload, new: list[Object], old: list[Object]) -> None:
        decision = self._resizing.decision(first, self._current_set(first))
        if new:
            self.story.tell(
                StepText(
                    "set", localized("New Pods"),
                    localized("No old Pod is left, so the new ReplicaSet starts all its Pods at once."),
                    about=[first.address], decision=decision,
                )
            )
        elif len(old) < self._old_count:
            self.story.tell(
                StepText(
                    "stop", localized("All stop"),
                    localized(
                        "The strategy is Recreate, so all old Pods have to stop before the first new one starts.",
                    ),
                    tone="wait", about=[first.address], decision=decision,
                )
            )

    def _in_place(self, first: FollowedWorkload, new: list[Object], old: list[Object]) -> None:
        if len(old) == self._old_count:
            return
        rule = (
            localized(
                "The StatefulSet replaces its Pods from the highest number down, each when the last is ready: {ready} "
                "of "
                "{wanted} so far.",
            )
            if first.kind == "StatefulSet"
            else localized("The DaemonSet controller replaces its Pods node by node: {ready} of {wanted} so far.")
        )
        counts = {"ready": sum(map(self.sources.is_ready, new)), "wanted": first.wanted}
        self.story.tell(StepText("each", _ONE_BY_ONE, rule.filled(counts), about=[first.address], by=BY_CONTROLLER))

    def stuck(self, workload: FollowedWorkload, obstacle: StoryObstacle) -> str:
        sentence = localized("The rollout is stuck, because {cause}.", cause=obstacle.cause)
        if obstacle.key == "fault":  # the other Pods may still be replaced
            return localized("The rollout cannot finish yet, because {cause}.", cause=obstacle.cause)
        serving = sum(map(self.sources.is_ready, self._split(workload)[1]))
        return both(
            sentence,
            localized("The old version keeps running, with {pods}.", pods=has_pods(serving))
            if serving
            else "",
        )

    def _conclude(self, first: FollowedWorkload) -> None:
        sentence = localized(
            "The rollout is complete after {time}: {name} has {pods} ready, all on the wanted version.",
            time=self.took, name=first.name, pods=has_pods(len(first.ready)),
        )
        kept = localized("The other ReplicaSet stays, scaled to 0, so that you can roll back.")
        keeps = len(first.sets) > 1 and dig(first.document, "spec", "revisionHistoryLimit")
        self.conclude(DONE, both(sentence, self.recovery()), kept if keeps else "")
