"""Somebody adds or removes a machine, deletes its Node, or changes etcd's settings."""

from orrery.kernel import SECOND, localized
from orrery.machinery.objects import condition_is_true, uid_of
from orrery.run.events.flow_titles import parse_title
from orrery.run.narration.stories.commands import PersonCommand, PersonWrite
from orrery.run.narration.stories.openings import CommandTeller
from orrery.run.narration.stories.phrases import BLOCKED, DONE, IN_EFFECT, REMOVE, STILL_NOT_READY
from orrery.run.narration.stories.reactions import SETTLES_NS, StoryReactions
from orrery.run.narration.stories.sources import StorySources
from orrery.run.narration.stories.story import LiveStory, StepText
from orrery.run.narration.stories.wording import both, pod_addresses, short
from orrery.run.narration.stories.workload import can_move, workloads_of
from orrery.run.words.names import cut

JOINS_NS = 90 * SECOND


def _deleted_node(command: PersonCommand) -> str:
    return next((each.stored.name for each in command.writes if each.kind == "Node" and each.is_deletion), "")


class MachineTeller(CommandTeller):
    def __init__(self, sources: StorySources, story: LiveStory, command: PersonCommand) -> None:
        self._node = _deleted_node(command) or command.start.subject.removeprefix("nodes/")
        self._verb = parse_title(command.start).what if command.start.subject.startswith("nodes/") else ""
        if command.start.source != "outside":
            self._verb = "forget"
        self._about = [f"host:{self._node}"] if self._verb else []
        super().__init__(sources, story, command)
        self._reactions = StoryReactions(self)
        self._pods = {uid_of(pod): pod for pod in sources.pods_on(self._node) if can_move(pod)}
        self.follow(workloads_of(sources, self._pods.values()))

    @classmethod
    def accepts(cls, sources: StorySources, command: PersonCommand) -> bool:
        return command.start.source == "outside" or bool(_deleted_node(command))

    def take(self, write: PersonWrite) -> None:
        """The workloads are known from the node."""

    def opening(self) -> tuple[str, StepText]:
        node = short(self._node)
        title: str
        if self._verb == "create":
            title, sentence = (
                localized("Add {node}", node=node),
                localized("A new machine, {node}, boots. The cluster does not know about it yet.", node=node),
            )
        elif self._verb == "forget":
            title, sentence = (
                REMOVE.filled({"node": node}),
                localized("The API server deletes the Node {node}. That does not switch its machine off.", node=node),
            )
        elif self._verb == "delete":
            title, sentence = (
                REMOVE.filled({"node": node}),
                localized("The machine {node} is switched off for good, with everything that ran on it.", node=node),
            )
        else:
            title, sentence = (
                cut(self.command.start.title),
                localized("You change the machines of the cluster: {what}.", what=cut(self.command.start.title, 60)),
            )
        return title, StepText("opening", localized("Machines"), sentence, about=self._about)

    def advance(self) -> None:
        if self._verb == "create":
            self._join()
        elif self._verb:
            self._leave()
        else:
            self._reactions.tell()
            if self._reactions.are_over and self.is_over():
                self.conclude(DONE, IN_EFFECT)

    def _join(self) -> None:
        node, name = self.sources.node(self._node), short(self._node)
        if node is not None and not self.story.has("registered"):
            self.story.tell(
                StepText(
                    "registered", localized("Registered"),
                    localized("Its kubelet registers with the API server, which stores a Node object for it."),
                    about=self._about,
                )
            )
        elif node is not None and condition_is_true(node, "Ready") and self.story.quiet_ns >= SETTLES_NS:
            self.conclude(
                "Ready",
                localized(
                    "{node} is Ready and can take Pods. Running Pods do not move there: the scheduler only places new "
                    "ones.",
                    node=name,
                ),
                about=self._about,
            )
        elif self.story.quiet_ns > JOINS_NS:
            self.story.block(
                StepText("silent", BLOCKED, STILL_NOT_READY.filled({"name": name}), tone="bad", about=self._about)
            )

    def _leave(self) -> None:
        left = [pod for pod in self.sources.pods_on(self._node) if uid_of(pod) in self._pods]
        self.tell_outage()
        if self.sources.node(self._node) is not None:
            if self.story.quiet_ns > JOINS_NS:
                self.tell_obstacle()
        elif left:
            self.story.tell(
                StepText(
                    "orphans", localized("Node deleted"),
                    localized(
                        "Its Node object is deleted. Its Pods stay until the Pod garbage collector is sure the node "
                        "is gone.",
                    ),
                    tone="wait", about=pod_addresses(left),
                )
            )
        elif self.is_over():
            gone = localized("{node} has left the cluster.", node=short(self._node))
            replaced = localized("Its Pods have been replaced elsewhere.")
            is_replaced = self.workloads and not any(each.is_gone for each in self.workloads)
            self.conclude(DONE, both(both(gone, replaced if is_replaced else ""), self.recovery()))
