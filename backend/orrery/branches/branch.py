"""One branch: its run, its origin and its state."""

import asyncio
import time
from collections.abc import Callable
from contextlib import suppress
from typing import Any, Literal

from orrery.branches.connection import RunConnection, RunLost
from orrery.branches.feed import KEPT_FOR_ONE, Feed, RecordedFeed
from orrery.branches.recovery import Recovery
from orrery.branches.run_process import ProcessLink
from orrery.exercises.progress import AttemptProgress, TakenHelp
from orrery.host.protocol import CLIENT_S
from orrery.host.recording_files import last_state
from orrery.host.run_folder import RunFolder
from orrery.kernel import localized
from orrery.records.texts import localize
from orrery.records.time import BranchView
from orrery.run.documents import difference
from orrery.run.release import release

MAIN = "main"


class Branch:
    """`parent` and `forked_ns`: the branch that it left, and when. `state`: "stored" if its run has no process until
    somebody opens it. `same`: whether a run that was opened has the digest in its document; None if there is none.
    `message`: what went wrong; `problem`: why its files cannot be written now. `feed`: None while nothing can be shown
    of it."""

    def __init__(self, branch_id: str, name: str, folder: RunFolder, seed: int, *, parent: str | None = None) -> None:
        self.id = branch_id
        self.name = name
        self.folder = folder
        self.seed = seed
        self.parent = parent
        self.forked_ns: int | None = None
        self.is_new = False  # it was just forked, so that a checkpoint of its parent has only inputs that it has too
        self.owner = ""  # the id of the person whose branch it is; "": everybody's
        self.owner_address = ""  # from which its owner has asked for it
        self.scene = ""  # the id of the scene for which it was opened
        self.scene_name = ""  # the name that the branch got for that scene
        self.has_own_cluster = False  # not the server's
        self.is_used = False  # somebody has acted in it, or connected a terminal or a real client
        self.state: Literal["making", "ready", "failed", "stored"] = "making"
        self.progress = 0.0
        self.left_s: int | None = None  # of its replay
        self.same: bool | None = None
        self.message = self.problem = ""
        self.now_ns = self.begun_ns = 0
        self.digest = ""
        self.etcd: list[tuple[str, bool]] = []  # the hosts of etcd's members, and whether each accepts clients
        self.making: asyncio.Task[None] | None = None
        self.writing: asyncio.Future[object] | None = None  # its folder
        self.process: ProcessLink | None = None
        self.feed: Feed | RecordedFeed | None = None
        self.client_seen_s = -CLIENT_S  # when a real client has asked for something
        self.recovery = Recovery(folder)
        self.on_use: Callable[[], object] = lambda: None
        self.is_of_exercise = False  # a student's attempt or its copy, and not an ordinary branch from one
        self.is_private = False  # one of those, or a branch from one: classmates must not see it
        self.prepared: ProcessLink | None = None  # a process with the beginning of a new branch's run
        self.help = TakenHelp()  # that its attempt gets, if its run does not have it
        self.ends_s = 0.0  # when the time of its exam is up, in Unix seconds; 0: never
        self.attempt: AttemptProgress | None = None
        self.on_attempt: Callable[[], object] = lambda: None

    @property
    def connection(self) -> RunConnection:
        """To its run. Raises RunLost if the branch is not ready."""
        if self.process is None or self.state != "ready":
            raise RunLost("the run is not ready")
        return self.process.connection

    def use(self) -> None:
        """Somebody acts in it, or connects a terminal or a real client."""
        if not self.is_used:
            self.is_used = True
            self.on_use()

    async def written(self) -> None:
        """Waits until a new branch would survive a crash, or has failed."""
        if self.writing is not None:
            await asyncio.wait((self.writing,))

    def check_reached(self, t_ns: int) -> None:
        """Raises ValueError if no branch can start there."""
        if not self.begun_ns <= t_ns <= self.now_ns:
            raise ValueError(localized(
                "a branch can only start at a moment that its parent has reached",
                "브랜치는 이미 지나온 순간에서만 만들 수 있습니다.",
            ))

    def why_not_ready(self) -> str:
        """The progress of its replay, or why it has stopped."""
        if self.state != "making":
            return self.message
        if self.left_s is None:
            return localized(
                "branch '{name}' is not ready yet: {percent} % of its run has been replayed",
                "브랜치 {name}(을/를) 준비하는 중입니다. 실행을 {percent}% 재현했습니다.",
                name=self.name, percent=int(100 * self.progress),
            )
        return localized(
            "branch '{name}' is not ready yet: {percent} % of its run has been replayed, about {seconds} s are left",
            "브랜치 {name}(을/를) 준비하는 중입니다. 실행을 {percent}% 재현했고, 약 {seconds}초 남았습니다.",
            name=self.name, percent=int(100 * self.progress), seconds=self.left_s,
        )

    def take_news(self, name: str, data: Any) -> None:
        """Handles a notification from the run's process, such as a batch of records or a new state."""
        if name == "batch":
            if isinstance(self.feed, Feed):
                self.feed.take(*data)
        elif name == "state":
            self.now_ns, self.digest, members = data
            self.etcd = [(host, listens) for host, listens in members]
        elif name == "attempt":
            self.attempt = AttemptProgress.model_validate_json(data)
            self.on_attempt()
        elif name == "problem":
            self.problem = data
        elif name == "near-end":
            self.recovery.is_near_end = True

    def show_recording(self) -> None:
        """Shows its last recorded instant until it is ready."""
        state = last_state(self.folder.recording) if self.feed is None else None
        if state is not None:
            self.feed = RecordedFeed(state, self.id)
            self.now_ns = state["now_ns"]

    def begin(self, opened: dict[str, Any]) -> None:
        """Its run has reached its last instant: `opened` is what the process said."""
        self.state, self.progress, self.left_s = "ready", 1.0, None
        self.recovery.is_near_end = True
        self.feed = Feed(self.connection, opened["id"])
        if self.owner:
            self.feed.most_bytes = KEPT_FOR_ONE
        self.begun_ns, self.now_ns, self.digest = opened["begun_ns"], opened["now_ns"], opened["digest"][:12]
        header = self.folder.header()
        known = opened["saved_digest"]
        is_old = header.run.version != release()
        differs = difference(
            header.run.model_copy(update={"digest": known or ("unknown" if is_old else "")}), opened["digest"]
        )
        self.same = not differs if known else None
        self.message = differs or self.message
        if is_old:  # from now on it is a run of this release
            with suppress(OSError):
                run = header.run.model_copy(update={"version": release()})
                self.folder.write_header(header.model_copy(update={"run": run}))

    @property
    def pages(self) -> int:
        """How many pages show it."""
        return 0 if self.feed is None else len(self.feed.listeners)

    @property
    def is_used_by_clients(self) -> bool:
        return time.monotonic() - self.client_seen_s < CLIENT_S

    @property
    def is_silent(self) -> bool:
        """Its process has not answered for seconds. A replay shows its progress instead: its steps may be long."""
        return self.state == "ready" and self.process is not None and self.process.watchdog.is_silent

    @property
    def is_unused(self) -> bool:
        """No page shows it, no client waits for anything, and it is no live copy of a lesson."""
        if self.scene_name and not self.scene:
            return False
        return self.state == "ready" and self.feed is not None and not self.feed.listeners and self.connection.is_idle

    def rest(self) -> None:
        """Ends its process until somebody opens the branch again."""
        self.stop()
        self.state, self.feed, self.progress = "stored", None, 0.0

    def stop(self) -> None:
        """Ends its process; the run stays on the disk."""
        if self.making is not None:
            self.making.cancel()
        if self.process is not None:
            self.process.end()
        self.process, self.etcd = None, []

    def view(self, *, clients: bool) -> BranchView:
        return BranchView(
            id=self.id, name=self.name, parent=self.parent, forked_ns=self.forked_ns, seed=self.seed,
            state=self.state, progress=self.progress, left_s=self.left_s, now_ns=self.now_ns, clients=clients,
            digest=self.digest, same=self.same, message=localize(self._notice()), owner=self.owner,
            pages=self.pages, is_private=self.is_private, is_used_by_clients=self.is_used_by_clients,
        )

    def _notice(self) -> str:
        if not self.problem:
            return self.message
        return localized(
            "the run continues, but it cannot be saved: {problem}",
            "실행은 계속되지만 저장할 수 없습니다: {problem}",
            problem=self.problem,
        )
