"""Five etcd members: a majority is three, so they survive the loss of two."""

from orrery.cluster import ClusterConfig
from orrery.kernel import MINUTE, SECOND, localized
from orrery.teaching.scenes import api, leader_losses, state
from orrery.teaching.scenes.scene import START, Do, Expect, Scene, Wait, say


def five() -> ClusterConfig:
    return leader_losses.cluster_config(5, "five")


SCENE = Scene(
    id="five-members",
    title=localized("Five members survive the loss of two"),
    text=localized(
        "With five members, a majority is three. Writes continue after two members fail, but stop when a third does.",
    ),
    config=five,
    steps=(
        Expect("there are five members", lambda run: len(state.components(run, "etcd")) == 5),
        START,
        Do("crash the leader", leader_losses.crash_leader),
        Wait("another leads", leader_losses.has_new_leader, 20 * SECOND),
        Wait("a write succeeds", lambda run: api.create_config_map(run, "four-left"), MINUTE),
        say("The leader crashes. The four remaining members elect a new one.", leader_losses.VOTES),
        Do("crash the new leader", leader_losses.crash_leader),
        Wait("another leads again", leader_losses.has_new_leader, 20 * SECOND),
        Wait("a write succeeds still", lambda run: api.create_config_map(run, "three-left"), MINUTE),
        say("A second member crashes. Three out of five is still a majority, so writes succeed.",
            leader_losses.ENTRIES),
        Do("crash the third leader", leader_losses.crash_leader),
        Wait("a write fails", leader_losses.is_refused, 2 * MINUTE),
        Expect("there is no leader", lambda run: state.etcd_leader(run) is None),
        say("A third member crashes. Two out of five is not a majority, so writes fail.", leader_losses.VOTES),
        Do("restart them", leader_losses.restart_members),
        Wait("they have caught up", leader_losses.have_caught_up, 2 * MINUTE),
        Wait("a write succeeds again", lambda run: api.create_config_map(run, "five-again"), 2 * MINUTE),
        say("All three come back and catch up. Writes succeed again.", leader_losses.ENTRIES),
    ),
)
