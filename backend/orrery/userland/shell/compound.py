"""``if``, ``while``, ``until``, ``for`` and ``case``."""

from __future__ import annotations

from typing import TYPE_CHECKING

from orrery.userland.shell import grammar
from orrery.userland.shell.context import Io
from orrery.userland.shell.expansion import matches
from orrery.userland.shell.flow import Break

if TYPE_CHECKING:
    from orrery.userland.shell.interpreter import Shell


async def if_(shell: Shell, command: grammar.If, io: Io) -> None:
    for condition, body in command.branches:
        if await _holds(shell, condition, io):
            await shell.block(body, io)
            return
    shell.status = 0
    await shell.block(command.otherwise, io)


async def _holds(shell: Shell, condition: grammar.Block, io: Io) -> bool:
    strict, shell.stops_on_error = shell.stops_on_error, False
    try:
        await shell.block(condition, io)
    finally:
        shell.stops_on_error = strict
    return shell.status == 0


async def loop(shell: Shell, command: grammar.Loop, io: Io) -> None:
    status = 0
    while await _holds(shell, command.condition, io) is not command.until:
        if not await _round(shell, command.body, io):
            break
        status = shell.status
        await shell.tick()
    shell.status = status


async def _round(shell: Shell, body: grammar.Block, io: Io) -> bool:
    """Runs the body of a loop once; returns whether the loop continues."""
    try:
        await shell.block(body, io)
    except Break as stop:
        if stop.levels > 1:
            raise Break(stop.levels - 1, again=stop.again) from None
        return stop.again
    return True


async def for_(shell: Shell, command: grammar.For, io: Io) -> None:
    fields = shell.arguments if command.words is None else await shell.expansion(io).fields(command.words)
    shell.status = 0
    for value in fields:
        shell.variables[command.name] = value
        if not await _round(shell, command.body, io):
            break


async def case(shell: Shell, command: grammar.Case, io: Io) -> None:
    word = await shell.expansion(io).text(command.word)
    shell.status = 0
    for patterns, body in command.items:
        for pattern in patterns:
            if matches(word, await shell.expansion(io).text(pattern, pattern=True)):
                await shell.block(body, io)
                return
