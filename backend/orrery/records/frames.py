"""The frames of the websocket: a snapshot, then batches of changes."""

from typing import Annotated, Literal

from pydantic import Field

from orrery.records.access import PresenterView
from orrery.records.applications import AppRecord, TrafficRecord
from orrery.records.availability import (
    AvailabilityRecord,
    ConsequenceRecord,
    DowntimeRecord,
    NeedsRecord,
    ProblemRecord,
)
from orrery.records.base import Model
from orrery.records.chapters import ChapterStepRecord, DetailsRecord
from orrery.records.consensus import (
    QuorumRecord,
    RaftRecord,
    SafetyRecord,
    TimerRecord,
    TimingRecord,
    WaitingWritesRecord,
)
from orrery.records.exercises import ExerciseRecord
from orrery.records.flows import FlowRecord, Mark, MessageOutcome, MessageView
from orrery.records.hops import HopRecord, WatchesRecord
from orrery.records.interiors import InteriorRecord
from orrery.records.lessons import LessonState
from orrery.records.machines import (
    ChaosRecord,
    ComponentRecord,
    FaultRecord,
    HostRecord,
    LinkRecord,
    OutageRecord,
    SettingsRecord,
)
from orrery.records.moments import MomentRecord
from orrery.records.scenes import SceneRecord
from orrery.records.scheduling import (
    BindingRecord,
    DecisionRecord,
    PlacementRecord,
    PreemptionRecord,
    QueueRecord,
    SchedulerRecord,
)
from orrery.records.stories import FlowProgressRecord, StoryLineRecord, StoryRecord, WaitRecord
from orrery.records.subjects import AutoscalerRecord, BudgetRecord, ReconciliationRecord, UsageRecord, VolumeRecord
from orrery.records.time import BranchView, Pace, PlaybackSegment, RunInfo
from orrery.records.workloads import LoadRecord, NodeRecord, ObjectRecord, PodRecord

Record = Annotated[
    HostRecord
    | ComponentRecord
    | LinkRecord
    | RaftRecord
    | NodeRecord
    | PodRecord
    | ObjectRecord
    | AppRecord
    | TrafficRecord
    | NeedsRecord
    | AvailabilityRecord
    | DowntimeRecord
    | ConsequenceRecord
    | ProblemRecord
    | DecisionRecord
    | BindingRecord
    | PlacementRecord
    | PreemptionRecord
    | QueueRecord
    | SchedulerRecord
    | FlowRecord
    | HopRecord
    | MomentRecord
    | WatchesRecord
    | StoryRecord
    | FlowProgressRecord
    | StoryLineRecord
    | WaitRecord
    | ReconciliationRecord
    | UsageRecord
    | AutoscalerRecord
    | BudgetRecord
    | VolumeRecord
    | SceneRecord
    | TimerRecord
    | QuorumRecord
    | WaitingWritesRecord
    | SafetyRecord
    | TimingRecord
    | InteriorRecord
    | ChaosRecord
    | FaultRecord
    | SettingsRecord
    | OutageRecord
    | LoadRecord
    | ExerciseRecord
    | ChapterStepRecord
    | DetailsRecord,
    Field(discriminator="type"),
]


class RecordChange(Model):
    """A new version of a record from `t_ns` on; None: the thing is gone."""
    t_ns: int
    id: str
    record: Record | None


class RecordSnapshot(Model):
    type: Literal["snapshot"] = "snapshot"
    seq: int
    run: RunInfo
    now_ns: int
    records: tuple[Record, ...]
    messages: tuple[MessageView, ...]       # in flight now
    marks: tuple[Mark, ...]                 # the latest of the run
    pace: Pace
    branches: tuple[BranchView, ...] = ()


class Batch(Model):
    type: Literal["batch"] = "batch"
    seq: int
    stretch: PlaybackSegment
    changes: tuple[RecordChange, ...] = ()
    messages: tuple[MessageView, ...] = ()
    outcomes: tuple[MessageOutcome, ...] = ()
    marks: tuple[Mark, ...] = ()
    pace: Pace | None = None                # present when it changed
    digest: str | None = None
    branches: tuple[BranchView, ...] | None = None  # present when they changed


class SilentBranches(Model):
    """The branches whose processes do not answer now. It comes from the server: such a run sends no batches."""
    type: Literal["silent"] = "silent"
    branches: tuple[str, ...]


class BranchList(Model):
    """For a page that is away: the branches that are everybody's or its person's, whenever they have changed."""
    type: Literal["branches"] = "branches"
    branches: tuple[BranchView, ...]


class ClosedLocks(Model):
    """Comes before a snapshot that lacks locked records, or that has records which were locked until now."""
    type: Literal["locks"] = "locks"
    is_exam: bool               # the rules of an exam apply to this person


class Hello(Model):
    """Page to server, first frame: the last frame that it has, to continue after a lost connection."""
    type: Literal["hello"] = "hello"
    run: str | None = None
    seq: int | None = None
    branch: str = "main"
    packs: bool = False         # it also takes frames as binary messages, compressed with zlib
    is_away: bool = False       # it shows a run from elsewhere: it gets the lesson and the branches, but no run


class PageVisibility(Model):
    """Page to server: whether the page is visible, and whether it slows down for the run's moments by itself."""
    type: Literal["seen"] = "seen"
    seen: bool
    animates: bool = False


ServerFrame = Annotated[
    RecordSnapshot | Batch | PresenterView | SilentBranches | LessonState | BranchList | ClosedLocks,
    Field(discriminator="type"),
]
