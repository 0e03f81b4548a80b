"""The data folder: the runs of all servers of a user, also after a crash.

    data.json            the format of this folder
    runs/ID/             a run (see `orrery.runner.storage.run_folder`)
    runs/ID/lock         locked by the server that shows the run; the lock ends with its process
    runs/ID/server.json  in the folder of a server's main run: its branches. A server that stops deletes it, so only
                         one that crashed leaves it behind.
    runs/ID/attempt.json in the folder of a student's attempt, and `exams/` (see `orrery.server.classroom.students`)
    classes/             votes and students (see `orrery.server.classroom.class_folder`)

A run is checked and repaired when a server takes it (`RunFolder.repair`).

Several servers may use the same folder. A run is deleted only on request. Above `most_bytes`, recordings that a replay
makes again are removed (see `data_limit`).
"""

import logging
import re
import secrets
import shutil
from collections.abc import Callable, Container, Iterator, Mapping
from contextlib import suppress
from pathlib import Path
from time import monotonic, time

import orjson

from orrery.cluster import ClusterConfig
from orrery.kernel import localized
from orrery.kernel.localized import error_message
from orrery.machinery.quantity import format_bytes
from orrery.records.runs import RunList, StoredRun
from orrery.records.texts import localize
from orrery.run.release import release
from orrery.runner.storage.damage import (
    copy_of,
    joined,
    keep_original,
    read_copy,
    read_intact,
    restored_from_copy,
    write_twice,
)
from orrery.runner.storage.journal import save_unsaved
from orrery.runner.storage.private_files import NotSaved, make_folder, replace_file
from orrery.runner.storage.run_folder import RunFolder
from orrery.runner.storage.run_header import LATER_FORMAT
from orrery.runner.storage.unsaved_actions import UnsavedActions
from orrery.server.branches.branch import MAIN
from orrery.server.branches.data_limit import can_be_rebuilt, file_sizes, last_use_s, removal_order, total_bytes
from orrery.server.branches.run_links import BranchLink, RunLinks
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
        self._is_over_limit = False
        self._reported: set[str] = set()  # the folders without run.json that were logged
        self._unsaved: dict[str, UnsavedActions] = {}  # by the run's id
        self._held: set[str] = set()  # released runs, which stay locked until their actions are saved
        self.links = RunLinks(self._runs)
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
        folder = self._folder(secrets.token_hex(8))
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
        self._held.discard(run)
        try:
            folder.repair()
        except (OSError, ValueError) as error:
            log.warning("%s cannot be opened: %s.", folder.path, error_message(error))
            self.release(folder)
            raise
        self.on_open(folder)
        return folder

    def is_open(self, folder: RunFolder) -> bool:
        return folder.id in self._locks and folder.id not in self._held

    def release(self, folder: RunFolder) -> None:
        if folder.id in self._unsaved:
            self._held.add(folder.id)
        elif (lock := self._locks.pop(folder.id, None)) is not None:
            self._held.discard(folder.id)
            lock.release()

    def save_actions(self, playing: Container[str] = ()) -> None:
        """Tries again to write the actions that a full disk has refused, except for runs that have a process."""
        for folder in [self._folder(run) for run in [*self._unsaved] if run not in playing]:
            if save_unsaved(folder) and folder.id in self._held:
                self.release(folder)

    def close(self) -> None:
        self.save_actions()
        for run in self._unsaved:
            with suppress(OSError):
                total = self._folder(run).journal().intact
                lost = total - RunFolder(self._runs / run).journal().intact
                log.error("%d of the %d actions of run %s could not be written to the disk.", lost, total, run)
        self._unsaved.clear()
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
                state = self._read_server(self._folder(path.parent.name), address)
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
            self._keep_links(state)
            if is_same and chosen is None and not new:
                chosen = state
            else:
                self.forget_server(folder)
                self.release(folder)
        return chosen

    def _keep_links(self, state: ServerState) -> None:
        """Keeps the relations that only server.json has, because an earlier release wrote it."""
        runs = {branch.id: branch.run for branch in state.branches}
        for branch in state.branches:
            parent = runs.get(branch.parent or "", "")
            link = BranchLink(parent=parent, forked_ns=branch.forked_ns or 0, owner=branch.owner)
            if link != BranchLink() and not self.is_attempt(branch.run) and self.links.of(branch.run) is None:
                with suppress(OSError):
                    self.links.write(branch.run, link)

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
        sizes = {folder.id: file_sizes(folder.path) for folder in self._folders()}
        listed = (run for run in sizes if not self.is_attempt(run))
        found = [self._view(self._folder(run), branches, sum(sizes[run].values())) for run in listed]
        return RunList(
            runs=tuple(sorted(filter(None, found), key=lambda run: run.created_s, reverse=True)),
            bytes=total_bytes(sizes), most_bytes=self._most_bytes,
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
        if self.is_open(folder):
            raise StoreError(localized("this run is open: close its branch first"))
        self._remove(self._reserve(run))

    def trim(self) -> None:
        """Removes recordings that can be rebuilt until the runs fit the limit, and says so. Looks at most once a
        minute."""
        if monotonic() < self._trim_after_s:
            return
        self._trim_after_s = monotonic() + TRIM_EVERY_S
        self._remove_unfinished()
        sizes = {folder.id: file_sizes(folder.path) for folder in self._folders()}
        used = before = total_bytes(sizes)
        removed = 0
        for folder in sorted(map(self._folder, sizes), key=removal_order) if used > self._most_bytes else ():
            if used > self._most_bytes and self._remove_recording(folder):
                sizes[folder.id] = file_sizes(folder.path)
                used, removed = total_bytes(sizes), removed + 1
        limit = f"The runs in {self.root} exceed --data-limit ({format_bytes(self._most_bytes)})"
        if removed:
            log.warning(
                "%s, so the recordings of %d of them were removed (%.1f MB). Their actions are kept, and opening a run "
                "rebuilds its recording.", limit, removed, (before - used) / 1e6,
            )
        if used > self._most_bytes and not self._is_over_limit:
            log.warning(
                "%s, and nothing else can be removed without loss. To make room, delete runs with 'orrery runs delete' "
                "or a class with 'orrery class delete', or raise the limit.", limit,
            )
        self._is_over_limit = used > self._most_bytes

    # -- details

    def _folders(self) -> Iterator[RunFolder]:
        for path in self._runs.iterdir():
            if RUN_ID.fullmatch(path.name) and _has_header(path):
                yield self._folder(path.name)

    def _folder(self, run: str) -> RunFolder:
        return RunFolder(self._runs / run, self._unsaved)

    def _remove_recording(self, folder: RunFolder) -> bool:
        """Removes a run's recording if it can be rebuilt and no server shows it."""
        with suppress(OSError):
            if folder.id not in self._locks and can_be_rebuilt(folder) and (lock := lock_folder(folder.path)):
                folder.remove_recording()
                lock.release()
                return True
        return False

    def _remove_unfinished(self) -> None:
        """Deletes the folders that a crash has left without run.json, unless something was written to them."""
        for folder in map(RunFolder, self._runs.iterdir()):
            with suppress(OSError):
                is_left = RUN_ID.fullmatch(folder.id) and folder.id not in self._locks
                is_old = time() - folder.path.stat().st_mtime > TRIM_EVERY_S  # a new one is not locked at once
                if not is_left or not is_old or _has_header(folder.path) or folder.id in self._reported:
                    continue
                if any(file_sizes(folder.path).values()):
                    self._reported.add(folder.id)
                    log.warning("%s lacks run.json: restore it from a backup, or delete the folder.", folder.path)
                elif self._lock(folder):
                    self._remove(folder)

    def _find(self, run: str) -> RunFolder:
        folder = self._folder(run)
        if not RUN_ID.fullmatch(run) or not _has_header(folder.path):
            raise LookupError(localized("there is no run '{run}'", run=run))
        return folder

    def _reserve(self, run: str) -> RunFolder:
        if not self._lock(self._find(run)):
            raise StoreError(localized("this run is open on another Orrery server: close it there first"))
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
        self._unsaved.pop(folder.id, None)
        self._held.discard(folder.id)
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
                id=folder.id, name="", created_s=int(last_use_s(folder)), cluster="", seed=0, now_ns=0, actions=0,
                bytes=size, version="", branch=branches.get(folder.id), busy=self._is_busy(folder),
                message=localize(error_message(error)), damaged=True,
            )
        run = header.run
        differs = run.version != release()
        removed = REMOVED if folder.lacks_recording and folder.id not in branches else ""
        return StoredRun(
            id=folder.id, name=run.name, named=header.named, created_s=header.created_s,
            cluster=_cluster_name(run.config), seed=run.seed, now_ns=position.now_ns if position else 0,
            actions=position.inputs if position else 0, bytes=size,
            version=run.version.partition("+")[0], branch=branches.get(folder.id), busy=self._is_busy(folder),
            message=localize(joined(damage, removed or (MAY_DIFFER if differs else ""))), damaged=bool(damage),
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


REMOVED = localized("its recording was removed to make room, and is rebuilt when you open the run")
MAY_DIFFER = localized(
    "recorded with another release of Orrery: the recording is unchanged, but the run may behave differently when it "
    "resumes",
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
