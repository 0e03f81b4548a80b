"""A fault or a repair, with the state of the cluster before and after it."""

from collections.abc import Sequence
from typing import NamedTuple

from orrery.kernel import FlowStarted, LocalizedText, localized
from orrery.kernel.faults import FAULTS
from orrery.machinery.resources import NODES
from orrery.records.consensus import QuorumRecord
from orrery.run.diagnosis.faults.control_plane import LEADERS
from orrery.run.facts.machines.open_faults import is_repair
from orrery.run.narration.stories.sources import StorySources
from orrery.run.narration.stories.wording import short
from orrery.run.words.fault_texts import FAULT_TEXTS
from orrery.run.words.names import component_name, cut, pod_name

_CHAOS = localized("Random faults")


class ClusterCondition(NamedTuple):
    """`silent`: the nodes that are off or cut off, and `off` those among them without power. `leaders`: the process
    that works as the scheduler or the controller manager, by its name."""

    quorum: QuorumRecord | None
    silent: tuple[str, ...]
    off: tuple[str, ...]
    leaders: dict[str, str]
    has_api: bool
    has_entry: bool  # the load balancer runs

    @property
    def has_quorum(self) -> bool:
        """Whether etcd has a leader, or can elect one."""
        return self.quorum is not None and self.quorum.together >= self.quorum.needed


def condition_of(sources: StorySources) -> ClusterCondition:
    silences, now_ns = sources.inquire().silences, sources.now_ns
    nodes = [each.name for each in sources.objects.all_of(NODES) if sources.is_worker(each.name)]
    silent = tuple(name for name in nodes if not sources.control_plane.has_heartbeats(name))
    return ClusterCondition(
        sources.quorum.now(), silent, tuple(name for name in silent if not sources.is_on(name)),
        {name: silences.leader(name, now_ns).source for name in LEADERS if silences.works(name, now_ns)},
        not silences.of_api(now_ns), not silences.of_machine(sources.cluster.config.load_balancer.name, now_ns),
    )


class ObservedFault:
    """It is made just before the fault takes effect. The kind of its story follows from what has changed since, so a
    partition that cuts off etcd's leader is an election, like a crash of that leader."""

    def __init__(self, sources: StorySources, start: FlowStarted) -> None:
        self._sources, self.start = sources, start
        self.name, self.subject = start.title.partition(" ")[0], start.subject
        self.is_repair = is_repair(self.name)
        self.before = self.after = condition_of(sources)
        self.outages = [each.id for each in sources.outages.lasting()]  # from before

    def look(self) -> None:
        """Compares the cluster again, because some faults take effect late."""
        self.after = condition_of(self._sources)

    @property
    def has_stopped_api(self) -> bool:
        """Whether it has taken etcd's quorum or the load balancer, which matters more than any node."""
        before, after = self.before, self.after
        return (before.has_quorum and not after.has_quorum) or not after.has_entry

    @property
    def hits_container(self) -> bool:
        return self.name in FAULTS and FAULTS[self.name].target == "container"

    def place(self, nodes: Sequence[str]) -> str:
        """Returns one name for the nodes that it hits, so that a sentence about them is in the singular."""
        if self.name.endswith("-zone"):
            return short(self.subject)
        first, more = short(nodes[0]), len(nodes) - 1
        return (
            localized("{name} (with {more} more)", name=first, more=more) if more else first
        )

    @property
    def title(self) -> str:
        return self._filled(FAULT_TEXTS[self.name].title) if self.name in FAULT_TEXTS else _CHAOS

    @property
    def sentence(self) -> str:
        if self.name in FAULT_TEXTS:
            return self._filled(FAULT_TEXTS[self.name].sentence)
        if self.is_repair:
            return localized("The random faults stop, and are repaired.")
        return localized("From now on, faults are injected at random.")

    def _filled(self, text: LocalizedText) -> str:
        if self.hits_container:
            subject = pod_name(self.subject.split("/")[1])
        elif self.name == "partition":
            subject = cut(" ".join(self.subject.split()).replace("/", "|"))
        else:
            subject = cut(self.subject.replace("|", " – ")) if "|" in self.subject else component_name(self.subject)
        return text.filled({"subject": subject})
