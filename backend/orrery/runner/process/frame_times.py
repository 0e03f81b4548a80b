"""How often a run makes a frame, and whether the machine keeps up with it.

Waking up costs more than simulating a calm cluster, so frames become rarer while nothing happens. They do so in steps,
because the page has to fall behind by the same time without stopping.
"""

from typing import NamedTuple

FRAME_S = 1 / 40  # between two frames while something happens
CALM_S = 1 / 8  # and at most while nothing does
STEP_AFTER_S = 1.0  # of calm, for each step from the one to the other
JUDGED_S = 2.0  # real time over which the run's speed is judged
BUSY_SHARE = 0.7  # of that time spent computing; with less, the machine is not what slows the run
ENOUGH = 0.85  # of the chosen speed


class FrameWork(NamedTuple):
    """A frame has covered `real_s`, of which `busy_s` were spent computing, and has simulated `virtual_s`."""

    real_s: float = 0.0
    busy_s: float = 0.0
    virtual_s: float = 0.0


class FrameTimes:
    """`frame_s` is the time until the next frame. `most_rate` is the speed that the machine reaches, in virtual seconds
    a second, if that is less than the chosen one."""

    def __init__(self) -> None:
        self.frame_s = FRAME_S
        self.most_rate: float | None = None
        self._calm_s = 0.0
        self._judged = FrameWork()

    @property
    def is_calm(self) -> bool:
        return self.frame_s > FRAME_S

    def wake(self) -> None:
        """Notes that something happens."""
        self._calm_s, self.frame_s = 0.0, FRAME_S

    def stop(self) -> None:
        """Notes that the clock does not run by itself."""
        self.wake()
        self._judged, self.most_rate = FrameWork(), None

    def note(self, work: FrameWork, chosen_rate: float) -> None:
        """Notes a frame that was played."""
        self._calm_s += work.real_s
        self.frame_s = min(CALM_S, FRAME_S * (1 + self._calm_s // STEP_AFTER_S))
        real_s, busy_s, virtual_s = self._judged = FrameWork(*map(sum, zip(self._judged, work, strict=True)))
        if real_s >= JUDGED_S:
            is_slow = busy_s >= BUSY_SHARE * real_s and virtual_s < ENOUGH * chosen_rate * real_s
            self._judged, self.most_rate = FrameWork(), float(f"{virtual_s / real_s:.2g}") if is_slow else None
