"""What a picture is."""

from collections.abc import Callable, Iterable
from dataclasses import dataclass
from typing import Protocol

from orrery.cluster import Cluster
from orrery.kernel import Kernel, LocalizedText
from orrery.records.figures import Figure, Form, Panel
from orrery.run.events.history import EventHistory
from orrery.run.projections import Projections
from orrery.run.record_store import RecordStore


class PictureRun(Protocol):
    """The run, as a picture reads it."""

    @property
    def kernel(self) -> Kernel: ...
    @property
    def cluster(self) -> Cluster: ...
    @property
    def store(self) -> RecordStore: ...
    @property
    def projections(self) -> Projections: ...
    @property
    def history(self) -> EventHistory: ...


@dataclass(frozen=True, slots=True)
class Asked:
    """What to draw. `subjects` are written as "kind:name", such as "pod:UID" or "user:jane"; without any, the picture
    chooses. `since_ns`: earlier events are left out."""

    subjects: tuple[str, ...] = ()
    since_ns: int = 0

    def all(self, kind: str) -> list[str]:
        """The names of the subjects of one kind."""
        return [name for found, _, name in (subject.partition(":") for subject in self.subjects) if found == kind]

    def one(self, kind: str) -> str:
        """The name of the first subject of a kind; "" if there is none."""
        return next(iter(self.all(kind)), "")


class NothingToDraw(ValueError):
    """The cluster has nothing for this picture. The message says, in both languages, what to do about it."""


@dataclass(frozen=True, slots=True)
class Picture:
    """`subjects` gives what people can choose in a live cluster: subjects with their titles. `is_removed`: whether the
    rule that a box with this id stood for is gone; for Pods and objects, `ghosts` finds that out itself."""

    title: LocalizedText
    text: LocalizedText
    draw: Callable[[PictureRun, Asked], Figure]
    subjects: Callable[[PictureRun], Iterable[tuple[str, str]]] = lambda run: ()
    is_removed: Callable[[PictureRun, str], bool] = lambda run, box_id: False


def figure(*bodies: Form | Panel, across: bool = False) -> Figure:
    return Figure(panels=tuple(body if isinstance(body, Panel) else Panel(body=body) for body in bodies), across=across)
