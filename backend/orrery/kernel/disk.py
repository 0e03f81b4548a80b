"""A disk that loses unsynced data when its host fails.

A file is a list of records. What is appended or overwritten can be read at once, but only survives a failure of the
host after `sync`. If only a process ends, nothing is lost: the operating system still has the data.

Faults: syncs take longer; the disk is full; it lies (a sync reports success, but nothing is durable); it tears (a power
cut leaves part of the unsynced data, up to any point in a record); a bit flips. A flipped bit can be restored as long
as its record exists; copies made in between stay wrong.

Disks are kept in memory, so complete files that are read seldom can be compressed (`Disk.pack`).
"""
from __future__ import annotations

import zlib
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from typing import TYPE_CHECKING

from orrery.kernel.tasks import sleep
from orrery.kernel.units import MICROSECOND, MILLISECOND

if TYPE_CHECKING:
    from orrery.kernel.host import Host
    from orrery.kernel.process import Process


SECTOR_BYTES = 512


@dataclass(frozen=True, slots=True)
class DiskProfile:
    """`sync_ns` is the least duration of a sync; a random time up to `sync_spread_ns` is added."""

    sync_ns: int = 1 * MILLISECOND
    sync_spread_ns: int = 800 * MICROSECOND
    capacity_bytes: int = 20 << 30


class DiskFull(Exception):
    """No space left on device."""


@dataclass(frozen=True, slots=True)
class _Damage:
    """A record before and after one of its bits flipped."""

    path: str
    sound: bytes
    rotten: bytes


class _File:
    __slots__ = ("_packed", "_packed_bytes", "_records", "changed_ns", "durable", "synced")

    def __init__(self) -> None:
        self.changed_ns = 0
        self._records: list[bytes] = []
        self._packed: bytes | None = None  # instead of `_records`: all of them as one, compressed
        self._packed_bytes = 0  # its size before it was compressed
        self.durable: list[bytes] | None = None  # the durable records, where they are not a prefix of `records`
        self.synced = 0  # else: how many of `records` are durable

    @property
    def records(self) -> list[bytes]:
        """What has been written, which the caller may change. A packed file is unpacked for good, as one record."""
        if self._packed is not None:
            self._records, self._packed = [zlib.decompress(self._packed)], None
        return self._records

    @records.setter
    def records(self, records: list[bytes]) -> None:
        self._records, self._packed = records, None

    @property
    def packed(self) -> bool:
        return self._packed is not None

    @property
    def size_bytes(self) -> int:
        return sum(map(len, self._records)) if self._packed is None else self._packed_bytes

    def append(self, data: bytes) -> None:
        (self._records if self._packed is None else self.records).append(data)

    def read(self) -> Sequence[bytes]:
        """The records, for callers that change nothing: a compressed file stays compressed."""
        return self._records if self._packed is None else [zlib.decompress(self._packed)]

    def pack(self) -> None:
        """Has no effect if only a part of it is durable."""
        if self._records and self.durable is None and self.synced in (0, len(self._records)):
            self._packed_bytes = self.size_bytes
            self._packed = zlib.compress(b"".join(self._records), 1)
            self._records, self.synced = [], min(self.synced, 1)


class Disk:
    """The disk of one host."""

    def __init__(self, host: Host, profile: DiskProfile) -> None:
        self._host = host
        self.profile = profile
        self.slow_ns = 0  # added to each sync: a fault
        self.full = False  # nothing more can be written: a fault
        self.lies = False  # syncs report success without effect: a fault
        self.tears = False  # a power cut leaves part of the unsynced data: a fault
        self.used_bytes = 0
        self._files: dict[str, _File] = {}
        self._mapped: dict[str, tuple[Process, Callable[[int], object]]] = {}
        self._watched: list[tuple[str, Callable[[str], object]]] = []
        self._damages: list[_Damage] = []
        self._harmed: set[str] = set()  # files that lost more in the last power cut than on a healthy disk
        self._busy_until_ns = 0
        self._random = host.kernel.stream(f"disk/{host.name}")

    @property
    def healthy(self) -> bool:
        """Whether no fault affects it."""
        return not (self.slow_ns or self.full or self.lies or self.tears or self._damages)

    def exists(self, path: str) -> bool:
        return path in self._files

    def list(self, prefix: str = "") -> list[str]:
        """The paths that begin with `prefix`, in order."""
        return sorted(path for path in self._files if path.startswith(prefix))

    def handle(self, path: str) -> object:
        """Stands for the file itself, under whatever name, like an open file; None if there is none."""
        return self._files.get(path)

    def path_of(self, handle: object) -> str:
        """The present name of a file; "" if it was deleted."""
        return next((path for path, file in self._files.items() if file is handle), "")

    def nameless(self) -> Disk:
        """Takes the writes of a process whose files were deleted."""
        return Disk(self._host, self.profile)

    def count(self, path: str) -> int:
        """How many records a file has; 0 for one that does not exist."""
        file = self._files.get(path)
        return len(file.read()) if file else 0

    def changed_ns(self, path: str) -> int:
        """When the file was last written, in virtual time."""
        file = self._files.get(path)
        return file.changed_ns if file else 0

    def records(self, path: str, first: int = 0) -> tuple[bytes, ...]:
        """The appended records, starting with `first`; none if the file does not exist."""
        file = self._read(path)
        return tuple(file.read()[first:]) if file else ()

    def read(self, path: str) -> bytes | None:
        """The whole file; None if it does not exist."""
        file = self._read(path)
        return b"".join(file.read()) if file else None

    def durable(self, path: str) -> bytes:
        """What would be left of a file after a power cut now, without torn records."""
        file = self._files.get(path)
        if file is None:
            return b""
        return b"".join(file.read()[: file.synced] if file.durable is None else file.durable)

    def append(self, path: str, data: bytes) -> None:
        self._charge(len(data))
        known = self._files.get(path)
        file = known or self._file(path)
        file.append(data)
        file.changed_ns = self._host.kernel.now_ns
        if known is None:
            self._changed(path)

    def write(self, path: str, data: bytes) -> None:
        """Replace the whole file."""
        self._charge(len(data))
        self.used_bytes -= len(data)  # `_rewrite` adds it again
        self._rewrite(path, [data])

    def install(self, path: str, data: bytes) -> None:
        """Create a file that is part of the initial state: it is durable at once."""
        self.write(path, data)
        file = self._files[path]
        file.durable, file.synced = None, len(file.records)

    def pack(self, path: str) -> None:
        """Compress a file to which nothing will be added. It is one record from then on."""
        file = self._files.get(path)
        if file is not None and path not in self.damaged:
            file.pack()

    def truncate(self, path: str, keep_records: int) -> None:
        """Drop the records from `keep_records` on."""
        file = self._files.get(path)
        if file is not None and keep_records < len(file.records):
            self._rewrite(path, file.records[:keep_records])

    def discard(self, path: str, first_records: int) -> None:
        """Drop the first records, as a compacted log does."""
        file = self._files.get(path)
        if file is not None and first_records > 0:
            self._rewrite(path, file.records[first_records:])

    def rename(self, path: str, new: str) -> None:
        """Give a file another path, whose old file is lost."""
        self.delete(new)
        file = self._files.pop(path, None)
        if file is not None:
            self._files[new] = file
            self._changed(path)
            self._changed(new)

    def delete(self, path: str) -> None:
        file = self._files.pop(path, None)
        if file is not None:
            self.used_bytes -= file.size_bytes
            self._tell_lost_damage()
            self._changed(path)

    def watch(self, prefix: str, changed: Callable[[str], object]) -> None:
        """Calls back with the path when a file that begins with `prefix` is created, replaced, renamed or deleted."""
        self._watched.append((prefix, changed))

    def _changed(self, path: str) -> None:
        for prefix, changed in self._watched:
            if path.startswith(prefix):
                changed(path)

    async def sync(self, path: str) -> None:
        """Wait until the file's present content is durable. The disk does one sync at a time."""
        kernel = self._host.kernel
        file = self._files.get(path)
        version = file.records if file else ()
        length = len(version)
        cost_ns = self.profile.sync_ns + self.slow_ns + self._random.below(self.profile.sync_spread_ns + 1)
        self._busy_until_ns = max(self._busy_until_ns, kernel.now_ns) + cost_ns
        await sleep(self._busy_until_ns - kernel.now_ns)
        if not self.lies and file is not None and self._files.get(path) is file and file.records is version:
            file.durable = None
            file.synced = max(file.synced, length)

    def flush(self) -> None:
        """Make every file durable, as unmounting does."""
        for file in () if self.lies else self._files.values():
            if not (file.packed and file.synced):
                file.durable, file.synced = None, len(file.records)

    def map(self, path: str, process: Process, flipped: Callable[[int], object]) -> None:
        """Notify a process when a bit flips in a file that it has mapped, with the offset. Ends when the host loses
        power."""
        self._mapped[path] = process, flipped

    def size_bytes(self, path: str) -> int:
        file = self._files.get(path)
        return file.size_bytes if file else 0

    def flip(self, path: str, offset: int) -> None:
        """Flip the lowest bit of one byte, silently and permanently."""
        file = self._files[path]
        place, left = 0, offset
        while left >= len(file.records[place]):
            left -= len(file.records[place])
            place += 1
        old = file.records[place]
        new = old[:left] + bytes([old[left] ^ 1]) + old[left + 1 :]
        file.records[place] = new
        if file.durable is not None:
            file.durable = [new if record is old else record for record in file.durable]
        self._damages.append(_Damage(path, old, new))
        if path in self._mapped:
            self._mapped[path][1](offset)

    @property
    def damaged(self) -> tuple[str, ...]:
        """The files that contain a flipped bit."""
        return tuple(sorted({d.path for d in self._damages if self._holds(d.path, d.rotten)}))

    def restore(self) -> tuple[str, ...]:
        """Restore all flipped bits that still exist; returns their files."""
        restored = self.damaged
        for damage in reversed(self._damages):  # two flips in one record are undone in reverse order
            file = self._files.get(damage.path)
            if file is not None:
                for records in (file.records, file.durable or []):
                    records[:] = [damage.sound if record is damage.rotten else record for record in records]
        self._damages = []
        return restored

    def readers(self, paths: Sequence[str]) -> Sequence[Process]:
        """The processes that have mapped one of these files, and so have the wrong data in memory."""
        return [process for path, (process, _) in self._mapped.items() if path in paths and process.alive]

    def _tell_lost_damage(self) -> None:
        """A file was deleted or rewritten, possibly with a flipped bit in it."""
        left = [damage for damage in self._damages if self._holds(damage.path, damage.rotten)]
        if len(left) < len(self._damages):
            self._damages = left
            self._host.set_disk()

    def _holds(self, path: str, record: bytes) -> bool:
        file = self._files.get(path)
        return file is not None and any(one is record for one in file.records)

    def lose_unsynced(self) -> None:
        """What a power cut does."""
        self._mapped.clear()
        self._harmed = set()
        for path in list(self._files):
            file = self._files[path]
            if file.packed and file.synced:
                continue
            if (self.lies or self.tears) and (file.durable is not None or file.synced < len(file.records)):
                self._harmed.add(path)
            if file.durable is not None:
                file.records = file.durable
            else:
                synced, rest = file.records[: file.synced], file.records[file.synced :]
                file.records = [*synced, *self._torn(sum(map(len, synced)), rest)] if self.tears else synced
            file.durable, file.synced = None, len(file.records)
            if not file.records:
                del self._files[path]
        self.used_bytes = sum(file.size_bytes for file in self._files.values())
        self._busy_until_ns = 0

    def _torn(self, synced_bytes: int, records: Sequence[bytes]) -> Sequence[bytes]:
        """What a power cut left of records that were being written. The disk writes whole sectors: the last record is
        cut at the end of a sector, and the rest of its space is filled with zeros or missing."""
        end = synced_bytes + sum(map(len, records))
        sectors = end // SECTOR_BYTES - synced_bytes // SECTOR_BYTES + 1
        sector = synced_bytes // SECTOR_BYTES + self._random.below(sectors + 1)
        left = max(min(sector * SECTOR_BYTES, end) - synced_bytes, 0)
        kept: list[bytes] = []
        for record in records:
            if left < len(record):
                zeros = len(record) - left if self._random.below(2) else 0
                return [*kept, record[:left] + bytes(zeros)] if left + zeros else kept
            kept.append(record)
            left -= len(record)
        return kept

    def _read(self, path: str) -> _File | None:
        """If the file is damaged, that fault is the cause of what its reader does next."""
        file = self._files.get(path)
        if path in self._harmed or (self._damages and path in self.damaged):
            self._attribute_failure()
        return file

    def _attribute_failure(self) -> None:
        causes = self._host.kernel.fault_causes
        causes.attribute_to(causes.of(f"disk {self._host.name}"))

    def _file(self, path: str) -> _File:
        file = self._files.get(path)
        if file is None:
            file = self._files[path] = _File()
        return file

    def _rewrite(self, path: str, records: Sequence[bytes]) -> None:
        file = self._file(path)
        if file.durable is None:
            file.durable = file.records[: file.synced]
        self.used_bytes += sum(map(len, records)) - file.size_bytes
        file.records, file.synced = [*records], 0
        file.changed_ns = self._host.kernel.now_ns
        self._tell_lost_damage()
        self._changed(path)

    def _charge(self, size_bytes: int) -> None:
        if self.full or self.used_bytes + size_bytes > self.profile.capacity_bytes:
            self._attribute_failure()
            raise DiskFull(f"{self._host.name}: no space left on device")
        self.used_bytes += size_bytes
