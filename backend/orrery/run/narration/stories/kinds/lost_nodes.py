"""A worker or a zone loses its power, its kubelet or its connection."""

from orrery.controllers.common.reports import has_pods
from orrery.controllers.nodes.reasons import EvictionAwaited, EvictionsStopped, TaintTolerated
from orrery.kernel import SECOND, FlowStarted, TraceEvent, localized
from orrery.machinery.objects import (
    Object,
    condition_is_true,
    controller_of,
    find_condition,
    is_deleting,
    node_name_of,
    pod_is_active,
    pod_is_ready,
    uid_of,
)
from orrery.run.diagnosis.faults.control_plane import CONTROLLERS
from orrery.run.narration.stories.faults import ObservedFault
from orrery.run.narration.stories.obstacles import NO_API, NO_CONTROLLERS
from orrery.run.narration.stories.openings import InjectionTeller
from orrery.run.narration.stories.phrases import BLOCKED, NOT_REPLACED, RECOVERED, REPLACED, RESULT, WAITING
from orrery.run.narration.stories.sources import StorySources
from orrery.run.narration.stories.story import BY_CONTROLLER, LiveStory, StepText
from orrery.run.narration.stories.teller import CONFIRMS_NS, harm_sentence
from orrery.run.narration.stories.wording import as_sentence, both, called, duration, fitting, names, pod_addresses
from orrery.run.narration.stories.workload import FollowedWorkload, can_move, workloads_of
from orrery.run.narration.subjects.phrases import heartbeat_missed
from orrery.run.words import settings
from orrery.run.words.reasons import clause

SECOND_STEP_NS = SECOND
STALLED_NS = 30 * SECOND  # a standby controller manager takes over sooner
_SHUTDOWN = "shutdown-host"


def _lost(sources: StorySources, fault: ObservedFault) -> list[str]:
    if fault.name == _SHUTDOWN and sources.is_worker(fault.subject):
        return [fault.subject]
    before, after = fault.before, fault.after
    return [
        name for name in after.silent if name not in before.silent or (name in after.off and name not in before.off)
    ]


class LostNodesTeller(InjectionTeller):
    def __init__(self, sources: StorySources, story: LiveStory, fault: ObservedFault) -> None:
        super().__init__(sources, story, fault)
        self._nodes = _lost(sources, fault)
        self._pods = {uid_of(pod): pod for pod in sources.pods_on(*self._nodes) if can_move(pod)}
        self._name = fault.place(self._nodes)
        self._about = [f"host:{name}" for name in self._nodes]
        self._has_left = fault.name != _SHUTDOWN
        self._stalled_ns: int | None = None
        self.follow(workloads_of(sources, self._pods.values()))
        self._known = {uid_of(pod) for each in self.workloads for pod in each.pods}

    @classmethod
    def accepts(cls, sources: StorySources, fault: ObservedFault) -> bool:
        return not fault.is_repair and bool(_lost(sources, fault)) and not fault.has_stopped_api

    def on_event(self, event: TraceEvent) -> None:
        super().on_event(event)
        if isinstance(event, FlowStarted) and (event.subject in self._nodes or self.fault.name.endswith("-zone")):
            self.story.adopt(event.flow)

    def own_outages(self) -> tuple[str, ...]:
        return ("outage/eviction",) if self.story.latest_key == "stopped" else ()

    @property
    def _is_off(self) -> bool:
        return not any(map(self.sources.is_on, self._nodes))

    @property
    def _has_evicted(self) -> bool:
        """Whether a Pod was given up because of its node, and not deleted for another reason."""
        return any(self.sources.facts.last(f"pod:{uid}", "evicted", "ended") for uid in self._pods)

    def advance(self) -> None:
        if not self.has_opened:
            self.story.tell(self._opening())
            return
        is_silent = not all(map(self.sources.control_plane.has_heartbeats, self._nodes))
        self._has_left |= is_silent
        there = [pod for pod in self.sources.pods_on(*self._nodes) if uid_of(pod) in self._pods]
        staying = [pod for pod in there if pod_is_active(pod)]
        if not is_silent and self._has_left:
            self._end_by_return()
        elif staying or not self._pods:
            self._wait(staying, is_silent)
        else:
            self._replace(there)

    def _opening(self) -> StepText:
        pods, outage = has_pods(len(self._pods)), self.outage()
        sentence: str
        if self.fault.name == _SHUTDOWN:
            title, sentence = (
                localized("Shutting down"),
                localized(
                    "{name} shuts down in an orderly way, so its programs are told to stop before the power goes.",
                    name=self._name,
                ),
            )
        elif self._is_off:
            title, sentence = (
                localized("Power lost"),
                localized("{name} is off, which has stopped {pods} there.", name=self._name, pods=pods)
                if self._pods
                else localized("{name} is off. It ran only Pods that belong to the node itself.", name=self._name),
            )
        else:
            silent = localized("The Pods on {nodes} keep running, but no heartbeat arrives.", nodes=names(self._nodes))
            whole = both(self.fault.sentence, silent)
            title, sentence = localized("Contact lost"), whole if silent in whole else silent
        about = [*self._about, *pod_addresses(self._pods.values())]
        if outage is not None:
            return StepText("outage", title, harm_sentence(outage), sentence, "bad", about)
        if self.harm() is not None and all(each.state == "partly" for each in self.sources.availability.lasting()):
            sentence = both(
                sentence,
                localized("Some requests fail, but no Service is down."),
            )
        return StepText("opening", title, sentence, tone="bad", about=about)

    def _wait(self, staying: list[Object], is_silent: bool) -> None:
        nodes = [node for name in self._nodes if (node := self.sources.node(name)) is not None]
        if not is_silent or self._is_stalled():
            return
        if any(condition_is_true(node, "Ready") for node in nodes):
            if self.story.quiet_ns >= SECOND_STEP_NS and not self.story.has("unnoticed"):
                self.story.tell(self._unnoticed())
        elif not self._pods:
            self.conclude(
                "NotReady",
                localized(
                    "{name} is marked NotReady, so it gets no new Pods. It had none that need replacing.",
                    name=self._name,
                ),
                about=self._about,
            )
        elif not self.story.has("not-ready"):
            if not any(map(pod_is_ready, staying)):
                self.story.tell(
                    StepText(
                        "not-ready", "NotReady",
                        localized(
                            "The node controller marks {name} NotReady, so Services stop sending requests to the Pods "
                            "there.",
                            name=names(self._nodes),
                        ),
                        tone="wait", about=self._about, by=("kube-proxy",),
                        decision=heartbeat_missed(localized("sets NotReady")),
                    ),
                    is_open=True,  # until the nodes' rules have followed
                )
        elif self.story.quiet_ns >= SECOND_STEP_NS:
            self.story.close(self.sources.now_ns)
            self.tell_outage()
            self._await_eviction(staying, nodes)

    def _is_stalled(self) -> bool:
        """Adds a step when no controller manager has been able to watch the nodes for a while."""
        now_ns = self.sources.now_ns
        if self.sources.inquire().silences.works(CONTROLLERS, now_ns):
            self._stalled_ns = None
            return False
        self._stalled_ns = self._stalled_ns or now_ns
        has_no_api = bool(self.sources.inquire().silences.of_api(now_ns))
        if (
            now_ns - self._stalled_ns >= (CONFIRMS_NS if has_no_api else STALLED_NS)
            and self.story.latest_key != "stalled"
        ):
            self.story.block(
                StepText(
                    "stalled", BLOCKED,
                    localized(
                        "Nothing reacts to the loss of {name}, because {cause}.",
                        name=self._name, cause=NO_API if has_no_api else NO_CONTROLLERS,
                    ),
                    tone="bad", about=self._about,
                )
            )
        return True

    def _unnoticed(self) -> StepText:
        grace_ns = self.sources.cluster.config.node_monitor_grace_period_ns
        form = (
            localized("Kubernetes waits {time} for a heartbeat, so requests still go to the dead Pods.")
            if self._is_off and self.harm() is not None
            else localized("Kubernetes waits {time} for a heartbeat, so it still lists {name} as Ready.")
        )
        background = localized(
            "The node controller cannot tell a dead node from a slow network ({setting}).",
            setting=settings.node_grace(grace_ns),
        )
        sentence = form.filled({"time": duration(grace_ns), "name": names(self._nodes)})
        return StepText(
            "unnoticed", localized("Not noticed yet"), sentence, background, "wait", self._about
        )

    def _await_eviction(self, staying: list[Object], nodes: list[Object]) -> None:
        inquiry, about = self.sources.inquire(), pod_addresses(staying)
        timers = [each.reason for pod in staying[:50] if (each := inquiry.report(pod, EvictionAwaited))]
        stopped = next(filter(None, (inquiry.report(node, EvictionsStopped) for node in nodes)), None)
        if timers and not self.story.has("toleration"):
            seconds = min(each.toleration_s for each in timers)
            self.story.tell(
                StepText(
                    "toleration", WAITING,
                    localized(
                        "A lost node might come back, so its Pods are not evicted for another {time}.",
                        time=duration(seconds * SECOND),
                    ),
                    localized(
                        "The Pods tolerate an unreachable node for that long ({setting}).",
                        setting=settings.toleration(seconds),
                    ),
                    "wait", about,
                )
            )
        elif not timers and stopped is not None:
            self.story.block(
                StepText(
                    "stopped", BLOCKED,
                    localized(
                        "So many nodes are NotReady that Kubernetes suspects the network, and evicts no Pods from "
                        "them.",
                    ),
                    as_sentence(clause(stopped.reason)), "bad", self._about,
                )
            )
        elif not timers and all(inquiry.report(pod, TaintTolerated) for pod in staying):
            self.story.block(
                StepText(
                    "tolerated", BLOCKED,
                    localized(
                        "{pod} tolerates a lost node without a time limit, so it is never evicted.",
                        pod=called(staying[0]),
                    ),
                    tone="bad", about=about,
                )
            )

    def _replace(self, there: list[Object]) -> None:
        new = [pod for each in self.workloads for pod in each.active if uid_of(pod) not in self._known]
        is_evicted = any(map(is_deleting, there))
        ordered = next((pod for pod in there if (controller_of(pod) or {}).get("kind") == "StatefulSet"), None)
        if not self._has_evicted and not new and self.story.quiet_ns >= CONFIRMS_NS and ordered is None:
            sentence = localized(
                "After a later change, the Pods on {name} are no longer wanted, so nothing there needs replacing.",
                name=self._name,
            )
            if not self.tell_obstacle():
                self.story.end(StepText("result", RESULT, sentence, about=self._about))
            return
        main = self._most_missed(new)
        if main is not None and ordered is None and not self.story.has("replaced"):
            sentence = (
                localized(
                    "The Pods are marked for deletion, so their controllers create replacements for other workers.",
                )
                if is_evicted
                else localized(
                    "The Pods on {name} are reported as ended, so their controllers replace them without waiting.",
                    name=self._name,
                )
            )
            if not self._has_evicted:
                sentence = localized(
                    "Another change has deleted the Pods on {name}, so their replacements need not wait for an "
                    "eviction.",
                    name=self._name,
                )
            self.story.tell(self._replaced(sentence, main, new))
        if ordered is not None and is_deleting(ordered):
            if self.story.quiet_ns >= 5 * SECOND and self.sources.node(node_name_of(ordered)) is not None:
                self.story.block(
                    StepText(
                        "identity", BLOCKED,
                        localized(
                            "{pod} is Terminating but might still run, so its StatefulSet waits until the node is back "
                            "or deleted.",
                            pod=called(ordered),
                        ),
                        tone="bad", about=pod_addresses([ordered]),
                    )
                )
        elif (new or self._has_evicted) and self.is_over():
            self._conclude(is_evicted)

    def _most_missed(self, new: list[Object]) -> FollowedWorkload | None:
        """Returns the workload whose loss matters most, once it has a new Pod. Its controller may never create one, so
        another workload is taken as soon as the scheduler has seen a new Pod."""
        ranked = sorted(self.workloads, key=lambda each: (not self._is_missed(each), not each.is_served))
        renewed = [each for each in ranked if any(uid_of(pod) not in self._known for pod in each.active)]
        is_due = renewed[:1] == ranked[:1] or any(find_condition(pod, "PodScheduled") for pod in new)
        return renewed[0] if renewed and is_due else None

    def _is_missed(self, workload: FollowedWorkload) -> bool:
        return any(self.sources.availability.is_missed(uid_of(pod)) for pod in workload.pods)

    def _replaced(self, sentence: str, main: FollowedWorkload, new: list[Object]) -> StepText:
        kept = sum(uid_of(pod) in self._known for pod in main.active)
        return StepText(
            "replaced", REPLACED, sentence, about=[main.address, *pod_addresses(new)], by=BY_CONTROLLER,
            decision=main.counted(kept) if kept < main.wanted else None,
        )

    def _conclude(self, is_evicted: bool) -> None:
        bare = [pod for pod in self._pods.values() if controller_of(pod) is None]
        lost = (
            localized("Nothing replaces {pods}, which no controller owns.", pods=names(map(called, bare)))
            if bare
            else ""
        )
        stay = (
            localized("The old Pods stay Terminating until {name} is back.", name=self._name)
            if is_evicted
            else ""
        )
        if len(bare) == len(self._pods):
            self.story.end(StepText("result", NOT_REPLACED, fitting(lost), stay, "bad", self._about))
            return
        back = self.recovery() or localized("All replacements are ready after {time}.", time=self.took)
        self.conclude(RECOVERED, both(back, lost or stay), stay if lost else "")

    def _end_by_return(self) -> None:
        sentence = (
            localized("{name} is back after {time}, before any Pod was evicted.", name=self._name, time=self.took)
            if not self._has_evicted
            else localized(
                "{name} is back after {time}, too late for the Pods that were evicted.",
                name=self._name, time=self.took,
            )
        )
        self.workloads = []
        self.story.end(StepText("result", localized("Back"), sentence, about=self._about))

    def look_back(self) -> None:
        """The return of a node has a story of its own."""
