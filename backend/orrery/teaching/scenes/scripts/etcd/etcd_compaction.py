"""Old versions can be read until they are compacted, and the file shrinks only when it is defragmented."""

import orjson

from orrery.kernel import MINUTE, localized
from orrery.machinery.resources import CONFIGMAPS
from orrery.teaching.scenes import api, focus, manifests, state, terminal
from orrery.teaching.scenes.scene import START, Do, Expect, Scene, SceneRun, Wait, say
from orrery.teaching.scenes.terminal import finished, output

KEY = "/registry/configmaps/default/churn"
ALL = CONFIGMAPS.path("default")
ONE = CONFIGMAPS.path("default", "churn")
CHANGES = 24
BLOB_BYTES = 30_000
NOTES = ("past", "full", "compact", "gone", "freed", "defrag", "small")
VERSIONS = focus.picture("revisions", f"key:{KEY}")
SIZES = focus.picture("revisions", focus.part("size"))


def _change(run: SceneRun) -> bool:
    """Makes one change after the other; returns whether all are done."""
    done = run.notes.setdefault("changes", 0)
    if done and api.code(run, f"change-{done}") != 200:
        return False
    if done == CHANGES:
        return True
    run.notes["changes"] = done + 1
    data = {"data": {"blob": f"{done + 1}".ljust(BLOB_BYTES)}}
    api.send(run, f"change-{done + 1}", "PATCH", ONE, data, content_type=api.MERGE_PATCH)
    return False


def _type(run: SceneRun, note: str, line: str) -> None:
    terminal.type_line(run, note, f"etcdctl {line}", host="cp-1")


def _compact(run: SceneRun) -> None:
    _type(run, "compact", f"compaction {api.version_of(run, f'change-{CHANGES}')} --physical")


def _status(run: SceneRun, note: str) -> tuple[int, int]:
    """(size of the file, bytes in use), as the member reported."""
    status = orjson.loads(output(run, note))[0]["Status"]
    return int(status["dbSize"]), int(status["dbSizeInUse"])


SCENE = Scene(
    id="etcd-compaction",
    title=localized("Compaction and defragmentation"),
    text=localized(
        "Old versions remain readable until they are compacted. The file does not shrink until it is defragmented.",
    ),
    steps=(
        Do("make a ConfigMap", lambda run: api.send(
            run, "made", "POST", ALL, manifests.config_map("churn", blob="first"))),
        Wait("it is stored", lambda run: api.code(run, "made") == 201),
        START,
        Wait("it has been changed", _change, 2 * MINUTE),
        Do("read the first version", lambda run: _type(
            run, "past", f"get {KEY} --rev={api.version_of(run, 'made')}")),
        Wait("it answers", lambda run: finished(run, "past")),
        Expect("the first version is still there", lambda run: '"first"' in output(run, "past")),
        Do("ask for the size", lambda run: _type(run, "full", "endpoint status -w json")),
        Wait("it answers", lambda run: finished(run, "full")),
        say("etcd keeps old versions of each object. After 24 changes, the first version is still readable.", VERSIONS),
        Do("compact", _compact),
        Wait("it is done", lambda run: finished(run, "compact"), MINUTE),
        Do("read the first version again", lambda run: _type(
            run, "gone", f"get {KEY} --rev={api.version_of(run, 'made')}")),
        Wait("it answers", lambda run: finished(run, "gone")),
        Expect("it has been compacted", lambda run: "required revision has been compacted" in output(run, "gone")),
        say("Compaction removes the old versions. Reading the first one now fails.", VERSIONS),
        Do("ask for the size", lambda run: _type(run, "freed", "endpoint status -w json")),
        Wait("it answers", lambda run: finished(run, "freed")),
        Expect("less of the file is in use",
               lambda run: _status(run, "freed")[1] < _status(run, "full")[1] - CHANGES * BLOB_BYTES // 2),
        Expect("the file is as large as before", lambda run: _status(run, "freed")[0] >= _status(run, "full")[0]),
        say("Compaction does not shrink the database files. Much of each file is now empty.", SIZES),
        Do("defragment", lambda run: _type(run, "defrag", "defrag")),
        Wait("it is done", lambda run: finished(run, "defrag"), MINUTE),
        Do("ask for the size", lambda run: _type(run, "small", "endpoint status -w json")),
        Wait("it answers", lambda run: finished(run, "small")),
        Expect("the file is smaller",
               lambda run: _status(run, "small")[0] < _status(run, "freed")[0] - CHANGES * BLOB_BYTES // 2),
        Expect("Kubernetes does not notice", lambda run: state.stored(run, CONFIGMAPS, "churn") is not None),
        say("Defragmentation frees the unused space, one member at a time. The file on cp-1 has shrunk.", SIZES),
        Do("leave", lambda run: terminal.close(run, *NOTES)),
    ),
)
