"""Drains, adds and replaces nodes, as the tools of a cloud provider do."""

from collections.abc import Callable
from dataclasses import replace
from ipaddress import IPv4Address
from itertools import count

from orrery.client import ApiClient
from orrery.cluster import Cluster
from orrery.cluster.build import join_worker
from orrery.cluster.new_workers import MOST_JOINED, free_subnets
from orrery.kernel import SECOND, sleep
from orrery.machinery.objects import (
    Document,
    annotations_of,
    condition_is_true,
    controller_of,
    dig,
    key_of,
    labels_of,
    name_of,
    namespace_of,
    uid_of,
)
from orrery.machinery.resources import NODES, PODS
from orrery.machinery.wire import StatusError
from orrery.terminal.kubectl.verbs.drain import MIRROR

BOOT_NS = 60 * SECOND  # of a new machine, and of an upgrade in place
RETRY_NS = 5 * SECOND  # of an eviction, as in kubectl
HOSTNAME = "kubernetes.io/hostname"
CONTROL_PLANE = ("node-role.kubernetes.io/control-plane", "node-role.kubernetes.io/master")
OUTDATED = "orrery.dev/outdated"  # a taint
_FIRST_JOINED = IPv4Address("10.0.4.1")


def is_control_plane(labels: dict[str, str]) -> bool:
    return any(label in labels for label in CONTROL_PLANE)


async def drain(api: ApiClient, node: str, patience_ns: int) -> dict[str, str]:
    """Cordons a node, and evicts all Pods but those of DaemonSets. Returns those that stay, each with the last answer
    to its eviction, once none has left for `patience_ns`."""
    await api.patch(NODES, node, {"spec": {"unschedulable": True}})
    process, on_node = api.process, f"spec.nodeName={node}"
    left = {uid_of(pod): pod for pod in (await api.list(PODS, field_selector=on_node))[0] if _is_evicted(pod)}
    refused = dict.fromkeys(left, "")
    progress_ns = retry_ns = process.now_ns

    async def evict(uid: str) -> None:
        try:
            await api.evict(left[uid])
        except StatusError as error:
            if error.code != 404:
                refused[uid] = error.message
                return
        del refused[uid]

    while left and process.now_ns - progress_ns < patience_ns:
        if process.now_ns >= retry_ns:
            retry_ns = process.now_ns + RETRY_NS
            async with process.task_group() as group:
                for uid in [uid for uid in refused if uid in left]:
                    group.spawn(evict(uid), name="evict")
        await sleep(SECOND if any(uid not in refused for uid in left) else RETRY_NS)
        there = [uid_of(pod) for pod in (await api.list(PODS, field_selector=on_node, resource_version="0"))[0]]
        if any(uid not in there for uid in left):
            left, progress_ns = {uid: pod for uid, pod in left.items() if uid in there}, process.now_ns
    return {key_of(pod): refused.get(uid, "") for uid, pod in left.items()}


def _is_evicted(pod: Document) -> bool:
    return MIRROR not in annotations_of(pod) and (controller_of(pod) or {}).get("kind") != "DaemonSet"


async def add_node(api: ApiClient, cluster: Cluster, like: str) -> None:
    """Adds a machine like another one, with its labels and taints, and waits until it is Ready. Raises ValueError."""
    if len(cluster.joined) >= MOST_JOINED:
        raise ValueError(f"the limit of {MOST_JOINED} added nodes has been reached")
    old = await api.get(NODES, like)
    first, dot, domain = like.partition(".")
    names = (f"{first[:54]}-new{number if number > 1 else ''}{dot}{domain}" for number in count(1))
    name = next(each for each in names if each not in cluster.kernel.hosts)
    labels, subnets = {**labels_of(old), HOSTNAME: name}, free_subnets(cluster)._replace(ipv6="")
    cidr = subnets.ipv4
    worker = next(each for each in cluster.workers if each.name == like)
    worker = replace(worker, name=name, ip=str(_FIRST_JOINED + len(cluster.joined)), labels=labels)
    extended = {key: value for key, value in dig(old, "status", "capacity", default={}).items() if "/" in key}
    await api.create(NODES, {
        "apiVersion": "v1", "kind": "Node",
        "metadata": {"name": name, "labels": labels, "annotations": annotations_of(old)},
        "spec": {"podCIDR": cidr, "podCIDRs": [cidr], "taints": [*worker.taints]}, "status": {"capacity": extended},
    })
    join_worker(cluster, worker, subnets)
    while not condition_is_true(await api.get(NODES, name), "Ready"):
        await sleep(SECOND)


async def mark_outdated(api: ApiClient) -> None:
    """Evicted Pods then prefer the new nodes, so that each moves once, as with kOps and Cluster API."""
    for node in (each for each in (await api.list(NODES))[0] if not is_control_plane(labels_of(each))):
        taints = [*dig(node, "spec", "taints", default=()), {"key": OUTDATED, "effect": "PreferNoSchedule"}]
        await api.patch(NODES, name_of(node), {"spec": {"taints": taints}})


async def upgrade(
    api: ApiClient, cluster: Cluster, node: str, patience_ns: int, *, in_place: bool, before_drain: Callable[[], object]
) -> dict[str, str]:
    """Replaces a node, the new one first; a node of the control plane stays. Returns what `drain` does. A node that
    cannot be drained remains cordoned."""
    in_place = in_place or is_control_plane(labels_of(await api.get(NODES, node)))
    if not in_place:
        await sleep(BOOT_NS)
        await add_node(api, cluster, node)
    before_drain()
    if staying := await drain(api, node, patience_ns):
        return staying
    if in_place:
        await sleep(BOOT_NS)
        await api.patch(NODES, node, {"spec": {"unschedulable": None}})
        return {}
    for pod in (await api.list(PODS, field_selector=f"spec.nodeName={node}"))[0]:
        await api.delete(PODS, name_of(pod), namespace_of(pod), grace_period_s=0)
    await api.delete(NODES, node)
    cluster.kernel.hosts[node].delete()
    return {}
