"""The network splits. etcd's leader is in the minority and steps down, and the majority elects a new one."""

from orrery.etcd.events import EtcdApplied, RaftStateChanged
from orrery.etcd.member import EtcdMember
from orrery.kernel import MILLISECOND, MINUTE, SECOND, localized
from orrery.machinery.resources import CONFIGMAPS
from orrery.teaching.scenes import api, focus, leader_losses, manifests, state, trace
from orrery.teaching.scenes.scene import START, Do, Expect, Scene, SceneRun, Wait, say

ALL = CONFIGMAPS.path("default")
ONE = CONFIGMAPS.path("default", "border")
KEY = CONFIGMAPS.key("default", "border")
FAR_BEHIND = 8
UNNOTICED_NS = 400 * MILLISECOND  # less than an election timeout


def _split(run: SceneRun) -> None:
    leader = state.etcd_leader(run)
    assert leader is not None
    alone = leader.partition("/")[0]
    others = [member.partition("/")[0] for member in state.components(run, "etcd") if member != leader]
    run.notes.update(leader=leader, term=state.etcd_term(run), alone=alone, others=others)
    run.actions.fault("partition", groups=[[alone], others])


def _heal(run: SceneRun) -> None:
    for other in run.notes["others"]:
        run.actions.fault("heal-link", a=run.notes["alone"], b=other)


def _stepped_down(run: SceneRun) -> bool:
    changes = trace.events(run, RaftStateChanged, member=run.notes["leader"])
    return bool(changes) and changes[-1].role != "leader"


def _another_leads(run: SceneRun) -> bool:
    leader = state.etcd_leader(run)
    return leader not in (None, run.notes["leader"]) and state.etcd_term(run) > run.notes["term"]


def _write(run: SceneRun) -> bool:
    """Writes, again after each failure: the API server that is cut off cannot write."""
    return api.retry(run, "write", "PATCH", ONE, {"data": {"side": "majority"}}, content_type=api.MERGE_PATCH)


def _read(run: SceneRun) -> bool:
    return api.retry(run, "read", "GET", ONE)


def _has_it(run: SceneRun) -> bool:
    """Whether the isolated member has applied the majority's write."""
    applied = trace.events(run, EtcdApplied, member=run.notes["leader"])
    return any(key == KEY and "majority" in value for event in applied for key, value, _, _ in event.puts)


def _behind(run: SceneRun) -> int:
    """By how many entries the log of the isolated member is shorter than the longest."""
    parts = [run.cluster.parts[name] for name in state.components(run, "etcd")]
    ends = {part.name: part.raft.log.last_index for part in parts if isinstance(part, EtcdMember)}
    return max(ends.values()) - ends[run.notes["leader"]]


def _one_leader_a_term(run: SceneRun) -> bool:
    leaders: dict[int, str] = {}
    return all(
        leaders.setdefault(event.term, event.member) == event.member
        for event in trace.events(run, RaftStateChanged, role="leader")
    )


def _same_everywhere(run: SceneRun) -> bool:
    """Whether all members applied the same entry at each index."""
    applied: dict[int, tuple[object, ...]] = {}
    for event in trace.events(run, EtcdApplied):
        entry = (event.term, event.puts, event.deletes)
        if applied.setdefault(event.index, entry) != entry:
            return False
    return True


SCENE = Scene(
    id="partition",
    title=localized("When the network splits"),
    text=localized(
        "A leader that is cut off from the majority steps down, and the other members elect a new one. When the "
        "network recovers, the isolated member catches up.",
    ),
    steps=(
        Do("listen", lambda run: trace.listen(run, RaftStateChanged, EtcdApplied)),
        Do("create", lambda run: api.send(run, "made", "POST", ALL, manifests.config_map("border", side="both"))),
        Wait("it is created", lambda run: api.code(run, "made") == 201),
        START,
        Do("split the network", _split),
        Wait("heartbeats are lost", lambda run: run.kernel.now_ns - run.step_ns >= UNNOTICED_NS),
        say("A network partition isolates the leader. It still acts as leader but cannot reach a majority.",
            leader_losses.VOTES),
        Wait("the old leader steps down", _stepped_down, 10 * SECOND),
        Wait("the majority has a leader of a higher term", _another_leads, 10 * SECOND),
        say("The old leader steps down. The other two members elect a new leader in a higher term.",
            leader_losses.VOTES),
        Wait("a write succeeds on the majority's side", _write, 2 * MINUTE),
        Wait("more entries follow", lambda run: _behind(run) >= FAR_BEHIND, MINUTE),
        Expect("the cut-off member does not have it", lambda run: not _has_it(run)),
        say("The majority keeps accepting writes, while the isolated member's log falls behind.",
            leader_losses.ENTRIES),
        Do("heal", _heal),
        Wait("the cut-off member has caught up", _has_it, MINUTE),
        Wait("a read is answered", _read, 2 * MINUTE),
        Expect("with the new value", lambda run: api.answer(run, "read").body["data"] == {"side": "majority"}),
        Expect("never two leaders in one term", _one_leader_a_term),
        Expect("all members applied the same", _same_everywhere),
        say("The partition heals. The old leader follows the new one, and all logs match again.",
            focus.raft(focus.part("entries"), focus.noted_component("leader"))),
    ),
)
