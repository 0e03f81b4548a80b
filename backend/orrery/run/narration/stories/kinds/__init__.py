"""One teller for each kind of story. The first one in a list that accepts an action tells it."""

from orrery.kernel import localized
from orrery.run.narration.stories.commands import PersonCommand, PersonWrite
from orrery.run.narration.stories.faults import ObservedFault
from orrery.run.narration.stories.kinds.autoscaling import AutoscalingTeller
from orrery.run.narration.stories.kinds.change import ChangeTeller
from orrery.run.narration.stories.kinds.containers import ContainerTeller
from orrery.run.narration.stories.kinds.creation import CreationTeller
from orrery.run.narration.stories.kinds.deletion import DeletionTeller
from orrery.run.narration.stories.kinds.drain import DrainTeller
from orrery.run.narration.stories.kinds.election import ElectionTeller
from orrery.run.narration.stories.kinds.etcd_write import EtcdWriteTeller, is_for_etcd
from orrery.run.narration.stories.kinds.failover import FailoverTeller
from orrery.run.narration.stories.kinds.fault import FaultTeller
from orrery.run.narration.stories.kinds.lost_nodes import LostNodesTeller
from orrery.run.narration.stories.kinds.machines import MachineTeller
from orrery.run.narration.stories.kinds.refusal import RefusalTeller, is_held_up
from orrery.run.narration.stories.kinds.returning_nodes import ReturningNodesTeller
from orrery.run.narration.stories.kinds.rollout import RolloutTeller
from orrery.run.narration.stories.kinds.scaling import ScalingTeller
from orrery.run.narration.stories.openings import CommandTeller, InjectionTeller
from orrery.run.narration.stories.sources import StorySources
from orrery.run.narration.stories.story import LiveStory
from orrery.run.narration.stories.teller import Storyteller
from orrery.run.narration.stories.wording import short

__all__ = [
    "changed_again", "is_for_etcd", "is_held_up", "is_refusal", "of_command", "of_election", "of_fault", "successor_of",
]

_OF_COMMANDS: tuple[type[CommandTeller], ...] = (
    DrainTeller, MachineTeller, EtcdWriteTeller, RefusalTeller, AutoscalingTeller, RolloutTeller, CreationTeller,
    ScalingTeller, DeletionTeller, ChangeTeller,
)
_OF_FAULTS: tuple[type[InjectionTeller], ...] = (
    ContainerTeller, LostNodesTeller, ReturningNodesTeller, FailoverTeller, ElectionTeller, FaultTeller,
)


def of_command(sources: StorySources, command: PersonCommand) -> type[CommandTeller]:
    return next(kind for kind in _OF_COMMANDS if kind.accepts(sources, command))


def of_fault(sources: StorySources, story: LiveStory, fault: ObservedFault) -> Storyteller:
    fault.look()
    return next(kind for kind in _OF_FAULTS if kind.accepts(sources, fault))(sources, story, fault)


def successor_of(teller: Storyteller) -> Storyteller:
    """Returns another teller if a fault has turned out to need one, as when a full disk ends an etcd member."""
    if not isinstance(teller, FaultTeller) or not teller.is_latest or teller.story.state != "running":
        return teller
    found = of_fault(teller.sources, teller.story, teller.fault)
    return teller if isinstance(found, FaultTeller) else found


def of_election(sources: StorySources, story: LiveStory, fault: ObservedFault) -> Storyteller:
    """Returns the teller of an election that no story has foreseen."""
    return ElectionTeller(sources, story, fault)


def is_refusal(teller: Storyteller) -> bool:
    return isinstance(teller, RefusalTeller)


def changed_again(write: PersonWrite) -> str:
    return localized(
        "A later action has changed {name} again, which replaces this goal.", name=short(write.stored.name),
    )
