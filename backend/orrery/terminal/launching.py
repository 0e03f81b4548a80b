"""Starts a command of the terminal as a task of its simulated process."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass

from orrery.kernel import Cancelled, Process, RpcError, Task
from orrery.terminal.command import Invocation
from orrery.terminal.context import InputError, ShellState, Tool
from orrery.userland.options import UsageError
from orrery.userland.system.memory import OutOfMemory

INTERRUPTED, KILLED, NOT_FOUND, BUG = 130, 137, 127, 70


@dataclass(slots=True)
class RunningCommand:
    """A started command."""

    task: Task
    process: Process
    code: int = KILLED  # until it ends by itself
    is_exhausted: bool = False  # it has grown too much


def process_of(shell: ShellState, tool: Tool) -> Process:
    """The process that runs a command. Raises OSError if its host or the process is down."""
    services = shell.services
    return services.shell_on(services.config.client.name if tool.on_client else shell.host.name)


def launch(
    shell: ShellState, name: str, tool: Tool, invocation: Invocation, on_end: Callable[[], object]
) -> RunningCommand:
    """Starts a command; `on_end` is called when it has ended, for whatever reason."""
    errors = invocation.stderr

    async def work() -> None:
        try:
            command.code = await tool.run(shell, invocation)
        except Cancelled:
            command.code = INTERRUPTED
            raise
        except OutOfMemory:
            command.is_exhausted = True
        except UsageError as error:
            errors(f"{name}: {error}\n")
            command.code = 2
        except InputError as error:
            errors(f"{error}\n")
            command.code = 1
        except RpcError as error:
            errors(f"{name}: {error}\n")
            command.code = 1
        finally:
            on_end()

    def failed(task: Task, error: BaseException) -> None:
        command.code = BUG
        errors(f"{name}: unexpected error in the simulator: {type(error).__name__}: {error}\n")

    process = invocation.process
    command = RunningCommand(process.kernel.start_task(work(), name, process, failed), process)
    return command
