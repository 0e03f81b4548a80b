"""The kinds that the API server serves. Each is defined in a module of ``kinds`` and listed here.

Discovery, OpenAPI, storage, watch caches, kubectl and the page all use this list and its order.
"""

from __future__ import annotations

from collections.abc import Collection

from orrery.machinery.kinds.admissionpolicies import VALIDATINGADMISSIONPOLICIES, VALIDATINGADMISSIONPOLICYBINDINGS
from orrery.machinery.kinds.apiservices import APISERVICES
from orrery.machinery.kinds.certificatesigningrequests import CERTIFICATESIGNINGREQUESTS
from orrery.machinery.kinds.clusterrolebindings import CLUSTERROLEBINDINGS
from orrery.machinery.kinds.clusterroles import CLUSTERROLES
from orrery.machinery.kinds.clustertrustbundles import CLUSTERTRUSTBUNDLES
from orrery.machinery.kinds.componentstatuses import COMPONENTSTATUSES
from orrery.machinery.kinds.configmaps import CONFIGMAPS
from orrery.machinery.kinds.controllerrevisions import CONTROLLERREVISIONS
from orrery.machinery.kinds.cronjobs import CRONJOBS
from orrery.machinery.kinds.csidrivers import CSIDRIVERS
from orrery.machinery.kinds.csinodes import CSINODES
from orrery.machinery.kinds.csistoragecapacities import CSISTORAGECAPACITIES
from orrery.machinery.kinds.customresourcedefinitions import CUSTOMRESOURCEDEFINITIONS
from orrery.machinery.kinds.daemonsets import DAEMONSETS
from orrery.machinery.kinds.deployments import DEPLOYMENTS
from orrery.machinery.kinds.deviceclasses import DEVICECLASSES
from orrery.machinery.kinds.devicetaintrules import DEVICETAINTRULES
from orrery.machinery.kinds.endpoints import ENDPOINTS
from orrery.machinery.kinds.endpointslices import ENDPOINTSLICES
from orrery.machinery.kinds.events import EVENTS
from orrery.machinery.kinds.events_v1 import EVENTS_V1
from orrery.machinery.kinds.flowschemas import FLOWSCHEMAS
from orrery.machinery.kinds.horizontalpodautoscalers import HORIZONTALPODAUTOSCALERS, HORIZONTALPODAUTOSCALERS_V1
from orrery.machinery.kinds.ingressclasses import INGRESSCLASSES
from orrery.machinery.kinds.ingresses import INGRESSES
from orrery.machinery.kinds.ipaddresses import IPADDRESSES
from orrery.machinery.kinds.jobs import JOBS
from orrery.machinery.kinds.leasecandidates import LEASECANDIDATES, LEASECANDIDATES_V1ALPHA2
from orrery.machinery.kinds.leases import LEASES
from orrery.machinery.kinds.limitranges import LIMITRANGES
from orrery.machinery.kinds.mutatingpolicies import MUTATINGADMISSIONPOLICIES, MUTATINGADMISSIONPOLICYBINDINGS
from orrery.machinery.kinds.namespaces import NAMESPACES
from orrery.machinery.kinds.networkpolicies import NETWORKPOLICIES
from orrery.machinery.kinds.nodes import NODES
from orrery.machinery.kinds.persistentvolumeclaims import PERSISTENTVOLUMECLAIMS
from orrery.machinery.kinds.persistentvolumes import PERSISTENTVOLUMES
from orrery.machinery.kinds.podcertificaterequests import PODCERTIFICATEREQUESTS
from orrery.machinery.kinds.poddisruptionbudgets import PODDISRUPTIONBUDGETS
from orrery.machinery.kinds.pods import PODS
from orrery.machinery.kinds.podtemplates import PODTEMPLATES
from orrery.machinery.kinds.priorityclasses import PRIORITYCLASSES
from orrery.machinery.kinds.prioritylevelconfigurations import PRIORITYLEVELCONFIGURATIONS
from orrery.machinery.kinds.replicasets import REPLICASETS
from orrery.machinery.kinds.replicationcontrollers import REPLICATIONCONTROLLERS
from orrery.machinery.kinds.resourceclaims import RESOURCECLAIMS
from orrery.machinery.kinds.resourceclaimtemplates import RESOURCECLAIMTEMPLATES
from orrery.machinery.kinds.resourcequotas import RESOURCEQUOTAS
from orrery.machinery.kinds.resourceslices import RESOURCESLICES
from orrery.machinery.kinds.rolebindings import ROLEBINDINGS
from orrery.machinery.kinds.roles import ROLES
from orrery.machinery.kinds.runtimeclasses import RUNTIMECLASSES
from orrery.machinery.kinds.secrets import SECRETS
from orrery.machinery.kinds.serviceaccounts import SERVICEACCOUNTS
from orrery.machinery.kinds.servicecidrs import SERVICECIDRS
from orrery.machinery.kinds.services import SERVICES
from orrery.machinery.kinds.statefulsets import STATEFULSETS
from orrery.machinery.kinds.storageclasses import STORAGECLASSES
from orrery.machinery.kinds.storageversionmigrations import STORAGEVERSIONMIGRATIONS
from orrery.machinery.kinds.volumeattachments import VOLUMEATTACHMENTS
from orrery.machinery.kinds.volumeattributesclasses import VOLUMEATTRIBUTESCLASSES
from orrery.machinery.kinds.webhookconfigurations import MUTATINGWEBHOOKCONFIGURATIONS, VALIDATINGWEBHOOKCONFIGURATIONS
from orrery.machinery.resource import CRUD_VERBS, STORAGE_ROOT, Resource, Subresource

# What is stored.
RESOURCES: tuple[Resource, ...] = (
    NAMESPACES, NODES, PODS, SERVICES, ENDPOINTS, CONFIGMAPS, SECRETS, SERVICEACCOUNTS, EVENTS,
    PERSISTENTVOLUMES, PERSISTENTVOLUMECLAIMS, RESOURCEQUOTAS, LIMITRANGES, REPLICATIONCONTROLLERS, PODTEMPLATES,
    DEPLOYMENTS, REPLICASETS, DAEMONSETS, STATEFULSETS, CONTROLLERREVISIONS, JOBS, CRONJOBS, HORIZONTALPODAUTOSCALERS,
    LEASES, ENDPOINTSLICES, NETWORKPOLICIES, IPADDRESSES, SERVICECIDRS,
    STORAGECLASSES, CSINODES, CSIDRIVERS, CSISTORAGECAPACITIES, VOLUMEATTACHMENTS, VOLUMEATTRIBUTESCLASSES,
    PODDISRUPTIONBUDGETS, PRIORITYCLASSES,
    ROLES, ROLEBINDINGS, CLUSTERROLES, CLUSTERROLEBINDINGS,
    INGRESSES, INGRESSCLASSES, RUNTIMECLASSES, FLOWSCHEMAS, PRIORITYLEVELCONFIGURATIONS,
    DEVICECLASSES, RESOURCECLAIMS, RESOURCECLAIMTEMPLATES, RESOURCESLICES, DEVICETAINTRULES,
    CUSTOMRESOURCEDEFINITIONS,
    CERTIFICATESIGNINGREQUESTS, CLUSTERTRUSTBUNDLES, PODCERTIFICATEREQUESTS, STORAGEVERSIONMIGRATIONS,
    VALIDATINGADMISSIONPOLICIES, VALIDATINGADMISSIONPOLICYBINDINGS, MUTATINGADMISSIONPOLICIES,
    MUTATINGADMISSIONPOLICYBINDINGS, MUTATINGWEBHOOKCONFIGURATIONS, VALIDATINGWEBHOOKCONFIGURATIONS, APISERVICES,
)


def _review(group: str, kind: str, *, namespaced: bool = False) -> Resource:
    plural = f"{kind.lower()}s"
    return Resource(group, "v1", plural, kind.lower(), kind, namespaced=namespaced, verbs=("create",))


# Requests that the API server answers without storing anything.
SELFSUBJECTACCESSREVIEWS = _review("authorization.k8s.io", "SelfSubjectAccessReview")
SELFSUBJECTRULESREVIEWS = _review("authorization.k8s.io", "SelfSubjectRulesReview")
SELFSUBJECTREVIEWS = _review("authentication.k8s.io", "SelfSubjectReview")
SUBJECTACCESSREVIEWS = _review("authorization.k8s.io", "SubjectAccessReview")
LOCALSUBJECTACCESSREVIEWS = _review("authorization.k8s.io", "LocalSubjectAccessReview", namespaced=True)
BINDINGS = Resource("", "v1", "bindings", "binding", "Binding", namespaced=True, verbs=("create",))
TOKENREVIEWS = _review("authentication.k8s.io", "TokenReview")
# Other versions of stored kinds.
OLDER: tuple[Resource, ...] = (HORIZONTALPODAUTOSCALERS_V1, EVENTS_V1)
SERVED: tuple[Resource, ...] = (
    *RESOURCES, *OLDER, SELFSUBJECTREVIEWS, TOKENREVIEWS, SELFSUBJECTACCESSREVIEWS, SELFSUBJECTRULESREVIEWS,
    SUBJECTACCESSREVIEWS, LOCALSUBJECTACCESSREVIEWS, COMPONENTSTATUSES, BINDINGS,
)
# What is served only if --runtime-config says so.
OPTIONAL: tuple[Resource, ...] = (LEASECANDIDATES, LEASECANDIDATES_V1ALPHA2)

_BY_PLURAL = {(r.group, r.version, r.plural): r for r in SERVED}
_BY_KIND = {(r.api_version, r.kind): r for r in SERVED}


def lookup(group: str, version: str, plural: str) -> Resource | None:
    """The resource in a request path; None if it is not served."""
    return _BY_PLURAL.get((group, version, plural))


def optional_kinds(versions: Collection[str]) -> tuple[Resource, ...]:
    """The kinds that are served only in some API versions that --runtime-config turns on."""
    return tuple(kind for kind in OPTIONAL if kind.api_version in versions)


def by_kind(api_version: str, kind: str) -> Resource | None:
    """The resource of an object's ``apiVersion`` and ``kind``, or None."""
    return _BY_KIND.get((api_version, kind))


def by_name(name: str) -> Resource | None:
    """The resource by any of its names: plural, singular, short name, kind or ``plural.group``."""
    wanted = name.lower()
    for resource in (*RESOURCES, COMPONENTSTATUSES):
        names = (resource.plural, resource.singular, resource.group_resource, *resource.short_names)
        if wanted in names:
            return resource
    return None


__all__ = [
    "APISERVICES",
    "BINDINGS",
    "CERTIFICATESIGNINGREQUESTS",
    "CLUSTERROLEBINDINGS",
    "CLUSTERROLES",
    "CLUSTERTRUSTBUNDLES",
    "COMPONENTSTATUSES",
    "CONFIGMAPS",
    "CONTROLLERREVISIONS",
    "CRONJOBS",
    "CRUD_VERBS",
    "CSIDRIVERS",
    "CSINODES",
    "CSISTORAGECAPACITIES",
    "CUSTOMRESOURCEDEFINITIONS",
    "DAEMONSETS",
    "DEPLOYMENTS",
    "DEVICECLASSES",
    "DEVICETAINTRULES",
    "ENDPOINTS",
    "ENDPOINTSLICES",
    "EVENTS",
    "EVENTS_V1",
    "FLOWSCHEMAS",
    "HORIZONTALPODAUTOSCALERS",
    "INGRESSCLASSES",
    "INGRESSES",
    "IPADDRESSES",
    "JOBS",
    "LEASECANDIDATES",
    "LEASES",
    "LIMITRANGES",
    "LOCALSUBJECTACCESSREVIEWS",
    "MUTATINGADMISSIONPOLICIES",
    "MUTATINGADMISSIONPOLICYBINDINGS",
    "MUTATINGWEBHOOKCONFIGURATIONS",
    "NAMESPACES",
    "NETWORKPOLICIES",
    "NODES",
    "PERSISTENTVOLUMECLAIMS",
    "PERSISTENTVOLUMES",
    "PODCERTIFICATEREQUESTS",
    "PODDISRUPTIONBUDGETS",
    "PODS",
    "PODTEMPLATES",
    "PRIORITYCLASSES",
    "PRIORITYLEVELCONFIGURATIONS",
    "REPLICASETS",
    "REPLICATIONCONTROLLERS",
    "RESOURCECLAIMS",
    "RESOURCECLAIMTEMPLATES",
    "RESOURCEQUOTAS",
    "RESOURCES",
    "RESOURCESLICES",
    "ROLEBINDINGS",
    "ROLES",
    "RUNTIMECLASSES",
    "SECRETS",
    "SELFSUBJECTACCESSREVIEWS",
    "SELFSUBJECTREVIEWS",
    "SELFSUBJECTRULESREVIEWS",
    "SERVED",
    "SERVICEACCOUNTS",
    "SERVICECIDRS",
    "SERVICES",
    "STATEFULSETS",
    "STORAGECLASSES",
    "STORAGEVERSIONMIGRATIONS",
    "STORAGE_ROOT",
    "SUBJECTACCESSREVIEWS",
    "TOKENREVIEWS",
    "VALIDATINGADMISSIONPOLICIES",
    "VALIDATINGADMISSIONPOLICYBINDINGS",
    "VALIDATINGWEBHOOKCONFIGURATIONS",
    "VOLUMEATTACHMENTS",
    "VOLUMEATTRIBUTESCLASSES",
    "Resource",
    "Subresource",
    "by_kind",
    "by_name",
    "lookup",
]
