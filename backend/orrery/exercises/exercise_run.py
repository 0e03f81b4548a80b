"""A run in which an exercise can be prepared and attempted."""

from collections.abc import Callable, Iterable, Iterator, Mapping
from typing import Any

from orrery.cluster import ClusterConfig
from orrery.exercises.attempt import ExerciseAttempt
from orrery.exercises.fault_story import fault_story
from orrery.exercises.goals import TrialOutcome
from orrery.exercises.performing import Performer
from orrery.exercises.shortcuts import refuse_shortcut
from orrery.kernel import DEFAULT_EPOCH_S, MILLISECOND, localized
from orrery.kernel.randomness import RandomStream
from orrery.lessons.format import Exercise
from orrery.records.exercises import Aid, Setback
from orrery.records.stories import StoryLine
from orrery.run.simulation import Simulation

BEGIN, HELP, BLAMED = "exercise", "exercise-help", "exercise-blamed"
TRY, TRIED, COPY = "exercise-try", "exercise-tried", "exercise-copy"
_NOT_FOR_STUDENTS = {"start", "problem", "solutions", "cheats", "vary"}


class ExerciseRun(Simulation):
    """`attempt`: None until an exercise has begun."""

    def __init__(
        self, seed: int, config: ClusterConfig, *, epoch_s: int = DEFAULT_EPOCH_S,
        on_line: Callable[[bytes], object] | None = None,
    ) -> None:
        super().__init__(seed, config, epoch_s=epoch_s, on_line=on_line)
        self.attempt: ExerciseAttempt | None = None
        handlers: dict[str, Callable[[Any], object]] = {
            BEGIN: self._begin, COPY: self._become_copy,
            HELP: lambda payload: self.begun_attempt().take_help(payload),
            BLAMED: lambda payload: self.begun_attempt().blame(Setback.model_validate(payload)),
            TRY: lambda payload: self.begun_attempt().begin_trial(payload["goal"]),
            TRIED: lambda payload: self.begun_attempt().end_trial(TrialOutcome.model_validate(payload)),
        }
        for kind, handler in handlers.items():
            self.kernel.inbox.handle(kind, handler, is_traced=False)
        self.kernel.inbox.refuse = self._refuse

    def prepare(self, exercise: Exercise) -> Iterator[None]:
        """Makes the exercise's problem in this cluster, and begins the attempt. Yields whenever time has passed.
        Raises ActionFailed."""
        saved = {name: RandomStream(self.seed, f"exercise/{name}").choice(of) for name, of in exercise.vary.items()}
        performer = Performer(self, saved)
        yield from performer.perform(exercise.start.do, "start.do")
        problem_ns = self.kernel.now_ns
        yield from performer.perform(exercise.problem, "problem")
        performer.close()
        told = exercise.model_dump(mode="json", by_alias=True, exclude_defaults=True, exclude=_NOT_FOR_STUDENTS)
        self.kernel.inbox.take(BEGIN, {"exercise": told, "saved": performer.observer.saved, "problem_ns": problem_ns})
        self.kernel.run_for(MILLISECOND)  # so that there is an instant before the first action

    def begun_attempt(self) -> ExerciseAttempt:
        """Raises ValueError."""
        if self.attempt is None:
            raise ValueError(localized(
                "this run has no exercise: start one under Exercises",
                "이 실행에는 실습이 없습니다. 실습 목록에서 하나를 시작하세요.",
            ))
        return self.attempt

    def help(self, hints: Iterable[int] = (), aids: Iterable[Aid] = ()) -> None:
        """Gives hints by their numbers, and aids. What was given before does not count again."""
        self.kernel.inbox.take(HELP, {"hints": list(hints), "aids": list(aids)})

    def _begin(self, payload: Mapping[str, Any]) -> None:
        untold: tuple[StoryLine, ...] = ()
        story = self.store.guard.call_always("a debrief", fault_story, self, payload["problem_ns"], otherwise=untold)
        self.attempt = ExerciseAttempt(self, Exercise.model_validate(payload["exercise"]), payload["saved"], story)

    def _become_copy(self, payload: Mapping[str, Any]) -> None:
        attempt = self.begun_attempt()
        attempt.tried = payload["goal"]
        attempt.show()

    def _refuse(self, kind: str, payload: Any) -> None:
        if self.attempt is None:
            return
        if kind == BEGIN:
            raise ValueError(localized("this run has an exercise already", "이 실행에는 이미 실습이 있습니다."))
        refuse_shortcut(kind, payload, self.attempt.allowed)
