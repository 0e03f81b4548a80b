"""What a scene is: a list of steps that change a cluster, wait for the effects, and check them.

A caption stands after the steps that make it true. The page shows it, with its picture, while those steps play, and
then stays there until it is read. What comes before `START`, or else before the first caption, is preparation.
"""

from collections.abc import Callable
from dataclasses import dataclass
from typing import Any, Protocol

from orrery.cluster import ClusterConfig
from orrery.kernel import SECOND, LocalizedText, localized
from orrery.records.scenes import SceneFocus
from orrery.run.actions.user_actions import UserActions
from orrery.run.actions.workers import Workers
from orrery.teaching.pictures import PictureRun
from orrery.teaching.scenes.scene_actions import SceneActions
from orrery.terminal import Terminal


class SceneRun(PictureRun, Protocol):
    """The run, as the steps of a scene use it. `notes` is what the scene remembers between its steps."""

    notes: dict[str, Any]
    started_ns: int         # when the preparation ended
    step_ns: int            # when the steps that lead to this caption began

    @property
    def actions(self) -> UserActions | SceneActions: ...
    @property
    def terminal(self) -> Terminal: ...
    @property
    def workers(self) -> Workers: ...


Show = Callable[[SceneRun], SceneFocus]
"""What the page shows with a caption. It is also called while the steps before the caption play; until its subjects
exist, it may raise an error."""


@dataclass(frozen=True, slots=True)
class Say:
    """A caption, and what the page shows with it."""

    text: LocalizedText
    show: Show | None = None
    what: str = ""


def say(text: str, show: Show | None = None) -> Say:
    return Say(localized(text), show)


@dataclass(frozen=True, slots=True)
class Do:
    """Changes the cluster, through the inbox."""

    what: str
    act: Callable[[SceneRun], object]


@dataclass(frozen=True, slots=True)
class Wait:
    """Waits for a condition. The scene fails if it is not met within `limit_ns` of virtual time. `aside`: preparation
    or clean-up, which the page may play fast. `brisk`: the longer it lasts, the faster time passes.
    `late`: what people are told if it fails."""

    what: str
    until: Callable[[SceneRun], object]
    limit_ns: int = 60 * SECOND
    aside: bool = False
    brisk: bool = False
    late: str = ""


@dataclass(frozen=True, slots=True)
class Expect:
    """Checks a condition now. The scene fails if it is not met."""

    what: str
    check: Callable[[SceneRun], object]


Step = Say | Do | Wait | Expect

START = Do("the preparation is over", lambda run: None)
RESULTS = "results"  # the note for `SceneProgress.results`
LASTED = "lasted_s"  # and for `SceneProgress.lasted_s`


@dataclass(frozen=True, slots=True)
class Scene:
    """A scene with its texts. `config` makes the cluster that it needs; None: the default one."""

    id: str
    title: LocalizedText
    text: LocalizedText
    steps: tuple[Step, ...]
    config: Callable[[], ClusterConfig] | None = None

    @property
    def captions(self) -> int:
        """The number of captions."""
        return sum(isinstance(step, Say) for step in self.steps)


@dataclass(frozen=True, slots=True)
class Chapter:
    """Scenes on one topic, in the order of a class."""

    id: str
    title: LocalizedText
    scenes: tuple[Scene, ...]


class StepFailed(Exception):
    """Raised by a step that can tell people what is wrong."""


class SceneFailed(AssertionError):
    """A wait ran out of time, or a check failed."""
