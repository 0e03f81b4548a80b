"""etcd's keys as a tree, with some of them opened."""

from collections import Counter
from collections.abc import Iterator

from orrery.apiserver.storage.encryption import encrypted_with
from orrery.etcd.member import EtcdMember
from orrery.kernel import localized
from orrery.records.figures import Arrow, Border, Box, Figure, Graph, Line
from orrery.teaching.pictures.etcd import etcd_state, etcd_words
from orrery.teaching.pictures.etcd.etcd_values import value_lines
from orrery.teaching.pictures.picture import Asked, NothingToDraw, Picture, PictureRun, figure
from orrery.teaching.pictures.things import shortened

MOST_OPENED = 4
MOST_BRANCHES = 6
DEPTH = 4
# Shown beside the opened keys, so that the tree is recognized.
_FAMILIAR = ("/registry/pods/", "/registry/deployments/", "/registry/secrets/", "/registry/services/")


def _draw(run: PictureRun, asked: Asked) -> Figure:
    """Subjects: "key:KEY", "object:ID" or "pod:UID" for each key to open, "field:NAME" for the fields of their values
    to show, and "prefix:PREFIX/" for a branch to unfold."""
    member = etcd_state.newest_member(run)
    stored = [etcd_state.text(kv.key) for kv in etcd_state.stored_under(member.machine.store, "")]
    opened = etcd_state.keys_asked(run, asked)[:MOST_OPENED]
    if not stored and not opened:
        raise NothingToDraw(localized("etcd has no keys. Start an API server."))
    counts = Counter(branch for key in stored for branch in _path(key))
    depth = min((len(_path(key)) for key in opened), default=DEPTH)  # the same for all, so that no lines cross
    shown = dict.fromkeys(branch for key in opened for branch in _path(key, depth))
    others: list[str] = []
    if not opened:
        unfolded = asked.one("prefix") or max(counts, key=counts.__getitem__)
        shown = dict.fromkeys(_path(unfolded))
        below = [branch for branch, _ in counts.most_common() if _path(branch)[-2:-1] == [unfolded]]
        shown |= dict.fromkeys(below[:MOST_BRANCHES])
        counts[rest := f"{unfolded}…"] = sum(counts[branch] for branch in below[MOST_BRANCHES:])
        others = [rest] if counts[rest] else []
    elif len(opened) == 1 and "/registry/" in shown:
        others = [branch for branch in _FAMILIAR if counts[branch] and branch not in shown][:3]

    columns: list[list[Box | Border]] = [[] for _ in range(DEPTH)]
    arrows = []
    for branch in [*sorted(shown), *others] if not opened else sorted([*shown, *others]):
        path = _path(branch, depth)
        name = shortened(branch.removeprefix(path[-2]) if len(path) > 1 else branch, 26) or branch
        if branch in opened:
            box = _opened(run, member, branch, name, asked.all("field"))
        elif (known := run.projections.objects.by_key.get(branch)) is not None:
            box = Box(id=f"key:{branch}", title=name, kind=known.resource.kind, tone="green",
                      added=0 < asked.since_ns <= known.created_ns)
        else:
            is_counted = (not opened or branch in others) and branch.endswith(("/", "…"))
            count = etcd_words.keys(counts[branch])
            box = Box(id=f"key:{branch}", title=name, state=count if is_counted else "", faint=branch in others,
                      symbol="etcd" if len(path) == 1 else "")
        columns[len(path) - 1].append(box)
        if len(path) > 1:
            arrows.append(Arrow(
                source=f"key:{path[-2]}", target=box.id, head=False, faint=box.faint, dashed=box.missing,
                tone="plain" if box.faint else "green",
            ))
    return figure(Graph(columns=tuple(tuple(column) for column in columns if column), arrows=tuple(arrows)))


def _path(key: str, depth: int = DEPTH) -> list[str]:
    """The branches that lead to a key, and the key: "/registry/", "/registry/pods/", …"""
    ends = [at + 1 for at, letter in enumerate(key[:-1]) if letter == "/" and at > 0]
    return [*(key[:end] for end in ends[: depth - 1]), key]


def _opened(run: PictureRun, member: EtcdMember, key: str, name: str, fields: list[str]) -> Box:
    kv = member.machine.store.get(key.encode())
    if kv is None:
        existed = any(change.key == key for change in run.projections.etcd_activity.changes)
        state = etcd_words.DELETED if existed else etcd_words.ABSENT
        return Box(id=f"key:{key}", title=name, state=state, tone="bad", missing=True, removed=existed)
    lines = [Line(text=line, mono=True) for line in value_lines(kv.value, fields)]
    lease = member.machine.lessor.leases.get(kv.lease)
    if lease is not None:
        lines.append(Line(text=etcd_words.lease(lease.ttl_s), tone="teal"))
    else:
        lines.append(Line(text=etcd_words.revision(kv.mod_revision), tone="green"))
    if encrypted_with(kv.value[:200]):
        return Box(
            id=f"key:{key}", title=name, symbol="lock", tone="violet", state=etcd_words.ENCRYPTED,
            lines=tuple(lines),
        )
    return Box(id=f"key:{key}", title=name, symbol="clock" if lease else "file", tone="green", lines=tuple(lines))


def _subjects(run: PictureRun) -> Iterator[tuple[str, str]]:
    yield from etcd_state.key_subjects(run)
    kinds = Counter(path[1] for key in run.projections.objects.by_key if len(path := _path(key)) > 2)
    for prefix in sorted(kinds)[: etcd_state.MOST_SUBJECTS]:
        yield f"prefix:{prefix}", prefix


PICTURE = Picture(
    localized("etcd keys"),
    localized("Browse etcd's keys as a tree. Open a key to see its value, revision, lease and encryption status."),
    _draw, _subjects,
)
