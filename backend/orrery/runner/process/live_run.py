"""A run that people watch.

It boots the cluster and advances it at the chosen pace; `replay` simulates an earlier run again from its inputs.
Nothing here waits: the program around the run calls `play` and `timers.run_due`.
"""

import secrets
from collections.abc import Callable, Generator, Iterable, Iterator
from contextlib import contextmanager
from functools import cached_property
from math import inf
from typing import Any

import orrery
from orrery.cluster import ClusterConfig
from orrery.kernel import SECOND, Input, Process, localized
from orrery.machinery.etcd_ports import CLIENT_PORT
from orrery.records.frames import RecordSnapshot
from orrery.records.time import ControlRequest, Pace, RunInfo
from orrery.run.dashboard.inventory import Inventory
from orrery.run.documents import RunDocument
from orrery.run.menus.clicks import Clicks
from orrery.run.narration.sequence import Sequences
from orrery.run.pace.controller import PaceController
from orrery.run.pace.patience import Patience
from orrery.run.placements import RunPlacements
from orrery.run.record_store import WHOLE_BATCH_NS
from orrery.run.simulation import Simulation
from orrery.runner.process.batches import BatchSender
from orrery.runner.process.frame_times import FRAME_S, FrameTimes
from orrery.runner.process.promises import WallTimers
from orrery.runner.process.protocol import CLIENT_S, RunSettings
from orrery.runner.process.run_clock import RunClock
from orrery.teaching.exercises.attempt import SETTLE_S
from orrery.teaching.exercises.exercise_run import BLAMED, DAMAGE, HELP, TRIED, TRY, ExerciseRun
from orrery.teaching.exercises.hand_in import RUNS_ON_S
from orrery.teaching.exercises.shortcuts import ShortcutRefused
from orrery.teaching.scenes.player import ScenePlayer

BUDGET_S = 0.018  # computing time of a step, so that requests are answered in between
CALM_BUDGET_S = 0.05  # and of the rarer steps while nothing happens
ANSWER_S = 20.0  # how long an action waits for the cluster, also if its page is closed meanwhile
CHECK_S = 0.05  # how often a client that waits for the clock looks at it
ETCD = "etcd"  # the name of a member's process
TIME_IS_UP = localized("this exam is over, so its cluster is read-only")
_AFTER_THE_END = (
    HELP, TRY, TRIED, BLAMED, DAMAGE,
    "terminal-open", "terminal-close", "hang-up", "stream-end", "etcd-end", "etcd-hang-up",
)


class Audience:
    """Counts the pages that show a run and the requests that wait for its clock, and knows when it was last used."""

    def __init__(self, clock: Callable[[], float]) -> None:
        self._clock = clock
        self.viewers = self._hidden_viewers = self._animating_viewers = self.waiting_requests = 0
        self._client_s = self._acted_s = -inf

    @property
    def is_watching(self) -> bool:
        return self.viewers > self._hidden_viewers

    @property
    def animates(self) -> bool:
        """Whether all visible pages slow down for the run's moments by themselves."""
        return 0 < self._animating_viewers == self.viewers - self._hidden_viewers

    def is_present(self, after_action_s: float) -> bool:
        """Whether a page shows the run, a real client uses it, or somebody has acted within that time."""
        now_s = self._clock()
        return self.viewers > 0 or now_s - self._client_s < CLIENT_S or now_s - self._acted_s < after_action_s

    def count_viewers(self, viewers: int, hidden: int = 0, animating: int = 0) -> None:
        """Sets the number of pages, and of those among them that are in the background, or animate by themselves."""
        self.viewers, self._hidden_viewers, self._animating_viewers = viewers, hidden, animating

    def note_client(self) -> None:
        self._client_s = self._clock()

    def note_action(self) -> None:
        """Notes that somebody acts or controls the clock. Without a page that is a script, and so a real client."""
        self._acted_s = self._clock()
        if not self.viewers:
            self.note_client()

    @contextmanager
    def waiting_request(self) -> Iterator[None]:
        self.waiting_requests += 1
        try:
            yield
        finally:
            self.waiting_requests -= 1

    def leave(self) -> None:
        self.viewers = self._hidden_viewers = self._animating_viewers = self.waiting_requests = 0


class LiveRun(Simulation):
    """A simulation that viewers watch."""

    def __init__(
        self, seed: int, config: ClusterConfig, *, epoch_s: int, on_line: Callable[[bytes], object] | None = None,
        clock: RunClock | None = None, placements: RunPlacements | None = None,
    ) -> None:
        super().__init__(seed, config, epoch_s=epoch_s, on_line=on_line, placements=placements)
        _ = self.history  # keeps events from now on
        self.id = secrets.token_hex(6)
        self.clock = clock or RunClock()
        self.begun_ns = self.kernel.now_ns
        self.settings = RunSettings()
        self.clicks = Clicks(self)
        self.exercise = ExerciseRun(self, self._begin_attempt)
        self.frames = FrameTimes()
        self.pace = PaceController(self.kernel, self.store, self.projections, self.clock.look_s)
        self.pace.now_s = self.clock.now_s
        self.pace.is_acting = lambda: self.trials.is_busy
        self.timers = WallTimers(self.clock.now_s)
        self.audience = Audience(self.clock.now_s)
        self.batches = BatchSender(self, self.info, self.pace_view, self.clock.now_s)
        self.player: ScenePlayer | None = None
        self.is_poked = False  # the next frame should come at once
        self._left: tuple[object, ...] = ()
        self.kernel.inbox.refuse = self._refuse

    @cached_property
    def inventory(self) -> Inventory:
        return Inventory(self.kernel, self.projections.object_versions)

    @cached_property
    def sequences(self) -> Sequences:
        projections = self.projections
        return Sequences(self.kernel, self.history, projections.flows, projections.watch_requests, projections.outlines)

    def _begin_attempt(self) -> None:
        """Lets the run begin with the attempt: pages get nothing of the preparation."""
        self.begun_ns, self.pace.focus = self.kernel.now_ns, None
        self.projections.flows.by_number.clear()
        self.projections.stories.forget()
        self.store.begin()

    def _refuse(self, kind: str, payload: Any) -> None:
        if self.settings.is_time_up() and kind not in _AFTER_THE_END:
            raise ShortcutRefused(TIME_IS_UP)
        self.exercise.refuse(kind, payload)

    # -- controls

    def control(self, request: ControlRequest) -> None:
        """Controls the clock. Raises ValueError with a sentence for people."""
        pace = self.pace
        if request.action == "play":
            pace.play()
        elif request.action == "pause":
            pace.pause()
        elif request.action == "step":
            if request.step == "story":
                pace.play_step()
            else:
                pace.step(request.step or "message")
        elif request.action == "skip":
            pace.skip()
        elif request.action == "mode":
            if request.mode is None:
                raise ValueError("mode is missing: use cinematic, real-time or fastest")
            pace.mode = request.mode
            if request.every_message is not None:
                pace.every_message = request.every_message
            pace.rate = pace.factor = 1.0
        elif request.action == "factor":
            if request.factor is None:
                raise ValueError("factor is missing: use a number above 0")
            pace.factor = request.factor
        elif request.action == "focus":
            pace.focus = request.flow
        self.poke()

    def configure(self, settings: RunSettings) -> None:
        self.settings = settings
        self.terminal.in_exam = bool(settings.ends_s)

    def poke(self) -> None:
        self.is_poked = True
        self.frames.wake()

    def take_poke(self) -> bool:
        was_poked, self.is_poked = self.is_poked, False
        return was_poked

    @property
    def is_needed(self) -> bool:
        """Whether time passes here. It stands in a branch that no page shows and no client uses."""
        settings, attempt = self.settings, self.exercise.attempt
        if settings.is_frozen or settings.is_time_up(RUNS_ON_S):
            return False
        after_action_s = SETTLE_S if attempt is not None and attempt.is_open else ANSWER_S
        return self.runs_ahead or settings.plays_unwatched or self.audience.is_present(after_action_s)

    @property
    def runs_ahead(self) -> bool:
        """Whether a scene wants time to pass as fast as possible."""
        return self.player is not None and self.player.runs_ahead

    @property
    def is_playing(self) -> bool:
        """Whether its clock runs: neither the page nor a vote has paused it."""
        return self.pace.running and not self.settings.is_frozen

    async def is_running_within(self, limit_s: float | None) -> bool:
        """Waits while the clock is paused; False if that takes too long. The page shows how many clients wait."""
        late_s = self.timers.clock() + (inf if limit_s is None else limit_s)
        if not self.is_playing:
            self.poke()
        with self.audience.waiting_request():
            while not self.is_playing and self.timers.clock() < late_s:
                await self.timers.sleep(CHECK_S)
        return self.is_playing

    def etcd_members(self) -> list[tuple[str, bool]]:
        """The hosts of etcd's members in their order, and whether each accepts clients."""
        hosts = [host for host in self.kernel.hosts.values() if ETCD in host.processes]
        return [(host.name, _listens(host.processes[ETCD])) for host in hosts]

    # -- running

    def play(self, wall_s: float) -> None:
        """Advances the run by some real time, and sends the viewers what has happened."""
        pace, player = self.pace, self.player
        pace.watched = (player is not None and player.state == "playing") or self.audience.is_watching
        pace.pages_animate = self.audience.animates
        pace.pages_tell = player is None and self.exercise.attempt is None
        is_calm = self.frames.is_calm
        budget_s, polled_at = CALM_BUDGET_S if is_calm else BUDGET_S, None
        self.store.group_ns = round(FRAME_S * SECOND) if is_calm else WHOLE_BATCH_NS  # as many are drawn as otherwise
        for segment in pace.advance(wall_s, budget_s) if player is None else player.advance(pace, wall_s, budget_s):
            self.batches.send(segment)
            polled_at = self.kernel.trace.count
        self.batches.send_rest(polls=polled_at != self.kernel.trace.count)

    def tick(self, wall_s: float) -> None:
        """Holds the run's clock, moves it forward by one frame, and plays that frame."""
        self.clock.advance(wall_s)
        self.play(wall_s)

    def replay(
        self, inputs: Iterable[Input], until_ns: int, until_steps: int | None = None, *, sending: bool = True
    ) -> Generator[int]:
        """Repeats an earlier run of the same seed and configuration up to an instant, and pauses there. Yields the
        virtual time reached, so that the caller can do other work in between. `sending`: with batches at the pace for
        viewers, which is slower; not needed if the earlier run's recording is known."""
        def advance(time_ns: int, steps: int | None) -> Iterator[int]:
            for segment in self.pace.replay(time_ns, steps, paced=sending):
                if sending:
                    self.batches.send(segment)
                yield self.kernel.now_ns

        self.pace.play()
        yield from self.kernel.inbox.replay_with(advance, inputs, until_ns, until_steps)
        self.pace.paused = True
        self.pace.focus = None
        self.store.drain()
        self.batches.begin_chapter()

    def leave_clients(self) -> None:
        """Disconnects all viewers and clients, and continues as another run."""
        # Coroutines that wait for answers would do more if they ended, so they are kept.
        self._left += (self.timers, self.pace.patience, self.player)
        self.id = secrets.token_hex(6)
        self.clock.release()
        self.frames.stop()
        self.timers = WallTimers(self.clock.now_s)
        self.pace.patience = Patience(self.clock.look_s)
        self.pace.after_slice = lambda: False
        self.pace.pause()
        self.pace.focus = self.player = None
        self.audience.leave()
        self.settings = self.settings._replace(ends_s=0.0)
        self.batches.listeners.clear()
        self.actions.forget_clients()
        self.client_streams.forget_clients()
        self.etcd_calls.forget_clients()
        self.terminal.forget_observers()
        self.store.touch(self.kernel.now_ns, "scene", lambda: None)
        self.kernel.inbox.on_input = lambda item: None

    def snapshot(self) -> RecordSnapshot:
        return self.batches.snapshot()

    def pace_view(self) -> Pace:
        return self.pace.view(self.audience.waiting_requests, 1e3 * self.frames.frame_s, self.frames.most_rate)

    def info(self) -> RunInfo:
        now_ns, recorder = self.kernel.now_ns, self.batches.recorder
        return RunInfo(
            id=self.id, seed=self.seed, epoch_s=self.kernel.epoch_s, cluster=self.config.name,
            kubernetes=self.config.kubernetes_version, version=orrery.__version__,
            digest=self.kernel.trace.digest()[:12], branch=self.settings.branch, process=self.batches.first_seq,
            horizon_ns=recorder.horizon_ns(now_ns) if recorder is not None else now_ns,
        )


def boot(document: RunDocument, on_line: Callable[[bytes], object] | None = None) -> LiveRun:
    """The document's cluster before its first input. Raises BootFailure."""
    return LiveRun(
        document.seed, document.cluster(), epoch_s=document.epoch_s, on_line=on_line, placements=document.to_restore()
    )


def _listens(process: Process) -> bool:
    listener = process.host.listeners.get(CLIENT_PORT)
    return process.alive and listener is not None and listener.process is process
