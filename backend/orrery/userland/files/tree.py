"""Files by path, with an index that lists a folder without searching all paths."""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Iterator, Mapping
from typing import Any, Self


class FileTree(dict[str, str | None]):
    """Maps a path to the text of a file, or to None for a folder."""

    def __init__(self, content: Mapping[str, str | None] | None = None) -> None:
        super().__init__()
        self.stored_characters = 0  # of all paths and texts
        self._paths_below: dict[str, Counter[str]] = {}  # by folder and name in it: how many paths lead through there
        for path, text in (content or {}).items():
            FileTree.__setitem__(self, path, text)

    def names_in(self, folder: str) -> Collection[str]:
        """Returns the names in a folder, including folders that exist only through their files. "" is the top."""
        return self._paths_below.get(folder, ())

    def __setitem__(self, path: str, text: str | None) -> None:
        if path not in self:
            self.stored_characters += len(path)
            for folder, name in _steps(path):
                self._paths_below.setdefault(folder, Counter())[name] += 1
        self.stored_characters += len(text or "") - len(super().get(path) or "")
        super().__setitem__(path, text)

    def __delitem__(self, path: str) -> None:
        self.stored_characters -= len(path) + len(super().pop(path) or "")
        for folder, name in _steps(path):
            names = self._paths_below[folder]
            names[name] -= 1
            if not names[name]:
                del names[name]
            if not names:
                del self._paths_below[folder]

    # The methods of dict do not call __setitem__ and __delitem__, so they would bypass the index.

    def pop(self, path: str, *default: Any) -> Any:
        if path not in self:
            return super().pop(path, *default)
        text = super().__getitem__(path)
        FileTree.__delitem__(self, path)
        return text

    def setdefault(self, path: str, default: str | None = None) -> str | None:
        if path not in self:
            FileTree.__setitem__(self, path, default)
        return super().__getitem__(path)

    def update(self, files: Any = (), /, **named: str | None) -> None:
        for path, text in dict(files, **named).items():
            FileTree.__setitem__(self, path, text)

    def __ior__(self, files: Any) -> Self:  # type: ignore[override,misc]
        self.update(files)
        return self

    def popitem(self) -> tuple[str, str | None]:
        path = next(reversed(self))
        return path, self.pop(path)

    def clear(self) -> None:
        super().clear()
        self._paths_below.clear()
        self.stored_characters = 0


def _steps(path: str) -> Iterator[tuple[str, str]]:
    """Yields each folder on the way to a path, with the next name: ("/a", "b") and ("", "a") for /a/b."""
    while "/" in path:
        path, _, name = path.rpartition("/")
        yield path, name
