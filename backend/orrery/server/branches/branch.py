"""One branch, and its parts: origin, status, usage and exercise."""

import asyncio
import math
import time
from collections.abc import Awaitable, Callable
from contextlib import suppress
from typing import Any, Literal, NamedTuple

from orrery.kernel import localized
from orrery.records.texts import localize
from orrery.records.time import BranchView
from orrery.run.documents import ReplayResult, difference
from orrery.run.release import release
from orrery.runner.process.protocol import CLIENT_S
from orrery.runner.storage.damage import clock_text, joined
from orrery.runner.storage.recording_files import last_state
from orrery.runner.storage.run_folder import RunFolder
from orrery.runner.storage.unsaved_actions import UnsavedActions
from orrery.server.branches.connection import RunConnection, RunLost
from orrery.server.branches.feed import Feed, RecordedFeed
from orrery.server.branches.recovery import Recovery
from orrery.server.branches.run_process import ProcessLink
from orrery.teaching.exercises.progress import AttemptProgress, TakenHelp

MAIN = "main"
FIRST_ESTIMATE_S, FIRST_ESTIMATE_SHARE = 1.0, 0.1  # of a replay; earlier estimates would be guesses

State = Literal["making", "ready", "failed", "stored"]


class BranchOrigin(NamedTuple):
    """Where a branch comes from, and what it was opened for."""

    parent: str | None = None
    forked_ns: int | None = None  # when it left its parent
    has_own_cluster: bool = False  # not the server's
    scene: str = ""  # the id of the scene for which it was opened
    scene_name: str = ""  # the name that it got for that scene


class BranchStatus:
    """The state of a branch. It is "stored" if its run has no process until somebody opens it."""

    def __init__(self) -> None:
        self.state: State = "making"
        self.progress = 0.0
        self.left_s: int | None = None  # of its replay
        self.same: bool | None = None  # whether the run has the digest in its document; None if there is none
        self.message = ""  # what went wrong
        self.problem = ""  # why its files cannot be written now
        self._first_report: tuple[float, float] | None = None

    def change(self, state: State, message: str | None = None) -> None:
        """Enters a state. Without a `message`, the earlier one stays."""
        self.state, self.message = state, self.message if message is None else message
        if state != "failed":
            self.progress, self.left_s, self._first_report = float(state == "ready"), None, None

    def tell(self, message: str) -> None:
        self.message = message

    def note_opened(self, difference: str, *, has_digest: bool, has_lost: bool) -> None:
        self.change("ready", difference or None)
        self.same = False if has_lost else not difference if has_digest else None

    def note_problem(self, problem: str) -> None:
        self.problem = problem

    def note_progress(self, progress: float, now_s: float) -> None:
        """Estimates the time that is left from the replay's speed since its first report. `progress`: 0 to 1."""
        first, first_s = self._first_report = self._first_report or (progress, now_s)
        self.progress, self.left_s = progress, None
        if progress - first >= FIRST_ESTIMATE_SHARE and now_s - first_s >= FIRST_ESTIMATE_S:
            self.left_s = max(1, math.ceil((now_s - first_s) * (1 - progress) / (progress - first)))

    def why_not_ready(self, name: str) -> str:
        """The progress of its replay, or why it has stopped."""
        if self.state != "making":
            return self.message
        if self.left_s is None:
            return localized(
                "branch '{name}' is not ready yet: {percent} % of its run has been replayed",
                name=name, percent=int(100 * self.progress),
            )
        return localized(
            "branch '{name}' is not ready yet: {percent} % of its run has been replayed (about {seconds} s left)",
            name=name, percent=int(100 * self.progress), seconds=self.left_s,
        )

    @property
    def notice(self) -> str:
        return self.message if not self.problem else joined(self.message, localized(
            "the run continues, but it cannot be saved: {problem}", problem=self.problem,
        ))


class BranchUsage:
    """Whose a branch is, and whether anybody works with it."""

    def __init__(self) -> None:
        self.owner = self.address = ""  # a person's id, or "" for everybody, and where they have asked for it
        self.is_used = False  # somebody has acted in it, or connected a terminal or a real client
        self._client_s = -CLIENT_S
        self._on_use: Callable[[], object] = lambda: None

    @property
    def has_recent_client(self) -> bool:
        return time.monotonic() - self._client_s < CLIENT_S

    def give_to(self, owner: str, address: str = "") -> None:
        self.owner, self.address = owner, address

    def on_first_use(self, callback: Callable[[], object]) -> None:
        self._on_use = callback

    def note_use(self) -> None:
        if not self.is_used:
            self.is_used = True
            self._on_use()

    def note_client(self) -> None:
        self._client_s = time.monotonic()


class BranchExercise:
    """What a branch has to do with an exercise: the progress that its run reports, and what that run is given."""

    def __init__(self) -> None:
        self.is_attempt = False  # a student's attempt or its copy, and not an ordinary branch from one
        self.is_private = False  # one of those, or a branch from one: classmates must not see it
        self.is_sealed = False  # it has a task of a lecturer's exam, which is never explained to students
        self.allowed: tuple[str, ...] | None = None  # its attempt's aids and shortcuts, once its run has reported them
        self.help = TakenHelp()  # that its attempt gets, if its run does not have it
        self.ends_s = 0.0  # when the time of its exam is up, in Unix seconds; 0: never
        self.progress: AttemptProgress | None = None
        self._on_progress: Callable[[AttemptProgress], object] = lambda progress: None

    def begin(self, taken: TakenHelp, ends_s: float) -> None:
        self.is_attempt = self.is_private = True
        self.help, self.ends_s = taken, ends_s

    def set_deadline(self, ends_s: float) -> None:
        self.ends_s = ends_s

    def inherit(self, parent: BranchExercise) -> None:
        self.is_private, self.is_sealed = parent.is_private, parent.is_sealed

    def follow(self, on_progress: Callable[[AttemptProgress], object]) -> None:
        """Passes on the progress: now, if it is known, and whenever it changes."""
        self._on_progress = on_progress
        if self.progress is not None:
            self.note(self.progress)

    def note(self, progress: AttemptProgress) -> None:
        self.progress, self.help = progress, progress.help
        self._on_progress(progress)


class Branch:
    """A run of the server, with its process and what that has reported last."""

    def __init__(self, branch_id: str, name: str, folder: RunFolder, seed: int, origin: BranchOrigin) -> None:
        self.id, self.name, self.folder, self.seed, self.origin = branch_id, name, folder, seed, origin
        self.status = BranchStatus()
        self.usage = BranchUsage()
        self.exercise = BranchExercise()
        self.recovery = Recovery(folder)
        self.now_ns = self.begun_ns = 0
        self.digest = ""
        self.etcd: list[tuple[str, bool]] = []  # the hosts of etcd's members, and whether each accepts clients
        self.process: ProcessLink | None = None
        self.feed: Feed | RecordedFeed | None = None  # None while nothing can be shown of it
        self.making: asyncio.Future[None] | None = None
        self._writing: asyncio.Future[object] | None = None  # its folder

    @property
    def state(self) -> State:
        return self.status.state

    @property
    def owner(self) -> str:
        return self.usage.owner

    @property
    def connection(self) -> RunConnection:
        """The connection to its run. Raises RunLost if the branch is not ready."""
        if self.process is None or self.state != "ready":
            raise RunLost("the run is not ready")
        return self.process.connection

    def rename(self, name: str) -> None:
        self.name = name

    def change_origin(self, **fields: Any) -> None:
        self.origin = self.origin._replace(**fields)

    def make(self, making: Awaitable[None], writing: asyncio.Future[object] | None = None) -> None:
        """Opens its run in the background, until the branch is stopped."""
        self.making, self._writing = asyncio.ensure_future(making), writing

    async def written(self) -> None:
        """Waits until a new branch would survive a crash, or has failed."""
        if self._writing is not None:
            await asyncio.wait((self._writing,))

    def check_reached(self, t_ns: int) -> None:
        if t_ns < self.begun_ns:
            raise ValueError(localized(
                "a branch cannot start before its parent's run begins: choose {time} or later",
                time=clock_text(self.begun_ns),
            ))
        if t_ns > self.now_ns:
            raise ValueError(localized("a branch cannot start at a point that its parent has not reached yet"))

    def attach(self, process: ProcessLink) -> None:
        self.process = process
        self.status.note_problem("")  # the new process reports its own
        self.status.change("making")

    def take_news(self, name: str, data: Any) -> None:
        if name == "batch":
            if isinstance(self.feed, Feed):
                self.feed.take(*data)
        elif name == "state":
            self.now_ns, self.digest, members = data
            self.etcd = [(host, listens) for host, listens in members]
        elif name == "attempt":
            self.exercise.note(AttemptProgress.model_validate_json(data))
        elif name == "allowed":
            self.exercise.allowed = tuple(data)
        elif name == "progress":
            self.status.note_progress(data, time.monotonic())
        elif name == "problem":
            self.status.note_problem(data)
            self.folder.forget_saved()
        elif name == "unsaved":
            self.folder.keep_unsaved(UnsavedActions(*data))
        elif name == "near-end":
            self.recovery.note_near_end()
        elif name == "error":
            self.recovery.note_error()

    def show_recording(self) -> None:
        state = last_state(self.folder.recording) if self.feed is None else None
        if state is not None:
            self.feed = RecordedFeed(state, self.id)
            self.now_ns = state["now_ns"]
            attempts = (each for each in state["records"] if each["type"] == "exercise")
            self.exercise.allowed = next((tuple(each["allowed"]) for each in attempts), None)

    def begin(self, opened: dict[str, Any]) -> None:
        """Makes it ready: its run has reached its last instant. `opened` is what the process said."""
        self.recovery.note_near_end()
        replayed = ReplayResult.model_validate_json(opened["replayed"])
        self.begun_ns, self.now_ns, self.digest = opened["begun_ns"], opened["now_ns"], replayed.digest[:12]
        header, known = self.folder.header(), opened["saved_digest"]
        is_old = header.run.version != release()
        differs = difference(
            header.run.model_copy(update={"digest": known or ("unknown" if is_old else "")}), replayed
        )
        self.status.note_opened(differs, has_digest=bool(known), has_lost=bool(opened["lost"]))
        self.feed = Feed(self.connection, opened["id"], is_for_one=bool(self.owner))
        if is_old:  # from now on it is a run of this release
            with suppress(OSError):
                run = header.run.model_copy(update={"version": release()})
                self.folder.write_header(header.model_copy(update={"run": run, "earlier_ns": opened["earlier_ns"]}))

    @property
    def pages(self) -> int:
        return 0 if self.feed is None else len(self.feed.listeners)

    @property
    def is_in_use(self) -> bool:
        """Whether a page shows it, or somebody is waiting for it."""
        has_request = self.process is not None and not self.process.connection.is_idle
        return self.state == "making" or bool(self.pages) or has_request

    @property
    def is_silent(self) -> bool:
        """Whether its process has not answered for seconds. A replay may have long steps, and shows its progress."""
        return self.state == "ready" and self.process is not None and self.process.watchdog.is_silent

    @property
    def is_unused(self) -> bool:
        """Whether no page shows it, no client waits for anything, and it is no live copy of a lesson."""
        if self.origin.scene_name and not self.origin.scene:
            return False
        return self.state == "ready" and self.feed is not None and not self.feed.listeners and self.connection.is_idle

    def rest(self) -> None:
        """Ends its process until somebody opens the branch again."""
        self.stop()
        self.status.change("stored")
        self.feed = None

    def lose_process(self) -> None:
        """Shows its recording until another process has replayed its run."""
        self.status.change("making")
        self.etcd, self.feed = [], None
        self.show_recording()

    def stop(self) -> None:
        """Ends its process; the run stays on the disk."""
        if self.making is not None:
            self.making.cancel()
        if self.process is not None:
            self.process.end()
        self.process, self.etcd = None, []

    def view(self, *, clients: bool) -> BranchView:
        status = self.status
        return BranchView(
            id=self.id, name=self.name, parent=self.origin.parent, forked_ns=self.origin.forked_ns, seed=self.seed,
            state=self.state, progress=status.progress, left_s=status.left_s, now_ns=self.now_ns, clients=clients,
            digest=self.digest, same=status.same, message=localize(status.notice), owner=self.owner, pages=self.pages,
            is_private=self.exercise.is_private, is_used_by_clients=self.usage.has_recent_client,
        )
