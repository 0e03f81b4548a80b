"""The kernel's out-of-memory killer: ends containers above their limit, and the least important ones when the whole
machine has no memory left."""

from __future__ import annotations

from collections.abc import Callable

from orrery.kernel import SECOND, Process, Queue, Timer
from orrery.node.containerd.machine_state import MachineState
from orrery.node.containerd.running import Running
from orrery.userland.system.memory import ALL_MEMORY

OOM_KILLED, OOM_CODE = "OOMKilled", 137
_FIRST_PID = 4000


class OutOfMemoryKiller:
    """``on_kill`` is called with the name and number of a process that was ended because the machine had no memory
    left."""

    def __init__(self, machine: MachineState, end: Callable[[Running, int, str], None]) -> None:
        self._end = end
        self.on_kill: Callable[[str, int], object] | None = None
        self._machine = machine
        self._timer: Timer | None = None
        self._kills = 0
        self._readers: list[tuple[Process, Queue[str]]] = []

    def follow(self, process: Process) -> Queue[str]:
        """The kernel's message about each kill from now on, while the process runs."""
        messages: Queue[str] = process.queue()
        self._readers = [*(each for each in self._readers if each[0].alive), (process, messages)]
        return messages

    def watch(self, running: Running) -> None:
        """Kills a new container when its programs hold more than the simulation allows."""
        machine = self._machine

        def exhausted(reason: str) -> None:
            if machine.running(running.id) is running:
                running.log.write_error(f"{reason}\n")
                running.meter.hold(machine.host.kernel.now_ns, 0, ALL_MEMORY)
                self.check()

        running.memory.on_exhausted = exhausted
        running.memory.of_machine = lambda: sum(each.memory.size for each in machine.every())

    def check(self) -> None:
        """Called when a container has begun to use more memory."""
        machine = self._machine
        now_ns = machine.host.kernel.now_ns
        for running in machine.every():
            if 0 < running.interior.memory_bytes < running.meter.memory_bytes(now_ns):
                self._kill(running, running.interior.memory_bytes)
        self._check_pods(now_ns)
        while machine.memory_bytes() > machine.hardware.memory_bytes:
            victims = [running for running in machine.every() if running.launch.container]
            if not victims:
                break
            self._kill(max(victims, key=self._score))
        self._check_again()

    def _kill(self, victim: Running, limit_bytes: int = 0) -> None:
        """``limit_bytes``: the limit that was reached; 0 if the machine's memory ran out."""
        machine = self._machine
        used = victim.meter.memory_bytes(machine.host.kernel.now_ns)
        program = (victim.behaviour.argv or (victim.launch.container,))[0].rpartition("/")[2]
        self._end(victim, OOM_CODE, OOM_KILLED)
        self._kills += 1
        pid, resident = _FIRST_PID + self._kills, min(used, limit_bytes or machine.hardware.memory_bytes)
        message = (
            f"{'Memory cgroup out' if limit_bytes else 'Out'} of memory: Killed process {pid} ({program}) "
            f"total-vm:{used // 1024}kB, anon-rss:{resident // 1024}kB, file-rss:0kB, shmem-rss:0kB, "
            f"UID:{victim.interior.files.user.uid} oom_score_adj:{victim.interior.oom_score}"
        )
        for process, messages in self._readers:
            if process.alive:
                messages.put(message)
        if not limit_bytes and self.on_kill is not None:
            self.on_kill(program, pid)

    def _check_pods(self, now_ns: int) -> None:
        """Ends the largest container of each Pod that is above the limit for all its containers together."""
        limited = [each for each in self._machine.every() if each.interior.pod_memory_bytes]
        for uid in dict.fromkeys(each.pod_uid for each in limited):
            there = [each for each in limited if each.pod_uid == uid]
            if sum(each.meter.memory_bytes(now_ns) for each in there) > there[0].interior.pod_memory_bytes:
                largest = max(there, key=lambda each: each.meter.memory_bytes(now_ns))
                self._kill(largest, largest.interior.pod_memory_bytes)

    def _score(self, running: Running) -> int:
        used = running.meter.memory_bytes(self._machine.host.kernel.now_ns)
        return used * 1000 // self._machine.hardware.memory_bytes + running.interior.oom_score

    def _check_again(self) -> None:
        """Sets a timer for the moment at which a growing container reaches a limit."""
        if self._timer is not None:
            self._timer.cancel()
            self._timer = None
        machine = self._machine
        now_ns = machine.host.kernel.now_ns
        growing = [running for running in machine.every() if running.meter.growth > 0]
        if not growing:
            return
        free = machine.hardware.memory_bytes - machine.memory_bytes()
        waits = [free * SECOND // sum(running.meter.growth for running in growing)] + [
            (running.interior.memory_bytes - running.meter.memory_bytes(now_ns)) * SECOND // running.meter.growth
            for running in growing if running.interior.memory_bytes
        ]
        waits += [self._until_pod_limit_ns(each, now_ns) for each in growing if each.interior.pod_memory_bytes]
        self._timer = machine.host.kernel.call_at(now_ns + max(0, min(waits)) + SECOND // 10, self.check)

    def _until_pod_limit_ns(self, running: Running, now_ns: int) -> int:
        """When the containers of a Pod together reach its limit."""
        there = self._machine.containers_of(running.pod_uid)
        free = running.interior.pod_memory_bytes - sum(each.meter.memory_bytes(now_ns) for each in there)
        return free * SECOND // sum(each.meter.growth for each in there)
