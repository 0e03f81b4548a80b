"""Where the run pauses after Page Down: at the end of the next step of the latest story."""

from orrery.run.narration.stories.following import Stories


class StepHold:
    """It ends at once on a story that has its result or is blocked."""

    def __init__(self, stories: Stories) -> None:
        self._story = story = stories.latest
        self._stories = stories
        self._after_ns = max((step.to_ns or 0 for step in story.steps), default=0) if story is not None else 0

    def end_ns(self) -> int | None:
        """Returns the instant at which to pause, once that is known."""
        if (story := self._story) is None or story is not self._stories.latest:
            return 0
        ends = [step.to_ns for step in story.steps if step.to_ns is not None and step.to_ns > self._after_ns]
        return ends[0] if ends else None if story.state == "running" else 0
