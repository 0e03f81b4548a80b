"""What the shell's own commands can use besides their `Invocation`: the session, and what all sessions share."""

from __future__ import annotations

from collections.abc import Awaitable, Callable
from dataclasses import dataclass, field
from typing import Literal

from orrery.cluster import ClusterConfig
from orrery.kernel import Host, Kernel, LocalizedText, Process, in_korean
from orrery.node.traffic.network import PodNetwork
from orrery.records.locks import OPEN, Lock
from orrery.terminal.command import Invocation
from orrery.terminal.files import SessionFiles
from orrery.terminal.journal import HostJournals

Language = Literal["ko", "en"]

SHELL = "shell"  # the process that runs typed commands on a host


class InputError(Exception):
    """A file that cannot be read. The message is that of the real tool."""


@dataclass(slots=True)
class TerminalServices:
    """What all sessions of a run share."""

    kernel: Kernel
    config: ClusterConfig
    pods: PodNetwork
    journal: HostJournals
    shell_on: Callable[[str], Process]  # the process in which commands run on a host; raises OSError
    upgraded: dict[str, str] = field(default_factory=dict)  # by node: the version of its last `kubeadm upgrade`
    closed: Callable[[], Lock] = lambda: OPEN  # by an exercise


@dataclass(slots=True)
class ShellState:
    """The state of a session that commands can read. `variables`: the exported ones."""

    services: TerminalServices
    files: SessionFiles
    variables: dict[str, str]
    history: list[str]
    language: Language = "en"
    columns: int = 120
    commands: dict[str, Tool] = field(default_factory=dict)

    @property
    def host(self) -> Host:
        return self.files.host

    def translated(self, text: LocalizedText) -> str:
        """The text in the page's language."""
        return in_korean(text) if self.language == "ko" else text


@dataclass(frozen=True, slots=True)
class Tool:
    """A command. `complete` completes a word, given the words between it and the command's name; `ask` does it with a
    request to the cluster. Without both, files are completed."""

    lock: Lock  # OPEN if it tells no more than its real counterpart; only those commands are allowed in an exam
    run: Callable[[ShellState, Invocation], Awaitable[int]] | None  # None: the shell has it
    complete: Callable[[ShellState, list[str], str], list[str]] | None = None
    ask: Callable[[ShellState, Invocation, list[str]], Awaitable[list[str]]] | None = None
    on_client: bool = False  # always runs on the client, which has the credentials
    reads_terminal: bool = False  # without a pipe, it reads the keyboard
