"""Removes the past of a young cluster, which would show step by step how it was set up."""

import posixpath

from orrery.apiserver.server import ApiServer
from orrery.cluster.cluster import Cluster
from orrery.cluster.config import AuditConfig
from orrery.etcd.member import EtcdMember
from orrery.kernel import MILLISECOND

FORGETTING_NS = 100 * MILLISECOND  # until etcd's files have been rewritten


def forget_history(cluster: Cluster) -> None:
    """Leaves what a real cluster has long after its last change: no earlier versions of objects in etcd or in watch
    caches, and no audit log unless it was configured at another path."""
    _compact_etcd([part for part in cluster.parts.values() if isinstance(part, EtcdMember)])
    for server in (part for part in cluster.parts.values() if isinstance(part, ApiServer)):
        for kind in server.cacher.kinds.values():
            kind.forget_window()
    log = AuditConfig().path
    for host in cluster.kernel.hosts.values():
        host.disk.truncate(log, 0)
        for backup in host.disk.list(f"{posixpath.splitext(log)[0]}-"):
            host.disk.delete(backup)


def _compact_etcd(members: list[EtcdMember]) -> None:
    """Compacts the running members of each etcd cluster at one revision, and rewrites their files. A cluster with an
    alarm stays as it is, because its history may be the problem."""
    running = [each for each in members if each.process.alive and each.is_up and not each.state.alarms.raised()]
    for member in running:
        peers = (each for each in running if each.state.cluster.id == member.state.cluster.id)
        revision = min(each.machine.store.revision for each in peers)
        if revision > member.machine.store.compacted:
            member.machine.store.compact(revision)
        member.process.spawn(member.driver.replace_log(), name="replace log").drop_result()
