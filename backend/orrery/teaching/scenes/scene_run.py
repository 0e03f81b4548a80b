"""The run that a scene plays on, with the scene's notes and the changes that have to be undone."""

from typing import Any, Protocol

from orrery.run.actions.user_actions import UserActions
from orrery.run.actions.workers import Workers
from orrery.teaching.pictures import PictureRun
from orrery.teaching.scenes.scene_actions import SceneActions
from orrery.teaching.scenes.terminal import Screen
from orrery.terminal import Terminal


class PlayableRun(PictureRun, Protocol):
    """What scenes play on: a `Simulation`, or a `LiveRun`. `booted`: the keys of the objects that exist after the
    boot."""

    booted: frozenset[str]

    @property
    def actions(self) -> UserActions: ...
    @property
    def terminal(self) -> Terminal: ...
    @property
    def workers(self) -> Workers: ...


class SceneContext:
    """The `SceneRun` of one playback."""

    def __init__(self, run: PlayableRun, scene_id: str) -> None:
        self.kernel = run.kernel
        self.cluster = run.cluster
        self.store = run.store
        self.projections = run.projections
        self.history = run.history
        self.terminal = run.terminal
        self.workers = run.workers
        self.actions = SceneActions(run.actions, run.kernel, run.projections.objects, scene_id)
        self.notes: dict[str, Any] = {}
        self.started_ns = self.step_ns = run.kernel.now_ns

    @property
    def terminals(self) -> dict[str, Screen]:
        """The terminals that the scene has used, by note, in order."""
        return {name: note for name, note in self.notes.items() if isinstance(note, Screen)}

    def leave(self) -> None:
        """Ends the scene: stops listening to the trace, closes its terminals, and undoes its faults."""
        for stop in self.notes.pop("stops", ()):
            stop()
        for screen in self.terminals.values():
            if screen.busy:
                self.terminal.interrupt(screen.session)
            self.terminal.close(screen.session)
        self.actions.undo_faults()
