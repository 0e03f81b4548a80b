"""run.json: what a run needs besides its actions. If it is damaged, its copy or the recording take its place."""

import re
from pathlib import Path
from time import time
from typing import Literal

import orjson
from pydantic import Field

from orrery.kernel import localized
from orrery.records.base import Model
from orrery.run.documents import RunDocument
from orrery.runner.storage.checksums import has_checksum
from orrery.runner.storage.damage import read_copy, read_intact, restored_from_copy
from orrery.runner.storage.recording_files import last_state

LATER_FORMAT = re.compile(rb'"(data|recording|run)/([2-9]|[1-9]\d+)"')


class RunHeader(Model):
    """`run` has neither actions nor a position. `named`: by a person. `earlier_ns`: its recording up to this
    instant was made by another release than that of `run`, so it cannot be rebuilt."""

    orrery: Literal["data/1"] = "data/1"
    recording: Literal["recording/1"] = "recording/1"
    created_s: int = Field(default_factory=lambda: int(time()))
    named: bool = False
    earlier_ns: int = 0
    run: RunDocument


def read_header(path: Path, recording: Path) -> tuple[RunHeader, str]:
    """The header, and a sentence if its file is damaged. Raises OSError, or ValueError with a sentence."""
    if not path.exists() and (header := read_copy(path, RunHeader.model_validate_json)) is not None:
        return header, restored_from_copy(path.name)
    header = read_intact(path, RunHeader.model_validate_json)
    if header is not None:
        return header, ""
    header = read_copy(path, RunHeader.model_validate_json)
    text = path.read_bytes()
    if read_intact(path, orjson.loads) is not None and (has_checksum(text) or LATER_FORMAT.search(text)):
        raise ValueError(localized("this run was saved by a later release of Orrery: open it with that release"))
    if header is not None:
        return header, restored_from_copy(path.name)
    header = _from_recording(text, recording)
    if header is None:
        raise ValueError(localized(
            "the file run.json is damaged, so the run's cluster configuration is unknown: restore the file from a "
            "backup, or delete the run",
        ))
    return header, localized(
        "the file run.json was damaged and has been restored from the recording: nothing was lost, except possibly "
        "the run's name",
    )


def _from_recording(text: bytes, recording: Path) -> RunHeader | None:
    """The recording has the seed and the epoch; the configuration must be readable in the damaged text."""
    config = re.search(rb'"config":(null|\{.*\}(?=,"inputs"))', text)
    name = re.search(rb'"name":("(?:[^"\\]|\\.)*"),"seed"', text)
    known = (last_state(recording) or {}).get("run")
    if config is None or known is None:
        return None
    try:
        run = RunDocument(
            version=known["version"], name=orjson.loads(name[1].decode(errors="replace")) if name else "",
            seed=known["seed"], epoch_s=known["epoch_s"], config=orjson.loads(config[1]), until_ns=0, until_steps=0,
        )
    except (KeyError, ValueError):
        return None
    return RunHeader(created_s=run.epoch_s, named=b'"named":false' not in text, run=run)
