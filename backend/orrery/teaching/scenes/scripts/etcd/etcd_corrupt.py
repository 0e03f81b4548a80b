"""A bit flips on one member's disk. The checksums differ, writes stop, and the member is replaced."""

from dataclasses import replace

from orrery.cluster import ClusterConfig, default_config
from orrery.etcd.events import EtcdAlarm
from orrery.etcd.member import EtcdMember
from orrery.kernel import MINUTE, SECOND, localized
from orrery.machinery.resources import CONFIGMAPS
from orrery.teaching.scenes import api, etcd_shell, focus, manifests, state, trace
from orrery.teaching.scenes.scene import START, Do, Expect, Scene, SceneRun, Step, Wait, say
from orrery.teaching.scenes.terminal import output

CHECK_NS = 10 * SECOND
DATABASE = f"{etcd_shell.DATA}/member/snap/db"
ALL = CONFIGMAPS.path("default")
MEMBERS = focus.picture("members")
CHECKSUMS = focus.picture("members", focus.part("checksums"))


def _config() -> ClusterConfig:
    """A cluster whose etcd leader compares the members' checksums every ten seconds."""
    usual = default_config()
    return replace(usual, name="corrupt", etcd_flags=replace(usual.etcd_flags, corrupt_check_ns=CHECK_NS))


def _flip(run: SceneRun) -> None:
    """Flips a bit in the last follower's file."""
    trace.listen(run, EtcdAlarm)
    leader = state.etcd_leader(run)
    assert leader is not None
    member = [name for name in state.components(run, "etcd") if name != leader][-1]
    part = run.cluster.parts[member]
    assert isinstance(part, EtcdMember)
    host = member.partition("/")[0]
    run.notes.update(member=member, host=host, stays=leader.partition("/")[0], id=f"{part.id:x}")
    run.actions.fault("corrupt-disk", host=host, path=DATABASE)


def _is_found(run: SceneRun) -> bool:
    """Whether every member knows which one has different keys."""
    alarms = trace.events(run, EtcdAlarm, alarm="CORRUPT", of=run.notes["member"])
    return {event.member for event in alarms if event.raised} == {*state.components(run, "etcd")}


def _types(what: str, line: str, *, there: bool = False) -> tuple[Step, ...]:
    """Types a line on the leader's host, or on that of the damaged member. HOST and ID are those of the damaged one."""
    def act(run: SceneRun) -> None:
        notes = run.notes
        text = line.replace("HOST", notes["host"]).replace("ID", notes["id"])
        text = text.replace("URL", etcd_shell.url_of(run, notes["host"])).replace("REVISION", str(_revision(run)))
        etcd_shell.type_line(run, what, text, notes["host"] if there else notes["stays"])

    return Do(what, act), Wait("it is done", etcd_shell.finished, 30 * SECOND)


def _revision(run: SceneRun) -> int:
    """The newest revision that every running member has."""
    members = [run.cluster.parts[name] for name in state.components(run, "etcd")]
    return min(part.machine.store.revision for part in members if isinstance(part, EtcdMember) and part.is_up)


def _checksums(run: SceneRun) -> list[str]:
    """The members' answers, one in each line."""
    text = output(run, f"compare on {run.notes['stays']}")
    return [line.split(", ")[1] for line in text.splitlines() if ", " in line]


SCENE = Scene(
    id="etcd-corrupt",
    title=localized("When one bit flips"),
    text=localized(
        "A bit flips on one member's disk. The leader detects this by comparing checksums, and etcd stops accepting "
        "writes.",
    ),
    config=_config,
    steps=(
        START,
        Do("flip a bit", _flip),
        Wait("the file is damaged", lambda run: run.kernel.hosts[run.notes["host"]].disk.damaged),
        say("One bit flips on a follower's disk. All three members keep running.", MEMBERS),
        Wait("the alarm is raised", _is_found, MINUTE),
        Do("write", lambda run: api.send(run, "refused", "POST", ALL, manifests.config_map("refused"))),
        Wait("it is refused", lambda run: api.code(run, "refused") >= 500, 30 * SECOND),
        Expect("in etcd's words", lambda run: "corrupt cluster" in api.answer(run, "refused").body["message"]),
        say("The leader detects a checksum mismatch and raises the CORRUPT alarm. Writes now fail.", CHECKSUMS),
        *_types("remove", "etcdctl member remove ID"),
        *_types("clear", f"systemctl stop etcd; rm -rf {etcd_shell.DATA}", there=True),
        say("The damaged member is removed from the cluster, and its data is deleted.", MEMBERS),
        *_types("add", "etcdctl member add HOST --peer-urls=URL"),
        *_types("start", "systemctl start etcd", there=True),
        *_types("disarm", "etcdctl alarm disarm"),
        Wait("a write is taken", lambda run: api.create_config_map(run, "mended"), 2 * MINUTE),
        *_types("compare", "etcdctl endpoint hashkv --cluster --rev=REVISION"),
        Expect("three members have one checksum",
               lambda run: len(_checksums(run)) == 3 and len({*_checksums(run)}) == 1),
        say("A new member receives the leader's data. All checksums match, and writes succeed again.", CHECKSUMS),
    ),
)
