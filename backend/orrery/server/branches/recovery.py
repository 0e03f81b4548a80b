"""Decides how a run goes on after its process has ended by itself.

It is replayed from its journal. If the process has raised an error, or has ended twice in a row, `fatal_inputs` looks
for inputs that are the cause, and the run returns to before them. If processes keep ending without such a cause, the
run is paused and loses nothing; at last it is not started again. A process that ends earlier in the replay, such as one
that the system has ended for lack of memory, says nothing about the run's last steps.
"""

import asyncio
import logging
from contextlib import suppress
from time import monotonic

from orrery.kernel import localized
from orrery.run.release import release
from orrery.runner.storage.damage import clock_text, joined
from orrery.runner.storage.journal import save_unsaved
from orrery.runner.storage.run_folder import NEAR_END_NS, RunFolder
from orrery.server.branches.connection import RunCallFailed
from orrery.server.branches.fatal_inputs import Trial, inputs_to_keep
from orrery.teaching.exercises.exercise_run import BEGIN, COPY

log = logging.getLogger("orrery.server.branches")

TRIES = 5  # to replay a run, if its processes end before the step at which the first one has ended
PAUSE_AT, GIVE_UP_AT = 4, 10  # ends in a row at about the same instant
FORGET_S = 300.0  # a process that has lived longer begins a new row
REPLAYED = localized("the run's process exited unexpectedly; the run was replayed and has resumed")
REPLAYED_AFTER_HANG = localized(
    "the run's process stopped responding and was killed; the run was replayed and has resumed",
)


class Recovery:
    """Remembers where the process of one run has ended."""

    def __init__(self, folder: RunFolder) -> None:
        self._folder = folder
        self._ends = 0
        self._early_ends = 0
        self._now_ns = 0
        self._ended_s = 0.0
        self.has_error = False  # its last process has reported an error, so it was not killed from outside
        self.is_near_end = True  # its process plays the last steps of what is on the disk, or newer ones

    @property
    def has_left_out(self) -> bool:
        """Whether actions were removed, so that the run's past may differ from that of its branches."""
        return self._folder.left_out.exists()

    def note_near_end(self) -> None:
        self.is_near_end = True

    def note_error(self) -> None:
        self.has_error = True

    async def prepare(self, trial: Trial, *, has_hung: bool = False) -> str:
        """Prepares the run's files for another start; returns what to tell people. Raises RunCallFailed if it should
        not be started again, and OSError or ValueError if its files cannot be read."""
        self._folder.damage = ""
        await asyncio.to_thread(self._folder.repair)
        message = await asyncio.to_thread(self._count_end, REPLAYED_AFTER_HANG if has_hung else REPLAYED)
        if self.has_error or self._ends + self._early_ends > 1:
            message = await self.leave_out_fatal_inputs(trial) or message
        return joined(message, self._folder.damage)

    async def leave_out_fatal_inputs(self, trial: Trial) -> str:
        """Returns the run to before the inputs that crash it, and returns what to tell people; "" if there are no such
        inputs. A run that this release has never opened is left as it is, because its own release can still open it,
        and so is one whose actions are not all on the disk. Raises OSError or ValueError."""
        folder, self.has_error = self._folder, False
        document = await asyncio.to_thread(folder.outline)
        if document.version != release() or not await asyncio.to_thread(save_unsaved, folder):
            return ""
        times_ns = await asyncio.to_thread(folder.input_times_ns)
        prepared = await asyncio.to_thread(folder.place_of_last, BEGIN, COPY)  # an exercise's own inputs
        kept = await inputs_to_keep(times_ns, prepared, document.until_ns, trial)
        if kept is None:
            return ""
        await asyncio.to_thread(folder.leave_out_after, kept)
        self._ends = self._early_ends = 0
        message = localized(
            "an action crashed the run, so the run has returned to {time} and is paused. The actions from that moment "
            "on were removed; a copy is in the file '{file}' in the run's folder",
            time=clock_text(times_ns[kept]), file=folder.left_out.name,
        )
        log.warning("%s: %s.", folder.path, message)
        return message

    def _count_end(self, replayed: str) -> str:
        """Counts a process's end, and pauses the run or gives up after too many. Returns what to tell people."""
        if not self.is_near_end:
            self._early_ends += 1
            if self._early_ends >= TRIES:
                raise RunCallFailed(localized(
                    "the run's process crashed {count} times during replay; the run is still on disk, so try opening "
                    "it again later",
                    count=TRIES,
                ))
            return replayed
        self._early_ends = 0
        self.is_near_end = False
        now_ns = self._folder.outline().until_ns
        is_in_row = abs(now_ns - self._now_ns) < NEAR_END_NS and monotonic() - self._ended_s < FORGET_S
        self._ends = self._ends + 1 if is_in_row else 1
        self._now_ns, self._ended_s = now_ns, monotonic()
        if self._ends >= GIVE_UP_AT:
            raise RunCallFailed(localized(
                "the run's process always crashes at this point: create a branch from an earlier moment",
            ))
        position = self._folder.position()
        if position is not None and self._ends >= PAUSE_AT:
            with suppress(OSError):  # on a full disk it is tried again, as long as that is allowed
                self._folder.write_position(position._replace(paused=True))
                return localized(
                    "the run's process crashed several times around this point, so the run is paused with all its "
                    "actions intact. Press play to try again, or create a branch from an earlier moment",
                )
        return replayed
