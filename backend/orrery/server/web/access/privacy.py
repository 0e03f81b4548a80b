"""In a class everybody can look at every branch, but not at another student's work on an exercise."""

from collections.abc import Callable

from orrery.kernel import localized
from orrery.runner.refusals import Refusal
from orrery.server.branches.branch import Branch
from orrery.server.web.access.people import ClassRole, Person
from orrery.server.web.routes import RouteRule


class Privacy:
    """`presented` is the branch that the presenter shows to the class."""

    def __init__(self, find: Callable[[str], Branch | None]) -> None:
        self._find = find
        self.presented = ""

    def hides(self, person: Person, branch_id: str) -> bool:
        branch = self._private(person, branch_id)
        return branch is not None and branch.owner != person.id and branch_id != self.presented

    def check(self, person: Person, branch_id: str, route: RouteRule) -> None:
        """Raises Refusal."""
        branch = self._private(person, branch_id)
        if branch is None:
            return
        if route.has_whole_run:
            raise Refusal(403, localized(
                "in a class, an exercise cannot be shared as a run: use 'Hand in' to save your work",
                "수업에서는 실습을 실행 파일로 공유할 수 없습니다. 작업을 저장하려면 '제출'을 누르세요.",
            ), "role")
        if self.hides(person, branch_id):
            raise Refusal(403, localized(
                "this is another student's exercise: open your own under Exercises",
                "다른 학생의 실습입니다. 실습 목록에서 내 실습을 여세요.",
            ), "role")

    def _private(self, person: Person, branch_id: str) -> Branch | None:
        branch = self._find(branch_id)
        is_private = branch is not None and branch.exercise.is_private
        return branch if is_private and person.role is not ClassRole.PRESENTER else None
