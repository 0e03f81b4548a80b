"""How far an attempt has come, for the server, which has no run of it."""

from pydantic import Field

from orrery.records.base import Model
from orrery.records.exercises import Aid
from orrery.teaching.exercises.attempt import ExerciseAttempt, RunPlace


class TakenHelp(Model):
    """The help that a student has taken. `hints`: their numbers in the file. `earlier`: the count in other
    variants."""

    hints: tuple[int, ...] = ()
    aids: tuple[Aid, ...] = ()
    earlier: int = Field(0, ge=0, lt=2**31)

    @property
    def count(self) -> int:
        return len(self.hints) + len(self.aids) + self.earlier


class AttemptProgress(Model):
    """How far an attempt is. `unchecked`: the goals that could not be checked. `settles_ns`: see `ExerciseAttempt`."""

    begun_ns: int = 0
    met: tuple[str, ...] = ()
    points: int = 0
    passed_at: RunPlace | None = None
    has_broken_rule: bool = False
    help: TakenHelp = TakenHelp()
    unchecked: tuple[str, ...] = ()
    settles_ns: int = 0

    @property
    def rank(self) -> tuple[int, bool]:
        return self.points, self.passed_at is not None

    def includes(self, other: AttemptProgress) -> bool:
        """Whether it has all that the other one has achieved."""
        return set(other.met) <= set(self.met) and all(a >= b for a, b in zip(self.rank, other.rank, strict=True))


def progress_of(attempt: ExerciseAttempt) -> AttemptProgress:
    return AttemptProgress(
        begun_ns=attempt.begun_ns, met=tuple(name for name, each in attempt.goals.items() if each.state == "met"),
        points=attempt.points, passed_at=attempt.passed_at, has_broken_rule=attempt.has_broken_rule,
        help=TakenHelp(hints=tuple(attempt.hints), aids=tuple(attempt.aids), earlier=attempt.earlier_hints),
        unchecked=tuple(name for name, each in attempt.goals.items() if each.state == "unknown"),
        settles_ns=attempt.settles_ns,
    )
