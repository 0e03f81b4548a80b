"""Injected faults of the programs in a machine's containers: crashes, hangs and memory leaks.

They act only on the program. The kubelet and the kernel's out-of-memory killer react as they always do.
"""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass, field
from typing import NamedTuple

from orrery.kernel import SECOND, localized
from orrery.kernel.bounded import BoundedDict
from orrery.kernel.faults import ContainerFault
from orrery.kernel.suspension import Suspension
from orrery.node.behaviour import failing
from orrery.node.containerd.machine_state import MachineState
from orrery.node.containerd.out_of_memory import OutOfMemoryKiller
from orrery.node.containerd.running import Running
from orrery.node.events import ProgramFaultChanged
from orrery.userland.image import MIB
from orrery.userland.program import Behaviour, Launch

CRASHES = ("crash-container", "crash-loop")
LAST_WORDS = "fatal error: injected crash"
LEAKS_FOR_S = 60  # until the container's limit, or the machine's memory, is used up
HITS_KEPT = 500
# A leak takes a machine's last memory slowly, so that the kubelet's periodic check comes before the kernel's killer.
_LAST_BYTES, _LAST_BYTES_A_SECOND = 150 * MIB, 4 * MIB


@dataclass(slots=True, eq=False)
class InjectedFault:
    """``flow``: of the input. ``undo``: what a repair has to do. ``until_ns`` None: it lasts."""

    name: ContainerFault
    container: ContainerOnMachine
    flow: int
    from_ns: int
    until_ns: int | None = None
    undo: list[Callable[[], object]] = field(default_factory=list)


class ContainerOnMachine(NamedTuple):
    """The target of a fault. ``pod``: "namespace/name"."""

    faults: ProgramFaults
    pod: str
    uid: str
    name: str

    @property
    def place(self) -> str:
        return f"{self.pod}/{self.name}"

    @property
    def running(self) -> Running | None:
        there = self.faults.machine.containers_of(self.uid)
        return next((each for each in there if each.launch.container == self.name), None)

    def runs(self, component: str) -> bool:
        return (running := self.running) is not None and any(each.id == component for each in running.processes)

    def has(self, fault: ContainerFault) -> bool:
        return any(each.name == fault for each in self.faults.of(self.uid, self.name))

    def refusal(self, fault: ContainerFault) -> str:
        """A crash loop may also begin between two runs of the container."""
        machine = self.faults.machine
        if self.running is not None or (fault == "crash-loop" and machine.host.up and machine.answering(self.uid)):
            return ""
        return localized(
            "the container {name} of {pod} is not running: try again once it has started", name=self.name, pod=self.pod,
        )

    def inject(self, fault: ContainerFault) -> None:
        if not self.has(fault):
            self.faults.inject(fault, self)

    def repair(self, fault: ContainerFault) -> None:
        for each in self.faults.of(self.uid, self.name):
            if each.name == fault:
                self.faults.repair(each)


class ProgramFaults:
    """A hang or a leak ends with its container, a crash with the restart, and a crash loop with the Pod's sandbox.
    ``hits``: by container id, the last fault that has crashed it, hung it or used up its memory; the newest last."""

    def __init__(self, machine: MachineState, memory: OutOfMemoryKiller, end: Callable[[Running, int], None]) -> None:
        self.machine = machine
        self.present: list[InjectedFault] = []
        self.hits = BoundedDict[str, InjectedFault](HITS_KEPT)
        self._memory, self._end = memory, end
        self._kernel = machine.host.kernel

    def of(self, uid: str, container: str = "") -> list[InjectedFault]:
        """The present faults of a container, or of a whole Pod."""
        return [each for each in self.present if each.container.uid == uid and container in ("", each.container.name)]

    def inject(self, name: ContainerFault, container: ContainerOnMachine) -> None:
        fault = InjectedFault(name, container, self._kernel.cause.flow, self._kernel.now_ns)
        self.present.append(fault)
        if self._lost_power not in self.machine.host.on_crash:
            self.machine.host.on_crash.append(self._lost_power)
        if (running := container.running) is not None:
            if name in CRASHES:
                self._note_hit(running.id, fault)
                running.log.write_error(f"{LAST_WORDS}\n")
                self._end(running, 1)
            elif name == "hang-container":
                self._hang(running, fault)
            else:
                self._leak(running, fault)
        self._report(fault)

    def repair(self, fault: InjectedFault) -> None:
        for undo in fault.undo:
            undo()
        self._drop(fault)

    def at_start(self, container_id: str, uid: str, launch: Launch, behaviour: Behaviour) -> Behaviour:
        """How a container that is about to start will behave."""
        for fault in self.of(uid, launch.container) if launch.container else ():
            if fault.name == "crash-loop":
                self._note_hit(container_id, fault)
                behaviour = failing(Behaviour(behaviour.argv), LAST_WORDS)
            else:
                self._drop(fault)
        return behaviour

    def at_end(self, running: Running, *, is_out_of_memory: bool) -> None:
        """A container or a sandbox has ended."""
        for fault in self.of(running.pod_uid, running.launch.container):
            if fault.name == "leak-memory" and is_out_of_memory:
                self._note_hit(running.id, fault)
            if fault.name not in CRASHES or not running.launch.container:
                self._drop(fault, is_out_of_memory=is_out_of_memory)

    def at_eviction(self, uid: str) -> None:
        """The kubelet evicts a Pod because the machine is short of memory."""
        for fault in self.of(uid):
            if fault.name == "leak-memory" and (running := fault.container.running) is not None:
                self._note_hit(running.id, fault)

    def _hang(self, running: Running, fault: InjectedFault) -> None:
        self._note_hit(running.id, fault)
        running.is_hung = True
        fault.undo += [running.resume, Suspension(running.host, running.tasks).end]
        for process in running.processes:
            process.hang()
            fault.undo.append(process.resume)

    def _leak(self, running: Running, fault: InjectedFault) -> None:
        machine, kernel, leaked = self.machine, self._kernel, 0
        limit = running.interior.memory_bytes or running.interior.pod_memory_bytes or machine.hardware.memory_bytes
        usual = min(limit - running.memory_bytes(), self._free_bytes()) // LEAKS_FOR_S

        def grow() -> None:
            nonlocal leaked
            if fault.until_ns is not None:
                return
            leaks = sum(each.name == fault.name for each in self.present)
            most = max(_LAST_BYTES_A_SECOND, (self._free_bytes() - _LAST_BYTES) // 2) // leaks
            more = min(max(usual, MIB // 16), most)
            leaked += more
            running.meter.hold(kernel.now_ns, 0, more)
            kernel.call_at(kernel.now_ns + SECOND, grow)
            self._memory.check()

        fault.undo.append(lambda: running.meter.hold(kernel.now_ns, 0, -leaked))
        kernel.call_at(kernel.now_ns + SECOND, grow)

    def _free_bytes(self) -> int:
        return self.machine.hardware.memory_bytes - self.machine.memory_bytes()

    def _note_hit(self, container_id: str, fault: InjectedFault) -> None:
        self.hits.renew(container_id, fault)

    def _lost_power(self, host: str) -> None:
        for fault in [*self.present]:
            self._drop(fault)

    def _drop(self, fault: InjectedFault, *, is_out_of_memory: bool = False) -> None:
        self.present.remove(fault)
        fault.until_ns, fault.undo = self._kernel.now_ns, []
        self._report(fault, is_out_of_memory=is_out_of_memory)

    def _report(self, fault: InjectedFault, *, is_out_of_memory: bool = False) -> None:
        _, pod, uid, name = fault.container
        number = self._kernel.trace.emit(ProgramFaultChanged(
            source=self.machine.host.name, pod=pod, uid=uid, container=name, fault=fault.name,
            is_present=fault.until_ns is None, is_out_of_memory=is_out_of_memory,
        ))
        if fault.name == "hang-container":
            self._kernel.fault_causes.note(f"program {uid}/{name}", number if fault.until_ns is None else 0)
