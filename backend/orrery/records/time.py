"""The clock, runs and branches."""

from typing import Literal

from pydantic import Field

from orrery.machinery.resources import OPTIONAL, SERVED
from orrery.records.base import DisplayText, Model

KINDS = {resource.plural: resource.kind for resource in (*SERVED, *OPTIONAL)}


class Pace(Model):
    mode: Literal["cinematic", "real-time", "fastest"]
    paused: bool
    factor: float               # chosen real-time factor (real-time mode)
    rate: float                 # current virtual seconds per wall second
    focus: int | None           # the flow in focus
    waiting_requests: int = 0   # requests of real clients that wait while the clock is paused
    every_message: bool = False # the cinematic pace shows every message, and not only the story
    frame_ms: float = 25.0      # real time until the next batch, while the clock runs
    most_rate: float | None = None  # the rate that the machine reaches, if it is too slow for the chosen one


class PlaybackSegment(Model):
    """A piece of the playback: the page shows virtual time from_ns to to_ns in wall_ms."""
    from_ns: int
    to_ns: int
    wall_ms: float


class RunInfo(Model):
    id: str                     # changes when another run begins
    seed: int
    epoch_s: int                # calendar time at virtual time 0, in Unix seconds
    cluster: str                # name of the cluster
    kubernetes: str             # "v1.37.0"
    version: str                # of Orrery
    digest: str                 # sha256 of the trace so far, first 12 hex digits
    branch: str = "main"        # which of the server's branches it is
    horizon_ns: int = 0         # the recording is complete from here on
    process: int = 0            # changes when the run continues in another process, as after a restart of the server
    kinds: dict[str, str] = KINDS  # "pods": "Pod"


class ControlRequest(Model):
    """POST /api/control: the clock's buttons."""

    action: Literal["play", "pause", "step", "mode", "factor", "focus", "skip"]
    step: Literal["event", "message", "milestone", "story"] | None = None
    mode: Literal["cinematic", "real-time", "fastest"] | None = None
    factor: float | None = Field(default=None, ge=0.001, le=1000)
    flow: int | None = None
    every_message: bool | None = None   # with a mode; None: as before


class RunRequest(Model):
    """POST /api/run: starts another run."""

    seed: int = Field(ge=0, lt=2**53)


class BranchView(Model):
    """One of the server's runs: the first, one that was forked from another, or one opened from a link or file."""

    id: str
    name: str
    parent: str | None          # the branch that it was forked from
    forked_ns: int | None       # the instant of the fork
    seed: int
    state: Literal["making", "ready", "failed", "stored"]  # stored: it is made when somebody opens it
    progress: float = 0.0       # while it is being made: 0 to 1
    left_s: int | None = None   # and an estimate of the time that this will still take
    now_ns: int = 0             # its virtual time when this was written
    clients: bool = False       # real clients (kubectl ...) are attached to it
    digest: str = ""            # of its trace when this was written, first 12 hex digits
    same: bool | None = None    # of an opened run: whether its digest is that of the link or file
    message: DisplayText = ""          # what went wrong, or why an opened run differs
    owner: str = ""             # in a class: the person whose branch it is; "": the presenter's
    is_private: bool = False    # it has work on an exercise: in a class, only its owner and the presenter can open it
    pages: int = 0              # how many pages showed it when this was written
    is_used_by_clients: bool = False    # a real client has sent a request in the last ten minutes


class ForkRequest(Model):
    """POST /api/fork?branch=: a new branch from a past instant of another."""

    t_ns: int = Field(ge=0)
    name: str = Field(default="", max_length=60)
    run: str = ""               # that of a prepared step, instead of a branch


class BranchRequest(Model):
    """POST /api/branch: renames a branch, closes it, or connects real clients to it."""

    id: str
    action: Literal["rename", "close", "attach"]
    name: str = Field(default="", max_length=60)


class ChapterView(Model):
    number: int
    from_ns: int
    to_ns: int


class RecordingIndex(Model):
    """GET /api/recording: the chapters of a run's recording, oldest first. GET /api/recording/<number>: one of them,
    {"snapshot": Snapshot, "batches": [Batch, ...]}."""

    chapters: tuple[ChapterView, ...]
    now_ns: int


class OpenRequest(Model):
    """POST /api/open: opens a run from its link (the part after "run=") or its file."""

    text: str = Field(max_length=32_000_000)
    is_cluster: bool = False    # the text is a cluster's configuration, with which a run begins


class RunLink(Model):
    """GET /api/run: the run as a link and as a file."""

    code: str                   # "" if it is too long for a link
    code_bytes: int
    inputs: int
    now_ns: int
    digest: str                 # all 64 hex digits; "" if values of Secrets were left out
    secret_values: int = 0      # how many people have supplied; they are left out unless the request includes them
    first_secret_ns: int = 0    # when the first of them was supplied


class SharedOutcome(Model):
    """GET /api/run/outcome: whether the run ends differently without the values of its Secrets."""

    outcome: Literal["same", "changed", "unknown"]
