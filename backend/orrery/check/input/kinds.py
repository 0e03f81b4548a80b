"""What the kind of an object alone says about how the check treats it."""

import re

from orrery.check.input.places import Treatment
from orrery.kernel import localized
from orrery.machinery.objects import Object, annotations_of, dig, uid_of
from orrery.machinery.resources import RESOURCES, by_kind, by_name
from orrery.scheduler.causes.similar import meant

HELM_HOOK = "helm.sh/hook"
RBAC = ("Role", "RoleBinding", "ClusterRole", "ClusterRoleBinding")
MADE_BY_CLUSTER = Treatment("irrelevant", localized("the cluster creates it"))
PERMISSIONS = Treatment("irrelevant", localized("it only grants permissions"))
RUNS_ONCE = Treatment("irrelevant", localized("it is a hook that runs once"))
_DESCRIBES = Treatment("irrelevant", localized("it only defines a type or sets up monitoring"))
_NOT_SIMULATED = Treatment("not-checked", localized("the check does not simulate this kind of object"))
_DEPLOYS_OTHERS = Treatment("not-checked", localized(
    "it deploys other manifests; render them with helm template or kubectl kustomize and pipe them into orrery check -",
))
_NEEDS_CONTROLLER = Treatment("not-checked", localized(
    "its controller does not run here, so its effects were not checked",
))

_STATE = (
    "Event", "Lease", "ControllerRevision", "VolumeAttachment", "CSINode", "CSIStorageCapacity", "ComponentStatus",
    "CertificateSigningRequest", "IPAddress", "PodMetrics", "NodeMetrics",
)
_INFRASTRUCTURE = (
    "Endpoints", "EndpointSlice", "CSIDriver", "APIService", "RuntimeClass", "ServiceCIDR", "FlowSchema",
    "PriorityLevelConfiguration",
)
_DESCRIPTIONS = re.compile(
    r"CustomResourceDefinition|(Ingress|Gateway|VolumeSnapshot|VolumeAttributes)Class|PodTemplate|"
    r"(Service|Pod)Monitor|(Cluster)?PodMonitoring|PrometheusRule|AlertmanagerConfig|ScrapeConfig|Probe|"
    r"Grafana(Dashboard|Datasource|Folder)|VM(ServiceScrape|PodScrape|Rule)"
)
_RELEASES = ("HelmRelease", "HelmChart", "Kustomization", "Application", "ApplicationSet")


def unread_kind(obj: Object) -> Treatment | None:
    """Returns the treatment of an object that is counted but never decoded, and None for any other object."""
    if obj["kind"] in _INFRASTRUCTURE:
        return MADE_BY_CLUSTER if uid_of(obj) else _NOT_SIMULATED
    return MADE_BY_CLUSTER if obj["kind"] in _STATE else None


def treatment_by_kind(obj: Object) -> Treatment:
    """Returns the treatment of an object for which the simulation has no result of its own."""
    kind = obj["kind"]
    if _DESCRIPTIONS.fullmatch(kind):
        return _DESCRIBES
    if by_kind(obj["apiVersion"], kind) is None:
        return _DEPLOYS_OTHERS if kind in _RELEASES else _NEEDS_CONTROLLER
    if obj["apiVersion"].startswith("resource.k8s.io/"):
        return _NOT_SIMULATED
    return PERMISSIONS if kind in RBAC else Treatment("checked")


def is_hook(obj: Object) -> bool:
    """Tells whether Helm or Argo CD creates the object as a step of a deployment."""
    return any(dig(obj, "metadata", "annotations", name) for name in (HELM_HOOK, "argocd.argoproj.io/hook"))


def deleted_by(job: Object) -> str:
    """Returns the setting that deletes a Job once it has succeeded, if there is one."""
    if dig(job, "spec", "ttlSecondsAfterFinished") is not None:
        return "ttlSecondsAfterFinished"
    policies = ((name, text) for name, text in annotations_of(job).items() if name.endswith("/hook-delete-policy"))
    return next((name for name, text in policies if "succeeded" in text.lower()), "")


def misspelling_in(obj: Object) -> str:
    """Explains which built-in type an object of an unknown type was meant to have. Returns "" if a cluster could serve
    the type: the group of a custom resource has a dot, and a cluster may enable alpha and beta versions."""
    version, kind = obj["apiVersion"], obj["kind"]
    group = version.rpartition("/")[0]
    if "." in group and not any(each.api_version.startswith(f"{group}/") for each in RESOURCES):
        return ""
    close = meant(kind, (each.kind for each in RESOURCES if abs(len(each.kind) - len(kind)) <= 2))
    resource = by_name(kind) or by_name(close or "")
    if resource is None or (resource.kind == kind and "." in group and re.search(r"\d(alpha|beta)\d", version)):
        return ""
    right = resource.kind if by_kind(version, resource.kind) else f"{resource.api_version} {resource.kind}"
    return localized("{version} has no kind {kind}; did you mean {right}?", version=version, kind=kind, right=right)
