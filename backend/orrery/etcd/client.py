"""The client of etcd: it finds a member that answers, and passes etcd's errors on.

Retries follow clientv3: a read is always repeated at another member; a write only if no member can have received it.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from typing import Any

from orrery.etcd import errors
from orrery.etcd.backup import snapshot_stream
from orrery.etcd.errors import EtcdError
from orrery.etcd.requests import METHODS
from orrery.etcd.requests.cluster import MemberList, MembersResponse
from orrery.etcd.requests.header import Envelope, Secret
from orrery.etcd.requests.kv import (
    Compaction,
    CompactResponse,
    Compare,
    DeleteRange,
    DeleteResponse,
    Op,
    Put,
    PutResponse,
    Range,
    RangeResponse,
    Txn,
    TxnResponse,
)
from orrery.etcd.requests.lease import (
    LeaseGrant,
    LeaseKeepAlive,
    LeaseLeases,
    LeaseResponse,
    LeaseRevoke,
    LeasesResponse,
    LeaseTimeToLive,
    LeaseTimeToLiveResponse,
)
from orrery.etcd.requests.maintenance import SnapshotRequest, StatusRequest, StatusResponse
from orrery.etcd.requests.watch import WatchRequest, WatchResponse
from orrery.kernel import (
    MILLISECOND,
    SECOND,
    Address,
    Certificate,
    Channel,
    ConnectionRefused,
    DeadlineExceeded,
    Process,
    RpcError,
    RpcFailure,
    Stream,
    Unreachable,
    sleep,
)

REQUEST_TIMEOUT_NS = 10 * SECOND  # longer than etcd's own 7 s, so that its error arrives
RETRY_PAUSE_NS = 100 * MILLISECOND
START_PAUSE_NS = 1 * MILLISECOND
KEEPALIVE_NS = 30 * SECOND
KEEPALIVE_TIMEOUT_NS = 10 * SECOND

_READS = frozenset((Range,))


class Client:
    """Every call raises EtcdError; the codes "Unavailable" and "DeadlineExceeded" mean that the outcome is unknown."""

    def __init__(
        self, process: Process, endpoints: Sequence[Address], *, request_timeout_ns: int = REQUEST_TIMEOUT_NS,
        certificate: Certificate | None = None, patience_ns: int = 0, token: str = "",
    ) -> None:
        """A process that starts together with the nearest member waits `patience_ns` for it instead of asking another
        one."""
        if not endpoints:
            raise ValueError("an etcd client needs an endpoint")
        self._process = process
        self._timeout_ns = request_timeout_ns
        self._patient_until_ns = process.now_ns + patience_ns
        self._certificate, self._token = certificate, token
        self._channels = {
            endpoint: process.dial(
                endpoint, protocol="etcd", keepalive_ns=KEEPALIVE_NS, keepalive_timeout_ns=KEEPALIVE_TIMEOUT_NS,
                certificate=certificate,
            )
            for endpoint in endpoints
        }
        self._endpoints = tuple(endpoints)
        self._current = 0

    @property
    def endpoint(self) -> Address:
        """The endpoint that the next call goes to."""
        return self._endpoints[self._current]

    # -------------------------------------------------------------------------------------------- keys

    async def range(
        self,
        key: bytes,
        range_end: bytes | None = None,
        *,
        revision: int = 0,
        limit: int = 0,
        serializable: bool = False,
        count_only: bool = False,
        quiet: bool = False,
    ) -> RangeResponse:
        """Keys in [key, range_end), or only `key`; at the newest revision or an older one."""
        body = Range(key, range_end, revision, limit, count_only, serializable)
        response: RangeResponse = await self._call("Range", body, repeatable=True, quiet=quiet)
        return response

    async def put(
        self, key: bytes, value: bytes, *, lease: int = 0, prev_kv: bool = False, quiet: bool = False
    ) -> PutResponse:
        response: PutResponse = await self._call("Put", Put(key, value, lease, prev_kv), quiet=quiet)
        return response

    async def delete(
        self, key: bytes, range_end: bytes | None = None, *, prev_kv: bool = False, quiet: bool = False
    ) -> DeleteResponse:
        body = DeleteRange(key, range_end, prev_kv)
        response: DeleteResponse = await self._call("DeleteRange", body, quiet=quiet)
        return response

    async def txn(
        self, compare: Sequence[Compare], success: Sequence[Op], failure: Sequence[Op] = (), *, quiet: bool = False
    ) -> TxnResponse:
        """Carry out `success` if all comparisons hold, else `failure`, atomically."""
        body = Txn(tuple(compare), tuple(success), tuple(failure))
        repeatable = _READS.issuperset(map(type, success)) and _READS.issuperset(map(type, failure))
        response: TxnResponse = await self._call("Txn", body, repeatable=repeatable, quiet=quiet)
        return response

    async def compact(self, revision: int) -> CompactResponse:
        response: CompactResponse = await self._call("Compact", Compaction(revision), quiet=True)
        return response

    # -------------------------------------------------------------------------------------------- leases

    async def lease_grant(self, ttl_s: int, id: int = 0) -> int:
        """Create a lease; returns its id."""
        response: LeaseResponse = await self._call("LeaseGrant", LeaseGrant(id, ttl_s), quiet=True)
        return response.id

    async def lease_keep_alive(self, id: int) -> int:
        """Renew a lease; returns its time to live in seconds. Raises EtcdError if it is gone."""
        response: LeaseResponse = await self._call("LeaseKeepAlive", LeaseKeepAlive(id), repeatable=True, quiet=True)
        if not response.ttl_s:
            raise errors.lease_not_found()
        return response.ttl_s

    async def lease_time_to_live(self, id: int) -> LeaseTimeToLiveResponse:
        body = LeaseTimeToLive(id)
        response: LeaseTimeToLiveResponse = await self._call("LeaseTimeToLive", body, repeatable=True, quiet=True)
        return response

    async def leases(self) -> LeasesResponse:
        response: LeasesResponse = await self._call("LeaseLeases", LeaseLeases(), repeatable=True, quiet=True)
        return response

    async def members(self) -> MembersResponse:
        response: MembersResponse = await self._call("MemberList", MemberList(), repeatable=True, quiet=True)
        return response

    async def lease_revoke(self, id: int) -> None:
        """Revoke a lease: its keys are deleted."""
        await self._call("LeaseRevoke", LeaseRevoke(id))

    # -------------------------------------------------------------------------------------------- watches, status

    async def watch(
        self,
        key: bytes,
        range_end: bytes | None = None,
        *,
        start_revision: int,
        prev_kv: bool = True,
        require_leader: bool = True,
    ) -> WatchStream:
        """Watch a key or range from `start_revision` on (0: from now)."""
        body = self._signed(WatchRequest(key, range_end, start_revision, prev_kv, require_leader))
        deadline_ns = self._process.now_ns + self._timeout_ns
        while True:
            try:
                remaining_ns = deadline_ns - self._process.now_ns
                return WatchStream(await self._channel().stream("Watch", body, timeout_ns=remaining_ns), self._rotate)
            except RpcError as error:
                self._rotate()
                if self._process.now_ns + RETRY_PAUSE_NS >= deadline_ns:
                    raise _unavailable(error) from None
                await sleep(RETRY_PAUSE_NS)

    async def ask(self, body: object, endpoint: Address | None = None, *, quiet: bool = False) -> Any:
        """Send any other request, to one member or to the first that answers."""
        kind = METHODS[type(body)]
        if endpoint is None:
            return await self._call(kind, body, quiet=quiet)
        channel = self._channels.get(endpoint) or self._dialled(endpoint)
        try:
            return await channel.call(kind, self._signed(body), timeout_ns=self._timeout_ns, quiet=quiet)
        except RpcFailure as failure:
            raise EtcdError(failure.code, failure.message) from None
        except RpcError as error:
            raise _unavailable(error) from None

    async def status(self, endpoint: Address) -> StatusResponse:
        """The status of one member."""
        channel = self._channels.get(endpoint) or self._dialled(endpoint)
        try:
            response: StatusResponse = await channel.call(
                "Status", self._signed(StatusRequest()), timeout_ns=self._timeout_ns, quiet=True
            )
        except RpcFailure as failure:
            raise EtcdError(failure.code, failure.message) from None
        except RpcError as error:
            raise _unavailable(error) from None
        return response

    async def snapshot(self, endpoint: Address) -> bytes:
        """The database of one member with its checksum, as a snapshot file has it."""
        channel = self._channels.get(endpoint) or self._dialled(endpoint)
        try:
            return await snapshot_stream.receive(await channel.stream("Snapshot", self._signed(SnapshotRequest())))
        except RpcFailure as failure:
            raise EtcdError(failure.code, failure.message) from None
        except RpcError as error:
            raise _unavailable(error) from None

    def close(self) -> None:
        for channel in self._channels.values():
            channel.close()

    # -------------------------------------------------------------------------------------------- inside

    async def _call(self, kind: str, body: object, *, repeatable: bool = False, quiet: bool = False) -> Any:
        """Try one endpoint after the other until one answers or the time is up."""
        process, kernel = self._process, self._process.kernel
        deadline_ns = kernel.now_ns + self._timeout_ns
        failures = 0
        while True:
            try:
                remaining_ns = deadline_ns - kernel.now_ns
                return await self._channel().call(kind, self._signed(body), timeout_ns=remaining_ns, quiet=quiet)
            except RpcFailure as failure:
                if failure.code in (errors.UNAVAILABLE, errors.UNKNOWN):
                    self._rotate()  # the member may have lost its leader: try another one next time
                raise EtcdError(failure.code, failure.message) from None
            except DeadlineExceeded:
                self._rotate()
                raise EtcdError(errors.DEADLINE_EXCEEDED, "context deadline exceeded") from None
            except RpcError as error:
                if isinstance(error, ConnectionRefused) and process.now_ns < self._patient_until_ns:
                    await sleep(START_PAUSE_NS)
                    continue
                self._rotate()
                failures += 1
                never_sent = isinstance(error, ConnectionRefused | Unreachable)
                pause_ns = RETRY_PAUSE_NS if failures % len(self._endpoints) == 0 else 0
                if not (repeatable or never_sent) or process.now_ns + pause_ns >= deadline_ns:
                    raise _unavailable(error) from None
                await sleep(pause_ns)

    def _signed(self, body: object) -> object:
        return Envelope(body, Secret(self._token)) if self._token else body

    def _dialled(self, endpoint: Address) -> Channel:
        return self._process.dial(endpoint, protocol="etcd", certificate=self._certificate)

    def _channel(self) -> Channel:
        return self._channels[self.endpoint]

    def _rotate(self) -> None:
        self._current = (self._current + 1) % len(self._endpoints)


class WatchStream:
    """An open watch."""

    __slots__ = ("_on_failure", "_stream")

    def __init__(self, stream: Stream, on_failure: Callable[[], object]) -> None:
        self._stream = stream
        self._on_failure = on_failure

    async def next(self) -> WatchResponse:
        """The next response; the task continues under the cause of the write in it.

        Raises EtcdError when the watch ends: its start was compacted, or its member lost the leader or is gone.
        """
        try:
            response = await self._stream.next()
        except RpcFailure as failure:
            self._on_failure()
            raise EtcdError(failure.code, failure.message) from None
        except RpcError as error:
            self._on_failure()
            raise _unavailable(error) from None
        assert isinstance(response, WatchResponse)
        return response

    def request_progress(self) -> None:
        """Ask for the watch's progress: a response with `progress` answers."""
        self._stream.send("WatchProgress", None, quiet=True)

    def close(self) -> None:
        self._stream.close()


def _unavailable(error: RpcError) -> EtcdError:
    return EtcdError(errors.UNAVAILABLE, f"rpc error: code = Unavailable desc = {error}")
