"""Where the files come from that flags name: from beside a configuration, or from a container's mounts."""

from __future__ import annotations

from dataclasses import dataclass
from pathlib import Path
from typing import Protocol

from orrery.apiserver.admission_config import ManifestFolder
from orrery.cluster.document import Field
from orrery.machinery.encoding.text import NotText, read_text
from orrery.machinery.policies import admission_manifests as manifests


class NamedFiles(Protocol):
    def text(self, found: Field) -> str:
        """The content of the file that a value names."""

    def manifest_folder(self, plugin: str, found: Field) -> ManifestFolder:
        """The ``staticManifestsDir`` of an admission plugin."""


@dataclass(frozen=True, slots=True)
class FilesBeside:
    """A file on the control planes has the content of the one with the same last name in ``folder``. Raises
    ConfigError."""

    folder: Path | None

    def has(self, found: Field) -> bool:
        return self.folder is not None and (self.folder / Path(found.text()).name).is_file()

    def text(self, found: Field) -> str:
        name = Path(found.text()).name
        if self.folder is None or not self.has(found):
            raise found.error(f"{found.value} was not provided; put {name} beside this file")
        try:
            return read_text(self.folder / name)
        except (OSError, NotText) as error:
            raise found.error(f"{name} cannot be read: {error}") from None

    def manifest_folder(self, plugin: str, found: Field) -> ManifestFolder:
        empty, name = ManifestFolder(found.text()), Path(found.text()).name
        if self.folder is None or not (self.folder / name).is_dir():
            raise found.error(f"{empty.path} was not provided; put the folder {name} beside this file")
        try:
            listed = [one for one in sorted((self.folder / name).iterdir(), key=str) if manifests.is_manifest(one.name)]
            files = {empty.prefix + file.name: read_text(file) for file in listed if file.is_file()}
            manifests.load(plugin, files)
        except (OSError, NotText, manifests.BadAdmissionManifest) as error:
            raise found.error(str(error)) from None
        return ManifestFolder(empty.path, files)
