"""Background work of an API server: compaction of etcd, and etcd's health.

Every five minutes one of the servers compacts etcd to the revision of five minutes ago: the first one to write
``compact_rev_key`` (``etcd3/compact.go``).
"""

from __future__ import annotations

from orrery.etcd.client import Client
from orrery.etcd.errors import EtcdError
from orrery.etcd.requests.kv import Compare, Put, Range, RangeResponse
from orrery.kernel import NO_CAUSE, SECOND, Process, TimeoutExpired, sleep

COMPACT_KEY = b"compact_rev_key"
HEALTH_KEY = b"/registry/health"
HEALTH_WAIT_NS = 2 * SECOND


async def compact(process: Process, etcd: Client, interval_ns: int) -> None:
    """Compacts etcd in turn with the other servers."""
    turn, last_revision = 0, 0
    while True:
        await sleep(interval_ns)
        process.kernel.cause = NO_CAUSE
        try:
            response = await etcd.txn(
                [Compare(COMPACT_KEY, "version", "=", turn)],
                [Put(COMPACT_KEY, str(last_revision).encode())],
                [Range(COMPACT_KEY)],
                quiet=True,
            )
            if not response.succeeded:
                found = response.responses[0]
                assert isinstance(found, RangeResponse)
                turn = found.kvs[0].version if found.kvs else 0
                last_revision = response.revision
                continue
            turn += 1
            revision, last_revision = last_revision, response.revision
            if revision:
                await etcd.compact(revision)
        except EtcdError as error:
            process.log(f"compaction of etcd failed: {error.message}", "warning")


class EtcdHealth:
    """Whether etcd answers a linearizable read within two seconds; checked at most once in that time."""

    def __init__(self, process: Process, etcd: Client) -> None:
        self._process = process
        self._etcd = etcd
        self._answered = False
        self._asked_ns = -HEALTH_WAIT_NS

    async def check(self) -> bool:
        """The result of the last check."""
        process = self._process
        if process.now_ns - self._asked_ns < HEALTH_WAIT_NS:
            return self._answered
        self._asked_ns = process.now_ns
        self._answered = False
        try:
            with process.timeout(HEALTH_WAIT_NS):
                await self._etcd.range(HEALTH_KEY, quiet=True)
            self._answered = True
        except (EtcdError, TimeoutExpired):
            pass
        return self._answered
