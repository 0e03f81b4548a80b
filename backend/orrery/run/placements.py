"""Where the Pods of a run were placed, as it is stored, and what to say if a replay cannot place them there again."""

from collections.abc import Sequence

from pydantic import Field

from orrery.kernel import Kernel, localized
from orrery.kernel.choices import MOST_CHOICES, Choice
from orrery.records.base import Model

LONGEST_NAME = 130  # in a sentence


class RunPlacements(Model):
    """`made`: the scheduler's placements in this run, for other releases to restore. `restored`: those of another
    release that the run itself has followed up to `restored_until_ns`; an exact replay needs them again."""

    made: tuple[Choice, ...] = Field((), max_length=MOST_CHOICES)
    restored: tuple[Choice, ...] = Field((), max_length=MOST_CHOICES)
    restored_until_ns: int = Field(0, ge=0, lt=2**63)

    @staticmethod
    def of(kernel: Kernel) -> RunPlacements:
        """Returns the placements of a run so far."""
        choices = kernel.choices
        return RunPlacements.model_construct(
            made=tuple(choices.made), restored=choices.recorded, restored_until_ns=choices.until_ns
        )

    def to_restore(self, until_ns: int, *, is_other_release: bool) -> RunPlacements:
        """Returns what a replay up to an instant follows. After that instant, the scheduler decides freely."""
        if is_other_release:
            return RunPlacements(restored=self.made, restored_until_ns=until_ns)
        return RunPlacements(restored=self.restored, restored_until_ns=min(self.restored_until_ns, until_ns))


def restoring_result(recorded: int, missed: Sequence[Choice]) -> str:
    """Returns a sentence about a replay that had to restore so many placements, and has missed these."""
    if not recorded:
        return localized("It does not record where its Pods were placed, so they may be on other nodes")
    if not missed:
        return localized("All its recorded Pod placements were restored")
    first = missed[0]
    return localized(
        "{count} of its placements could not be restored, beginning with the Pod {pod}, which went to {node} at "
        "{time} s",
        count=len(missed), pod=first.family[:LONGEST_NAME], node=first.value[:LONGEST_NAME], time=first.time_s,
    )
