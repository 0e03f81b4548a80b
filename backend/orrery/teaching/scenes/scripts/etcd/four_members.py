"""Four etcd members: a majority is three, so they survive the loss of only one, like three members."""

from orrery.cluster import ClusterConfig
from orrery.etcd.events import VotesCounted
from orrery.kernel import MINUTE, SECOND, localized
from orrery.teaching.scenes import api, leader_losses, state, trace
from orrery.teaching.scenes.scene import START, Do, Expect, Scene, SceneRun, Wait, say


def four() -> ClusterConfig:
    return leader_losses.cluster_config(4, "four")


def _needed(run: SceneRun) -> list[int]:
    return [event.needed for event in trace.events(run, VotesCounted)]


SCENE = Scene(
    id="four-members",
    title=localized("Why not four?"),
    text=localized(
        "With four members, a majority is three. The cluster still tolerates only one failure, but every write has to "
        "wait for one more member.",
    ),
    config=four,
    steps=(
        Do("listen", lambda run: trace.listen(run, VotesCounted)),
        Expect("there are four members", lambda run: len(state.components(run, "etcd")) == 4),
        START,
        Wait("a write succeeds", lambda run: api.create_config_map(run, "all-four"), MINUTE),
        say("With four members, a majority is three: every write waits for three copies.", leader_losses.ENTRIES),
        Do("crash the leader", leader_losses.crash_leader),
        Wait("another leads", leader_losses.has_new_leader, 20 * SECOND),
        Expect("three votes were needed", lambda run: set(_needed(run)) == {3}),
        Wait("a write succeeds", lambda run: api.create_config_map(run, "three-left"), MINUTE),
        say("The leader crashes. Electing a new one takes all three remaining votes.", leader_losses.VOTES),
        Do("crash the new leader", leader_losses.crash_leader),
        Wait("a write fails", leader_losses.is_refused, 2 * MINUTE),
        Expect("there is no leader", lambda run: state.etcd_leader(run) is None),
        say("Two out of four is not a majority, so writes fail. Four members tolerate no more failures than three.",
            leader_losses.VOTES),
        Do("restart them", leader_losses.restart_members),
        Wait("a write succeeds again", lambda run: api.create_config_map(run, "three-again"), 2 * MINUTE, aside=True),
    ),
)
