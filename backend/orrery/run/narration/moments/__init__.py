"""The moments of the Overview's animations: messages, a Pod's creation and scheduling, and the votes of an election.

The page plays them from the recording, one after the other, so the run does not have to wait for it. Only what a person
has caused has moments. Of many Pods, one is followed.
"""

from orrery.etcd.events import EtcdApplied
from orrery.kernel import FlowStarted, Kernel, MessageSent
from orrery.machinery.resources import PODS
from orrery.node.events import ContainerChanged, SandboxChanged
from orrery.run.diagnosis.services.availability import Availability
from orrery.run.facts.handlers import Handlers
from orrery.run.facts.messages.flows import Flows
from orrery.run.facts.messages.hops import Hops
from orrery.run.facts.objects.stored import Objects, Stored
from orrery.run.narration.moments.followed_pod import FollowedPod
from orrery.run.narration.moments.log import MomentLog
from orrery.run.narration.moments.messages import MessageMoments
from orrery.run.record_store import RecordStore
from orrery.scheduler.events import SchedulingDecision

ANIMATED_FLOWS = ("request", "fault", "eviction")


class Moments:
    """Passes events on to the parts that make moments."""

    def __init__(
        self, store: RecordStore, kernel: Kernel, objects: Objects, flows: Flows, hops: Hops, availability: Availability
    ) -> None:
        self._hops = hops
        self._flows = flows
        self.log = MomentLog(store, kernel)
        self._followed = FollowedPod(self.log, kernel, self._is_animated, availability.is_missed)
        self._messages = MessageMoments(self.log, self._followed)
        self._voted_ns = -1  # votes that leave together share a moment
        objects.watch(self._changed)

    def handlers(self) -> Handlers:
        return {
            FlowStarted: self._started, MessageSent: self._sent, SchedulingDecision: self._decided,
            SandboxChanged: self._sandbox_changed, ContainerChanged: self._container_changed,
        }

    def _is_animated(self, flow: int) -> bool:
        """With `kubectl run --rm`, a person wants to see the output, and not how the temporary Pod is created."""
        found = self._flows.by_number.get(flow)
        return found is not None and found.kind in ANIMATED_FLOWS and " --rm " not in found.title

    def _started(self, event: FlowStarted) -> None:
        if event.kind == "fault":
            self.log.add("fault", event.id, flow=event.flow)

    def _sent(self, event: MessageSent) -> None:
        if not event.flow:
            return
        for hop in self._hops.added:
            if self._is_animated(hop.key.flow):
                self._messages.sent(hop, event)
        is_vote = event.protocol == "raft" and "Vote" in event.kind and event.flow in self._flows.by_number
        if is_vote and event.time_ns > self._voted_ns and event.arrives_ns > self.log.end_ns:
            self._voted_ns = event.time_ns
            self.log.add("vote", event.id, flow=event.flow, until_ns=event.arrives_ns)

    def _changed(self, event: EtcdApplied, before: Stored | None, after: Stored | None) -> None:
        if after is not None and after.resource is PODS:
            self._followed.stored(event, before, after)
        if event.flow:
            self._messages.stored(event, before, after)

    def _decided(self, event: SchedulingDecision) -> None:
        if self._followed.ends_preemption(event):
            self._hops.begin_anew(event.flow)
        self._followed.decided(event)

    def _sandbox_changed(self, event: SandboxChanged) -> None:
        self._followed.sandbox_changed(event)

    def _container_changed(self, event: ContainerChanged) -> None:
        self._followed.container_changed(event)
