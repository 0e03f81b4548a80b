"""The file in a run's folder that says where its Pods were placed (`orrery.run.placements`).

The folders of earlier releases have no such file, but their recordings show the same.
"""

from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path
from typing import Any

from orrery.kernel import SECOND, Kernel
from orrery.kernel.choices import MOST_CHOICES, Choice
from orrery.run.placements import RunPlacements
from orrery.runner.storage.checksums import with_checksum
from orrery.runner.storage.damage import read_intact
from orrery.runner.storage.private_files import replace_file
from orrery.runner.storage.recording_files import chapters_in
from orrery.scheduler.restoring import family_of

PLACEMENTS = "placements"


def read_placements(folder: Path, recording: Path) -> RunPlacements:
    """Returns the placements of the run in a folder. Without an intact file, they come from its recording."""
    with suppress(FileNotFoundError):
        if (placements := read_intact(folder / PLACEMENTS, RunPlacements.model_validate_json)) is not None:
            return placements
    return RunPlacements(made=_in_recording(recording))


def text_of(placements: RunPlacements) -> bytes:
    """Returns the content of the file."""
    return with_checksum(placements.model_dump_json().encode())


def write_placements(folder: Path, placements: RunPlacements) -> None:
    """Writes the file. A replay makes its own placements again, so only restored ones must survive a power cut."""
    replace_file(folder / PLACEMENTS, text_of(placements), is_synced=bool(placements.restored))


class PlacementWriter:
    """Keeps the file of a playing run up to date."""

    def __init__(self, folder: Path, kernel: Kernel) -> None:
        self._folder, self._kernel = folder, kernel
        self._written: int | None = None

    def flush(self) -> None:
        """Writes the file if Pods were placed. After an error, which the journal reports, the next call tries again."""
        count = len(self._kernel.choices.made)
        if count != self._written:
            with suppress(OSError):
                write_placements(self._folder, RunPlacements.of(self._kernel))
                self._written = count


def _in_recording(recording: Path) -> tuple[Choice, ...]:
    """Returns a placement for each Pod that a recording shows on a node that a scheduler has chosen."""
    by_uid: dict[str, Choice] = {}
    for time_ns, pod in _pod_versions(recording):
        if pod["node"] and pod.get("decision") and pod["uid"] not in by_uid:
            by_uid[pod["uid"]] = Choice(family_of(pod["namespace"], pod["name"]), pod["node"], time_ns // SECOND)
    return tuple(sorted(by_uid.values(), key=lambda each: each.time_s)[:MOST_CHOICES])


def _pod_versions(recording: Path) -> Iterator[tuple[int, dict[str, Any]]]:
    """Yields every version of a Pod's record with its time. For a Pod in a snapshot, that is when it was created."""
    for chapter in filter(None, (each.document() for each in chapters_in(recording))):
        pods = [each for each in chapter["snapshot"]["records"] if each["id"].startswith("pod/")]
        yield from ((each["created_ns"], each) for each in sorted(pods, key=lambda each: each["created_ns"]))
        for change in (change for batch in chapter["batches"] for change in batch["changes"]):
            if change["id"].startswith("pod/") and change["record"] is not None:
                yield change["t_ns"], change["record"]
