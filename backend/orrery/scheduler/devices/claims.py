"""The ResourceClaims of a Pod, as the scheduler needs them."""

from __future__ import annotations

from collections.abc import Callable

from orrery.machinery.objects import Document, is_deleting, name_of
from orrery.machinery.workloads.resource_claims import ClaimProblem, allocation_of, check_owner, claims_of
from orrery.scheduler.changes import RESOURCE_CLAIM, ClusterEvent
from orrery.scheduler.state.nodeinfo import PodInfo

Lookup = Callable[[str, str], Document | None]
"""Finds a ResourceClaim by namespace and name."""


def existing_claims(pod: PodInfo, find: Lookup) -> list[Document]:
    """The claims of the Pod. Raises ClaimProblem if one is missing, being deleted, or another Pod's."""
    found = []
    for each in claims_of(pod.object):
        claim = find(pod.namespace, each.claim)
        if claim is None:
            raise ClaimProblem(f'could not find {RESOURCE_CLAIM} "{pod.namespace}/{each.claim}"')
        if is_deleting(claim):
            raise ClaimProblem(f'resourceclaim "{name_of(claim)}" is being deleted')
        if each.is_generated:
            check_owner(pod.object, claim)
        found.append(claim)
    return found


def may_help(pod: PodInfo, event: ClusterEvent) -> bool:
    """Hint: the changed claim is one of the Pod's, or its devices are free now."""
    old, new = event.old, event.new
    if new is None:
        return False
    if old is not None and allocation_of(old) and not allocation_of(new):
        return True
    try:
        names = [each.claim for each in claims_of(pod.object)]
    except ClaimProblem:
        return False
    is_own = new["metadata"].get("namespace") == pod.namespace and name_of(new) in names
    return is_own and (old is None or old.get("status") != new.get("status"))


def has_all_claims(pod: PodInfo, event: ClusterEvent) -> bool:
    """Hint: the names of the Pod's generated claims are in its status now."""
    if event.new is None or event.new["metadata"].get("uid") != pod.uid:
        return False
    try:
        return bool(list(claims_of(event.new)))
    except ClaimProblem:
        return False
