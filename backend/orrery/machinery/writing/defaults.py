"""The values that the API server fills in (``k8s.io/kubernetes/pkg/apis/*/v1/defaults.go``): how they are applied, and
those of Pods and Pod templates. The defaults of other kinds are in their modules in ``kinds``.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from functools import lru_cache
from typing import TYPE_CHECKING, Any

from orrery.machinery import quantity
from orrery.machinery.objects import Document, deep_copy, put
from orrery.machinery.workloads import pod_resources, pod_specs
from orrery.machinery.workloads.image_references import parse_reference

if TYPE_CHECKING:
    from orrery.machinery.resource import Resource

DEFAULT_SCHEDULER = "default-scheduler"
DEFAULT_TOLERATION_S = 300
_FILE_MODE = 0o644
_OF_SOURCES: Mapping[str, Document] = {
    "azureDisk": {"cachingMode": "ReadWrite", "fsType": "ext4", "readOnly": False, "kind": "Shared"},
    "hostPath": {"type": ""},
    "iscsi": {"iscsiInterface": "default"},
    "rbd": {"pool": "rbd", "user": "admin", "keyring": "/etc/ceph/keyring"},
    "scaleIO": {"storageMode": "ThinProvisioned", "fsType": "xfs"},
}


def apply_defaults(
    resource: Resource, document: Mapping[str, Any], old: Mapping[str, Any] | None = None
) -> Document:
    """The document with every default of its kind filled in. ``old``: the stored version, which has them."""
    fill = resource.defaults
    if fill is None:
        return document if isinstance(document, dict) else dict(document)
    if resource.kind == "Pod" and document.get("spec"):
        if old is not None and document["spec"] is old.get("spec"):
            return dict(document)
        spec = _with_defaults(pod_specs.shared(document["spec"]))
        return {
            key: part if type(part) is str else spec if key == "spec" else deep_copy(part)
            for key, part in document.items()
        }
    copy: Document = deep_copy(dict(document))
    fill(copy)
    return copy


def fill_texts(items: Iterable[Document] | None, *fields: str) -> None:
    """Sets fields that Kubernetes always writes to "" where they are missing."""
    for item in items or ():
        for field in fields:
            item.setdefault(field, "")


def apply_status_defaults(resource: Resource, document: Mapping[str, Any], old: Mapping[str, Any]) -> Document:
    """Like `apply_defaults`, for a write to ``status``."""
    filled = apply_defaults(resource, document, old)
    if resource.custom is not None or not filled.get("status"):
        return filled
    status: Document = deep_copy(filled["status"])
    fill_texts(status.get("conditions"), "type", "status")
    if resource.kind != "Pod":
        return {**filled, "status": status}
    groups = ("containerStatuses", "initContainerStatuses", "ephemeralContainerStatuses")
    containers = [each for group in groups for each in status.get(group) or ()]
    fill_texts(containers, "name", "image", "imageID")
    for each in containers:
        for field, zero in (("ready", False), ("restartCount", 0), ("state", {}), ("lastState", {})):
            each.setdefault(field, zero)
        for state in (each["state"], each["lastState"]):
            state.get("terminated", {}).setdefault("exitCode", 0)
    for part in (status, *containers):
        round_amounts(part, "allocatedResources")
        round_amounts(part.get("resources"), "limits", "requests")
    return {**filled, "status": status}


@pod_specs.once
def _with_defaults(written: Document) -> Document:
    """The spec of a Pod with its defaults."""
    spec: Document = deep_copy(written)
    fill_pod_spec(spec)
    return pod_specs.shared(spec)


def set_defaults(mapping: Document, **values: Any) -> None:
    """Sets the fields that are absent or null."""
    for key, value in values.items():
        if mapping.get(key) is None:
            mapping[key] = value


def part_of(mapping: Document, key: str) -> Document:
    """The mapping at ``key``, created if it is absent."""
    if mapping.get(key) is None:
        mapping[key] = {}
    part: Document = mapping[key]
    return part


def round_amounts(holder: Document | None, *fields: str) -> None:
    """Rounds the named lists of resources up to thousandths."""
    for field in fields:
        amounts = (holder or {}).get(field) or {}
        for name, amount in amounts.items():
            if quantity.is_valid(amount) and quantity.nano(amount) % 10**6:
                amounts[name] = quantity.rounded(amount)


def fill_claim_spec(spec: Document) -> None:
    """The defaults of a PersistentVolumeClaim, or of a template for one."""
    set_defaults(spec, volumeMode="Filesystem")
    round_amounts(spec.get("resources"), "limits", "requests")


def fill_source(volume: Document) -> None:
    """The defaults of the sources that Pods and PersistentVolumes share."""
    for kind, values in _OF_SOURCES.items():
        if volume.get(kind) is not None:
            set_defaults(volume[kind], **values)


# Pods


def fill_pod_spec(spec: Document) -> None:
    """The defaults of a Pod (``SetDefaults_Pod``): those of templates, and some that only Pods have. A template does
    not get requests from its limits, so that users can change a limit without a request that they never set."""
    _fill_spec(spec)
    set_defaults(spec, enableServiceLinks=True)
    if spec["terminationGracePeriodSeconds"] < 0:
        spec["terminationGracePeriodSeconds"] = 1
    host_network = bool(spec.get("hostNetwork"))
    for field in ("initContainers", "containers"):
        for container in spec.get(field) or ():
            container.update(_implied(container, host_network))


def _fill_spec(spec: Document) -> None:
    """The defaults that Pods and Pod templates share (``SetDefaults_PodSpec`` and those of its parts)."""
    set_defaults(
        spec,
        restartPolicy="Always",
        terminationGracePeriodSeconds=30,
        dnsPolicy="ClusterFirst",
        securityContext={},
        schedulerName=DEFAULT_SCHEDULER,
    )
    round_amounts(spec, "overhead")
    round_amounts(spec.get("resources"), "limits", "requests")
    account = spec.get("serviceAccountName") or spec.get("serviceAccount")
    if account:
        spec["serviceAccountName"] = spec["serviceAccount"] = account
    for field in ("initContainers", "containers", "ephemeralContainers"):
        for container in spec.get(field) or ():
            _container(container)
    for volume in spec.get("volumes") or ():
        _volume(volume)


def with_implied_requests(pod: Document) -> Document:
    """The Pod with explicit resource requests where it has only limits, and explicit host ports if it uses the host
    network; the same object if nothing was implicit."""
    spec = pod.get("spec") or {}
    host_network = bool(spec.get("hostNetwork"))
    changed: Document = {}
    for field in ("initContainers", "containers"):
        before = spec.get(field) or []
        after = [_implied(container, host_network) for container in before]
        if after != before:
            changed[field] = after
    filled = pod_resources.with_whole({**spec, **changed})
    return {**pod, "spec": filled} if filled != spec else pod


def _implied(container: Document, host_network: bool) -> Document:
    resources, ports = container.get("resources"), container.get("ports")
    changed: Document = {}
    if resources:
        changed["resources"] = _requests_from_limits(resources)
    if ports and host_network:
        changed["ports"] = [_host_port(port) for port in ports]
    return {**container, **changed} if changed else container


def _requests_from_limits(resources: Document) -> Document:
    """Uses limits for the missing requests."""
    limits, requests = resources.get("limits") or {}, resources.get("requests") or {}
    from_limits = {name: limit for name, limit in limits.items() if name not in requests}
    return {**resources, "requests": {**requests, **from_limits}} if from_limits else resources


def _host_port(port: Document) -> Document:
    return port if port.get("hostPort") else {**port, "hostPort": port.get("containerPort") or 0}


def _container(container: Document) -> None:
    set_defaults(
        container,
        imagePullPolicy=pull_policy(str(container.get("image", ""))),
        resources={},
        terminationMessagePath="/dev/termination-log",
        terminationMessagePolicy="File",
    )
    round_amounts(container["resources"], "limits", "requests")
    for port in container.get("ports") or ():
        set_defaults(port, protocol="TCP")
    for variable in container.get("env") or ():
        if variable.get("valueFrom"):
            _references(variable["valueFrom"])
    for field in ("livenessProbe", "readinessProbe", "startupProbe"):
        if container.get(field) is not None:
            _probe(container[field])
    for hook in (container.get("lifecycle") or {}).values():
        if isinstance(hook, dict):
            _handler(hook)


def _references(source: Document) -> None:
    """What a variable or a file shows of its Pod."""
    if source.get("fieldRef") is not None:
        set_defaults(source["fieldRef"], apiVersion="v1")
    if source.get("resourceFieldRef") is not None:
        set_defaults(source["resourceFieldRef"], divisor="0")
    if source.get("fileKeyRef") is not None:
        set_defaults(source["fileKeyRef"], optional=False)


@lru_cache(maxsize=1024)
def pull_policy(image: str) -> str:
    """The default pull policy of an image: ``Always`` for the tag ``latest``, and with neither tag nor digest."""
    try:
        reference = parse_reference(image)
    except ValueError:
        return "IfNotPresent"
    latest = image.partition("@")[0].endswith(":latest") if reference.digest else reference.tag == "latest"
    return "Always" if latest else "IfNotPresent"


def _probe(probe: Document) -> None:
    set_defaults(probe, timeoutSeconds=1, periodSeconds=10, successThreshold=1, failureThreshold=3)
    _handler(probe)
    if probe.get("grpc") is not None:
        set_defaults(probe["grpc"], service="")


def _handler(handler: Document) -> None:
    http = handler.get("httpGet")
    if http is not None:
        set_defaults(http, path="/", scheme="HTTP")
        http["path"] = http["path"] or "/"


def _volume(volume: Document) -> None:
    if set(volume) <= {"name"}:
        volume["emptyDir"] = {}
    for kind in ("secret", "configMap", "downwardAPI", "projected"):
        if volume.get(kind) is not None:
            set_defaults(volume[kind], defaultMode=_FILE_MODE)
    fill_source(volume)
    if volume.get("image") is not None:
        set_defaults(volume["image"], pullPolicy=pull_policy(str(volume["image"].get("reference") or "")))
    template = (volume.get("ephemeral") or {}).get("volumeClaimTemplate")
    if template is not None:
        fill_claim_spec(part_of(template, "spec"))
    projections = (volume.get("projected") or {}).get("sources") or ()
    for source in (volume, *projections):
        for item in (source.get("downwardAPI") or {}).get("items") or ():
            _references(item)
    for projection in projections:
        if projection.get("serviceAccountToken") is not None:
            set_defaults(projection["serviceAccountToken"], expirationSeconds=3600)


def add_default_tolerations(pod: Mapping[str, Any], seconds: int = DEFAULT_TOLERATION_S) -> Document:
    """The Pod with time-limited tolerations of not-ready and unreachable nodes (DefaultTolerationSeconds)."""
    spec = pod.get("spec") or {}
    return {**pod, "spec": _tolerating(spec) if seconds == DEFAULT_TOLERATION_S else _with_tolerations(spec, seconds)}


def _with_tolerations(spec: Document, seconds: int) -> Document:
    tolerations = list(spec.get("tolerations") or ())
    for taint in ("node.kubernetes.io/not-ready", "node.kubernetes.io/unreachable"):
        if not any(_tolerates_eviction(toleration, taint) for toleration in tolerations):
            tolerations.append(
                {"key": taint, "operator": "Exists", "effect": "NoExecute", "tolerationSeconds": seconds}
            )
    return pod_specs.shared({**spec, "tolerations": tolerations})


@pod_specs.once
def _tolerating(spec: Document) -> Document:
    return _with_tolerations(spec, DEFAULT_TOLERATION_S)


def _tolerates_eviction(toleration: Mapping[str, Any], taint: str) -> bool:
    key, effect = toleration.get("key", ""), toleration.get("effect", "")
    return key in (taint, "") and effect in ("NoExecute", "")


def add_default_service_account(pod: Mapping[str, Any], account: str = "default") -> Document:
    """The Pod with a service account (ServiceAccount admission)."""
    if (pod.get("spec") or {}).get("serviceAccountName"):
        return dict(pod)
    named = put(pod, "spec", "serviceAccountName", value=account)
    return put(named, "spec", "serviceAccount", value=account)


# Workloads


def fill_template(spec: Document) -> None:
    """The defaults of a workload's Pod template."""
    _fill_spec(part_of(part_of(spec, "template"), "spec"))
