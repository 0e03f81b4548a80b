"""Finds the inputs that crash a run, by replaying it with and without them (`orrery.runner.process.input_trial`).

A kill from outside is not repeated by such a trial, so it costs no input.
"""

from collections.abc import Awaitable, Callable, Sequence
from typing import NamedTuple

from orrery.kernel import SECOND
from orrery.runner.storage.run_folder import NEAR_END_NS

SUSPECT_NS = 600 * SECOND  # older inputs are not blamed: removing any input changes all later timing


class Crash(NamedTuple):
    """How a trial has crashed, in the virtual second after `reached_ns`. `is_error`: by an exception, not by the end of
    its process."""

    reached_ns: int
    is_error: bool


Trial = Callable[[int, int], Awaitable[Crash | None]]
"""Replays a number of the run's first inputs and plays on until an instant."""


async def inputs_to_keep(times_ns: Sequence[int], fixed: int, until_ns: int, trial: Trial) -> int | None:
    """Returns how many inputs can stay without a crash, or None if the inputs are not the cause. `times_ns` has the
    time of each input, and the first `fixed` ones always stay. Inputs of one instant, such as those that were queued
    during a pause, stay or go together."""
    if len(times_ns) <= fixed:
        return None
    crash = await trial(len(times_ns), until_ns + NEAR_END_NS)
    if crash is None or not (crash.is_error or crash == await trial(len(times_ns), until_ns + NEAR_END_NS)):
        return None
    counts = [
        count for count in range(fixed, len(times_ns))
        if 0 <= crash.reached_ns - times_ns[count] <= SUSPECT_NS
        and (count == fixed or times_ns[count - 1] != times_ns[count])
    ]
    # A binary search. It tries the latest instant first, because that is the usual cause.
    safe, fatal, tried = -1, len(counts), len(counts) - 1
    while safe + 1 < fatal:
        if await trial(counts[tried], crash.reached_ns + NEAR_END_NS) is None:
            safe = tried
        else:
            fatal = tried
        tried = (safe + fatal) // 2
    return counts[safe] if safe >= 0 else None
