"""Decides how a run goes on after its process has ended by itself.

It is replayed from its journal. If the process ends at the same step again, the last action is left out, because it may
be the cause; after that, the run is not started again. A process that ends earlier, such as one that the system has
ended for lack of memory, says nothing about that action.
"""

from orrery.branches.connection import RunCallFailed
from orrery.host.run_folder import SAME_STEP_NS, RunFolder
from orrery.kernel import localized

TRIES = 5  # to replay a run, if its processes end before the step at which the first one has ended
REPLAYED = localized(
    "the run's process ended unexpectedly; the run was replayed and continues",
    "실행의 프로세스가 예기치 않게 종료되어 실행을 다시 재현했습니다. 이어서 진행합니다.",
)
REPLAYED_AFTER_HANG = localized(
    "the run's process did not answer and was ended; the run was replayed and continues",
    "실행의 프로세스가 응답하지 않아 종료하고 실행을 다시 재현했습니다. 이어서 진행합니다.",
)


class Recovery:
    """Remembers where the process of one run has ended."""

    def __init__(self, folder: RunFolder) -> None:
        self._folder = folder
        self._ends = 0
        self._early_ends = 0
        self._now_ns = 0
        self.has_left_out = False  # an action: its past may differ from that of its branches
        self.is_near_end = True  # its process plays the last steps of what is on the disk, or newer ones

    def prepare(self, *, has_hung: bool = False) -> str:
        """Prepares the run's files for another start; returns what to tell people. Raises RunCallFailed if it should
        not be started again, and OSError or ValueError if its files cannot be read."""
        replayed = REPLAYED_AFTER_HANG if has_hung else REPLAYED
        if not self.is_near_end:
            self._early_ends += 1
            if self._early_ends >= TRIES:
                raise RunCallFailed(localized(
                    "the run's process has ended {count} times while the run was replayed; the run is still on the "
                    "disk: open it again later",
                    "실행을 재현하다가 프로세스가 {count}번 종료되었습니다. 실행은 저장되어 있으니 나중에 여세요.",
                    count=TRIES,
                ))
            return replayed
        self._early_ends = 0
        self.is_near_end = False
        document = self._folder.outline()
        is_same = self._ends > 0 and abs(document.until_ns - self._now_ns) < SAME_STEP_NS
        self._ends = self._ends + 1 if is_same else 1
        self._now_ns = document.until_ns
        if self._ends == 1:
            return replayed
        left_out = self._folder.leave_out_last() if self._ends == 2 else None
        if left_out is None:
            raise RunCallFailed(localized(
                "the run's process ends at this moment each time: create a branch from an earlier moment",
                "이 순간마다 실행의 프로세스가 종료됩니다. 더 이른 순간에서 브랜치를 만드세요.",
            ))
        self._now_ns, self.has_left_out = left_out.time_ns, True
        return localized(
            "the run's process ended twice at the same step; the run now stops before the last action ({kind}), which "
            "is left out",
            "실행의 프로세스가 같은 단계에서 두 번 종료되었습니다. 마지막 작업({kind})을 빼고 그 직전에서 멈췄습니다.",
            kind=left_out.kind,
        )
