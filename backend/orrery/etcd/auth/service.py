"""The Auth service of one member: it identifies users by token or certificate, and hashes passwords.

Permissions are checked in two places: for requests that go through the log, when they are applied, on every member
(access.py); for requests that a member answers alone, here.
"""

from __future__ import annotations

from orrery.etcd.auth import access as auth_access
from orrery.etcd.auth import errors as auth_errors
from orrery.etcd.auth.passwords import SALT_BYTES, hashed
from orrery.etcd.auth.store import NOBODY, READ, ROOT, AuthInfo, AuthStore
from orrery.etcd.auth.tokens import index_of, prefix
from orrery.etcd.errors import EtcdError
from orrery.etcd.requests.auth import AuthCommand, Authenticate, AuthUserAdd, AuthUserChangePassword
from orrery.etcd.requests.cluster import MemberAdd, MemberPromote, MemberRemove, MemberUpdate
from orrery.etcd.requests.header import Envelope, Secret
from orrery.etcd.requests.kv import Range, Txn
from orrery.etcd.requests.log import Response
from orrery.etcd.requests.maintenance import Defragment, Hash, HashKv, MoveLeader, SnapshotRequest
from orrery.etcd.requests.watch import WatchRequest
from orrery.etcd.server.linearizable_reads import LinearizableReads
from orrery.etcd.server.local_member import LocalMember
from orrery.etcd.server.proposer import Proposer
from orrery.kernel import Certificate, TimeoutExpired

FOR_ADMINISTRATORS = (
    Defragment | Hash | HashKv | SnapshotRequest | MoveLeader | MemberAdd | MemberRemove | MemberUpdate | MemberPromote
)


class AuthService:
    def __init__(self, member: LocalMember, proposer: Proposer, reads: LinearizableReads) -> None:
        self._member = member
        self._proposer = proposer
        self._reads = reads
        self._process = member.process

    @property
    def _auth(self) -> AuthStore:
        return self._member.machine.auth

    async def asker(self, envelope: Envelope | None, certificate: Certificate | None) -> AuthInfo:
        """The user of a request. A token issued by another member is only known here once its log entry is applied:
        this waits for it. Raises EtcdError for an invalid token."""
        shown = certificate.common_name if certificate is not None and self._member.options.trust is not None else ""
        if envelope is None:
            return self._auth.asker("", shown, self._process.now_ns) if shown else NOBODY
        index = index_of(envelope.token) or 0
        if index > self._member.state.applied_index:
            try:
                with self._process.timeout(self._proposer.request_timeout_ns):
                    await self._reads.until_applied(index)
            except TimeoutExpired:
                raise auth_errors.invalid_auth_token() from None
        return self._auth.asker(envelope.token, envelope.common_name or shown, self._process.now_ns)

    def root(self) -> AuthInfo:
        """The user under which a member sends its own requests."""
        return AuthInfo(ROOT, self._auth.revision) if self._auth.enabled else NOBODY

    def check(self, body: object, asker: AuthInfo) -> None:
        """Check a request that the member answers alone. Raises EtcdError."""
        auth = self._auth
        if not auth.enabled:
            return
        if isinstance(body, FOR_ADMINISTRATORS):
            auth.check_admin(asker)
        elif isinstance(body, Range | Txn):
            auth_access.check(auth, self._member.machine.lessor, asker, body)

    def may_watch(self, asker: AuthInfo, request: WatchRequest) -> bool:
        try:
            self._auth.check(self._proposer.renewed(asker), request.key, request.range_end, READ)
        except EtcdError:
            return False
        return True

    async def carry_out(self, command: AuthCommand, asker: AuthInfo, *, quiet: bool) -> Response:
        """Send a request of the Auth service through the log. Raises EtcdError."""
        if isinstance(command, Authenticate):
            return await self._authenticate(command, quiet=quiet)
        if isinstance(command, AuthUserAdd) and not command.no_password and not command.hashed_password:
            command = AuthUserAdd(command.name, Secret(), False, self._hash(command.password))
        elif isinstance(command, AuthUserChangePassword):
            command = AuthUserChangePassword(command.name, Secret(), self._hash(command.password))
        return await self._proposer.propose(command, quiet=quiet, asker=asker)

    async def _authenticate(self, command: Authenticate, *, quiet: bool) -> Response:
        """Check the password here, and make the new token known through the log. Repeats if users changed meanwhile."""
        await self._reads.barrier(quiet=quiet)
        while True:
            revision = self._auth.check_password(command.name, command.password)
            token = prefix(self._process.random.below)
            response = await self._proposer.propose(Authenticate(command.name, Secret(), Secret(token)), quiet=quiet)
            if revision == self._auth.revision:
                return response

    def _hash(self, password: str) -> Secret:
        return Secret(hashed(password, self._process.random.bits(8 * SALT_BYTES).to_bytes(SALT_BYTES, "big")))
