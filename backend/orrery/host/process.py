"""A run's process: ``python -m orrery.host.process ADDRESS KEY PARENT``.

It connects to the Unix socket ADDRESS, says KEY, and gets a call "open" with the folder of a run (`run_folder`). It
replays the run up to the instant that it had reached, and then plays it. It ends when the connection does.
After the calls "boot" and "prepare" it waits with an exercise instead, and its copies are opened.

It has one thread. In each round of its loop it takes messages, advances the run, writes the journal, and only then
sends what it has to say: so nothing that anybody has seen can be lost.
"""

import gc
import logging
import os
import signal
import sys
import warnings
from collections.abc import Callable, Generator, Iterator
from contextlib import suppress
from functools import cache
from itertools import islice
from pathlib import Path
from time import monotonic, sleep, time_ns
from typing import Any

from orrery.cluster import BootFailure
from orrery.exercises.exercise_run import BEGIN, COPY
from orrery.exercises.forks import CopyLost, Resumed, has_fork, in_fork, resume_in_fork
from orrery.exercises.performing import ActionFailed
from orrery.exercises.progress import AttemptProgress, progress_of
from orrery.exercises.side_work import due_work, has_due_work, take_result
from orrery.host.attempts import booted, carry_over, prepare
from orrery.host.calls import CallServer, OpenCall
from orrery.host.checkpoints import Checkpoints
from orrery.host.collector import collect_rarely
from orrery.host.live_run import LiveRun, SentBatch, boot
from orrery.host.operations import answer_general, operations_of
from orrery.host.pipe import ProcessPipe, RunPipe
from orrery.host.protocol import Kind, Messages, pack
from orrery.host.recording_files import Recorder
from orrery.host.run_folder import SAME_STEP_NS, Journal, Position, RunFolder
from orrery.host.section_recorder import record_section
from orrery.host.side_fork import SideFork
from orrery.host.step_limit import begin_step, end_on_limit
from orrery.kernel.localized import error_message
from orrery.lessons.outline import Section
from orrery.run.documents import RunDocument
from orrery.scheduler.custom.loading import keep

FRAME_S = 1 / 40  # between two steps while the clock runs
IDLE_S = 0.25  # and while it is paused
CALM_S = 1 / 6  # and in a student's branch while time passes in real time and nobody asks for anything
CALM_AFTER_S = 1.0  # since the last request
LONGEST_S = 0.1  # real time that a step covers at most, so that a laptop that slept does not jump ahead
WAIT_S = 0.05  # between two attempts to connect
JOB_S = 0.02  # computing time between two looks at the connection during other long work
BACKGROUND_NICENESS = 10
REPLAY_S = 0.1  # computing time between two looks at the connection while an earlier run is replayed

log = logging.getLogger("orrery.run")


class RunProcess:
    """Plays one run and answers the program at the other end of the pipe. `begin_step` is called before each step.
    `forks`: it has an operating system's process to itself. `new_run` boots the cluster of a run that is opened."""

    def __init__(
        self, begin_step: Callable[[], object] = lambda: None, *, forks: bool = True,
        new_run: Callable[[RunDocument], LiveRun] = boot,
    ) -> None:
        self._begin_step, self._new_run = begin_step, new_run
        self._forks = forks and _can_fork()
        self._pipe: RunPipe
        self._server: CallServer
        self._left: list[CallServer] = []
        self._opening: OpenCall | None = None
        self._replaying: Generator[int, None, None] | None = None
        self._job: Iterator[object] | None = None  # long work for a call; the run does not play meanwhile
        self._run: LiveRun | None = None
        self._prepared: LiveRun | None = None  # for an exercise
        self._progress: AttemptProgress | None = None  # that the program knows
        self._side_fork: SideFork | None = None
        self._waits_for_turn = False  # at side work
        self._journal: Journal | None = None
        self._folder: RunFolder
        self._document: RunDocument
        self._begun_ns = 0
        self._last_s = self._asked_s = 0.0
        self._from_steps = 0  # where the replay has begun
        self._is_recorded = False
        self._position = Position(0, 0)
        self._is_near_end = False  # of the replay
        self._problem = ""  # that the program knows
        self._state: Any = None
        self._checkpoints = Checkpoints(self._release) if self._forks else None

    @property
    def is_prepared(self) -> bool:
        """Whether it waits with an exercise."""
        return self._prepared is not None and self._run is None

    def connect(self, pipe: RunPipe) -> None:
        """Answers at this connection. A process that was copied from a checkpoint leaves the clients of the earlier
        run."""
        if self._run is not None:
            if self._replaying is not None:
                self._replaying.close()
                self._replaying = None
            self._job = None
            self._run.leave_clients()
            self._left.append(self._server)
        self._pipe = pipe
        self._messages = Messages()
        self._state, self._problem, self._progress, self._waits_for_turn = None, "", None, False
        self._server = CallServer({
            "open": self._open, "http": answer_general, "resume": _fork, "ping": OpenCall.end, "boot": self._boot,
            "prepare": self._prepare, "record": lambda call: self._begin_job(_record(call)),
        }, pipe.send)

    def _release(self) -> None:
        """Closes what belongs to the process that this one was copied from."""
        self._pipe.close()
        if self._checkpoints is not None:
            self._checkpoints.end()
        if self._side_fork is not None:
            self._side_fork.close()
            self._side_fork = None
        if self._run is not None:
            self._run.release_recording()
        if self._journal is not None:
            self._journal.release()
            self._journal = None

    def serve(self, pipe: ProcessPipe) -> None:
        """Runs the simulation and answers the server until the connection closes."""
        while not pipe.is_closed:
            self.take_turn(pipe.receive(self.wait_s()))
        self.end()

    def take_turn(self, received: bytes) -> None:
        """Answers what has arrived, and advances the run. The next turn is due in `wait_s`."""
        self._begin_step()
        for message in self._messages.feed(received):
            self._server.take(message)
            self._asked_s = monotonic()
        if self._pipe.is_closed:  # another process may open the run now
            return
        if self._replaying is not None:
            self._replay()
        elif self._job is not None:
            self._work(self._job)
        elif self._run is not None and self._journal is not None:
            self._step(self._run, self._journal)
        self._pipe.flush()

    def end(self) -> None:
        if self._journal is not None:
            self._journal.close()
        if self._run is not None:
            self._run.release_recording()

    def _begin_job(self, job: Iterator[object]) -> None:
        self._job = job

    def _work(self, job: Iterator[object]) -> None:
        deadline_s = monotonic() + JOB_S
        if not any(monotonic() >= deadline_s for _ in job):
            self._job = None

    # -- preparing an exercise

    def _boot(self, call: OpenCall) -> None:
        try:
            self._prepared = booted(call.arguments["document"])
        except BootFailure as error:
            call.fail(str(error))
        call.end()

    def _prepare(self, call: OpenCall) -> None:
        assert self._prepared is not None
        try:
            call.end(prepare(self._prepared, call.arguments, self._begin_step))
        except ActionFailed as error:
            call.fail(f"{error.place}: {error}".removeprefix(": "))
        if self._forks:
            gc.freeze()  # a collection would copy all memory that its copies share

    # -- opening

    def _open(self, call: OpenCall) -> None:
        """Opens a run's folder, and ends when the run has reached its last instant."""
        arguments = call.arguments
        for name, source in arguments["plugins"]:
            keep(name, source)
        self._opening = call
        self._folder = RunFolder(Path(arguments["folder"]))
        self._document = document = self._folder.outline()
        self._is_recorded = known = self._folder.has_recording()
        unshown = 0 if known else self._folder.place_of_last(BEGIN, COPY)
        run = self._run or self._prepared
        if run is None:
            run = self._new_run(document)
            if not known and not unshown:
                run.record(Recorder(self._folder.recording), marks_steps=False)
        run.id, run.branch, run.name = self._folder.id, arguments["branch"], arguments["name"]
        self._position = position = self._folder.position() or Position(0, 0, paused=False)
        mode: Any = position.mode or arguments["pace"]
        run.pace.mode, run.pace.factor = mode, position.factor
        self._run, self._begun_ns, self._from_steps = run, run.begun_ns, run.kernel.steps
        run.checkpoint_bytes = arguments["checkpoint_bytes"]
        if document.until_ns:
            self._replaying = self._repeat(run, unshown)
        else:
            self._begin(run)

    def _repeat(self, run: LiveRun, unshown: int) -> Generator[int, None, None]:
        """`unshown`: the inputs before the recording, which begins with an attempt, or with its copy."""
        document, taken = self._document, len(run.kernel.inbox.inputs)
        left = self._folder.inputs(taken)
        if before := list(islice(left, max(0, unshown - taken))):
            yield from run.replay(before, before[-1].time_ns, before[-1].steps, sending=False)
        if unshown:
            run.record(Recorder(self._folder.recording))
        yield from run.replay(left, document.until_ns, document.until_steps or None, sending=not self._is_recorded)

    def _replay(self) -> None:
        """Repeats a part of the earlier run."""
        assert self._replaying is not None and self._run is not None and self._opening is not None
        deadline_s = monotonic() + REPLAY_S
        try:
            for reached_ns in self._replaying:
                if not self._is_near_end and reached_ns >= self._document.until_ns - SAME_STEP_NS:
                    self._is_near_end = True
                    self._server.tell("near-end", None)  # the next step may end this process
                    self._pipe.flush()
                if monotonic() >= deadline_s:
                    self._server.tell("progress", self._replayed(self._run))
                    self._take_checkpoint(self._run, present_ns=self._document.until_ns)
                    return
        except Exception as error:
            if (self._folder.path / "run.json").exists():  # otherwise it was closed and deleted meanwhile
                log.error("The run could not be replayed.", exc_info=error)
            self._opening.fail(str(error_message(error)))
            self._pipe.flush()
            sys.exit(1)
        self._replaying = None
        self._begin(self._run)

    def _replayed(self, run: LiveRun) -> float:
        """The share of the replay that is done. Steps say more about the work than time does, if they are known."""
        document = self._document
        by_time = (run.kernel.now_ns - self._begun_ns) / max(1, document.until_ns - self._begun_ns)
        if document.until_steps <= run.kernel.steps:
            return by_time
        return (run.kernel.steps - self._from_steps) / (document.until_steps - self._from_steps)

    def _begin(self, run: LiveRun) -> None:
        """The run has reached its last instant, and people can act in it."""
        assert self._opening is not None
        if self._is_recorded:
            run.seq = run.process = time_ns() // 1_000_000  # after all numbers of an earlier process of this run
            run.record(Recorder(self._folder.recording, until_ns=run.kernel.now_ns))
        self._folder.end_first_recording()
        run.pace.paused = self._position.paused
        self._journal = Journal(self._folder)
        run.kernel.inbox.on_input = self._journal.add
        run.listeners.append(self._tell_batch)
        self._server.operations.update(operations_of(run))
        self._server.operations |= {
            "resume": self._resume, "side-work": lambda call: self._do_side_work(run, call),
            "continue": lambda call: self._begin_job(_continue(run, call)),
        }
        self._take_checkpoint(run, at_once=not self._document.until_ns)  # a new run can be replayed from its beginning
        carry_over(run, self._opening.arguments.get("help", ""))
        run.ends_s = self._opening.arguments.get("ends_s", 0.0)
        self._journal.flush()
        self._tell_attempt(run)
        self._last_s = monotonic()
        self._opening.end({
            "id": run.id, "now_ns": run.kernel.now_ns, "begun_ns": run.begun_ns,
            "digest": run.kernel.trace.digest(), "saved_digest": self._document.digest,
        })

    # -- playing

    def wait_s(self) -> float:
        """How long to wait for messages."""
        run = self._run
        if run is None or self._job is not None:
            return 3600.0 if self._job is None else 0.0
        if self._replaying is not None or run.poked or (run.player is not None and run.player.runs_ahead):
            return 0.0
        frame_s = self._frame_s(run) if run.pace.running and self._is_awake(run) else IDLE_S
        next_s = run.timers.next_s()
        left_s = frame_s - (monotonic() - self._last_s)
        return max(0.0, left_s if next_s is None else min(left_s, next_s))

    def _frame_s(self, run: LiveRun) -> float:
        pace = run.pace
        is_calm = not pace.paused and pace.mode != "fastest" and pace.rate == pace.factor <= 1 and run.player is None
        return CALM_S if run.saves_cpu and is_calm and monotonic() - self._asked_s > CALM_AFTER_S else FRAME_S

    def _is_awake(self, run: LiveRun) -> bool:
        return run.is_needed and not self._pipe.is_busy

    def _step(self, run: LiveRun, journal: Journal) -> None:
        run.timers.run_due()
        if self._side_fork is not None and self._side_fork.is_over():
            self._side_fork = None
        now_s = monotonic()
        if run.poked or now_s - self._last_s >= FRAME_S or (run.player is not None and run.player.runs_ahead):
            run.poked = False
            if self._is_awake(run):
                passed_s = min(now_s - self._last_s, LONGEST_S + CALM_S * run.saves_cpu)
                run.store.guard.call_always("a frame", run.play, passed_s, otherwise=None)
            self._last_s = now_s
            digest = run.kernel.trace.digest()
            self._tell_state(run, digest)
            self._tell_attempt(run)
            journal.reach(Position(
                run.kernel.now_ns, run.kernel.steps, run.pace.mode, run.pace.paused, run.pace.factor, digest
            ))
        journal.flush()
        self._tell_problem(journal.problem or run.recording_problem)
        self._take_checkpoint(run)

    def _take_checkpoint(self, run: LiveRun, *, at_once: bool = False, present_ns: int = 0) -> None:
        """`present_ns`: where a replay will end."""
        if self._checkpoints is None:
            return
        now_ns = run.kernel.now_ns
        self._checkpoints.limit(run.checkpoint_bytes, max(now_ns, present_ns))
        if at_once or self._checkpoints.is_due(now_ns):
            run.memory.free()  # before it is copied
            self._checkpoints.take(now_ns)

    def _resume(self, call: OpenCall) -> None:
        """Lets a copy of an earlier instant connect with a key; ends with False if there is none."""
        arguments = call.arguments
        call.end(self._checkpoints is not None and self._checkpoints.resume(arguments["t_ns"], arguments["key"]))

    def _do_side_work(self, run: LiveRun, call: OpenCall) -> None:
        """It is this run's turn."""
        self._waits_for_turn = False
        work = due_work(run)
        if work is not None and self._forks:
            self._side_fork = SideFork(run, work, call, self._release)
            return
        if work is not None:
            take_result(run, work(run))
        call.end()

    def _tell_attempt(self, run: LiveRun) -> None:
        if run.attempt is None:
            return
        if (progress := progress_of(run.attempt)) != self._progress:
            self._progress = progress
            self._server.tell("attempt", progress.model_dump_json())
        if self._side_fork is None and not self._waits_for_turn and has_due_work(run):
            self._waits_for_turn = True
            self._server.tell("side-work", None)

    def _tell_problem(self, problem: str) -> None:
        """Tells once why the run's files cannot be written, and when they can be again."""
        if problem != self._problem:
            self._problem = problem
            self._server.tell("problem", problem)

    def _tell_batch(self, batch: SentBatch) -> None:
        self._server.tell("batch", batch)

    def _tell_state(self, run: LiveRun, digest: str) -> None:
        """Tells what the program needs to know all the time: the run's time, and etcd's members."""
        state = {
            "now_ns": run.kernel.now_ns, "digest": digest[:12], "etcd": run.etcd_members(), "running": run.pace.running,
        }
        if state != self._state:
            self._state = state
            self._server.tell("state", state)


def _record(call: OpenCall) -> Iterator[None]:
    """Records a section; the call's items are its files."""
    if call.arguments["in_background"] and hasattr(os, "nice"):
        os.nice(BACKGROUND_NICENESS)
    for file in record_section(Section.model_validate_json(call.arguments["section"]), call.arguments["seed"]):
        if file is not None:
            call.put(list(file))
        yield
    call.end()


def _continue(run: LiveRun, call: OpenCall) -> Iterator[object]:
    """Replays the rest of a run's document; ends with False if the run has gone on by itself."""
    rest = RunDocument.model_validate_json(call.arguments["run"])
    is_untouched = run.kernel.now_ns == call.arguments["from_ns"] and not run.pace.running
    if is_untouched and run.kernel.now_ns < rest.until_ns:
        yield from run.replay(rest.taken(), rest.until_ns, rest.until_steps or None)
    call.end(is_untouched)


def _fork(call: OpenCall) -> None:
    """Lets a copy of this process connect with a key; ends with False if this system cannot do that."""
    if _can_fork():
        resume_in_fork(call.arguments["key"])
    call.end(_can_fork())


@cache
def _can_fork() -> bool:
    """Whether a forked process can compute: some systems have no forks, or end such a process."""
    if not has_fork():
        return False
    signal.signal(signal.SIGCHLD, signal.SIG_IGN)  # processes that end leave nothing behind
    try:
        return bool(in_fork(lambda: pack(Kind.NEWS, 0, "test").hex()))
    except CopyLost:
        return False


def _connected(address: str, parent: int) -> ProcessPipe:
    """Waits until the server accepts connections. Ends this process if its parent has ended."""
    while True:
        try:
            return ProcessPipe(address)
        except OSError:
            folder = os.path.dirname(address)
            if os.getppid() != parent or not os.path.isdir(folder):
                with suppress(OSError):
                    os.rmdir(folder)
                os._exit(0)
            sleep(WAIT_S)


def _remove_left(address: str) -> None:
    """Removes the socket of a server that was killed, with its folder."""
    try:
        ProcessPipe(address).close()
    except ConnectionRefusedError:
        with suppress(OSError):  # another process does the same
            os.unlink(address)
            os.rmdir(os.path.dirname(address))
    except OSError:
        pass  # the server has removed it


def main(address: str, key: str, parent: int) -> None:
    """`parent`: the process that has started this one."""
    # The program at the other end gets the same signal and decides what happens.
    signal.signal(signal.SIGINT, signal.SIG_IGN)
    logging.basicConfig(format="%(levelname)s: %(message)s")
    warnings.filterwarnings("ignore", "coroutine .* was never awaited", RuntimeWarning)
    end_on_limit()
    collect_rarely()
    gc.freeze()
    process = RunProcess(begin_step)
    while True:
        pipe = _connected(address, parent)
        pipe.send(pack(Kind.NEWS, 0, "hello", {"key": key, "process": os.getpid()}))
        pipe.flush()
        process.connect(pipe)
        try:
            process.serve(pipe)
            _remove_left(address)
            os._exit(0)  # at once, because freeing a whole cluster takes seconds
        except Resumed as resumed:
            pipe.close()
            gc.freeze()  # a collection would copy all memory that it shares with the original
            key, parent = resumed.args[0], os.getppid()


if __name__ == "__main__":
    main(sys.argv[1], sys.argv[2], int(sys.argv[3]))
