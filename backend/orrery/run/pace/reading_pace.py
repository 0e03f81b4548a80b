"""How fast the cinematic pace runs during a story that the pages play by themselves.

The run stays in real time while the steps so far are being read, so that it is never far ahead of the screen. After
that a wait passes faster and faster: 50 s take about six seconds, and five minutes about ten. Once every story has
its result or is blocked, there is nothing to hurry for.
"""

from orrery.kernel import SECOND
from orrery.run.narration.stories.following import Stories

CHARACTERS_A_SECOND = 20
LEAST_RATE = 3.0
SPEEDS_UP_S = 2.0  # in a wait, the rate grows e-fold in this much real time


class ReadingPace:
    def __init__(self, stories: Stories) -> None:
        self._stories = stories
        self._counted = ("", 0)  # a story, and how many of its steps
        self._unread_s = 0.0

    @property
    def is_telling(self) -> bool:
        return self._stories.latest is not None

    def spend(self, wall_s: float) -> None:
        self._count()
        self._unread_s = max(0.0, self._unread_s - wall_s)

    def skip(self) -> None:
        """Notes that the presenter has asked for the next step, and so has read the earlier ones."""
        self._count()
        self._unread_s = 0.0

    def rate(self) -> float:
        self._count()
        story, running = self._stories.latest, self._stories.running
        if story is None or self._unread_s > 0 or not running:
            return 1.0
        return max(LEAST_RATE, min(each.quiet_ns for each in (story, *running)) / SECOND / SPEEDS_UP_S)

    def _count(self) -> None:
        if (story := self._stories.latest) is None:
            return
        if story.id != self._counted[0]:
            self._counted, self._unread_s = (story.id, 0), 0.0
        self._unread_s += sum(len(step.text.sentence) for step in story.steps[self._counted[1] :]) / CHARACTERS_A_SECOND
        self._counted = (story.id, len(story.steps))
