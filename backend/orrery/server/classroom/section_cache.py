"""Prepared sections on the disk: a zip file for each, named by its key.

The key is a hash of all that shapes a recording: the code, the seed, and the section with the files that it reads.
Above `most_bytes` the sections that were used longest ago are deleted. A damaged file counts as missing.
"""

import io
import os
import zipfile
from collections.abc import Mapping
from contextlib import suppress
from hashlib import sha256
from pathlib import Path

from orrery.run.release import recording_release
from orrery.runner.storage.private_files import make_folder, replace_file
from orrery.system.files import move, remove_file
from orrery.teaching.lessons.outline import Section

MOST_BYTES = 500 << 20
WITHOUT_NOTES = {"steps": {"__all__": {"step": {"notes", "explanation"}}}}


def cache_folder() -> Path:
    return Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache") / "orrery"


def key_of(section: Section, seed: int) -> str:
    """A section's key. Notes shape no recording, and a scene is the same in every lesson."""
    first = section.steps[0].step
    content = f"{first.scene} {first.captions}" if first.scene else section.model_dump_json(exclude=WITHOUT_NOTES)
    return sha256(f"{recording_release()} {seed} {content}".encode()).hexdigest()[:20]


class SectionCache:
    def __init__(self, folder: Path | None = None, most_bytes: int = MOST_BYTES) -> None:
        self.folder = folder or cache_folder() / "sections"
        self._most_bytes = most_bytes

    def has(self, key: str) -> bool:
        return os.path.isfile(self._path(key))

    def read(self, key: str) -> dict[str, bytes] | None:
        """The files of a section, by name."""
        path = self._path(key)
        try:
            with zipfile.ZipFile(path) as archive:
                files = {name: archive.read(name) for name in archive.namelist()}
        except Exception:  # zipfile has many errors for damaged files
            with suppress(OSError):
                remove_file(path)
            return None
        with suppress(OSError):
            os.utime(path)
        return files

    def write(self, key: str, files: Mapping[str, bytes]) -> None:
        """Stores a section's files. Raises OSError."""
        data = io.BytesIO()
        with zipfile.ZipFile(data, "w") as archive:
            for name, content in files.items():
                archive.writestr(name, content)
        make_folder(self.folder)
        own = self._path(key).with_suffix(f".{os.getpid()}")  # another server may write the same section
        replace_file(own, data.getvalue(), is_synced=False)
        move(own, self._path(key))
        self._trim()

    def _trim(self) -> None:
        found = []
        for path in self.folder.iterdir():
            with suppress(FileNotFoundError):
                found.append((path.stat().st_mtime, path.stat().st_size, path))
        total = sum(size for _, size, _ in found)
        for _, size, path in sorted(found)[:-1]:
            if total > self._most_bytes:
                remove_file(path)
                total -= size

    def _path(self, key: str) -> Path:
        return self.folder / f"{key}.zip"
