"""Two of three etcd members crash: without a majority there are no writes, but running Pods keep running."""

from orrery.kernel import MINUTE, SECOND, localized
from orrery.machinery.objects import dig
from orrery.machinery.resources import CONFIGMAPS
from orrery.teaching.scenes import api, focus, leader_losses, manifests, state
from orrery.teaching.scenes.scene import START, Do, Expect, Scene, SceneRun, Wait, say

ALL = CONFIGMAPS.path("default")
ONE = CONFIGMAPS.path("default", "vote")


def _crash_one(run: SceneRun) -> None:
    """Crashes the first follower."""
    members = state.components(run, "etcd")
    run.notes["dead"] = [member for member in members if member != state.etcd_leader(run)][:1]
    run.actions.fault("crash-process", component=run.notes["dead"][0])


def _make(run: SceneRun) -> bool:
    """Creates an object. Retries if the answer comes from the API server next to the crashed member."""
    if run.notes.get("made") is None or api.code(run, "made") >= 500:
        api.send(run, "made", "POST", ALL, manifests.config_map("vote", votes="2"))
    return api.code(run, "made") == 201


def _crash_leader(run: SceneRun) -> None:
    leader = state.etcd_leader(run)
    assert leader is not None
    run.notes["dead"].append(leader)
    run.actions.fault("crash-process", component=leader)


SCENE = Scene(
    id="quorum-loss",
    title=localized("When quorum is lost"),
    text=localized(
        "Writes still succeed when one of three members fails. When two fail, there is no majority and writes stop, "
        "but existing Pods keep running.",
    ),
    steps=(
        Do("run two Pods", lambda run: run.actions.apply([manifests.deployment("steady", replicas=2)])),
        Wait("both are Ready", lambda run: len(state.ready_pods(run, "steady")) == 2, 2 * MINUTE),
        START,
        Do("crash a follower", _crash_one),
        Wait("a write succeeds", _make, 30 * SECOND),
        say("A follower crashes. Two out of three is still a majority, so writes succeed.", leader_losses.ENTRIES),
        Do("crash the leader", _crash_leader),
        Do("write", lambda run: api.send(
            run, "lost", "PATCH", ONE, {"data": {"votes": "1"}}, content_type=api.MERGE_PATCH)),
        Wait("the write fails", lambda run: api.code(run, "lost") >= 500, 2 * MINUTE),
        Expect("there is no leader", lambda run: state.etcd_leader(run) is None),
        say("The leader crashes too. The last member cannot win an election alone, so writes fail.",
            leader_losses.VOTES),
        Expect("the Pods keep running", lambda run: all(
            container["state"].get("running") for pod in state.pods(run, "steady")
            for container in pod["status"]["containerStatuses"])),
        Expect("nothing was written",
               lambda run: dig(state.stored(run, CONFIGMAPS, "vote"), "data", "votes") == "2"),
        say("etcd has no quorum, but the Pods on the workers keep running.",
            focus.overview(focus.all_of("etcd"), focus.pods("steady"))),
        Do("restart both", leader_losses.restart_members),
        Wait("there is a leader", state.etcd_leader, MINUTE),
        Wait("the write succeeds now", lambda run: _try(run), 2 * MINUTE),
        Wait("the Pods are Ready", lambda run: len(state.ready_pods(run, "steady")) == 2, 2 * MINUTE),
        say("Both members come back with their logs intact. A leader is elected, and writes succeed again.",
            leader_losses.ENTRIES),
    ),
)


def _try(run: SceneRun) -> bool:
    return api.retry(run, "try", "PATCH", ONE, {"data": {"votes": "3"}}, content_type=api.MERGE_PATCH)
