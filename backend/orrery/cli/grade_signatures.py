"""Finds the key for `orrery grade`, and decides what a hand-in's signature means for its exam points."""

from collections.abc import Sequence
from pathlib import Path
from typing import NamedTuple

import click

from orrery.cli.data_folder import data_folder
from orrery.cli.grades import GradedFile
from orrery.server.classroom.hand_in_key import KEY_FILE, read_key

_CAUSES = {
    "unsigned": "the file is not signed",
    "other-key": "the file was signed with a different key",
    "edited": "the file was changed after the server signed it",
}
_REMEDIES = {
    "unsigned": "if it is from Orrery 1.0 or from a student's own Orrery, grade it with --allow-unverified",
    "other-key": "specify the class's data folder with --data or its key with --key, or use --allow-unverified",
    "edited": "ask the student to hand in again",
}


class GradingKey(NamedTuple):
    """`secret`: None if there is no key at `path`."""

    path: Path
    secret: bytes | None

    @property
    def summary(self) -> str:
        if self.secret is not None:
            return f"Signatures were checked with the key {self.path}."
        return (
            f"Exam points are unverified, because there is no key at {self.path}. To check signatures, specify the "
            "class's data folder with --data or its key with --key."
        )


def find_key(given: Path | None, data: Path | None) -> GradingKey:
    """Reads the given key, or else that of the data folder, which need not have one. Raises ClickException."""
    if given is not None and data is not None:
        raise click.ClickException("--key and --data both say where the key is: use only one of them.")
    if data is not None and not any((data / name).exists() for name in ("data.json", KEY_FILE)):
        raise click.ClickException(f"--data {data} is not a data folder: specify the one that 'orrery serve' used.")
    path = given or data_folder(data) / KEY_FILE
    try:
        return GradingKey(path, read_key(path) if given is not None or path.exists() else None)
    except (OSError, ValueError) as error:
        cause = error.strerror if isinstance(error, OSError) else error
        raise click.ClickException(
            f"the key {path} cannot be read: {cause}; specify the class's {KEY_FILE} with --key."
        ) from None


def apply_signatures(files: Sequence[GradedFile], *, allows_unverified: bool) -> None:
    """Marks each exam hand-in as verified, unverified or rejected. A rejected one loses its attempts."""
    for file in files:
        if file.hand_in is None or not file.exam:
            continue
        verdict = file.verdict
        if verdict == "verified":
            file.trust = "verified"
        elif verdict is None:
            file.trust = "unverified"
        elif allows_unverified and verdict != "edited":
            file.trust = "unverified"
            file.notes.append(_CAUSES[verdict])
        else:
            file.trust, file.hand_in = "rejected", file.hand_in.model_copy(update={"attempts": ()})
            file.notes.append(f"no exam points: {_CAUSES[verdict]}; {_REMEDIES[verdict]}")
