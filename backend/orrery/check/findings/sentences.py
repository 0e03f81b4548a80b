"""What a finding says, and which field of its object it points at."""

from collections.abc import Callable, Sequence

from orrery.check.findings.symptoms import Symptom, budgets_of
from orrery.check.input.application import OwnApplication
from orrery.check.phrases import failure_text, few, kind_and_name, short_name
from orrery.kernel import localized
from orrery.machinery.objects import dig, find_condition, name_of
from orrery.machinery.workloads.own_data import has_writable_claim
from orrery.run.trials.layout import ClusterLayout
from orrery.run.trials.shutdown_gaps import HEALTH_CHECK_S

_POD = "spec.template.spec"
Said = tuple[str, str]  # the cause as a sentence, and the path of the field


class Wording:
    """Words one finding, given its symptoms with the worst first."""

    def __init__(self, application: OwnApplication, layout: ClusterLayout, symptoms: Sequence[Symptom]) -> None:
        self.application, self.layout, self.symptoms = application, layout, symptoms
        self.worst = worst = symptoms[0]
        self.workload = layout.workloads.get(worst.workload)
        self.name = short_name(worst.workload)
        self.spec = self.workload.document["spec"] if self.workload is not None else {}
        self.message = worst.stuck.message.rstrip(".") if worst.stuck else ""

    def is_refused_by(self, plugin: str) -> bool:
        """Tells whether this scheduler plugin has refused the stuck Pod."""
        return self.worst.stuck is not None and self.worst.stuck.is_refused_by(plugin)

    def said(self) -> Said:
        """Returns the cause as a sentence, and the field to point at."""
        return _SENTENCES[self.worst.cause](self)

    def consequence(self, dependents: Sequence[str]) -> str:
        """Returns a sentence about the worst effect."""
        worst, when = self.worst, failure_text(self.worst.occasion.failure)
        effect, service = worst.effect, short_name(worst.service)
        if worst.is_total and not worst.service:
            return localized("When {when}, all its Pods are told to stop before a new one is ready.", when=when)
        if not worst.service:
            return localized("This happens when {when}.", when=when)
        if effect.state == "partly":
            text = localized("When {when}, some requests to {service} fail", when=when, service=service)
        else:
            text = localized("When {when}, {service} is down", when=when, service=service)
        if effect.span_ns is None:
            text = localized("{text} until somebody repairs it", text=text)
        else:
            text = localized("{text} for {span}", text=text, span=effect.length)
        down = (worst.service, *dependents)
        routes = dict.fromkeys(key for each in down for key in self.application.backends_at(each))
        names = [*map(short_name, dependents), *map(kind_and_name, routes)]
        if not names or effect.state == "partly":
            return localized("{text}.", text=text)
        return localized("{text}, which also affects {names}.", text=text, names=few(names, 3))


def _one_replica(it: Wording) -> Said:
    """Says that the workload has a single Pod."""
    return localized("{name} has one replica.", name=it.name), "spec.replicas"


def _bare_pod(it: Wording) -> Said:
    """Says that no controller replaces the Pod."""
    return localized("{name} is a Pod without a controller.", name=it.name), ""


def _named_pod(it: Wording) -> Said:
    """Names the one Pod that all clients use."""
    return localized(
        "Clients of {name} connect only to the Pod {pod}, so its other Pods do not help.",
        name=short_name(it.worst.service), pod=it.layout.services[it.worst.service].member,
    ), ""


def _no_quorum(it: Wording) -> Said:
    """Says how many working Pods the Service needs."""
    return localized(
        "{name} needs {count} working Pods and has none to spare.",
        name=it.name, count=it.layout.services[it.worst.service].least_ready,
    ), "spec.replicas"


def _unready_endpoints(it: Wording) -> Said:
    """Explains where publishNotReadyAddresses sends requests."""
    return localized(
        "{name} has publishNotReadyAddresses, so its requests also go to Pods that are starting, stopping "
        "or on a dead node.",
        name=short_name(it.worst.subject),
    ), "spec.publishNotReadyAddresses"


def _local_traffic(it: Wording) -> Said:
    """Explains how a Local traffic policy cuts off a node's clients."""
    return localized(
        "{service} has internalTrafficPolicy: Local, so clients are cut off while their node has no ready Pod of "
        "{name}.",
        service=short_name(it.worst.service), name=it.name,
    ), "spec.internalTrafficPolicy"


def _not_spread(it: Wording) -> Said:
    """Counts the Pods that shared the failed node or zone."""
    assert it.workload is not None
    failure = it.worst.occasion.failure
    behind = it.layout.services[it.worst.service].workloads
    nodes = [node for key in behind for node in it.layout.workloads[key].nodes]
    count = sum(node in failure.targets for node in nodes)
    rule = f"{_POD}.topologySpreadConstraints" if dig(it.spec, "template", "spec", "topologySpreadConstraints") else ""
    return localized(
        "{count} of the {all} Pods of {name} ended up in the same place, {place}.",
        count=count, all=len(nodes), name=few([*map(short_name, behind)], 3), place=failure.name,
    ), rule or (f"{_POD}.affinity" if dig(it.spec, "template", "spec", "affinity") else "spec.replicas")


def _pinned(it: Wording) -> Said:
    """Says whether a volume or a scheduling rule ties the Pods to their nodes."""
    assert it.workload is not None
    pod = dig(it.spec, "template", "spec", default={})
    rules = (("nodeName",), ("nodeSelector",), ("affinity", "nodeAffinity"))
    field = next((".".join(each) for each in rules if dig(pod, *each)), "volumes")
    if it.is_refused_by("VolumeBinding") or (field == "volumes" and has_writable_claim(it.workload.document)):
        field = "volumes"
        text = localized(
            "A Pod of {name} needs a volume that no other node can reach, so the Pod cannot move.", name=it.name,
        )
    else:
        text = localized("The Pods of {name} may run only on {nodes}.", name=it.name, nodes=few(it.workload.allowed, 3))
    return text, f"{_POD}.{field}"


def _no_budget(it: Wording) -> Said:
    """Says whether the budget is missing or too generous."""
    assert it.workload is not None
    if budgets := budgets_of(it.workload, it.layout):
        return localized(
            "The disruption budget {budget} lets a drain evict too many Pods of {name}.",
            budget=name_of(budgets[0]), name=it.name,
        ), "spec.replicas"
    return localized(
        "{name} has no disruption budget, so a drain does not wait until the replacement Pods are ready.", name=it.name,
    ), "spec.replicas"


def _budget_blocks(it: Wording) -> Said:
    """Says why no eviction is allowed: budgets overlap, Pods cannot be counted, or the limit is too strict."""
    assert it.workload is not None
    budgets = budgets_of(it.workload, it.layout)
    if len(budgets) > 1:
        return localized(
            "The Pods of {name} are covered by several disruption budgets ({budgets}), so none can be evicted and a "
            "drain never finishes.",
            name=it.name, budgets=[*map(name_of, budgets)],
        ), "spec.selector"
    if (condition := find_condition(budgets[0], "DisruptionAllowed") or {}).get("reason") == "SyncFailed":
        return localized(
            "The disruption budget {budget} also selects Pods that it cannot count ({message}). It therefore blocks "
            "every eviction of {name}, and a drain never finishes.",
            budget=name_of(budgets[0]), message=str(condition.get("message")), name=it.name,
        ), "spec.selector"
    field = "minAvailable" if "minAvailable" in budgets[0]["spec"] else "maxUnavailable"
    return localized(
        "The disruption budget {budget} ({field}: {value}, with {healthy} of {count} Pods ready) blocks every "
        "eviction of {name}, so a drain never finishes.",
        budget=name_of(budgets[0]), field=field, value=str(budgets[0]["spec"].get(field, 0)), name=it.name,
        healthy=dig(budgets[0], "status", "currentHealthy", default=0),
        count=dig(budgets[0], "status", "expectedPods") or it.workload.wanted,
    ), f"spec.{field}"


def _rollout_strategy(it: Wording) -> Said:
    """Names the strategy or the limit that stops too many Pods."""
    if dig(it.spec, "strategy", "type") == "Recreate":
        return localized(
            "{name} uses the Recreate strategy, which stops all Pods before it starts new ones.", name=it.name,
        ), "spec.strategy.type"
    field = "strategy" if "strategy" in it.spec else "updateStrategy"
    return localized(
        "The rollout of {name} may stop too many Pods at once (maxUnavailable: {value}).",
        name=it.name, value=str(dig(it.spec, field, "rollingUpdate", "maxUnavailable", default=1)),
    ), f"spec.{field}.rollingUpdate.maxUnavailable"


def _volume_deadlock(it: Wording) -> Said:
    """Says whether the disk is held by the workload's old Pod or by another Pod."""
    if it.worst.occasion.failure.kind != "rollout":
        return localized(
            "{name} shares a ReadWriteOnce disk with another Pod and waits forever if that Pod runs on a different "
            "node.",
            name=it.name,
        ), f"{_POD}.volumes"
    return localized(
        "The rollout of {name} never finishes. The new Pod needs a ReadWriteOnce disk that the old Pod is using on "
        "another node. The old Pod keeps the disk until the new Pod is ready.",
        name=it.name,
    ), "spec.strategy"


def _rollout_blocked(it: Wording) -> Said:
    """Quotes the reason why a rollout's extra Pod has no room."""
    return localized(
        "The rollout of {name} never finishes: it needs room for one more Pod before it stops an old one ({message}).",
        name=it.name, message=it.message,
    ), "spec.strategy"


def _no_readiness_probe(it: Wording) -> Said:
    """Says that Pods count as ready too early."""
    return localized(
        "A new Pod of {name} counts as ready before its server is listening, because no readiness probe checks for "
        "that.",
        name=it.name,
    ), f"{_POD}.containers"


def _no_prestop(it: Wording) -> Said:
    """Says what stops too early: a sidecar, a Pod behind a load balancer, or the server itself."""
    stretch, names = it.worst.stretch, [each["name"] for each in dig(it.spec, "template", "spec", "containers") or ()]
    if stretch is not None and stretch.sidecar in names:
        return localized(
            "The container {sidecar} of {name} stops while the server, which calls it on localhost, still gets "
            "requests.",
            sidecar=stretch.sidecar, name=it.name,
        ), f"{_POD}.containers[{names.index(stretch.sidecar)}]"
    if stretch is not None and stretch.gap == "balanced":
        return localized(
            "With externalTrafficPolicy: Local, the load balancer keeps using a node until its health check fails "
            "(assumed to take {seconds} s), but a Pod of {name} stops sooner.",
            seconds=HEALTH_CHECK_S, name=it.name,
        ), f"{_POD}.containers"
    return localized(
        "No preStop hook delays the shutdown of {name}. Unless its program waits on its own, a Pod stops while nodes "
        "still send it requests.",
        name=it.name,
    ), f"{_POD}.containers"


def _probe_follows(it: Wording) -> Said:
    """Says that surviving Pods fail their probes."""
    return localized(
        "Enough Pods survive the failure, but they become unready. The probes of {name} depend on other Pods or on "
        "DNS.",
        name=it.name,
    ), f"{_POD}.containers"


def _webhook_deadlock(it: Wording) -> Said:
    """Names the webhook configuration and the workloads that it blocks."""
    return localized(
        "The webhook configuration {webhook} rejects Pods while its server is down. As a result, these workloads "
        "cannot replace their Pods: {names}.",
        webhook=short_name(it.worst.subject), names=_workloads(it),
    ), "webhooks"


def _capacity(it: Wording) -> Said:
    """Names the workloads that find no room, and quotes the scheduler."""
    return localized(
        "No node has enough room for the Pods of {names} ({message}).", names=_workloads(it), message=it.message,
    ), f"{_POD}.containers[0].resources"


def _workloads(it: Wording) -> str:
    """Names the workloads that the worst failure affects."""
    same = (each for each in it.symptoms if each.occasion == it.worst.occasion)
    return few([*dict.fromkeys(short_name(each.workload) for each in same)], 3)


def _control_plane(it: Wording) -> Said:
    """Names the node or zone whose loss stops the control plane."""
    return localized(
        "At least half of the control plane is in one place, {place}. If that location fails, no Pods are replaced, "
        "and dead Pods keep getting requests.",
        place=it.worst.occasion.failure.name,
    ), ""


def _preempted(it: Wording) -> Said:
    """Says that the Pods give way to others with a higher priority."""
    return localized(
        "Pods of {name} are preempted to make room for Pods with a higher priority.", name=it.name,
    ), f"{_POD}.priorityClassName"


def _no_place(it: Wording) -> Said:
    """Quotes the scheduler's reason for refusing every node."""
    field = "topologySpreadConstraints" if it.is_refused_by("PodTopologySpread") else "affinity"
    return localized(
        "No node satisfies the scheduling rules for a Pod of {name} ({message}).", name=it.name, message=it.message,
    ), f"{_POD}.{field}"


def _no_recovery(it: Wording) -> Said:
    """Says whether Pods are never replaced or never become ready."""
    if it.worst.stuck is not None and it.worst.stuck.obstacle == "not-replaced":
        return localized(
            "When a node dies, the {name} Pods on that node are never replaced. Either the Pods tolerate the node's "
            "taints indefinitely, or evictions have stopped because too many nodes are down.",
            name=it.name,
        ), f"{_POD}.tolerations"
    return localized(
        "Some Pods of {name} never become ready again ({message}).",
        name=it.name, message=it.message or localized("reason unknown"),
    ), ""


_SENTENCES: dict[str, Callable[[Wording], Said]] = {
    "one-replica": _one_replica, "bare-pod": _bare_pod, "not-spread": _not_spread, "pinned": _pinned,
    "no-budget": _no_budget, "budget-blocks": _budget_blocks, "rollout-strategy": _rollout_strategy,
    "volume-deadlock": _volume_deadlock, "rollout-blocked": _rollout_blocked, "no-readiness-probe": _no_readiness_probe,
    "no-prestop": _no_prestop, "webhook-deadlock": _webhook_deadlock, "capacity": _capacity,
    "control-plane": _control_plane, "preempted": _preempted, "no-place": _no_place, "no-recovery": _no_recovery,
    "named-pod": _named_pod, "probe-follows": _probe_follows, "no-quorum": _no_quorum,
    "unready-endpoints": _unready_endpoints, "local-traffic": _local_traffic,
}
