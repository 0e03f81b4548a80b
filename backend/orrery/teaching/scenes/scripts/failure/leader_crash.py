"""etcd's leader crashes, a new one is elected, and the writes that waited succeed."""

from orrery.kernel import MILLISECOND, SECOND, localized
from orrery.machinery.resources import CONFIGMAPS
from orrery.teaching.scenes import api, focus, leader_losses, state
from orrery.teaching.scenes.scene import START, Do, Expect, Scene, SceneRun, Wait, say

WAITED_NS = 500 * MILLISECOND  # less than an election timeout


def _waits(run: SceneRun) -> bool:
    api.create_config_map(run, "patient")
    return run.kernel.now_ns - run.step_ns >= WAITED_NS


def _new_leader(run: SceneRun) -> bool:
    leader = state.etcd_leader(run)
    return leader is not None and leader != run.notes["leader"] and state.etcd_term(run) > run.notes["term"]


SCENE = Scene(
    id="leader-crash",
    title=localized("When the etcd leader crashes"),
    text=localized(
        "The leader crashes. Writes have to wait until a follower's election timer expires and a new leader is "
        "elected.",
    ),
    steps=(
        Wait("etcd has a leader", state.etcd_leader),
        START,
        Wait("a write succeeds", lambda run: api.create_config_map(run, "before-the-crash")),
        say("The leader replicates every write to its two followers.", leader_losses.ENTRIES),
        Do("crash the leader", leader_losses.crash_leader),
        Wait("a write has waited for a while", _waits, 10 * SECOND),
        Expect("it is not stored yet", lambda run: state.stored(run, CONFIGMAPS, "patient") is None),
        say("The leader crashes. A write has to wait while the followers' election timers count down.",
            leader_losses.VOTES),
        Wait("another member leads in a higher term", _new_leader, 10 * SECOND),
        say("A follower starts an election. It wins two of three votes and leads the new term.", leader_losses.VOTES),
        Wait("the write has succeeded", lambda run: api.create_config_map(run, "patient"), 30 * SECOND),
        say("The write succeeds, because the new leader and one follower form a majority.", leader_losses.ENTRIES),
        Do("restart the old leader", leader_losses.restart_members),
        Wait("it has caught up", leader_losses.have_caught_up),
        say("The old leader comes back as a follower and receives the entries it missed.",
            focus.raft(focus.part("entries"), focus.noted_component("leader"))),
    ),
)
