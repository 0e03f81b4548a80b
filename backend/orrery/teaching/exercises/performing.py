"""Carries out the actions of an exercise's file in a run, as fast as possible."""

from collections.abc import Iterator, Sequence
from typing import Any

from orrery.kernel import localized
from orrery.run.events.history import EventHistory
from orrery.run.simulation import Simulation
from orrery.teaching.lessons.actions import TERMINAL, steps_of
from orrery.teaching.lessons.format import LessonAction
from orrery.teaching.lessons.observations import observer_of
from orrery.teaching.scenes import terminal
from orrery.teaching.scenes.headless import CHECK_EVERY_NS
from orrery.teaching.scenes.scene import Do, Step, StepFailed, Wait


class ActionFailed(ValueError):
    """An action has failed. `place` is its path in the exercise."""

    def __init__(self, place: str, reason: str) -> None:
        super().__init__(reason)
        self.place = place


class Performer:
    """The `SceneRun` in which conditions are observed and actions are carried out. Unlike a scene, it undoes
    nothing."""

    def __init__(self, run: Simulation, saved: dict[str, Any]) -> None:
        self.kernel, self.cluster, self.store = run.kernel, run.cluster, run.store
        self._run, self.projections = run, run.projections
        self.terminal, self.actions, self.workers = run.terminal, run.actions, run.workers
        self.notes: dict[str, Any] = {"stops": []}
        self.started_ns = self.step_ns = run.kernel.now_ns
        self.observer = observer_of(self)
        self.observer.saved = dict(saved)

    @property
    def history(self) -> EventHistory:
        return self._run.history

    def perform(self, actions: Sequence[LessonAction], place: str) -> Iterator[None]:
        """Carries out the actions, and yields whenever time has passed. Raises ActionFailed."""
        for at, action in enumerate(actions):
            for step in steps_of(action, f"{place}[{at}]"):
                try:
                    yield from self._take(step)
                except StepFailed as error:
                    raise ActionFailed(step.what, error.args[0]) from error.__context__

    def begin(self, actions: Sequence[LessonAction], place: str) -> None:
        """Begins actions that do not wait, while no time passes. Raises ActionFailed."""
        for _ in self.perform([each.model_copy(update={"background": True}) for each in actions], place):
            pass

    def close(self) -> None:
        """Ends its last command, and stops observing."""
        if TERMINAL in self.notes:
            terminal.close(self, TERMINAL)
        for stop in self.notes.pop("stops"):
            stop()

    def _take(self, step: Step) -> Iterator[None]:
        if isinstance(step, Do):
            step.act(self)
        elif isinstance(step, Wait):
            end_ns = self.kernel.now_ns + step.limit_ns
            while not step.until(self):
                if self.kernel.now_ns >= end_ns:
                    raise StepFailed(step.late or localized("this took too long"))
                self.kernel.run_for(CHECK_EVERY_NS)
                yield
        elif (check := getattr(step, "check", None)) is not None:
            check(self)
