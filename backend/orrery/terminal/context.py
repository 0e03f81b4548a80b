"""What the shell's own commands can use besides their `Invocation`: the session, and what all sessions share."""

from __future__ import annotations

from collections.abc import Awaitable, Callable
from dataclasses import dataclass, field
from typing import Literal

from orrery.cluster import ClusterConfig
from orrery.kernel import Host, Kernel, LocalizedText, Process, in_korean, localized
from orrery.node import PodNetwork
from orrery.terminal.command import Invocation
from orrery.terminal.files import SessionFiles
from orrery.terminal.journal import HostJournals
from orrery.userland.system.memory import MAX_HELD, OutOfMemory, size_of_words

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


@dataclass(slots=True)
class ShellState:
    """The state of a session that commands can read and change."""

    services: TerminalServices
    files: SessionFiles
    variables: dict[str, str]
    history: list[str]
    language: Language = "en"
    next_host: str | None = None  # where `ssh` and `exit` go after the line
    clear: Callable[[], object] = lambda: None
    commands: dict[str, Tool] = field(default_factory=dict)
    aliases: dict[str, str] = field(default_factory=dict)
    arrays: dict[str, list[str]] = field(default_factory=dict)

    @property
    def host(self) -> Host:
        return self.files.host

    def remember(self, names: dict[str, str], name: str, value: str) -> None:
        """Sets one of the `variables` or `aliases`. Raises OutOfMemory."""
        after = names | {name: value}
        if size_of_words(after) + size_of_words(after.values()) > MAX_HELD // 2:  # scripts need room too
            raise OutOfMemory
        names[name] = value

    def out_of_memory(self) -> str:
        """The line for a command that has grown too much."""
        return self.translated(localized(
            "Killed: out of memory. In this terminal a command may hold {size} MiB and nest about 40 calls; look for a "
            "loop or a recursion without an end.",
            "Killed: 메모리가 부족합니다. 이 터미널의 명령은 {size} MiB까지 쓰고 호출을 40단계쯤까지 중첩할 수 "
            "있습니다. 끝나지 않는 반복이나 재귀가 있는지 확인하세요.",
            size=MAX_HELD >> 20,
        )) + "\n"

    def translated(self, text: LocalizedText) -> str:
        """The text in the page's language."""
        return in_korean(text) if self.language == "ko" else text


@dataclass(frozen=True, slots=True)
class Tool:
    """A command. `complete` completes a word, given the words between it and the command's name; `ask` does it with a
    request to the cluster. Without both, files are completed. `help` shows `summary` under `group`."""

    run: Callable[[ShellState, Invocation], Awaitable[int]]
    summary: LocalizedText
    group: Literal["cluster", "host", "files", "shell"]
    complete: Callable[[ShellState, list[str], str], list[str]] | None = None
    ask: Callable[[ShellState, Invocation, list[str]], Awaitable[list[str]]] | None = None
    on_client: bool = False  # always runs on the client, which has the credentials
    reads_terminal: bool = False  # without a pipe, it reads the keyboard
