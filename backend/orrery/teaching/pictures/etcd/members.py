"""etcd's members with their disks: who belongs to the cluster, whether they are a majority, and the last write."""

from collections import Counter
from collections.abc import Iterator
from typing import Any

from orrery.apiserver.events import RequestAudited
from orrery.apiserver.identity import User
from orrery.etcd.disk.storage import DATA_DIRECTORY
from orrery.etcd.member import EtcdMember
from orrery.kernel import localized
from orrery.machinery.portable import http_phrase
from orrery.raft.quorum import majority
from orrery.records.figures import Arrow, Border, Box, Figure, Graph, Line
from orrery.records.texts import localize
from orrery.teaching.pictures import shared_words
from orrery.teaching.pictures.picture import Asked, NothingToDraw, Picture, PictureRun, figure

CHECKSUMS = "part:checksums"
WRITES = ("create", "update", "patch", "delete")
MOST_IN_A_ROW = 4


def _draw(run: PictureRun, asked: Asked) -> Figure:
    """Subjects: "part:checksums" adds the checksum of each member's keys."""
    names = [f"{host.name}/etcd" for host in run.cluster.config.etcd_hosts]
    if not names:
        raise NothingToDraw(localized("This cluster has no etcd members. Start a cluster with a control plane."))
    running = {name: part for name in names if (part := _running(run, name)) is not None}
    # The member that has applied most knows the newest membership.
    newest = max(running.values(), key=lambda part: (part.raft.term, part.state.applied_index), default=None)
    voters = list(newest.raft.conf.voters) if newest else names
    learners = newest.raft.conf.learners if newest else ()
    checksums = _checksums(running) if CHECKSUMS in asked.subjects else {}
    hosts = tuple(
        Border(
            id=f"host:{host}", title=host, dashed=name not in voters,
            faint=name not in (*voters, *learners),
            items=(
                _process(name, running.get(name), votes=name in voters, learns=name in learners),
                _disk(run, name, checksums),
            ),
        )
        for name in names for host in [name.partition("/")[0]]
    )
    have, needed = sum(voter in running for voter in voters), majority(len(voters))
    alarms = sorted({alarm.alarm for alarm in newest.state.alarms.raised()}) if newest else []
    state = localized("{have} of {size} running, majority: {needed}", have=have, size=len(voters), needed=needed)
    cluster = Border(
        id="etcd", title="etcd", items=hosts, per_row=min(len(hosts), MOST_IN_A_ROW),
        tone="ok" if have >= needed and not alarms else "bad",
        state=localized("alarm: {alarms}", alarms=alarms) if alarms else state,
    )
    leader = newest.raft.leader if newest else ""
    joined = next((
        name for name, member in running.items()
        if 0 < asked.since_ns <= (member.joined_ns or 0) and name != leader and member.state.applied_index
    ), "")
    if not joined or leader not in running:
        return figure(_with_last_write(run, cluster, asked.since_ns))
    cluster = cluster.model_copy(update={"items": _beside_leader(dict(zip(names, hosts, strict=True)), leader, joined)})
    graph = _with_last_write(run, cluster, asked.since_ns)
    data = Arrow(source=f"disk:{leader}", target=f"disk:{joined}", tone="violet", thick=True)
    return figure(graph.model_copy(update={"arrows": (*graph.arrows, data)}))


def _beside_leader(hosts: dict[str, Border], leader: str, joined: str) -> tuple[Border, ...]:
    """A member that has joined with an empty disk stands next to the leader, whose data it gets."""
    process, disk = hosts[joined].items
    new = hosts[joined].model_copy(update={"items": (
        process.model_copy(update={"added": True}),
        disk.model_copy(update={"kind": localize(localized("was empty"))}),
    )})
    others = [host for name, host in hosts.items() if name not in (leader, joined)]
    return hosts[leader], new, *others


def _running(run: PictureRun, name: str) -> EtcdMember | None:
    part = run.cluster.parts.get(name)
    return part if isinstance(part, EtcdMember) and part.process.alive and part.is_up else None


def _process(name: str, member: EtcdMember | None, *, votes: bool, learns: bool) -> Box:
    fields: dict[str, Any] = {"id": f"component:{name}", "address": f"component:{name}", "round": True}
    if not votes and not learns:
        return Box(**fields, title=shared_words.REMOVED, missing=True, removed=True, faint=True)
    if member is None:
        return Box(**fields, title="etcd", state=shared_words.DOWN, tone="bad")
    if learns:
        return Box(**fields, title="etcd", state=localized("learner"), tone="wait")
    if member.raft.role.name == "leader":
        return Box(**fields, title="etcd", state=shared_words.LEADER, tone="leader")
    if member.raft.leader:
        return Box(**fields, title="etcd", state=shared_words.FOLLOWER, tone="violet")
    return Box(**fields, title="etcd", state=shared_words.NO_LEADER, tone="wait")


def _checksums(running: dict[str, EtcdMember]) -> dict[str, int]:
    """At the newest revision that all have. Only members that have compacted equally far can be compared."""
    stores = {name: member.machine.store for name, member in running.items()}
    revision = min((store.revision for store in stores.values()), default=0)
    compacted = max((store.compacted for store in stores.values()), default=0)
    return {name: store.hash(revision) for name, store in stores.items() if store.compacted == compacted < revision}


def _disk(run: PictureRun, name: str, checksums: dict[str, int]) -> Box:
    disk = run.kernel.hosts[name.partition("/")[0]].disk
    fields: dict[str, Any] = {"id": f"disk:{name}", "title": localized("Disk"), "symbol": "disk"}
    member = run.cluster.parts.get(name)
    directory = member.startup.directory if isinstance(member, EtcdMember) else DATA_DIRECTORY
    if not disk.list(f"{directory}/"):
        return Box(**fields, state=shared_words.DATA_LOST, tone="bad", missing=True)
    if name in checksums:
        agrees = 2 * Counter(checksums.values())[checksums[name]] > len(checksums)
        line = Line(text=f"{checksums[name]:08x}", mono=True, tone="ok" if agrees else "bad")
        return Box(**fields, state=localized("checksum"), lines=(line,), tone="green" if agrees else "orange")
    if any(path.startswith(directory) for path in disk.damaged):
        return Box(**fields, state=localized("bit flipped"), tone="bad", share=1.0)
    return Box(**fields, state=localized("has data"), tone="green", share=1.0)


def _with_last_write(run: PictureRun, cluster: Border, since_ns: int) -> Graph:
    writes = [
        each for each in run.projections.recent.of(RequestAudited, since_ns)
        if each.verb in WRITES and not User(each.user).is_component
    ]
    if not writes:
        return Graph(columns=((cluster,),))
    code = writes[-1].code
    failure = localized("{code} failed", code=code)
    client = Box(
        id="write", title=localized("Write"), symbol="person", tone="ok" if code < 400 else "bad",
        state=f"{code} {http_phrase(code)}" if code < 400 else failure,
    )
    arrow = Arrow(source=client.id, target=cluster.id, tone="green" if code < 500 else "bad", refused=code >= 500)
    return Graph(columns=((client,), (cluster,)), arrows=(arrow,))


def _subjects(run: PictureRun) -> Iterator[tuple[str, str]]:
    yield "part:disks", localized("Disks")
    yield CHECKSUMS, localized("Checksums")


PICTURE = Picture(
    localized("etcd members"),
    localized("See which members are running, what is on their disks, and whether they form a majority."),
    _draw, _subjects,
)
