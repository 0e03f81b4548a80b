"""The copies of etcd's data: on each member, and on a standby etcd."""

from orrery.etcd.member import EtcdMember
from orrery.etcd.requests.maintenance import HashKv, HashKvResponse
from orrery.kernel import localized
from orrery.records.figures import Arrow, Border, Box, Figure, Graph, Line, Tone
from orrery.teaching.pictures import shared_words
from orrery.teaching.pictures.etcd import etcd_state, etcd_words
from orrery.teaching.pictures.etcd.etcd_files import backup_files
from orrery.teaching.pictures.etcd.etcd_state import host_of, is_running
from orrery.teaching.pictures.etcd.etcd_values import value_lines
from orrery.teaching.pictures.etcd.snapshots import file_box
from orrery.teaching.pictures.picture import Asked, Picture, PictureRun, figure

MOST_MEMBERS = 5


def _draw(run: PictureRun, asked: Asked) -> Figure:
    """Subjects: "key:KEY" (or an object or Pod) for the key to compare, "part:standby" for the standby etcd,
    "part:hashes" for the hashes that members have reported, and "file:HOST:PATH" for the snapshot of a restore."""
    key = next(iter(etcd_state.keys_asked(run, asked)), "")
    members = etcd_state.members(run)[:MOST_MEMBERS]
    if "standby" in asked.all("part"):
        return figure(_mirror(run, key, asked.since_ns))
    if "hashes" in asked.all("part"):
        return figure(_hashes(run, members, asked.since_ns))
    boxes = {member.name: _member(run, member, key) for member in members}
    restore = run.projections.etcd_activity.restore
    files = backup_files(run, asked) if asked.all("file") else []
    if restore is not None and files:
        source = file_box(files[0])
        cluster = Border(id="cluster", title=localized("New cluster"), items=tuple(boxes.values()))
        arrows = (Arrow(source=source.id, target=box.id, label=localized("restore"), tone="violet")
                  for box in boxes.values())
        return figure(Graph(columns=((source,), (cluster,)), arrows=tuple(arrows)))
    return figure(_replication(run, members, boxes, key, asked.since_ns))


def _member(run: PictureRun, member: EtcdMember, key: str) -> Box:
    address = f"component:{member.name}"
    title = host_of(member.name)
    if not is_running(member):
        has_data = member.process.host.disk.list(f"{member.startup.directory}/")
        state = etcd_words.DOWN if has_data else shared_words.DATA_LOST
        return Box(
            id=address, address=address, title=title, symbol="etcd" if has_data else "disk", tone="bad", state=state,
            missing=not has_data,
        )
    leader = run.projections.consensus.leader
    tone: Tone = "leader" if member.name == leader else "green" if leader else "wait"
    role = {
        "leader": shared_words.LEADER, "green": shared_words.FOLLOWER,
        "wait": shared_words.NO_LEADER,
    }[tone]
    return Box(id=address, address=address, title=title, symbol="etcd", tone=tone, state=role,
               lines=_copy(run, member, key) if key else ())


def _copy(run: PictureRun, member: EtcdMember, key: str) -> tuple[Line, ...]:
    """The key's value on a member, and the log entry that wrote it."""
    kv = member.machine.store.get(key.encode())
    if kv is None:
        return ()
    index = next((change.index for change in reversed(run.projections.etcd_activity.changes)
                  if change.revision == kv.mod_revision and change.key == key), 0)
    entry = Line(text=localized("log entry {index}", index=index), tone="violet")
    value = "".join(value_lines(kv.value)[:1]) or etcd_state.last_part(key)
    return (*([entry] if index else []), Line(text=value, tone=etcd_state.version_tone(kv.version), mono=True))


def _replication(run: PictureRun, members: list[EtcdMember], boxes: dict[str, Box], key: str, since_ns: int) -> Graph:
    """The last write, the leader, and the followers. Without a leader, the members that run and those that do not."""
    leader = run.projections.consensus.leader
    first = [boxes[leader]] if leader in boxes else [boxes[each.name] for each in members if is_running(each)]
    rest = [box for box in boxes.values() if box not in first]
    arrows = [
        Arrow(source=first[0].id, target=box.id, tone="bad", refused=True) if box.tone == "bad"
        else Arrow(source=first[0].id, target=box.id, tone="violet", label=localized("replicates"))
        for box in (rest if first else ())
    ]
    writes = [
        (call, write) for call in etcd_state.calls(run, since_ns) for write in etcd_state.writes_of(call.request)
        if key and write.key == key.encode()
    ]
    if not writes or not first:
        return Graph(columns=(tuple(first), tuple(rest)), arrows=tuple(arrows))
    call, _ = writes[-1]
    client, failed = etcd_state.client_box(call.client), call.answer is None and (bool(call.error) or not leader)
    label = localized("write fails") if failed else shared_words.WRITE
    arrows.append(Arrow(
        source=client.id, target=first[0].id, label=label, tone="bad" if failed else "green", refused=failed))
    return Graph(columns=((client,), tuple(first), tuple(rest)), arrows=tuple(arrows))


def _hashes(run: PictureRun, members: list[EtcdMember], since_ns: int) -> Graph:
    answers = {
        call.member: call.answer.hash for call in etcd_state.calls(run, since_ns)
        if isinstance(call.request, HashKv) and isinstance(call.answer, HashKvResponse)
    }
    boxes = []
    for member in members:
        found = answers.get(member.name)
        agrees = 2 * list(answers.values()).count(found or 0) > len(answers)
        boxes.append(Box(
            id=f"component:{member.name}", address=f"component:{member.name}", title=host_of(member.name),
            symbol="etcd", tone="unknown" if found is None else "ok" if agrees else "bad",
            state=shared_words.NOT_ASKED if found is None else localized("hash"),
            chips=() if found is None else (Line(text=str(found), mono=True, tone="teal" if agrees else "orange"),),
        ))
    arrows = (
        Arrow(source=left.id, target=right.id, head=False, tone="ok" if left.chips == right.chips else "bad",
              label=localized("matches") if left.chips == right.chips else localized("differs"))
        for left, right in zip(boxes, boxes[1:], strict=False) if left.chips and right.chips
    )
    return Graph(columns=tuple((box,) for box in boxes), arrows=tuple(arrows))


def _mirror(run: PictureRun, key: str, since_ns: int) -> Graph:
    original, standby = etcd_state.newest_member(run), etcd_state.newest_member(run, standby=True)
    sides = (_side(original, localized("Original"), key), _side(standby, localized("Mirror"), key))
    values = [kv and kv.value for each in (original, standby) for kv in [each.machine.store.get(key.encode())]]
    names = [member.name for member in etcd_state.members(run, standby=True)]
    writes = [
        write for call in etcd_state.calls(run, since_ns) if call.member in names
        for write in etcd_state.writes_of(call.request)
    ]
    is_behind = values[0] != values[1]
    is_deleted = bool(key) and values[0] is None
    label = localized("deletion copied") if is_deleted else localized("copied")
    arrow = Arrow(
        source=sides[0].id, target=sides[1].id, tone="wait" if is_behind else "green", dashed=is_behind,
        label=localized("not copied yet") if is_behind else label,
    )
    return Graph(columns=tuple((side,) for side in sides), arrows=(arrow,) if writes or arrow.dashed else ())


def _side(member: EtcdMember, title: str, key: str) -> Border:
    store, name = member.machine.store, etcd_state.last_part(key)
    count = etcd_words.keys(etcd_state.key_count(store))
    items = [Box(id=f"keys:{title}", title=count, symbol="etcd", tone="green")]
    if (kv := store.get(key.encode())) is not None:
        lines = tuple(Line(text=line, mono=True) for line in value_lines(kv.value)[:1])
        items.append(Box(id=f"copy:{title}", title=name, symbol="file", lines=lines,
                         tone=etcd_state.version_tone(kv.version)))
    elif key:
        items.append(Box(id=f"copy:{title}", title=name, tone="bad", missing=True, symbol="file",
                         state=etcd_words.ABSENT))
    return Border(id=f"side:{title}", title=title, items=tuple(items))


def _subjects(run: PictureRun) -> list[tuple[str, str]]:
    has_standby = any(map(is_running, etcd_state.members(run, standby=True)))
    standby = [("part:standby", etcd_words.STANDBY)] if has_standby else []
    return [*standby, *etcd_state.key_subjects(run)]


PICTURE = Picture(
    localized("Copies in etcd"),
    localized("Compare the copies of a key on each etcd member and in a standby etcd cluster."),
    _draw, _subjects,
)
