"""Snapshots and archives of etcd on the disks of the hosts."""

from dataclasses import dataclass
from functools import lru_cache
from hashlib import sha256
from zlib import crc32

from orrery.etcd.backup import archive, snapshot_file
from orrery.etcd.backup.archive import ArchiveError
from orrery.etcd.backup.snapshot_file import SUM_BYTES, SnapshotError
from orrery.teaching.pictures.etcd import etcd_state
from orrery.teaching.pictures.picture import Asked, PictureRun

MOST_FILES, PARTS = 4, 6


@dataclass(frozen=True, slots=True)
class BackupContents:
    """A snapshot of the revision `last`, or an archive of the revisions from `first` to `last`. `last` is 0 if the file
    is damaged. The sums are the beginnings of the checksum in a snapshot, and of that of its bytes."""

    is_archive: bool
    size_bytes: int
    first: int = 0
    last: int = 0
    stored_sum: str = ""
    actual_sum: str = ""
    part_sums: tuple[int, ...] = ()  # of equal parts of a snapshot's bytes, to find where a copy differs


@dataclass(frozen=True, slots=True)
class BackupFile:
    host: str
    path: str
    contents: BackupContents


def backup_files(run: PictureRun, asked: Asked) -> list[BackupFile]:
    """The files that the subjects "file:HOST:PATH" name; PATH may be a directory. Without any subjects, the newest."""
    named = [name.partition(":")[::2] for name in asked.all("file")]
    if asked.subjects:
        places = [(host, path) for host, start in named for path in _paths(run, host, start)]
    else:
        places = sorted(backup_places(run), key=lambda place: run.kernel.hosts[place[0]].disk.changed_ns(place[1]))
    found = [(host, path, _read(run, host, path)) for host, path in places[-MOST_FILES:]]
    return [BackupFile(host, path, contents) for host, path, contents in found if contents is not None]


def backup_places(run: PictureRun) -> list[tuple[str, str]]:
    """Hosts and paths of the files that are named like snapshots or archives."""
    return [(host, path) for host in run.kernel.hosts for path in _paths(run, host, "") if path.endswith(".db")
            or _is_archive(path)]


def _paths(run: PictureRun, host: str, start: str) -> list[str]:
    paths = run.kernel.hosts[host].disk.list(start) if host in run.kernel.hosts else []
    return sorted((path for path in paths if "/member/" not in path), key=_is_archive)


def _is_archive(path: str) -> bool:
    return etcd_state.last_part(path).startswith("archive-")


def _read(run: PictureRun, host: str, path: str) -> BackupContents | None:
    cause = run.kernel.cause
    data = run.kernel.hosts[host].disk.read(path) or b""
    run.kernel.cause = cause  # reading a damaged file makes the damage the cause of what follows
    return _contents(data, _is_archive(path))


@lru_cache(maxsize=MOST_FILES)
def _contents(data: bytes, is_archive: bool) -> BackupContents | None:
    if is_archive:
        try:
            records = archive.read(data).records
        except ArchiveError:
            return BackupContents(True, len(data))
        return BackupContents(True, len(data), records[0].revision, records[-1].revision) if records else None
    if not snapshot_file.has_sum(data):
        return None
    try:
        revision = snapshot_file.decode(snapshot_file.verify(data)).revision
    except SnapshotError:
        revision = 0
    sums = data[-SUM_BYTES:].hex()[:8], sha256(data[:-SUM_BYTES]).hexdigest()[:8]
    parts = (data[len(data) * at // PARTS : len(data) * (at + 1) // PARTS] for at in range(PARTS))
    return BackupContents(False, len(data), 0, revision, *sums, tuple(map(crc32, parts)))
