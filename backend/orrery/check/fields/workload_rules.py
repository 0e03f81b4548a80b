"""Rules for rollouts, autoscalers, disruption budgets, and metadata that other controllers act on."""

import re

from orrery.check.fields.context import Remark, RoutineRemark, UsedField, handler_command, is_built_in
from orrery.check.input.pod_specs import template_of
from orrery.kernel import localized
from orrery.machinery.objects import Object, annotations_of, dig, labels_of, name_of

SHORTEST_PROGRESS_S = 30  # what a Pod needs beyond its declared delays, for scheduling and pulling its image
_INJECTORS = (
    "sidecar.istio.io/inject", "istio-injection", "linkerd.io/inject", "consul.hashicorp.com/connect-inject",
    "kuma.io/sidecar-injection", "vault.hashicorp.com/agent-inject", "dapr.io/enabled",
    "sidecar.opentelemetry.io/inject",
)
_OPT_OUTS = {
    "cluster-autoscaler.kubernetes.io/safe-to-evict": "false", "karpenter.sh/do-not-disrupt": "true",
    "karpenter.sh/do-not-evict": "true",
}
NEEDS_PEERS = re.compile(
    r"endpoint health|_cluster/health|cluster[ _]?(?:info|status|state)|wsrep|quorum|ready=1|/status/leader|"
    r"rabbitmq\S{0,20} (?:-q )?(?:check_|node_health)|zkServer\.sh status"
)


def _no_rollout(setting: str) -> str:
    """Explains that a setting has kept the check from trying a rollout."""
    return localized(
        "no rollout was tried because of {setting}, which keeps changes from reaching all Pods automatically",
        setting=setting,
    )


def paused(field: UsedField) -> Remark:
    """Notes a paused Deployment."""
    return _no_rollout("paused: true") if field.value else None


def manual_rollout(field: UsedField) -> Remark:
    """Notes an update strategy that leaves some or all Pods unchanged."""
    if field.value.get("type") == "OnDelete":
        return _no_rollout("updateStrategy: OnDelete")
    partition = dig(field.value, "rollingUpdate", "partition")
    return _no_rollout(f"partition: {partition}") if partition else None


def short_progress_deadline(field: UsedField) -> Remark:
    """Notes a progress deadline that a healthy Pod may miss."""
    probes = (each.get(name, {}) for each in field.owner.running for name in ("startupProbe", "readinessProbe"))
    if field.value >= max((each.get("initialDelaySeconds", 0) for each in probes), default=0) + SHORTEST_PROGRESS_S:
        return None
    return localized(
        "progressDeadlineSeconds is {seconds}, which leaves a new Pod so little time that a healthy rollout may be "
        "reported as failed",
        seconds=field.value,
    )


def ordered_peers(field: UsedField) -> Remark:
    """Notes members that start one at a time, although their readiness may depend on later members."""
    probes = [each["readinessProbe"] for each in field.owner.running if "readinessProbe" in each]
    if field.value != "OrderedReady" or field.parent.get("replicas", 1) < 2 or not probes:
        return None
    tests = " ".join(handler_command(each) + dig(each, "httpGet", "path", default="") for each in probes)
    names_peer = f"{field.owner.name}-1." in field.input.configuration_of(field.owner)
    if NEEDS_PEERS.search(tests) or (names_peer and tests.strip()):
        return localized(
            "with podManagementPolicy: OrderedReady, a full restart deadlocks if the first Pod needs its peers to "
            "pass its readinessProbe",
        )
    return RoutineRemark(localized("The first Pod of a StatefulSet is assumed to become ready without its peers."))


def overlapping_selector(field: UsedField) -> Remark:
    """Notes a selector that also matches the Pods of another workload."""
    selector = {"matchLabels": field.value} if field.owner.kind == "ReplicationController" else field.value
    for other in field.input.matching(field.owner.namespace, selector):
        if other.document is not field.owner.document and other.kind not in ("Job", "CronJob", "Pod"):
            return localized(
                "its selector also matches the Pods of {kind} {name}, so autoscalers and other tools may count the "
                "wrong Pods",
                kind=other.kind, name=other.name,
            )
    return None


def replicas_beside_autoscaler(field: UsedField) -> Remark:
    """Notes a manifest that sets the replica count of an autoscaled workload."""
    if field.owner.is_exported or not (scalers := field.input.autoscalers_of(field.owner)):
        return None
    return localized(
        "it sets replicas although the autoscaler {name} manages them, so applying the manifest can scale it down to "
        "{count} under load",
        name=name_of(scalers[0]), count=field.value,
    )


def _utilization_targets(scaler: Object) -> list[tuple[str, str]]:
    """Returns the resources whose utilization an autoscaler follows, each with its container ("" for all)."""
    if not (metrics := dig(scaler, "spec", "metrics")):
        return [("cpu", "")]
    sources = (each.get("resource") or each.get("containerResource") for each in metrics)
    return [
        (each.get("name", ""), each.get("container", "")) for each in sources
        if dig(each, "target", "type") == "Utilization"
    ]


def autoscaler_without_requests(field: UsedField) -> Remark:
    """Notes a container that lacks the request from which an autoscaler calculates utilization."""
    ranges = filter(is_built_in, field.input.all_of(field.owner.namespace, "LimitRange"))
    limits = [limit for each in ranges for limit in dig(each, "spec", "limits", default=())]
    scalers = field.input.autoscalers_of(field.owner)
    for resource, only in (target for each in scalers for target in _utilization_targets(each)):
        for container in (each for each in field.owner.running if only in ("", each.get("name"))):
            sources = (container.get("resources", {}), field.owner.pod.get("resources", {}), *limits)
            if not any(dig(amounts, resource) for each in sources for amounts in each.values()):
                return localized(
                    "container {name} has no {resource} request, so the autoscaler cannot calculate utilization and "
                    "may never add replicas",
                    name=container.get("name", ""), resource=resource,
                )
    return None


def unhealthy_pods(field: UsedField) -> Remark:
    """Notes a budget that also protects Pods that are not ready."""
    if field.value == "AlwaysAllow":
        return None
    return RoutineRemark(localized(
        "Pods are assumed not to be crashing when a drain begins. Otherwise, a budget without "
        "unhealthyPodEvictionPolicy: AlwaysAllow can block the drain.",
    ))


def _is_on_pod(field: UsedField) -> bool:
    """Returns whether a metadata field belongs to a Pod or a Pod template."""
    return field.owner.kind == "Pod" or field.parent is not field.owner.document["metadata"]


def _injection(metadata: Object) -> Remark:
    """Notes the first of the given labels or annotations that turns on a sidecar injector."""
    for name in (each for each in _INJECTORS if metadata.get(each) in ("true", "enabled", "ingress")):
        return localized(
            "the sidecar that {name} injects was not simulated; it may start too late or stop too early, and new Pods "
            "depend on its injector",
            name=name,
        )
    return None


def asks_for_sidecar(obj: Object) -> bool:
    """Returns whether a Pod template or a Namespace turns on a sidecar injector."""
    return _injection(labels_of(obj) | annotations_of(obj)) is not None


def injected_sidecar(field: UsedField) -> Remark:
    """Notes a Pod that asks for an injected sidecar."""
    return _injection(field.value) if _is_on_pod(field) else None


def injecting_namespace(field: UsedField) -> Remark:
    """Notes a Pod whose namespace asks for injected sidecars, unless the Pod makes its own choice."""
    namespace, template = field.input.find("", "Namespace", field.owner.namespace), template_of(field.owner.document)
    if any(name in field.owner.labels or name in annotations_of(template or {}) for name in _INJECTORS):
        return None
    return _injection(labels_of(namespace) | annotations_of(namespace))


def eviction_opt_out(field: UsedField) -> Remark:
    """Notes an annotation that keeps a node autoscaler from draining the Pod's node."""
    for name, value in _OPT_OUTS.items() if _is_on_pod(field) else ():
        if field.value.get(name) == value:
            return localized(
                "the simulated drains ignore {name}: {value}, but it can keep your autoscaler from removing or "
                "replacing the node",
                name=name, value=value,
            )
    return None


def pod_finalizers(field: UsedField) -> Remark:
    """Notes finalizers on Pods, whose controllers are not simulated."""
    if not _is_on_pod(field):
        return None
    return localized(
        "the controller behind the finalizers ({names}) was not simulated; drains wait until it releases each Pod",
        names=field.value,
    )
