"""Removes the past of a young cluster, which would show step by step how it was set up."""

import posixpath

from orrery.apiserver.server import ApiServer
from orrery.cluster.cluster import Cluster
from orrery.cluster.config import AuditConfig
from orrery.etcd.forgetting import forget_versions
from orrery.etcd.member import EtcdMember
from orrery.kernel import MILLISECOND

FORGETTING_NS = 100 * MILLISECOND  # until etcd's files have been rewritten


def forget_history(cluster: Cluster) -> None:
    """Leaves what a real cluster has long after its last change: no earlier versions of objects in etcd or in watch
    caches, and no audit log unless it was configured at another path."""
    forget_versions([part for part in cluster.parts.values() if isinstance(part, EtcdMember)])
    for server in (part for part in cluster.parts.values() if isinstance(part, ApiServer)):
        for kind in server.cacher.kinds.values():
            kind.forget_window()
    log = AuditConfig().path
    for host in cluster.kernel.hosts.values():
        host.disk.truncate(log, 0)
        for backup in host.disk.list(f"{posixpath.splitext(log)[0]}-"):
            host.disk.delete(backup)
