"""A member's files: the write-ahead log, its snapshots, and the state machine at the last snapshot.

    member/wal/    wal.py: entries, hard states (term, vote, commit), and a mark for each snapshot
    member/snap/   raft_snapshot_file.py

A snapshot is saved in an order that leaves a consistent set durable at every instant: the db, the .snap, the mark in
the log. The log then continues in a new segment. Five segments and five snapshots are kept (--max-wals,
--max-snapshots). The db of a snapshot from the leader is stored next to the old one (INDEX.snap.db, as in etcd) until
the log begins with that snapshot, and then replaces the old one, at the latest at the next start.

A snapshot starts a new segment too, so that older ones can be deleted soon: a simulated disk is kept in memory.
"""

from __future__ import annotations

import struct
from collections import deque
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from itertools import pairwise
from typing import Any

from orrery.etcd.disk import encoding, wal
from orrery.etcd.disk.raft_snapshot_file import RaftSnapshotError, RaftSnapshotFile, decode, encode, file_name
from orrery.etcd.disk.snapshot_data import SnapshotData
from orrery.etcd.requests.log import pack, unpack
from orrery.kernel import Disk, Fatal
from orrery.raft.entries import Entry, HardState, RaftSnapshot
from orrery.raft.log import RaftLog
from orrery.raft.membership import ConfChange, ConfState
from orrery.raft.outputs import Persist

DATA_DIRECTORY = "/var/lib/etcd"  # --data-dir
KEPT = 5
_ENTRY = struct.Struct("<QQ")
_RECEIVED = ".snap.db"


@dataclass(slots=True)
class Recovered:
    """What a member finds on its disk when it starts. `image` is the last saved state machine, which may be newer than
    the beginning of the log."""

    hard: HardState
    log: RaftLog
    commit: int
    image: SnapshotData | None
    identity: tuple[int, int]  # the ids of the member and the cluster


class MemberStorage:
    """The files of one member under `directory`. `say` writes a line to the member's log. Without `repairs`,
    reading them changes nothing. `on_deleted` is called when it finds that somebody has deleted its open log."""

    def __init__(
        self,
        disk: Disk,
        say: Callable[[str, str], object],
        *,
        directory: str = DATA_DIRECTORY,
        segment_bytes: int = wal.SEGMENT_BYTES,
        repairs: bool = True,
    ) -> None:
        self._disk = disk
        self._say = say
        self._repairs = repairs
        self._use(directory)
        self.on_deleted: Callable[[], object] = lambda: None
        self._open: object = None  # the last segment
        self._segment_bytes = segment_bytes
        self._path = ""
        self._sequence = 0
        self._size_bytes = 0
        self._crc = 0
        self._writes = 0
        self.written_bytes = 0
        self._hard = HardState()
        self._commit = 0
        self._last_index = 0
        self._metadata = b""
        self._complete: deque[tuple[int, str]] = deque()  # segments that are not compressed yet: last entry, path

    def _use(self, directory: str) -> None:
        self.directory = directory
        self._wal, self._snap = f"{directory}/member/wal/", f"{directory}/member/snap/"

    def _follow_files(self) -> None:
        """A member's files are open. So it continues in them after somebody has moved or deleted its directory."""
        if self._disk.handle(self._path) is self._open:
            return
        name, path = self._path.removeprefix(self.directory), self._disk.path_of(self._open)
        if path.endswith(name):
            self._use(path.removesuffix(name))
            self._path = path
        else:
            self._disk = self._disk.nameless()
            self._disk.append(self._path, b"")
            self._open = self._disk.handle(self._path)
            self.on_deleted()

    @property
    def db_path(self) -> str:
        return f"{self._snap}db"

    def segments(self) -> list[str]:
        """The paths of the log's segments, in order."""
        return [path for path in self._disk.list(self._wal) if path.endswith(".wal")]

    # -------------------------------------------------------------------------------------------- starting

    def begin(self, member_id: int, cluster_id: int, founding: Sequence[ConfChange] = ()) -> Recovered:
        """Write the ids to an empty disk, and the first entries of a new cluster, which have term 1 and are
        committed."""
        self._metadata = encoding.pack([member_id, cluster_id])
        self._begin_segment(0, 0)
        self._append(wal.SNAPSHOT, encoding.pack([0, 0, False]))
        entries = tuple(Entry(index, 1, change) for index, change in enumerate(founding, 1))
        hard = HardState(1 if entries else 0, "")
        if entries:
            self.write(Persist(hard, entries, commit=len(entries)))
        return Recovered(hard, RaftLog(entries), len(entries), None, (member_id, cluster_id))

    def recover(self) -> Recovered:
        """Read everything from disk. Raises Fatal with etcd's message if it is damaged."""
        try:
            return self._replay(self._read_log())
        except wal.WalError as error:
            raise Fatal(f"failed to read WAL, cannot be repaired: {error}") from None
        except (ValueError, TypeError, struct.error) as error:  # a record's type is not covered by its checksum
            raise Fatal(f"failed to read WAL, cannot be repaired: proto: {error}") from None

    def _read_log(self) -> list[wal.WalRecord]:
        paths = self.segments()
        for earlier, later in pairwise(paths):
            if wal.parse_name(earlier)[0] + 1 != wal.parse_name(later)[0]:
                raise wal.WalError("wal: file not found")
        segments = [self._disk.read(path) or b"" for path in paths]
        read = wal.read_log(segments)
        self._complete = deque((wal.parse_name(later)[1] - 1, earlier) for earlier, later in pairwise(paths))
        self._path, self._sequence = paths[-1], wal.parse_name(paths[-1])[0]
        self._crc, self._size_bytes = read.crc, read.valid_bytes
        self._open = self._disk.handle(self._path)
        if not self._repairs:
            return read.records
        if read.torn:
            self._say("info", f"repairing {self._path}")
            self._disk.write(f"{self._path}.broken", segments[-1])
        if read.valid_bytes < len(segments[-1]):
            self._disk.write(self._path, segments[-1][: read.valid_bytes])
        if read.torn:
            self._say("info", f"repaired {self._path}: unexpected EOF")
        return read.records

    def _replay(self, records: list[wal.WalRecord]) -> Recovered:
        marks: list[tuple[int, int]] = []
        for record in records:
            if record.kind == wal.STATE:
                term, vote, self._commit = encoding.unpack(record.data)
                self._hard = HardState(term, vote)
            elif record.kind == wal.METADATA:
                self._metadata = record.data
            elif record.kind == wal.SNAPSHOT:
                index, term, _ = encoding.unpack(record.data)
                marks.append((index, term))
        if not self._metadata:
            raise wal.WalError("wal: metadata not found")
        member_id, cluster_id = encoding.unpack(self._metadata)
        snapshot = self._newest_snapshot([mark for mark in marks if mark[0] <= self._commit])
        image = self._read_db(snapshot)
        base = (snapshot.index, snapshot.term) if snapshot is not None else (0, 0)
        if snapshot is not None:
            if image is None:
                raise Fatal("failed to recover v3 backend from snapshot: snap: snapshot file doesn't exist")
            snapshot.data = image
        if snapshot is None and not any(mark == (0, 0) for mark in marks):
            raise wal.WalError("wal: snapshot not found")
        log = RaftLog(_entries_after(records, base), base_index=base[0], base_term=base[1], snapshot=snapshot)
        self._last_index = log.last_index
        if self._commit > log.last_index:
            raise Fatal(f"state.commit {self._commit} is out of range [{log.base_index}, {log.last_index}]")
        return Recovered(self._hard, log, self._commit, image, (member_id, cluster_id))

    def _newest_snapshot(self, marks: list[tuple[int, int]]) -> RaftSnapshot | None:
        """The newest snapshot that the log mentions and that can be read; unreadable ones are renamed."""
        for index, term in reversed(marks):
            path = self._snap + file_name(index, term)
            data = self._disk.read(path)
            if data is None:
                continue
            try:
                file = decode(data)
            except RaftSnapshotError as error:
                self._say("warning", f"failed to read a snap file {path}: {error}")
                if not self._repairs:
                    continue
                self._disk.write(f"{path}.broken", data)
                self._disk.delete(path)
                self._say("warning", f"renamed to a broken snapshot file {path}.broken")
                continue
            return RaftSnapshot(file.index, file.term, None, _conf(file.configuration))
        return None

    def _read_db(self, snapshot: RaftSnapshot | None) -> SnapshotData | None:
        """The state machine. Deletes those of snapshots from the leader at which the log does not begin."""
        meant = self._received_path(snapshot.index) if snapshot is not None else ""
        for path in self._received():
            if path != meant and self._repairs:
                self._disk.delete(path)
        data = self._disk.read(meant) or self._disk.read(self.db_path)
        return SnapshotData(data) if data is not None else None

    def _received_path(self, index: int) -> str:
        return f"{self._snap}{index:016x}{_RECEIVED}"

    def _received(self) -> list[str]:
        """State machines from the leader that have not replaced the present one yet."""
        return [path for path in self._disk.list(self._snap) if path.endswith(_RECEIVED)]

    async def _install(self, path: str) -> None:
        await self._save(self.db_path, self._disk.read(path) or b"")
        self._disk.delete(path)

    # -------------------------------------------------------------------------------------------- the log

    def write(self, persist: Persist) -> None:
        """Write a Persist to the disk; it is durable after the next `sync`."""
        self._follow_files()
        for entry in persist.entries:
            self._append(wal.ENTRY, _ENTRY.pack(entry.index, entry.term), pack(entry.data))
            self._last_index = entry.index
        if persist.hard is not None:
            self._hard = persist.hard
        grown = persist.commit > self._commit
        if grown:
            self._commit = persist.commit
        if grown or persist.hard is not None:
            self._append_state()

    def note_commit(self, index: int) -> None:
        """Record the commit index. It needs no sync: losing it does no harm."""
        self._follow_files()
        self._commit = index
        self._append_state()

    async def secure(self) -> None:
        """Sync what was read at the start. After a process was killed, its last writes may only be in the operating
        system's cache; a member that relied on them could lose them at the next power cut."""
        await self._disk.sync(self._path)
        for path in self._received():
            await self._install(path)

    async def sync(self) -> None:
        """Make all writes durable; start a new segment if this one is full."""
        await self._disk.sync(self._path)
        if self._size_bytes >= self._segment_bytes:
            await self._cut()

    async def _cut(self) -> None:
        """Start a new segment. The old one is complete and durable, so only the last segment can have a torn record."""
        writes = -1
        while writes != self._writes:
            writes = self._writes
            await self._disk.sync(self._path)
        self._complete.append((self._last_index, self._path))
        self._begin_segment(self._sequence + 1, self._last_index + 1)
        await self._disk.sync(self._path)

    def _begin_segment(self, sequence: int, index: int) -> None:
        self._sequence, self._size_bytes = sequence, 0
        self._path = self._wal + wal.segment_name(sequence, index)
        head, _ = wal.frame(wal.CRC, b"", self._crc)
        self._disk.append(self._path, head)
        self._open, self._size_bytes = self._disk.handle(self._path), len(head)
        self._append(wal.METADATA, self._metadata)
        if self._hard.term:
            self._append_state()

    def _append_state(self) -> None:
        self._append(wal.STATE, encoding.pack([self._hard.term, self._hard.vote, self._commit]))

    def _append(self, kind: int, data: bytes, more: bytes = b"") -> None:
        head, self._crc = wal.frame(kind, data, self._crc, more)
        self._disk.append(self._path, head)
        if more:
            self._disk.append(self._path, more)
        size_bytes = len(head) + len(more)
        self._size_bytes += size_bytes
        self.written_bytes += size_bytes
        self._writes += 1

    # -------------------------------------------------------------------------------------------- snapshots

    async def save_snapshot(self, snapshot: RaftSnapshot, *, from_leader: bool = False) -> None:
        """Save a snapshot whose data are the state machine; it is durable when this returns. With `from_leader` the log
        begins again at the snapshot."""
        assert isinstance(snapshot.data, bytes)
        self._follow_files()
        received = self._received_path(snapshot.index)
        await self._save(received if from_leader else self.db_path, snapshot.data)
        await self._save(self._snap + file_name(snapshot.index, snapshot.term), _snapshot_file(snapshot))
        self._append(wal.SNAPSHOT, encoding.pack([snapshot.index, snapshot.term, from_leader]))
        if from_leader:
            self._commit = self._last_index = snapshot.index
        self._append_state()
        await self._cut()
        if from_leader:
            await self._install(received)
        self._purge(snapshot.index)

    def begin_at(self, snapshot: RaftSnapshot) -> None:
        """Replaces all files at once with a committed snapshot and the entries that follow it. Raises Fatal."""
        assert isinstance(snapshot.data, bytes)
        index, term, log = snapshot.index, snapshot.term, self.recover().log
        later = log.slice(index + 1, log.last_index) if log.term_at(index) == term else ()
        for path in (*self._disk.list(self._wal), *self._disk.list(self._snap)):
            self._disk.delete(path)
        self._disk.write(self.db_path, snapshot.data)
        self._disk.write(self._snap + file_name(index, term), _snapshot_file(snapshot))
        self._hard = self._hard if self._hard.term >= term else HardState(term, "")
        self._commit, self._last_index = max(index, self._commit if later else 0), index
        self._complete.clear()
        self._begin_segment(self._sequence + 1, index + 1)
        self._append(wal.SNAPSHOT, encoding.pack([index, term, True]))
        self.write(Persist(self._hard, tuple(later)))
        self._disk.flush()

    def compress_before(self, index: int) -> None:
        """Compress the segments that end before an entry. Later ones share their bytes with the log in memory."""
        while self._complete and self._complete[0][0] < index:
            self._disk.pack(self._complete.popleft()[1])

    async def save_db(self, image: bytes) -> None:
        self._follow_files()
        await self._save(self.db_path, image)

    async def _save(self, path: str, data: bytes) -> None:
        self._disk.write(path, data)
        await self._disk.sync(path)

    def _purge(self, index: int) -> None:
        """Delete the oldest files. A segment is deleted only if the next one begins at or before the snapshot at
        `index`."""
        paths = self.segments()
        while len(paths) > KEPT and wal.parse_name(paths[1])[1] <= index + 1:
            self._disk.delete(paths[0])
            self._say("info", f"purged {paths.pop(0)}")
        snaps = [path for path in self._disk.list(self._snap) if path.endswith(".snap")]
        for path in snaps[:-KEPT]:
            self._disk.delete(path)
            self._say("info", f"purged {path}")


def _entries_after(records: list[wal.WalRecord], base: tuple[int, int]) -> list[Entry]:
    """The entries after the base. An entry at an existing index truncates the log there; a snapshot from the leader
    begins the log again."""
    entries: list[Entry] = []
    first = base[0] + 1
    for record in records:
        if record.kind == wal.ENTRY:
            index, term = _ENTRY.unpack_from(record.data)
            if index < first:
                continue
            if index - first > len(entries):
                raise wal.WalError("wal: slice bounds out of range")
            del entries[index - first :]
            entries.append(Entry(index, term, _data_of(record)))
        elif record.kind == wal.SNAPSHOT and encoding.unpack(record.data)[2]:
            entries.clear()
    return entries


def _snapshot_file(snapshot: RaftSnapshot) -> bytes:
    return encode(RaftSnapshotFile(snapshot.index, snapshot.term, _flat(snapshot.conf)))


def _flat(conf: ConfState) -> list[object]:
    return [conf.voters, conf.learners, conf.outgoing, conf.learners_next, conf.auto_leave]


def _conf(flat: Any) -> ConfState:
    voters, learners, outgoing, learners_next, auto_leave = flat
    return ConfState(tuple(voters), tuple(learners), tuple(outgoing), tuple(learners_next), auto_leave)


def _data_of(record: wal.WalRecord) -> object:
    try:
        return unpack(record.data[_ENTRY.size :])
    except ValueError as error:
        raise wal.WalError(str(error)) from None
