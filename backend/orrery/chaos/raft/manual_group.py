"""A group in which a schedule controls every message and timer, for interleavings that random faults do not show.

    group = ManualGroup(5)           members n1 ... n5, with disks that write at once
    group.timeout("n1")              its deadline is reached
    group.deliver("n1", "n2")        what n1 has sent to n2 arrives, in order
    group.settle(among=("n1", "n2")) deliver messages between these until there are none; all others are lost
    group.drop(...)                  messages are lost, or kept by the schedule and delivered later

The invariants are those of the tests with random faults.
"""

from __future__ import annotations

from typing import Any

from orrery.chaos.raft.host import RaftHost
from orrery.chaos.raft.world import FATAL_ERRORS, SECOND, RaftWorld
from orrery.raft.messages import AppendEntries
from orrery.raft.outputs import Persist


class ManualGroup(RaftWorld):
    def __init__(self, members: int = 3, **options: Any) -> None:
        self.wire: list[Any] = []
        super().__init__(0, members=members, **options)

    # -------------------------------------------------------------------------------------------- what is different

    def send(self, host: RaftHost, message: Any) -> None:
        self.wire.append(message)

    def write(self, host: RaftHost, persist: Persist) -> bool:
        host.disk.write(persist)
        if persist.entries and host.node is not None:
            host.node.persisted(persist.entries[-1], self.now_ns)
        return False

    def arm(self, host: RaftHost, deadline_ns: int) -> None:
        pass

    # -------------------------------------------------------------------------------------------- what a schedule does

    def wait(self, duration_ns: int) -> None:
        """Let time pass without calling any timer."""
        self.now_ns += duration_ns

    def timeout(self, name: str) -> None:
        """The member's deadline is reached."""
        host = self.hosts[name]
        node = host.node
        assert node is not None
        self.now_ns = max(self.now_ns, node.deadline_ns)
        node.tick(self.now_ns)
        self.after_input(host, node)

    def deliver(self, source: str, target: str) -> None:
        for message in self.drop(source, target):
            self.step(message)

    def step(self, message: Any) -> None:
        """Deliver a message, perhaps again. An error of the member breaks an invariant too."""
        try:
            self.deliver_now(message)
        except FATAL_ERRORS as error:
            self.fatal_error(error)

    def drop(self, source: str = "", target: str = "") -> list[Any]:
        """Remove messages (from `source`, to `target`) from the wire and return them."""
        lost = [m for m in self.wire if m.source == (source or m.source) and m.target == (target or m.target)]
        self.wire = [m for m in self.wire if not any(m is other for other in lost)]
        return lost

    def settle(self, among: tuple[str, ...] = (), most: int = 2000) -> None:
        """Deliver messages until there are none; with `among` only between these members."""
        while self.wire and most:
            message = self.wire.pop(0)
            most -= 1
            if not among or (message.source in among and message.target in among):
                self.step(message)

    def role(self, name: str) -> str:
        node = self.hosts[name].node
        return node.role.name if node is not None else "down"

    def elect(self, name: str, voters: tuple[str, ...], *, quietly: bool = False) -> None:
        """Make `name` win an election with these votes. Quietly: what it sends as leader stays on the wire; all other
        messages are lost."""
        self.now_ns += 3 * SECOND
        self.drop()
        for _ in range(4):
            self.timeout(name)
            for _ in ("pre-vote", "vote"):
                for voter in voters:
                    self.deliver(name, voter)
                for voter in voters:
                    self.deliver(voter, name)
            if self.role(name) == "leader":
                self.wire = [message for message in self.wire if isinstance(message, AppendEntries)]
                if not quietly:
                    self.settle((name, *voters))
                return
        raise AssertionError(f"{name} was not elected")

    def terms(self, name: str) -> list[int]:
        """The terms of the entries on a disk, after the term before the first one."""
        disk = self.hosts[name].disk
        return [disk.base[1], *(entry.term for entry in disk.entries)]
