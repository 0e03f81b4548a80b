"""Prepared sections: the recordings from which the page plays lessons and scenes."""

from pydantic import Field

from orrery.records.base import Model, Words
from orrery.records.figures import Figure
from orrery.records.frames import Batch, RecordSnapshot
from orrery.records.scenes import SceneFocus


class FigureVersion(Model):
    at_ms: int                  # from the step's beginning
    figure: Figure


class PreparedStep(Model):
    """GET /api/prepared/KEY/STEP, as gzip: one caption of a section. Its batches continue those of the step before.
    GET /api/prepared/KEY/STEP-details has what the page may ask about it, as a list of [path, status, answer]."""
    snapshot: RecordSnapshot | None     # only in the first step
    batches: tuple[Batch, ...]
    from_ns: int
    to_ns: int
    duration_ms: int
    say: Words
    show: SceneFocus            # its figure is that of the last frame
    figures: tuple[FigureVersion, ...]  # before the first one there is no figure yet
    results: dict[str, tuple[bool, ...]]    # what the section has found so far, by the place of each step
    lasted_s: dict[str, int]    # as in `SceneProgress`
    run: str                    # the file of the run up to its end


class PrepareRequest(Model):
    """POST /api/lesson/prepare: prepares a lesson in the background, from one of its steps on."""
    id: str = Field(max_length=100)
    step: int = Field(default=0, ge=0)


class Preparation(Model):
    """How many sections of a lesson are prepared."""
    done: int
    all: int


class BootRequest(Model):
    """POST /api/lesson/boot: a section that shows a cluster's file beside what it creates."""
    text: str = Field(max_length=100_000)


class CopyRequest(Model):
    """POST /api/lesson/copy: a paused branch at the end of a prepared step, or at `t_ns` within it. Each `holder` has
    one; without `run` it is closed."""
    holder: str = Field(min_length=1, max_length=40)
    key: str = Field(default="", max_length=64)
    run: str = ""               # of the step
    t_ns: int | None = Field(default=None, ge=0)
