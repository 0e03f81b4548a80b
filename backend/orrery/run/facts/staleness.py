"""Tells a poll whether it has to look again, so that its work follows the events and not the frames."""

from orrery.kernel import TraceEvent


class Staleness:
    """Use `note` as the handler of all events that may change what a poll finds."""

    def __init__(self) -> None:
        self._changed_ns = self._looked_ns = 0

    def note(self, event: TraceEvent) -> None:
        if ":" not in event.source:  # otherwise it is a command in a container
            self.note_at(event.time_ns)

    def note_at(self, time_ns: int) -> None:
        self._changed_ns = time_ns

    def take(self, now_ns: int) -> bool:
        """Returns whether to look now. A look in the instant of a change is repeated, as more effects may follow."""
        is_stale, self._looked_ns = self._looked_ns <= self._changed_ns, now_ns
        return is_stale
