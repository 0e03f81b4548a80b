"""A lost worker or zone comes back."""

from orrery.controllers.common.reports import has_pods
from orrery.kernel import SECOND, localized
from orrery.machinery.objects import condition_is_true, is_deleting
from orrery.run.narration.stories.faults import ObservedFault
from orrery.run.narration.stories.obstacles import obstacle_of
from orrery.run.narration.stories.openings import InjectionTeller
from orrery.run.narration.stories.phrases import BLOCKED, RECOVERED, STILL_NOT_READY
from orrery.run.narration.stories.sources import StorySources
from orrery.run.narration.stories.story import BY_KUBELET, LiveStory, StepText
from orrery.run.narration.stories.wording import both, fitting, names, pod_addresses
from orrery.run.narration.stories.workload import can_move, workloads_of

BOOTS_NS = 60 * SECOND  # a node that takes longer has another problem
SETTLES_NS = 2 * SECOND  # until a kubelet has reported the real state of its Pods
_SILENT = localized("No heartbeats arrive from {name}.")
_SILENT_BECAUSE = localized("No heartbeats arrive from {name}, because {cause}.")
_NOT_READY_BECAUSE = localized("{name} is still not Ready, because {cause}.")


def _returning(fault: ObservedFault) -> list[str]:
    before, after = fault.before, fault.after
    return [
        name for name in before.silent if name not in after.silent or (name in before.off and name not in after.off)
    ]


class ReturningNodesTeller(InjectionTeller):
    def __init__(self, sources: StorySources, story: LiveStory, fault: ObservedFault) -> None:
        super().__init__(sources, story, fault)
        self._nodes = _returning(fault)
        self._name = fault.place(self._nodes)
        self._about = [f"host:{name}" for name in self._nodes]
        pods = sources.pods_on(*self._nodes)
        self._evicted = sum(map(is_deleting, pods))
        self._was_ready = self._are_ready()
        self.follow(workloads_of(sources, [pod for pod in pods if can_move(pod) or is_deleting(pod)]))

    @classmethod
    def accepts(cls, sources: StorySources, fault: ObservedFault) -> bool:
        return fault.is_repair and bool(_returning(fault)) and fault.before.has_quorum and fault.before.has_entry

    def advance(self) -> None:
        if not self.has_opened:
            self.story.tell(self._opening())
            return
        if not all(map(self.sources.control_plane.has_heartbeats, self._nodes)) or not self._are_ready():
            self._wait()
            return
        if not self.story.has("ready"):
            self.story.tell(self._ready())
        pods = self.sources.pods_on(*self._nodes)
        leaving, kept = [*filter(is_deleting, pods)], [*filter(can_move, pods)]
        if self._evicted and not self.story.has("clean-up"):
            self.story.tell(
                StepText(
                    "clean-up", localized("Clean-up"),
                    localized(
                        "The kubelet finds {pods} marked for deletion in the meantime, and finishes the removal.",
                        pods=has_pods(self._evicted),
                    ),
                    about=pod_addresses(leaving), by=BY_KUBELET,
                )
            )
        is_cleaning = leaving and self.story.quiet_ns < BOOTS_NS
        if self.story.quiet_ns >= SETTLES_NS and not is_cleaning and self.is_over() and self.has_recovered():
            self._conclude(sum(map(self.sources.is_ready, kept)))

    def _are_ready(self) -> bool:
        return all(condition_is_true(self.sources.node(name) or {}, "Ready") for name in self._nodes)

    def _opening(self) -> StepText:
        if off := [name for name in self._nodes if name in self.fault.before.off]:
            return StepText(
                "opening", localized("Power on"),
                localized("{name} has power again and boots. No container has survived.", name=self.fault.place(off)),
                about=[f"host:{name}" for name in off],
            )
        return StepText(
            "opening", localized("Reconnected"),
            both(
                self.fault.sentence,
                localized("Heartbeats from {name} can arrive again.", name=self._name),
            ),
            about=self._about,
        )

    def _ready(self) -> StepText:
        sentence = (
            localized(
                "Heartbeats are back before the node controller gives up, so it still lists {name} as Ready.",
                name=names(self._nodes),
            )
            if self._was_ready
            else localized(
                "The API server hears from {name} again, and the status that it gets is Ready.",
                name=names(self._nodes),
            )
        )
        return StepText("ready", "Ready", sentence, about=self._about, by=BY_KUBELET)

    def _wait(self) -> None:
        if self.story.quiet_ns < BOOTS_NS and self.story.state == "running":
            return
        inquiry = self.sources.inquire()
        found = next(filter(None, (obstacle_of(inquiry, inquiry.node(name), {}) for name in self._nodes)), None)
        is_listed = self._are_ready()  # until the node controller notices the silence
        sentence: str = (_SILENT if is_listed else STILL_NOT_READY).filled({"name": self._name})
        if found:
            because = _SILENT_BECAUSE if is_listed else _NOT_READY_BECAUSE
            sentence = fitting(because.filled({"name": self._name, "cause": found.cause}), sentence)
        self.story.block(StepText("silent", BLOCKED, sentence, found.background if found else "", "bad", self._about))

    def _conclude(self, running: int) -> None:
        if self._evicted or not running:
            sentence = localized(
                "{name} is back, but no running Pod moves there: the scheduler only places new Pods.", name=self._name,
            )
        else:
            sentence = localized(
                "Nothing was evicted, so {name} has its {pods} ready again.", name=self._name, pods=has_pods(running),
            )
        self.conclude(RECOVERED, both(sentence, self.recovery()), about=self._about)
