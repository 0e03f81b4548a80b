"""A run that people watch.

It boots the cluster, advances it at the chosen pace, and sends changes to its listeners in numbered batches. Batches
are also recorded, so that people can look at the past. `replay` simulates an earlier run again from its inputs.

Nothing here waits: the program around the run calls `play` and `timers.run_due`.
"""

import secrets
from collections.abc import Callable, Generator, Iterable, Iterator, Mapping
from contextlib import nullcontext
from pathlib import Path
from time import monotonic, time
from typing import Any, NamedTuple

import orrery
from orrery.cluster import ClusterConfig
from orrery.exercises.attempt import SETTLE_S
from orrery.exercises.exercise_run import BLAMED, HELP, TRIED, TRY, ExerciseRun
from orrery.exercises.hand_in import RUNS_ON_S
from orrery.exercises.shortcuts import ShortcutRefused
from orrery.host.collector import RunMemory
from orrery.host.promises import WallTimers
from orrery.host.protocol import CLIENT_S
from orrery.host.recording_files import Recorder
from orrery.host.step_marker import StepMarker
from orrery.kernel import Input, Process, localized
from orrery.machinery.etcd_ports import CLIENT_PORT
from orrery.pace.controller import PaceController
from orrery.pace.patience import Patience
from orrery.records.frames import Batch, RecordSnapshot
from orrery.records.time import BranchView, ControlRequest, Pace, PlaybackSegment, RunInfo
from orrery.run.documents import RunDocument
from orrery.run.frames import to_json
from orrery.run.record_store import Changes, view
from orrery.scenes.player import ScenePlayer

BUDGET_S = 0.018  # computing time of a step, so that requests are answered in between
DIGEST_EVERY_S = 1.0
ANSWER_S = 20.0  # how long an action waits for the cluster, also if its page is closed meanwhile
CHECK_S = 0.05  # how often a client that waits for the clock looks at it
ETCD = "etcd"  # the name of a member's process
TIME_IS_UP = localized(
    "this exam is over, so nothing can be done in its cluster", "시험이 끝나 이 클러스터에서는 아무것도 할 수 없습니다."
)
_AFTER_THE_END = (
    HELP, TRY, TRIED, BLAMED, "terminal-open", "terminal-close", "hang-up", "stream-end", "etcd-end", "etcd-hang-up",
)


class SentBatch(NamedTuple):
    """A batch in the form in which it was sent."""

    seq: int
    text: bytes


class LiveRun(ExerciseRun):
    """A simulation that viewers watch. Without a `recorder` its past cannot be shown. `clock` limits the
    computing time of a frame."""

    def __init__(
        self, seed: int, config: ClusterConfig, *, epoch_s: int, on_line: Callable[[bytes], object] | None = None,
        recorder: Recorder | None = None, clock: Callable[[], float] = monotonic,
    ) -> None:
        self.id = secrets.token_hex(6)
        super().__init__(seed, config, epoch_s=epoch_s, on_line=on_line)
        _ = self.history  # keeps events from now on
        self.memory = RunMemory(self.kernel)
        self.pace = PaceController(self.kernel, self.store, self.projections, clock)
        self.branch = self.name = "main"
        self.begun_ns = self.kernel.now_ns
        self.timers = WallTimers(monotonic)
        self.poked = False  # the next step should come at once
        self.plays_unwatched = True  # False: it stops while it has no viewers
        self.is_frozen = False  # students' branches are paused while the class votes
        self.ends_s = 0.0  # when the time of its exam is up, in Unix seconds; 0: never
        self.checkpoint_bytes = 0  # the memory for copies of this run at earlier instants
        self.saves_cpu = False  # it sends fewer batches while nothing happens: a class has a run for each student
        self.viewers = 0
        self._client_s = -CLIENT_S  # when a real client last asked for something
        self._acted_s: float = -SETTLE_S
        self.hidden_viewers = 0  # those whose page is in the background
        self.waiting_requests = 0  # of real clients, held while the clock is paused
        self.player: ScenePlayer | None = None
        self.listeners: list[Callable[[SentBatch], object]] = []
        self.seq = 0  # the number of the last batch
        self.process = 0  # the number that a process began with
        self._pace: Pace | None = None
        self._digest = ""
        self._digest_at_s = 0.0
        self._branches: tuple[BranchView, ...] = ()
        self._branches_changed = False
        self._left: tuple[object, ...] = ()
        self._marker: StepMarker | None = None
        self._recorder = recorder
        self._begin_chapter()

    @property
    def recording_problem(self) -> str:
        """Why the recording cannot be written; "" if it can."""
        return self._recorder.problem if self._recorder is not None else ""

    @property
    def recording_folder(self) -> Path | None:
        return self._recorder.folder if self._recorder is not None else None

    # -- exercises

    @property
    def is_time_up(self) -> bool:
        return 0 < self.ends_s <= time()

    def _begin(self, payload: Mapping[str, Any]) -> None:
        """The run begins with the attempt: pages get nothing of the preparation."""
        super()._begin(payload)
        self.begun_ns, self.pace.focus = self.kernel.now_ns, None
        self.projections.flows.by_number.clear()
        self.store.begin()

    def _refuse(self, kind: str, payload: Any) -> None:
        if self.is_time_up and kind not in _AFTER_THE_END:
            raise ShortcutRefused(TIME_IS_UP)
        super()._refuse(kind, payload)

    # -- controls

    def control(self, request: ControlRequest) -> None:
        """Raises ValueError with a sentence for people."""
        pace = self.pace
        if request.action == "play":
            pace.play()
        elif request.action == "pause":
            pace.pause()
        elif request.action == "step":
            pace.step(request.step or "message")
        elif request.action == "skip":
            pace.skip()
        elif request.action == "mode":
            if request.mode is None:
                raise ValueError("mode is missing: it is cinematic, real-time or fastest")
            pace.mode = request.mode
            if request.every_message is not None:
                pace.every_message = request.every_message
            pace.rate = pace.factor = 1.0
        elif request.action == "factor":
            if request.factor is None:
                raise ValueError("factor is missing: a number above 0")
            pace.factor = request.factor
        elif request.action == "focus":
            pace.focus = request.flow
        self.poke()

    def poke(self) -> None:
        """Starts the next step at once, because something was done."""
        self.poked = True

    def note_client(self) -> None:
        """A real client asks for something."""
        self._client_s = self.timers.clock()

    def note_action(self) -> None:
        """Somebody acts or controls the clock. Without a page, that is a script, which counts as a real client."""
        self._acted_s = self.timers.clock()
        if not self.viewers:
            self.note_client()

    @property
    def is_needed(self) -> bool:
        """Whether time passes here: not in a branch that nobody looks at or works with."""
        if self.is_frozen or 0 < self.ends_s <= time() - RUNS_ON_S:
            return False
        if self.player is not None and self.player.runs_ahead:
            return True
        now_s = self.timers.clock()
        after_action_s = SETTLE_S if self.attempt is not None and self.attempt.is_open else ANSWER_S
        is_worked_with = now_s - self._client_s < CLIENT_S or now_s - self._acted_s < after_action_s
        return self.plays_unwatched or self.viewers > 0 or is_worked_with

    @property
    def is_playing(self) -> bool:
        """Neither the page nor a vote has paused its clock."""
        return self.pace.running and not self.is_frozen

    async def is_running_within(self, limit_s: float | None) -> bool:
        """Waits while the clock is paused; False if that takes too long. The page shows how many clients wait."""
        if self.is_playing:
            return True
        late_s = None if limit_s is None else self.timers.clock() + limit_s
        self.waiting_requests += 1
        self.poke()
        try:
            while late_s is None or self.timers.clock() < late_s:
                await self.timers.sleep(CHECK_S)
                if self.is_playing:
                    return True
            return False
        finally:
            self.waiting_requests -= 1

    def etcd_members(self) -> list[tuple[str, bool]]:
        """The hosts of etcd's members in their order, and whether each accepts clients."""
        hosts = [host for host in self.kernel.hosts.values() if ETCD in host.processes]
        return [(host.name, _listens(host.processes[ETCD])) for host in hosts]

    # -- running

    def play(self, wall_s: float) -> None:
        """Advances the run by some real time, and sends the viewers what has happened."""
        with self._marker.frame() if self._marker is not None and self.pace.running else nullcontext():
            self._play(wall_s)

    def _play(self, wall_s: float) -> None:
        pace, player = self.pace, self.player
        playing = player is not None and player.state == "playing"
        pace.watched = playing or self.viewers > self.hidden_viewers
        passing = pace.advance(wall_s, BUDGET_S) if player is None else player.advance(pace, wall_s, BUDGET_S)
        for segment in passing:
            self._send(segment, self.store.drain())
        changes = self.store.drain()
        now_ns = self.kernel.now_ns
        if _has_content(changes) or self._branches_changed or self._pace != self.pace.view(self.waiting_requests):
            self._send(PlaybackSegment(from_ns=now_ns, to_ns=now_ns, wall_ms=0.0), changes)

    def replay(
        self, inputs: Iterable[Input], until_ns: int, until_steps: int | None = None, *, sending: bool = True
    ) -> Generator[int, None, None]:
        """Repeats an earlier run of the same seed and configuration up to an instant, and pauses there. Yields the
        virtual time reached, so that the caller can do other work in between. `sending`: with batches at the pace for
        viewers, which is slower; not needed if the earlier run's recording is known."""
        def advance(time_ns: int, steps: int | None) -> Iterator[int]:
            for segment in self.pace.replay(time_ns, steps, paced=sending):
                if sending:
                    self._send(segment, self.store.drain())
                yield self.kernel.now_ns

        self.pace.play()
        yield from self.kernel.inbox.replay_with(advance, inputs, until_ns, until_steps)
        self.pace.paused = True
        self.pace.focus = None
        self.store.drain()
        self._begin_chapter()

    def leave_clients(self) -> None:
        """Disconnects all viewers and clients, and continues as another run."""
        # Coroutines that wait for answers would do more if they ended, so they are kept.
        self._left += (self.timers, self.pace.patience, self.player)
        self.id = secrets.token_hex(6)
        self.timers = WallTimers(monotonic)
        self.pace.patience = Patience(monotonic)
        self.pace.after_slice = lambda: False
        self.pace.pause()
        self.pace.focus = self.player = None
        self.viewers = self.hidden_viewers = self.waiting_requests = 0
        self.ends_s = 0.0
        self.listeners.clear()
        self.actions.forget_clients()
        self.client_streams.forget_clients()
        self.etcd_calls.forget_clients()
        self.terminal.forget_observers()
        self.store.touch(self.kernel.now_ns, "scene", lambda: None)
        self.kernel.inbox.on_input = lambda item: None

    def release_recording(self) -> None:
        """Leaves the recording's files to another process."""
        if self._marker is not None:
            self._marker.release()
        if self._recorder is not None:
            self._recorder.release()
            self._recorder = None

    def record(self, recorder: Recorder, *, marks_steps: bool = True) -> None:
        """Records from now on."""
        if marks_steps:
            self._marker = StepMarker(self.kernel, recorder.folder.parent)
        self._recorder = recorder
        self._begin_chapter()

    def announce(self, branches: tuple[BranchView, ...]) -> None:
        """Sends the viewers the list of branches."""
        self._branches, self._branches_changed = branches, True
        self.poke()

    def snapshot(self) -> RecordSnapshot:
        """The current state of everything."""
        changes = self.store.settle()
        if changes:  # the other viewers need them too
            now_ns = self.kernel.now_ns
            self._send(PlaybackSegment(from_ns=now_ns, to_ns=now_ns, wall_ms=0.0), Changes(changes=changes))
        return RecordSnapshot(
            seq=self.seq, run=self.info(), now_ns=self.kernel.now_ns, records=tuple(self.store.records.values()),
            messages=tuple(view(event) for event in self.store.in_flight.values()), marks=tuple(self.store.marks),
            pace=self.pace.view(self.waiting_requests), branches=self._branches,
        )

    def info(self) -> RunInfo:
        now_ns = self.kernel.now_ns
        return RunInfo(
            id=self.id, seed=self.seed, epoch_s=self.kernel.epoch_s, cluster=self.config.name,
            kubernetes=self.config.kubernetes_version, version=orrery.__version__,
            digest=self.kernel.trace.digest()[:12], branch=self.branch, process=self.process,
            horizon_ns=self._recorder.horizon_ns(now_ns) if self._recorder is not None else now_ns,
        )

    # -- batches

    def _send(self, segment: PlaybackSegment, changes: Changes) -> None:
        pace = self.pace.view(self.waiting_requests)
        self.seq += 1
        batch = Batch(
            seq=self.seq, stretch=segment, changes=tuple(changes.changes), messages=tuple(changes.messages),
            outcomes=tuple(changes.outcomes), marks=tuple(changes.marks), pace=pace if pace != self._pace else None,
            digest=self._new_digest(), branches=self._branches if self._branches_changed else None,
        )
        self._pace, self._branches_changed = pace, False
        kept = SentBatch(self.seq, to_json(batch, self.store.guard))
        for listener in list(self.listeners):
            listener(kept)
        if self._recorder is not None:
            self._recorder.add(segment.to_ns, kept.text)
            if self._recorder.is_due:
                self._begin_chapter()

    def _begin_chapter(self) -> None:
        if self._recorder is None:
            return
        self.store.settle()
        snapshot = RecordSnapshot(
            seq=self.seq, run=self.info(), now_ns=self.kernel.now_ns, records=tuple(self.store.records.values()),
            messages=tuple(view(event) for event in self.store.in_flight.values()), marks=(),
            pace=self.pace.view(),
        )
        self._recorder.begin(self.kernel.now_ns, to_json(snapshot, self.store.guard))

    def _new_digest(self) -> str | None:
        if monotonic() - self._digest_at_s < DIGEST_EVERY_S:
            return None
        self._digest_at_s = monotonic()
        digest = self.kernel.trace.digest()[:12]
        if digest == self._digest:
            return None
        self._digest = digest
        return digest


def boot(document: RunDocument) -> LiveRun:
    """The document's cluster before its first input. Raises BootFailure."""
    return LiveRun(document.seed, document.cluster(), epoch_s=document.epoch_s)


def _has_content(changes: Changes) -> bool:
    return bool(changes.changes or changes.messages or changes.outcomes or changes.marks)


def _listens(process: Process) -> bool:
    listener = process.host.listeners.get(CLIENT_PORT)
    return process.alive and listener is not None and listener.process is process
