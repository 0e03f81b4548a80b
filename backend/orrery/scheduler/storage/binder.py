"""Writes the chosen volumes of a Pod's claims, and waits for the controllers.

A volume gets its claim; a claim gets the node for which it has to be provisioned. Then the volume controller and a
provisioner do their part. The claims are checked every second until all are bound, something fails, or time is up.
Source: kube-scheduler ``plugins/volumebinding/binder.go``, BindPodVolumes.
"""

from __future__ import annotations

from dataclasses import dataclass

from orrery.client import InformerCache
from orrery.kernel import SECOND
from orrery.machinery.objects import Document, annotations_of, dig, name_of, namespace_of, resource_version_of, uid_of
from orrery.machinery.resources import NODES, PERSISTENTVOLUMECLAIMS, PERSISTENTVOLUMES, PODS
from orrery.machinery.storage.volumes import SELECTED_NODE_ANNOTATION, is_bound, volume_name_of
from orrery.scheduler.framework import SUCCESS, Handle, Status, failure
from orrery.scheduler.state.nodeinfo import PodInfo
from orrery.scheduler.storage.volume_candidates import reaches

POLL_NS = 1 * SECOND


@dataclass(frozen=True, slots=True)
class BindingPlan:
    """``volumes``: (claim, the volume that names it). ``claims``: claims that name the node for which they have to be
    provisioned."""

    volumes: tuple[tuple[Document, Document], ...]
    claims: tuple[Document, ...]


class _BindingError(Exception):
    """The claims can no longer be bound."""


async def bind_volumes(plan: BindingPlan, pod: PodInfo, node_name: str, handle: Handle, timeout_ns: int) -> Status:
    """SUCCESS once every claim is bound. Raises StatusError or RpcError if a write fails."""
    written = BindingPlan(
        tuple([(claim, await handle.api.update(PERSISTENTVOLUMES, volume)) for claim, volume in plan.volumes]),
        tuple([await handle.api.update(PERSISTENTVOLUMECLAIMS, claim) for claim in plan.claims]),
    )
    due_ns = handle.now_ns + timeout_ns
    while True:
        await handle.sleep(POLL_NS)
        try:
            if _all_bound(written, pod, node_name, handle):
                return SUCCESS
        except _BindingError as trouble:
            return failure(f"binding volumes: {trouble}")
        if handle.now_ns >= due_ns:
            return failure("binding volumes: context deadline exceeded")


def _all_bound(plan: BindingPlan, pod: PodInfo, node_name: str, handle: Handle) -> bool:
    """Whether all are bound. Raises _BindingError if that cannot happen any more."""
    node = handle.watch(NODES).get("", node_name)
    if node is None:
        raise _BindingError(f'failed to get node "{node_name}": node "{node_name}" not found')
    there = handle.watch(PODS).get(pod.namespace, pod.name)
    if there is None or uid_of(there) != pod.uid:
        raise _BindingError(f'pod does not exist any more: pod "{pod.name}" not found')
    labels = node["metadata"].get("labels") or {}
    volumes, claims = handle.watch(PERSISTENTVOLUMES), handle.watch(PERSISTENTVOLUMECLAIMS)
    return all(_is_bound(claim, volume, labels, node_name, volumes, claims) for claim, volume in plan.volumes) and all(
        _is_provisioned(claim, labels, node_name, volumes, claims) for claim in plan.claims
    )


def _is_bound(
    claim: Document,
    written: Document,
    labels: dict[str, str],
    node_name: str,
    volumes: InformerCache,
    claims: InformerCache,
) -> bool:
    volume, now = volumes.get("", name_of(written)), claims.get(namespace_of(claim), name_of(claim))
    if volume is None or now is None:
        kind, name = ("pv", name_of(written)) if volume is None else ("pvc", name_of(claim))
        raise _BindingError(f'failed to check binding: could not find {kind} "{name}"')
    if resource_version_of(written) > resource_version_of(volume):
        return False  # the watch has not shown the write yet
    _check_reach(volume, labels, node_name)
    if not dig(volume, "spec", "claimRef", "uid"):
        raise _BindingError(f'ClaimRef got reset for pv "{name_of(volume)}"')
    return is_bound(now)


def _is_provisioned(
    written: Document, labels: dict[str, str], node_name: str, volumes: InformerCache, claims: InformerCache
) -> bool:
    claim = claims.get(namespace_of(written), name_of(written))
    if claim is None:
        raise _BindingError(f'failed to check provisioning pvc: could not find pvc "{name_of(written)}"')
    if resource_version_of(written) > resource_version_of(claim):
        return False
    if annotations_of(claim).get(SELECTED_NODE_ANNOTATION) != node_name:
        # A provisioner that fails removes the annotation, so that the scheduler tries again.
        raise _BindingError(f'provisioning failed for PVC "{name_of(claim)}"')
    if volume_name_of(claim):
        volume = volumes.get("", volume_name_of(claim))
        if volume is None:
            return False  # the watch may be late
        _check_reach(volume, labels, node_name)
    return is_bound(claim)


def _check_reach(volume: Document, labels: dict[str, str], node_name: str) -> None:
    if not reaches(volume, labels):
        raise _BindingError(f'pv "{name_of(volume)}" node affinity doesn\'t match node "{node_name}": no matching '
                       "NodeSelectorTerms")
