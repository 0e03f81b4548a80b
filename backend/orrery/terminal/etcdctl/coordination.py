"""lock and elect, which the client builds from a lease, keys and watches.

A waiting client puts a key with a lease below the name; the oldest key holds the lock. A lock lasts only as long as its
lease: a client that pauses for longer loses it without noticing.
"""

from __future__ import annotations

from orrery.etcd import errors
from orrery.etcd.client import Client
from orrery.etcd.errors import EtcdError
from orrery.etcd.requests.kv import Compare, Put, Range, RangeResponse, Txn, prefix_end
from orrery.etcd.requests.lease import LeaseGrant, LeaseKeepAlive, LeaseRevoke
from orrery.etcd_api import encoding
from orrery.kernel import MILLISECOND, SECOND, Cancelled, Process, Task, sleep
from orrery.terminal.etcdctl.context import CommandError, EtcdctlContext
from orrery.terminal.etcdctl.keys import show_range
from orrery.userland.options import UsageError

SESSION_TTL_S = 10
AGAIN_NS = 500 * MILLISECOND


class _LeaseSession:
    """A lease that is renewed until the session is closed."""

    def __init__(self, process: Process, client: Client, lease: int, ttl_s: int) -> None:
        self.lease = lease
        self.lost = process.event()
        self._process = process
        self._client = client
        self._alive: Task = process.spawn(self._keep_alive(ttl_s), name="lease keep-alive")

    async def _keep_alive(self, ttl_s: int) -> None:
        while True:
            await sleep(max(1, ttl_s // 3) * SECOND)
            try:
                answer = await self._client.ask(LeaseKeepAlive(self.lease), quiet=True)
            except EtcdError:
                continue  # the member may be gone; there is time for another attempt before the lease expires
            if answer.ttl_s <= 0:
                self.lost.set()
                return

    def close(self) -> None:
        """Revoke the lease. An interrupted command does not wait for it."""
        self._alive.cancel()
        self._process.spawn(self._revoke(), name="lease revoke")

    async def _revoke(self) -> None:
        try:
            await self._client.ask(LeaseRevoke(self.lease))
        except EtcdError:
            pass  # it expires by itself
        finally:
            self._client.close()


async def _session(context: EtcdctlContext) -> tuple[Client, _LeaseSession]:
    ttl_s = context.options.number("ttl", SESSION_TTL_S)
    process = context.invocation.process
    client = context.client_of_its_own()
    granted = await client.ask(LeaseGrant(0, ttl_s))
    return client, _LeaseSession(process, client, granted.id, ttl_s)


async def _queue(client: Client, name: str, lease: int, value: bytes) -> bytes:
    """Put a key below the name, and wait until it is the oldest; returns the key."""
    prefix = f"{name}/".encode()
    key = prefix + f"{lease:x}".encode()
    put = Txn((Compare(key, "create", "=", 0),), (Put(key, value, lease),), (Range(key),))
    answer = await client.ask(put)
    revision = answer.revision
    if not answer.succeeded:
        revision = answer.responses[0].kvs[0].create_revision
    await _wait_for_older(client, prefix, revision)
    return key


async def _wait_for_older(client: Client, prefix: bytes, revision: int) -> None:
    """Wait until every older key below the prefix is deleted, beginning with the youngest, so that each client waits
    for only one key."""
    while True:
        older: RangeResponse = await client.ask(
            Range(prefix, prefix_end(prefix), limit=1, sort_order="descend", sort_target="create",
                  max_create_revision=revision - 1)
        )
        if not older.kvs:
            return
        await _wait_for_delete(client, older.kvs[0].key, older.revision)


async def _wait_for_delete(client: Client, key: bytes, revision: int) -> None:
    while True:
        try:
            stream = await client.watch(key, start_revision=revision + 1, prev_kv=False, require_leader=False)
            try:
                while True:
                    response = await stream.next()
                    if response.compact_revision:
                        return  # check again
                    if any(event.type == "DELETE" for event in response.events):
                        return
            finally:
                stream.close()
        except EtcdError as error:
            if error.code != errors.UNAVAILABLE:
                raise
            await sleep(AGAIN_NS)


async def lock(context: EtcdctlContext) -> int:
    """Hold the lock until interrupted."""
    if not context.arguments:
        raise UsageError("lock takes a lock name argument and an optional command to execute")
    if len(context.arguments) > 1:
        raise CommandError(
            1, "a command under a lock would run on the host itself: hold the lock in one terminal instead"
        )
    return await _hold(context, context.arguments[0], b"")


async def elect(context: EtcdctlContext) -> int:
    """Take part in the election of that name, and lead until interrupted; with --listen, print the leaders."""
    arguments = context.arguments
    if "listen" in context.options:
        if len(arguments) != 1:
            raise UsageError("elect takes one election name argument and an optional proposal argument")
        return await _listen(context, arguments[0])
    if not 1 <= len(arguments) <= 2:
        raise UsageError("elect takes one election name argument and an optional proposal argument")
    if len(arguments) == 1:
        raise UsageError("no proposal argument but -l not set")
    return await _hold(context, arguments[0], arguments[1].encode())


async def _hold(context: EtcdctlContext, name: str, value: bytes) -> int:
    context.flow("request", f"etcdctl {context.name} {name}", name)
    client, session = await _session(context)
    try:
        key = await _queue(client, name, session.lease, value)
        show_range(context, encoding.range_(await client.ask(Range(key))))
        await session.lost.wait()
        raise CommandError(1, "session expired")
    except (Cancelled, Exception):  # not when the whole run is discarded
        session.close()
        raise


async def _listen(context: EtcdctlContext, name: str) -> int:
    prefix, shown = f"{name}/".encode(), b""
    client = context.client()
    context.flow("other", f"etcdctl elect --listen {name}", name)
    while True:
        oldest: RangeResponse = await client.ask(
            Range(prefix, prefix_end(prefix), limit=1, sort_order="ascend", sort_target="create")
        )
        if oldest.kvs and oldest.kvs[0].key != shown:
            shown = oldest.kvs[0].key
            show_range(context, encoding.range_(oldest))
        try:
            stream = await client.watch(
                prefix, prefix_end(prefix), start_revision=oldest.revision + 1, prev_kv=False, require_leader=False
            )
            try:
                await stream.next()
            finally:
                stream.close()
        except EtcdError as error:
            if error.code != errors.UNAVAILABLE:
                raise
            await sleep(AGAIN_NS)
