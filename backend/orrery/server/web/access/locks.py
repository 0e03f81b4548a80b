"""Decides which branches a person may see, and which locks are closed for them there (`orrery.records.locks`)."""

from collections.abc import Callable

from orrery.kernel import localized
from orrery.records.locks import EXAM, OPEN, PICTURES, WHOLE_RUN, Lock, closed_by, refusal_of
from orrery.runner.refusals import Refusal
from orrery.server.branches.branch import MAIN, Branch
from orrery.server.web.access.branch_limits import owner_for
from orrery.server.web.access.people import Person
from orrery.server.web.routes import CHANGE, CLOCK, READ, RouteRule

OF_ANOTHER = localized("this is another student's exercise: open your own under Exercises")


class Locks:
    """`binds` tells whether an exam's rules apply to a student, and `is_class_locked` whether a lecturer's exam is
    running. `presented`: the branch that the presenter shows."""

    def __init__(
        self, find: Callable[[str], Branch | None], binds: Callable[[str], bool], is_class_locked: Callable[[], bool],
        *, is_class: bool,
    ) -> None:
        self._find, self._binds, self._is_class_locked, self._is_class = find, binds, is_class_locked, is_class
        self.presented = ""

    def is_in_exam(self, person: Person) -> bool:
        return self._is_in_exam(owner_for(person))

    def closed(self, person: Person, branch_id: str) -> Lock:
        """Returns the locks that are closed for a person in a branch."""
        if self.is_in_exam(person):
            return ~OPEN
        student, branch = owner_for(person), self._find(branch_id or MAIN)
        if branch is None:
            return OPEN
        exercise = branch.exercise
        closed = WHOLE_RUN if student and exercise.is_private else OPEN
        if student and exercise.is_sealed:  # classmates may still have to take that exam
            closed = ~EXAM
        elif exercise.allowed is not None or exercise.is_private:
            closed |= closed_by(exercise.allowed or ())
        return closed if branch.owner == student else closed & ~PICTURES  # the presenter looks at it, or shows it

    def hides(self, person: Person, branch_id: str) -> bool:
        """Whether a person's page gets the main branch instead of this one."""
        student, branch = owner_for(person), self._find(branch_id)
        if branch is None or branch_id == MAIN:
            return False
        if self._is_in_exam(student):
            return not self._is_task_of(student, branch)
        return bool(student) and branch.exercise.is_private and student != branch.owner and branch_id != self.presented

    def check(self, person: Person, branch_id: str, route: RouteRule) -> None:
        """Raises Refusal unless a person may use a route with this branch."""
        lock = route.lock
        if self.is_in_exam(person):
            if route.scope in (READ, CLOCK, CHANGE) and not self._is_task_of(owner_for(person), self._find(branch_id)):
                lock |= EXAM
        elif self.hides(person, branch_id):
            raise Refusal(403, OF_ANOTHER, "role")
        _check(lock, self.closed(person, branch_id))

    def check_client(self, branch: Branch) -> None:
        """Raises Refusal unless a real client may use a branch. Its kubeconfig may be older than the exam."""
        if self._is_in_exam(branch.owner) and not self._is_task_of(branch.owner, branch):
            _check(EXAM, EXAM)

    def _is_in_exam(self, student: str) -> bool:
        """The presenter of a class, who may be trying an exam, must still be able to run the class."""
        return (bool(student) or not self._is_class) and self._binds(student)

    def _is_task_of(self, student: str, branch: Branch | None) -> bool:
        """Whether a branch has a task that a student may work on now. A lecturer's exam closes the practice exam."""
        if branch is None or branch.owner != student or not branch.exercise.ends_s:
            return False
        return branch.exercise.is_sealed or not self._is_class_locked()


def _check(lock: Lock, closed: Lock) -> None:
    if (refusal := refusal_of(lock, closed)) is not None:
        raise Refusal(403, refusal, "exam" if EXAM in closed else "aid")
