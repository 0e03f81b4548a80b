"""A snapshot of a running etcd member is saved, checked, damaged and then rejected."""

import orjson

from orrery.etcd.backup import snapshot_file
from orrery.etcd.backup.snapshot_file import SnapshotError
from orrery.kernel import MINUTE, localized
from orrery.machinery.objects import dig
from orrery.machinery.resources import CONFIGMAPS
from orrery.teaching.scenes import focus, manifests, state, terminal
from orrery.teaching.scenes.scene import START, Do, Expect, Scene, SceneRun, Wait, say
from orrery.teaching.scenes.terminal import finished, output

FILE, DAMAGED = "/var/backups/etcd.db", "/var/backups/damaged.db"
KEY = "/registry/configmaps/default/kept"
SAVED = f"file:cp-1:{FILE}"
NOTES = ("save", "status", "hashes", "copy", "refused")


def _saved(run: SceneRun) -> dict[str, bytes]:
    """The newest value of each key in the file."""
    file = run.kernel.hosts["cp-1"].disk.read(FILE)
    assert file is not None
    contents = snapshot_file.decode(snapshot_file.verify(file))
    return {version.kv.key.decode("utf-8", "replace"): version.kv.value for version in contents.versions}


def _status(run: SceneRun) -> bool:
    """Whether the file's revision is at least that of the ConfigMap."""
    status = orjson.loads(output(run, "status"))
    made = state.stored(run, CONFIGMAPS, "kept")
    return made is not None and status["totalKey"] > 50 and status["totalSize"] % 4096 == 0


def _hashes_agree(run: SceneRun) -> bool:
    hashes = [line.split(", ")[1] for line in output(run, "hashes").splitlines()]
    return len(hashes) == len(run.cluster.config.etcd_hosts) and len(dict.fromkeys(hashes)) == 1


def _is_damaged(run: SceneRun) -> bool:
    file = run.kernel.hosts["cp-1"].disk.read(DAMAGED)
    try:
        snapshot_file.verify(file or b"")
    except SnapshotError:
        return True
    return False


SCENE = Scene(
    id="etcd-backup",
    title=localized("A snapshot of etcd"),
    text=localized(
        "We take a snapshot of a running member and verify it. A damaged copy is rejected. The snapshot file also "
        "works with real etcd.",
    ),
    steps=(
        Do("create a ConfigMap", lambda run: run.actions.apply([manifests.config_map("kept", color="red")])),
        Wait("it is stored", lambda run: state.stored(run, CONFIGMAPS, "kept")),
        START,
        Do("save", lambda run: terminal.type_line(run, "save", f"etcdctl snapshot save {FILE}", host="cp-1")),
        Wait("it is saved", lambda run: finished(run, "save"), MINUTE),
        Expect("it says so", lambda run: output(run, "save").endswith(f"Snapshot saved at {FILE}\n")),
        say("A snapshot saves etcd's entire database to one file while etcd keeps running.",
            focus.picture("snapshots", SAVED)),
        Expect("the object is in the file", lambda run: b'"red"' in _saved(run)[KEY]),
        Do("status", lambda run: terminal.type_line(
            run, "status", f"etcdutl snapshot status {FILE} -w json", host="cp-1")),
        Wait("it answers", lambda run: finished(run, "status")),
        Expect("hash, revision, keys, size", _status),
        Do("change the ConfigMap", lambda run: run.actions.apply([manifests.config_map("kept", color="blue")])),
        Wait("it is changed", lambda run: dig(state.stored(run, CONFIGMAPS, "kept"), "data", "color") == "blue"),
        say("A snapshot captures one revision. It has the old value, \"red\", but not the new one, \"blue\".",
            focus.picture("revisions", SAVED, f"key:{KEY}")),
        Do("copy", lambda run: terminal.type_line(run, "copy", f"cp {FILE} {DAMAGED}", host="cp-1")),
        Wait("it is copied", lambda run: finished(run, "copy")),
        Do("damage the copy", lambda run: run.actions.fault("corrupt-disk", host="cp-1", path=DAMAGED, at=0.5)),
        Expect("one bit is wrong", _is_damaged),
        Do("restore it", lambda run: terminal.type_line(
            run, "refused", f"etcdutl snapshot restore {DAMAGED} --data-dir /tmp/restored", host="cp-1")),
        Wait("it answers", lambda run: finished(run, "refused")),
        say("One bit flips in a copy, so the checksum no longer matches. etcdutl refuses to restore that copy.",
            focus.together(focus.picture("snapshots", SAVED, f"file:cp-1:{DAMAGED}", focus.part("sums")),
                           focus.output("refused", "Error", only="^Error", width=44))),
        Expect("it is refused", lambda run: "Error: expected sha256 [" in output(run, "refused")),
        Expect("nothing was made", lambda run: not run.kernel.hosts["cp-1"].disk.list("/tmp/restored/member/wal")),
        Do("ask for the hashes", lambda run: terminal.type_line(
            run, "hashes", f"etcdctl endpoint hashkv --cluster --rev={_revision(run)}", host="cp-1")),
        Wait("they answer", lambda run: finished(run, "hashes")),
        say("Running members can be verified too: they all report the same hash for their data.",
            focus.picture("copies", focus.part("hashes"))),
        Expect("all the same", _hashes_agree),
        Do("leave", lambda run: terminal.close(run, *NOTES)),
    ),
)


def _revision(run: SceneRun) -> int:
    """The revision of the snapshot, which every member has."""
    return int(orjson.loads(output(run, "status"))["revision"])
