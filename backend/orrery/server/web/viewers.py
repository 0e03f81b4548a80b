"""The websocket of each open page: it gets a snapshot or the batches that it missed, then every new batch.

If a page is too slow, and more than MAX_WAITING batches wait for it, they are dropped and it gets a new snapshot.

A page in the background still counts as watched for HIDDEN_S, because a lecturer may type a command in another window
and come back. After that it no longer slows down real clients.

A page that is *away* shows a run from elsewhere, as that of a student whose cluster runs in the browser does.

A page gets nothing that is locked for its person. When those locks change, it gets a new snapshot.
"""

import asyncio
from collections.abc import Callable
from contextlib import suppress
from functools import cache, partial

from fastapi import WebSocket, WebSocketDisconnect
from pydantic import ValidationError

from orrery.records.access import PresenterView
from orrery.records.frames import BranchList, ClosedLocks, Hello, PageVisibility, SilentBranches
from orrery.records.lessons import LessonState
from orrery.records.locks import EXAM, OPEN, UNDECLARED, Lock
from orrery.records.record_locks import FRAMES
from orrery.server.branches.connection import RunLost
from orrery.server.branches.feed import Batches, PageBatch
from orrery.server.branches.run_manager import RunManager
from orrery.server.web.access.locks import Locks
from orrery.server.web.access.people import ClassRole, Person
from orrery.server.web.locked_frames import batch_for, withholds, without_branches

NO_LESSON = LessonState(playing=None).model_dump_json()  # what a page assumes when it connects
MAX_WAITING = 200
HELLO_S = 10.0
HIDDEN_S = 60.0
MAX_SEEN = 200  # characters of a frame that tells whether the page is visible
MAX_FRAME = 64 << 10
BEGIN_S = 0.1  # between two looks at a run that has nothing to show yet
LOCKED_S = 1.0  # between two looks at whether the time of an exam is up
MIN_PACKED = 1_000  # bytes; compressing shorter frames saves nothing
SNAPSHOT_DELAY_S = 0.1  # before a slow page gets its snapshot, so that it can catch up


class Viewer:
    """One page, with the batches that were not sent yet."""

    def __init__(self, person: Person | None = None) -> None:
        self.person = person
        self.branch = ""  # that it asks for
        self.lesson = NO_LESSON  # what it was told last
        self.branches: object = None  # the same, if it is away
        self.is_away = False
        self.closed = OPEN  # the locks of which it was told last
        self.is_dismissed = asyncio.Event()
        self._waiting: list[PageBatch] = []
        self._woken = asyncio.Event()
        self._feed: Batches | None = None
        self._hide_timer: asyncio.TimerHandle | None = None
        self._is_hidden = self._animates = False
        self.behind = False  # it lost batches and needs a snapshot
        self.run_has_ended = False  # another run has begun
        self._notices: dict[str, str] = {}  # frames of the server that were not sent yet: the latest of each type

    def follow(self, feed: Batches | None) -> None:
        """Listens to this run instead of the previous one; None: to no run."""
        if self._feed is not None:
            self._feed.leave(self.add_batch)
        self._feed = feed
        self._report_visibility()

    def set_visible(self, seen: bool, *, animates: bool = False) -> None:
        """The page came to the front or went to the background, or shows another picture."""
        self._animates = animates
        if self._hide_timer is not None:
            self._hide_timer.cancel()
            self._hide_timer = None
        if seen:
            self._is_hidden = False
            self._report_visibility()
        else:
            self._hide_timer = asyncio.get_running_loop().call_later(HIDDEN_S, self._count_as_hidden)

    def _count_as_hidden(self) -> None:
        self._is_hidden = True
        self._report_visibility()

    def _report_visibility(self) -> None:
        if self._feed is not None:
            self._feed.listen(self.add_batch, hidden=self._is_hidden, animates=self._animates)

    def add_batch(self, batch: PageBatch) -> None:
        if len(self._waiting) >= MAX_WAITING:
            self._waiting.clear()
            self.behind = True
        if not self.behind:
            self._waiting.append(batch)
        self._woken.set()

    def tell(self, kind: str, text: str) -> None:
        """A frame that does not come from the run."""
        self._notices[kind] = text
        self._woken.set()

    def take_notices(self) -> list[str]:
        notices, self._notices = self._notices, {}
        return [text for kind, text in notices.items() if not FRAMES.get(kind, UNDECLARED) & self.closed]

    def branch_ended(self) -> None:
        self.run_has_ended = self.behind = True
        self._woken.set()

    async def take_batches(self) -> list[PageBatch]:
        with suppress(TimeoutError):
            async with asyncio.timeout(LOCKED_S if EXAM in self.closed else None):
                await self._woken.wait()
        self._woken.clear()
        waiting, self._waiting = self._waiting, []
        return waiting


class Viewers:
    """All open pages, each with the branch that it shows."""

    def __init__(self, manager: RunManager, most: int, locks: Locks) -> None:
        self._manager = manager
        self._locks = locks
        self._most = most
        self._viewers: list[Viewer] = []
        self._presented = ""  # the latest view of the presenter
        self.lesson_for: Callable[[bool], str] = lambda is_presenter: NO_LESSON
        self.on_pages: Callable[[], object] = lambda: None  # one has connected or gone

    @property
    def pages_of_class(self) -> int:
        """Without the presenter's."""
        return sum(each.person is not None and each.person.role is not ClassRole.PRESENTER for each in self._viewers)

    def branch_ended(self) -> None:
        """Branches have ended: pages that showed one get a snapshot of the main branch."""
        for viewer in self._viewers:
            viewer.branch_ended()

    def present(self, view: PresenterView) -> None:
        """Shows all pages what the presenter looks at."""
        self._presented, self._locks.presented = view.model_dump_json(), view.branch
        for viewer in self._viewers:
            viewer.tell("presenter", self._presented)
        self.leave_hidden()

    def leave_hidden(self) -> None:
        """Pages that may no longer see their branch get the main one."""
        for viewer in filter(self._is_hidden_from, self._viewers):
            viewer.branch_ended()

    def dismiss(self, is_signed_out: Callable[[Person], bool]) -> None:
        """Closes the websockets of people who were signed out. Their pages reconnect, and ask who they are now."""
        for viewer in self._viewers:
            if viewer.person is not None and is_signed_out(viewer.person):
                viewer.is_dismissed.set()

    def check_locks(self) -> None:
        """An exam has begun or ended: pages with other locks than before get a new snapshot."""
        for viewer in self._viewers:
            if self._closed_for(viewer) != viewer.closed:
                viewer.branch_ended()

    def _closed_for(self, viewer: Viewer) -> Lock:
        closed = OPEN if viewer.person is None else self._locks.closed(viewer.person, viewer.branch)
        return closed if withholds(closed) else OPEN

    def _note_locks(self, viewer: Viewer) -> bool:
        """Tells a page that its locks have changed, and what an exam had hidden. False if they are the same."""
        before, viewer.closed = viewer.closed, self._closed_for(viewer)
        if before == viewer.closed:
            return False
        viewer.tell("locks", ClosedLocks(is_exam=EXAM in viewer.closed).model_dump_json())
        if EXAM in before ^ viewer.closed:
            viewer.lesson = ""
            self.tell_lesson(viewer)
            self.tell_branches(viewer)
            if self._presented:
                viewer.tell("presenter", self._presented)
        return True

    def _is_hidden_from(self, viewer: Viewer) -> bool:
        return viewer.person is not None and self._locks.hides(viewer.person, viewer.branch)

    def tell_lesson(self, *viewers: Viewer) -> None:
        """Tells these pages, or all, where the lesson is, unless they know it. The presenter is told more."""
        text_for = cache(self.lesson_for)
        for viewer in viewers or self._viewers:
            text = text_for(viewer.person is not None and viewer.person.role is ClassRole.PRESENTER)
            if text != viewer.lesson:
                viewer.lesson = text
                viewer.tell("lesson", text)

    def tell_branches(self, *viewers: Viewer) -> None:
        """Tells those of these pages, or of all, that are away about the branches that concern them."""
        away = [(each, each.person) for each in viewers or self._viewers if each.is_away and each.person is not None]
        views = self._manager.views() if away else ()
        owners = {view.owner for view in views}

        @cache
        def list_for(owner: str, in_exam: Person | None) -> tuple[object, str]:
            own = tuple(view for view in views if view.owner in ("", owner) or view.id == self._locks.presented)
            own = tuple(view for view in own if in_exam is None or not self._locks.hides(in_exam, view.id))
            known = [(view.id, view.name, view.state, view.progress, view.message) for view in own]
            return known, BranchList(branches=own).model_dump_json()

        for viewer, person in away:
            known, text = list_for(person.id if person.id in owners else "", person if EXAM in viewer.closed else None)
            if known != viewer.branches:
                viewer.branches = known
                viewer.tell("branches", text)

    def tell_silence(self) -> None:
        """Tells all pages which branches do not answer."""
        text = self._silent().model_dump_json()
        for viewer in self._viewers:
            viewer.tell("silent", text)

    def _silent(self) -> SilentBranches:
        return SilentBranches(branches=tuple(each.id for each in self._manager.branches.values() if each.is_silent))

    async def serve(self, socket: WebSocket, person: Person) -> None:
        """Serves one accepted websocket until it is closed."""
        if len(self._viewers) >= self._most:
            await socket.close(1013, "too many viewers")
            return
        hello = await _hello(socket)
        if hello is None:
            return
        viewer = Viewer(person)
        if hello.is_away:
            viewer.is_away, viewer.lesson = True, ""  # it has no snapshot that would tell it that there is no lesson
            self.tell_branches(viewer)
        self.tell_lesson(viewer)
        if self._presented:
            viewer.tell("presenter", self._presented)
        self._viewers.append(viewer)
        self.on_pages()
        listening = asyncio.ensure_future(_until_closed(socket, viewer))
        playing = asyncio.ensure_future((self._tell if hello.is_away else self._play)(socket, viewer, hello))
        tasks = listening, playing, asyncio.ensure_future(viewer.is_dismissed.wait())
        try:
            await asyncio.wait(tasks, return_when=asyncio.FIRST_COMPLETED)
        finally:
            self._viewers.remove(viewer)
            self.on_pages()
            viewer.set_visible(True)
            for task in tasks:
                task.cancel()
            await asyncio.gather(*tasks, return_exceptions=True)

    async def _play(self, socket: WebSocket, viewer: Viewer, hello: Hello) -> None:
        viewer.branch = hello.branch
        run_id, seen = hello.run, hello.seq
        try:
            if (silent := self._silent()).branches:  # before a snapshot that may not come
                await socket.send_text(silent.model_dump_json())
            while True:
                if self._is_hidden_from(viewer):
                    viewer.branch = ""
                if has_other_locks := self._note_locks(viewer):
                    run_id = None  # the batches that it has missed do not fit the records that it has
                for notice in viewer.take_notices() if viewer.lesson != NO_LESSON or has_other_locks else ():
                    await socket.send_text(notice)
                feed = await self._find(viewer.branch)
                viewer.follow(feed)
                viewer.behind = viewer.run_has_ended = False
                batches = feed.since(run_id, seen)
                if batches is None:
                    snapshot = await feed.snapshot()
                    batches, seen = [snapshot, *(feed.since(feed.run_id, snapshot.seq) or ())], None
                run_id = feed.run_id
                while True:
                    if self._closed_for(viewer) != viewer.closed:
                        viewer.branch_ended()
                        run_id = None
                        break
                    for batch in batches:
                        if seen is None or batch.seq > seen:
                            await _send(socket, self._for(viewer, batch), hello)
                            seen = batch.seq
                    if viewer.behind:
                        break
                    batches = await viewer.take_batches()
                    for notice in viewer.take_notices():
                        await socket.send_text(notice)
                if not viewer.run_has_ended:
                    run_id = None  # too slow: it needs a snapshot
                    await asyncio.sleep(SNAPSHOT_DELAY_S)
        except WebSocketDisconnect:
            pass
        except RunLost:
            await socket.close(1012, "the run has ended")  # the page connects again
        finally:
            viewer.follow(None)

    async def _find(self, branch: str) -> Batches:
        while (feed := self._manager.feed(branch)) is None:
            await asyncio.sleep(BEGIN_S)
        return feed

    def _for(self, viewer: Viewer, batch: PageBatch) -> PageBatch:
        if viewer.closed:
            batch = batch_for(batch, viewer.closed)
        if EXAM in viewer.closed and viewer.person is not None:
            batch = without_branches(batch, partial(self._locks.hides, viewer.person))
        return batch

    async def _tell(self, socket: WebSocket, viewer: Viewer, hello: Hello) -> None:
        with suppress(WebSocketDisconnect):
            while True:
                await viewer.take_batches()
                self._note_locks(viewer)
                for notice in viewer.take_notices():
                    await socket.send_text(notice)


async def _send(socket: WebSocket, batch: PageBatch, hello: Hello) -> None:
    if hello.packs and len(batch.data) > MIN_PACKED:
        await socket.send_bytes(batch.packed)
    else:
        await socket.send_text(batch.text)


async def _hello(socket: WebSocket) -> Hello | None:
    """The first frame. If it is not valid, or does not come in time: None, and the socket is closed."""
    try:
        async with asyncio.timeout(HELLO_S):
            text = await socket.receive_text()
        if len(text) > MAX_FRAME:
            raise ValueError
        return Hello.model_validate_json(text)
    except (ValidationError, ValueError, KeyError):
        await socket.close(1003, "the first frame must be a hello: {\"type\": \"hello\", \"run\": null, \"seq\": null}")
    except TimeoutError:
        await socket.close(1008, "no hello was received")
    except WebSocketDisconnect:
        pass
    return None


async def _until_closed(socket: WebSocket, viewer: Viewer) -> None:
    """Reads whether the page is visible, and ignores all other frames."""
    try:
        while True:
            message = await socket.receive()
            if message["type"] == "websocket.disconnect":
                return
            text = message.get("text") or ""
            if len(text) <= MAX_SEEN:
                with suppress(ValidationError):
                    told = PageVisibility.model_validate_json(text)
                    viewer.set_visible(told.seen, animates=told.animates)
    except (WebSocketDisconnect, RuntimeError):
        return
