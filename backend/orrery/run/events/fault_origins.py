"""Finds the fault behind an event, even if the events between them are no longer kept.

A lasting fault causes retries for hours, and most of these events are soon dropped.
"""

from array import array

from orrery.kernel import FlowStarted, TraceEvent
from orrery.kernel.bounded import BoundedDict

FAULTS_KEPT = 5_000
NUMBERS_KEPT = 400_000  # recent events whose fault is known
CAUSES_KEPT = 20_000  # older events that were named as a cause


class FaultOrigins:
    """The fault behind each event, by number."""

    def __init__(self) -> None:
        self.faults = BoundedDict[int, TraceEvent](FAULTS_KEPT)  # by number, the oldest first
        self._first = 0  # the number of the event that `_recent` begins with; it is empty until the first fault
        self._recent = array("q")
        self._older = BoundedDict[int, int](CAUSES_KEPT)

    def add(self, event: TraceEvent) -> int:
        """Adds the next event; returns the number of the fault behind it, 0 if there is none."""
        recent = self._recent
        is_fault = type(event) is FlowStarted and event.source == "outside"  # what people broke, set or repaired
        if not recent and not is_fault:
            return 0
        if not recent:
            self._first = event.id
        fault = self._of(event.parent) if event.parent else 0
        if is_fault:
            self.faults[event.id] = event
            recent.append(event.id)
        else:
            recent.append(fault)
            if fault and (begun := self.faults.get(fault)) is not None and begun.time_ns == event.time_ns:
                self._older[event.id] = fault  # direct effects are named as causes as long as the fault lasts
        if len(recent) > NUMBERS_KEPT + (NUMBERS_KEPT >> 4):
            surplus = len(recent) - NUMBERS_KEPT
            del recent[:surplus]
            self._first += surplus
        return fault

    def _of(self, cause: int) -> int:
        at = cause - self._first
        if at < 0:
            fault = self._older.get(cause, 0)
            if fault:
                self._older.move_to_end(cause)
            return fault
        fault = self._recent[at]
        if fault and len(self._recent) - at > NUMBERS_KEPT >> 1:  # still named as a cause, and probably again
            self._older[cause] = fault
        return fault
