"""A run that is used through its HTTP API, as the page uses it, and the internal errors that occur in it."""

import gc
import json
import logging
import traceback
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any
from urllib.parse import urlencode

from orrery.chaos.outcome import BrokenInvariant
from orrery.cluster import ClusterConfig
from orrery.kernel import DEFAULT_EPOCH_S, SECOND
from orrery.runner.api import ROUTES
from orrery.runner.process.collector import collect_rarely, ignore_ended_clusters
from orrery.runner.process.live_run import LiveRun
from orrery.runner.refusals import JSON, HttpReply
from orrery.system.limits import OutOfTime, raising_limits
from orrery.terminal.terminal import MAX_LINE

Json = Any

MOST_CPU_S = 30  # for one request, or one virtual second
MOST_BYTES = 2 << 30
LONGEST_WAIT_S = 5
LONGEST_REFUSAL = 600
_PACKAGE = Path(__file__).parents[2]


class SimulatedPage:
    """Sends requests to a run and advances its clock. `broken` has each kind of error once."""

    def __init__(self, seed: int, config: ClusterConfig, begin_step: Callable[[], object]) -> None:
        self.run = LiveRun(seed, config, epoch_s=DEFAULT_EPOCH_S)
        self.broken: dict[str, BrokenInvariant] = {}
        self._begin_step = begin_step
        self.run.audience.count_viewers(1)

    def play(self, seconds: float) -> None:
        """Advances the run, and makes the records that a page would get."""
        run = self.run
        self._begin_step()
        for segment in run.pace.replay(run.kernel.now_ns + int(seconds * SECOND), None, paced=False):
            run.batches.send(segment)
            while run.kernel.faults.bugs:
                self.note_error("a simulated component", run.kernel.faults.bugs.pop(0)[1])
            self._begin_step()

    def get(self, path: str, **query: object) -> Json:
        """Returns the answer, or None if there is no such thing. Any other refusal is an error."""
        reply = self._send("GET", path, urlencode(query), b"")
        if reply is not None and reply.status not in (200, 404, 500):
            self.note("Answered", f"GET {path} is refused: {reply.body.decode()}")
        return json.loads(reply.body) if reply and reply.status == 200 and reply.kind == JSON else None

    def post(self, path: str, body: Json) -> Json:
        """Returns the answer, or None if the request is refused. A refusal must be short, and have its Korean."""
        reply = self._send("POST", path, "", json.dumps(body).encode())
        if reply is None:
            return None
        answer = json.loads(reply.body)
        if reply.status < 400:
            return answer
        error = answer["error"]
        if reply.status < 500 and (not error["told"] or len(error["message"]) > LONGEST_REFUSAL):
            self.note("ClearRefusal", f"POST {path} is refused with: {error['message'][:100]}")
        return None

    def click(self, request: Json) -> int | None:
        """Runs an action of a menu. Returns its exit code, or None if it is refused or has to be stopped."""
        self.post("/action/preview", request)
        if (started := self.post("/action", request)) is None:
            return None
        path = f"/action/{started['number']}"
        self._wait(lambda: self.get(path)["status"] is not None)
        status: int | None = self.get(path)["status"]
        self.post(f"{path}/stop", None)
        return status

    def type(self, line: str) -> int | None:
        """Runs a line in the terminal. Returns its exit code, or None if it is too long or has to be stopped."""
        if len(line) > MAX_LINE:
            return None
        command = self.run.terminal.run_once(line)
        self._wait(lambda: command.status is not None)
        if (status := command.status) is None:
            self.run.terminal.interrupt(command.session)
        return status

    def note(self, invariant: str, text: str) -> None:
        self.broken.setdefault(text, BrokenInvariant(invariant, text))

    def note_error(self, where: str, error: BaseException) -> None:
        """Notes an exception with the last line of Orrery's code that it passed."""
        frames = traceback.extract_tb(error.__traceback__)
        own = [each for each in frames if _PACKAGE in Path(each.filename).parents and each.name != "give_up"]
        place = f" at {Path(own[-1].filename).relative_to(_PACKAGE).as_posix()}:{own[-1].lineno}" if own else ""
        invariant = "NoHang" if isinstance(error, OutOfTime | MemoryError) else "NoCrash"
        text = f"{type(error).__name__} in {where}{place}"
        self.broken.setdefault(text, BrokenInvariant(invariant, f"{text}: {str(error)[:200]}"))

    def _send(self, method: str, path: str, query: str, body: bytes) -> HttpReply | None:
        """Returns None if the cluster does not answer soon, as when a fault has stopped it."""
        replies: list[HttpReply] = []
        self._begin_step()
        ROUTES.answer(self.run, method, path, query, body, replies.append)
        self._wait(lambda: bool(replies))
        return replies[0] if replies else None

    def _wait(self, is_over: Callable[[], bool]) -> None:
        end_ns = self.run.kernel.now_ns + LONGEST_WAIT_S * SECOND
        while not is_over() and self.run.kernel.now_ns < end_ns:
            self.play(0.05)


class _LoggedErrors(logging.Handler):
    """Notes the errors that a run survives and only logs: those of projections and routes."""

    def __init__(self, page: SimulatedPage) -> None:
        super().__init__(logging.ERROR)
        self._page = page

    def emit(self, record: logging.LogRecord) -> None:
        if record.exc_info and record.exc_info[1]:
            self._page.note_error("the display" if record.name == "orrery.display" else "a route", record.exc_info[1])


@contextmanager
def open_page(seed: int, config: ClusterConfig) -> Iterator[SimulatedPage]:
    """Yields the page of a new run. An error that would end the run's process ends the block, and is noted."""
    log = logging.getLogger("orrery")
    collect_rarely()
    ignore_ended_clusters()
    gc.collect()  # frees the cluster of the last seed
    with raising_limits(MOST_CPU_S, MOST_BYTES) as begin_step:
        page = SimulatedPage(seed, config, begin_step)
        log.addHandler(handler := _LoggedErrors(page))
        try:
            yield page
        except (Exception, OutOfTime) as error:
            page.note_error("the run's process", error)
        finally:
            log.removeHandler(handler)
