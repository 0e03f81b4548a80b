"""The CNI plugins of one host: a bridge, and addresses from the node's Pod CIDR.

The runtime runs them as programs on its host. Like the ``host-local`` plugin, they store one file for each allocated
address, so a leaked address stays allocated until it is released.
"""

from __future__ import annotations

from collections.abc import Callable
from ipaddress import IPv4Network, IPv6Network

from orrery.kernel import MILLISECOND, DiskFull, Host, Message, Process, sleep
from orrery.node.events import NetworkPluginCalled

NETWORKS = "/var/lib/cni/networks/cbr0/"
NO_ADDRESSES = "0.0.0.0/32"  # the network of a node without a Pod CIDR
LAST = "/var/lib/cni/last_reserved_ip"
_ADD_NS = 40 * MILLISECOND
_DEL_NS = 15 * MILLISECOND


def paired_ipv6(ip: str, pod_cidr_ipv6: str) -> str:
    """With dual-stack a Pod has the same place in both of its node's networks, so that one file reserves both
    addresses: 10.244.1.10 goes with fd00:10:244:1::a."""
    return str(IPv6Network(pod_cidr_ipv6)[int(ip.rpartition(".")[2])])


class CniPlugins:
    """Calls the plugins: ``add`` and ``delete`` are CNI's ADD and DEL."""

    def __init__(self, process: Process, pod_cidr: str) -> None:
        self._process = process
        self._network = IPv4Network(pod_cidr or NO_ADDRESSES)

    async def add(self, sandbox_id: str, pod: str, uid: str) -> str:
        """Connects a sandbox to the network and returns its address. Raises OSError if no address is free."""
        process = self._process
        took_ns = _ADD_NS + process.random.below(_ADD_NS // 2)
        try:
            address = await self._execute("ADD", pod, sandbox_id, took_ns, lambda: self._reserve(sandbox_id))
        except BaseException:  # the caller gave up, perhaps just before the answer
            self.release(self.address_of(sandbox_id))
            raise
        none_left = f"failed to allocate for range 0: no IP addresses available in range set: {self._range}"
        error = "" if address else none_left
        process.emit(
            NetworkPluginCalled(
                command="ADD", pod=pod, uid=uid, sandbox=sandbox_id, ip=address, duration_ns=took_ns, error=error
            )
        )
        if error:
            raise OSError(error)
        return address

    async def delete(self, sandbox_id: str, pod: str, uid: str) -> None:
        """Disconnects a sandbox, if it is connected."""
        address = self.address_of(sandbox_id)
        if not address:
            return
        took_ns = _DEL_NS + self._process.random.below(_DEL_NS // 2)
        await self._execute("DEL", pod, sandbox_id, took_ns, lambda: self._free(address))
        self._process.emit(
            NetworkPluginCalled(
                command="DEL", pod=pod, uid=uid, sandbox=sandbox_id, ip=address, duration_ns=took_ns, error=""
            )
        )

    async def _execute(
        self, command: str, pod: str, sandbox_id: str, took_ns: int, work: Callable[[], str]
    ) -> str:
        """Runs the plugin as a separate process: request on stdin, answer on stdout. Raises its OSError."""
        process, host, network = self._process, self._process.host, self._process.kernel.network
        answered = process.event()
        found: list[str] = []
        errors: list[OSError] = []
        call = network.next_call()

        async def main(plugin: Process) -> None:
            await sleep(took_ns)
            try:
                found.append(work())
                result: dict[str, object] = {"ips": [found[0]]} if found[0] else {}
            except OSError as error:
                errors.append(error)
                result = {"msg": str(error)}
            answer = network.make(plugin.id, process.id, "cni", command, result, False, "response", call)
            network.post(host, host, answer, on_reply)

        def begin(message: Message, _: Host) -> None:
            network.trace_received(message)
            if host.processes.get(name) is plugin:
                plugin.start()

        def on_reply(message: Message, _: Host) -> None:
            network.trace_received(message)
            answered.set()

        name = f"{pod.partition('/')[2]}:bridge"
        name = name if name not in host.processes else f"{name}.{sandbox_id[:5]}"
        plugin = host.add_process(name, main, start=False, supervised=False)
        wanted = {"pod": pod, "sandbox": sandbox_id}
        network.post(
            host, host, network.make(process.id, plugin.id, "cni", command, wanted, False, "request", call), begin
        )
        try:
            await answered.wait()
        finally:
            plugin.end("killed")
            host.forget(plugin)
        if errors:
            raise errors[0]
        return found[0]

    def _free(self, address: str) -> str:
        self._process.disk.delete(NETWORKS + address)
        return ""

    def release(self, address: str) -> None:
        """Releases an address at once, if its sandbox was never created."""
        if address:
            self._process.disk.delete(NETWORKS + address)

    def address_of(self, sandbox_id: str) -> str:
        """The address of a sandbox; "" if it has none."""
        disk = self._process.disk
        owner = sandbox_id.encode()
        for path in disk.list(NETWORKS):
            if disk.read(path) == owner:
                return path.removeprefix(NETWORKS)
        return ""

    @property
    def _range(self) -> str:
        hosts = self._network
        return f"{hosts.network_address + 1}-{hosts.broadcast_address - 1}"

    def _reserve(self, sandbox_id: str) -> str:
        """The next free address after the last allocated one, wrapping around. The first address is the bridge's."""
        disk = self._process.disk
        usable = self._network.num_addresses - 3
        last = disk.read(LAST)
        begin = int(last) if last else 0
        for step in range(usable):
            index = (begin + step) % usable
            address = str(self._network.network_address + 2 + index)
            if not disk.exists(NETWORKS + address):
                try:
                    disk.write(NETWORKS + address, sandbox_id.encode())
                    disk.write(LAST, str(index + 1).encode())
                except DiskFull:
                    raise OSError(f"failed to write {NETWORKS}{address}: no space left on device") from None
                return address
        return ""
