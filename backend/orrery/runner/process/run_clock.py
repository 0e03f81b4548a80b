"""Real time as a run sees it. Its pace, the budgets of its frames and its time-outs read this clock."""

from time import monotonic

LOOK_S = 1e-4  # what a held clock counts for the work between two looks at a budget


class RunClock:
    """Follows the machine's clock until it is held. From then on only its caller moves it, so the run behaves the same
    on a fast machine and on a slow one."""

    def __init__(self, *, held: bool = False) -> None:
        self._held_s = 0.0 if held else None
        self._ahead_s = 0.0  # of the machine's clock, after having been held

    @property
    def is_held(self) -> bool:
        return self._held_s is not None

    def now_s(self) -> float:
        """Monotonic seconds."""
        return monotonic() + self._ahead_s if self._held_s is None else self._held_s

    def look_s(self) -> float:
        """The time, for work that has a budget. With a held clock the budget ends after a fixed number of looks."""
        if self._held_s is not None:
            self._held_s += LOOK_S
        return self.now_s()

    def advance(self, seconds: float) -> None:
        """Holds the clock, and moves it forward."""
        self._held_s = self.now_s() + seconds

    def release(self) -> None:
        """Follows the machine's clock again, from the time that it has reached."""
        self._ahead_s, self._held_s = self.now_s() - monotonic(), None
