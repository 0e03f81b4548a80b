"""Somebody deletes a Pod, or a workload with its Pods."""

from orrery.controllers.common.reports import has_pods
from orrery.kernel import SECOND, localized
from orrery.machinery.objects import Object, controller_of, dig, is_deleting, pod_is_active, uid_of
from orrery.machinery.resources import PODS
from orrery.run.diagnosis.faults.control_plane import CONTROLLERS
from orrery.run.narration.stories.commands import PersonWrite
from orrery.run.narration.stories.kinds.creation import placed
from orrery.run.narration.stories.obstacles import NO_CONTROLLERS, obstacle_of
from orrery.run.narration.stories.openings import CommandTeller
from orrery.run.narration.stories.phrases import BLOCKED, DELETE, DELETED, IS_GONE, REPLACED, WAITING
from orrery.run.narration.stories.sources import StorySources
from orrery.run.narration.stories.story import BY_CONTROLLER, StepText
from orrery.run.narration.stories.teller import CONFIRMS_NS
from orrery.run.narration.stories.wording import as_sentence, both, called, fitting, names, pod_addresses
from orrery.run.narration.stories.workload import OWNERS, FollowedWorkload, nodes_of, workloads_of
from orrery.run.narration.subjects.phrases import decided, deletes
from orrery.run.words.names import controller_name

SLOW_STOP_NS = 6 * SECOND
_GONE = localized("Gone")


class DeletionTeller(CommandTeller):
    """`_doomed`: the uids of the Pods that have to go. `_known`: those of all Pods that the workloads had."""

    _doomed: dict[str, None]
    _known: dict[str, None]

    @classmethod
    def takes(cls, sources: StorySources, write: PersonWrite) -> bool:
        return write.kind in ("Pod", *OWNERS) and write.before is not None and write.is_deletion

    def take(self, write: PersonWrite) -> None:
        if len(self.writes) == 1:
            self._doomed, self._known = {}, {}
        pod = write.stored.document
        is_pod = write.kind == "Pod"
        found = (
            workloads_of(self.sources, [pod])
            if is_pod
            else [FollowedWorkload(self.sources, write.stored)]
        )
        self._doomed |= dict.fromkeys(map(uid_of, [pod] if is_pod else found[0].pods))
        self._known |= dict.fromkeys(uid_of(one) for each in found for one in each.pods)
        self.follow(found)

    def opening(self) -> tuple[str, StepText]:
        write, subject = self.writes[0], self.subject()
        background = ""
        if write.kind != "Pod":
            sentence = localized(
                "The API server deletes {subject}. The Pods are separate objects, so they still exist.",
                subject=subject,
            )
        elif write.after is None or not dig(write.after, "metadata", "deletionGracePeriodSeconds"):
            sentence = localized(
                "The API server deletes {subject} at once, without waiting for a kubelet.", subject=subject,
            )
        else:
            sentence = localized(
                "The API server marks {subject} as Terminating, which tells the kubelet to stop it.", subject=subject,
            )
            background = localized(
                "The containers get {seconds} s to shut down before they are killed.",
                seconds=dig(write.after, "metadata", "deletionGracePeriodSeconds"),
            )
        about = [*(f"pod:{uid}" for uid in self._doomed), *(each.address for each in self.workloads)]
        title = DELETE.filled({"subject": subject})
        return title, StepText("opening", DELETED, sentence, background, about=about)

    def advance(self) -> None:
        left: list[Object] = [
            each.document for each in self.sources.objects.all_of(PODS) if uid_of(each.document) in self._doomed
        ]
        staying = [each for each in self.workloads if not each.is_gone]
        if staying:
            self._replace(staying)
        elif self.writes[0].kind != "Pod" and self._doomed and not all(map(pod_is_active, left or [{}])):
            self._collect()
        if not staying and left:
            self._wait_for(left)
        elif self.is_over():
            self._conclude(staying)

    def _replace(self, staying: list[FollowedWorkload]) -> None:
        new = [pod for each in staying for pod in each.active if uid_of(pod) not in self._known]
        if not new:
            return
        if not self.story.has("replaced"):
            kept = sum(uid_of(pod) in self._known for pod in staying[0].active)
            self.story.tell(
                StepText(
                    "replaced", REPLACED,
                    localized(
                        "The {kind} still wants {pods}, so its controller creates a new one: {pod}.",
                        kind=(controller_of(new[0]) or {}).get("kind", ""), pods=has_pods(staying[0].wanted),
                        pod=called(new[0]),
                    ),
                    localized("A deleted Pod never comes back. Its replacement is a new Pod, with a new address."),
                    about=[staying[0].address, *pod_addresses(new)], by=BY_CONTROLLER,
                    decision=staying[0].counted(kept) if kept < staying[0].wanted else None,
                )
            )
        if nodes_of(new):
            self.story.tell(placed(new, len(self._doomed)))
        self.tell_outage()

    def _collect(self) -> None:
        self.story.tell(
            StepText(
                "collected", localized("Collected"),
                localized(
                    "The garbage collector sees that the owner is gone, so it deletes its {pods} too.",
                    pods=has_pods(len(self._doomed)),
                ),
                localized("Each object names its owner in metadata.ownerReferences."),
                about=[f"pod:{uid}" for uid in self._doomed],
                decision=decided(
                    controller_name("garbage-collector"), localized("an owner"),
                    localized("no owner"), deletes(len(self._doomed)),
                ),
            )
        )

    def _wait_for(self, left: list[Object]) -> None:
        if self.story.quiet_ns < CONFIRMS_NS:
            return
        about = pod_addresses(left)
        if not any(map(is_deleting, left)):
            is_stalled = not self.sources.inquire().silences.works(CONTROLLERS, self.sources.now_ns)
            if not is_stalled and self.story.quiet_ns >= SLOW_STOP_NS:
                self.conclude(
                    localized("Orphaned"),
                    localized("Its Pods keep running, because the deletion did not cascade."),
                    about=about,
                )
            elif is_stalled:
                self.story.block(
                    StepText(
                        "stalled", BLOCKED,
                        localized("The Pods stay for now, because {cause}.", cause=NO_CONTROLLERS),
                        tone="bad", about=about,
                    )
                )
            return
        obstacle = obstacle_of(self.sources.inquire(), next(filter(is_deleting, left)), {})
        if obstacle is not None and obstacle.is_lasting:
            sentence = localized("{pod} stays Terminating, because {cause}.", pod=called(left[0]), cause=obstacle.cause)
            told = fitting(sentence if obstacle.key == "fault" else "", as_sentence(obstacle.cause))
            self.story.block(StepText("stays", BLOCKED, told, obstacle.background, "bad", about))
        elif obstacle is not None and self.story.quiet_ns >= SLOW_STOP_NS and not self.story.has("stopping"):
            self.story.tell(
                StepText(
                    "stopping", WAITING,
                    localized(
                        "{pod} has not shut down yet, so the kubelet waits until its grace period ends.",
                        pod=called(left[0]),
                    ),
                    obstacle.background, "wait", about,
                )
            )

    def _conclude(self, staying: list[FollowedWorkload]) -> None:
        if staying:
            self.workloads = staying
            self.conclude_ready()
        elif self.writes[0].kind == "Pod":
            is_owned = controller_of(self.writes[0].stored.document) is not None
            gone = IS_GONE.filled({"subject": self.subject()})
            self.conclude(
                _GONE,
                both(
                    gone,
                    ""
                    if is_owned
                    else localized("No controller owned it, so nothing replaces it."),
                ),
            )
        else:
            self.conclude(
                _GONE,
                localized(
                    "No Pod of {name} is left, and no controller will create a new one.",
                    name=names(each.name for each in self.workloads),
                ),
            )
