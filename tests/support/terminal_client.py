"""A user of a simulation's terminal: types lines, lets time pass, reads the output."""

from __future__ import annotations

from collections.abc import Iterator
from functools import lru_cache

from apart import booted

from orrery.cluster import default_config
from orrery.kernel import SECOND
from orrery.run.simulation import Simulation
from orrery.terminal import PromptKind
from orrery.userland.shell.editing import EditorMessage


class TerminalClient:
    def __init__(
        self, simulation: Simulation, *, host: str = "", language: str = "en", page: bool = False,
        downloads: bool = False,
    ) -> None:
        self.simulation = simulation
        self.language = language
        self.kind: PromptKind = "ready"
        self.prompt = ""
        self.printed = ""
        self.editor: list[EditorMessage] = []
        self.session = simulation.terminal.open(
            self, language=language, host=host, shares_home=page, editor=self.editor.append if page else None,
            downloads=downloads,
        )

    def on_output(self, text: str) -> None:
        self.printed += text

    def on_prompt(self, kind: PromptKind, text: str) -> None:
        self.kind, self.prompt = kind, text

    def run(self, line: str, *, columns: int = 120, limit_s: int = 30) -> str:
        """Types a line, waits for the next prompt, and returns the output."""
        self.printed = ""
        self.type(line, columns=columns)
        kernel = self.simulation.kernel
        end_ns = kernel.now_ns + limit_s * SECOND
        while self.kind == "busy" and kernel.now_ns < end_ns:
            kernel.run_for(SECOND // 10)
        assert self.kind != "busy", f"still running: {line}: {self.printed}"
        return self.printed

    def type(self, line: str, *, columns: int = 120) -> None:
        self.simulation.terminal.type(self.session, line, columns=columns, language=self.language)

    def stream(self, line: str, seconds: float = 0.1) -> None:
        """Types a line whose command keeps running."""
        self.printed = ""
        self.type(line)
        self.wait(seconds)
        assert self.kind == "busy", self.printed

    def wait(self, seconds: float) -> None:
        self.simulation.kernel.run_for(int(seconds * SECOND))

    def interrupt(self) -> str:
        self.simulation.terminal.interrupt(self.session)
        self.wait(0.001)
        return self.printed

    def complete(self, text: str) -> list[str]:
        found: list[str] = []
        self.simulation.terminal.complete(self.session, text, lambda answer: found.extend(answer.items))
        self.wait(0.1)
        return found


def default_run(seed: int = 7) -> Simulation:
    """A new run of the default cluster; see `booted`."""
    return booted(_boot, seed)


def _boot(seed: int) -> Simulation:
    return Simulation(seed, default_config())


def fresh(**arguments: str) -> TerminalClient:
    return TerminalClient(default_run(), **arguments)


@lru_cache(maxsize=1)
def _shared() -> Simulation:
    return Simulation(7, default_config())


def shared(**arguments: str) -> Iterator[TerminalClient]:
    """A terminal on a cluster that several tests share: only for commands that change nothing."""
    client = TerminalClient(_shared(), **arguments)
    yield client
    client.simulation.terminal.close(client.session)
