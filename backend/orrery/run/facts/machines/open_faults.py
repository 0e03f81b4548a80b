"""Follows which faults are still active: each lasts until a repair ends it."""

from typing import NamedTuple

from orrery.kernel.faults import ENDS, FAULTS, MENDS, partition_groups

CHAOS, CHAOS_ENDS = "chaos", "heal"


class OpenFault(NamedTuple):
    """A fault that is still active. `places`: the hosts, components or links that are still broken."""

    mark: int
    fault: str
    subject: str
    places: tuple[str, ...]


class OpenFaults:
    """The current faults of one run, oldest first."""

    def __init__(self) -> None:
        self._open: list[OpenFault] = []

    def has(self, place: str) -> bool:
        """Whether this host, component or link has a fault."""
        return any(place in open_fault.places for open_fault in self._open)

    def end_on(self, host: str) -> tuple[int, ...]:
        """Drops a deleted host with its components and links; returns the marks of the faults that end with it."""
        def is_elsewhere(place: str) -> bool:
            return not _is_in(place, host) and host not in place.split("|")

        left = [each._replace(places=tuple(filter(is_elsewhere, each.places))) for each in self._open]
        self._open = [each for each in left if each.places]
        return tuple(each.mark for each in left if not each.places)

    def follow(self, mark: int, fault: str, subject: str) -> tuple[int, ...]:
        """Adds a fault or repair that has a mark; returns the marks of the faults that end with it."""
        left = [
            rest for open_fault in self._open if (rest := _after(open_fault, fault, subject, self._open)) is not None
        ]
        still = {open_fault.mark for open_fault in left}
        over = tuple(open_fault.mark for open_fault in self._open if open_fault.mark not in still)
        if not is_repair(fault):
            left.append(OpenFault(mark, fault, subject, _places(fault, subject)))
        self._open = left
        return over


def is_repair(fault: str) -> bool:
    return fault in MENDS or fault == CHAOS_ENDS


def _after(open_fault: OpenFault, fault: str, subject: str, others: list[OpenFault]) -> OpenFault | None:
    """What is left of a fault after another fault or a repair."""
    places = _places(fault, subject)
    if open_fault.fault == fault and open_fault.places == places:
        return None  # the same fault again, which replaces the old one
    if open_fault.fault not in ((CHAOS,) if fault == CHAOS_ENDS else ENDS.get(fault, ())):
        return open_fault
    if not subject:
        return None
    if fault == "heal-partition" and open_fault.subject != subject:
        return open_fault
    by_itself = any(other.fault == "cut-link" and other.places == places for other in others)
    if fault == "heal-cut-link" and open_fault.fault == "partition" and by_itself:
        return open_fault
    left = tuple(place for place in open_fault.places if not any(_is_in(place, repaired) for repaired in places))
    return open_fault._replace(places=left) if left else None


def _is_in(place: str, repaired: str) -> bool:
    """Whether `repaired` is the place, or its host."""
    return place == repaired or place.startswith(f"{repaired}/")


def _places(fault: str, subject: str) -> tuple[str, ...]:
    target = FAULTS[fault].target if fault in FAULTS else ""
    if target == "link":
        return ("|".join(sorted(subject.split("|"))),)
    if target == "network" and subject:
        groups = partition_groups(subject)
        return tuple(
            "|".join(sorted((a, b)))
            for at, group in enumerate(groups) for other in groups[at + 1 :] for a in group for b in other
        )
    return (subject,)
