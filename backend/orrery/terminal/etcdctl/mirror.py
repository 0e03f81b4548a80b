"""make-mirror: copies every key of a prefix, and every later change, to another cluster.

Only keys and values are copied: the other cluster has its own revisions and versions, and no leases. The copy lags
behind: changes that were not copied when the first cluster fails are lost.
"""

from __future__ import annotations

from itertools import groupby

from orrery.cluster import pki
from orrery.etcd import errors
from orrery.etcd.client import Client
from orrery.etcd.errors import EtcdError
from orrery.etcd.requests.kv import FROM_KEY, DeleteRange, Op, Put, Range, RangeResponse, prefix_end
from orrery.etcd.requests.watch import WatchResponse
from orrery.kernel import MILLISECOND, SECOND, sleep
from orrery.machinery.encoding.byte_text import bytes_of
from orrery.terminal.etcdctl.context import EtcdctlContext, endpoint_of
from orrery.userland.options import UsageError

BATCH_KEYS = 1000
TELL_NS = 30 * SECOND
AGAIN_NS = 500 * MILLISECOND


class _Mirror:
    def __init__(self, context: EtcdctlContext, destination: Client) -> None:
        options = context.options
        self.context = context
        self.source, self.destination = context.client(), destination
        self.prefix = bytes_of(options.last("prefix", ""))
        new = bytes_of(options.last("dest-prefix"))
        self.new_prefix = b"" if "no-dest-prefix" in options else new or self.prefix
        self.total = 0
        self.told_ns = context.invocation.process.now_ns

    def range(self) -> tuple[bytes, bytes]:
        return (self.prefix, prefix_end(self.prefix)) if self.prefix else (b"\0", FROM_KEY)

    def target_key(self, key: bytes) -> bytes:
        return self.new_prefix + key.removeprefix(self.prefix)

    async def begin(self) -> int:
        """Copy everything as it is now; returns the revision."""
        key, end = self.range()
        first: RangeResponse = await self.source.ask(Range(key, end, limit=1))
        revision = first.revision
        while True:
            batch: RangeResponse = await self.source.ask(Range(key, end, revision, BATCH_KEYS))
            for kv in batch.kvs:
                await self.destination.put(self.target_key(kv.key), kv.value)
                self.count(1)
            if not batch.more:
                return revision
            key = batch.kvs[-1].key + b"\0"

    async def follow(self, revision: int) -> None:
        """Copy each later revision as one transaction."""
        key, end = self.range()
        while True:
            try:
                stream = await self.source.watch(
                    key, end, start_revision=revision + 1, prev_kv=False, require_leader=False
                )
                try:
                    while True:
                        response = await stream.next()
                        if response.compact_revision:
                            raise errors.compacted()
                        await self.take(response)
                        revision = response.revision
                finally:
                    stream.close()
            except EtcdError as error:
                if error.code != errors.UNAVAILABLE:
                    raise
                await sleep(AGAIN_NS)  # the member is gone: continue with the next one from the same revision

    async def take(self, response: WatchResponse) -> None:
        for _, events in groupby(response.events, key=lambda event: event.kv.mod_revision):
            ops: dict[bytes, Op] = {}
            for event in events:
                key = self.target_key(event.kv.key)
                ops[key] = Put(key, event.kv.value) if event.type == "PUT" else DeleteRange(key)
            await self.destination.txn((), tuple(ops.values()))
            self.count(len(ops))

    def count(self, keys: int) -> None:
        """Like the real one, print the number of copied keys every half minute."""
        self.total += keys
        now_ns = self.context.invocation.process.now_ns
        if now_ns - self.told_ns >= TELL_NS:
            self.told_ns = now_ns
            self.context.print(str(self.total))


async def make_mirror(context: EtcdctlContext) -> int:
    """Run until interrupted."""
    if len(context.arguments) != 1:
        raise UsageError("make-mirror takes one destination argument")
    if "dest-prefix" in context.options and "no-dest-prefix" in context.options:
        raise UsageError("`--dest-prefix` and `--no-dest-prefix` cannot be set at the same time, choose one")
    where = endpoint_of(context.arguments[0], context.invocation.process.host.name)
    context.flow("other", f"etcdctl make-mirror {where.text}", "etcd")
    process = context.invocation.process
    destination = Client(
        process, [where.address], request_timeout_ns=context.timeout_ns,
        certificate=pki.terminal_certificate(process.kernel),
    )
    try:
        mirror = _Mirror(context, destination)
        given = context.options.number("rev", 0)
        await mirror.follow(given - 1 if given else await mirror.begin())
    finally:
        destination.close()
    return 0
