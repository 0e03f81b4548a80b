"""A student's attempt at a chapter: one step at a time."""

from collections.abc import Mapping
from contextlib import suppress
from typing import Any

from orrery.machinery.cel import CelError
from orrery.records.chapters import StepRequest
from orrery.records.exercises import ExerciseRecord, PodDetail
from orrery.run.simulation import Simulation
from orrery.teaching.chapters.step import StepProgress
from orrery.teaching.exercises.attempt import AIDS, ExerciseAttempt
from orrery.teaching.exercises.damage_watch import DamageReport, DamageWatch
from orrery.teaching.lessons.format import Exercise
from orrery.terminal.typed_command import TypedCommand


class ChapterAttempt(ExerciseAttempt):
    """Each step with a task is a goal, which stays met. Nothing is refused, and hints are not counted."""

    def __init__(self, run: Simulation, exercise: Exercise, saved: Mapping[str, Any]) -> None:
        self.steps: list[StepProgress] = []
        super().__init__(run, exercise, saved, ())

    def _start(self) -> None:
        self.watch = DamageWatch(self._run, self.actions, lambda: self.current, self.exercise.within_ns)
        self._run.terminal.on_command.append(self._on_command)
        super()._start()

    @property
    def current(self) -> StepProgress:
        return self.steps[-1]

    @property
    def allowed(self) -> tuple[Any, ...]:
        return (*AIDS, "faults", "repair", "images")

    @property
    def details(self) -> tuple[PodDetail, ...]:
        return self.current.details if self.steps else ()

    @property
    def settles_ns(self) -> int:
        return 0

    def check(self) -> None:
        if not self.steps:
            self._enter()
        step = self.current
        step.update()
        if step.state == "done" and step.step.id in self.goals:
            self.goals[step.step.id].state = "met"
        self.watch.update()
        self.show()

    def take_report(self, report: DamageReport) -> None:
        self.watch.take(report)
        self.show()

    def take(self, asked: StepRequest) -> None:
        step = self.current
        if not self.accepts(asked):
            return
        if asked.action == "predict":
            step.chosen = asked.option
        elif asked.action == "hint":
            step.hints += 1
        elif len(self.steps) < len(self.exercise.steps):
            self._enter()
        else:
            self._pass()
        self.check()

    def accepts(self, asked: StepRequest) -> bool:
        """False for a request that comes twice, or too early."""
        step = self.current
        options = step.step.question.options if step.step.question is not None else ()
        fits = {
            "next": step.state == "done", "hint": step.has_hint,
            "predict": step.state == "asking" and asked.option < len(options),
        }
        return self.is_open and asked.number == step.number and fits[asked.action]

    def _enter(self) -> None:
        (step, *later), observer = self.exercise.steps[len(self.steps) :], self.observer
        observer.begin_step()
        for name, expression in (each for action in step.do for each in (action.save or {}).items()):
            with suppress(CelError):  # what uses the value says that it could not be checked
                observer.saved[name] = observer.value(expression)
        before, asks_next = next(reversed(self.steps), None), any(each.question for each in later[:1])
        self.steps.append(StepProgress(step, observer, self._run, before, asks_next=asks_next))
        observer.last, observer.printed = self.current.last, self.current.printed

    def _on_command(self, command: TypedCommand) -> None:
        command.must_finish = self.actions.is_muted
        if command.is_of_person and self.is_open and self.current.state == "working":
            self.current.commands.append(command)
            command.on_change.append(lambda: self._check_if_open() if command.status is not None else None)
        if command.is_of_person and self.is_open:
            self.watch.note_command(command)

    def show(self) -> None:
        super().show()
        self.current.damage = self.watch.shown if self.is_open else None
        self.current.is_checking = self.is_open and self.watch.is_checking
        self._run.store.touch(self._run.kernel.now_ns, f"chapter-step/{self.current.number}", self.current.record)
        self._show_details()

    def record(self) -> ExerciseRecord:
        place = {"step": self.current.number, "steps": len(self.exercise.steps)}
        return self._record(goals=()).model_copy(update=place)
