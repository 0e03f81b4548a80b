"""Maintenance.Snapshot: sends and receives a member's database in chunks."""

from __future__ import annotations

from dataclasses import replace

from orrery.etcd.backup.restore import contents_of
from orrery.etcd.backup.snapshot_file import chunks, encode
from orrery.etcd.requests.maintenance import SnapshotChunk
from orrery.etcd.server.local_member import LocalMember
from orrery.etcd.version import CLUSTER_VERSION
from orrery.kernel import Call, RpcFailure, Stream, StreamEnded

PUSH = "SnapshotChunk"


def database_of(member: LocalMember) -> bytes:
    """The database of a member as it is now."""
    state = member.state
    contents = contents_of(
        state.machine, index=state.applied_index, term=member.raft.term, members=state.cluster.members
    )
    removed, version = tuple(state.cluster.removed), state.cluster.version or CLUSTER_VERSION
    return encode(replace(contents, removed=removed, alarms=state.alarms.raised(), cluster_version=version))


def send(call: Call, member: LocalMember) -> None:
    """Send the member's database and its checksum."""
    revision, header = member.machine.store.revision, member.header()
    for blob, remaining_bytes in chunks(database_of(member)):
        call.push(PUSH, SnapshotChunk(remaining_bytes, blob, revision, header), quiet=call.quiet)


async def receive(stream: Stream) -> bytes:
    """The file from a stream of chunks. Raises RpcError."""
    parts: list[bytes] = []
    try:
        while True:
            chunk = await stream.next()
            if not isinstance(chunk, SnapshotChunk):
                raise RpcFailure("Internal", "a chunk of a snapshot was expected")
            parts.append(chunk.blob)
    except StreamEnded:
        return b"".join(parts)
    finally:
        stream.close()

