"""Sends the requests of one member through the log and waits for them, and knows the leader."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass

from orrery.etcd import errors
from orrery.etcd.auth import errors as auth_errors
from orrery.etcd.auth.store import NOBODY, AuthInfo
from orrery.etcd.mvcc.state_machine import Applied
from orrery.etcd.requests.log import Command, InternalRaftRequest, Response
from orrery.etcd.server.local_member import LocalMember
from orrery.kernel import MILLISECOND, NO_CAUSE, SECOND, Cause, Event, TimeoutExpired, sleep, timeout

MAX_BEHIND = 5_000  # committed entries that may wait to be applied before requests are refused
HANDOVER_NS = 500 * MILLISECOND


@dataclass(slots=True)
class _Proposed:
    """A request from this member that is on its way through the log."""

    done: Event
    applied: Applied | None = None
    cause: Cause = NO_CAUSE


class Proposer:
    def __init__(self, member: LocalMember) -> None:
        self._member = member
        self._process = member.process
        self._kernel = member.process.kernel
        self.leader = ""
        self.leader_known = Event(self._kernel)
        self._proposed: dict[str, _Proposed] = {}
        self._numbers = 0

    @property
    def request_timeout_ns(self) -> int:
        """Five seconds for queues and disks, plus two election timeouts (ServerConfig.ReqTimeout)."""
        return 5 * SECOND + 2 * self._member.raft.timing.election_ns

    @property
    def peer_dial_timeout_ns(self) -> int:
        """One second for queues, plus one election timeout (ServerConfig.peerDialTimeout)."""
        return SECOND + self._member.raft.timing.election_ns

    @property
    def pending(self) -> int:
        """How many requests of this member are on their way through the log."""
        return len(self._proposed)

    async def propose(self, command: Command, *, quiet: bool, asker: AuthInfo = NOBODY) -> Response:
        """Send a checked command through the log, and wait until this member has applied it. Repeats if users have
        changed meanwhile, as etcd does. Raises EtcdError."""
        member = self._member
        if member.raft.commit > member.state.applied_index + MAX_BEHIND:
            raise errors.too_many_requests()
        request = InternalRaftRequest(self.next_id(), command, quiet, asker.user, asker.auth_revision)
        begun_ns = self._kernel.now_ns
        taken = False

        def propose() -> bool:
            nonlocal taken
            taken = member.propose(request)
            return taken

        try:
            with timeout(self._kernel, self.request_timeout_ns):
                return await self.wait_for(request.id, propose)
        except TimeoutExpired:
            member.metrics.proposals_failed += 1
            raise (self.timed_out(begun_ns) if taken else errors.never_taken()) from None
        except errors.EtcdError as error:
            if not _is_old_revision(error):
                raise
        return await self.propose(command, quiet=quiet, asker=self.renewed(asker))

    def renewed(self, asker: AuthInfo) -> AuthInfo:
        """The same user at the current auth revision."""
        return AuthInfo(asker.user, self._member.machine.auth.revision) if asker.user else NOBODY

    def next_id(self) -> str:
        """An id for a request of this member in the log."""
        self._numbers += 1
        return f"{self._member.name}.{self._process.incarnation}.{self._numbers}"

    async def wait_for(self, id: str, propose: Callable[[], bool]) -> Response:
        """Propose until a leader accepts it, then wait until it is applied, for as long as the caller waits. Raises
        EtcdError."""
        waiting = self._proposed[id] = _Proposed(Event(self._kernel))
        try:
            while not propose():
                await self.wait_for_leader()
            await waiting.done.wait()
        finally:
            del self._proposed[id]
        applied = waiting.applied
        assert applied is not None
        self._kernel.cause = waiting.cause
        if applied.error is not None:
            raise applied.error
        assert applied.response is not None
        return applied.response

    def complete(self, id: str, applied: Applied) -> None:
        """A request was applied: if it came from this member, its caller continues."""
        waiting = self._proposed.get(id)
        if waiting is not None:
            waiting.applied, waiting.cause = applied, self._kernel.cause
            waiting.done.set()

    def no_leader(self) -> errors.EtcdError:
        self._kernel.fault_causes.no_answer_for(self._process)
        return errors.no_leader()

    def no_answer_of_leader(self) -> errors.EtcdError:
        """The error for a request that the leader should have answered."""
        self._kernel.fault_causes.no_answer_for(self._process)
        return errors.timed_out() if self.leader else errors.no_leader()

    def timed_out(self, begun_ns: int) -> errors.EtcdError:
        self._kernel.fault_causes.no_answer_for(self._process)
        elected_ns = self._member.leader_since_ns
        if elected_ns - 2 * self._member.raft.timing.election_ns < begun_ns < elected_ns:
            return errors.timed_out_by_leader_failure()
        return errors.timed_out()

    async def wait_for_leader(self) -> None:
        if self.leader:
            await sleep(HANDOVER_NS)  # there is a leader, but it accepts nothing while it hands over leadership
        else:
            await self.leader_known.wait()


def _is_old_revision(error: errors.EtcdError) -> bool:
    """Whether users have changed since the caller was identified."""
    return error.message == auth_errors.auth_revision_old().message
