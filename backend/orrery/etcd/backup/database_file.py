"""member/snap/db as a backup.

A real member writes every change to this file. A simulated one writes it only with a snapshot, and in its own format.
So the file is brought up to date from the log when a person looks at it, and etcdutl converts it.
"""

from __future__ import annotations

from contextlib import suppress

from orrery.etcd.backup import snapshot_file
from orrery.etcd.backup.restore import contents_of
from orrery.etcd.disk.storage import MemberStorage, Recovered
from orrery.etcd.mvcc.state import MemberState
from orrery.etcd.requests.cluster import MemberChange
from orrery.etcd.requests.log import InternalRaftRequest
from orrery.etcd.server.membership import ClusterStore
from orrery.kernel import Disk, DiskFull, Fatal
from orrery.raft.membership import ConfChange, ConfState

_NAME = "/member/snap/db"


def committed_state(recovered: Recovered) -> MemberState:
    """The state after every entry that a member knows to be committed. Raises ValueError for a damaged image."""
    state = MemberState(ClusterStore(recovered.identity[1]))
    if recovered.image is not None:
        state.restore(recovered.image)
    for entry in recovered.log.slice(state.applied_index + 1, recovered.commit):
        if isinstance(entry.data, InternalRaftRequest):
            state.apply(entry.data, 0, index=entry.index)
        elif isinstance(entry.data, ConfChange) and isinstance(entry.data.context, MemberChange):
            state.change_members(entry.data.context)
        state.applied_index = entry.index
    cluster = state.cluster
    learners = tuple(cluster.name_of(member.id) for member in cluster.members if member.is_learner)
    state.conf = ConfState(tuple(cluster.name_of(member.id) for member in cluster.voters), learners)
    return state


def bring_up_to_date(disk: Disk, path: str) -> None:
    """Has no effect on other files, and on a member's whose directory is damaged."""
    if not path.endswith(_NAME) or not disk.exists(path) or path in disk.damaged:
        return
    storage = MemberStorage(disk, lambda level, text: None, directory=path.removesuffix(_NAME), repairs=False)
    segments = storage.segments()
    if segments and disk.changed_ns(segments[-1]) > disk.changed_ns(path):
        with suppress(Fatal, ValueError, DiskFull):
            disk.install(path, committed_state(storage.recover()).image())


def as_bbolt(file: bytes) -> bytes:
    """A member's file as a database without a checksum; any other file as it is."""
    state = MemberState(ClusterStore())
    try:
        state.restore(file)
    except ValueError:
        return file
    members = state.cluster.members
    return snapshot_file.encode(contents_of(state.machine, index=state.applied_index, term=1, members=members))
