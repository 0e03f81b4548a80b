"""etcd members and clients on the kernel, and what they did."""

from __future__ import annotations

from collections.abc import Awaitable, Callable

from orrery.etcd.client import Client
from orrery.etcd.events import EtcdApplied
from orrery.etcd.member import EtcdMember
from orrery.etcd.options import MemberOptions
from orrery.kernel import SECOND, Address, Kernel, Process, TraceEvent, sleep
from orrery.machinery.etcd_ports import CLIENT_PORT
from orrery.simtest.etcd.admin_requests import ADMIN_REQUESTS, send_admin_request
from orrery.simtest.etcd.checks import Change, RevisionHistory
from orrery.simtest.etcd.clients import EtcdClients
from orrery.simtest.etcd.durability import DurabilityChecker
from orrery.simtest.etcd.random_faults import inputs
from orrery.simtest.outcome import BrokenInvariant
from orrery.simtest.script import ScriptedFault

SNAPSHOT_ENTRIES = 60  # few, so that snapshots are made and sent within seconds


class EtcdWorld:
    def __init__(self, seed: int, *, members: int = 3) -> None:
        self.kernel = Kernel(seed)
        self.kernel.trace.hashing = False  # nobody needs the digest of a test
        self.hosts = tuple(f"cp-{number + 1}" for number in range(members))
        self.spares: list[str] = []  # hosts of members that were added
        self.members: dict[str, EtcdMember] = {}
        self.history = RevisionHistory()
        self.injected: dict[str, int] = {}
        self.deleted_ns: dict[str, int] = {}  # when a key was first applied as deleted
        self.promises = DurabilityChecker(self.kernel)
        self.kernel.trace.subscribe(self._on_event)
        for number, host in enumerate(self.hosts):
            self.kernel.add_host(host, ip=f"10.0.0.{11 + number}", role="control-plane")
        for host in self.hosts:
            self.kernel.hosts[host].add_process("etcd", self._main(host))
        client_host = self.kernel.add_host("client", ip="10.0.0.100", role="client")
        self.process = client_host.add_process("tester", _idle)
        self.clients = EtcdClients(self.process, self.hosts, self.client, seed)

    def _main(self, host: str, *, joins: bool = False) -> Callable[[Process], Awaitable[object]]:
        options = MemberOptions(
            snapshot_entries=SNAPSHOT_ENTRIES, catch_up_entries=SNAPSHOT_ENTRIES // 2, existing=joins
        )

        def main(process: Process) -> Awaitable[object]:
            member = self.members[host] = EtcdMember(process, self.hosts, options=options)
            return member.run()

        return main

    def add_spare(self) -> str:
        """A host for another member, which is not started yet."""
        number = len(self.hosts) + len(self.spares) + 1
        host = f"cp-{number}"
        self.kernel.add_host(host, ip=f"10.0.0.{10 + number}", role="control-plane")
        self.spares.append(host)
        return host

    def join(self, host: str) -> None:
        if "etcd" not in self.kernel.hosts[host].processes:
            self.kernel.hosts[host].add_process("etcd", self._main(host, joins=True))

    def _on_event(self, event: TraceEvent) -> None:
        self.promises.see(event)
        if type(event) is EtcdApplied:
            changes: tuple[Change, ...] = tuple((key, value) for key, value, _, _ in event.puts)
            changes += tuple((key, None) for key in event.deletes)
            self.history.applied(event.member, event.revision, changes)
            for key in event.deletes:
                self.deleted_ns.setdefault(key, self.kernel.now_ns)

    def client(self, *hosts: str, timeout_ns: int = 4 * SECOND) -> Client:
        addresses = [Address(host, CLIENT_PORT) for host in hosts or self.hosts]
        return Client(self.process, addresses, request_timeout_ns=timeout_ns)

    # -------------------------------------------------------------------------------------------- faults

    def play(self, script: list[ScriptedFault], until_ns: int) -> None:
        """Run with these faults; each begins and ends like an input of a run."""
        for at_ns, name, arguments in inputs(script, self.hosts):
            if at_ns > until_ns:
                break
            self.kernel.run_until(at_ns)
            try:
                if name in ADMIN_REQUESTS:
                    done = send_admin_request(self, name, str(arguments["host"]))
                else:
                    done = self.kernel.faults.apply(name, **arguments) > 0
                self.injected[name] = self.injected.get(name, 0) + done
            except ValueError:
                pass  # for example a process on a host that is down
        self.kernel.run_until(until_ns)

    # -------------------------------------------------------------------------------------------- at the end

    def alive(self) -> list[EtcdMember]:
        """The running members, including removed ones that do not know it yet."""
        found = [
            self.members[host]
            for host in (*self.hosts, *self.spares)
            if "etcd" in (processes := self.kernel.hosts[host].processes) and processes["etcd"].state == "running"
        ]
        return [member for member in found if hasattr(member, "raft")]

    def leader(self) -> str:
        """The host of the leader of the highest term among those alive, "" for none."""
        leading = [(m.raft.term, m.process.host.name) for m in self.alive() if m.raft.role.name == "leader"]
        return max(leading)[1] if leading else ""

    def expected(self) -> list[str]:
        """The hosts of all members that the leader's state contains and that have joined."""
        leader = self.leader()
        if not leader:
            return list(self.hosts)
        cluster = self.members[leader].state.cluster
        hosts = (cluster.name_of(member.id).partition("/")[0] for member in cluster.members)
        return [host for host in hosts if host in self.members]

    def disagreement(self) -> list[BrokenInvariant]:
        """Whether all members hold the same data, byte by byte."""
        wanted = self.expected()
        dumps = {
            member.name: member.machine.store.dump()
            for member in self.alive()
            if member.process.host.name in wanted
        }
        first = next(iter(dumps.values()), b"")
        return [
            BrokenInvariant("SameHistory", f"{name} holds different data from the others")
            for name, dump in dumps.items()
            if dump != first
        ]

    def not_recovered(self) -> list[BrokenInvariant]:
        """After all faults have ended, every member must be up, and one must lead."""
        here = [member.process.host.name for member in self.alive()]
        gone = [host for host in self.expected() if host not in here]
        broken = [BrokenInvariant("Convergence", f"{', '.join(gone)} did not come back")] if gone else []
        return broken if self.leader() else [*broken, BrokenInvariant("Convergence", "there is no leader")]

    def bugs(self) -> list[BrokenInvariant]:
        return [BrokenInvariant("NoCrash", f"{name}: {type(e).__name__}: {e}") for name, e in self.kernel.faults.bugs]


async def _idle(process: Process) -> None:
    while True:
        await sleep(1000 * SECOND)
