"""Snapshot files of etcd: where they are, which are copies of others, and whether their checksums match."""

from orrery.kernel import localized
from orrery.records.figures import Arrow, Border, Box, Figure, Graph, Line
from orrery.teaching.pictures.etcd import etcd_state, etcd_words
from orrery.teaching.pictures.etcd.etcd_files import BackupFile, backup_files, backup_places
from orrery.teaching.pictures.picture import Asked, NothingToDraw, Picture, PictureRun, figure
from orrery.teaching.pictures.things import component_box


def _draw(run: PictureRun, asked: Asked) -> Figure:
    """Subjects: "file:HOST:PATH" for each file, and "part:sums" to show their checksums."""
    files = [file for file in backup_files(run, asked) if not file.contents.is_archive]
    if not files:
        raise NothingToDraw(localized(
            "There is no snapshot. Type etcdctl snapshot save /var/backups/etcd.db on an etcd host.",
        ))
    files.sort(key=lambda file: (not file.contents.last, run.kernel.hosts[file.host].disk.changed_ns(file.path)))
    sums = "sums" in asked.all("part") or not asked.subjects
    is_spread = any(file.host != files[0].host for file in files)
    originals: dict[str, Box] = {}  # by checksum
    first: list[Box | Border] = []
    second: list[Box | Border] = []
    arrows = []
    for file in files:
        box = file_box(file, sums=sums)
        if sums:
            box = box.model_copy(update={"chips": _parts(file, files)})
        original = originals.setdefault(file.contents.stored_sum, box)
        item = Border(id=f"disk of {box.id}", title=file.host, items=(box,)) if is_spread else box
        (first if original is box else second).append(item)
        if original is not box:
            label = localized("copy")
            arrows.append(Arrow(source=original.id, target=box.id, label=label, tone="violet", thick=True))
    if asked.all("part"):
        return figure(Graph(columns=(tuple(first), tuple(second)), arrows=tuple(arrows)))
    etcd = component_box(run, etcd_state.newest_member(run).name, tone="green", stack=len(etcd_state.members(run)))
    arrows += [Arrow(source=etcd.id, target=box.id, label=localized("save"), tone="green", thick=True)
               for box in originals.values()]
    return figure(Graph(columns=((etcd,), tuple(first), tuple(second)), arrows=tuple(arrows)))


def _parts(file: BackupFile, files: list[BackupFile]) -> tuple[Line, ...]:
    """A cell for each part of its bytes, red where it differs from an intact file with the same checksum."""
    own = file.contents
    whole = next((each.contents for each in files if each.contents.actual_sum == own.stored_sum), None)
    pairs = zip(own.part_sums, whole.part_sums, strict=True) if whole is not None else ()
    return tuple(Line(text="", tone="ok" if mine == theirs else "bad") for mine, theirs in pairs)


def file_box(file: BackupFile, *, sums: bool = False) -> Box:
    """A snapshot with its revision, or with the checksum that it carries and that of its bytes."""
    contents = file.contents
    revision = etcd_words.revision(contents.last)
    lines = (
        Line(text=localized("stored   {sum}", sum=contents.stored_sum), mono=True),
        Line(text=localized("computed {sum}", sum=contents.actual_sum), mono=True,
             tone="ok" if contents.actual_sum == contents.stored_sum else "bad"),
    )
    intact = localized("checksum matches") if sums else revision
    return Box(
        id=f"file:{file.host}:{file.path}", kind=etcd_words.SNAPSHOT, symbol="file",
        title=etcd_state.last_part(file.path), tone="violet" if contents.last else "bad", lines=lines if sums else (),
        state=intact if contents.last else etcd_words.DAMAGED,
    )


PICTURE = Picture(
    localized("etcd snapshots"),
    localized("Compare the checksums of snapshot files and their copies."),
    _draw,
    lambda run: [(f"file:{host}:{path}", f"{host}:{path}") for host, path in backup_places(run)
                 if path.endswith(".db")][: etcd_state.MOST_SUBJECTS],
)
