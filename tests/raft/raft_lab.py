"""A test bench for schedules: nothing happens unless the test says so, and everything is recorded.

    lab = Lab()                    three members n1, n2, n3, with disks that write at once
    lab.timeout("n1")              its deadline is reached
    lab.deliver("n1", "n2")        what n1 has sent to n2 arrives, in order
    lab.settle()                   deliver all messages, and those that they cause, until there are none
    lab.change("n1", ("add-learner", "n4"))   after Lab(founded=True) and lab.join("n4")
    lab.transcript                 lines such as "n1 -> n2 Append 3+1 commit 2"
"""

from __future__ import annotations

from orrery.chaos.raft.disk import RaftDisk
from orrery.chaos.raft.invariants import seen
from orrery.etcd.raft_checkers import RaftCheckers
from orrery.raft.entries import Entry, HardState
from orrery.raft.membership import ChangeKind, ConfChange, ConfChangeSingle, ConfState, Transition, bootstrap_changes
from orrery.raft.messages import (
    AppendEntries,
    AppendEntriesResponse,
    Heartbeat,
    HeartbeatResponse,
    InstallSnapshot,
    InstallSnapshotResponse,
    Proposal,
    RaftMessage,
    ReadIndexRequest,
    ReadIndexResponse,
    TimeoutNow,
    TransferRequest,
    VoteRequest,
    VoteResponse,
)
from orrery.raft.node import Raft
from orrery.raft.outputs import Apply, Output, Persist, ReadReady, Restore, RoleChanged, VoteCount, VoteDecision
from orrery.raft.timing import Limits

SECOND = 1_000_000_000


class Lab:
    def __init__(
        self,
        *,
        members: int = 3,
        raft_class: type[Raft] = Raft,
        logs: dict[str, list[int]] | None = None,
        limits: Limits | None = None,
        founded: bool = False,
        lease_reads: bool = False,
    ):
        """`logs` gives the members initial entries by their terms, e.g. {"n1": [1, 1, 2]}. `founded`: the logs begin
        with the changes that created the group, so that others can join."""
        self.raft_class = raft_class
        self.names = [f"n{number + 1}" for number in range(members)]
        first = tuple(self.names)
        self.conf = ConfState() if founded else ConfState(first)  # what members start with
        self.limits = limits
        self.lease_reads = lease_reads
        self.now = 0
        self.checkers = RaftCheckers()
        self.transcript: list[str] = []
        self.wire: list[RaftMessage] = []
        self.disks = {name: RaftDisk() for name in self.names}
        self.applied: dict[str, list[Entry]] = {name: [] for name in self.names}
        self.nodes: dict[str, Raft] = {}
        self.reads: dict[str, int] = {}
        # members that have stopped applying, and the entries that they still have to apply
        self.lagging: dict[str, list[Entry]] = {}
        newest = max((max(terms) for terms in (logs or {}).values()), default=0)
        for name in self.names:
            terms = (logs or {}).get(name, [])
            self.disks[name].entries = [Entry(n + 1, term, f"{n + 1}.{term}") for n, term in enumerate(terms)]
            self.disks[name].hard = HardState(newest, "")
            if founded:
                self._found(self.disks[name], first)
            self.start(name)

    def _found(self, disk: RaftDisk, first: tuple[str, ...]) -> None:
        disk.entries = [Entry(number + 1, 1, change) for number, change in enumerate(bootstrap_changes(first))]
        disk.hard, disk.commit = HardState(1, ""), len(first)

    def join(self, name: str) -> None:
        """Start a member with an empty disk that waits to be added."""
        self.names.append(name)
        self.disks[name] = RaftDisk()
        self.start(name)

    def start(self, name: str) -> None:
        disk = self.disks[name]
        log = disk.log()
        self.checkers.saw_restart(name, [seen(entry) for entry in disk.entries], first_index=log.first_index)
        self.applied[name] = []
        self.lagging.pop(name, None)
        self.nodes[name] = self.raft_class(
            name, self.conf, between=lambda low, high: low, now_ns=self.now, hard=disk.hard, log=log,
            limits=self.limits, commit=disk.commit, lease_reads=self.lease_reads, size_of=size_of,
        )
        self._carry_out(name)

    def crash(self, name: str) -> None:
        del self.nodes[name]

    def timeout(self, name: str) -> None:
        node = self.nodes[name]
        self.now = max(self.now, node.deadline_ns)
        node.tick(self.now)
        self._carry_out(name)

    def wait(self, duration: int) -> None:
        """Let time pass without calling any timer."""
        self.now += duration

    def step(self, message: RaftMessage) -> None:
        node = self.nodes.get(message.target)
        if node is not None:
            node.step(message, self.now)
            self._carry_out(message.target)

    def deliver(self, source: str, target: str) -> None:
        batch = [message for message in self.wire if (message.source, message.target) == (source, target)]
        self.wire = [message for message in self.wire if (message.source, message.target) != (source, target)]
        for message in batch:
            self.step(message)

    def drop(self, source: str = "", target: str = "") -> list[RaftMessage]:
        """Remove messages (from `source`, to `target`) from the wire and return them; they may be delivered later."""
        lost = [m for m in self.wire if m.source == (source or m.source) and m.target == (target or m.target)]
        self.wire = [m for m in self.wire if m not in lost]
        return lost

    def settle(self, *, among: tuple[str, ...] = ()) -> None:
        """Deliver messages until there are none; with `among` only between these members, the rest is lost."""
        while self.wire:
            message = self.wire.pop(0)
            if not among or (message.source in among and message.target in among):
                self.step(message)

    def elect(self, name: str, *, among: tuple[str, ...] = ()) -> None:
        """Make `name` win an election, once no member has heard from a leader for an election timeout."""
        self.now += 3 * SECOND
        for _ in range(2):
            self.timeout(name)
            self.settle(among=among)
            if self.nodes[name].role.name == "leader":
                return

    def elect_quietly(self, name: str, *, voters: tuple[str, ...]) -> None:
        """Make `name` win with these votes. Messages that it sends as leader stay on the wire, others are lost."""
        self.now += 3 * SECOND
        self.drop()
        for _ in range(4):
            self.timeout(name)
            for _ in ("pre-vote", "vote"):
                for voter in voters:
                    self.deliver(name, voter)
                for voter in voters:
                    self.deliver(voter, name)
            if self.nodes[name].role.name == "leader":
                self.wire = [message for message in self.wire if isinstance(message, AppendEntries)]
                return
        raise AssertionError(f"{name} was not elected")

    def propose(self, name: str, data: object) -> bool:
        taken = self.nodes[name].propose(data, self.now)
        self._carry_out(name)
        return taken

    def change(self, name: str, *changes: tuple[ChangeKind, str], transition: Transition = "auto") -> bool:
        asked = ConfChange(tuple(ConfChangeSingle(kind, member) for kind, member in changes), transition)
        taken = self.nodes[name].propose_change(asked, self.now)
        self._carry_out(name)
        return taken

    def transfer(self, name: str, target: str) -> bool:
        begun = self.nodes[name].transfer(target, self.now)
        self._carry_out(name)
        return begun

    def beat(self, name: str, *, among: tuple[str, ...] = ()) -> None:
        """Deliver a round of heartbeats and all messages that follow from it."""
        self.timeout(name)
        self.settle(among=among)

    def conf_of(self, name: str) -> str:
        return str(self.nodes[name].conf)

    def lines_since(self, start: int, *words: str) -> list[str]:
        """The lines of the transcript since then that contain one of these words."""
        return [line for line in self.transcript[start:] if not words or any(word in line for word in words)]

    def read(self, name: str, context: str) -> bool:
        taken = self.nodes[name].read(context, self.now)
        self._carry_out(name)
        return taken

    def leader(self) -> str:
        leading = [(node.term, name) for name, node in self.nodes.items() if node.role.name == "leader"]
        return max(leading)[1] if leading else ""

    def terms(self, name: str) -> list[int]:
        return [entry.term for entry in self.disks[name].entries]

    def note(self, member: str, output: Output) -> None:
        self.transcript.append(describe(member, output))

    def _carry_out(self, name: str) -> None:
        node = self.nodes[name]
        while outputs := node.take():
            for output in outputs:
                self.note(name, output)
                self._do(name, node, output)

    def _do(self, name: str, node: Raft, output: Output) -> None:
        if isinstance(output, Persist):
            self.disks[name].write(output)
            if output.snapshot is not None:
                self.checkers.saw_snapshot(name, output.snapshot.index)
            self.checkers.saw_log(name, [seen(e) for e in output.entries], truncate_from=output.truncate_from)
            if output.entries:
                node.persisted(output.entries[-1], self.now)
        elif isinstance(output, RoleChanged):
            self.checkers.saw_role(name, output.role, output.term)
        elif isinstance(output, Apply):
            if name in self.lagging:
                self.lagging[name].extend(output.entries)
            else:
                self._apply(name, output.entries)
        elif isinstance(output, ReadReady):
            self.reads[output.context] = output.index
        elif not isinstance(output, Restore | VoteDecision | VoteCount):
            self.wire.append(output)

    def lag(self, name: str) -> None:
        """Stop `name` from applying entries."""
        self.lagging[name] = []

    def catch_up(self, name: str) -> None:
        self._apply(name, tuple(self.lagging.pop(name)))
        self._carry_out(name)

    def _apply(self, name: str, entries: tuple[Entry, ...]) -> None:
        self.applied[name].extend(entries)
        for entry in entries:
            self.checkers.saw_applied(name, seen(entry))
            if isinstance(entry.data, ConfChange):
                self.nodes[name].apply_change(entry, self.now)


def describe(member: str, output: Output) -> str:
    """One line for each command."""
    match output:
        case Persist(hard, entries, truncate_from):
            parts = [f"term {hard.term} vote {hard.vote or 'nobody'}"] if hard else []
            parts += [f"cut at {truncate_from}"] if truncate_from else []
            parts += [f"entry {entry.index} of {entry.term}" for entry in entries]
            parts += [f"snapshot {output.snapshot.index}"] if output.snapshot else []
            return f"{member} writes {', '.join(parts)}"
        case RoleChanged(role, term, leader):
            return f"{member} is {role} of {term}" + (f" under {leader}" if leader not in ("", member) else "")
        case Apply(entries):
            return f"{member} applies {', '.join(str(entry.index) for entry in entries)}"
        case Restore(snapshot):
            return f"{member} restores {snapshot.index}"
        case VoteDecision(candidate, term, pre, granted, reason):
            return f"{member} {'grants' if granted else 'refuses'} {candidate} {'pre-' * pre}vote {term}: {reason}"
        case VoteCount(term, pre, granted, refused, needed, outcome):
            return f"{member} counts {len(granted)} for, {len(refused)} against, of {needed}: {outcome}"
        case ReadReady(context, index):
            return f"{member} may read {context} at {index}"
        case VoteRequest(_, target, term, last_index, last_term, pre):
            return f"{member} -> {target} {'Pre' * pre}Vote {term}, log {last_index} of {last_term}"
        case VoteResponse(_, target, term, granted, pre):
            return f"{member} -> {target} {'Pre' * pre}Ballot {term} {'yes' if granted else 'no'}"
        case AppendEntries(_, target, term, prev_index, _, entries, commit):
            return f"{member} -> {target} Append {term}, {len(entries)} after {prev_index}, commit {commit}"
        case AppendEntriesResponse(_, target, term, accepted, index, hint_index, _):
            return f"{member} -> {target} {'Accept' if accepted else 'Refuse'} {term}, {index}" + (
                "" if accepted else f" hint {hint_index}"
            )
        case Heartbeat(_, target, term, commit, context):
            return f"{member} -> {target} Heartbeat {term}, commit {commit}" + (f", read {context}" if context else "")
        case HeartbeatResponse(_, target, term, context):
            return f"{member} -> {target} Answer {term}" + (f", read {context}" if context else "")
        case InstallSnapshot(_, target, term, snapshot, offset, chunk, size_bytes):
            part = f", bytes {offset} to {offset + len(chunk)} of {size_bytes}" if size_bytes else ""
            return f"{member} -> {target} Snapshot {term}, {snapshot.index}{part}"
        case InstallSnapshotResponse(_, target, term, index, offset):
            return f"{member} -> {target} Snapshot {index}: {offset} bytes"
        case TransferRequest(_, target, transferee):
            return f"{member} -> {target} Transfer to {transferee}"
        case TimeoutNow(_, target, term):
            return f"{member} -> {target} TimeoutNow {term}"
        case Proposal(_, target, data):
            return f"{member} -> {target} Propose {data}"
        case ReadIndexRequest(_, target, context):
            return f"{member} -> {target} Read {context}"
        case ReadIndexResponse(_, target, _, index, context):
            return f"{member} -> {target} ReadIndex {context} {index}"
    raise AssertionError(output)


def size_of(data: object) -> int:
    """The length of a string; 0 for anything else."""
    return len(data) if isinstance(data, str) else 0
