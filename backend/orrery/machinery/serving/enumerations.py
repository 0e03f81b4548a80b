"""Which values the fields with a fixed choice accept, for the published schemas: ``kubectl explain`` lists them."""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from orrery.machinery.definitions import Schema
from orrery.machinery.kinds import (
    cronjobs,
    daemonsets,
    deployments,
    endpointslices,
    ingresses,
    persistentvolumes,
    statefulsets,
    webhookconfigurations,
)
from orrery.machinery.validation import (
    actions,
    container_fields,
    containers,
    jobs,
    placement,
    pod_fields,
    services,
    volumes,
)

_OBJECT = ("apiVersion", "kind")  # the schemas' source lists their only value, a real server does not
CHOICES: Mapping[str, Mapping[str, Mapping[str, Sequence[str]]]] = {
    "apps.v1": {
        "DaemonSetUpdateStrategy": {"type": daemonsets.STRATEGIES},
        "DeploymentStrategy": {"type": deployments.STRATEGIES},
        "StatefulSetSpec": {"podManagementPolicy": (statefulsets.ORDERED, statefulsets.PARALLEL)},
        "StatefulSetUpdateStrategy": {"type": (statefulsets.ROLLING, statefulsets.ON_DELETE)},
    },
    "admissionregistration.v1": {
        "MutatingWebhook": webhookconfigurations.CHOICES,
        "ValidatingWebhook": webhookconfigurations.CHOICES,
    },
    "batch.v1": {
        "CronJobSpec": {"concurrencyPolicy": (cronjobs.ALLOW, cronjobs.FORBID, cronjobs.REPLACE)},
        "JobSpec": {"completionMode": (jobs.INDEXED, jobs.NON_INDEXED), "podReplacementPolicy": jobs.REPLACEMENTS},
        "PodFailurePolicyOnExitCodesRequirement": {"operator": jobs.OPERATORS},
        "PodFailurePolicyRule": {"action": jobs.ACTIONS},
    },
    "core.v1": {
        "Container": {
            "imagePullPolicy": pod_fields.PULL_POLICIES, "terminationMessagePolicy": containers.MESSAGE_POLICIES,
        },
        "ContainerPort": {"protocol": container_fields.PROTOCOLS},
        "EndpointPort": {"protocol": container_fields.PROTOCOLS},
        "HTTPGetAction": {"scheme": actions.SCHEMES},
        "NodeSelectorRequirement": {"operator": placement.NODE_OPERATORS},
        "PersistentVolumeClaimSpec": {"volumeMode": volumes.VOLUME_MODES},
        "PersistentVolumeSpec": {
            "persistentVolumeReclaimPolicy": persistentvolumes.RECLAIM_POLICIES, "volumeMode": volumes.VOLUME_MODES,
        },
        "PodSpec": {
            "dnsPolicy": pod_fields.DNS_POLICIES, "preemptionPolicy": pod_fields.PREEMPTION_POLICIES,
            "restartPolicy": pod_fields.RESTART_POLICIES,
        },
        "ServicePort": {"protocol": container_fields.PROTOCOLS},
        "ServiceSpec": {
            "externalTrafficPolicy": services.TRAFFIC_POLICIES, "internalTrafficPolicy": services.TRAFFIC_POLICIES,
            "ipFamilyPolicy": services.FAMILY_POLICIES, "sessionAffinity": services.AFFINITIES, "type": services.TYPES,
        },
        "Taint": {"effect": placement.TAINT_EFFECTS},
        "Toleration": {"effect": placement.TAINT_EFFECTS},
        "TopologySpreadConstraint": {
            "nodeAffinityPolicy": placement.POLICIES, "nodeTaintsPolicy": placement.POLICIES,
            "whenUnsatisfiable": placement.ACTIONS,
        },
        "VolumeMount": {"mountPropagation": container_fields.PROPAGATIONS},
    },
    "discovery.v1": {"EndpointSlice": {"addressType": endpointslices.ADDRESS_TYPES}},
    "networking.v1": {
        "HTTPIngressPath": {"pathType": ingresses.PATH_TYPES},
    },
}


def with_choices(name: str, schema: Schema) -> Schema:
    """The definition of this name, with the accepted values of its fields."""
    package, _, kind = name.removeprefix("io.k8s.api.").rpartition(".")
    choices = CHOICES.get(package, {}).get(kind, {})
    fields = schema.get("properties", {})
    own = [field for field in _OBJECT if "enum" in fields.get(field, {})]
    if not choices and not own:
        return schema
    changed = {field: {**fields[field], "enum": sorted(values)} for field, values in choices.items() if field in fields}
    changed |= {field: {key: value for key, value in fields[field].items() if key != "enum"} for field in own}
    return {**schema, "properties": {**fields, **changed}}
