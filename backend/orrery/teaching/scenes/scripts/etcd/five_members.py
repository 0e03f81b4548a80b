"""Five etcd members: a majority is three, so they survive the loss of two."""

from orrery.cluster import ClusterConfig
from orrery.kernel import MINUTE, SECOND, localized
from orrery.teaching.scenes import api, leader_losses, state
from orrery.teaching.scenes.scene import START, Do, Expect, Scene, Wait, say


def five() -> ClusterConfig:
    return leader_losses.cluster_config(5, "five")


SCENE = Scene(
    id="five-members",
    title=localized("Five members survive the loss of two", "다섯은 둘을 잃어도 된다"),
    text=localized(
        "With five members, a majority is three. Writes continue after two members fail, but stop when a third does.",
        "다섯의 과반은 셋입니다. 둘을 잃어도 쓰기가 되고, 셋째를 잃으면 멈춥니다.",
    ),
    config=five,
    steps=(
        Expect("there are five members", lambda run: len(state.components(run, "etcd")) == 5),
        START,
        Do("crash the leader", leader_losses.crash_leader),
        Wait("another leads", leader_losses.has_new_leader, 20 * SECOND),
        Wait("a write succeeds", lambda run: api.create_config_map(run, "four-left"), MINUTE),
        say("The leader crashes. The four remaining members elect a new one.",
            "리더가 죽습니다. 다섯 중 넷이 남아 투표로 새 리더를 선출합니다.",
            leader_losses.VOTES),
        Do("crash the new leader", leader_losses.crash_leader),
        Wait("another leads again", leader_losses.has_new_leader, 20 * SECOND),
        Wait("a write succeeds still", lambda run: api.create_config_map(run, "three-left"), MINUTE),
        say("A second member crashes. Three out of five is still a majority, so writes succeed.",
            "두 번째 멤버가 죽습니다. 다섯 중 셋은 아직 과반이므로 쓰기가 됩니다.",
            leader_losses.ENTRIES),
        Do("crash the third leader", leader_losses.crash_leader),
        Wait("a write fails", leader_losses.is_refused, 2 * MINUTE),
        Expect("there is no leader", lambda run: state.etcd_leader(run) is None),
        say("A third member crashes. Two out of five is not a majority, so writes fail.",
            "세 번째 멤버가 죽습니다. 다섯 중 둘은 과반이 아니어서 쓰기가 실패합니다.",
            leader_losses.VOTES),
        Do("restart them", leader_losses.restart_members),
        Wait("they have caught up", leader_losses.have_caught_up, 2 * MINUTE),
        Wait("a write succeeds again", lambda run: api.create_config_map(run, "five-again"), 2 * MINUTE),
        say("All three come back and catch up. Writes succeed again.",
            "세 멤버가 모두 돌아와 로그를 따라잡습니다. 다시 쓰기가 됩니다.",
            leader_losses.ENTRIES),
    ),
)
