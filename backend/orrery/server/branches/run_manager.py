"""The branches of the server.

There is always a branch "main". Others begin in the past of a branch, or are opened from a link or a file; they are
made by replaying the inputs. A scene that needs another cluster gets a branch of its own. Real clients use one branch,
until they are moved to another.

Each branch has a folder with all that its run needs (`orrery.runner.storage.run_folder`), and a process that plays
it. The run of a closed branch stays on the disk, and can be opened again.
"""

import contextlib
import logging
import re
import time
from collections.abc import Callable

from orrery.cluster import ClusterConfig
from orrery.kernel import localized
from orrery.records.time import BranchView
from orrery.run.documents import RunDocument, new_run
from orrery.run.pace.controller import Mode
from orrery.runner.process.protocol import RunSettings
from orrery.runner.storage.run_folder import RunFolder
from orrery.scheduler.custom.loading import sources_of
from orrery.server.branches.announcer import Announcer
from orrery.server.branches.branch import MAIN, Branch, BranchOrigin
from orrery.server.branches.branch_starter import BranchStarter, RunCopy
from orrery.server.branches.connection import RunLost
from orrery.server.branches.feed import Batches
from orrery.server.branches.memory import checkpoint_bytes, checkpoint_shares, run_bytes
from orrery.server.branches.related_branches import RelatedBranches
from orrery.server.branches.run_process import RunProcesses
from orrery.server.branches.run_store import RunStore, cannot_store
from orrery.server.branches.server_state import ServerState, restored, state_of

log = logging.getLogger("orrery.server.branches")

MAX_BRANCHES = 64
RELATIVES_AT_ONCE = 3  # that are replayed along with a stored run
PROGRESS_EVERY_S = 0.25
NO_MEMORY = localized("this machine does not have enough memory for another branch: close one first")


class NotReady(LookupError):
    """The branch exists, but its run does not play: it is being replayed, waits for memory, or has failed."""


class RunManager:
    """Branches by id. `store` keeps their runs; `address` is the server's; `checkpoint_memory`: bytes for copies of
    earlier instants on each machine; `run_memory`: bytes for one run. `on_branches_ended` is called when a page may
    have to show another run, `on_silence` when the process of a branch stops answering, or answers again, and
    `on_change` when anything about a branch has changed. `demo`: each main run begins with the shop;
    `opening`: with the inputs of this run, and paused if the last one is at its end."""

    _id_prefix = "b"

    def __init__(
        self, seed: int, config: ClusterConfig, store: RunStore, pace: Mode = "cinematic", address: str = "",
        checkpoint_memory: int | None = None, processes: RunProcesses | None = None, run_memory: int | None = None,
        *, demo: bool = False, opening: RunDocument | None = None,
    ) -> None:
        self._demo, self._opening = demo, opening
        self._checkpoint_bytes = checkpoint_bytes() if checkpoint_memory is None else checkpoint_memory
        self._seed = seed
        self.config = config
        self._address = address
        self._count = 0  # the number in the last id
        self._is_unsaved = False
        self._written: ServerState | None = None
        self._is_stopping = False
        self.is_continued = False  # this server continues one that has crashed
        self.is_voting = False  # a class votes: nobody may run ahead in a branch of their own
        self.store = store
        self._related = RelatedBranches(store.links, lambda: self.branches)
        self._clients = MAIN
        self._announced_s = 0.0
        self.processes = processes or RunProcesses()
        self.on_branches_ended: Callable[[], object] = lambda: None
        self.on_silence: Callable[[], object] = lambda: None
        self.on_shop: Callable[[], object] = lambda: None  # a main run has booted, and starts the demo shop
        self.on_change: Callable[[], object] = lambda: None
        self.branches: dict[str, Branch] = {}
        self.announcer = Announcer(lambda: self.branches, self.views, self.settings_of)
        self.run_bytes = run_memory or run_bytes()
        self._starter = BranchStarter(pace, sources_of(config.scheduler_plugins), self)

    @property
    def seed(self) -> int:
        return self.branches[MAIN].seed if MAIN in self.branches else self._seed

    # -- finding a run

    @property
    def clients_branch(self) -> Branch:
        """The branch that real clients use. After a crash, the main run comes first."""
        branch = self.branches[self._clients]
        if self.branches[MAIN].state != "making":
            self.wake(branch)
        return branch

    def has_clients(self, branch: Branch) -> bool:
        return branch.id == self._clients

    def for_clients(self, branch_id: str) -> Branch:
        """A branch for a request of a real client; "" is the one that they use now. Raises LookupError."""
        branch = self.find(branch_id) if branch_id else self.clients_branch
        if branch.state != "ready":
            waited_for = self.branches[MAIN] if branch.state == "stored" and not branch.status.message else branch
            raise NotReady(waited_for.status.why_not_ready(waited_for.name))
        branch.usage.note_client()
        return branch

    def find(self, branch_id: str) -> Branch:
        """A branch that is ready; "" is the main one. Raises LookupError."""
        branch = self.known(branch_id or MAIN)
        self.wake(branch)
        if branch.state != "ready":
            raise NotReady(branch.status.why_not_ready(branch.name))
        return branch

    def feed(self, branch_id: str) -> Batches | None:
        """What a page gets that shows this branch, or the main one if there is none; None if there is nothing yet."""
        branch = self.branches.get(branch_id)
        if branch is not None:
            self.wake(branch)
        if branch is None or branch.feed is None:
            branch = self.branches[MAIN]
        return branch.feed

    @property
    def most(self) -> int:
        return MAX_BRANCHES * self.processes.machines

    def known(self, branch_id: str) -> Branch:
        branch = self.branches.get(branch_id)
        if branch is None:
            raise LookupError(localized("branch '{branch}' no longer exists", branch=branch_id))
        return branch

    def views(self) -> tuple[BranchView, ...]:
        return tuple(branch.view(clients=branch.id == self._clients) for branch in self.branches.values())

    # -- the main run

    async def begin(self, seed: int | None = None, epoch_s: int | None = None) -> Branch:
        """Starts a new run of the server's cluster, which becomes the main one when it has booted. The earlier one
        stays in the store; other branches go on. Raises RunLost, or StoreError if it cannot be written."""
        document = new_run(self._seed if seed is None else seed, self.config, epoch_s or int(time.time()))
        if self._opening is not None:
            document = document.model_copy(update={"inputs": self._opening.inputs, "until_ns": self._opening.until_ns})
        main = Branch(MAIN, "main", self._new_folder(document), document.seed, BranchOrigin())
        await self._starter.open(main, demo=self._demo)
        if main.state == "ready" and any(each.time_ns == document.until_ns for each in document.inputs):
            await main.connection.request("POST", "/control", body=b'{"action":"pause"}')
        if main.state != "ready":
            self.store.release(main.folder)
            raise RunLost(main.status.message)
        earlier = self.branches.get(MAIN)
        self.branches = {MAIN: main} | {key: branch for key, branch in self.branches.items() if key != MAIN}
        for branch in self.branches.values():
            if branch.origin.parent == MAIN:  # its past is not that of the new run
                branch.change_origin(parent=None)
        self.announce()
        if earlier is not None:
            self._end(earlier)
            self.store.forget_server(earlier.folder)
        self.on_branches_ended()
        return main

    async def start(self, *, new: bool = False, epoch_s: int | None = None) -> None:
        """Starts a run, or continues that of a server with the same command line that has crashed, unless `new`. The
        recording can be shown at once; the run follows in the background. `epoch_s`: of a new run."""
        left = self.store.left_by_crash(self._seed, self.config, self._address, new=new)
        if left is None:
            await self.begin(epoch_s=epoch_s)
            return
        for known in left.branches:
            with contextlib.suppress(LookupError, OSError, ValueError):  # without those that were deleted meanwhile
                self.branches[known.id] = restored(known, self.store.take(known.run))
        self._count = max((int(re.sub(r"\D", "", key)) for key in self.branches if key != MAIN), default=0)
        self._clients = left.clients if left.clients in self.branches else MAIN
        main = self.branches.get(MAIN)
        if main is None:
            await self.begin()
            return
        self.is_continued = True
        self.wake(main)

    def wake(self, branch: Branch) -> None:
        """Starts the process of a branch that has none, if there is enough memory. Shows its recording meanwhile."""
        if branch.state != "stored":
            return
        if branch.id == MAIN or self._make_room():
            self._start(branch)
        elif branch.status.message != NO_MEMORY:
            branch.show_recording()
            branch.status.tell(NO_MEMORY)
            self.announce()

    def _start(self, branch: Branch) -> None:
        branch.show_recording()
        branch.status.change("making", "")
        self._starter.make(branch)

    def stop(self) -> None:
        """Notes that the server was asked to stop, so that its next start begins a new run."""
        self._is_stopping = True
        if MAIN in self.branches:
            self.store.forget_server(self.branches[MAIN].folder)

    def close(self) -> None:
        """Stops all branches and their processes when the server has stopped."""
        self.stop()
        self._related.save()
        for branch in self.branches.values():
            branch.stop()
        self.processes.close()
        self.store.close()

    # -- other branches

    def fork(self, branch_id: str, t_ns: int, name: str) -> Branch:
        """A new branch from an instant in the past of another; it is made in the background."""
        parent = self.known(branch_id or MAIN)
        if parent.state != "failed":  # even then it has a past
            parent = self.find(parent.id)
        parent.check_reached(t_ns)
        origin = BranchOrigin(parent.id, t_ns, parent.origin.has_own_cluster)
        branch = self._add(name, parent.seed, origin)
        branch.exercise.inherit(parent.exercise)
        self._starter.make(branch, RunCopy(parent.seed, lambda new: new.create_until(parent.folder, t_ns, branch.name)))
        return branch

    def open(self, document: RunDocument, *, scene_name: str = "") -> Branch:
        """A new branch from a run's document; it is made in the background. Raises RunCallFailed."""
        origin = BranchOrigin(has_own_cluster=document.cluster() != self.config, scene_name=scene_name)
        return self.make(_name_of(document), RunCopy(document.seed, lambda new: new.create(document), origin))

    def make(self, name: str, copy: RunCopy, *, is_replacement: bool = False) -> Branch:
        """A new branch with a copy of a run; it is made in the background. One that replaces another needs no room."""
        branch = self._add(name, copy.seed, copy.origin, needs_room=not is_replacement)
        self._starter.make(branch, copy)
        return branch

    def open_stored(self, run: str) -> Branch:
        """Shows an earlier run as a branch, where it continues. The runs that it is related to become branches too, as
        far as there is room; after the first few, they wait until somebody opens them.
        Raises LookupError and ValueError."""
        shown = {branch.folder.id: branch for branch in self.branches.values()}
        opened = shown.get(run) or self.reopen(run)
        relatives = [each for each in self.store.links.family(run) if each != run and each not in shown]
        for count, other in enumerate(relatives, 1):
            if len(self.branches) < self.most and not self.store.is_attempt(other):
                with contextlib.suppress(LookupError, OSError, ValueError):  # deleted, or open on another server
                    (branch := self._add_stored(other, needs_room=False)).rest()
                    if count <= RELATIVES_AT_ONCE and self.processes.has_room(count):
                        self._start(branch)
        self._related.connect()
        self.announce()
        return opened

    def reopen(self, run: str, name: str = "", *, has_own_cluster: bool = False) -> Branch:
        """Adds a branch for a stored run that has none. Raises LookupError, OSError and ValueError."""
        branch = self._add_stored(run, name, has_own_cluster=has_own_cluster)
        self._start(branch)
        return branch

    def _add_stored(
        self, run: str, name: str = "", *, has_own_cluster: bool = False, needs_room: bool = True
    ) -> Branch:
        folder = self.store.take(run)
        try:
            document = folder.header().run
            origin = BranchOrigin(has_own_cluster=has_own_cluster or document.cluster() != self.config)
            return self._add(name or _name_of(document), document.seed, origin, folder, needs_room=needs_room)
        except ValueError:
            self.store.release(folder)
            raise

    def rename(self, branch_id: str, name: str) -> None:
        """Names a branch and its run. A participant's name does not keep the recording any longer."""
        branch = self.known(branch_id)
        if name.strip():
            branch.folder.rename(name.strip(), keep=not branch.owner)
            branch.rename(name.strip())
        self.announce()

    def rename_run(self, run: str, name: str) -> None:
        """Names a run, also one that is not open; "" takes the name away. Raises LookupError."""
        self.store.rename(run, name)
        for branch in self.branches.values():
            if branch.folder.id == run and name.strip() and branch.id != MAIN:
                branch.rename(name.strip())
        self.announce()

    def attach(self, branch_id: str) -> None:
        """Lets real clients use this branch from now on."""
        self._clients = self.find(branch_id).id
        self.announce()

    def remove(self, branch_id: str) -> None:
        """Ends a branch; its run stays in the store. Its viewers change to the main branch."""
        branch = self.known(branch_id)
        if branch_id == MAIN:
            raise ValueError(localized("the main branch cannot be closed"))
        self._related.note_closed(branch)
        del self.branches[branch_id]
        self._end(branch)
        if self._clients == branch_id:
            self._clients = MAIN
        self.announce()
        self.on_branches_ended()

    async def begin_branch(
        self, seed: int, config: ClusterConfig, name: str, owner: str = "", *, scene_name: str = ""
    ) -> Branch:
        """A new branch with a run that begins; returns it when its cluster has booted. Raises ValueError."""
        document = new_run(seed, config, int(time.time()), name)
        origin = BranchOrigin(has_own_cluster=config != self.config, scene_name=scene_name)
        branch = self._add(name, seed, origin, self._new_folder(document))
        branch.usage.give_to(owner)
        self.save_state()
        await self._starter.open(branch)
        if branch.state == "failed":
            if self.is_wanted(branch):
                self.remove(branch.id)
            raise ValueError(branch.status.message)
        return branch

    # -- making branches

    def _add(
        self, name: str, seed: int, origin: BranchOrigin, folder: RunFolder | None = None, *, needs_room: bool = True
    ) -> Branch:
        if needs_room:
            self._find_place()
        self._count += 1
        branch_id, name = f"{self._id_prefix}{self._count}", name.strip() or f"branch {self._count}"
        branch = self.branches[branch_id] = Branch(branch_id, name, folder or self.store.new_folder(), seed, origin)
        self.announce()
        return branch

    def _find_place(self) -> None:
        """Removes a branch without a process if there are too many. Raises ValueError if no other one fits."""
        resting = [branch for branch in self.branches.values() if branch.state == "stored" and branch.id != MAIN]
        unused = min(resting, key=lambda branch: branch.usage.is_used, default=None)
        if len(self.branches) >= self.most and unused is not None:
            self.remove(unused.id)
        if len(self.branches) >= self.most:
            raise ValueError(localized(
                "the branch limit ({count}) has been reached: close a branch first", count=self.most,
            ))
        if not self._make_room():
            raise ValueError(NO_MEMORY)

    def _make_room(self) -> bool:
        """Whether another process may start. If memory is short, that of a branch which nobody uses now is ended; it
        starts again when somebody opens the branch."""
        if self.processes.has_room(sum(branch.state == "making" for branch in self.branches.values())):
            return True
        for branch in self.branches.values():
            if branch.id not in (MAIN, self._clients) and branch.is_unused:
                branch.rest()
                return True
        return False

    def _end(self, branch: Branch) -> None:
        branch.stop()
        self.store.release(branch.folder)

    # -- what the starter tells

    async def opened(self, branch: Branch) -> None:
        """Begins a new main run if the earlier one could not be opened."""
        self.on_branches_ended()
        if branch is self.branches.get(MAIN) and branch.state == "failed":
            log.error("The run could not be resumed, so a new one is starting: %s", branch.status.message)
            await self.begin()

    def is_wanted(self, branch: Branch) -> bool:
        return self.branches.get(branch.id) is branch and not self._is_stopping

    def _checkpoint_bytes_of(self, branch: Branch) -> int:
        """A branch's share. Most new ones are made from main, then from the presenter's that people look at. A new one
        has none until it has its process, or it could displace the checkpoint that it is about to begin at."""
        others = (each for each in self.branches.values() if each.id != MAIN)
        playing = [each for each in others if each.state == "ready" or (each.state == "making" and each.process)]
        presented = [each.id for each in sorted(playing, key=lambda each: -each.pages) if not each.owner]
        students = [each.id for each in playing if each.owner]
        shares = checkpoint_shares(self._checkpoint_bytes * self.processes.machines, [MAIN, *presented], students)
        return min(shares.get(branch.id, 0), self._checkpoint_bytes)

    def progressed(self) -> None:
        if time.monotonic() - self._announced_s >= PROGRESS_EVERY_S:
            self.announce()

    def set_voting(self, is_voting: bool) -> None:
        if is_voting != self.is_voting:
            self.is_voting = is_voting
            self.announcer.tell_all()

    def waits_for_vote(self, branch_id: str) -> bool:
        """Whether a vote pauses the branch. Exercises are other clusters than the lesson's, and exams cannot wait."""
        branch = self.branches.get(branch_id)
        return self.is_voting and not (branch is not None and branch.exercise.is_attempt)

    def announce(self) -> None:
        """Tells all runs about the branches, for their viewers."""
        self._announced_s = time.monotonic()
        self.announcer.announce()
        self.on_change()
        self.save_state()

    def settings_of(self, branch: Branch) -> RunSettings:
        is_for_clients = branch.id in (MAIN, self._clients) and self.processes.has_real_clients
        return RunSettings(
            branch.id, branch.name, plays_unwatched=is_for_clients and not branch.exercise.is_attempt,
            is_frozen=bool(branch.owner) and self.waits_for_vote(branch.id), saves_memory=bool(branch.owner),
            checkpoint_bytes=self._checkpoint_bytes_of(branch), ends_s=branch.exercise.ends_s,
        )

    def save_state(self) -> None:
        """Writes down the branches if they have changed, so that they are there again after a crash."""
        main = self.branches.get(MAIN)
        if main is None or self._is_stopping:
            return
        self._related.save()
        state = ServerState(
            seed=self._seed, address=self._address, clients=self._clients,
            branches=tuple(map(state_of, self.branches.values())),
        )
        if state != self._written:
            try:
                self.store.keep_server(main.folder, state)
                self._written, self._is_unsaved = state, False
            except OSError as error:
                if not self._is_unsaved:
                    log.warning("The list of branches cannot be saved: %s.", error.strerror)
                self._written, self._is_unsaved = None, True

    def save_actions(self) -> None:
        """Tries again to write the actions that a full disk has refused, where no process does so."""
        playing = {each.folder.id for each in self.branches.values() if each.state in ("making", "ready")}
        self.store.save_actions(playing)

    def _new_folder(self, document: RunDocument) -> RunFolder:
        folder = self.store.new_folder()
        try:
            folder.create(document)
        except OSError as error:
            self.store.release(folder)
            raise cannot_store(error) from None
        return folder


def _name_of(document: RunDocument) -> str:
    return document.name or f"seed {document.seed}"
