"""Everything that a member's log decides: keys, leases, users, alarms and the members. A snapshot contains it."""

from __future__ import annotations

from orrery.etcd import errors
from orrery.etcd.auth.store import NOBODY, AuthInfo
from orrery.etcd.disk import encoding
from orrery.etcd.disk.snapshot_data import SnapshotData
from orrery.etcd.mvcc.state_machine import Applied, StateImage, StateMachine
from orrery.etcd.requests.cluster import ClusterVersion, MemberAttributes, MemberChange, MembersResponse
from orrery.etcd.requests.log import InternalRaftRequest, Response
from orrery.etcd.requests.maintenance import AlarmRequest, AlarmResponse
from orrery.etcd.server.alarms import AlarmStore
from orrery.etcd.server.membership import ClusterStore
from orrery.raft.membership import ConfState

PAGE_BYTES = 4096
EMPTY_PAGES = 5  # the size of an empty bbolt file with etcd's buckets


class MemberState:
    def __init__(self, cluster: ClusterStore) -> None:
        self.machine = StateMachine()
        self.alarms = AlarmStore()
        self.cluster = cluster
        self.conf = ConfState()
        self.applied_index = 0
        self._most_pages = EMPTY_PAGES

    # -------------------------------------------------------------------------------------------- entries

    def apply(self, request: InternalRaftRequest, now_ns: int, *, index: int) -> Applied:
        """Carry out a request of the log. If an alarm forbids it, every member returns the same error."""
        command = request.command
        store = self.machine.store
        response: Response
        if isinstance(command, AlarmRequest):
            response = AlarmResponse(self.alarms.change(command), store.revision)
        elif isinstance(command, MemberAttributes):
            self.cluster.publish(command)
            response = MembersResponse(self.cluster.members, store.revision)
        elif isinstance(command, ClusterVersion):
            self.cluster.version = command.version
            response = MembersResponse(self.cluster.members, store.revision)
        else:
            try:
                self.alarms.check(command)
            except errors.EtcdError as error:
                return Applied(None, error, ())
            asker = AuthInfo(request.user, request.auth_revision) if request.user or request.auth_revision else NOBODY
            applied = self.machine.apply(command, now_ns, asker=asker, index=index)
            self._most_pages = max(self._most_pages, self._pages())
            return applied
        return Applied(response, None, ())

    def change_members(self, change: MemberChange) -> errors.EtcdError | None:
        """Carry out a change of the membership; returns an error if it has no effect."""
        refusal = self.cluster.refusal(change)
        if refusal is None:
            self.cluster.carry_out(change)
        return refusal

    # -------------------------------------------------------------------------------------------- room

    @property
    def used_bytes(self) -> int:
        """The bytes in use."""
        return self._pages() * PAGE_BYTES

    @property
    def size_bytes(self) -> int:
        """The size of the file: only defragmenting reduces it."""
        return self._most_pages * PAGE_BYTES

    def defragment(self) -> None:
        self._most_pages = self._pages()

    def _pages(self) -> int:
        return EMPTY_PAGES - (-self.machine.store.size_bytes // PAGE_BYTES)

    # -------------------------------------------------------------------------------------------- as a whole

    def image(self) -> SnapshotData:
        machine, conf = self.machine.image(), self.conf
        return SnapshotData(
            encoding.pack(
                [
                    self.applied_index,
                    machine.revision,
                    machine.data,
                    self.alarms.dump(),
                    self.cluster.dump(),
                    [conf.voters, conf.learners, conf.outgoing, conf.learners_next, conf.auto_leave],
                    self.size_bytes,
                ]
            )
        )

    def restore(self, image: bytes) -> None:
        """Raises ValueError for invalid data."""
        try:
            self.applied_index, revision, machine, alarms, cluster, conf, size_bytes = encoding.unpack(image)
            self.machine.restore(StateImage(machine, revision))
            self.alarms = AlarmStore.load(alarms)
            self.cluster.load(cluster)
            voters, learners, outgoing, learners_next, auto_leave = conf
            self.conf = ConfState(tuple(voters), tuple(learners), tuple(outgoing), tuple(learners_next), auto_leave)
        except (ValueError, TypeError, KeyError, IndexError, AttributeError) as error:
            raise ValueError(f"not an image of a state: {error}") from None
        self._most_pages = size_bytes // PAGE_BYTES
