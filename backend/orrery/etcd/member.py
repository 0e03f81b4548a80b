"""One etcd member: a process that drives Raft with messages and timers, and serves clients.

It builds the parts in `server/`, restores the state from disk, and receives the messages of its peers.
"""

from __future__ import annotations

from collections.abc import Sequence
from functools import partial

from orrery.etcd.backup import data_directory
from orrery.etcd.backup.data_directory import InitialCluster
from orrery.etcd.backup.snapshot_file import SnapshotError
from orrery.etcd.disk.storage import Recovered
from orrery.etcd.options import MemberOptions
from orrery.etcd.requests.cluster import MemberChange
from orrery.etcd.requests.log import InternalRaftRequest
from orrery.etcd.server.alarms import cost_bytes
from orrery.etcd.server.applier import Applier
from orrery.etcd.server.http import EtcdMetricsServer, readings
from orrery.etcd.server.local_member import LocalMember
from orrery.etcd.server.membership import (
    cluster_id,
    conf_change,
    founding_change,
    initial_member,
    raft_name,
)
from orrery.etcd.server.peers import REMOVED, Peers, on_removed
from orrery.etcd.server.raft_driver import RaftDriver
from orrery.etcd.server.service import EtcdServer
from orrery.etcd.server.tls import CertificateVerifier
from orrery.etcd.startup import MemberStartup, hosts_of, is_open_to_others, ports_of, refusal
from orrery.etcd.version import VERSION
from orrery.kernel import SECOND, End, Fatal, Message, Process
from orrery.machinery.etcd_ports import CLIENT_PORT, PEER_PORT
from orrery.raft.entries import RaftSnapshot
from orrery.raft.node import Raft

PURGE_NS = 30 * SECOND  # between two looks at its directory


class EtcdMember(LocalMember):
    """The member on `process`. `hosts` are those of all members; each runs a process named "etcd"."""

    def __init__(
        self, process: Process, hosts: Sequence[str], *, options: MemberOptions | None = None,
        startup: MemberStartup | None = None,
    ) -> None:
        super().__init__(process, options or MemberOptions(), startup or MemberStartup())
        self.storage.on_deleted = lambda: process.call_later(PURGE_NS, self._fail_to_purge)
        self.hosts = tuple(hosts)
        self.joined_ns: int | None = None  # when it joined a cluster with an empty disk
        self.peers = Peers(self)
        self.server = EtcdServer(self, self.peers)
        self.applier = Applier(self, self.server)
        self.driver = RaftDriver(self, self.applier, self.server)
        self.drive = self.driver.drive
        self.metrics.read = lambda: readings(self.server)
        self._verifier = CertificateVerifier(process, self.options.trust)

    async def run(self) -> None:
        """The main coroutine of the process."""
        initialized = bool(self.storage.segments())
        if initialized and self.options.force_new_cluster:
            await data_directory.force_new_cluster(self.process, self.storage)
        await self._restore(initialized)
        if initialized and self.options.initial_corrupt_check:
            await self.server.corruption.check_at_start()
            self.raft.become_follower(self.raft.term, "", self._kernel.now_ns)  # restart the election timer
        self._start_raft()
        for port in ports_of(urls := self.startup.listen_client_urls, CLIENT_PORT):
            admit = self._verifier.admit if is_open_to_others(urls, port) else partial(self._admit_own_host, port)
            self.process.serve(port, self.server.answer, protocol="etcd", admit=admit, addresses=hosts_of(urls, port))
        EtcdMetricsServer(self.server).start()
        self.process.spawn(self.server.cluster_service.publish(), name="publish")
        if self.options.corrupt_check_ns:
            self.process.spawn(self.server.corruption.watch(), name="corruption check")
        await self.server.reads.loop()

    async def _restore(self, initialized: bool) -> None:
        """Read the state and the log from the disk, or begin with an empty disk."""
        recovered = self.storage.recover() if initialized else await self._begin()
        await self.storage.secure()
        self.id, self.state.cluster.id = recovered.identity
        if recovered.image is not None:
            self.applier.restore(recovered.image)
        self.process.group_id = self.state.cluster.id
        members = self.state.conf.voters or (self.name,)
        await data_directory.announce(self.process, self.state, self.storage.directory, members)
        self._check_recovered(recovered)
        self.raft = Raft(
            self.name,
            self.state.conf,
            between=self.process.random.between,
            now_ns=self._kernel.now_ns,
            hard=recovered.hard,
            log=recovered.log,
            commit=recovered.commit,
            applied=self.state.applied_index,
            timing=self.options.timing(),
            size_of=size_of,
            lease_reads=self.options.lease_reads,
            make_snapshot=self.applier.snapshot,
        )
        self.process.group = lambda: self.raft.conf.members
        log = recovered.log
        self.applier.traced_last = log.last_index
        fresh = log.last_index <= len(self.hosts) and not log.base_index
        self.applier.trace_log(log.slice(1, log.last_index) if fresh else (), 0, False)
        self.drive(quiet=False)
        if recovered.image is None:
            self.process.disk.write(self.storage.db_path, self.state.image())
        self.process.disk.map(self.storage.db_path, self.process, self._on_bit_flip)

    def _start_raft(self) -> None:
        """Start receiving messages from peers, and start the election timer."""
        known = self.state.cluster.version.rpartition(".")[0] or "to_be_decided"
        self.say(
            "info",
            f"starting etcd server: local-member-id {self.id:x}, local-server-version {VERSION}, "
            f"cluster-version {known}",
        )
        for port in ports_of(urls := self.startup.listen_peer_urls, PEER_PORT):
            if is_open_to_others(urls, port):
                self.process.listen(port, self._on_peer)
                self.process.serve(
                    port, self.server.answer_peer, protocol="etcd", admit=self._verifier.admit_peer,
                    addresses=hosts_of(urls, port),
                )
        self._started = True
        self.arm()

    async def _begin(self) -> Recovered:
        """The disk is empty: create a new cluster, or join the existing one."""
        if self.options.existing:
            return self._join(*await self.peers.cluster_to_join(self.hosts))
        if self.startup.initial_cluster:
            return await self._begin_as_told()
        hosts = self._kernel.hosts
        members = [initial_member(host, hosts[host].ip) for host in self.hosts]
        own = initial_member(self.process.host.name, self.process.host.ip).id
        founding = [conf_change(founding_change(member)) for member in members]
        return self.storage.begin(own, cluster_id(member.id for member in members), founding)

    def _join(self, own: int, cluster: int) -> Recovered:
        self.process.data_origin = ""  # it continues the history of the others
        self.joined_ns = self._kernel.now_ns
        return self.storage.begin(own, cluster)

    async def _begin_as_told(self) -> Recovered:
        """Create the cluster of --initial-cluster. A member that another cluster expects (`etcdctl member add`) joins
        that one instead."""
        given, host = self.startup, self.process.host
        try:
            cluster = InitialCluster.parse(given.initial_cluster, given.initial_token)
            own = cluster.member(given.name, given.initial_peer_urls)
        except SnapshotError as error:
            raise Fatal(f"discovery failed: {error}") from None
        known, listed = await self.peers.known_cluster(self.hosts) or (0, None)
        if listed is not None and not listed.client_urls:
            return self._join(listed.id, known)
        if listed is not None and known == cluster.id and len(cluster.members) > 1:
            raise Fatal(f"discovery failed: member {own.id:x} has already been bootstrapped")
        await data_directory.mark(self.process, self.storage.directory, f"{cluster.id:x} empty")
        changes = [MemberChange("", "add", each, raft_name(each.peer_urls[0], host)) for each in cluster.members]
        return self.storage.begin(own.id, cluster.id, [*map(conf_change, changes)])

    def _admit_own_host(self, port: int, end: End) -> str:
        return refusal(self.process.host, port, end) or self._verifier.admit(end)

    def _fail_to_purge(self) -> None:
        raise Fatal(f"failed to purge wal file: open {self.storage.directory}/member/wal: no such file or directory")

    def _check_recovered(self, recovered: Recovered) -> None:
        """The saved state may be newer than the snapshot at which the log begins. Then the log must reach it, and the
        saved state becomes the snapshot."""
        log, index = recovered.log, self.state.applied_index
        term = log.term_at(index)
        if term is None:
            reached = f"[prevApplied({log.base_index}), committed({log.last_index})]"
            raise Fatal(f"applied({index}) is out of range {reached}")
        if log.snapshot is not None and log.snapshot.index < index:
            assert recovered.image is not None
            log.compact(RaftSnapshot(index, term, recovered.image, self.state.conf), log.first_index)

    def _on_bit_flip(self, offset: int) -> None:
        """A bit of the database file flipped. bbolt maps the file into memory, so the keys change at once."""
        self.machine.store.flip_bit(offset)

    def _on_peer(self, message: Message) -> None:
        if not self._verifier.knows(message.source) or self.peers.is_stranger(message.source):
            return
        raft = self.raft
        if self.state.cluster.removed_names and self.peers.reject_removed(message):
            return
        if message.kind == REMOVED:
            on_removed()
        raft.step(message.body, self._kernel.now_ns)  # type: ignore[arg-type]  # peers send nothing else
        if raft.outputs:
            self.drive(quiet=message.quiet)
        if raft.deadline_ns < self._armed_ns:
            self.arm()


def size_of(data: object) -> int:
    """Roughly how many bytes an entry's data take."""
    return cost_bytes(data.command) if isinstance(data, InternalRaftRequest) else 0
