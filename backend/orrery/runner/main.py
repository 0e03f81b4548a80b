"""A run's process, which `orrery.runner.start` starts.

It connects to the server (`orrery.system.connections`), says a key, and gets a call "open" with the folder of a run
(`run_folder`). It replays the run up to the instant that it had reached, and plays it until the connection closes.
After the calls "boot" and "prepare" it waits with an exercise instead, and its copies are opened. After
"boot-to-record" it waits with the default cluster, and its copies record sections. A waiting process that cannot fork
becomes the copy itself, and the server starts another one. After a crash, "try-inputs" helps to find its cause.

It has one thread. In each round of its loop it takes messages, advances the run, writes the journal, and only then
sends what it has to say: so nothing that anybody has seen can be lost.
"""

import gc
import logging
import os
import signal
import sys
import warnings
from collections.abc import Callable, Iterator
from contextlib import closing
from functools import cache
from pathlib import Path
from time import monotonic

from orrery.cluster import BootFailure, default_config
from orrery.run.documents import RunDocument
from orrery.run.trials.forks import CopyLost, Resumed, has_fork, in_fork, resume_in_fork
from orrery.runner.lessons.section_recorder import boot_to_record, record_section
from orrery.runner.operations import answer_general, operations_of
from orrery.runner.process.attempts import prepare
from orrery.runner.process.calls import CallServer, OpenCall
from orrery.runner.process.checkpoints import Checkpoints
from orrery.runner.process.collector import collect_rarely, return_memory
from orrery.runner.process.demo import begin_with_shop
from orrery.runner.process.input_trial import try_inputs
from orrery.runner.process.live_run import LiveRun, boot
from orrery.runner.process.opening import RunOpening
from orrery.runner.process.pipe import ProcessPipe, RunPipe
from orrery.runner.process.playing import PlayingRun
from orrery.runner.process.protocol import Kind, Messages, pack
from orrery.runner.process.side_fork import SideFork
from orrery.runner.process.side_replay import SideReplay
from orrery.runner.storage.journal import Journal
from orrery.runner.storage.placement_file import PlacementWriter
from orrery.runner.storage.run_folder import Position, RunFolder
from orrery.system.connections import LocalAddress, connect, remove_if_abandoned
from orrery.system.limits import step_timer
from orrery.system.processes import lower_priority
from orrery.teaching.exercises.performing import ActionFailed
from orrery.teaching.exercises.side_work import DueWork
from orrery.teaching.lessons.outline import Section

IDLE_S = 3600.0  # how long a process without an open run waits for messages
# The CPU time after which a step counts as hung, for example in a scheduler plugin's endless loop. The process then
# exits, and the server replays the run. The longest steps take seconds, but on a busy machine a minute of wall time.
MAX_STEP_S = 60.0
JOB_S = 0.02  # computing time between two looks at the connection during a job
BACKGROUND_NICENESS = 10


class RunProcess:
    """Has one run, and answers the program at the other end of the pipe. `begin_step` is called before each step.
    `is_alone`: it has an operating system's process to itself. `new_run` boots the cluster of an opened run."""

    def __init__(
        self, begin_step: Callable[[], object] = lambda: None, *, is_alone: bool = True,
        new_run: Callable[[RunDocument], LiveRun] = boot,
    ) -> None:
        self._begin_step, self._new_run, self._is_alone = begin_step, new_run, is_alone
        self._forks, self._checkpoints = is_alone and _can_fork(), Checkpoints(self._release)
        self._next_key = ""
        self._pipe: RunPipe
        self._server: CallServer
        self._left: list[CallServer] = []
        self._run: LiveRun | None = None
        self._to_record: LiveRun | None = None
        self._folder: RunFolder | None = None  # of the run that was opened
        self._job: Iterator[object] | None = None  # long work for a call; the run does not play meanwhile
        self._playing: PlayingRun | None = None

    @property
    def is_prepared(self) -> bool:
        """Whether it waits with an exercise."""
        return self._run is not None and self._folder is None

    def connect(self, pipe: RunPipe) -> None:
        """Answers at this connection. A copy of a checkpoint leaves the clients of the earlier run."""
        if self._run is not None and self._folder is not None:
            self._run.leave_clients()
            self._left.append(self._server)
        self._pipe, self._messages, self._job, self._playing = pipe, Messages(), None, None
        self._server = CallServer({
            "open": self._open, "http": answer_general, "resume": self._copy, "ping": OpenCall.end,
            "boot": self._boot, "prepare": self._prepare, "boot-to-record": self._boot_to_record,
            "record": lambda call: self._begin_job(_record(call, self._to_record)),
            "try-inputs": lambda call: self._begin_job(try_inputs(call, self._new_run, self._tell_reached)),
        }, pipe.send)

    def serve(self, pipe: ProcessPipe) -> None:
        """Answers until the connection closes. Raises Resumed if this process must connect again as a copy."""
        self._next_key = ""
        while not pipe.is_closed:
            self.take_turn(pipe.receive(self.wait_s()))
        if self._next_key:
            raise Resumed(self._next_key)
        self.end()

    def wait_s(self) -> float:
        if self._job is not None:
            return 0.0
        return IDLE_S if self._playing is None else self._playing.wait_s()

    def take_turn(self, received: bytes) -> None:
        """Answers what has arrived, and advances the job or the run. The next turn is due in `wait_s`. After an
        error there must be no further turn."""
        try:
            self._take_turn(received)
        except Exception:
            self.end()  # writes the journal, which comes before anything is sent
            if self._folder is not None and self._folder.is_deleted:  # the server does not wait for a closed run to end
                sys.exit(1)
            self._server.tell("error", None)
            self._pipe.flush()
            raise

    def _take_turn(self, received: bytes) -> None:
        self._begin_step()
        for message in self._messages.feed(received):
            self._server.take(message)
        if self._pipe.is_closed:  # another process may open the run now
            return
        if self._job is not None:
            deadline_s = monotonic() + JOB_S
            if not any(monotonic() >= deadline_s for _ in self._job):
                self._job = None
        elif self._playing is not None:
            self._playing.step()
            self._take_checkpoint(self._playing.run)
        self._pipe.flush()

    def end(self) -> None:
        if self._playing is not None:
            self._playing.close()
        if self._run is not None:
            self._run.batches.release()

    def _begin_job(self, job: Iterator[object]) -> None:
        self._job = job

    def _tell_reached(self, reached_ns: int) -> None:
        self._server.tell("reached", reached_ns)
        self._pipe.flush()  # the next step may end this process

    # -- preparing a section or an exercise

    def _boot_to_record(self, call: OpenCall) -> None:
        self._to_record = boot_to_record(call.arguments["seed"], default_config())
        call.end()

    def _boot(self, call: OpenCall) -> None:
        try:
            self._run = boot(RunDocument.model_validate_json(call.arguments["document"]))
        except BootFailure as error:
            call.fail(str(error))
        call.end()

    def _prepare(self, call: OpenCall) -> None:
        assert self._run is not None
        try:
            call.end(prepare(self._run, call.arguments, self._begin_step))
        except ActionFailed as error:
            call.fail(f"{error.place}: {error}".removeprefix(": "))
        if self._forks:
            gc.freeze()  # a collection would copy all memory that its copies share

    # -- opening

    def _open(self, call: OpenCall) -> None:
        self._folder = RunFolder(Path(call.arguments["folder"]))
        opening = RunOpening(call, self._folder, self._run, self._new_run)
        self._run = opening.run
        if opening.document.until_ns:
            self._begin_job(self._replay(opening))
        else:
            self._play(opening)

    def _replay(self, opening: RunOpening) -> Iterator[None]:
        with closing(opening.replay(self._server.tell, self._pipe.flush)) as slices:  # also in a copy of a checkpoint
            for _ in slices:
                self._take_checkpoint(opening.run, present_ns=opening.document.until_ns)
                yield
        self._play(opening)

    def _play(self, opening: RunOpening) -> None:
        opening.continue_run()
        run, journal, start = opening.run, Journal(opening.folder), self._start_side_work if self._is_alone else None
        placements = PlacementWriter(opening.folder.path, run.kernel)
        playing = self._playing = PlayingRun(run, journal, placements, self._pipe, self._server.tell)
        self._server.operations |= {
            **operations_of(run), "resume": self._resume, "side-work": lambda call: playing.do_side_work(call, start),
            "continue": lambda call: self._begin_job(_continue(playing, call)),
        }
        if not opening.document.until_ns:  # a recording without a position would count as damaged
            journal.reach(Position(run.kernel.now_ns, run.kernel.steps, paused=False))
        self._take_checkpoint(run, at_once=not opening.document.until_ns)  # a new run can be copied from its beginning
        if opening.call.arguments.get("demo") and not opening.document.until_ns:
            self._server.tell("shop", None)
            self._pipe.flush()
            begin_with_shop(run)
        result = opening.finish()
        journal.flush()
        playing.tell_state()  # the server opens etcd's ports by it
        playing.tell_attempt()
        opening.call.end(result)

    # -- copies

    def _copy(self, call: OpenCall) -> None:
        """Lets a copy of this waiting process connect with a key; ends with False if no copy is left."""
        if self._forks:
            resume_in_fork(call.arguments["key"])
            call.end(True)
        elif self._next_key:
            call.end(False)
        else:
            self._next_key = call.arguments["key"]
            call.end(True)
            self._server.tell("leaving", None)  # the server closes the connection, so that it misses no answer

    def _start_side_work(self, run: LiveRun, work: DueWork) -> SideFork | SideReplay:
        return SideFork(run, work, self._release) if self._forks else SideReplay(run, work)

    def _take_checkpoint(self, run: LiveRun, *, at_once: bool = False, present_ns: int = 0) -> None:
        """Takes one if it is due. `present_ns`: where a replay will end. Raises Resumed in a copy."""
        if not self._forks:
            return
        now_ns = run.kernel.now_ns
        self._checkpoints.count(now_ns, is_calm=run.frames.is_calm)
        self._checkpoints.limit(run.settings.checkpoint_bytes, max(now_ns, present_ns))
        if at_once or self._checkpoints.is_due(now_ns):
            return_memory()  # before it is copied
            self._checkpoints.take(now_ns)

    def _resume(self, call: OpenCall) -> None:
        """Lets a copy of an earlier instant connect with a key; ends with False if there is none."""
        call.end(self._checkpoints.resume(call.arguments["t_ns"], call.arguments["key"]))

    def _release(self) -> None:
        """Closes what belongs to the process that this one was copied from."""
        self._pipe.close()
        self._checkpoints.end()
        if self._run is not None:
            self._run.batches.release()
        if self._playing is not None:
            self._playing.release()


def _record(call: OpenCall, booted: LiveRun | None) -> Iterator[None]:
    """Records a section; the call's items are its files."""
    if call.arguments["in_background"]:
        lower_priority(BACKGROUND_NICENESS)
    section = Section.model_validate_json(call.arguments["section"])
    for file in record_section(section, call.arguments["seed"], booted):
        if file is not None:
            call.put(list(file))
        yield
    call.end()


def _continue(playing: PlayingRun, call: OpenCall) -> Iterator[object]:
    """Replays the rest of a run's document; ends with False if the run has gone on by itself."""
    run, rest = playing.run, RunDocument.model_validate_json(call.arguments["run"])
    is_untouched = run.kernel.now_ns == call.arguments["from_ns"] and not run.pace.running
    if is_untouched and run.kernel.now_ns < rest.until_ns:
        yield from run.replay(rest.taken(), rest.until_ns, rest.until_steps or None)
        playing.tell_state()
    call.end(is_untouched)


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


def main(address: LocalAddress, key: str) -> None:
    """Serves runs until the connection closes."""
    logging.basicConfig(format="%(levelname)s: %(message)s")
    warnings.filterwarnings("ignore", "coroutine .* was never awaited", RuntimeWarning)
    collect_rarely()
    gc.freeze()
    gc.enable()
    process = RunProcess(step_timer(MAX_STEP_S))
    while True:
        try:
            pipe = ProcessPipe(connect(address))
        except OSError:  # the server has exited
            break
        pipe.send(pack(Kind.NEWS, 0, "hello", {"key": key, "process": os.getpid()}))
        pipe.flush()
        process.connect(pipe)
        try:
            process.serve(pipe)
            break
        except Resumed as resumed:
            pipe.close()
            gc.freeze()  # a collection would copy all memory that it shares with the original
            key = resumed.args[0]
    remove_if_abandoned(address)
    os._exit(0)  # at once, because freeing a whole cluster takes seconds
