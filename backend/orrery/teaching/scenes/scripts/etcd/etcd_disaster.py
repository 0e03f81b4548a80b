"""Two of three members lose their disks, and a new cluster is started from a snapshot."""

from orrery.cluster import ClusterConfig, default_config
from orrery.kernel import MINUTE, localized
from orrery.machinery.objects import dig
from orrery.machinery.resources import CONFIGMAPS, DEPLOYMENTS
from orrery.teaching.scenes import api, etcd_shell, focus, manifests, state
from orrery.teaching.scenes.scene import START, Do, Expect, Scene, SceneRun, Wait, say

FILE = "/var/backups/etcd.db"
SAVED = f"file:cp-1:{FILE}"
ALL = CONFIGMAPS.path("default")


def _bumped(run: SceneRun) -> bool:
    found = run.projections.objects.get(CONFIGMAPS, "default", "try")
    return found is not None and etcd_shell.BUMP < found.revision < 2 * etcd_shell.BUMP


def _files(run: SceneRun) -> list[str]:
    return [f"file:{host}:{FILE}" for host in etcd_shell.hosts(run)]


def _config() -> ClusterConfig:
    """A cluster of its own: it is not the same afterwards."""
    return default_config()


SCENE = Scene(
    id="etcd-disaster",
    title=localized("Restoring etcd from a snapshot"),
    text=localized(
        "Two of the three members lose their disks, so the majority is gone for good. We start a new cluster from a "
        "snapshot.",
    ),
    steps=(
        Do("run two Pods", lambda run: run.actions.apply([manifests.deployment("steady", replicas=2)])),
        Wait("both are Ready", lambda run: len(state.ready_pods(run, "steady")) == 2, 2 * MINUTE, aside=True),
        START,
        Do("save and send", lambda run: etcd_shell.type_line(
            run, "save", f"etcdctl snapshot save {FILE}; scp {FILE} cp-2:/var/backups/; "
            f"scp {FILE} cp-3:/var/backups/", etcd_shell.hosts(run)[0])),
        Wait("it is on all disks", lambda run: etcd_shell.finished(run) and all(
            run.kernel.hosts[host].disk.exists(FILE) for host in etcd_shell.hosts(run)), MINUTE),
        say("An etcd snapshot is saved and copied to the other two hosts.", focus.picture("snapshots", _files)),
        Do("write something after the snapshot", lambda run: api.send(
            run, "late", "POST", ALL, manifests.config_map("late", color="red"))),
        Wait("it is written", lambda run: api.code(run, "late") == 201),
        Do("lose two disks", etcd_shell.lose_majority),
        Wait("they are gone", etcd_shell.finished),
        Do("write", lambda run: api.send(run, "lost", "POST", ALL, manifests.config_map("never", color="blue"))),
        Wait("the write fails", lambda run: api.code(run, "lost") >= 500, 2 * MINUTE),
        Expect("there is no leader", lambda run: state.etcd_leader(run) is None),
        say("Two members lose their data. One out of three is not a majority, so there is no leader and writes fail.",
            focus.picture("copies", f"key:{CONFIGMAPS.key('default', 'never')}")),
        *etcd_shell.restore_cluster(FILE, "after-the-disaster"),
        Wait("all members run, and one leads", etcd_shell.has_formed, MINUTE),
        say("All three members are restored from the same snapshot. They form a new cluster and elect a leader.",
            focus.picture("copies", SAVED)),
        Wait("a write succeeds", lambda run: api.create_config_map(run, "try"), 3 * MINUTE),
        Expect("what was written after the snapshot is lost",
               lambda run: state.stored(run, CONFIGMAPS, "late") is None),
        Expect("the Pods kept running", lambda run: len(state.pods(run, "steady")) == 2),
        say("Everything written after the snapshot is lost. The revision jumps ahead so that clients drop their "
            "caches.",
            focus.picture("revisions", SAVED, f"key:{CONFIGMAPS.key('default', 'late')}", whole=True)),
        Do("scale", lambda run: run.actions.apply([manifests.deployment("steady", replicas=4)])),
        Wait("four are Ready", lambda run: len(state.ready_pods(run, "steady")) == 4, 3 * MINUTE),
        Wait("the Deployment has counted them",
             lambda run: dig(state.deployment(run, "steady"), "status", "readyReplicas") == 4),
        Expect("revisions continue a billion after the snapshot's", _bumped),
        say("The cluster is working again: the Deployment scales to four ready Pods.",
            focus.applications(focus.object_(DEPLOYMENTS, "steady"), focus.pods("steady"))),
    ),
    config=_config,
)
