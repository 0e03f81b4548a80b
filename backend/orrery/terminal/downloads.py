"""Asks the person's page for a file on the internet. The simulation and the server fetch nothing themselves.

The page gets {"type": "download", "id", "url", "sources", "most_bytes"}, and {"type": "download-closed"} when the
command waits no longer. Its answer is an input of the run, so a replay needs no network.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import dataclass
from typing import Any, NamedTuple

from orrery.images.addons import published
from orrery.kernel import Event, Kernel
from orrery.terminal.public_files import is_public, sources_of
from orrery.userland.files.folders import MAX_FILE

MAX_DOWNLOAD = MAX_FILE  # bytes
OK = 200
_NOTE = "# Note: "  # how a manifest says that it differs from the one at its address


class Download(NamedTuple):
    """`status`: that of the server's answer; 0 if nothing was fetched."""

    status: int = 0
    text: str = ""


@dataclass(slots=True)
class _Wanted:
    number: int
    url: str
    answered: Event
    answer: Download = Download()


class DownloadLink:
    """One session's commands that wait for a file. The page is asked for one at a time."""

    def __init__(self, kernel: Kernel, show: Callable[[Mapping[str, Any]], object]) -> None:
        self._kernel = kernel
        self._show = show
        self._waiting: list[_Wanted] = []
        self._count = 0

    async def get(self, url: str) -> Download:
        self._count += 1
        self._waiting.append(wanted := _Wanted(self._count, url, Event(self._kernel)))
        if len(self._waiting) == 1:
            self._ask()
        try:
            await wanted.answered.wait()
        finally:
            self._forget(wanted)
        return wanted.answer

    def take(self, answer: Mapping[str, Any]) -> None:
        """An answer for a command that has ended meanwhile is dropped."""
        if self._waiting and (wanted := self._waiting[0]).number == answer["id"]:
            wanted.answer = Download(answer["status"], answer["downloaded"])
            wanted.answered.set()

    def _forget(self, wanted: _Wanted) -> None:
        was_shown = self._waiting[0] is wanted
        self._waiting.remove(wanted)
        if was_shown:
            self._show({"type": "download-closed"})
            self._ask()

    def _ask(self) -> None:
        for wanted in self._waiting[:1]:
            self._show({
                "type": "download", "id": wanted.number, "url": wanted.url, "sources": sources_of(wanted.url),
                "most_bytes": MAX_DOWNLOAD,
            })


async def download(link: DownloadLink | None, url: str, say: Callable[[str], object]) -> Download:
    """Orrery's own version of an add-on, or else what the page gets. `say` is told how such a version differs."""
    if (text := published(url)) is not None:
        for note in (line.removeprefix(_NOTE) for line in text.splitlines() if line.startswith(_NOTE)):
            say(f"-- {note} --\n")
        return Download(OK, text)
    return await link.get(url) if link is not None and is_public(url) else Download()
