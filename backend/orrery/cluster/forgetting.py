"""Removes the past of a young cluster, which would show step by step how it was set up."""

import posixpath

from orrery.apiserver.server import ApiServer
from orrery.apiserver.storage.cacher import Cacher
from orrery.cluster.cluster import Cluster
from orrery.cluster.config import AuditConfig
from orrery.etcd.forgetting import forget_versions
from orrery.etcd.member import EtcdMember
from orrery.kernel import MILLISECOND
from orrery.machinery.resources import EVENTS, LEASES

FORGETTING_NS = 100 * MILLISECOND  # until etcd's files have been rewritten


def forget_history(cluster: Cluster) -> None:
    """Leaves what a real cluster has long after its last change: no earlier versions of objects in etcd or in watch
    caches, and no audit log unless it was configured at another path."""
    parts = cluster.parts.values()
    forget_versions([part for part in parts if isinstance(part, EtcdMember)])
    _forget_cached([part.cacher for part in parts if isinstance(part, ApiServer) and part.process.alive])
    log = AuditConfig().path
    for host in cluster.kernel.hosts.values():
        host.disk.truncate(log, 0)
        for backup in host.disk.list(f"{posixpath.splitext(log)[0]}-"):
            host.disk.delete(backup)


def _forget_cached(caches: list[Cacher]) -> None:
    """Drops the past events of watch caches, and empties those that have missed more than Leases and Events."""
    changes = (
        kind.window[-1].revision for cache in caches for name, kind in cache.kinds.items()
        if kind.window and name not in (LEASES.plural, EVENTS.plural)
    )
    latest = max(changes, default=0)
    for cache in caches:
        if 0 < cache.revision < latest:
            cache.reset()
        for kind in cache.kinds.values():
            kind.forget_window()
