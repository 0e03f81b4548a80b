"""A Deployment is deleted by mistake, and the cluster is restored to the revision before."""

import re

from orrery.cluster import ClusterConfig, default_config
from orrery.kernel import MINUTE, localized
from orrery.machinery.objects import dig, name_of
from orrery.machinery.resources import CONFIGMAPS, DEPLOYMENTS, PODS
from orrery.teaching.pictures import Asked
from orrery.teaching.pictures.etcd.etcd_files import backup_files
from orrery.teaching.pictures.etcd.etcd_state import newest_member
from orrery.teaching.scenes import etcd_shell, focus, manifests, state, terminal
from orrery.teaching.scenes.scene import START, Do, Expect, Scene, SceneRun, Wait, say
from orrery.teaching.scenes.terminal import finished, output

WHERE, FILE = "/var/backups/etcd", "/var/backups/before.db"
BACKUP, BUILT = f"file:cp-1:{WHERE}/", f"file:cp-1:{FILE}"
SHOP = f"key:{DEPLOYMENTS.key('default', 'shop')}"


def _note_revision(run: SceneRun) -> None:
    """Notes the last revision before the mistake."""
    stored = run.projections.objects.get(CONFIGMAPS, "default", "good")
    assert stored is not None
    run.notes["revision"] = stored.revision


def _archived(run: SceneRun) -> bool:
    """Whether the mistake is in the archive."""
    return state.deployment(run, "shop") is None and state.stored(run, CONFIGMAPS, "bad") is not None


def _up_to_date(run: SceneRun) -> bool:
    archived = max(file.contents.last for file in backup_files(run, Asked((BACKUP,))))
    return archived == newest_member(run).machine.store.revision


def _build(run: SceneRun) -> None:
    etcd_shell.type_line(
        run, "build", f"etcd-backup build --dir {WHERE} --revision {run.notes['revision']} {FILE}; "
        f"scp {FILE} cp-2:/var/backups/; scp {FILE} cp-3:/var/backups/", "cp-1",
    )


def _built(run: SceneRun) -> bool:
    """Whether the snapshot was built from the saved one and the archive."""
    found = re.search(r": revision (\d+), from \S+ and (\d+) revisions after it", output(run, "build on cp-1"))
    return found is not None and int(found[1]) == run.notes["revision"] and int(found[2]) > 0


def _config() -> ClusterConfig:
    """A cluster of its own: it is not the same afterwards."""
    return default_config()


def _has_new_pods(run: SceneRun) -> bool:
    """The restored Pods count as Ready until their kubelets report that they have stopped."""
    ready = [run.projections.objects.get(PODS, "default", name_of(pod)) for pod in state.ready_pods(run, "shop")]
    return len([pod for pod in ready if pod is not None and pod.created_ns >= run.notes["restored_ns"]]) == 2


SCENE = Scene(
    id="etcd-point-in-time",
    title=localized("Restoring to just before a mistake"),
    text=localized(
        "We take a snapshot, create an object and then delete the object by mistake. We use the archived changes to "
        "return to the moment before the deletion.",
    ),
    steps=(
        Do("begin to archive", lambda run: terminal.type_line(
            run, "backup", f"etcd-backup run --dir {WHERE} --every 600s", host="cp-1")),
        Wait("the snapshot is there", lambda run: "saved " in output(run, "backup"), MINUTE),
        START,
        Do("run two Pods", lambda run: run.actions.apply([manifests.deployment("shop", replicas=2)])),
        Wait("both are Ready", lambda run: len(state.ready_pods(run, "shop")) == 2, 2 * MINUTE, aside=True),
        Do("make a change", lambda run: run.actions.apply([manifests.config_map("good", word="yes")])),
        Wait("the revision to restore is known", lambda run: state.stored(run, CONFIGMAPS, "good")),
        Do("note it", _note_revision),
        Wait("the archive is up to date", _up_to_date),
        say("The shop Deployment is created after the snapshot, so its only backup is in the change archive.",
            focus.picture("revisions", BACKUP, SHOP)),
        Do("delete it", lambda run: run.actions.delete(DEPLOYMENTS.plural, "default", "shop")),
        Wait("its Pods are gone", lambda run: not state.pods(run, "shop"), 2 * MINUTE),
        Do("make more changes", lambda run: run.actions.apply([manifests.config_map("bad", word="no")])),
        Wait("the deletion is archived", _archived),
        Wait("the archive is up to date", _up_to_date),
        Do("stop archiving", lambda run: terminal.interrupt(run, "backup")),
        Wait("it has stopped", lambda run: finished(run, "backup")),
        say("Someone deletes the Deployment by mistake. The archive records that too.",
            focus.picture("revisions", BACKUP, SHOP)),
        Do("build it", _build),
        Wait("it is built, and on all disks", lambda run: _built(run) and etcd_shell.finished(run), MINUTE),
        say("The snapshot and the archive are merged into a new snapshot that ends just before the mistake.",
            focus.picture("revisions", BACKUP, BUILT, SHOP)),
        Do("note the time", lambda run: run.notes.update(restored_ns=run.kernel.now_ns)),
        *etcd_shell.restore_cluster(FILE, "before-the-mistake"),
        Wait("all members run, and one leads", etcd_shell.has_formed, MINUTE),
        say("etcd is restored from the new snapshot. All later revisions are discarded, including the deletion.",
            focus.picture("revisions", BUILT, SHOP)),
        Wait("the Deployment is back, and has new Pods", _has_new_pods, 5 * MINUTE),
        Wait("the Deployment has counted them",
             lambda run: dig(state.deployment(run, "shop"), "status", "readyReplicas") == 2),
        Expect("the earlier change is there", lambda run: state.stored(run, CONFIGMAPS, "good") is not None),
        Expect("the later changes are gone", lambda run: state.stored(run, CONFIGMAPS, "bad") is None),
        Do("leave", lambda run: terminal.close(run, "backup")),
        say("The Deployment is back. New Pods replace the two that were stopped.",
            focus.applications(focus.object_(DEPLOYMENTS, "shop"), focus.pods("shop"))),
    ),
    config=_config,
)
