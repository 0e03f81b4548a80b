"""The faults that are there now: what each definition finds at its target."""

from collections.abc import Iterable, Iterator
from typing import Any

from orrery.kernel import (
    ClockChanged,
    DiskChanged,
    FlowStarted,
    HostCrashed,
    HostDeleted,
    HostStarted,
    Kernel,
    LinkChanged,
    ProcessExited,
    ProcessHung,
    ProcessResumed,
    ProcessStarted,
    TraceEvent,
)
from orrery.kernel.faults import FAULTS, Ends, Fault, Target, partition_name
from orrery.kernel.faults.targets import NAMED_BY, faulty_zones
from orrery.node.events import ProgramFaultChanged
from orrery.records.machines import FaultRecord
from orrery.run.facts.handlers import Handlers
from orrery.run.record_store import RecordStore
from orrery.terminal.context import SHELL

FAULTS_OF = {
    target: [fault for fault in FAULTS.values() if isinstance(fault, Fault) and fault.target == target]
    for target in NAMED_BY
}
EVERYTHING = ""
NETWORK = "network"
CONTAINERS, ZONES = "all containers", "all zones"


class ActiveFaults:
    """Looks again at what changed whenever records are made. A place is a host, a component, a link, the network,
    all containers, or all zones."""

    def __init__(self, store: RecordStore, kernel: Kernel) -> None:
        self._store = store
        self._kernel = kernel
        self._changed: dict[str, int] = {}  # places by name, and when
        self._shown: dict[str, set[str]] = {}  # the records of each place
        store.polls.append(self._update_changed)
        self.check_everything()

    def handlers(self) -> Handlers:
        changes = (
            HostCrashed, HostStarted, ClockChanged, DiskChanged, ProcessStarted, ProcessExited, ProcessHung,
            ProcessResumed, LinkChanged, HostDeleted, ProgramFaultChanged,
        )
        return {**dict.fromkeys(changes, self._on_event), FlowStarted: self._flow_started}

    def check_everything(self) -> None:
        self._changed[EVERYTHING] = self._kernel.now_ns

    def present(self) -> Iterator[FaultRecord]:
        """Every fault that is there at this moment."""
        return (fault for place in self._places(EVERYTHING) for fault in self._find(place))

    def _on_event(self, event: TraceEvent) -> None:
        self._changed[event.source] = event.time_ns

    def _flow_started(self, event: FlowStarted) -> None:
        if event.kind == "fault":
            self._changed[event.subject] = event.time_ns

    def _update_changed(self) -> None:
        changed, self._changed = self._changed, {}
        places: dict[str, int] = {}
        for place, t_ns in changed.items():
            for name in self._places(place):
                places[name] = max(t_ns, places.get(name, 0))
        for name, t_ns in places.items():
            self._update(name, t_ns)

    def _places(self, name: str) -> Iterable[str]:
        """The places where faults may have come or gone with a change at one of them."""
        hosts = self._kernel.hosts
        if name in hosts:
            return (name, *(process.id for process in hosts[name].processes.values()), CONTAINERS, ZONES)
        if "|" in name:
            return ("|".join(sorted(name.split("|"))), NETWORK, ZONES)
        if "/" in name and " / " not in name:
            return (name,) if name.partition("/")[0] in hosts else ()  # a container has an event of its own
        processes = (process.id for host in hosts.values() for process in host.processes.values())
        links = (f"{link.a}|{link.b}" for link in self._kernel.network.links())
        return (*hosts, *processes, *links, NETWORK, CONTAINERS, ZONES)

    def _update(self, place: str, t_ns: int) -> None:
        records = {record.id: record for record in self._find(place)}
        for gone in self._shown.pop(place, set()) - records.keys():
            self._store.touch(t_ns, gone, lambda: None)
        for record_id, record in records.items():
            self._store.touch(t_ns, record_id, lambda record=record: record)  # type: ignore[misc]
        if records:
            self._shown[place] = set(records)

    def _find(self, place: str) -> Iterator[FaultRecord]:
        if place == CONTAINERS:
            for each in self._kernel.faults.targets.faulty_containers():
                pod, _, name = each.place.rpartition("/")
                yield from _records(each.place, ("container",), each, {"pod": pod, "container": name})
        elif place == ZONES:
            for zone in faulty_zones(self._kernel):
                yield from _records(zone.name, ("zone",), zone, {"zone": zone.name})
        else:
            yield from _records(place, *self._target(place))

    def _target(self, place: str) -> tuple[tuple[Target, ...], Any, dict[str, str]]:
        """The kinds of faults that a place can have, what their functions get, and the arguments that name it."""
        if place == NETWORK:
            return ("network",), self._kernel, {}
        if "|" in place:
            a, b = place.split("|")
            return ("link",), Ends(self._kernel.network, a, b), {"a": a, "b": b}
        host, _, name = place.partition("/")
        if self._kernel.hosts[host].deleted:
            return (), None, {}  # nothing can be repaired there
        if not name:
            return ("host", "clock", "disk"), self._kernel.hosts[host], {"host": host}
        process = self._kernel.hosts[host].processes.get(name)
        if process is None or name == SHELL or ":" in name:
            return (), None, {}  # it ended with its container, or is a person's shell or command
        if process.state == "hung" and any(
            each.has("hang-container") and each.runs(place) for each in self._kernel.faults.targets.faulty_containers()
        ):
            return (), None, {}  # the fault is its container's
        return ("process",), process, {"component": place}


def _records(place: str, kinds: Iterable[Target], target: Any, named: dict[str, str]) -> Iterator[FaultRecord]:
    for fault in (fault for kind in kinds for fault in FAULTS_OF[kind]):
        yield from (_record(fault, place, {**named, **found}) for found in fault.present(target))


def _record(fault: Fault, place: str, values: dict[str, Any]) -> FaultRecord:
    subject = partition_name(values["groups"]) if "groups" in values else place
    if values.get("one_way"):
        subject = f"{values['a']} → {values['b']}"
    return FaultRecord(
        id=f"fault/{fault.name}/{place if fault.target != 'network' else subject}", fault=fault.name, subject=subject,
        arguments=fault.to_request(values),
    )
