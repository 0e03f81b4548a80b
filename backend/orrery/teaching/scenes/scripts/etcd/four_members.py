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
    title=localized("Why not four?", "왜 넷이 아닌가"),
    text=localized(
        "With four members, a majority is three. The cluster still tolerates only one failure, but every write has to "
        "wait for one more member.",
        "넷의 과반은 셋입니다. 셋일 때처럼 하나만 잃을 수 있는데, 쓰기마다 한 멤버의 저장을 더 기다립니다.",
    ),
    config=four,
    steps=(
        Do("listen", lambda run: trace.listen(run, VotesCounted)),
        Expect("there are four members", lambda run: len(state.components(run, "etcd")) == 4),
        START,
        Wait("a write succeeds", lambda run: api.create_config_map(run, "all-four"), MINUTE),
        say("With four members, a majority is three: every write waits for three copies.",
            "멤버가 넷이면 과반은 셋입니다. 모든 쓰기가 세 멤버의 저장을 기다립니다.",
            leader_losses.ENTRIES),
        Do("crash the leader", leader_losses.crash_leader),
        Wait("another leads", leader_losses.has_new_leader, 20 * SECOND),
        Expect("three votes were needed", lambda run: set(_needed(run)) == {3}),
        Wait("a write succeeds", lambda run: api.create_config_map(run, "three-left"), MINUTE),
        say("The leader crashes. Electing a new one takes all three remaining votes.",
            "리더가 죽습니다. 남은 셋이 모두 찬성해야 새 리더가 됩니다.",
            leader_losses.VOTES),
        Do("crash the new leader", leader_losses.crash_leader),
        Wait("a write fails", leader_losses.is_refused, 2 * MINUTE),
        Expect("there is no leader", lambda run: state.etcd_leader(run) is None),
        say("Two out of four is not a majority, so writes fail. Four members tolerate no more failures than three.",
            "넷 중 둘은 과반이 아니어서 쓰기가 실패합니다. 넷도 셋처럼 하나만 잃을 수 있습니다.",
            leader_losses.VOTES),
        Do("restart them", leader_losses.restart_members),
        Wait("a write succeeds again", lambda run: api.create_config_map(run, "three-again"), 2 * MINUTE, aside=True),
    ),
)
