"""The data folder: the runs of all servers of a user, also after a crash.

    data.json            the format of this folder
    runs/ID/             a run (see `orrery.runner.run_folder`)
    runs/ID/lock         locked by the server that shows the run; the lock ends with its process
    runs/ID/server.json  in the folder of a server's main run: its branches. A server that stops deletes it, so only
                         one that crashed leaves it behind.
    runs/ID/attempt.json in the folder of a student's attempt, and `exams/` (see `orrery.server.classroom.students`)
    classes/             votes and students (see `orrery.server.classroom.class_folder`)

A run is checked and repaired when a server takes it (`RunFolder.repair`).

Several servers may use the same folder. Above `most_bytes` the oldest runs that nobody has named or opened are deleted;
of attempts only the recordings, which a replay makes again.
"""

import logging
import os
import re
import secrets
import shutil
from collections.abc import Callable, Iterator, Mapping
from contextlib import suppress
from pathlib import Path
from time import monotonic, time

import orjson

from orrery.cluster import ClusterConfig
from orrery.kernel import localized
from orrery.kernel.localized import error_message
from orrery.records.runs import RunList, StoredRun
from orrery.records.texts import localize
from orrery.run.release import release
from orrery.runner.damage import copy_of, joined, keep_original, read_copy, read_intact, restored_from_copy, write_twice
from orrery.runner.private_files import NotSaved, make_folder, replace_file
from orrery.runner.run_folder import RunFolder
from orrery.runner.run_header import LATER_FORMAT
from orrery.server.branches.branch import MAIN
from orrery.server.branches.server_state import BranchState, ServerState
from orrery.system.files import remove_file
from orrery.system.locks import FolderLock, lock_folder

FORMAT = {"orrery": "data/1"}
MAX_BYTES = 4 << 30
TRIM_EVERY_S = 60.0
SERVER, ATTEMPT = "server.json", "attempt.json"
RUN_ID = re.compile(r"[0-9a-f]{16}")
LISTED_JOURNAL_BYTES = 256 << 10  # the list checks journals up to this size; longer ones are checked on opening

log = logging.getLogger("orrery.server.branches")


class StoreError(ValueError):
    """The data folder cannot be used, or a run in it; the message is one sentence."""


class StoreNotWritable(StoreError):
    """The disk is full, or refuses to write."""


def cannot_store(error: OSError) -> StoreError:
    return StoreNotWritable(error_message(NotSaved(error)))


class RunStore:
    """The runs in a data folder. Raises OSError if it cannot be written, and StoreError if a later release has written
    it. `on_open` gets the folder of each run that this server is about to show."""

    def __init__(self, root: Path, most_bytes: int = MAX_BYTES) -> None:
        self.root = root
        self._runs = root / "runs"
        self._most_bytes = most_bytes
        self._trim_after_s = 0.0
        self._locks: dict[str, FolderLock] = {}  # by the run's id
        self._opened: dict[str, RunFolder] = {}  # with the damage that was found before they are taken
        self.on_open: Callable[[RunFolder], object] = lambda folder: None
        make_folder(self._runs)
        known = root / "data.json"
        if known.exists() and read_intact(known, orjson.loads) != FORMAT:
            if LATER_FORMAT.search(known.read_bytes()):
                raise StoreError(f"{root} was written by a later release of Orrery: choose another folder with --data")
            log.warning("%s was damaged and has been rewritten: nothing is missing.", known)
            keep_original(known)
            replace_file(known, orjson.dumps(FORMAT))
        elif not known.exists():
            replace_file(known, orjson.dumps(FORMAT))

    # -- opening runs

    def new_folder(self) -> RunFolder:
        folder = RunFolder(self._runs / secrets.token_hex(8))
        try:
            make_folder(folder.path)
            self._lock(folder)
        except OSError as error:
            shutil.rmtree(folder.path, ignore_errors=True)
            raise cannot_store(error) from None
        self.on_open(folder)
        return folder

    def take(self, run: str) -> RunFolder:
        """An earlier run, which this server shows from now on; its files are repaired. Raises LookupError, OSError,
        ValueError if it cannot be read, or StoreError if another server shows it."""
        folder = self._reserve(run)
        folder = self._opened.pop(run, folder)
        try:
            folder.repair()
        except (OSError, ValueError) as error:
            log.warning("%s cannot be opened: %s.", folder.path, error_message(error))
            self.release(folder)
            raise
        self.on_open(folder)
        return folder

    def is_open(self, folder: RunFolder) -> bool:
        return folder.id in self._locks

    def release(self, folder: RunFolder) -> None:
        lock = self._locks.pop(folder.id, None)
        if lock is not None:
            lock.release()

    def close(self) -> None:
        for lock in self._locks.values():
            lock.release()
        self._locks.clear()

    # -- continuing after a crash

    def keep_server(self, main: RunFolder, state: ServerState) -> None:
        """Writes down which branches this server has. Raises OSError."""
        write_twice(main.path / SERVER, state.model_dump_json().encode())

    def forget_server(self, main: RunFolder) -> None:
        """Deletes server.json, because the server has stopped or has another main run."""
        with suppress(OSError):
            remove_file(main.path / SERVER)
            remove_file(copy_of(main.path / SERVER))

    def left_by_crash(
        self, seed: int, config: ClusterConfig, address: str, *, new: bool = False
    ) -> ServerState | None:
        """The branches of a server with the same command line that has crashed: the latest, and rather one at the same
        address. Its main run is locked for this server. Other crashed servers at this address are forgotten, because
        only the next start continues a run; with `new`, all are."""
        found = []
        for path in self._runs.glob(f"*/{SERVER}"):
            try:
                state = self._read_server(RunFolder(path.parent), address)
                is_same = state.seed == seed and RunFolder(path.parent).header().run.cluster() == config
                if is_same or state.address == address:
                    found.append((is_same, state.address == address, path.stat().st_mtime, path.parent, state))
            except (OSError, ValueError) as error:
                if path.exists() and not self._is_busy(RunFolder(path.parent)):
                    log.warning("The run in %s was not resumed: %s.", path.parent, error_message(error))
        chosen = None
        for is_same, is_here, _, path, state in sorted(found, key=lambda each: each[:3], reverse=True):
            folder = RunFolder(path)
            if (not is_here and (new or chosen is not None)) or not self._lock(folder):
                continue
            if is_same and chosen is None and not new:
                chosen = state
            else:
                self.forget_server(folder)
                self.release(folder)
        return chosen

    def _read_server(self, main: RunFolder, address: str) -> ServerState:
        """Reads server.json. Without an intact file or copy, the server at this address has only its main run."""
        path = main.path / SERVER
        state = read_intact(path, _server_state)
        if state is not None:
            return state
        keep_original(path)
        self._opened[main.id] = main
        state = read_copy(path, _server_state)
        main.report(restored_from_copy(SERVER) if state is not None else localized(
            "the server's branch list was damaged: open the branches from the list of earlier runs",
            "서버의 브랜치 목록이 손상되었습니다. 브랜치는 이전 실행 목록에서 여세요.",
        ))
        return state or ServerState(
            seed=main.header().run.seed, address=address, clients=MAIN,
            branches=(BranchState(id=MAIN, run=main.id, name=MAIN),),
        )

    # -- the list

    def attempts(self) -> Iterator[RunFolder]:
        return (folder for folder in self._folders() if self.is_attempt(folder.id))

    def is_attempt(self, run: str) -> bool:
        return RUN_ID.fullmatch(run) is not None and (self._runs / run / ATTEMPT).exists()

    def list(self, branches: Mapping[str, str]) -> RunList:
        """All runs but attempts. `branches`: the branches of this server, by their runs."""
        sizes = {folder.id: _sizes(folder.path) for folder in self._folders()}
        listed = (run for run in sizes if not self.is_attempt(run))
        found = [self._view(RunFolder(self._runs / run), branches, sum(sizes[run].values())) for run in listed]
        return RunList(
            runs=tuple(sorted(filter(None, found), key=lambda run: run.created_s, reverse=True)),
            bytes=_total(sizes), most_bytes=self._most_bytes,
        )

    def rename(self, run: str, name: str) -> None:
        """Names a run. Raises LookupError, ValueError if it cannot be read, or StoreError."""
        try:
            self._find(run).rename(name.strip())
        except OSError as error:
            raise cannot_store(error) from None

    def delete(self, run: str) -> None:
        """Deletes a run. Raises LookupError, or StoreError if a server shows it."""
        folder = self._find(run)
        if folder.id in self._locks:
            raise StoreError(localized(
                "this run is open: close its branch first", "열려 있는 실행입니다. 먼저 그 브랜치를 닫으세요."
            ))
        self._remove(self._reserve(run))

    def trim(self) -> None:
        """Deletes the oldest runs that have no name and are not open, until the others fit the limit. Looks at most
        once a minute."""
        if monotonic() < self._trim_after_s:
            return
        self._trim_after_s = monotonic() + TRIM_EVERY_S
        self._remove_unfinished()
        folders = sorted(self._folders(), key=_last_use_s)
        sizes = {folder.id: _sizes(folder.path) for folder in folders}
        for folder in folders:
            is_attempt = self.is_attempt(folder.id)
            if is_attempt and not folder.recording.exists():
                continue
            if _total(sizes) <= self._most_bytes:
                return
            with suppress(OSError, ValueError):
                if folder.id in self._locks:
                    continue
                if is_attempt and (lock := lock_folder(folder.path)) is not None:
                    shutil.rmtree(folder.recording, ignore_errors=True)
                    lock.release()
                    sizes[folder.id] = _sizes(folder.path)
                elif not is_attempt and not folder.header().named and self._lock(folder):
                    self._remove(folder)
                    del sizes[folder.id]

    # -- details

    def _folders(self) -> Iterator[RunFolder]:
        for path in self._runs.iterdir():
            if RUN_ID.fullmatch(path.name) and _has_header(path):
                yield RunFolder(path)

    def _remove_unfinished(self) -> None:
        """Deletes the folders that a crash has left without run.json, while they were written or deleted."""
        for folder in map(RunFolder, self._runs.iterdir()):
            with suppress(OSError):
                is_left = RUN_ID.fullmatch(folder.id) and folder.id not in self._locks
                is_old = time() - folder.path.stat().st_mtime > TRIM_EVERY_S  # a new one is not locked at once
                if is_left and is_old and not _has_header(folder.path) and self._lock(folder):
                    self._remove(folder)

    def _find(self, run: str) -> RunFolder:
        folder = RunFolder(self._runs / run)
        if not RUN_ID.fullmatch(run) or not _has_header(folder.path):
            raise LookupError(localized("there is no run '{run}'", "{run} 실행이 없습니다.", run=run))
        return folder

    def _reserve(self, run: str) -> RunFolder:
        if not self._lock(self._find(run)):
            raise StoreError(localized(
                "this run is open on another Orrery server: close it there first",
                "다른 Orrery 서버가 이 실행을 보여 주고 있습니다. 먼저 거기서 닫으세요.",
            ))
        return self._find(run)  # it may have been deleted meanwhile

    def _lock(self, folder: RunFolder) -> bool:
        """Whether this server may use the run. Raises OSError."""
        if folder.id not in self._locks:
            lock = lock_folder(folder.path)
            if lock is None:
                return False
            self._locks[folder.id] = lock
        return True

    def _remove(self, folder: RunFolder) -> None:
        """Deletes a locked run. It disappears at once, also if this is interrupted."""
        remove_file(copy_of(folder.path / "run.json"))
        remove_file(folder.path / "run.json")
        self._locks.pop(folder.id).remove_folder()

    def _view(self, folder: RunFolder, branches: Mapping[str, str], size: int) -> StoredRun | None:
        """The run's entry in the list; None if it was deleted meanwhile."""
        try:
            header = folder.header()
            position = folder.position()
            journal = folder.path / "inputs"
            is_short = not journal.exists() or journal.stat().st_size <= LISTED_JOURNAL_BYTES
            damage = folder.find_damage(reads_journal=is_short)
        except FileNotFoundError:
            return None
        except (OSError, ValueError) as error:
            return StoredRun(
                id=folder.id, name="", created_s=int(_last_use_s(folder)), cluster="", seed=0, now_ns=0, actions=0,
                bytes=size, version="", branch=branches.get(folder.id), busy=self._is_busy(folder),
                message=localize(error_message(error)), damaged=True,
            )
        run = header.run
        differs = run.version != release()
        return StoredRun(
            id=folder.id, name=run.name, named=header.named, created_s=header.created_s,
            cluster=_cluster_name(run.config), seed=run.seed, now_ns=position.now_ns if position else 0,
            actions=position.inputs if position else 0, bytes=size,
            version=run.version.partition("+")[0], branch=branches.get(folder.id), busy=self._is_busy(folder),
            message=localize(joined(damage, MAY_DIFFER if differs else "")), damaged=bool(damage),
        )

    def _is_busy(self, folder: RunFolder) -> bool:
        if folder.id in self._locks:
            return False
        with suppress(OSError):
            lock = lock_folder(folder.path)
            if lock is None:
                return True
            lock.release()
        return False


MAY_DIFFER = localized(
    "recorded with another release of Orrery: the recording is unchanged, but the run may behave differently when it "
    "resumes",
    "다른 Orrery 버전에서 기록했습니다. 기록은 그대로 볼 수 있지만 이어서 실행하면 결과가 다를 수 있습니다.",
)


def _has_header(path: Path) -> bool:
    return (path / "run.json").exists() or copy_of(path / "run.json").exists()


def _server_state(text: bytes) -> ServerState:
    """Parses server.json. Raises ValueError, also for impossible ids: an earlier release wrote no checksum."""
    state = ServerState.model_validate_json(text)
    ids = " ".join(f"{branch.id}:{branch.run}" for branch in state.branches)
    if not re.fullmatch(rf"{MAIN}:{RUN_ID.pattern}( (b|own-)\d+:{RUN_ID.pattern})*", ids):
        raise ValueError(ids)
    return state


def _cluster_name(config: Mapping[str, object] | None) -> str:
    return str((config or {}).get("name", "orrery"))


def _last_use_s(folder: RunFolder) -> float:
    for name in ("position", "run.json"):
        with suppress(OSError):
            return (folder.path / name).stat().st_mtime
    return 0.0


def _total(sizes: Mapping[str, Mapping[tuple[int, int], int]]) -> int:
    """The bytes of all runs. Branches share parts of their recordings, which count once."""
    files: dict[tuple[int, int], int] = {}
    for found in sizes.values():
        files |= found
    return sum(files.values())


def _sizes(path: Path) -> dict[tuple[int, int], int]:
    """The bytes of the files in a folder, by device and inode."""
    found = {}
    for folder, _, names in os.walk(path):
        for name in names:
            with suppress(OSError):
                state = os.stat(os.path.join(folder, name))
                found[state.st_dev, state.st_ino] = state.st_size
    return found
