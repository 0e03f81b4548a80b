"""The branches in which attempts play. An attempt that nobody uses rests on the disk, without a process."""

import asyncio
import time
from contextlib import suppress

from orrery.kernel import localized
from orrery.runner.storage.run_folder import RunFolder
from orrery.server.branches.branch import Branch
from orrery.server.branches.branch_starter import RunCopy
from orrery.server.branches.run_manager import RunManager
from orrery.server.branches.run_store import StoreError
from orrery.server.classroom.students.kept import KeptAttempt, KeptAttempts
from orrery.server.classroom.students.running_exams import locks_class
from orrery.teaching.exercises.hand_in import RUNS_ON_S
from orrery.teaching.exercises.progress import AttemptProgress, TakenHelp

UNUSED_S = 150.0  # longer than an attempt plays on by itself after an action
LINGER_S = 3.0  # until pages have changed from a replaced branch to the new one
MOST_PLAYING = 3  # attempts of one student, unless more are in use
MOST_IN_USE = 6  # by one student of a class
LOOK_S = 0.01
ALIAS = "exercise"  # in the place of a branch, for real clients: the attempt that a student has opened last
PRIVATE_TASK = "비공개 과제 / Private task"  # the name of its branch, which the whole class can see


class AttemptBranches:
    def __init__(self, manager: RunManager, attempts: KeptAttempts) -> None:
        self._manager, self._attempts = manager, attempts
        self._used_s: dict[KeptAttempt, float] = {}  # those with a branch
        self._copies: dict[str, tuple[Branch, KeptAttempt]] = {}  # by student
        self._replaced: dict[str, Branch] = {}  # by student

    def branch_of(self, attempt: KeptAttempt | None) -> Branch | None:
        branch = attempt.branch if attempt is not None else None
        return branch if branch is not None and self._manager.is_wanted(branch) else None

    def attempt_in(self, branch: Branch | None, *, or_copy: bool = False) -> KeptAttempt | None:
        copied = (attempt for copy, attempt in self._copies.values() if or_copy and copy is branch)
        own = (each for each in self._used_s if each.branch is branch)
        return next((each for each in (*own, *copied) if self._attempts.get(each.key) is each), None)

    def playing(self, student: str) -> list[KeptAttempt]:
        return [each for each in self._attempts.of(student) if self.branch_of(each) is not None]

    def is_stopped(self, attempt: KeptAttempt) -> bool:
        """Whether no time passes in it: it has no process, or its exam is over."""
        branch = self.branch_of(attempt)
        if branch is None or branch.state in ("stored", "failed"):
            return True
        return 0 < branch.exercise.ends_s <= time.time() - RUNS_ON_S

    def make(
        self, student: str, name: str, copy: RunCopy, taken: TakenHelp, ends_s: float = 0.0, *,
        is_replacement: bool = False,
    ) -> Branch:
        """Adds a student's branch with a copy of a run that has an exercise. Raises ValueError."""
        copy = copy._replace(origin=copy.origin._replace(has_own_cluster=True))
        branch = self._manager.make(name, copy, is_replacement=is_replacement)
        branch.usage.give_to(student)
        branch.exercise.begin(taken, ends_s)
        return branch

    def wake(self, attempt: KeptAttempt, ends_s: float) -> Branch:
        """Returns the attempt's branch, which may not be ready yet. Raises LookupError, OSError and ValueError."""
        branch = self.branch_of(attempt)
        if branch is None:
            branch = self._manager.reopen(attempt.folder.id, attempt.label.name, has_own_cluster=True)
            branch.usage.give_to(attempt.key.student)
            attempt.folder = branch.folder
        self.assign(attempt, branch, ends_s)
        self._manager.wake(branch)
        return branch

    def assign(self, attempt: KeptAttempt, branch: Branch, ends_s: float) -> None:
        """Lets the attempt play in this branch, and take its progress from it."""
        def note(progress: AttemptProgress) -> None:
            if self._attempts.get(attempt.key) is attempt:
                attempt.note(progress)

        if branch.exercise.progress is None:
            attempt.keep_result_of_other_release()
        attempt.branch, self._used_s[attempt] = branch, time.monotonic()
        _seal(branch, attempt)
        branch.usage.note_use()
        branch.exercise.begin(attempt.progress.help, ends_s)
        branch.exercise.follow(note)

    async def ready(self, branch: Branch) -> None:
        """Waits until the branch is ready. Raises ValueError if it fails or is closed."""
        self._manager.announce()
        while branch.state == "making" and self._manager.is_wanted(branch):
            await asyncio.sleep(LOOK_S)
        if branch.state != "ready" or not self._manager.is_wanted(branch):
            raise ValueError(branch.status.message or localized("the exercise's branch was closed: open it again"))

    def show_copy(self, attempt: KeptAttempt, copy: Branch) -> None:
        """Makes a branch the student's one copy, and deletes the earlier one."""
        earlier = self._copies.get(attempt.key.student)
        self._copies[attempt.key.student] = (copy, attempt)
        _seal(copy, attempt)
        if earlier is not None:
            self.delete(earlier[0].folder)

    def drop(self, attempt: KeptAttempt) -> None:
        """Deletes an attempt that has been replaced."""
        student, branch = attempt.key.student, self.branch_of(attempt)
        self._attempts.forget(attempt)
        self._used_s.pop(attempt, None)
        if student in self._copies and self._copies[student][1] is attempt:
            self._delete_soon(f"copy of {student}", self._copies.pop(student)[0])
        if branch is None:
            self.delete(attempt.folder)
        else:
            self._delete_soon(student, branch)

    def delete(self, folder: RunFolder) -> None:
        """Deletes a run with its branch. If that fails, it stays among the earlier runs."""
        for branch in list(self._manager.branches.values()):
            if branch.folder.id == folder.id and self._manager.is_wanted(branch):
                self._manager.remove(branch.id)
        with suppress(LookupError, OSError, StoreError):
            self._manager.store.delete(folder.id)

    def make_room(self, student: str) -> None:
        """Closes unused branches before a student opens another attempt. A busy server keeps only each student's last
        one. Raises ValueError if the student is using too many."""
        manager, own = self._manager, self.playing(student)
        unused = [each for each in own if not self._is_in_use(each)]
        if student and len(own) - len(unused) >= MOST_IN_USE:
            raise ValueError(localized(
                "too many chapters and exercises are open (limit: {count}): close one of their tabs and try again",
                count=MOST_IN_USE,
            ))
        leaving = unused[: max(0, len(own) + 1 - MOST_PLAYING)]
        if len(manager.branches) >= manager.most // 2:
            for each in {each.key.student for each in self._used_s}:
                leaving += [one for one in self.playing(each)[:-1] if not self._is_in_use(one)]
        for branch in filter(None, map(self.branch_of, leaving)):
            manager.remove(branch.id)

    def _is_in_use(self, attempt: KeptAttempt) -> bool:
        """A student's real clients follow the attempt that was opened last."""
        branch, is_last = self.branch_of(attempt), attempt is self._attempts.of(attempt.key.student)[-1]
        return branch is not None and (branch.is_in_use or (is_last and branch.usage.has_recent_client))

    def tidy(self) -> None:
        """Ends unused processes. A student's last attempt keeps its branch, so that a page which returns finds it."""
        manager, now_s = self._manager, time.monotonic()
        for attempt, used_s in list(self._used_s.items()):
            branch = self.branch_of(attempt)
            if branch is None:
                del self._used_s[attempt]
            elif not branch.is_unused or branch.usage.has_recent_client or manager.has_clients(branch):
                self._used_s[attempt] = now_s
                if attempt.prepared is not None and branch.state == "ready":
                    attempt.prepared.keep()
            elif now_s - used_s > UNUSED_S:
                self._rest(attempt, branch)

    def _rest(self, attempt: KeptAttempt, branch: Branch) -> None:
        student = attempt.key.student
        if student in self._copies and self._copies[student][1] is attempt and not self._copies[student][0].pages:
            self._copies[student][0].rest()
        if attempt is self._attempts.of(student)[-1]:
            branch.rest()
            self._manager.announce()
        else:
            self._manager.remove(branch.id)

    def _delete_soon(self, place: str, branch: Branch) -> None:
        """Deletes a branch when pages have left it. Only one branch waits in each place."""
        if (earlier := self._replaced.pop(place, None)) is not None:
            self.delete(earlier.folder)
        if branch.pages:
            self._replaced[place] = branch
            asyncio.get_running_loop().call_later(LINGER_S, self.delete, branch.folder)
        else:
            self.delete(branch.folder)


def alias_of(student: str) -> str:
    return f"{ALIAS}-{student}" if student else ALIAS


def student_in(alias: str) -> str | None:
    """Returns the student of an alias; None for the id of a branch."""
    first, _, student = alias.partition("-")
    return student if first == ALIAS else None


def _seal(branch: Branch, attempt: KeptAttempt) -> None:
    """Hides the title and the explanations of a task from a lecturer's exam."""
    if attempt.key.exam and locks_class(attempt.key.exam):
        branch.exercise.is_sealed = True
        branch.rename(PRIVATE_TASK)
