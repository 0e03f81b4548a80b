"""Why a claim is kept, or has got this volume, and why a volume is not used."""

from collections.abc import Iterator

from orrery.kernel import localized
from orrery.machinery import quantity
from orrery.machinery.objects import Object, annotations_of, dig, name_of, node_name_of, owners_of, pod_is_active
from orrery.machinery.resources import PERSISTENTVOLUMECLAIMS, PERSISTENTVOLUMES
from orrery.machinery.storage.volumes import capacity_of, class_of, is_bound, mismatch, requested_by, volume_name_of
from orrery.run.diagnosis.chains.inquiry import WhyInquiry
from orrery.run.diagnosis.chains.link import title
from orrery.run.diagnosis.chains.objects import users_of
from orrery.run.words.names import cut
from orrery.run.words.reasons.parts import quoted

_PROVISIONED_BY = "pv.kubernetes.io/provisioned-by"


def on_claim(inquiry: WhyInquiry, claim: Object) -> Iterator[str]:
    users = [*filter(pod_is_active, users_of(inquiry, claim))]
    if not is_bound(claim):
        yield from _passed_over(inquiry, claim)
    for volume in inquiry.found(PERSISTENTVOLUMES, "", volume_name_of(claim)):
        if _PROVISIONED_BY in annotations_of(volume):
            yield from _passed_over(inquiry, claim)
        elif quantity.compare(capacity_of(volume), requested_by(claim)) > 0:
            yield localized(
                "it asked for {asked}, but a claim always gets a whole volume, here of {size}",
                asked=requested_by(claim), size=capacity_of(volume),
            )
        is_once = dig(claim, "spec", "accessModes") == ["ReadWriteOnce"]
        if is_once and len(users) > 1 and len({*map(node_name_of, users)}) == 1:
            yield localized("ReadWriteOnce means one node, not one Pod, so Pods on the same node share it")
        if not users and not owners_of(claim):
            yield localized(
                "no Pod uses it, but by default a claim outlives its Pods, even if a StatefulSet is scaled down or "
                "deleted",
            )


def _passed_over(inquiry: WhyInquiry, claim: Object) -> Iterator[str]:
    for other in inquiry.evidence.all_of(PERSISTENTVOLUMES):
        if dig(other, "status", "phase") == "Available" and class_of(other) != class_of(claim):
            yield localized(
                "it cannot use {other}, which is not of its class {name}; a claim that names no class gets the default "
                "one",
                other=title(other), name=cut(class_of(claim)),
            )


def on_volume(inquiry: WhyInquiry, volume: Object) -> Iterator[str]:
    if dig(volume, "status", "phase") != "Available":
        return
    if reserved := dig(volume, "spec", "claimRef", "name"):
        yield localized("its claimRef reserves it for the claim {claim}", claim=cut(reserved))
    for claim in sorted(inquiry.evidence.all_of(PERSISTENTVOLUMECLAIMS), key=is_bound):
        if why := mismatch(volume, claim):
            yield localized(
                "the claim {claim}, for example, cannot use it: {why}", claim=cut(name_of(claim)), why=quoted(why),
            )
