"""etcd's revisions on a line: versions of keys, compaction, snapshots, archives and restores."""

from collections.abc import Iterable, Iterator, Sequence
from itertools import accumulate, pairwise
from math import log2

from orrery.etcd.mvcc.store import KeyVersion, MvccStore
from orrery.etcd.requests.kv import Range, RangeResponse
from orrery.kernel import localized
from orrery.records.figures import Bar, Bars, Figure, Line, Panel, Pin, Stretch
from orrery.run.facts.etcd.activity import ClientCall, ClusterRestore
from orrery.teaching.pictures import shared_words
from orrery.teaching.pictures.etcd import etcd_state, etcd_words
from orrery.teaching.pictures.etcd.etcd_files import BackupFile, backup_files, backup_places
from orrery.teaching.pictures.etcd.etcd_size import size_bars
from orrery.teaching.pictures.etcd.etcd_values import value_lines
from orrery.teaching.pictures.picture import Asked, Picture, PictureRun, figure

MOST_KEYS, MOST_VERSIONS, MOST_LABELS, MOST_TICKS = 3, 40, 4, 5
WIDEST_STEP = 3.0
JUMP = 1_000_000  # revisions; so many need room for their number


def _draw(run: PictureRun, asked: Asked) -> Figure:
    """Subjects: "key:KEY" (or an object or Pod) and "file:HOST:PATH" for rows; "part:standby" adds a standby etcd's
    line; "part:size" draws the sizes of the members' files, and alone nothing else."""
    parts = asked.all("part")
    if asked.subjects == ("part:size",):
        return figure(size_bars(run))
    store = etcd_state.newest_member(run).machine.store
    keys = etcd_state.keys_asked(run, asked)[:MOST_KEYS]
    restore = run.projections.etcd_activity.restore
    if restore is not None and (restore.time_ns < asked.since_ns or store.compacted > restore.revision):
        restore = None
    rows = [_file_row(file) for file in backup_files(run, asked)]
    rows += [_key_row(run, store, key, restore) for key in keys]
    rows += [_read_row(call) for call in _past_reads(run, keys, asked.since_ns)[-1:]]
    panels = [Panel(body=_on_one_line("etcd", store, rows, restore))]
    if "standby" in parts:
        standby = etcd_state.newest_member(run, standby=True)
        copy, name = standby.machine.store, etcd_state.host_of(standby.name)
        panels.append(Panel(body=_on_one_line(name, copy, [_key_row(run, copy, key, None) for key in keys], None)))
    if "size" in parts or not asked.subjects:
        panels.append(Panel(body=size_bars(run), title=localized("Database files")))
    return figure(*panels)


# -- rows; a revision reaches from its number to the next, and 0 stands for the beginning of the line


def _store_row(name: str, store: MvccStore, restore: ClusterRestore | None) -> Bar:
    end, history = store.revision + 1, localized("revisions")
    if restore is not None:
        lost = Stretch(start=restore.kept + 1, end=restore.reached + 1, label=etcd_words.LOST, tone="bad")
        stretches = [Stretch(start=0, end=restore.kept + 1, label=localized("restored"), tone="green")]
        new = Stretch(start=restore.revision + 1, end=end, label=shared_words.NEW, tone="teal")
        if restore.revision > restore.reached:
            skipped = f"+{restore.revision - restore.kept:,}"
            stretches += [lost, Stretch(start=lost.end, end=new.start, label=skipped, hollow=True)]
        return Bar(title=name, stretches=tuple(each for each in (*stretches, new) if each.end > each.start))
    if store.compacted <= 0:
        return Bar(title=name, stretches=(Stretch(start=0, end=end, label=history, tone="green"),))
    return Bar(title=name, stretches=(
        Stretch(start=0, end=store.compacted, label=localized("compacted"), hollow=True),
        Stretch(start=store.compacted, end=end, label=localized("kept"), tone="green"),
    ))


def _file_row(file: BackupFile) -> Bar:
    contents, name = file.contents, etcd_state.last_part(file.path)
    if not contents.last:
        return Bar(title=name, result=Line(text=etcd_words.DAMAGED, tone="bad"))
    label = localized("archive") if contents.is_archive else etcd_words.SNAPSHOT
    stretch = Stretch(
        start=contents.first, end=contents.last + 1, label=label, tone="orange" if contents.is_archive else "violet")
    return Bar(title=name, stretches=(stretch,), result=Line(text=etcd_state.size_text(contents.size_bytes)))


def _key_row(run: PictureRun, store: MvccStore, key: str, restore: ClusterRestore | None) -> Bar:
    wanted = key.encode()
    versions = [version for version in store.versions() if version.kv.key == wanted][-MOST_VERSIONS:]
    stretches = _version_stretches(versions, store.revision + 1)
    pins = [Pin(at=each.main, label=etcd_words.DELETED, tone="bad") for each in versions if each.tombstone]
    result = None
    if len(stretches) > MOST_LABELS:
        stretches = [each.model_copy(update={"label": ""}) for each in stretches]
        result = Line(text=localized("{count} versions", count=len(versions)))
    if restore is None and versions and versions[0].kv.version > 1 and versions[0].main <= store.compacted:
        first = versions[0].kv
        removed = localized("{count} removed", count=first.version - 1)
        stretches.insert(0, Stretch(start=first.create_revision, end=first.mod_revision, label=removed, hollow=True))
    if restore is not None and restore.revision > restore.reached:
        lost = [change for change in run.projections.etcd_activity.changes
                if change.key == key and restore.kept < change.revision <= restore.reached]
        if lost and lost[-1].value is None:
            pins.append(Pin(at=lost[-1].revision, label=localized("deletion undone"), tone="ok"))
        elif lost:
            stretches.append(Stretch(
                start=lost[0].revision, end=restore.reached + 1, label=etcd_words.LOST, tone="bad",
                hollow=True,
            ))
    if not stretches:
        result = Line(text=etcd_words.ABSENT, tone="bad")
    return Bar(
        title=etcd_state.last_part(key), kind=etcd_state.kind_of(key), stretches=tuple(stretches),
        pins=tuple(pins[-2:]), result=result,
    )


def _version_stretches(versions: Sequence[KeyVersion], end: int) -> list[Stretch]:
    """One for each value. Versions that differ only in what is not shown are one stretch."""
    stretches: list[Stretch] = []
    for version, until in zip(versions, [*(each.main for each in versions[1:]), end], strict=False):
        if version.tombstone:
            continue
        label = "".join(value_lines(version.kv.value)[:1])
        if stretches and stretches[-1].label == label and stretches[-1].end == version.main:
            stretches[-1] = stretches[-1].model_copy(update={"end": until})
        else:
            tone = etcd_state.version_tone(len(stretches) + 1)
            stretches.append(Stretch(start=version.main, end=until, label=label, tone=tone))
    return stretches


def _past_reads(run: PictureRun, keys: Sequence[str], since_ns: int) -> list[ClientCall]:
    return [
        call for call in etcd_state.calls(run, since_ns)
        if isinstance(read := call.request, Range) and read.revision > 0 and (call.answer or call.error)
        and any(key.encode() == read.key or read.key <= key.encode() < (read.range_end or b"") for key in keys)
    ]


def _read_row(call: ClientCall) -> Bar:
    assert isinstance(call.request, Range)
    at = call.request.revision
    title = localized("read at {revision}", revision=at)
    if not isinstance(call.answer, RangeResponse):
        return Bar(title=title, pins=(Pin(at=at + 0.5, label=call.error.rpartition(": ")[2], tone="bad"),))
    found = [line for kv in call.answer.kvs if kv.mod_revision == at for line in value_lines(kv.value)[:1]]
    label = found[0] if found else localized("succeeded")
    return Bar(title=title, pins=(Pin(at=at + 0.5, label=label, tone="ok"),))


# -- the line


def _on_one_line(name: str, store: MvccStore, rows: Sequence[Bar], restore: ClusterRestore | None) -> Bars:
    """Long runs of revisions in which nothing is drawn are shortened, so that single ones stay visible."""
    rows = [_store_row(name, store, restore), *rows]
    edges = [edge for row in rows for each in row.stretches for edge in (each.start, each.end)]
    points = sorted({0.0, *edges, *(float(int(pin.at)) for row in rows for pin in row.pins)})
    steps = [min(WIDEST_STEP, 1.5 + log2(after - before) / 2) for before, after in pairwise(points)]
    steps = [step if after - before < JUMP else 2 * step
             for step, (before, after) in zip(steps, pairwise(points), strict=True)]
    steps[0] = max(min(steps[0], 2), sum(steps[1:]) / 3)
    steps[-1] = max(steps[-1], sum(steps[:-1]) / (5 if len(steps) > MOST_TICKS else 2.5))
    places = dict(zip(points, accumulate(steps, initial=0.0), strict=True))
    high = places[points[-1]]

    def placed(row: Bar) -> Bar:
        stretches = tuple(
            each.model_copy(update={"start": places[each.start], "end": places[each.end]}) for each in row.stretches)
        pins = tuple(pin.model_copy(update={"at": places[int(pin.at)] + pin.at % 1}) for pin in row.pins)
        return row.model_copy(update={"stretches": stretches, "pins": pins})

    ticks = _ticks(((point, places[point]) for point in points[1:-1]), high)
    now = Pin(at=high, label=shared_words.NOW)
    return Bars(rows=tuple(map(placed, rows)), high=high, ticks=(*ticks, now))


def _ticks(points: Iterable[tuple[float, float]], high: float) -> list[Pin]:
    ticks: list[Pin] = []
    for revision, at in points:
        if not ticks or at - ticks[-1].at >= high / (MOST_TICKS + 1):
            ticks.append(Pin(at=at, label=f"{int(revision):,}"))
    return ticks


def _subjects(run: PictureRun) -> Iterator[tuple[str, str]]:
    yield "part:size", localized("Size and quota")
    if any(map(etcd_state.is_running, etcd_state.members(run, standby=True))):
        yield "part:standby", etcd_words.STANDBY
    for host, path in backup_places(run)[: etcd_state.MOST_SUBJECTS]:
        yield f"file:{host}:{path}", f"{host}:{path}"
    yield from etcd_state.key_subjects(run)


PICTURE = Picture(
    localized("etcd revisions"),
    localized("This timeline shows key versions, compactions, snapshots and restores, along with the database size."),
    _draw, _subjects,
)
