"""An incremental backup: one snapshot, and every later revision."""

from orrery.etcd.backup import archive, snapshot_file
from orrery.etcd.backup.snapshot_file import DatabaseContents
from orrery.kernel import MINUTE, localized
from orrery.machinery.objects import dig
from orrery.machinery.resources import CONFIGMAPS
from orrery.teaching.scenes import focus, manifests, state, terminal
from orrery.teaching.scenes.scene import START, Do, Expect, Scene, SceneRun, Step, Wait, say
from orrery.teaching.scenes.terminal import finished, output

WHERE, BUILT, WHOLE = "/var/backups/incremental", "/tmp/built.db", "/tmp/whole.db"
BACKUP = f"file:cp-1:{WHERE}/"
NOTES = ("clear", "backup", "list", "whole", "build")


def _type(run: SceneRun, note: str, line: str) -> None:
    terminal.type_line(run, note, line, host="cp-1")


def _file(run: SceneRun, path: str) -> bytes:
    return run.kernel.hosts["cp-1"].disk.read(path) or b""


def _archive(run: SceneRun) -> archive.Archive:
    paths = run.kernel.hosts["cp-1"].disk.list(f"{WHERE}/archive-")
    return archive.read(_file(run, paths[0])) if paths else archive.Archive((), 0, False)


def _archived(run: SceneRun) -> bool:
    """Whether the last change is in the archive."""
    stored = run.projections.objects.get(CONFIGMAPS, "default", "ledger")
    records = _archive(run).records
    return stored is not None and bool(records) and records[-1].revision >= stored.revision and (
        b'"3"' in b"".join(version.kv.value for record in records for version in record.versions)
    )


def _page(run: SceneRun) -> object:
    return dig(state.stored(run, CONFIGMAPS, "ledger") or {}, "data", "page")


def _turn(page: str) -> tuple[Step, ...]:
    return (
        Do(f"write page {page}", lambda run: run.actions.apply([manifests.config_map("ledger", page=page)])),
        Wait(f"page {page} is stored", lambda run: _page(run) == page),
    )


def _contents(run: SceneRun, path: str) -> DatabaseContents:
    return snapshot_file.decode(snapshot_file.verify(_file(run, path)))


def _small(run: SceneRun) -> bool:
    """Whether a change takes only its own size in the archive, not that of the whole database."""
    records = _archive(run).records
    whole = len(_file(run, run.kernel.hosts["cp-1"].disk.list(f"{WHERE}/snapshot-")[0]))
    return all(len(archive.pack(record)[0]) < whole // 10 for record in records)


def _the_same(run: SceneRun) -> bool:
    """Whether the built snapshot equals one that etcd saved at that revision."""
    built, whole = _contents(run, BUILT), _contents(run, WHOLE)
    until = [version for version in whole.versions if version.main <= built.revision]
    return [*built.versions] == until and built.revision <= whole.revision


SCENE = Scene(
    id="etcd-archive",
    title=localized("Incremental backup"),
    text=localized(
        "We save one snapshot and from then on record only the changes. Combining the two produces a new full "
        "snapshot.",
    ),
    steps=(
        Do("delete an earlier backup", lambda run: _type(run, "clear", f"rm -rf {WHERE} {BUILT} {WHOLE}")),
        Wait("it is gone", lambda run: finished(run, "clear")),
        START,
        Do("begin", lambda run: _type(run, "backup", f"etcd-backup run --dir {WHERE} --every 600s")),
        Wait("the snapshot is there", lambda run: "saved " in output(run, "backup"), MINUTE),
        say("An incremental backup begins with one full snapshot.", focus.picture("revisions", BACKUP)),
        *_turn("1"),
        *_turn("2"),
        *_turn("3"),
        Wait("all of it is archived", _archived),
        Expect("the hash chain of the records is complete", lambda run: not _archive(run).torn),
        Expect("a record is small", _small),
        say("After that, only changes are saved. An archive of three changes is much smaller than the snapshot.",
            focus.picture("revisions", BACKUP, focus.object_(CONFIGMAPS, "ledger"))),
        Do("stop", lambda run: terminal.interrupt(run, "backup")),
        Wait("it has stopped", lambda run: finished(run, "backup")),
        Do("save a whole one", lambda run: _type(run, "whole", f"etcdctl snapshot save {WHOLE}")),
        Do("build one", lambda run: _type(run, "build", f"etcd-backup build --dir {WHERE} {BUILT}")),
        Do("list", lambda run: _type(run, "list", f"etcd-backup list --dir {WHERE}")),
        Wait("they are there", lambda run: all(finished(run, note) for note in ("whole", "build", "list"))),
        say("Merging the archive into the snapshot produces a new full snapshot.",
            focus.picture("revisions", BACKUP, f"file:cp-1:{BUILT}")),
        Expect("it tells its span", lambda run: " revisions " in output(run, "list")),
        Expect("it is of the last archived revision", lambda run: (
            _contents(run, BUILT).revision == _archive(run).records[-1].revision)),
        Expect("they are the same", _the_same),
        Expect("the object is in it", lambda run: state.stored(run, CONFIGMAPS, "ledger") is not None),
        Do("leave", lambda run: terminal.close(run, *NOTES)),
    ),
)
