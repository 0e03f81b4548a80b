"""A simulated etcd cluster of three members, and its clients."""

from __future__ import annotations

from collections.abc import Awaitable, Callable
from dataclasses import replace
from typing import Any

from orrery.etcd.client import Client
from orrery.etcd.errors import EtcdError
from orrery.etcd.member import EtcdMember
from orrery.etcd.options import MemberOptions
from orrery.kernel import SECOND, Address, Kernel, MessageSent, Process, RpcFailure, TraceEvent, sleep
from orrery.machinery.etcd_ports import CLIENT_PORT

HOSTS = ("etcd-1", "etcd-2", "etcd-3")


class Cluster:
    def __init__(self, seed: int = 1, *, members: int = 3, **settings: Any) -> None:
        self.options = MemberOptions(**settings)
        self.kernel = Kernel(seed)
        self.hosts = tuple(f"etcd-{number + 1}" for number in range(members))
        self.members: dict[str, EtcdMember] = {}
        self.events: list[TraceEvent] = []
        self.kernel.trace.subscribe(self._keep)
        for number, host in enumerate(self.hosts):
            self.kernel.add_host(host, ip=f"10.0.0.{11 + number}", role="etcd")
        self.client_host = self.kernel.add_host("client", ip="10.0.0.100", role="client")
        for host in self.hosts:
            self.kernel.hosts[host].add_process("etcd", self._main(host, self.options))
        self.client_process = self.client_host.add_process("tester", _idle)
        self.client = self.new_client()

    def _main(self, host: str, options: MemberOptions) -> Callable[[Process], Awaitable[object]]:
        def main(process: Process) -> Awaitable[object]:
            member = self.members[host] = EtcdMember(process, self.hosts, options=options)
            return member.run()

        return main

    def join(self, host: str) -> None:
        """Start a member on a new host, with --initial-cluster-state existing."""
        if host not in self.kernel.hosts:
            self.kernel.add_host(host, ip=f"10.0.0.{11 + len(self.hosts)}", role="etcd")
            self.hosts += (host,)
        self.kernel.hosts[host].add_process("etcd", self._main(host, replace(self.options, existing=True)))

    def _keep(self, event: TraceEvent) -> None:
        if not isinstance(event, MessageSent) or not event.quiet:
            self.events.append(event)

    def new_client(self, *hosts: str) -> Client:
        return Client(self.client_process, [Address(host, CLIENT_PORT) for host in hosts or self.hosts])

    def run(self, coro: Any) -> Any:
        """Run a coroutine in the test client; returns its result or raises its error."""
        task = self.client_process.spawn(_caught(coro), name="test")
        while not task.done:
            self.kernel.run_for(SECOND // 100)
        result, error = task.result
        if error is not None:
            raise error
        return result

    def cluster_writes(self, count: int) -> None:
        """Start that many writes without waiting for the answers; the last ones are still in progress."""
        for number in range(count):
            self.client_process.spawn(_caught(self.client.put(b"w%d" % number, b"x" * 300)), name="write")
        self.wait(0.0035)

    def ask(self, host: str, body: object, kind: str = "Ask") -> Any:
        """One request to one member. Raises EtcdError."""

        async def work() -> object:
            channel = self.client_process.dial(Address(host, CLIENT_PORT), protocol="etcd")
            try:
                return await channel.call(kind, body, timeout_ns=20 * SECOND)
            except RpcFailure as failure:
                raise EtcdError(failure.code, failure.message) from None

        return self.run(work())

    def wait(self, seconds: float) -> None:
        self.kernel.run_for(int(seconds * SECOND))

    def fault(self, name: str, **arguments: Any) -> None:
        self.kernel.faults.apply(name, **arguments)

    def crash(self, host: str) -> None:
        self.fault("crash-process", component=f"{host}/etcd")

    def restart(self, host: str) -> None:
        self.fault("restart-process", component=f"{host}/etcd")

    def alive(self, host: str) -> bool:
        return self.kernel.hosts[host].processes["etcd"].state == "running"

    def leader(self) -> str:
        """The host of the running leader with the highest term, "" if there is none."""
        leading = [
            (member.raft.term, host)
            for host, member in self.members.items()
            if self.alive(host) and member.is_up and member.raft.role.name == "leader"
        ]
        return max(leading)[1] if leading else ""

    def wait_for_leader(self, *, other_than: str = "", seconds: int = 20) -> str:
        for _ in range(seconds * 100):
            self.wait(0.01)
            leader = self.leader()
            if (
                leader
                and leader != other_than
                and self.members[leader].raft.log.term_at(self.members[leader].raft.commit)
                == self.members[leader].raft.term
            ):
                return leader
        raise AssertionError("no leader was elected")

    def of(self, kind: type[TraceEvent]) -> list[Any]:
        return [event for event in self.events if isinstance(event, kind)]

    def agree(self) -> None:
        """Check that all running members have the same store, byte by byte."""
        dumps = [member.machine.store.dump() for host, member in self.members.items() if self.alive(host)]
        assert all(dump == dumps[0] for dump in dumps)

    def no_bugs(self) -> None:
        assert self.kernel.faults.bugs == []


async def _idle(process: Process) -> None:
    while True:
        await sleep(1000 * SECOND)


async def _caught(coro: Any) -> tuple[Any, BaseException | None]:
    try:
        return await coro, None
    except Exception as error:
        return None, error


async def error_message(coro: Any) -> str:
    try:
        await coro
    except EtcdError as error:
        return error.message
    return ""
