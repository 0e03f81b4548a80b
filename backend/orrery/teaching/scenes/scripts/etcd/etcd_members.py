"""An etcd member is replaced while the cluster runs: the new one is a learner first, then a voter."""

from orrery.cluster import ClusterConfig, default_config
from orrery.etcd.member import EtcdMember
from orrery.kernel import MINUTE, SECOND, localized
from orrery.machinery.resources import CONFIGMAPS
from orrery.raft.membership import ConfState
from orrery.teaching.scenes import api, etcd_shell, focus, leader_losses, state, terminal
from orrery.teaching.scenes.scene import START, Do, Expect, Scene, SceneRun, Wait, say

ALL = CONFIGMAPS.path("default")


def _member(run: SceneRun, name: str) -> EtcdMember:
    part = run.cluster.parts[name]
    assert isinstance(part, EtcdMember)
    return part


def _choose(run: SceneRun) -> None:
    """Chooses the last member that is not the leader."""
    leader = state.etcd_leader(run)
    assert leader is not None
    goes = [name for name in state.components(run, "etcd") if name != leader][-1]
    run.notes.update(
        leader=leader, stays=leader.partition("/")[0], goes=goes, host=goes.partition("/")[0],
        id=f"{_member(run, goes).id:x}",
    )


def _conf(run: SceneRun) -> ConfState:
    """The leader's current membership."""
    leader = state.etcd_leader(run)
    return _member(run, leader).raft.conf if leader is not None else ConfState()


def _type(run: SceneRun, what: str, line: str, *, there: bool = False) -> None:
    """Types a line on the host of a remaining member, or of the replaced one."""
    notes = run.notes
    line = line.replace("HOST", notes["host"]).replace("ID", notes["id"])
    line = line.replace("URL", etcd_shell.url_of(run, notes["host"]))
    etcd_shell.type_line(run, what, line, notes["host"] if there else notes["stays"])


def _added(run: SceneRun) -> bool:
    if not etcd_shell.finished(run):
        return False
    text = terminal.output(run, f"add on {run.notes['stays']}")
    run.notes["id"] = text.partition("Member ")[2].split()[0]
    return True


def _has_caught_up(run: SceneRun) -> bool:
    """Whether the learner has applied everything that the leader had at the first call."""
    index = run.notes.setdefault("index", _member(run, run.notes["leader"]).raft.commit)
    part = run.cluster.parts[run.notes["goes"]]
    raft = getattr(part, "raft", None) if isinstance(part, EtcdMember) else None
    return raft is not None and raft.commit >= index


def _promoted(run: SceneRun) -> bool:
    """Requests the promotion until it succeeds: etcd refuses it while the learner is behind."""
    if run.notes.get("typed"):
        if etcd_shell.finished(run) and "promoted" not in terminal.output(run, f"promote on {run.notes['stays']}"):
            run.notes["typed"] = []
    elif run.notes["goes"] not in _conf(run).voters:
        _type(run, "promote", "etcdctl member promote ID")
    return run.notes["goes"] in _conf(run).voters


def _config() -> ClusterConfig:
    """A cluster of its own: its members are not the same afterwards."""
    return default_config()


SCENE = Scene(
    id="etcd-members",
    title=localized("Replacing an etcd member"),
    text=localized(
        "We remove a member and add a new one, which must catch up before it can vote. Writes continue throughout.",
    ),
    config=_config,
    steps=(
        Do("choose", _choose),
        START,
        Do("remove it", lambda run: _type(run, "remove", "etcdctl member remove ID")),
        Wait("there are two voters", lambda run: len(_conf(run).voters) == 2 and etcd_shell.finished(run), 20 * SECOND),
        Wait("a write succeeds", lambda run: api.create_config_map(run, "without-it"), MINUTE),
        Expect("the leader is still the same", lambda run: state.etcd_leader(run) == run.notes["leader"]),
        say("One member is removed via the log. Writes continue but now need both remaining members.",
            leader_losses.ENTRIES),
        Do("clear its disk", lambda run: _type(
            run, "clear", f"systemctl stop etcd; rm -rf {etcd_shell.DATA}", there=True)),
        Wait("it is clear", etcd_shell.finished, 20 * SECOND),
        Do("add a learner", lambda run: _type(
            run, "add", "etcdctl member add HOST --learner --peer-urls=URL")),
        Wait("it is added", _added, 20 * SECOND),
        Expect("it does not vote", lambda run: _conf(run).learners == (run.notes["goes"],)),
        Do("start it", lambda run: _type(run, "start", "systemctl start etcd", there=True)),
        Wait("it has caught up", _has_caught_up, MINUTE),
        Wait("the terminal is free", etcd_shell.finished, 20 * SECOND),
        say("A new member joins as a learner. It receives the log but does not count towards the majority.",
            focus.raft(focus.part("entries"), focus.noted_component("goes"))),
        Wait("it votes", _promoted, MINUTE),
        Expect("there are three voters", lambda run: len(_conf(run).voters) == 3),
        say("The learner catches up and is promoted to follower. There are three voting members again.",
            focus.raft(focus.part("entries"), focus.noted_component("goes"))),
        Do("crash the leader", lambda run: run.actions.fault("crash-process", component=run.notes["leader"])),
        Wait("another leads", lambda run: state.etcd_leader(run) not in (None, run.notes["leader"]), 20 * SECOND),
        Wait("a write succeeds", lambda run: api.create_config_map(run, "with-it"), MINUTE),
        say("The leader crashes. Thanks to the new member, there are enough votes to elect a successor.",
            leader_losses.VOTES),
        Do("restart it", lambda run: run.actions.fault("restart-process", component=run.notes["leader"])),
    ),
)
