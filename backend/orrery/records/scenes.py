"""Scenes and the atlas."""

from typing import Literal

from pydantic import Field

from orrery.records.base import Model, Words
from orrery.records.figures import Figure

SceneState = Literal["playing", "done", "failed"]


class FileLine(Model):
    """A line of a cluster's file. `things`: the ids of the boxes that it has created."""
    text: str
    things: tuple[str, ...]
    chosen: bool


class SceneFocus(Model):
    """What the page opens and highlights for a step of a scene. Names are as in the page's address."""
    view: str = ""              # the view; "": the Machines
    open: str = ""              # the open card: "component:cp-1/etcd", "host:worker-1", "pod:UID"; "": none
    marks: tuple[str, ...] = () # the highlights: as in `open`, "link:ID", "object:object/services/default/web"; or
                                # "terminal:NOTE", which selects a terminal for `terminals`; in an open API server
                                # "request:EVENT" and "step:authentication"; in any open card "part:logs"
    figure: Figure | None = None    # it fills the view "pictures", and stands below any other
    since_ns: int = 0           # the messages from this instant on stay as arrows
    file: tuple[FileLine, ...] = () # it stands beside the figure


class SceneTerminal(Model):
    """A line that the scene has typed in a terminal, with its output so far."""
    host: str                       # "": the client
    line: str
    output: str                     # at most the last 3,000 characters
    busy: bool                      # the command is still running


class SceneRecord(Model):
    """The scene that is being played."""
    type: Literal["scene"] = "scene"
    id: Literal["scene"] = "scene"
    scene: str
    title: Words
    step: int                   # the current caption, from 0; equal to `steps` when the scene is done
    steps: int                  # the number of captions
    say: Words | None           # the caption
    state: SceneState
    show: SceneFocus | None = None          # None: the page does not change
    terminals: tuple[SceneTerminal, ...] = ()   # only in recordings from before figures
    reason: Words | None = None             # why it failed, in one sentence
    presented: bool = False                 # a presenter decides when it continues
    waits: bool = False                     # it stays at this step until the presenter continues
    interrupted: bool = False               # the presenter has changed the cluster, and the clock runs while it waits


class SceneProgress(Model):
    """How far a scene is, for the program around the run."""
    state: SceneState
    step: int = 0
    waits: bool = False
    is_held: bool = False                   # it is prepared, and has not begun
    results: dict[str, tuple[bool, ...]] = {}   # what the steps of a lesson have found
    lasted_s: dict[str, int] = {}           # how long a table's columns held, of those that stopped
    place: str = ""                         # the name of the step that failed
    reason: Words | None = None


class SceneView(Model):
    """GET /api/scenes"""

    id: str
    title: Words
    text: Words
    chapter: str
    chapter_title: Words
    steps: int
    own_cluster: bool           # it needs a cluster of its own


class ConceptView(Model):
    """GET /api/atlas: a concept of the lecture, and the scene that shows it."""

    id: str                     # "ETCD-07"; before the dash its group
    title: Words
    text: Words
    scene: str
    scene_title: Words
    page: str = ""              # the page's address for more details, after the #
    step: str = ""              # its place in an API server's request pipeline: a stage of `StageVerdict`


class SceneRequest(Model):
    """POST /api/scene: plays a scene. `name`: of its branch, if it needs one. `presented`: the clock pauses at every
    caption until POST /api/scene/next."""

    id: str
    name: str = Field(default="", max_length=80)
    presented: bool = False
