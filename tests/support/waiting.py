"""How tests wait. A slow machine only makes them take longer: the one time limit is there to end a test that hangs."""

import asyncio
import os
import time
from collections.abc import Awaitable, Callable, Iterator
from inspect import isawaitable
from typing import Any

HANG_S = int(os.environ.get("ORRERY_HANG_S", 300))
LOOK_S = 0.02
LONGEST_PAUSE_S = 0.4
KUBECTL_TIMEOUT = f"--timeout={HANG_S}s"

Description = str | Callable[[], str]


def until[T](
    reached: Callable[[], T], what: Description = "", between: Callable[[], object] | None = None,
    *, sleep: Callable[[float], object] = time.sleep,
) -> T:
    """The first result of `reached` that is true. `between` is called between two looks, instead of `sleep`."""
    end_s, pauses = time.monotonic() + HANG_S, _pauses()
    while not (found := reached()):
        _fail_after(end_s, what)
        if between is None:
            sleep(next(pauses))
        else:
            between()
    return found


async def until_async[T](reached: Callable[[], T | Awaitable[T]], what: Description = "") -> T:
    """Like `until`, for a coroutine. `reached` may be one too."""
    end_s = time.monotonic() + HANG_S
    while True:
        found: Any = reached()
        if found := (await found if isawaitable(found) else found):
            return found
        _fail_after(end_s, what)
        await asyncio.sleep(LOOK_S)


def let_pass(seconds: float) -> None:
    """Lets at least this much real time pass: for the clock of a real program, or to give something the chance to go
    wrong. The test must also pass if it takes much longer."""
    time.sleep(seconds)


async def skip_time(seconds: float) -> None:
    """Moves the clock of the running event loop forward, and runs the timers that are then due."""
    loop = asyncio.get_running_loop()
    earlier = loop.time
    loop.time = lambda: earlier() + seconds
    due = loop.create_future()
    loop.call_later(0, due.set_result, None)  # after all earlier timers
    await due


def _pauses() -> Iterator[float]:
    """Yields the pauses between looks. They grow, because looking takes CPU time from the work that is awaited."""
    pause_s = LOOK_S
    while True:
        yield pause_s
        pause_s = min(pause_s * 1.2, LONGEST_PAUSE_S)


def _fail_after(end_s: float, what: Description) -> None:
    if time.monotonic() > end_s:
        named = what() if callable(what) else what or "the condition in the calling line"
        raise AssertionError(f"not reached within {HANG_S} s: {named}")
