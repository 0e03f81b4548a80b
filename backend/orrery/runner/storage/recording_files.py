"""The recording of a run, as files: everything that was sent to the page, so that it can show any past instant.

It consists of chapters. A chapter is a snapshot and the batches after it, as they were sent. The last chapter is a file
with one of them in each line, and grows; the others are compressed JSON: {"snapshot": ..., "batches": [...]}. Above
KEPT_BYTES the oldest chapters are deleted, except those of another release, which no replay makes again. The names of
the files contain the chapters' numbers and times, so that a reader needs no index, and may be another process.

A damaged chapter is kept in the run's folder `damaged`, under the time from which it cannot be shown.
"""

import contextlib
import gzip
import logging
import os
import re
import shutil
import zlib
from bisect import bisect_right
from collections.abc import Callable
from functools import lru_cache
from pathlib import Path
from time import monotonic
from typing import IO, Any, NamedTuple

import orjson

from orrery.kernel import localized
from orrery.runner.refusals import Refusal
from orrery.runner.storage.checksums import checked, has_checksum, with_checksum
from orrery.runner.storage.damage import DAMAGED, clock_text, keep_original
from orrery.runner.storage.private_files import create_file, make_folder, replace_file, write_all
from orrery.system.files import remove_file

CHAPTER_BYTES = 448 << 10  # a browser reads and applies this in a few hundredths of a second
KEPT_BYTES = 192 << 20
RETRY_S = 10.0
FOREVER_NS = 1 << 62

PACKED, GROWING = ".json.gz", ".lines"
CHAPTER_NAME = re.compile(r"(\d+)-(\d+)(?:-(\d+)\.json\.gz|\.lines)")
LOST_NAME = re.compile(r"recording-(\d+)\..*")
SNAPSHOT_KEYS = frozenset(("seq", "now_ns", "records", "marks", "pace"))
BATCH_KEYS = frozenset(("seq", "stretch", "changes", "marks", "pace"))

log = logging.getLogger("orrery.run")


class RecordedChapter(NamedTuple):
    """`to_ns`: None while the chapter grows."""

    number: int
    from_ns: int
    to_ns: int | None
    path: Path

    def packed(self) -> bytes | None:
        """Its compressed text; None while it grows. Raises Refusal if it is damaged."""
        if self.to_ns is None:
            return None
        if not self.is_intact():
            raise self._refusal()
        return self.path.read_bytes()

    def text(self) -> bytes:
        """The chapter as JSON text: ``{"snapshot": ..., "batches": [...]}``; of one that grows, up to the first damaged
        line. Raises Refusal if nothing of it can be read."""
        packed = self.packed()
        if packed is not None:
            return gzip.decompress(packed)
        lines, is_intact = _lines(self.path)
        if not lines:
            raise FileNotFoundError(self.path) if is_intact else self._refusal()
        if not is_intact:
            self.keep_damaged()
        return _as_text(lines)

    def document(self) -> dict[str, Any] | None:
        """The parsed chapter, up to the first damaged line; None if nothing of it can be read."""
        try:
            if self.to_ns is not None:
                return _unpacked(self.path)
            lines, _ = _lines(self.path)
        except OSError:
            return None
        return orjson.loads(_as_text(lines)) if lines else None

    def is_intact(self) -> bool:
        """An incomplete last line is no damage: a crash leaves it. Raises OSError."""
        if self.to_ns is None:
            return _lines(self.path)[1]
        state = self.path.stat()
        return _can_be_unpacked(self.path, state.st_mtime_ns, state.st_size)

    def keep_damaged(self) -> str:
        """Keeps the file of this damaged chapter, and says what is missing."""
        document = self.document()
        batches = document["batches"] if document is not None else []
        from_ns = batches[-1]["stretch"]["to_ns"] if batches else self.from_ns
        ending = GROWING if self.to_ns is None else PACKED
        kept = self.path.parent.parent / DAMAGED / f"recording-{from_ns}{ending}"
        if not kept.exists():
            log.warning("%s: %s.", self.path, _lost_after([from_ns]))
            with contextlib.suppress(OSError):
                keep_original(self.path, kept)
        return _lost_after([from_ns])

    def _refusal(self) -> Refusal:
        return Refusal(410, self.keep_damaged(), "number")


def chapters_in(folder: Path) -> list[RecordedChapter]:
    """The chapters of a recording, oldest first."""
    found = []
    with contextlib.suppress(FileNotFoundError):
        for name in os.listdir(folder):
            if parts := CHAPTER_NAME.fullmatch(name):
                to_ns = int(parts[3]) if parts[3] else None
                found.append(RecordedChapter(int(parts[1]), int(parts[2]), to_ns, folder / name))
    return sorted(found, key=lambda chapter: (chapter.number, chapter.to_ns is None))


def check_last_chapter(folder: Path) -> None:
    """Earlier chapters are checked when they are read, because all of them would take seconds. Raises OSError."""
    for chapter in chapters_in(folder)[-1:]:
        if not chapter.is_intact():
            chapter.keep_damaged()


def recording_loss(folder: Path) -> str:
    """A message about the damage found in a recording so far; "" if there is none."""
    names = (LOST_NAME.fullmatch(path.name) for path in (folder.parent / DAMAGED).glob("recording-*"))
    times = sorted({int(name[1]) for name in names if name})
    return _lost_after(times) if times else ""


def last_state(folder: Path) -> dict[str, Any] | None:
    """The last instant of a recording, as a snapshot for the page; None if there is none."""
    document = next(filter(None, (chapter.document() for chapter in reversed(chapters_in(folder)))), None)
    if document is None:
        return None
    snapshot: dict[str, Any] = document["snapshot"]
    records = {record["id"]: record for record in snapshot["records"]}
    marks = list(snapshot["marks"])
    for batch in document["batches"]:
        for change in batch["changes"]:
            records.pop(change["id"], None)
            if change["record"] is not None:
                records[change["id"]] = change["record"]
        marks += batch["marks"]
        snapshot["seq"], snapshot["now_ns"] = batch["seq"], batch["stretch"]["to_ns"]
        snapshot["pace"] = batch["pace"] or snapshot["pace"]
    return snapshot | {"records": list(records.values()), "messages": [], "marks": marks}


class Recorder:
    """Writes a recording. It continues the one in the folder, if there is one, from the instant `until_ns`.
    The chapters before `earlier_ns` are from another release: they always stay, and do not count towards the limit.

    If that fails, for example because the disk is full, `problem` says why; after RETRY_S it tries again, with a new
    chapter. The run does not notice.
    """

    def __init__(
        self, folder: Path, kept_bytes: int = KEPT_BYTES, until_ns: int = FOREVER_NS, earlier_ns: int = 0
    ) -> None:
        self.folder = folder
        self.problem = ""
        self._kept_bytes, self._earlier_ns = kept_bytes, earlier_ns
        self._sizes: dict[Path, int] = {}  # of closed chapters, oldest first
        self._file: IO[bytes] | None = None
        self._path = folder
        self._size = self._snapshot_size = 0
        self._to_ns = 0
        self._number = 0
        self._until_ns = until_ns
        self._retry_s = 0.0
        self._is_read = False
        self._try(self._read)

    @property
    def is_due(self) -> bool:
        """A new chapter should begin, with a snapshot."""
        if self._file is None:
            return not self.problem or monotonic() >= self._retry_s
        # A large cluster's snapshot may exceed the limit alone, so a chapter also grows to twice its snapshot.
        return self._size >= max(CHAPTER_BYTES, 2 * self._snapshot_size)

    def horizon_ns(self, now_ns: int) -> int:
        """The instant at which the recording begins."""
        first = next(iter(self._sizes), self._path if self._file is not None else None)
        return int(first.name.split("-")[1].partition(".")[0]) if first is not None else now_ns

    def begin(self, now_ns: int, snapshot: bytes) -> None:
        """Closes the current chapter and begins another."""
        self._try(lambda: self._begin(now_ns, snapshot))

    def add(self, to_ns: int, batch: bytes) -> None:
        """Adds a batch that was sent; `to_ns` is where it ends."""
        if self._file is not None:
            self._try(lambda: self._write(batch))
            self._size += len(batch)
            self._to_ns = to_ns

    def release(self) -> None:
        """Leaves the files to another process."""
        if self._file is not None:
            self._file.close()
            self._file = None

    def close(self) -> None:
        """Compresses the current chapter."""
        self._try(self._close)

    def _try(self, work: Callable[[], object]) -> None:
        try:
            work()
        except OSError as error:
            self.problem = error.strerror or str(error)
            self._retry_s = monotonic() + RETRY_S
            self._is_read = False
            if self._file is not None:
                self._file.close()
                self._file = None

    def _read(self) -> None:
        """Finds the chapters that are there, and compresses those that do not grow any more."""
        self.folder.mkdir(mode=0o700, exist_ok=True)  # but not the folder of a run that has just been deleted
        self._sizes.clear()
        for chapter in chapters_in(self.folder):
            self._number = chapter.number
            path: Path | None = chapter.path
            if chapter.to_ns is None or chapter.to_ns > self._until_ns:
                if not chapter.is_intact():
                    chapter.keep_damaged()
                path = _cut(chapter, self._until_ns, self.folder)
                if path != chapter.path:
                    remove_file(chapter.path)
            if path is not None:
                self._add_closed(path)
        self._until_ns = FOREVER_NS
        self._is_read = True

    def _begin(self, now_ns: int, snapshot: bytes) -> None:
        if self._is_read:
            self._close()
        else:
            self._read()
        self._number += 1
        self._path = self.folder / f"{self._number:08}-{now_ns}{GROWING}"
        self._file = create_file(self._path)
        try:
            self._write(snapshot)
        except OSError:
            self.release()
            remove_file(self._path)  # nothing can be shown without its snapshot
            raise
        self._size = self._snapshot_size = len(snapshot)
        self._to_ns = now_ns
        self.problem = ""

    def _write(self, line: bytes) -> None:
        assert self._file is not None
        write_all(self._file.fileno(), with_checksum(line) + b"\n")

    def _close(self) -> None:
        if self._file is None:
            return
        self._file.close()
        self._file = None
        from_ns = int(self._path.name.split("-")[1].partition(".")[0])
        chapter = RecordedChapter(self._number, from_ns, None, self._path)
        lines, is_intact = _lines(self._path)
        if lines and is_intact:
            path: Path | None = _write_chapter(self.folder, chapter, self._to_ns, _as_text(lines))
        else:
            chapter.keep_damaged()
            path = _cut(chapter, FOREVER_NS, self.folder)
        remove_file(self._path)
        if path is not None:
            self._add_closed(path)

    def _add_closed(self, path: Path) -> None:
        self._sizes[path] = path.stat().st_size
        own = [each for each in self._sizes if int(each.name.split("-")[1]) >= self._earlier_ns]
        kept = sum(map(self._sizes.__getitem__, own))
        for oldest in own[:-1]:
            if kept <= self._kept_bytes:
                break
            kept -= self._sizes.pop(oldest)
            remove_file(oldest)


def copy_until(folder: Path, t_ns: int, target: Path) -> None:
    """A recording with everything up to an instant. Whole chapters are linked, not copied."""
    make_folder(target)
    chapters = chapters_in(folder)
    last = bisect_right([chapter.from_ns for chapter in chapters], t_ns)
    for chapter in chapters[: max(0, last - 1)]:
        if chapter.to_ns is not None:
            _link(chapter.path, target / chapter.path.name)
    if last and _cut(chapters[last - 1], t_ns, target) is None:
        with contextlib.suppress(FileNotFoundError):
            if not chapters[last - 1].is_intact():
                chapters[last - 1].keep_damaged()


def _link(source: Path, target: Path) -> None:
    try:
        os.link(source, target)
    except FileNotFoundError:
        pass  # deleted meanwhile, as the oldest chapter
    except (OSError, AttributeError):  # a file system, or Python in a browser, without hard links
        shutil.copyfile(source, target)


def _cut(chapter: RecordedChapter, t_ns: int, target: Path) -> Path | None:
    """Writes the part of a chapter up to an instant; None if there is none."""
    document = chapter.document() if chapter.from_ns <= t_ns else None
    if document is None:
        return None
    batches = [batch for batch in document["batches"] if batch["stretch"]["to_ns"] <= t_ns]
    to_ns = batches[-1]["stretch"]["to_ns"] if batches else chapter.from_ns
    return _write_chapter(target, chapter, to_ns, orjson.dumps(document | {"batches": batches}))


def _write_chapter(folder: Path, chapter: RecordedChapter, to_ns: int, text: bytes) -> Path:
    path = folder / f"{chapter.number:08}-{chapter.from_ns}-{to_ns}{PACKED}"
    replace_file(path, gzip.compress(text, 1, mtime=0))
    return path


def _lines(path: Path) -> tuple[list[bytes], bool]:
    """The lines of a growing chapter before the first damaged one, and whether these are all."""
    lines: list[bytes] = []
    for line in path.read_bytes().split(b"\n")[:-1]:
        try:
            if not has_checksum(line) and not _has_keys(orjson.loads(line), BATCH_KEYS if lines else SNAPSHOT_KEYS):
                return lines, False
            lines.append(checked(line))
        except ValueError:
            return lines, False
    return lines, True


def _has_keys(value: Any, keys: frozenset[str]) -> bool:
    """What can be checked in a line without a checksum: that it has what `last_state` and `_cut` read."""
    if not (isinstance(value, dict) and keys <= value.keys()):
        return False
    if keys is SNAPSHOT_KEYS:
        return all("id" in record for record in value["records"])
    return "to_ns" in value["stretch"] and all("id" in change and "record" in change for change in value["changes"])


def _as_text(lines: list[bytes]) -> bytes:
    return b'{"snapshot":%b,"batches":[%b]}' % (lines[0], b",".join(lines[1:]))


def _unpacked(path: Path) -> dict[str, Any] | None:
    try:
        whole: dict[str, Any] = orjson.loads(gzip.decompress(path.read_bytes()))
    except (gzip.BadGzipFile, EOFError, ValueError, zlib.error):
        return None
    return whole


@lru_cache(maxsize=4096)
def _can_be_unpacked(path: Path, changed_ns: int, size: int) -> bool:
    """Time and size are part of the cache's key."""
    return _unpacked(path) is not None


def _lost_after(times: list[int]) -> str:
    return localized(
        "the run's recording is damaged: a section after {times} cannot be shown. To rebuild the recording, save the "
        "run as a file and open that file",
        times=[clock_text(time_ns) for time_ns in times[:5]],
    )
