"""Clients of etcd that record their requests, the times, and the answers."""

from __future__ import annotations

from collections.abc import Callable, Sequence

from orrery.chaos.etcd.checks import TXN_KEYS, KeyRead, KeyState, LeaseRecord, WatchRecord
from orrery.chaos.etcd.linearizable import ClientOperation
from orrery.chaos.outcome import BrokenInvariant
from orrery.etcd.client import Client
from orrery.etcd.errors import EtcdError
from orrery.etcd.requests.kv import Compare, Op, Put, Range, RangeResponse
from orrery.kernel import MILLISECOND, SECOND, Process, RandomStream, Task, sleep

KEYS = ("a", "b", "c")
USERS = 4
TTL_S = 3


class EtcdClients:
    """Several users of a few keys, a reader of their past, two owners of leases, two watches."""

    def __init__(self, process: Process, hosts: Sequence[str], client: Callable[..., Client], seed: int) -> None:
        self._process = process
        self._hosts = hosts
        self._client = client  # of the given hosts, or of all
        self._seed = seed
        self._tasks: list[Task] = []
        self._open = True
        self.operations: list[ClientOperation] = []
        self.watchings = [WatchRecord("watch of everything", ""), WatchRecord("watch of a", "a")]
        self.reads: list[KeyRead] = []
        self.leases: list[LeaseRecord] = []
        self.broken: list[BrokenInvariant] = []

    def begin(self) -> None:
        spawn, hosts = self._process.spawn, self._hosts
        for number in range(USERS):
            own = hosts[number % len(hosts)]  # each starts with another member
            client = self._client(own, *(host for host in hosts if host != own))
            self._tasks.append(spawn(self._use(number, client), name="user"))
        for number in range(2):
            self._tasks.append(spawn(self._hold(number, self._client()), name="lease holder"))
        self._tasks.append(spawn(self._look_back(self._client()), name="reader of the past"))
        self.watch()

    def watch(self) -> None:
        """Start the watches, or resume them."""
        for watching in self.watchings:
            task = self._process.spawn(self._watch(watching, self._client()), name="watcher")
            self._tasks.append(task)

    def stop(self) -> None:
        """Start no new operations; running ones may finish."""
        self._open = False

    def end(self) -> None:
        for task in self._tasks:
            task.cancel()
        self._tasks = []

    # -------------------------------------------------------------------------------------------- users

    async def _use(self, number: int, client: Client) -> None:
        random = RandomStream(self._seed, f"user {number}")
        known: dict[str, str | None] = dict.fromkeys(KEYS)
        count = 0
        while self._open:
            await sleep(random.between(30, 400) * MILLISECOND)
            count += 1
            key, value = random.choice(KEYS), f"{number}.{count}"
            kind = random.choice(("read", "read", "read", "write", "write", "cas", "cas", "delete", "pair", "both"))
            if kind in ("pair", "both"):
                await self._pair(client, number, value, wrote=kind == "pair")
                continue
            op = ClientOperation(
                number, kind, key, None if kind in ("read", "delete") else value, begun_ns=self._now_ns
            )
            if kind == "cas":
                op.expected = known[key]
            if kind != "read":
                self.operations.append(op)
            try:
                await _carry_out(client, op)
            except EtcdError:
                continue
            op.ended_ns = self._now_ns
            if kind == "read":
                self.operations.append(op)
                known[key] = op.answer if isinstance(op.answer, str) else None
            elif kind != "cas" or op.answer:
                known[key] = op.value

    async def _pair(self, client: Client, number: int, value: str, *, wrote: bool) -> None:
        """Write or read two keys in one transaction."""
        op = ClientOperation(
            number, "write" if wrote else "read", "pair", value if wrote else None, begun_ns=self._now_ns
        )
        ops: tuple[Op, ...] = tuple(
            Put(key.encode(), value.encode()) if wrote else Range(key.encode()) for key in TXN_KEYS
        )
        if wrote:
            self.operations.append(op)
        try:
            response = await client.txn((), ops)
        except EtcdError:
            return
        op.revision, op.ended_ns = response.revision, self._now_ns
        if wrote:
            return
        seen = [_value(part) for part in response.responses if isinstance(part, RangeResponse)]
        if len(seen) != len(TXN_KEYS):
            self.broken.append(BrokenInvariant("TxnAtomic", f"{len(seen)} of {len(TXN_KEYS)} keys were read"))
            return
        op.answer = seen[0]
        self.operations.append(op)
        if seen[0] != seen[1]:
            self.broken.append(
                BrokenInvariant("TxnAtomic", f"{TXN_KEYS[0]} held {seen[0]} while {TXN_KEYS[1]} held {seen[1]}")
            )

    async def _look_back(self, client: Client) -> None:
        """Read a key in a transaction that compares its version, then at an older revision."""
        random = RandomStream(self._seed, "reader of the past")
        while self._open:
            await sleep(random.between(100, 900) * MILLISECOND)
            key, version = random.choice(KEYS), random.below(3)
            read = (Range(key.encode()),)
            try:
                done = await client.txn((Compare(key.encode(), "version", "=", version),), read, read)
                (found,) = done.responses
                assert isinstance(found, RangeResponse)
                state = _state(found)
                self.reads.append(KeyRead(key, done.revision, state))
                if done.succeeded != (version == (state.version if state else 0)):
                    text = f"comparing the version of {key} with {version} gave {done.succeeded} for {state}"
                    self.broken.append(BrokenInvariant("KeyAtRevision", text))
                revision = random.between(1, done.revision)
                self.reads.append(KeyRead(key, revision, _state(await client.range(key.encode(), revision=revision))))
            except EtcdError:
                continue  # no answer, or compacted

    # -------------------------------------------------------------------------------------------- leases

    async def _hold(self, number: int, client: Client) -> None:
        """Keep a key with a lease for a while, then let the lease expire, and repeat."""
        random = RandomStream(self._seed, f"holder {number}")
        count = 0
        while self._open:
            count += 1
            key = f"lease/{number}.{count}"
            try:
                begun_ns = self._now_ns
                lease = await client.lease_grant(TTL_S)
                await client.put(key.encode(), b"held", lease=lease)
            except EtcdError:
                await sleep(SECOND)
                continue
            seen = LeaseRecord(key, TTL_S * SECOND, begun_ns, begun_ns)
            self.leases.append(seen)
            for _ in range(random.below(5)):
                await sleep(random.between(300, 1500) * MILLISECOND)
                if not self._open:
                    return
                seen.asked_ns = self._now_ns
                try:
                    await client.lease_keep_alive(lease)
                    seen.renewed_ns = seen.asked_ns
                except EtcdError:
                    break
            await sleep((TTL_S + 3) * SECOND)

    # -------------------------------------------------------------------------------------------- watches

    async def _watch(self, watching: WatchRecord, client: Client) -> None:
        key = watching.prefix.encode() or b"\0"
        end = None if watching.prefix else b"\0"
        while True:
            try:
                stream = await client.watch(key, end, start_revision=watching.resumes)
                while True:
                    response = await stream.next()
                    if response.compact_revision:
                        watching.skip_to(response.compact_revision)
                    watching.responses.append(tuple(
                        (
                            event.kv.mod_revision,
                            (event.kv.key.decode(), event.kv.value.decode() if event.type == "PUT" else None),
                        )
                        for event in response.events
                    ))
            except EtcdError:
                await sleep(100 * MILLISECOND)

    @property
    def _now_ns(self) -> int:
        return self._process.kernel.now_ns


async def _carry_out(client: Client, op: ClientOperation) -> None:
    """Carry out an operation and record the answer. Raises EtcdError if there is none."""
    key = op.key.encode()
    if op.kind == "read":
        found = await client.range(key)
        op.answer, op.revision = _value(found), found.revision
    elif op.kind == "write":
        assert op.value is not None
        op.revision = (await client.put(key, op.value.encode())).revision
    elif op.kind == "delete":
        gone = await client.delete(key)
        op.answer, op.revision = gone.deleted, gone.revision
    else:
        assert op.value is not None
        if op.expected is None:
            held = Compare(key, "create", "=", 0)
        else:
            held = Compare(key, "value", "=", op.expected.encode())
        done = await client.txn((held,), (Put(key, op.value.encode()),))
        op.answer, op.revision = done.succeeded, done.revision


def _state(found: RangeResponse) -> KeyState | None:
    states = (KeyState(kv.value.decode(), kv.version, kv.create_revision, kv.mod_revision) for kv in found.kvs)
    return next(states, None)


def _value(found: RangeResponse) -> str | None:
    return found.kvs[0].value.decode() if found.kvs else None
