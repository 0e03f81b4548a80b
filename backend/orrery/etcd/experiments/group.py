"""A group of etcd members and a client's process, alone on a kernel."""

from collections.abc import Awaitable, Callable

from orrery.etcd.client import Client
from orrery.etcd.member import EtcdMember
from orrery.etcd.options import MemberOptions
from orrery.kernel import SECOND, Address, Kernel, Process, sleep
from orrery.machinery.etcd_ports import CLIENT_PORT

SIZES = (1, 2, 3, 4, 5, 6, 7)
SNAPSHOT_ENTRIES = 60  # few, so that snapshots are made and sent within seconds
STARTS_WITHIN_NS = 5 * SECOND


class EtcdGroup:
    def __init__(self, kernel: Kernel, members: int) -> None:
        self.kernel = kernel
        self.kernel.trace.hashing = False  # nobody needs the digest of an experiment
        self.hosts = tuple(f"cp-{number + 1}" for number in range(members))
        self.spares: list[str] = []  # hosts of members that were added
        self.members: dict[str, EtcdMember] = {}
        for number, host in enumerate(self.hosts):
            self.kernel.add_host(host, ip=f"10.0.0.{11 + number}", role="control-plane")
        for host in self.hosts:
            self.kernel.hosts[host].add_process("etcd", self._main(host))
        client_host = self.kernel.add_host("client", ip="10.0.0.100", role="client")
        self.process = client_host.add_process("tester", _idle)

    def _main(self, host: str, *, joins: bool = False) -> Callable[[Process], Awaitable[object]]:
        options = MemberOptions(
            snapshot_entries=SNAPSHOT_ENTRIES, catch_up_entries=SNAPSHOT_ENTRIES // 2, existing=joins
        )

        def main(process: Process) -> Awaitable[object]:
            member = self.members[host] = EtcdMember(process, self.hosts, options=options)
            return member.run()

        return main

    def run_until_elected(self) -> None:
        self.kernel.run_until(STARTS_WITHIN_NS)
        while not self.leader():
            self.kernel.run_for(SECOND)

    def client(self, *hosts: str, timeout_ns: int = 4 * SECOND) -> Client:
        addresses = [Address(host, CLIENT_PORT) for host in hosts or self.hosts]
        return Client(self.process, addresses, request_timeout_ns=timeout_ns)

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


async def _idle(process: Process) -> None:
    while True:
        await sleep(1000 * SECOND)
