"""Every fault and every repair by name."""

from orrery.kernel.faults.containers import CONTAINER_FAULTS
from orrery.kernel.faults.definition import Fault, Operation, Repair, Values
from orrery.kernel.faults.hosts import CLOCK_FAULTS, DISK_FAULTS, HOST_FAULTS, HOST_REPAIRS
from orrery.kernel.faults.links import LINK_FAULTS, LINK_REPAIRS, NETWORK_FAULTS, NETWORK_REPAIRS
from orrery.kernel.faults.processes import PROCESS_FAULTS, PROCESS_REPAIRS
from orrery.kernel.faults.repairs import REPAIRS_OF_ALL
from orrery.kernel.faults.zones import ZONE_FAULTS

# Chaos draws from this list by number: an order that changes is another chaos.
_BREAKING = (
    *PROCESS_FAULTS, *HOST_FAULTS, *LINK_FAULTS, *NETWORK_FAULTS, *DISK_FAULTS, *CLOCK_FAULTS, *CONTAINER_FAULTS,
    *ZONE_FAULTS,
)
_REPAIRS = (
    *PROCESS_REPAIRS, *HOST_REPAIRS, *LINK_REPAIRS, *NETWORK_REPAIRS,
    *(
        Repair(name=fault.undo, target=fault.target, run=fault.repair, undoes=(fault.name,))
        for fault in _BREAKING if fault.repair is not None
    ),
    *REPAIRS_OF_ALL,
)
FAULTS: dict[str, Operation] = {each.name: each for each in (*_BREAKING, *_REPAIRS)}
"""All that can be done by name: faults, then repairs."""

MENDS: dict[str, tuple[str, ...]] = {repair.name: repair.undoes for repair in _REPAIRS}
"""What each repair undoes."""

ENDS: dict[str, tuple[str, ...]] = {**MENDS, **{fault.name: fault.ends for fault in _BREAKING}}
"""Which faults are over after each fault or repair."""


def find_fault(name: str) -> Operation:
    """The fault or repair of that name. Raises ValueError with a sentence."""
    found = FAULTS.get(name)
    if found is None:
        raise ValueError(f"unknown fault {name!r}: use one of {', '.join(FAULTS)}")
    return found


def undo_of(name: str, values: Values) -> tuple[str, dict[str, object]]:
    """The repair that undoes a fault with these arguments, and its own."""
    fault = FAULTS[name]
    assert isinstance(fault, Fault), f"{name} is a repair"
    taken = {argument.name for argument in FAULTS[fault.undo].parameters}
    return fault.undo, {argument: value for argument, value in values.items() if argument in taken}
