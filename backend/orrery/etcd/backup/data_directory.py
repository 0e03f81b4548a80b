"""Creates a data directory from a snapshot, as `etcdutl snapshot restore` does.

The members are those of --initial-cluster, with new ids. The log begins as if each member had just been added; keys,
revisions and leases are the snapshot's. All members of the new cluster must be restored from the same snapshot.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass

from orrery.etcd.backup.database_file import committed_state
from orrery.etcd.backup.restore import machine_of
from orrery.etcd.backup.snapshot_file import DatabaseContents, SnapshotError
from orrery.etcd.disk.storage import MemberStorage
from orrery.etcd.events import EtcdRestored
from orrery.etcd.mvcc.state import MemberState
from orrery.etcd.requests.cluster import Member, MemberChange
from orrery.etcd.requests.kv import FROM_KEY, Range, printable
from orrery.etcd.server.membership import (
    CLUSTER_TOKEN,
    ClusterStore,
    cluster_id,
    initial_member,
    member_id,
    raft_name,
)
from orrery.kernel import Fatal, Process
from orrery.machinery.digits import is_decimal
from orrery.raft.entries import HardState, RaftSnapshot
from orrery.raft.membership import ConfState
from orrery.raft.outputs import Persist

FIRST_TERM = 1
SCHEMES = ("http", "https", "unix", "unixs")


@dataclass(frozen=True, slots=True)
class InitialCluster:
    """A cluster as --initial-cluster and --initial-cluster-token define it."""

    id: int
    members: tuple[Member, ...]  # sorted by id
    text: str

    @classmethod
    def parse(cls, text: str, token: str = CLUSTER_TOKEN) -> InitialCluster:
        """Parses ``--initial-cluster``: "cp-1=https://10.0.0.11:2380,…". Raises SnapshotError."""
        urls: dict[str, list[str]] = {}
        for part in filter(None, text.split(",")):
            name, _, url = part.partition("=")
            scheme, colon, place = url.partition("://")
            host, _, port = place.rpartition(":")
            if not colon or scheme not in SCHEMES:
                raise SnapshotError(f"URL scheme must be http, https, unix, or unixs: {url}")
            if not host or not is_decimal(port):
                raise SnapshotError(f'URL address does not have the form "host:port": {url}')
            urls.setdefault(name, []).append(url)
        members = [Member(member_id(peers, token), name, tuple(sorted(peers)), ()) for name, peers in urls.items()]
        ids = [member.id for member in members]
        if len(dict.fromkeys(ids)) != len(ids):
            raise SnapshotError("member exists with identical ID")
        return cls(cluster_id(ids), tuple(sorted(members, key=lambda member: member.id)), text)

    def member(self, name: str, peer_urls: Sequence[str]) -> Member:
        """The member with this name, which must advertise these URLs. Raises SnapshotError."""
        found = next((member for member in self.members if member.name == name), None)
        if found is None:
            raise SnapshotError(f'couldn\'t find local name "{name}" in the initial cluster configuration')
        if tuple(sorted(peer_urls)) != found.peer_urls:
            missing = ",".join(f"{name}={url}" for url in found.peer_urls)
            given = ",".join(peer_urls)
            raise SnapshotError(
                f"--initial-cluster has {missing} but missing from --initial-advertise-peer-urls={given}"
            )
        return found


async def create(
    process: Process, directory: str, contents: DatabaseContents, cluster: InitialCluster, member: Member
) -> None:
    """Write the directory of one member to the disk of `process`; it is durable when this returns."""
    members = {raft_name(member.peer_urls[0], process.host): member for member in cluster.members}
    store = ClusterStore(cluster.id, members, contents.cluster_version)
    state = MemberState(store)
    state.conf = ConfState(tuple(store.name_of(member.id) for member in cluster.members))
    state.machine = machine_of(contents)
    state.applied_index = len(cluster.members)
    storage = MemberStorage(process.disk, lambda level, text: None, directory=directory)
    storage.begin(member.id, cluster.id)
    storage.write(Persist(HardState(FIRST_TERM, "")))
    snapshot = RaftSnapshot(state.applied_index, FIRST_TERM, state.image(), state.conf)
    await storage.save_snapshot(snapshot, from_leader=True)
    await mark(process, directory, f"{cluster.id:x} at {contents.revision}")


async def force_new_cluster(process: Process, storage: MemberStorage) -> None:
    """--force-new-cluster: turn what this member knows to be committed into a cluster with one member. Uncommitted
    entries, and entries that only the others had, are lost."""
    recovered = storage.recover()
    own, cluster = recovered.identity
    try:
        state = committed_state(recovered)
    except ValueError as error:
        raise Fatal(f"failed to open database: {error}") from None
    log, name = recovered.log, process.id
    dropped = log.last_index - recovered.commit
    process.log(f"discarding uncommitted WAL entries: commit index {recovered.commit}, number of entries {dropped}")
    member = state.cluster.get(own) or initial_member(process.host.name, process.host.ip)
    for other in state.cluster.members:
        if other.id != own:
            state.cluster.carry_out(MemberChange("", "remove", other, ""))
    if state.cluster.name_of(own) != name:
        state.cluster = ClusterStore(cluster, {name: member}, state.cluster.version)
    state.conf = ConfState((name,))
    process.log(f"forcing restart member: cluster {cluster:x}, local member {own:x}, commit index {recovered.commit}")
    term = log.term_at(state.applied_index)
    snapshot = RaftSnapshot(
        state.applied_index, recovered.hard.term if term is None else term, state.image(), state.conf
    )
    await storage.save_snapshot(snapshot, from_leader=True)
    await mark(process, storage.directory, f"{cluster:x} forced")


async def mark(process: Process, directory: str, how: str) -> None:
    """Note that a directory does not continue the history that the trace has shown so far."""
    process.disk.write(_made_path(directory), f"{how}, {process.host.wall_ns()}".encode())
    await process.disk.sync(_made_path(directory))


async def announce(process: Process, state: MemberState, directory: str, members: Sequence[str]) -> None:
    """Trace that a member starts on a marked directory, which replaces everything known about its log and keys."""
    if process.data_origin and not process.disk.exists(_made_path(directory)):
        await mark(process, directory, f"{state.cluster.id:x} in use again")
    made = process.disk.read(_made_path(directory))
    if made is None:
        return
    process.data_origin = made.decode("ascii", "replace")
    store, leases = state.machine.store, state.machine.lessor.leases.values()
    event = EtcdRestored(
        member=process.id,
        cluster=f"{state.cluster.id:x}",
        made=process.data_origin,
        members=list(members),
        revision=store.revision,
        puts=[
            (printable(kv.key), printable(kv.value), kv.create_revision, kv.version, kv.mod_revision)
            for kv in store.range(Range(FROM_KEY, FROM_KEY)).kvs
        ],
        leases=[(f"{lease.id:x}", lease.ttl_s) for lease in leases],
    )
    process.emit(event, follow=False)


def _made_path(directory: str) -> str:
    return f"{directory}/member/made-from-snapshot"
