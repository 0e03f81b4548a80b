"""Which ResourceClaims belong to a Pod, and who uses a claim.

Source: k8s.io/dynamic-resource-allocation/resourceclaim; the documentation page "Dynamic Resource Allocation".
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any, NamedTuple

from orrery.machinery.objects import Document, dig, is_controlled_by, key_of, name_of, uid_of
from orrery.machinery.workloads.tolerations import NO_EXECUTE, NO_SCHEDULE, untolerated

Device = tuple[str, str, str]
Share = tuple[str, str, str, str]  # a device, and which share of it if claims share it
"""Driver, pool and name."""

FINALIZER = "resource.kubernetes.io/delete-protection"
POD_CLAIM_ANNOTATION = "resource.kubernetes.io/pod-claim-name"
MAX_CONSUMERS = 256
MAX_ALTERNATIVES = 8  # in firstAvailable of a request
MAX_DEVICES = 32  # of one claim


class ClaimProblem(Exception):
    """A Pod cannot use a claim; the message is Kubernetes' own."""


class PodClaim(NamedTuple):
    """An entry of ``spec.resourceClaims``: its name in the Pod, the ResourceClaim, and whether that was created for the
    Pod from a template."""

    entry: str
    claim: str
    is_generated: bool


def claims_of(pod: Mapping[str, Any]) -> Iterator[PodClaim]:
    """The claims of a Pod. Entries that need none are left out. Raises ClaimProblem for one that is not created yet."""
    for entry in dig(pod, "spec", "resourceClaims", default=None) or ():
        if (found := _claim_of(pod, entry)) is not None:
            yield found


def created_claims(pod: Mapping[str, Any]) -> list[str]:
    """The names of the Pod's claims, as far as they are known."""
    names = []
    for entry in dig(pod, "spec", "resourceClaims", default=None) or ():
        try:
            found = _claim_of(pod, entry)
        except ClaimProblem:
            continue
        names += [found.claim] if found is not None else []
    return names


def _claim_of(pod: Mapping[str, Any], entry: Mapping[str, Any]) -> PodClaim | None:
    name = str(entry.get("name") or "")
    if entry.get("resourceClaimName") is not None:
        return PodClaim(name, str(entry["resourceClaimName"]), False)
    if entry.get("resourceClaimTemplateName") is None:
        raise ClaimProblem(f'pod "{key_of(pod)}", spec.resourceClaim "{name}": none of the supported fields are set')
    statuses = dig(pod, "status", "resourceClaimStatuses", default=None) or ()
    found = next((each for each in statuses if each.get("name") == name), None)
    if found is None:
        raise ClaimProblem(f'pod "{key_of(pod)}": ResourceClaim not created yet')
    claim = found.get("resourceClaimName")
    return None if claim is None else PodClaim(name, str(claim), True)


def check_owner(pod: Mapping[str, Any], claim: Mapping[str, Any]) -> None:
    """Raises ClaimProblem if a generated claim was created for another Pod."""
    if not is_controlled_by(claim, pod):
        raise ClaimProblem(
            f"ResourceClaim {key_of(claim)} was not created for pod {key_of(pod)} (pod is not owner)"
        )


def consumers_of(claim: Mapping[str, Any]) -> list[Document]:
    """Who may use the claim: the entries of ``status.reservedFor``."""
    return dig(claim, "status", "reservedFor", default=None) or []


def is_reserved_for(claim: Mapping[str, Any], pod: Mapping[str, Any]) -> bool:
    return any(each.get("uid") == uid_of(pod) for each in consumers_of(claim))


def consumer(pod: Mapping[str, Any]) -> Document:
    """The Pod as an entry of ``status.reservedFor``."""
    return {"resource": "pods", "name": name_of(pod), "uid": uid_of(pod)}


def allocation_of(claim: Mapping[str, Any]) -> Document | None:
    found: Document | None = dig(claim, "status", "allocation")
    return found


def results_of(claim: Mapping[str, Any]) -> list[Document]:
    """The devices of an allocated claim, each with its request."""
    return dig(claim, "status", "allocation", "devices", "results", default=None) or []


def device_of(result: Mapping[str, Any]) -> Device:
    return str(result.get("driver")), str(result.get("pool")), str(result.get("device"))


def share_of(entry: Mapping[str, Any]) -> Share:
    """What a result of an allocation, or an entry of ``status.devices``, is about."""
    return entry.get("driver", ""), entry.get("pool", ""), entry.get("device", ""), entry.get("shareID", "")


def statuses_of(claim: Mapping[str, Any]) -> list[Document]:
    """What drivers report about the devices of a claim."""
    return dig(claim, "status", "devices", default=None) or []


def rule_selects(rule: Mapping[str, Any], device: Device) -> bool:
    """Whether a DeviceTaintRule taints the device. Without a selector it taints none."""
    selector = dig(rule, "spec", "deviceSelector")
    if selector is None:
        return False
    pairs = zip(("driver", "pool", "device"), device, strict=True)
    return all(selector.get(field) in (None, value) for field, value in pairs)


def keeps_pods_away(taints: list[Document] | None, tolerations: list[Document] | None) -> bool:
    """Whether a device may not be allocated because of its taints."""
    return untolerated(taints or (), tolerations or [], (NO_SCHEDULE, NO_EXECUTE)) is not None
