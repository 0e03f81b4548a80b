"""A workload's wrong field: one for which the API server refuses its Pods, or one of a Pod that it has made."""

import re

from orrery.kernel import localized
from orrery.machinery import quantity
from orrery.machinery.objects import Object, dig, name_of, namespace_of
from orrery.machinery.resources import RESOURCEQUOTAS, SERVICEACCOUNTS
from orrery.run.stories.evidence import RunEvidence
from orrery.run.stories.names import cut
from orrery.run.stories.wrong_fields.field import WrongField, containers_of, largest_amount, missing

KINDS = ("Deployment", "ReplicaSet", "StatefulSet", "DaemonSet", "Job")
TEMPLATE = ("spec", "template")
_ACCOUNT = re.compile(r'serviceaccount "(.*?)" not found')
_EXCEEDED = re.compile(r"exceeded quota: (\S+), requested: ([^=]+)=([^, ]+)")
_UNSPECIFIED = re.compile(r"failed quota: (\S+): must specify (\S+) for: ([^,; ]+)")


def in_template(workload: Object, found: WrongField) -> WrongField:
    """The template's field instead of the Pod's, unless they differ: the Pod may be older, or changed on admission."""
    path = (*TEMPLATE, *found.path)
    if found.owner["kind"] != "Pod" or dig(workload, *path) != dig(found.owner, *found.path):
        return found
    return WrongField(workload, path, found.text)


def of_refusal(evidence: RunEvidence, workload: Object, message: str) -> WrongField | None:
    """`message`: the API server's answer to the creation of a Pod."""
    template = dig(workload, *TEMPLATE, default={})
    if account := _ACCOUNT.search(message):
        existing = evidence.all_of(SERVICEACCOUNTS, namespace_of(workload))
        if dig(template, "spec", "serviceAccountName") == account[1] and account[1] not in map(name_of, existing):
            text = missing("ServiceAccount", account[1], existing)
            return WrongField(workload, (*TEMPLATE, "spec", "serviceAccountName"), text)
    if lacking := _UNSPECIFIED.search(message):
        text = localized(
            "must set {resource}, because ResourceQuota {quota} limits it",
            "ResourceQuota {quota}(이/가) 제한하는 {resource}(을/를) 지정해야 합니다",
            resource=cut(lacking[2]), quota=cut(lacking[1]),
        )
        for path, container in containers_of(template):
            field = ("resources", *_amount(lacking[2]))
            if container["name"] == lacking[3] and dig(container, *field) is None:
                return WrongField(workload, (*TEMPLATE, *path, *field), text)
    exceeded = _EXCEEDED.search(message)
    return _over_quota(evidence, workload, *exceeded.groups()) if exceeded else None


def _over_quota(evidence: RunEvidence, workload: Object, name: str, resource: str, asked: str) -> WrongField | None:
    """The amounts come from the quota: the message is that of the first refusal."""
    quota = evidence.get(RESOURCEQUOTAS, namespace_of(workload), name)
    most, used = (dig(quota, "status", part, resource) for part in ("hard", "used"))
    if most is None or used is None or quantity.compare(quantity.add(used, asked), most) <= 0:
        return None
    text = localized(
        "needs {resource}={asked} for another Pod, but ResourceQuota {quota} has used {used} of {most}",
        "Pod를 더 만들려면 {resource}={asked}(이/가) 필요하지만 ResourceQuota {quota}의 사용량이 {used}/{most}입니다",
        asked=cut(asked), resource=cut(resource), quota=cut(name), most=cut(most), used=cut(used),
    )
    path = (*TEMPLATE, *largest_amount(dig(workload, *TEMPLATE), *_amount(resource)))
    return WrongField(workload, path if dig(workload, *path) is not None else ("spec", "replicas"), text)


def _amount(resource: str) -> tuple[str, str]:
    """("limits", "cpu") for a quota's "limits.cpu". Without a prefix it means requests."""
    kind, _, name = resource.partition(".")
    return (kind, name) if kind in ("requests", "limits") else ("requests", resource)
