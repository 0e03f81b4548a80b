"""The definition of a kubectl command, and what it is given when it runs."""

from __future__ import annotations

from collections.abc import Awaitable, Callable, Mapping
from dataclasses import dataclass
from typing import Any, Literal

from orrery.kernel import Process
from orrery.terminal.command import Invocation
from orrery.terminal.kubectl.api import Api
from orrery.terminal.kubectl.flags import Flag, Flags
from orrery.terminal.kubectl.kinds import KnownKinds

Run = Callable[["Kubectl"], Awaitable[int | None]]
Completes = Literal["", "resource", "type", "node", "pod", "deployment", "file"]


@dataclass(frozen=True, slots=True)
class Verb:
    """One command: ``name`` is its whole path (``rollout status``). ``run`` gives the exit code, None being 0.
    ``takes``: the most arguments, if ``run`` does not check that."""

    name: str
    summary: str
    usage: str = ""
    run: Run | None = None
    flags: tuple[Flag, ...] = ()
    examples: str = ""
    aliases: tuple[str, ...] = ()
    verbs: tuple[Verb, ...] = ()
    writes: bool = False
    completes: Completes = ""
    takes: int | None = None

    @property
    def word(self) -> str:
        """The last word of its path."""
        return self.name.rpartition(" ")[2]


class Kubectl:
    """One run of kubectl: flags and arguments, output, and the API server."""

    def __init__(
        self, invocation: Invocation, verb: Verb, flags: Flags, config: Mapping[str, Any], api: Api
    ) -> None:
        self.invocation = invocation
        self.verb = verb
        self.flags = flags
        self.config = dict(config)
        self.api = api
        self.kinds = KnownKinds(api)
        self.namespace = api.access.namespace

    @property
    def arguments(self) -> list[str]:
        return self.flags.arguments

    @property
    def process(self) -> Process:
        return self.invocation.process

    def report_secrets(self, *documents: Mapping[str, Any]) -> None:
        """Reports the Secrets among documents, so that a shared run leaves out their values even if none is sent."""
        for document in documents:
            for listener in self.process.host.on_built if document.get("kind") == "Secret" else ():
                listener(document)

    def out(self, text: str) -> None:
        """Prints to stdout without a line feed."""
        if text:
            self.invocation.stdout(text)

    def err(self, text: str) -> None:
        if text:
            self.invocation.stderr(text)

    def line(self, text: str) -> None:
        """Prints a line to stdout."""
        self.invocation.stdout(f"{text}\n")

    def warn(self, text: str) -> None:
        self.invocation.stderr(f"Warning: {text}\n")
