"""The APIServices that a cluster has for the groups and versions that its API servers serve themselves.

The priorities are Kubernetes' own (``pkg/controlplane/apiserver/aggregator.go``).
"""

from __future__ import annotations

from collections.abc import Iterable
from functools import cache
from typing import Any

from orrery.machinery.objects import Document
from orrery.machinery.resources import APISERVICES, Resource
from orrery.machinery.serving.served import BUILT_IN

AUTOMANAGED = "kube-aggregator.kubernetes.io/automanaged"
_CUSTOM_PRIORITY = (1000, 100)
_GROUPS = {
    "": 18000, "apps": 17800, "events.k8s.io": 17750, "authentication.k8s.io": 17700, "authorization.k8s.io": 17600,
    "autoscaling": 17500, "batch": 17400, "certificates.k8s.io": 17300, "networking.k8s.io": 17200, "policy": 17100,
    "rbac.authorization.k8s.io": 17000, "storage.k8s.io": 16800, "apiextensions.k8s.io": 16700,
    "admissionregistration.k8s.io": 16700, "scheduling.k8s.io": 16600, "coordination.k8s.io": 16500,
    "node.k8s.io": 16300, "discovery.k8s.io": 16200, "flowcontrol.apiserver.k8s.io": 16100, "resource.k8s.io": 15900,
}
_VERSIONS = {
    ("", "v1"): 1, ("autoscaling", "v2"): 30, ("flowcontrol.apiserver.k8s.io", "v1"): 21,
    ("coordination.k8s.io", "v1beta1"): 13, ("coordination.k8s.io", "v1alpha2"): 12,
}


@cache
def built_in() -> tuple[Document, ...]:
    """Those of every new cluster."""
    return tuple(
        local(group, version, (_GROUPS.get(group, 15800), _VERSIONS.get((group, version), 15)), "onstart")
        for group, version in BUILT_IN.versions if group != APISERVICES.group
    )


def optional(kinds: Iterable[Resource]) -> list[Document]:
    """Those of the versions that only --runtime-config turns on."""
    versions = dict.fromkeys((kind.group, kind.version) for kind in kinds)
    return [local(*version, (_GROUPS[version[0]], _VERSIONS[version]), "onstart") for version in versions]


def local(
    group: str, version: str, priority: tuple[int, int] = _CUSTOM_PRIORITY, managed: str = "true"
) -> Document:
    """The APIService of a group and version that the API server itself serves."""
    spec: dict[str, Any] = {"version": version, "groupPriorityMinimum": priority[0], "versionPriority": priority[1]}
    return {
        "metadata": {"name": f"{version}.{group}", "labels": {AUTOMANAGED: managed}},
        "spec": {"group": group, **spec} if group else spec,
    }
