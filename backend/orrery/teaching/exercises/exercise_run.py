"""The part of a run that prepares an exercise and holds its attempt."""

from collections.abc import Callable, Iterable, Iterator, Mapping
from typing import Any

from orrery.cluster.forgetting import FORGETTING_NS, forget_history
from orrery.kernel import MILLISECOND, localized
from orrery.records.chapters import StepRequest
from orrery.records.exercises import Aid, Setback
from orrery.records.locks import OPEN, Lock, closed_by
from orrery.records.stories import StoryLine
from orrery.run.simulation import Simulation
from orrery.teaching.exercises.attempt import ExerciseAttempt
from orrery.teaching.exercises.chapter_attempt import ChapterAttempt
from orrery.teaching.exercises.damage_watch import DamageReport
from orrery.teaching.exercises.fault_story import fault_story
from orrery.teaching.exercises.goals import TrialOutcome
from orrery.teaching.exercises.performing import Performer
from orrery.teaching.exercises.shortcuts import refuse_shortcut
from orrery.teaching.exercises.variants import values_of
from orrery.teaching.lessons.format import Exercise

BEGIN, HELP, BLAMED = "exercise", "exercise-help", "exercise-blamed"
TRY, TRIED, COPY = "exercise-try", "exercise-tried", "exercise-copy"
STEP, OWN_ACTIONS, DAMAGE = "exercise-step", "exercise-own-actions", "exercise-damage"
FORGET = "exercise-forget"
_NOT_FOR_STUDENTS = {"start", "problem", "solutions", "cheats", "vary", "variants"}


class ExerciseRun:
    """Prepares an exercise in a simulation, and handles the inputs of its attempt. `attempt` is None until the exercise
    has begun; then `on_begin` is called. `on_replay` is called with each new simulation that will replay this one."""

    def __init__(self, simulation: Simulation, on_begin: Callable[[], object] = lambda: None) -> None:
        self.simulation, self.kernel, self._on_begin = simulation, simulation.kernel, on_begin
        self.attempt: ExerciseAttempt | None = None
        self.on_replay: Callable[[Simulation], object] = lambda copy: None
        self._performer: Performer | None = None  # of the last step of a chapter that had actions
        handlers: dict[str, Callable[[Any], object]] = {
            BEGIN: self._begin, COPY: self._become_copy, OWN_ACTIONS: self._mute,
            STEP: lambda payload: self.begun_chapter().take(StepRequest.model_validate(payload)),
            DAMAGE: lambda payload: self.begun_chapter().take_report(DamageReport.model_validate(payload)),
            HELP: lambda payload: self.begun_attempt().take_help(payload),
            BLAMED: lambda payload: self.begun_attempt().blame(Setback.model_validate(payload)),
            TRY: lambda payload: self.begun_attempt().begin_trial(payload["goal"]),
            TRIED: lambda payload: self.begun_attempt().end_trial(TrialOutcome.model_validate(payload)),
        }
        for kind, handler in handlers.items():
            self.kernel.inbox.handle(kind, handler, is_traced=False)
        self.kernel.inbox.handle(FORGET, lambda payload: forget_history(simulation.cluster))
        self.kernel.inbox.refuse = self.refuse
        simulation.terminal.lock_by(lambda: self.closed)

    @property
    def closed(self) -> Lock:
        """The locks of the aids that the attempt does not have."""
        return OPEN if self.attempt is None else closed_by(self.attempt.allowed)

    def prepare(self, exercise: Exercise) -> Iterator[None]:
        """Makes the exercise's problem in this cluster, and begins the attempt. Yields whenever time has passed.
        Raises ActionFailed."""
        performer = Performer(self.simulation, values_of(exercise, self.simulation.seed))
        yield from performer.perform(exercise.start.do, "start.do")
        problem_ns = self.kernel.now_ns
        yield from performer.perform(exercise.problem, "problem")
        performer.close()
        if exercise.problem and not exercise.steps:  # the versions before the problem would be its solution
            self.kernel.inbox.take(FORGET, {})
            self.kernel.run_for(FORGETTING_NS)
        told = exercise.model_dump(mode="json", by_alias=True, exclude_defaults=True, exclude=_NOT_FOR_STUDENTS)
        self.kernel.inbox.take(BEGIN, {
            "exercise": told, "saved": performer.observer.saved, "problem_ns": problem_ns,
            "has_variants": bool(exercise.vary or exercise.variants),
        })
        self.kernel.run_for(MILLISECOND)  # so that there is an instant before the first action

    def begun_attempt(self) -> ExerciseAttempt:
        """Returns the attempt. Raises ValueError if there is none."""
        if self.attempt is None:
            raise ValueError(localized("this run has no exercise: start one under Exercises"))
        return self.attempt

    def begun_chapter(self) -> ChapterAttempt:
        """Returns the attempt. Raises ValueError unless it is one at a chapter."""
        if not isinstance(attempt := self.begun_attempt(), ChapterAttempt):
            raise ValueError(localized("this exercise has no steps"))
        return attempt

    def help(self, hints: Iterable[int] = (), aids: Iterable[Aid] = (), earlier: int = 0) -> None:
        """Gives hints by their numbers, and aids. What was given before does not count again."""
        self.kernel.inbox.take(HELP, {"hints": list(hints), "aids": list(aids), "earlier": earlier})

    def take_step(self, asked: StepRequest) -> None:
        """Takes a request in a chapter, and begins the actions of a new step. Raises ValueError."""
        attempt = self.begun_chapter()
        if not attempt.accepts(asked):
            return
        self.kernel.inbox.take(STEP, asked.model_dump())
        step = attempt.current
        if step.number != asked.number and (actions := [each for each in step.step.do if each.save is None]):
            self.kernel.inbox.take(OWN_ACTIONS, {"begin": True})
            try:
                if self._performer is not None:
                    self._performer.close()
                self._performer = Performer(self.simulation, attempt.observer.saved)
                self._performer.begin(actions, f"steps[{step.number}].do")
            finally:
                self.kernel.inbox.take(OWN_ACTIONS, {"begin": False})

    def _mute(self, payload: Mapping[str, Any]) -> None:
        self.begun_chapter().actions.is_muted = bool(payload["begin"])

    def _begin(self, payload: Mapping[str, Any]) -> None:
        run, exercise = self.simulation, Exercise.model_validate(payload["exercise"])
        if exercise.steps:
            self.attempt = ChapterAttempt(run, exercise, payload["saved"])
        else:
            untold: tuple[StoryLine, ...] = ()
            story = run.store.guard.call_always("a debrief", fault_story, run, payload["problem_ns"], otherwise=untold)
            self.attempt = ExerciseAttempt(run, exercise, payload["saved"], story)
        self.attempt.has_variants = bool(payload.get("has_variants"))
        self._on_begin()

    def _become_copy(self, payload: Mapping[str, Any]) -> None:
        attempt = self.begun_attempt()
        attempt.tried = payload["goal"]
        attempt.show()

    def refuse(self, kind: str, payload: Any) -> None:
        """Refuses an input that the exercise does not allow. Raises ValueError."""
        if self.attempt is None:
            return
        if kind in (BEGIN, FORGET):
            raise ValueError(localized("this run already has an exercise"))
        refuse_shortcut(kind, payload, self.attempt.allowed)
