"""Machines with an etcd member and an API server each, clients on a machine of their own, and what etcd stored."""

from __future__ import annotations

from collections.abc import Awaitable, Callable, Sequence

from orrery.apiserver import ApiServer, ApiServerConfig
from orrery.chaos.etcd.random_faults import KINDS as ETCD_KINDS
from orrery.chaos.etcd.random_faults import Kinds, inputs, kernel_fault
from orrery.chaos.script import ScriptedFault
from orrery.client import ApiClient
from orrery.etcd.events import EtcdApplied
from orrery.etcd.member import EtcdMember
from orrery.kernel import MILLISECOND, SECOND, Address, Kernel, Process, TraceEvent, sleep
from orrery.machinery.etcd_ports import CLIENT_PORT

API_PORT = 6443
SHARED_KINDS = ("crash", "power", "hang", "cut", "slow", "lossy", "client-cut", "partition")
ROOT = ("root", ("system:masters",))


KINDS: Kinds = {
    "server-crash": kernel_fault("crash-process", process="kube-apiserver"),
    "server-hang": kernel_fault("hang-process", process="kube-apiserver"),
    **{kind: ETCD_KINDS[kind] for kind in SHARED_KINDS},
}


class ApiWorld:
    def __init__(self, seed: int, members: int) -> None:
        self.kernel = Kernel(seed)
        self.kernel.trace.hashing = False
        self.hosts = tuple(f"cp-{number + 1}" for number in range(members))
        self.servers: dict[str, ApiServer] = {}
        self.history: dict[int, dict[str, str | None]] = {}  # revision, key: the stored text, None for a deletion
        self.injected: dict[str, int] = {}
        self.kernel.trace.subscribe(self._on_event)
        for number, host in enumerate(self.hosts):
            self.kernel.add_host(host, ip=f"10.0.0.{11 + number}", role="control-plane")
        for host in self.hosts:
            self.kernel.hosts[host].add_process("etcd", self._etcd)
            self.kernel.hosts[host].add_process("kube-apiserver", self._serve(host))
        client_host = self.kernel.add_host("client", ip="10.0.0.100", role="client")
        self.process = client_host.add_process("tester", _idle)
        self.kernel.run(self._booted())

    def _etcd(self, process: Process) -> Awaitable[object]:
        return EtcdMember(process, self.hosts).run()

    def _serve(self, host: str) -> Callable[[Process], Awaitable[object]]:
        config = ApiServerConfig(etcd_endpoints=tuple(Address(name, CLIENT_PORT) for name in self.hosts))

        def main(process: Process) -> Awaitable[object]:
            server = self.servers[host] = ApiServer(process, config)
            return server.run()

        return main

    async def _booted(self) -> None:
        while len(self.servers) < len(self.hosts) or not all(one.bootstrapped for one in self.servers.values()):
            await sleep(100 * MILLISECOND)

    def _on_event(self, event: TraceEvent) -> None:
        if type(event) is EtcdApplied and event.revision not in self.history:
            changes: dict[str, str | None] = {key: value for key, value, _, _ in event.puts}
            self.history[event.revision] = changes | dict.fromkeys(event.deletes)

    def connect(self, host: str, who: tuple[str, tuple[str, ...]] = ROOT) -> ApiClient:
        return ApiClient(self.process, Address(host, API_PORT), user=who[0], groups=who[1], timeout_ns=5 * SECOND)

    def play(self, script: Sequence[ScriptedFault], until_ns: int) -> None:
        """Run with these faults, whose times count from now."""
        begins_ns = self.kernel.now_ns
        for at_ns, name, arguments in inputs(script, self.hosts, KINDS):
            if at_ns > until_ns:
                break
            self.kernel.run_until(begins_ns + at_ns)
            try:
                done = self.kernel.faults.apply(name, **arguments) > 0
            except ValueError:
                continue  # for example a process on a host that is down
            self.injected[name] = self.injected.get(name, 0) + done
        self.kernel.run_until(begins_ns + until_ns)


async def _idle(process: Process) -> None:
    while True:
        await sleep(1000 * SECOND)
