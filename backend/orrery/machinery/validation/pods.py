"""Checks of Pods and of the Pod templates inside other kinds, in the order of ``ValidatePodSpec``."""

from __future__ import annotations

from collections.abc import Sequence

from orrery.machinery.objects import Object, name_of
from orrery.machinery.validation import (
    amounts,
    container_fields,
    names,
    operating_systems,
    placement,
    pod_annotations,
    pod_fields,
    references,
    security,
    volume_sources,
)
from orrery.machinery.validation.causes import forbidden
from orrery.machinery.validation.containers import containers
from orrery.machinery.validation.metadata import annotation_causes
from orrery.machinery.wire import StatusCause


def pod_spec(spec: Object, field: str) -> list[StatusCause]:
    """The spec of a Pod, which is at ``spec``, or of a template."""
    of_pod = field == "spec"
    volumes, causes = volume_sources.of_pod(spec.get("volumes") or (), f"{field}.volumes")
    causes += pod_fields.claims(spec, f"{field}.resourceClaims")
    causes += containers(spec, field, volumes)
    causes += amounts.of_whole_pod(spec, f"{field}.resources")
    causes += pod_fields.host_ports(spec, f"{field}.containers", of_pod=of_pod)
    causes += pod_fields.policies(spec, field)
    causes += names.labels(f"{field}.nodeSelector", spec.get("nodeSelector"))
    causes += security.pod_context(spec, field)
    causes += placement.affinity(spec.get("affinity") or {}, f"{field}.affinity")
    causes += pod_fields.dns_config(spec, f"{field}.dnsConfig")
    causes += pod_fields.gates(spec, field)
    spread = spec.get("topologySpreadConstraints") or ()
    causes += placement.topology_spread(spread, f"{field}.topologySpreadConstraints")
    causes += operating_systems.host_processes(spec, field)
    causes += security.host_users(spec, field)
    causes += pod_fields.hostname_override(spec, f"{field}.hostnameOverride")
    causes += pod_fields.single_fields(spec, field)
    causes += operating_systems.by_system(spec, field)
    causes += references.files_of_variables(spec, field)
    return causes + (_only_of_pods(spec) if of_pod else [])


def _only_of_pods(spec: Object) -> list[StatusCause]:
    """What templates may have, so that older ones stay valid."""
    causes = pod_fields.account_tokens(spec)
    causes += names.at_least("spec.terminationGracePeriodSeconds", spec.get("terminationGracePeriodSeconds"))
    for group in ("containers", "initContainers"):
        for index, container in enumerate(spec.get(group) or ()):
            causes += container_fields.image_padding(container, f"spec.{group}[{index}]")
    return causes


def template(given: Object, field: str) -> list[StatusCause]:
    """A Pod template. Errors in its labels are at ``template.labels``, as in Kubernetes."""
    metadata, spec = given.get("metadata") or {}, given.get("spec") or {}
    annotations = metadata.get("annotations") or {}
    causes = names.labels(f"{field}.labels", metadata.get("labels"))
    causes += annotation_causes(annotations, f"{field}.annotations")
    causes += pod_annotations.of_pod(annotations, spec, f"{field}.annotations")
    causes += pod_spec(spec, f"{field}.spec")
    causes += pod_annotations.against_fields(annotations, spec, f"{field}.spec")
    if spec.get("ephemeralContainers"):
        detail = "ephemeral containers not allowed in pod template"
        causes.append(forbidden(f"{field}.spec.ephemeralContainers", detail))
    return causes


def name_and_annotations(obj: Object) -> list[StatusCause]:
    """Checks that depend on the Pod's name and annotations."""
    spec, annotations = obj.get("spec") or {}, (obj.get("metadata") or {}).get("annotations") or {}
    volumes: Sequence[Object] = spec.get("volumes") or ()
    causes = pod_annotations.of_pod(annotations, spec, "metadata.annotations") if annotations else []
    if pod_annotations.MIRROR in annotations and spec.get("resourceClaims"):
        causes.append(forbidden("[]", "static pods do not support resource claims"))
    return causes + volume_sources.claim_names(volumes, name_of(obj), "spec.volumes")


def only_on_create(obj: Object) -> list[StatusCause]:
    """What a new Pod cannot have."""
    spec, annotations = obj.get("spec") or {}, (obj.get("metadata") or {}).get("annotations") or {}
    causes = []
    if spec.get("ephemeralContainers"):
        causes.append(forbidden("spec.ephemeralContainers", "cannot be set on create"))
    if spec.get("nodeName") and spec.get("schedulingGates"):
        causes.append(forbidden("spec.nodeName", "cannot be set until all schedulingGates have been cleared"))
    return causes + (pod_annotations.against_fields(annotations, spec, "spec") if annotations else [])
