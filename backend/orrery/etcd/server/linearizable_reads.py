"""Linearizable reads: one round of heartbeats serves all that wait (etcd's linearizable read loop)."""

from __future__ import annotations

from dataclasses import dataclass

from orrery.etcd.server.local_member import LocalMember
from orrery.etcd.server.proposer import Proposer
from orrery.kernel import MILLISECOND, Cause, Event, TimeoutExpired

READ_INDEX_RETRY_NS = 500 * MILLISECOND


@dataclass(slots=True)
class _PendingRead:
    """A linearizable read that waits for its read index."""

    done: Event
    cause: Cause
    quiet: bool
    index: int = 0
    given_up: bool = False


class LinearizableReads:
    def __init__(self, member: LocalMember, proposer: Proposer) -> None:
        self._member = member
        self._proposer = proposer
        self._process = member.process
        self._kernel = member.process.kernel
        self._readers: list[_PendingRead] = []
        self._for_index: list[tuple[int, Event]] = []
        self._wanted = Event(self._kernel)
        self._settled = Event(self._kernel)
        self._context = ""
        self._index = 0

    async def barrier(self, *, quiet: bool) -> None:
        """Wait until this member has applied everything that was committed when the read arrived. Raises EtcdError."""
        proposer = self._proposer
        reader = _PendingRead(Event(self._kernel), self._kernel.cause, quiet)
        self._readers.append(reader)
        self._wanted.set()
        begun_ns = self._kernel.now_ns
        try:
            with self._process.timeout(proposer.request_timeout_ns):
                await reader.done.wait()
                await self.until_applied(reader.index)
        except TimeoutExpired:
            raise proposer.timed_out(begun_ns) from None
        finally:
            reader.given_up = True

    async def until_applied(self, index: int) -> None:
        if self._member.state.applied_index < index:
            caught_up = Event(self._kernel)
            self._for_index.append((index, caught_up))
            await caught_up.wait()

    async def loop(self) -> None:
        """Request one read index at a time; reads that arrive meanwhile share the next one."""
        number = 0
        while True:
            await self._wanted.wait()
            self._wanted.clear()
            batch, self._readers = self._readers, []
            self._kernel.cause = batch[0].cause
            quiet = batch[0].quiet if len(batch) == 1 else all(reader.quiet for reader in batch)
            number += 1
            context = f"{'quiet ' * quiet}read {number}.{self._process.incarnation} of {self._member.name}"
            await self._index_of(context, batch, quiet)
            for reader in batch:
                reader.index = self._index
                reader.done.set()

    async def _index_of(self, context: str, batch: list[_PendingRead], quiet: bool) -> None:
        """Ask for a read index until there is an answer, or no read waits any more."""
        self._context = context
        self._settled.clear()
        cause = self._kernel.cause
        while not self._settled.is_set() and (not batch[0].given_up or not all(reader.given_up for reader in batch)):
            self._kernel.cause = cause
            asked = self._member.read(context, quiet=quiet)
            try:
                with self._process.timeout(READ_INDEX_RETRY_NS):
                    if asked:
                        await self._settled.wait()
                    else:
                        await self._proposer.wait_for_leader()
            except TimeoutExpired:
                self._member.metrics.slow_reads += 1
                continue

    def ready(self, context: str, index: int) -> None:
        if context == self._context:
            self._index = index
            self._settled.set()

    def applied(self, index: int) -> None:
        """Entries up to `index` are applied: release the reads that waited for them."""
        waiting = self._for_index
        if waiting:
            self._for_index = [(wanted, event) for wanted, event in waiting if wanted > index]
            for wanted, event in waiting:
                if wanted <= index:
                    event.set()
