"""etcd's file reaches its quota: writes are rejected until it is compacted, defragmented and disarmed."""

from dataclasses import replace

from orrery.cluster import ClusterConfig, default_config
from orrery.kernel import MINUTE, localized
from orrery.machinery.resources import CONFIGMAPS
from orrery.teaching.scenes import api, focus, manifests, terminal
from orrery.teaching.scenes.scene import START, Do, Expect, Scene, SceneRun, Step, Wait, say
from orrery.teaching.scenes.terminal import finished, output

QUOTA_BYTES = 4 << 20
BLOB_BYTES = 250_000
ALL = CONFIGMAPS.path("default")
ONE = CONFIGMAPS.path("default", "large")
SPACE, NOSPACE = "database space exceeded", "alarm:NOSPACE"
COMMANDS = ("alarms", "compact", "early", "back", "defrag", "disarm", "none")
SMALL = CONFIGMAPS.key("default", "small")
SIZES = focus.picture("revisions", focus.part("size"))


def _config() -> ClusterConfig:
    """The default cluster with an etcd quota of 4 MiB."""
    usual = default_config()
    return replace(usual, name="full", etcd_flags=replace(usual.etcd_flags, quota_bytes=QUOTA_BYTES))


def _change(run: SceneRun) -> None:
    """Writes a large value."""
    number = run.notes["number"] = run.notes.get("number", 0) + 1
    text = str(number).ljust(BLOB_BYTES, "x")
    api.send(run, "change", "PATCH", ONE, {"data": {"blob": text}}, content_type=api.MERGE_PATCH)


def _is_full(run: SceneRun) -> bool:
    """Makes one change after the other; returns whether one was refused."""
    if api.code(run, "change") == 200:
        run.notes["revision"] = api.version_of(run, "change")
        _change(run)
    return api.code(run, "change") >= 400


def _is_refused(run: SceneRun, note: str) -> bool:
    """Whether etcd refused a write because of its quota."""
    return api.code(run, note) >= 500 and api.answer(run, note).body["message"].endswith(SPACE)


def _types(note: str, line: str, what: str) -> tuple[Step, ...]:
    """Types a line. REVISION in it stands for the last accepted change."""
    def act(run: SceneRun) -> None:
        text = line.replace("REVISION", run.notes.get("revision", ""))
        terminal.type_line(run, note, f"etcdctl {text}", host="cp-1")

    return Do(what, act), Wait("it is done", lambda run: finished(run, note), MINUTE)


def _write(note: str) -> tuple[Step, ...]:
    return (
        Do("write something small", lambda run: api.send(run, note, "POST", ALL, manifests.config_map(note))),
        Wait("it is answered", lambda run: api.code(run, note), MINUTE),
    )


SCENE = Scene(
    id="etcd-full",
    title=localized("When etcd is full"),
    text=localized(
        "When its database reaches the quota, etcd rejects writes until we compact it, defragment it and clear the "
        "alarm.",
    ),
    config=_config,
    steps=(
        START,
        Do("make a ConfigMap", lambda run: api.send(run, "made", "POST", ALL, manifests.config_map("large"))),
        Wait("it is stored", lambda run: api.code(run, "made") == 201),
        Do("change it", _change),
        Wait("a change is refused", _is_full, 2 * MINUTE),
        Expect("because the quota is exceeded", lambda run: _is_refused(run, "change")),
        *_types("alarms", "alarm list", "ask for alarms"),
        say("Old versions of a large object pile up until the database reaches its quota. etcd raises an alarm.",
            SIZES),
        Expect("there is one", lambda run: NOSPACE in output(run, "alarms")),
        *_write("small"),
        Expect("it is refused, too", lambda run: _is_refused(run, "small")),
        Do("read", lambda run: api.send(run, "read", "GET", ONE)),
        Wait("it is answered", lambda run: api.code(run, "read") == 200),
        say("While the alarm is active, even a small write is rejected. Reads still work.",
            focus.picture("etcd-calls", focus.object_(CONFIGMAPS, "large"), f"key:{SMALL}")),
        *_types("compact", "compaction REVISION --physical", "compact"),
        *_types("early", "alarm disarm", "disarm the alarm"),
        Do("change it again", _change),
        Wait("it is refused again", lambda run: _is_refused(run, "change"), MINUTE),
        *_types("back", "alarm list", "ask for alarms"),
        Expect("it is back", lambda run: NOSPACE in output(run, "back")),
        say("Compaction frees space inside the files but does not shrink them, so the alarm comes back.", SIZES),
        *_types("defrag", "defrag --cluster", "defragment"),
        *_types("disarm", "alarm disarm", "disarm the alarm"),
        Do("change it once more", _change),
        Wait("it is stored", lambda run: api.code(run, "change") == 200, MINUTE),
        *_types("none", "alarm list", "ask for alarms"),
        Expect("there is none", lambda run: NOSPACE not in output(run, "none")),
        Do("leave", lambda run: terminal.close(run, *COMMANDS)),
        say("After defragmentation, the files are well below the quota and writes succeed again.",
            focus.together(SIZES, focus.picture("etcd-calls", focus.object_(CONFIGMAPS, "large")))),
    ),
)
