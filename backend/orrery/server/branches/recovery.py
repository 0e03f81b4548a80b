"""Decides how a run goes on after its process has ended by itself.

It is replayed from its journal. Only if two processes end at exactly the same step (`orrery.runner.step_marker`), the
last action is left out, because it may be the cause. If they keep ending without that proof, the run is paused and
loses nothing; at last it is not started again. A process that ends earlier in the replay, such as one that the system
has ended for lack of memory, says nothing about the run's last steps.
"""

from contextlib import suppress
from time import monotonic

from orrery.kernel import localized
from orrery.runner.damage import joined
from orrery.runner.run_folder import SAME_STEP_NS, RunFolder
from orrery.runner.step_marker import take_step
from orrery.server.branches.connection import RunCallFailed

TRIES = 5  # to replay a run, if its processes end before the step at which the first one has ended
PAUSE_AT, GIVE_UP_AT = 4, 10  # ends in a row at about the same instant
FORGET_S = 300.0  # a process that has lived longer begins a new row
REPLAYED = localized(
    "the run's process exited unexpectedly; the run was replayed and has resumed",
    "실행의 프로세스가 예기치 않게 종료되어 실행을 다시 재현했습니다. 이어서 진행합니다.",
)
REPLAYED_AFTER_HANG = localized(
    "the run's process stopped responding and was killed; the run was replayed and has resumed",
    "실행의 프로세스가 응답하지 않아 종료하고 실행을 다시 재현했습니다. 이어서 진행합니다.",
)


class Recovery:
    """Remembers where the process of one run has ended."""

    def __init__(self, folder: RunFolder) -> None:
        self._folder = folder
        self._ends = 0
        self._early_ends = 0
        self._now_ns = 0
        self._ended_s = 0.0
        self._step: int | None = None
        self.has_left_out = False  # an action: its past may differ from that of its branches
        self.is_near_end = True  # its process plays the last steps of what is on the disk, or newer ones

    def note_near_end(self) -> None:
        self.is_near_end = True

    def prepare(self, *, has_hung: bool = False) -> str:
        """Prepares the run's files for another start; returns what to tell people. Raises RunCallFailed if it should
        not be started again, and OSError or ValueError if its files cannot be read."""
        self._folder.damage = ""
        self._folder.repair()
        return joined(self._decide(REPLAYED_AFTER_HANG if has_hung else REPLAYED), self._folder.damage)

    def _decide(self, replayed: str) -> str:
        if not self.is_near_end:
            self._early_ends += 1
            if self._early_ends >= TRIES:
                raise RunCallFailed(localized(
                    "the run's process crashed {count} times during replay; the run is still on disk, so try opening "
                    "it again later",
                    "실행을 재현하다가 프로세스가 {count}번 종료되었습니다. 실행은 저장되어 있으니 나중에 여세요.",
                    count=TRIES,
                ))
            return replayed
        self._early_ends = 0
        self.is_near_end = False
        now_ns, step = self._folder.outline().until_ns, take_step(self._folder.path)
        is_in_row = abs(now_ns - self._now_ns) < SAME_STEP_NS and monotonic() - self._ended_s < FORGET_S
        is_same_step = step is not None and step == self._step
        self._ends = self._ends + 1 if is_in_row else 1
        self._now_ns, self._ended_s, self._step = now_ns, monotonic(), step
        if self._ends >= GIVE_UP_AT:
            raise RunCallFailed(localized(
                "the run's process always crashes at this point: create a branch from an earlier moment",
                "이 순간마다 실행의 프로세스가 종료됩니다. 더 이른 순간에서 브랜치를 만드세요.",
            ))
        left_out = self._folder.leave_out_last() if is_same_step and not self.has_left_out else None
        if left_out is not None:
            self._ends, self._step, self.has_left_out = 0, None, True
            return localized(
                "the run's process crashed twice at the same step, so the last action ({kind}) was dropped. The run "
                "now stops just before that action",
                "실행의 프로세스가 같은 단계에서 두 번 종료되었습니다. 마지막 작업({kind})을 빼고 그 직전에서 "
                "멈췄습니다.",
                kind=left_out.kind,
            )
        position = self._folder.position()
        if position is not None and (is_same_step or self._ends >= PAUSE_AT):
            with suppress(OSError):  # on a full disk it is tried again, as long as that is allowed
                self._folder.write_position(position._replace(paused=True))
                return localized(
                    "the run's process crashed several times around this point, so the run is paused with all its "
                    "actions intact. Press play to try again, or create a branch from an earlier moment",
                    "이 무렵에 실행의 프로세스가 여러 번 종료되어 모든 작업을 유지한 채 일시 정지했습니다. "
                    "재생해서 다시 시도하거나 더 이른 순간에서 브랜치를 만드세요.",
                )
        return replayed
