"""Somebody creates a Pod, or a workload that creates Pods."""

from orrery.controllers.common.reports import has_pods
from orrery.kernel import TraceEvent, localized
from orrery.machinery.objects import Object, dig, node_name_of, uid_of
from orrery.node.events import ContainerChanged, SandboxChanged
from orrery.run.narration.stories.commands import PersonWrite
from orrery.run.narration.stories.openings import CommandTeller
from orrery.run.narration.stories.phrases import CREATE, DONE, STORED
from orrery.run.narration.stories.sources import StorySources
from orrery.run.narration.stories.story import BY_CONTROLLER, BY_KUBELET, BY_SCHEDULER, StepText
from orrery.run.narration.stories.wording import names, pod_addresses, short
from orrery.run.narration.stories.workload import OWNERS, FollowedWorkload, nodes_of

_RUNNING = localized("Running")
_ON_ETCD = localized("etcd is the cluster's database. Only the API server talks to it.")
_CREATES = {
    "Deployment": localized(
        "The Deployment controller creates a ReplicaSet, whose controller asks the API server for {pods}.",
    ),
    "StatefulSet": localized(
        "The StatefulSet wants {pods}. Its controller creates them with fixed names, numbered from 0.",
    ),
    "DaemonSet": localized("The DaemonSet controller creates one Pod for each node that qualifies."),
    "Job": localized("The Job controller sees work that is not done yet, so it creates {pods} to do it."),
}
_COUNTS = localized("Its controller sees no Pod yet, so it asks the API server for {pods}.")


class CreationTeller(CommandTeller):
    @classmethod
    def takes(cls, sources: StorySources, write: PersonWrite) -> bool:
        return write.before is None and write.kind in ("Pod", *OWNERS)

    def opening(self) -> tuple[str, StepText]:
        first = self.writes[0]
        self.placement.is_subject = first.kind in ("Pod", "Deployment")
        if self.command.count > 1:
            sentence = localized(
                "The API server checks {subject}, and stores them in etcd. Nothing runs yet.", subject=self.subject(),
            )
        elif first.kind != "Pod":
            sentence = localized(
                "The API server checks the request and stores {subject} in etcd. It has no Pods yet.",
                subject=self.subject(),
            )
        elif node := node_name_of(first.stored.document):
            sentence = localized(
                "The API server stores the Pod in etcd. It already names {node}, so it bypasses the scheduler.",
                node=short(node),
            )
            self.placement.followed = uid_of(first.stored.document)
        else:
            sentence = localized("The API server checks the request and stores the Pod in etcd. It has no node yet.")
        title = CREATE.filled({"subject": self.subject()})
        return title, StepText("opening", STORED, sentence, _ON_ETCD, about=[each.address for each in self.workloads])

    def is_about(self, uid: str) -> bool:
        return [each.uid for each in self.workloads] == [uid]

    def is_settled(self, workload: FollowedWorkload) -> bool:
        return workload.is_finished if workload.kind == "Job" else workload.is_complete

    def on_event(self, event: TraceEvent) -> None:
        super().on_event(event)
        if not isinstance(event, SandboxChanged | ContainerChanged) or event.uid != self.placement.followed:
            return
        if isinstance(event, SandboxChanged) and event.state == "ready" and self.story.state == "running":
            self.story.tell(_start(event), is_open=True)
        elif event.state == "running":
            self.story.close()

    def advance(self) -> None:
        if self.end_if_deleted():
            return
        first = self.workloads[0]
        if first.kind != "Pod" and first.pods and not self.story.has("pods"):
            sentence = _CREATES.get(first.kind, _COUNTS).filled({"pods": has_pods(first.wanted)})
            title = localized("Pods created")
            decision = first.counted(0) if first.wanted else None
            self.story.tell(
                StepText("pods", title, sentence, about=[first.address], by=BY_CONTROLLER, decision=decision)
            )
        pods = [pod for each in self.workloads for pod in each.pods]
        followed = next((pod for pod in pods if uid_of(pod) == self.placement.followed), None)
        if followed is not None and node_name_of(followed) and self.story.has("filter"):
            self._bound(followed)
        elif not self.placement.is_subject and nodes_of(first.pods):
            self._placed(first, first.pods)
        if self.is_over():
            self._conclude(first)

    def _bound(self, pod: Object) -> None:
        if self.story.has("bind"):
            return
        sentence = localized("The scheduler tells the API server its choice. It never contacts the worker.")
        background = localized("This is called binding: the Pod's entry in etcd gets the name of its node.")
        about = [*pod_addresses([pod]), f"host:{node_name_of(pod)}"]
        title = localized("Bind")
        self.story.tell(StepText("bind", title, sentence, background, about=about, by=(*BY_SCHEDULER, "etcd")))

    def _placed(self, first: FollowedWorkload, pods: list[Object]) -> None:
        self.story.tell(placed(pods, first.wanted))
        is_ordered = dig(first.document, "spec", "podManagementPolicy") == "OrderedReady"
        if is_ordered and 0 < len(first.ready) < first.wanted:
            sentence = localized(
                "Each Pod is created only when the one before it is ready: {ready} of {wanted} so far.",
                ready=len(first.ready), wanted=first.wanted,
            )
            title = localized("In order")
            self.story.tell(
                StepText("order", title, sentence, "podManagementPolicy=OrderedReady", about=[first.address])
            )

    def _conclude(self, first: FollowedWorkload) -> None:
        if len(self.workloads) == 1 and first.is_finished:
            self.conclude(
                DONE,
                localized(
                    "{name} has completed its work after {time}, so nothing is restarted.",
                    name=first.name, time=self.took,
                ),
            )
        elif len(self.workloads) == 1 and first.kind == "Pod":
            self.conclude(
                _RUNNING,
                localized(
                    "The kubelet reports back: {name} is running on {node}, after {time}.",
                    name=first.name, node=names(nodes_of(first.pods)), time=self.took,
                ),
                by=BY_KUBELET,
            )
        else:
            self.conclude_ready(_RUNNING)


def placed(pods: list[Object], count: int) -> StepText:
    """Returns the one step about scheduling in a story that has another subject. `count` Pods are new."""
    first = next(node_name_of(pod) for pod in pods if node_name_of(pod))
    form = (
        localized("The scheduler picks {node}, and leaves it to the kubelet there to start the containers.")
        if count == 1
        else localized(
            "The scheduler picks a node for each Pod, starting with {node}, and leaves it to the kubelets to start "
            "them.",
        )
    )
    sentence = form.filled({"node": short(first)})
    return StepText("placed", localized("Placed"), sentence, about=pod_addresses(pods), by=BY_SCHEDULER)


def _start(event: SandboxChanged) -> StepText:
    node = event.source.partition("/")[0]
    sentence = localized(
        "The kubelet on {node} sees its new Pod, and has the container runtime start it.", node=short(node),
    )
    background = localized("The runtime gives the Pod an address, and pulls the image unless the node already has it.")
    return StepText(
        "start", localized("Start"), sentence, background, about=[f"pod:{event.uid}", f"host:{node}"],
        by=BY_KUBELET,
    )
