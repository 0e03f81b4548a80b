"""A cluster loses one member after the other, the leader first, until it has no quorum."""

from __future__ import annotations

from dataclasses import dataclass

from orrery.etcd.errors import EtcdError
from orrery.etcd.events import RaftStateChanged
from orrery.etcd.experiments.group import EtcdGroup
from orrery.kernel import MILLISECOND, SECOND, Kernel, TraceEvent, sleep

LOSS_EVERY_NS = 5 * SECOND
PAUSE_NS = 100 * MILLISECOND  # between two writes
PATIENCE_NS = SECOND  # with one member, before trying another
DOWN = "down"


@dataclass(frozen=True, slots=True)
class Moment:
    """The members' roles from this time on: "follower", "pre-candidate", "candidate", "leader" or "down"."""

    at_ns: int
    roles: tuple[str, ...]


@dataclass(frozen=True, slots=True)
class LossResult:
    """Times count from when the cluster is ready. `writes_ns` are the times at which a client's writes were
    acknowledged; `borne` is the number of losses after which writes still succeeded."""

    members: int
    moments: tuple[Moment, ...]
    losses_ns: tuple[int, ...]
    writes_ns: tuple[int, ...]
    until_ns: int
    borne: int


class LossExperiment:
    """A running experiment: call `step` until it returns False, then `seen`."""

    def __init__(self, members: int, seed: int = 1) -> None:
        self._world = world = EtcdGroup(Kernel(seed), members)
        world.run_until_elected()
        self._begun_ns = world.kernel.now_ns
        self._roles = {host: world.members[host].raft.role.name for host in world.hosts}
        self._moments = [Moment(0, tuple(self._roles.values()))]
        self._losses_ns: list[int] = []
        # the end of each write, and how many members had been lost when it began
        self._writes: list[tuple[int, int]] = []
        world.kernel.trace.subscribe(self._on_event)
        world.process.spawn(self._write(), name="writer")

    @property
    def _now_ns(self) -> int:
        return self._world.kernel.now_ns - self._begun_ns

    def step(self, span_ns: int) -> bool:
        """Run for at most this time; returns whether the experiment continues."""
        kernel, members = self._world.kernel, len(self._roles)
        due_ns = (len(self._losses_ns) + 1) * LOSS_EVERY_NS
        kernel.run_for(min(span_ns, due_ns - self._now_ns))
        if self._now_ns < due_ns:
            return True
        if 2 * (members - len(self._losses_ns)) <= members:
            return False
        left = [host for host, role in self._roles.items() if role != DOWN]
        lost = self._world.leader() or left[0]
        self._losses_ns.append(self._now_ns)
        self._world.kernel.faults.apply("crash-host", host=lost)
        self._change(lost, DOWN)
        return True

    def result(self) -> LossResult:
        return LossResult(
            len(self._roles), tuple(self._moments), tuple(self._losses_ns), tuple(ended for ended, _ in self._writes),
            self._now_ns, max((lost for _, lost in self._writes), default=-1),
        )

    def _on_event(self, event: TraceEvent) -> None:
        if isinstance(event, RaftStateChanged):
            host = event.member.partition("/")[0]
            if self._roles[host] not in (event.role, DOWN):
                self._change(host, event.role)

    def _change(self, host: str, role: str) -> None:
        self._roles[host] = role
        self._moments.append(Moment(self._now_ns, tuple(self._roles.values())))

    async def _write(self) -> None:
        client = self._world.client(timeout_ns=PATIENCE_NS)
        while True:
            lost = len(self._losses_ns)
            try:
                await client.put(b"k", b"%d" % len(self._writes))
                self._writes.append((self._now_ns, lost))
            except EtcdError:
                pass
            await sleep(PAUSE_NS)


def lose(members: int) -> LossResult:
    losing = LossExperiment(members)
    while losing.step(SECOND):
        pass
    return losing.result()
