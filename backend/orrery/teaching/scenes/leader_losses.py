"""Steps and pictures for scenes in which etcd loses members."""

from dataclasses import replace

from orrery.cluster import ClusterConfig, default_config
from orrery.cluster.config import etcd_hosts
from orrery.etcd.member import EtcdMember
from orrery.machinery.resources import CONFIGMAPS
from orrery.teaching.scenes import api, focus, manifests, state
from orrery.teaching.scenes.scene import SceneRun

ALL = CONFIGMAPS.path("default")


VOTES = focus.raft(focus.part("votes"))
ENTRIES = focus.raft(focus.part("entries"))


def cluster_config(members: int, name: str) -> ClusterConfig:
    """The default cluster, with this many etcd members, each on its own host."""
    hosts = etcd_hosts([f"etcd{number}" for number in range(1, members + 1)])
    return replace(default_config(), name=name, etcd=hosts)


def crash_leader(run: SceneRun) -> None:
    leader = state.etcd_leader(run)
    assert leader is not None
    run.notes.update(leader=leader, term=state.etcd_term(run))
    run.notes.setdefault("dead", []).append(leader)
    run.actions.fault("crash-process", component=leader)


def restart_members(run: SceneRun) -> None:
    """Starts the crashed members again."""
    for member in run.notes["dead"]:
        run.actions.fault("restart-process", component=member)


def has_new_leader(run: SceneRun) -> bool:
    return state.etcd_leader(run) not in (None, run.notes["leader"])


def have_caught_up(run: SceneRun) -> bool:
    """Whether the restarted members follow the leader and have committed its whole log."""
    leader = state.etcd_leader(run)
    if leader is None:
        return False
    parts = [run.cluster.parts[name] for name in (leader, *run.notes["dead"])]
    rafts = [part.raft for part in parts if isinstance(part, EtcdMember) and part.process.alive and part.is_up]
    return len(rafts) == len(parts) and all(
        (raft.leader, raft.commit) == (leader, rafts[0].log.last_index) for raft in rafts)


def is_refused(run: SceneRun) -> bool:
    """Writes once; whether the write has failed."""
    if run.notes.get("refused") is None:
        api.send(run, "refused", "POST", ALL, manifests.config_map("refused"))
    return api.code(run, "refused") >= 500
