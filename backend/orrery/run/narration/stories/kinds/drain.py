"""Somebody drains a node."""

from orrery.controllers.common.reports import has_pods
from orrery.controllers.workloads.reasons import BudgetCounted
from orrery.kernel import SECOND, localized
from orrery.machinery.objects import Object, controller_of, dig, is_deleting, name_of, node_name_of, uid_of
from orrery.machinery.resources import PODS
from orrery.records.stories import StepActor
from orrery.run.diagnosis.chains.following import chain_of
from orrery.run.diagnosis.chains.nodes import budgets_of, refusal_of
from orrery.run.narration.stories.commands import PersonCommand, PersonWrite
from orrery.run.narration.stories.obstacles import StoryObstacle, answer_of, obstacle_of
from orrery.run.narration.stories.openings import CommandTeller
from orrery.run.narration.stories.phrases import BLOCKED, EVICTED, REFUSED
from orrery.run.narration.stories.sources import StorySources
from orrery.run.narration.stories.story import BY_CONTROLLER, LiveStory, StepText
from orrery.run.narration.stories.teller import CONFIRMS_NS
from orrery.run.narration.stories.wording import as_sentence, both, called, fitting, joined, names, pod_addresses, short
from orrery.run.narration.stories.workload import FollowedWorkload, can_move, nodes_of, workloads_of

GIVES_UP_NS = 3 * SECOND  # kubectl asks for its first eviction much sooner
_BY_KUBECTL: tuple[StepActor, ...] = ("kubectl",)
_DRAINED = localized("Drained")


def _node_of(sources: StorySources, command: PersonCommand) -> str:
    """A node that is cordoned already is not written, so then its Pods name it."""
    for write in command.writes:
        if write.kind in ("Node", "Pod"):
            return write.stored.name if write.kind == "Node" else node_name_of(write.stored.document)
    pod = command.refusal and sources.objects.get(PODS, command.refusal.namespace, command.refusal.name)
    return node_name_of(pod.document) if pod else ""


class DrainTeller(CommandTeller):
    topic = "budget"

    def __init__(self, sources: StorySources, story: LiveStory, command: PersonCommand) -> None:
        self._node = _node_of(sources, command)
        self._blocked_at = 0  # how many Pods were evicted when a budget blocked the drain
        written = (each.before or {} for each in command.writes if each.kind == "Pod")
        self._pods = {uid_of(pod): pod for pod in (*written, *sources.pods_on(self._node)) if can_move(pod)}
        super().__init__(sources, story, command)
        self.follow(workloads_of(sources, self._pods.values()))
        self._known = {uid_of(pod) for each in self.workloads for pod in each.pods}

    @classmethod
    def accepts(cls, sources: StorySources, command: PersonCommand) -> bool:
        words = command.line.split()
        return words[:1] == ["kubectl"] and "drain" in words[:4] and bool(_node_of(sources, command))

    def take(self, write: PersonWrite) -> None:
        """The Pods are known from the node."""

    def opening(self) -> tuple[str, StepText]:
        node = short(self._node)
        cordoned = localized("{node} accepts no new Pods.", node=node)
        sentence = both(
            cordoned,
            localized("To drain it, kubectl has to evict {pods} there.", pods=has_pods(len(self._pods)))
            if self._pods
            else "",
        )
        background = localized(
            "To evict a Pod is to ask the API server to delete it, if its disruption budget allows that.",
        )
        about = [f"host:{self._node}", *pod_addresses(self._pods.values())]
        title = localized("Drain {node}", node=node)
        return title, StepText("opening", localized("Cordoned"), sentence, background, about=about)

    def own_outages(self) -> tuple[str, ...]:
        return ("outage/eviction",) if self.story.has("refused") and self.story.state != "done" else ()

    def stuck(self, workload: FollowedWorkload, obstacle: StoryObstacle) -> str:
        sentence = super().stuck(workload, obstacle)
        if any(uid_of(pod) in self._pods for pod in self.sources.pods_on(self._node)):
            return sentence
        drained = localized("{node} is drained.", node=short(self._node))
        return fitting(joined(drained, sentence), sentence)

    def advance(self) -> None:
        left = [pod for pod in self.sources.pods_on(self._node) if uid_of(pod) in self._pods]
        staying = [pod for pod in left if not is_deleting(pod)]
        if not dig(self.sources.node(self._node), "spec", "unschedulable"):
            self.story.end(
                StepText(
                    "result", localized("Called off"),
                    localized(
                        "{node} is no longer cordoned. Pods that have left do not move back.", node=short(self._node),
                    ),
                )
            )
            return
        inquiry = self.sources.inquire()
        refused = [pod for pod in staying if refusal_of(inquiry, pod)]
        self._evicted(len(self._pods) - len(staying))
        if refused and not self.story.has("refused"):
            self.story.tell(
                StepText(
                    "refused", REFUSED,
                    localized(
                        "The API server refuses to evict {pod}, because a disruption budget protects it.",
                        pod=called(refused[0]),
                    ),
                    localized("kubectl asks again every 5 s."), "wait",
                    pod_addresses(refused), _BY_KUBECTL,
                )
            )
        self.tell_outage()
        if left:
            self._wait_for(left, staying, refused)
        elif self.is_over():
            self._conclude()

    def _evicted(self, count: int) -> None:
        new = [pod for each in self.workloads for pod in each.active if uid_of(pod) not in self._known]
        if not count or not new:
            return
        if self.story.state == "blocked" and self.story.latest_key == "budget" and count > self._blocked_at:
            self.story.tell(
                StepText(
                    "allowed", localized("Allowed"),
                    localized("The budget now has a Pod to spare, so kubectl's next attempt succeeds."),
                    about=pod_addresses(new), by=_BY_KUBECTL,
                )
            )
        elif nodes_of(new) and not self.story.has("budget"):
            self.story.tell(
                StepText(
                    "evicted", EVICTED,
                    localized(
                        "kubectl has evicted {count} of {total}. A Pod never moves, so its controller starts a new "
                        "one, on {nodes}.",
                        count=count, total=len(self._pods), nodes=names(nodes_of(new)),
                    ),
                    about=pod_addresses(new), by=(*_BY_KUBECTL, *BY_CONTROLLER),
                )
            )

    def _wait_for(self, left: list[Object], staying: list[Object], refused: list[Object]) -> None:
        if self.story.quiet_ns < CONFIRMS_NS or self.tell_obstacle():
            return
        if refused:
            self._blocked_at = len(self._pods) - len(staying)
            self._block_by_budget(refused[0])
        elif len(staying) == len(self._pods) and not self.story.has("refused") and self.story.quiet_ns >= GIVES_UP_NS:
            self._give_up(staying)
        elif not staying and (obstacle := obstacle_of(self.sources.inquire(), left[0], {})) and obstacle.is_lasting:
            sentence = fitting(
                localized("The drain cannot finish, because {cause}.", cause=obstacle.cause),
                as_sentence(obstacle.cause),
            )
            self.story.block(StepText("stays", BLOCKED, sentence, obstacle.background, "bad", pod_addresses(left)))

    def _block_by_budget(self, pod: Object) -> None:
        inquiry = self.sources.inquire()
        refusal = refusal_of(inquiry, pod)
        budgets = budgets_of(inquiry, refusal) if refusal is not None else []
        counted = inquiry.report(budgets[0], BudgetCounted) if len(budgets) == 1 else None
        if counted is None:
            sentence = localized(
                "The drain cannot go on until the budgets that cover {pod} are changed.", pod=called(pod),
            )
        else:
            helps = counted.reason.setting.startswith("minAvailable") and "%" not in counted.reason.setting
            sentence = localized(
                "The budget {name} requires {needed} to stay ready, and there is none to spare. {remedy}",
                name=short(name_of(budgets[0])), needed=has_pods(counted.reason.needed),
                remedy=localized("Add a replica to continue.")
                if helps
                else localized("Relax it to continue."),
            )
        background = answer_of(chain_of(inquiry, pod)[:2][-1:])
        self.story.block(StepText("budget", BLOCKED, sentence, background, "bad", pod_addresses([pod]), _BY_KUBECTL))

    def _give_up(self, staying: list[Object]) -> None:
        bare = next((pod for pod in staying if controller_of(pod) is None), None)
        sentence = (
            localized(
                "kubectl evicts nothing, because no controller would replace {pod}. It needs --force for that.",
                pod=called(bare),
            )
            if bare is not None
            else localized(
                "kubectl has not evicted any Pod, and the node stays cordoned. The command's output says why.",
            )
        )
        self.story.block(StepText("gave-up", BLOCKED, sentence, tone="bad", about=pod_addresses(staying)))

    def _conclude(self) -> None:
        node, bare = short(self._node), [pod for pod in self._pods.values() if controller_of(pod) is None]
        if not self._pods:
            sentence = localized("{node} is drained already: it runs no Pods that could move.", node=node)
        elif bare:
            sentence = localized(
                "{node} is drained. Nothing replaces {pods}, which no controller owned.",
                node=node, pods=names(map(called, bare)),
            )
        else:
            sentence = localized("{node} is drained, and all replacements are ready.", node=node)
        background = localized("Pods of DaemonSets stay. The node takes no new Pods until you uncordon it.")
        self.conclude(_DRAINED, both(sentence, self.recovery()), background, [f"host:{self._node}"])
