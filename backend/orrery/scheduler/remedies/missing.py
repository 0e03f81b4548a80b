"""What the whole cluster lacks, so that no other node would help: a device plugin, a node with data, a class."""

from __future__ import annotations

from collections.abc import Iterator

from orrery.machinery.objects import dig, name_of
from orrery.machinery.storage.volumes import class_of, is_default_class
from orrery.scheduler.changes import STORAGE_CLASS, VOLUME
from orrery.scheduler.remedies.draft import GivenObjects
from orrery.scheduler.remedies.safety import hosts_of
from orrery.scheduler.state.nodeinfo import PodInfo
from orrery.scheduler.storage.claims import existing_claims


def is_offered_nowhere(cluster: GivenObjects, resource: str) -> bool:
    """Whether it is a device that no node offers, because no device plugin runs."""
    return "/" in resource and not any(node.allocatable.get(resource) for node in cluster.snapshot().nodes)


def gone_hosts(cluster: GivenObjects, pod: PodInfo) -> Iterator[tuple[str, str]]:
    """(volume, host) of each of the Pod's volumes that only a node that is gone could use."""
    snapshot = cluster.snapshot()
    known = [node.labels.get("kubernetes.io/hostname", node.name) for node in snapshot.nodes]
    for claim in existing_claims(pod, snapshot.volumes):
        volume = snapshot.volumes.get(VOLUME, dig(claim, "spec", "volumeName", default=""))
        hosts = hosts_of(volume) if volume is not None else []
        if volume is not None and hosts and not any(host in known for host in hosts):
            yield name_of(volume), hosts[0]


def has_no_class(cluster: GivenObjects, pod: PodInfo, claims: str) -> bool:
    """Whether one of these claims has no class and the cluster has no default one."""
    volumes = cluster.snapshot().volumes
    if any(is_default_class(each) for each in volumes.all(STORAGE_CLASS)):
        return False
    return any(
        not class_of(claim) and name_of(claim) in claims.split(", ") for claim in existing_claims(pod, volumes)
    )
