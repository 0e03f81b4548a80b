"""Errors that do not block an update, because the stored object has them already.

Rules become stricter from release to release, and objects stay. For some errors Kubernetes therefore looks at the old
object first (``GetValidationOptionsFromPodSpecAndMeta`` and the like). All others must be repaired with the update.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Sequence
from typing import NamedTuple

from orrery.machinery.objects import Object, dig
from orrery.machinery.wire import StatusCause


class Tolerated(NamedTuple):
    """Errors (``field: message``) that an update may have if the stored object has one that matches ``before``, or the
    same one. If ``before`` is the empty pattern, they are always tolerated."""

    errors: re.Pattern[str]
    before: re.Pattern[str] | None


def _same(errors: str) -> Tolerated:
    return Tolerated(re.compile(errors), None)


def _kind_of(errors: str, before: str = "") -> Tolerated:
    return Tolerated(re.compile(errors), re.compile(before or errors))


_LABEL_VALUE = "Invalid value: .*: (a valid label must|must be no more than 63)"
_POD = (
    _kind_of(r"hugepages-.* is not positive integer multiple of "),
    _kind_of(rf"affinity\.pod(Anti)?Affinity\..*Selector\..*{_LABEL_VALUE}"),
    _kind_of(rf"affinity\.nodeAffinity\.required.*{_LABEL_VALUE}"),
    _kind_of(r"topologySpreadConstraints\[\d+\]\.labelSelector"),
    _kind_of(r"topologySpreadConstraints\[\d+\]\.matchLabelKeys"),
    _kind_of(r"\.projected\.path: Invalid value"),
    _kind_of(r"\.sysctls\[\d+\]\.name: .* may not be specified when "),
    _kind_of(r"\.volumeDevices: Forbidden: when `hostUsers` is false"),
    _kind_of(r"\.hostNetwork: Forbidden: when `hostUsers` is false"),
    _kind_of(r"\.image\.reference: Required value"),
    _kind_of(r" CAP_SYS_ADMIN$"),
    _kind_of(r" for non-sidecar initContainers$"),
    _kind_of(r"annotations\[controller\.kubernetes\.io/pod-deletion-cost\]"),
    _kind_of(r"tolerations\[\d+\]\.operator: Unsupported value: \"[LG]t\""),
)
_SELECTOR = _kind_of(rf"^spec\.selector\..*{_LABEL_VALUE}")
_IN_STATEFUL_SPEC = r"^spec\.(?!serviceName|volumeClaimTemplates)"
_BY_KIND: dict[str, tuple[Tolerated, ...]] = {
    "pods": _POD, "podtemplates": _POD, "replicationcontrollers": _POD, "deployments.apps": _POD,
    "replicasets.apps": _POD, "daemonsets.apps": _POD,
    "jobs.batch": (*_POD, _SELECTOR),
    "cronjobs.batch": (*_POD, _kind_of(r"^spec\.schedule: .*cannot use TZ or CRON_TZ")),
    "statefulsets.apps": (
        *_POD, Tolerated(re.compile(r"^spec\.(serviceName|volumeClaimTemplates)"), re.compile("")),
        _kind_of(r"^spec\.template\.spec\.(?!restartPolicy|activeDeadlineSeconds)", _IN_STATEFUL_SPEC),
    ),
    "persistentvolumes": (_kind_of(rf"^spec\.nodeAffinity\..*{_LABEL_VALUE}"),),
    "persistentvolumeclaims": (_SELECTOR, _same(r"^spec\.dataSource(Ref)?\.apiGroup")),
    "horizontalpodautoscalers.autoscaling": (_same(r"^spec\.scaleTargetRef\.apiVersion"),),
    "poddisruptionbudgets.policy": (_SELECTOR,),
    "networkpolicies.networking.k8s.io": (_kind_of(rf"Selector\..*{_LABEL_VALUE}", r"^spec\.podSelector"),),
    "ingresses.networking.k8s.io": (_kind_of(r"^spec\.tls\[\d+\]\.secretName"),),
    "customresourcedefinitions.apiextensions.k8s.io": (_same(r"^spec\.versions\[\d+\]\.schema|[cC]onversionReview"),),
    "validatingadmissionpolicies.admissionregistration.k8s.io": (_same("xpression"),),
    "mutatingadmissionpolicies.admissionregistration.k8s.io": (_same("xpression"),),
    "validatingwebhookconfigurations.admissionregistration.k8s.io": (_same("matchConditions"),),
    "mutatingwebhookconfigurations.admissionregistration.k8s.io": (_same("matchConditions"),),
}
_ALL = (
    _same(r"^metadata\.(name|generateName): "),  # it cannot change
    _same(r"must not have (leading 0s|an? IPv4-mapped)|must not be an IPv4-mapped|must not have bits set beyond the"),
)
_INDEX = re.compile(r"\[\d+\]")


def without_tolerated(
    group_resource: str, errors: list[StatusCause], new: Object, old: Object,
    check: Callable[[Object], Sequence[StatusCause]],
) -> list[StatusCause]:
    """The errors of a new version that block the update. ``check`` finds those of the stored one."""
    if not errors:
        return errors
    rules = (*_ALL, *_BY_KIND.get(group_resource, ()))
    if group_resource == "ingresses.networking.k8s.io":
        rules = (*rules, Tolerated(_under_wildcards(new), _under_wildcards(old)))
    if not any(rule.errors.search(str(error)) for error in errors for rule in rules):
        return errors
    before = [str(error) for error in check(old)]
    return [error for error in errors if not any(_is_tolerated(str(error), rule, before) for rule in rules)]


def _under_wildcards(ingress: Object) -> re.Pattern[str]:
    """What is wrong with the paths of hosts like ``*.example.com``."""
    rules = dig(ingress, "spec", "rules", default=())
    wild = [str(index) for index, rule in enumerate(rules) if "*" in (rule.get("host") or "")]
    return re.compile(rf"^spec\.rules\[({'|'.join(wild) or 'none'})\]\.http")


def _is_tolerated(error: str, rule: Tolerated, before: Sequence[str]) -> bool:
    if rule.errors.search(error) is None:
        return False
    if rule.before is None:  # it may be at another place of its list now
        return _INDEX.sub("", error) in [_INDEX.sub("", each) for each in before]
    return not rule.before.pattern or any(rule.before.search(each) for each in before)
