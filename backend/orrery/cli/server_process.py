"""Runs the event loop of `orrery serve`, and ends its process quickly."""

import asyncio
import contextlib
import os
import sys
import threading
from collections.abc import Coroutine

import click

from orrery.cli.start_message import log_actions
from orrery.system.background_output import output_in_background
from orrery.system.sockets import new_event_loop

MAX_EXIT_S = 1.5  # from the signal to the end


def run_server(serving: Coroutine[object, object, None], *, logs_actions: bool) -> None:
    """Serves until a signal ends it. Raises ClickException if the server has to stop."""
    try:
        with asyncio.Runner(loop_factory=new_event_loop) as runner:
            runner.run(_until_ended(serving, logs_actions))
    except OSError as error:
        place = f"{error.filename}: " if error.filename else ""
        raise click.ClickException(f"the server has stopped: {place}{error.strerror or error}.") from None


async def _until_ended(serving: Coroutine[object, object, None], logs_actions: bool) -> None:
    with output_in_background():
        if logs_actions:
            log_actions()
        await serving
    exit_now()  # at once, because freeing a whole cluster takes seconds


def exit_soon() -> None:
    """Ends the process after MAX_EXIT_S, even if it is still busy."""
    timer = threading.Timer(MAX_EXIT_S, exit_now)
    timer.daemon = True
    timer.start()


def exit_now() -> None:
    with contextlib.suppress(OSError, ValueError):
        sys.stdout.flush()
        sys.stderr.flush()
    os._exit(0)
