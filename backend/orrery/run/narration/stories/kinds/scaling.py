"""Somebody changes the number of a workload's replicas."""

from orrery.controllers.common.reports import has_pods
from orrery.controllers.workloads.reasons import TooManyPods
from orrery.kernel import localized
from orrery.machinery.objects import Object, dig, uid_of
from orrery.machinery.resources import HORIZONTALPODAUTOSCALERS, by_kind
from orrery.run.facts.objects.stored import Stored
from orrery.run.narration.stories.commands import PersonWrite
from orrery.run.narration.stories.kinds.creation import placed
from orrery.run.narration.stories.openings import CommandTeller
from orrery.run.narration.stories.phrases import STORED
from orrery.run.narration.stories.sources import StorySources
from orrery.run.narration.stories.story import StepText
from orrery.run.narration.stories.wording import as_sentence, both, pod_addresses
from orrery.run.narration.stories.workload import OWNERS, FollowedWorkload, nodes_of
from orrery.run.words.reasons.workloads import DELETED_FIRST

_AUTOSCALED = localized("Its autoscaler may change that number again.")


def target_of(sources: StorySources, autoscaler: Stored) -> Stored | None:
    ref = dig(autoscaler.document, "spec", "scaleTargetRef", default={})
    resource = by_kind(ref.get("apiVersion") or "apps/v1", ref.get("kind", ""))
    return sources.objects.get(resource, autoscaler.namespace, ref.get("name", "")) if resource is not None else None


def replicas_of(document: Object | None) -> int:
    return int(dig(document, "spec", "replicas", default=0))


class ScalingTeller(CommandTeller):
    _before: dict[str, None]  # the Pods that were active, by uid
    topic = "replicas"

    @classmethod
    def takes(cls, sources: StorySources, write: PersonWrite) -> bool:
        is_change = write.kind in OWNERS and write.before is not None and write.after is not None
        return is_change and replicas_of(write.before) != replicas_of(write.after)

    def opening(self) -> tuple[str, StepText]:
        write, first = self.writes[0], self.workloads[0]
        if len(self.story.steps) <= 1:
            self._before = dict.fromkeys(map(uid_of, first.active))
        parts = {"name": first.name, "was": str(replicas_of(write.before)), "now": str(replicas_of(write.after))}
        sentence = localized(
            "The API server stores the new goal for {name}: {pods} instead of {was}. No Pod has changed yet.",
            pods=has_pods(replicas_of(write.after)), **parts,
        )
        background = localized("You only state how many Pods you want. A controller then makes the cluster match.")
        title = localized("Scale {name} from {was} to {now}", **parts)
        return title, StepText("opening", STORED, sentence, background, about=[first.address])

    def is_about(self, uid: str) -> bool:
        return self.workloads[0].uid == uid

    def advance(self) -> None:
        if self.end_if_deleted():
            return
        first = self.workloads[0]
        new = [pod for pod in first.active if uid_of(pod) not in self._before]
        surplus = len(self._before) - first.wanted
        if surplus < 0 and new:
            self._grow(first, new, -surplus)
        elif surplus > 0 and len(first.active) < len(self._before) and not self.story.has("counted"):
            self._shrink(first, surplus)
        if self.is_over() and not any(self._is_stopping(pod) for pod in first.leaving):
            self.conclude_ready(remark=_AUTOSCALED if self._has_autoscaler() else "")

    def _has_autoscaler(self) -> bool:
        targets = (target_of(self.sources, each) for each in self.sources.objects.all_of(HORIZONTALPODAUTOSCALERS))
        return any(each is not None and each.id == self.writes[0].stored.id for each in targets)

    def _is_stopping(self, pod: Object) -> bool:
        """Whether a deleted Pod will be gone soon, because its kubelet can confirm that."""
        nodes = nodes_of([pod])
        return not dig(pod, "metadata", "finalizers") and all(map(self.sources.control_plane.has_heartbeats, nodes))

    def _grow(self, first: FollowedWorkload, new: list[Object], missing: int) -> None:
        if not self.story.has("counted"):
            self.story.tell(
                StepText(
                    "counted", localized("Too few"),
                    localized(
                        "The {kind} controller wants {wanted} and counts {found}, so it asks the API server for "
                        "{missing} more.",
                        kind=first.counter, wanted=has_pods(first.wanted), found=len(self._before), missing=missing,
                    ),
                    about=[first.address, *pod_addresses(new)], decision=first.counted(len(self._before)),
                )
            )
        if nodes_of(new):
            self.story.tell(placed(new, missing))

    def _shrink(self, first: FollowedWorkload, surplus: int) -> None:
        sentence = localized(
            "The {kind} controller counts {found} and wants {wanted}, so it deletes {surplus}.",
            kind=first.counter, found=has_pods(len(self._before)), wanted=first.wanted, surplus=surplus,
        )
        background = localized("A deleted Pod stops receiving requests, and gets some time to shut down.")
        about = [first.address, *pod_addresses(first.leaving)]
        self.story.tell(
            StepText(
                "counted", localized("Too many"), both(sentence, self._rule(first)), background, about=about,
                decision=first.counted(len(self._before)),
            )
        )

    def _rule(self, first: FollowedWorkload) -> str:
        """Returns how the controller has chosen the Pods to delete."""
        if first.kind == "StatefulSet" and first.wanted:
            return localized("The highest numbers go first.")
        facts = (self.sources.facts.last(f"pod:{uid}", "deleted") for uid in self._before)
        reason = next((fact.reason for fact in facts if fact is not None), None)
        return as_sentence(DELETED_FIRST[reason.rule]) if isinstance(reason, TooManyPods) and reason.rule else ""
