"""How web servers answer with the files of their container."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from posixpath import join, normpath
from typing import NamedTuple
from urllib.parse import unquote

from orrery.machinery.portable import http_phrase
from orrery.userland.files.interface import FileSystem
from orrery.userland.http import HttpPage, Request


class WebServer(NamedTuple):
    """What differs between servers. ``error`` makes the page for a status and a location."""

    name: str
    error: Callable[[int, str], str]
    no_index: int | Callable[[str, list[str]], str] = 403  # for a folder without an index; or what lists its names
    moved: int = 301  # for a folder without its slash
    unreadable: int = 403
    names_host: bool = True  # in a location

    def refusal(self, code: int, location: str = "") -> HttpPage:
        return HttpPage(code=code, text=self.error(code, location), server=self.name, location=location)

    def page(
        self, files: FileSystem, path: str, request: Request, index: Sequence[str] = ("index.html",)
    ) -> HttpPage:
        """The answer to a request that means this path of the container."""
        asked, mark, query = request.path.partition("?")
        wants_folder, path = path.endswith("/"), normpath(path)
        if files.is_folder(path):
            if not wants_folder:
                host = f"http{'s' * request.secure}://{request.host}" if self.names_host else ""
                return self.refusal(self.moved, f"{host}{asked}/{mark}{query}")
            name = next((name for name in index if files.exists(join(path, name))), None)
            if name is None:
                if isinstance(self.no_index, int):
                    return self.refusal(self.no_index)
                names = [each + "/" * files.is_folder(join(path, each)) for each in files.entries(path, hidden=True)]
                return HttpPage(code=200, text=self.no_index(path_of(request), names), server=self.name)
            path = join(path, name)
        elif wants_folder or not files.exists(path):
            return self.refusal(404)
        text = files.read(path)
        return self.refusal(self.unreadable) if text is None else HttpPage(code=200, text=text, server=self.name)


def path_of(request: Request) -> str:
    """The decoded path of a request, which cannot leave a server's folder."""
    given = unquote(request.path.partition("?")[0])
    path = normpath("/" + given.lstrip("/"))
    return path + "/" * (given.endswith("/") and path != "/")


def status_text(code: int) -> str:
    return f"{code} {http_phrase(code)}"
