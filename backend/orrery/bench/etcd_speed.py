"""Measures etcd's members, store and watches, compared with a simple prototype and with a real etcd.

`baseline.json` contains the prototype's figures and the speed of a plain Python loop on that machine. Both sides
are divided by the speed of this loop, so that figures from different machines can be compared.
`python -m orrery.bench.etcd_speed` prints the figures of the current code, for the next baseline.

The simulation runs three members and their clients on one core, and its disk and network only take virtual time. A real
etcd has three processes, a real disk and gRPC over the loopback. The benchmark compares the writes that this machine
does in a second.
"""

import gc
import json
import sys
import time
from collections.abc import Awaitable, Callable
from typing import Any

from orrery.chaos.raft.profile import run as run_seed
from orrery.etcd.client import Client
from orrery.etcd.member import EtcdMember
from orrery.etcd.mvcc.store import MvccStore
from orrery.etcd.requests.kv import Put, Range
from orrery.kernel import MILLISECOND, SECOND, Address, Kernel, Process, sleep
from orrery.machinery.etcd_ports import CLIENT_PORT

BASELINE = "baseline.json"

CLIENTS = 32
WRITES = 40  # of each client
KEYS = 20_000
RANGES = 2_000
READS = 40  # of each client
BATCH = 125  # keys put by one transaction: etcd takes 128
WATCHERS = 100
CHANGES = 200
RAFT_TESTS = 40  # seeds, from 0 on
RAFT_TESTS_WANTED = 60.0  # a second of one core, on the machine of the baseline

FIGURES: dict[str, tuple[str, str]] = {
    "proposals": ("writes through three members, 32 clients", "writes/s"),
    "puts": ("puts into the store", "puts/s"),
    "ranges": ("ranges of 50 keys of 20,000", "ranges/s"),
    "watch": ("watch responses, 100 watches of one key", "responses/s"),
}


def measure_all(repetitions: int, done: Callable[[], object]) -> dict[str, float]:
    """The best of some repetitions of each, by the time of the core: what disturbs only makes slower."""
    sides: dict[str, Callable[[], tuple[int, float]]] = {
        "yardstick": yardstick, "proposals": proposals, "puts": puts, "ranges": ranges, "watch": watch,
        "raft_tests": raft_tests,
    }
    best = dict.fromkeys(sides, 0.0)
    for _ in range(repetitions):
        for name, side in sides.items():
            count, took_s = side()
            best[name] = max(best[name], count / took_s)
            done()
    return best


def timed(work: Callable[[], object], count: int) -> tuple[int, float]:
    gc.collect()
    begin_s = time.thread_time()
    work()
    return count, time.thread_time() - begin_s


def yardstick() -> tuple[int, float]:
    """A plain loop that shows the speed of the machine. It makes no garbage, so none is collected before it."""
    held: dict[int, int] = {}
    begin_s = time.thread_time()
    for number in range(200_000):
        held[number & 1023] = held.get(number & 511, 0) + number
    return 200_000, time.thread_time() - begin_s


def puts() -> tuple[int, float]:
    store = MvccStore()
    return timed(lambda: _fill(store), KEYS)


def ranges() -> tuple[int, float]:
    store = MvccStore()
    _fill(store)

    def work() -> None:
        for number in range(RANGES):
            first = number * 7 % (KEYS - 50)
            store.range(Range(b"/key/%08d" % first, b"/key/%08d" % (first + 50)))

    return timed(work, RANGES)


def _fill(store: MvccStore) -> None:
    for number in range(KEYS):
        store.put(Put(b"/key/%08d" % number, b"value"))


# -- Raft alone


def raft_tests() -> tuple[int, float]:
    """Raft tests with random faults, 30 virtual seconds each with three members: `orrery chaos` on one core."""

    def work() -> None:
        for seed in range(RAFT_TESTS):
            assert not run_seed(seed).broken

    return timed(work, RAFT_TESTS)


def raft_tests_beside_target(figures: dict[str, float], before: dict[str, Any]) -> tuple[str, str, float, float]:
    """Title, unit, figure now, and what is wanted of a machine as fast as this one, by the yardsticks."""
    machine = figures["yardstick"] / before["figures"]["yardstick"]
    title = "30 virtual seconds with random faults, 3 members"
    return title, "seeds/s", figures["raft_tests"], RAFT_TESTS_WANTED * machine


# -- members


def span(client: int, count: int) -> tuple[int, int]:
    """Which 50 of the keys a client reads at a time."""
    first = (client * READS + count) * 7 % (KEYS - 50)
    return first, first + 50


def reads() -> tuple[int, float]:
    """Linearizable ranges that clients ask the members for. The prototype has no such figure."""
    kernel, process, hosts = _cluster()
    clients = [Client(process, [Address(hosts[number % 3], CLIENT_PORT)]) for number in range(CLIENTS)]
    left = 1

    async def fill() -> None:
        nonlocal left
        for first in range(0, KEYS, BATCH):
            await clients[0].txn((), [Put(b"/key/%08d" % number, b"value") for number in range(first, first + BATCH)])
        left -= 1

    async def read(number: int) -> None:
        nonlocal left
        for count in range(READS):
            key, end = (b"/key/%08d" % place for place in span(number, count))
            await clients[number].range(key, end)
        left -= 1

    process.spawn(fill(), name="fill")
    _run_until(kernel, lambda: left == 0)
    left = CLIENTS
    for number in range(CLIENTS):
        process.spawn(read(number), name="client")
    return timed(lambda: _run_until(kernel, lambda: left == 0), CLIENTS * READS)


def proposals() -> tuple[int, float]:
    kernel, process, hosts = _cluster()
    left = CLIENTS

    async def client(number: int) -> None:
        nonlocal left
        mine = Client(process, [Address(hosts[number % 3], CLIENT_PORT)])
        for count in range(WRITES):
            await mine.put(b"/key/%d" % number, b"%d" % count)
        left -= 1

    for number in range(CLIENTS):
        process.spawn(client(number), name="client")
    return timed(lambda: _run_until(kernel, lambda: left == 0), CLIENTS * WRITES)


def watch() -> tuple[int, float]:
    kernel, process, hosts = _cluster()
    heard = 0

    async def watcher(number: int) -> None:
        nonlocal heard
        stream = await Client(process, [Address(hosts[number % 3], CLIENT_PORT)]).watch(b"/key", start_revision=2)
        while True:
            heard += len((await stream.next()).events)

    async def writer() -> None:
        await sleep(SECOND)
        client = Client(process, [Address(hosts[0], CLIENT_PORT)])
        for count in range(CHANGES):
            await client.put(b"/key", b"%d" % count)

    for number in range(WATCHERS):
        process.spawn(watcher(number), name="watcher")
    process.spawn(writer(), name="writer")
    return timed(lambda: _run_until(kernel, lambda: heard >= WATCHERS * CHANGES), WATCHERS * CHANGES)


def _cluster() -> tuple[Kernel, Process, tuple[str, ...]]:
    """Three members with a leader, and a client's process."""
    kernel = Kernel(1)
    hosts = ("etcd-1", "etcd-2", "etcd-3")
    for number, host in enumerate(hosts):
        kernel.add_host(host, ip=f"10.0.0.{11 + number}", role="etcd")
    for host in hosts:
        kernel.hosts[host].add_process("etcd", lambda process: EtcdMember(process, hosts).run())
    process = kernel.add_host("client", ip="10.0.0.100", role="client").add_process("client", _idle)
    kernel.run_until(5 * SECOND)
    return kernel, process, hosts


def _run_until(kernel: Kernel, over: Callable[[], bool]) -> None:
    end_ns = kernel.now_ns + 600 * SECOND
    while not over() and kernel.now_ns < end_ns:
        kernel.run_for(50 * MILLISECOND)


def _idle(process: Process) -> Awaitable[object]:
    return process.event().wait()


if __name__ == "__main__":
    print(json.dumps(measure_all(5, lambda: print(".", end="", file=sys.stderr)), indent=2))
