"""etcd members and clients on the kernel, and what they did."""

from __future__ import annotations

from orrery.chaos.etcd.admin_requests import ADMIN_REQUESTS, send_admin_request
from orrery.chaos.etcd.checks import Change, RevisionHistory
from orrery.chaos.etcd.clients import EtcdClients
from orrery.chaos.etcd.durability import DurabilityChecker
from orrery.chaos.etcd.random_faults import inputs
from orrery.chaos.outcome import BrokenInvariant
from orrery.chaos.script import ScriptedFault
from orrery.etcd.events import EtcdApplied
from orrery.etcd.experiments.group import EtcdGroup
from orrery.kernel import Kernel, TraceEvent


class EtcdWorld(EtcdGroup):
    def __init__(self, seed: int, *, members: int = 3) -> None:
        kernel = Kernel(seed)
        self.history = RevisionHistory()
        self.injected: dict[str, int] = {}
        self.deleted_ns: dict[str, int] = {}  # when a key was first applied as deleted
        self.promises = DurabilityChecker(kernel)
        kernel.trace.subscribe(self._on_event)
        super().__init__(kernel, members)
        self.clients = EtcdClients(self.process, self.hosts, self.client, seed)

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
