"""The changes that may remove a finding, by cause, the smallest first. To add one, write a method and name it in
`candidates`."""

import re
from collections.abc import Callable, Iterator, Sequence
from itertools import cycle, islice
from math import ceil

from orrery.check.defects.workloads import killed_at_start
from orrery.check.findings.diffs import diff_of
from orrery.check.findings.symptoms import Symptom, budgets_of
from orrery.check.input.application import OwnApplication
from orrery.check.input.secrets import NUMBERED
from orrery.check.input.storage import claims_named_by
from orrery.check.report import SuggestedFix
from orrery.check.settled_cluster import ClusterChange
from orrery.kernel import SECOND, localized
from orrery.machinery import quantity
from orrery.machinery.objects import Document, Object, deep_copy, dig, labels_of, name_of, namespace_of
from orrery.machinery.storage.csi_migration import OLD_ZONE, ZONE
from orrery.machinery.workloads.commands import command_line, hook_sleep_s
from orrery.machinery.workloads.own_data import keeps_data
from orrery.run.diagnosis.blockages.probes import HANDLERS
from orrery.run.trials.actions import key_with_kind
from orrery.run.trials.layout import ClusterLayout, PlacedWorkload
from orrery.run.trials.nodes import BOOT_NS, HOSTNAME, is_control_plane
from orrery.run.trials.shutdown_gaps import HEALTH_CHECK_S

PRESTOP_S = 5
_ONLY_SLEEP = re.compile(r"(\S*sh -c )?\S*sleep [\d.]+s?\s*")
_REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution"
_PREFERRED = "preferredDuringSchedulingIgnoredDuringExecution"


def _patch(obj: Object, **fields: object) -> Document:
    """Builds a patch that sets some fields of an object."""
    metadata = {"name": name_of(obj), **({"namespace": namespace_of(obj)} if namespace_of(obj) else {})}
    return {"apiVersion": obj["apiVersion"], "kind": obj["kind"], "metadata": metadata, **fields}


class FixSearch:
    """Suggests fixes for one finding, given its symptoms with the worst first."""

    def __init__(self, application: OwnApplication, layout: ClusterLayout, symptoms: Sequence[Symptom]) -> None:
        self._application, self._layout, self._symptoms = application, layout, symptoms
        self._worst = symptoms[0]
        self._workload = layout.workloads.get(self._worst.workload)
        self._document: Object = self._workload.document if self._workload is not None else {}
        self._pod: Object = dig(self._document, "spec", "template", "spec", default={})
        self._replicas = self._workload.wanted if self._workload is not None else 0
        self._stretches = [each.stretch for each in symptoms if each.stretch is not None]
        self._prestop_s = PRESTOP_S + HEALTH_CHECK_S * any(each.gap == "balanced" for each in self._stretches)

    def candidates(self) -> list[SuggestedFix]:
        """Returns the fixes to try, smallest first."""
        methods: dict[str, tuple[Callable[[], Iterator[SuggestedFix]], ...]] = {
            "one-replica": (self._more_replicas,), "not-spread": (self._spread,), "no-budget": (self._budget,),
            "budget-blocks": (self._more_replicas, self._looser_budget), "rollout-strategy": (self._surge,),
            "volume-deadlock": (self._recreate,),
            "rollout-blocked": (self._stop_first, self._larger_quota, self._more_nodes),
            "no-prestop": (self._prestop,), "no-readiness-probe": (self._readiness_probe,),
            "capacity": (self._more_nodes,), "preempted": (self._more_nodes,), "no-place": (self._softer_rules,),
            "webhook-deadlock": (self._exempt_namespace,), "pinned": (self._node_beside,),
            "local-traffic": (self._local_surge,), "unready-endpoints": (self._only_ready_pods,),
        }
        is_changeable = self._workload is not None and not self._workload.is_pod
        return [fix for method in methods.get(self._worst.cause, ()) for fix in method()] if is_changeable else []

    def why_none(self) -> str:
        """Returns the advice to give if no fix works."""
        cause = self._worst.cause
        if cause in ("one-replica", "rollout-strategy") and keeps_data(self._document):
            return localized(
                "No fix was found. This workload seems to store data, which a second replica could split between two "
                "Pods. Use the application's own replication, or accept the outage.",
            )
        advice = {
            "bare-pod": localized("Use a Deployment, which replaces a lost Pod."),
            "named-pod": localized("Clients should connect to the Service unless they need a particular Pod."),
            "no-quorum": localized(
                "Add members in the way that the application requires. A majority needs at least three.",
            ),
            "local-traffic": localized("Let the clients wait for the local Pod, or remove the policy."),
            "pinned": localized("The workload must be able to run in a second location."),
            "control-plane": localized("A control plane needs three nodes in three locations to survive this."),
        }.get(cause)
        none = localized("No fix was found.")
        return localized("{none} {advice}", none=none, advice=advice) if advice else none

    def _fix(
        self, title: str, *patches: Document, created: Sequence[Document] = (), is_for_all: bool = False
    ) -> SuggestedFix:
        """Builds a fix with its diff. If an autoscaler sets the number of replicas, the user changes its minimum."""
        shown = [deep_copy(each) for each in patches]
        for patch in [*shown]:
            scaler = self._application.document_of(self._application.autoscalers.get(key_with_kind(patch), ""))
            if scaler and (replicas := patch["spec"].pop("replicas", None)):
                most = max(replicas, dig(scaler, "spec", "maxReplicas", default=0))
                shown.append(_patch(scaler, spec={"minReplicas": replicas, "maxReplicas": most}))
        diff = [line for each in shown for line in diff_of(self._application.document_of(key_with_kind(each)), each)]
        diff += (line for each in created for line in ("+ ---", *diff_of(None, deep_copy(each))))
        return SuggestedFix(title, ClusterChange((*created,), patches), (*shown, *created), (*diff,), is_for_all)

    def _of_pod(self, **fields: object) -> Document:
        """Builds a patch that sets some fields of the workload's Pod spec."""
        return _patch(self._document, spec={"template": {"spec": fields}})

    def _spread_rule(self) -> Document:
        """Builds a constraint that spreads the Pods over zones, or over nodes if they cannot use several zones."""
        assert self._workload is not None
        layout = self._layout
        zones = dict.fromkeys(map(layout.zone_of, self._workload.allowed))
        label = ZONE if any(ZONE in labels_of(node) for node in layout.nodes.values()) else OLD_ZONE
        rule = {
            "maxSkew": 1, "topologyKey": label if len(zones) > 1 and "" not in zones else HOSTNAME,
            "whenUnsatisfiable": "DoNotSchedule", "nodeTaintsPolicy": "Honor",
            "labelSelector": self._selector(),
        }
        return rule | ({"matchLabelKeys": ["pod-template-hash"]} if self._workload.kind == "Deployment" else {})

    def _selector(self) -> Object:
        """Returns the workload's selector in the form that budgets and spread constraints use."""
        selector: Object = self._document["spec"]["selector"]
        return {"matchLabels": selector} if self._document["kind"] == "ReplicationController" else selector

    def _new_budget(self) -> Document:
        """Builds a disruption budget that allows one eviction at a time."""
        assert self._workload is not None
        name, namespace = self._workload.name, namespace_of(self._document)
        is_taken = f"{namespace}/PodDisruptionBudget/{name}" in self._application.given
        return {
            "apiVersion": "policy/v1", "kind": "PodDisruptionBudget",
            "metadata": {"name": f"{name}-pods" if is_taken else name, "namespace": namespace},
            "spec": {"maxUnavailable": 1, "selector": self._selector()},
        }

    def _more_replicas(self) -> Iterator[SuggestedFix]:
        """Suggests a second replica in another place, unless the workload keeps data."""
        assert self._workload is not None
        if self._replicas != 1 or keeps_data(self._document) or self._workload.kind == "DaemonSet":
            return
        spread = {"template": {"spec": {"topologySpreadConstraints": [self._spread_rule()]}}}
        patch = _patch(self._document, spec={"replicas": 2, **spread})
        if self._workload.start_ns < BOOT_NS // 2:  # or else an upgrade evicts both before one is ready again
            yield self._fix(
                localized("Run two replicas and keep them apart"), patch
            )
        title = localized("Run two replicas, keep them apart, and add a disruption budget")
        budgets = budgets_of(self._workload, self._layout)
        if budgets:
            yield self._fix(title, patch, _one_at_a_time(budgets[0]))
        else:
            yield self._fix(title, patch, created=[self._new_budget()])

    def _spread(self) -> Iterator[SuggestedFix]:
        """Suggests a spread constraint."""
        title = localized("Spread the Pods")
        yield self._fix(title, self._of_pod(topologySpreadConstraints=[self._spread_rule()]))

    def _budget(self) -> Iterator[SuggestedFix]:
        """Suggests a budget that allows one eviction, by changing the existing one or by adding one."""
        assert self._workload is not None
        title = localized("Let a drain evict one Pod at a time")
        budgets = budgets_of(self._workload, self._layout)
        yield self._fix(title, _one_at_a_time(budgets[0])) if budgets else self._fix(
            title, created=[self._new_budget()]
        )

    def _looser_budget(self) -> Iterator[SuggestedFix]:
        """Suggests relaxing the budget that blocks a drain, unless several budgets overlap."""
        assert self._workload is not None
        first, *others = budgets_of(self._workload, self._layout)
        if not others and not self._workload.problem:
            yield from self._budget()
        elif not others:
            title = localized("Let a drain evict Pods that are not ready")
            yield self._fix(title, _patch(first, spec={"unhealthyPodEvictionPolicy": "AlwaysAllow"}))

    def _strategy(self, title: str, **rolling: int) -> Iterator[SuggestedFix]:
        """Suggests a rolling update with these limits for a Deployment or DaemonSet."""
        if self._document["kind"] in ("Deployment", "DaemonSet"):
            field = "strategy" if self._document["kind"] == "Deployment" else "updateStrategy"
            yield self._fix(
                title, _patch(self._document, spec={field: {"type": "RollingUpdate", "rollingUpdate": rolling}})
            )

    def _surge(self) -> Iterator[SuggestedFix]:
        """Suggests an extra Pod during rollouts, unless that Pod could land on a node without the workload's disk."""
        if not keeps_data(self._document) and not any(claims_named_by(self._document)):
            title = localized("Start a new Pod before an old one stops")
            yield from self._strategy(title, maxSurge=1, maxUnavailable=0)
        yield from self._stop_first()

    def _local_surge(self) -> Iterator[SuggestedFix]:
        """Suggests that a DaemonSet start its new Pod on each node before it stops the old one."""
        if self._document["kind"] == "DaemonSet" and self._worst.occasion.failure.kind == "rollout":
            yield from islice(self._surge(), 1)

    def _only_ready_pods(self) -> Iterator[SuggestedFix]:
        """Suggests turning off publishNotReadyAddresses on every affected Service."""
        title = localized("Publish only ready Pods (peers can find each other through a headless Service)")
        services = {each.service: self._layout.services[each.service].document for each in self._symptoms}
        yield self._fix(title, *(_patch(each, spec={"publishNotReadyAddresses": False}) for each in services.values()))

    def _stop_first(self) -> Iterator[SuggestedFix]:
        """Suggests a rollout that needs no room for an extra Pod."""
        if self._replicas > 1:
            title = localized("Replace the Pods one by one, stopping the old Pod first")
            yield from self._strategy(title, maxSurge=0, maxUnavailable=1)

    def _larger_quota(self) -> Iterator[SuggestedFix]:
        """Suggests raising the quota that has refused a rollout's extra Pod."""
        found = self._worst.stuck.blockage if self._worst.stuck is not None else None
        if found is None or found.kind != "quota":
            return
        if quota := self._application.document_of(f"{namespace_of(self._document)}/ResourceQuota/{found.name}"):
            hard = {name: quantity.add(quota["spec"]["hard"][name], amount) for name, amount in found.amounts}
            title = localized("Raise the quota by one Pod")
            yield self._fix(title, _patch(quota, spec={"hard": hard}), is_for_all=True)

    def _recreate(self) -> Iterator[SuggestedFix]:
        """Suggests the Recreate strategy, which frees a disk before the new Pod needs it."""
        title = localized("Stop the old Pod first")
        if self._document["kind"] == "Deployment" and self._worst.occasion.failure.kind == "rollout":
            yield self._fix(
                title, _patch(self._document, spec={"strategy": {"type": "Recreate", "rollingUpdate": None}})
            )

    def _servers(self) -> Iterator[tuple[Object, int]]:
        """Yields the containers that get the requests, each with a port."""
        ports = [port for each in self._symptoms if each.service for port in self._layout.services[each.service].ports]
        containers = self._pod["containers"]
        declared = [
            (each, port) for each in containers
            if (
                port := next(
                    (one["containerPort"] for one in each.get("ports") or () if one["containerPort"] in ports), 0
                )
            )
        ]
        yield from declared or ((containers[0], port) for port in ports[:1])

    def _prestop(self) -> Iterator[SuggestedFix]:
        """Suggests a preStop delay for the containers that stop too early."""
        title = localized("Wait {seconds} s before the server stops", seconds=self._prestop_s)
        if all(each.sidecar for each in self._stretches):
            title = localized("Let the sidecar outlive the server")
        yield from self._of_servers(title, probes=False)

    def _readiness_probe(self) -> Iterator[SuggestedFix]:
        """Suggests a probe and a delay. Without the delay, requests would fail at a Pod's end instead of its start."""
        title = localized("Add a readiness probe, and delay the server's shutdown")
        yield from self._of_servers(title, probes=True)

    def _of_servers(self, title: str, *, probes: bool) -> Iterator[SuggestedFix]:
        """Suggests preStop delays for the servers and their sidecars, and optionally readiness probes."""
        containers, wait_s = [], self._prestop_s
        for each, port in self._servers():
            added: Document = {}
            if probes and not each.get("readinessProbe"):
                added["readinessProbe"] = {"tcpSocket": {"port": port}, "periodSeconds": 2}
            added |= _waiting(each, self._prestop_s)
            wait_s = max(wait_s, ceil(hook_sleep_s(each, "preStop")))
            containers += [{"name": each["name"], **added}] if added else []
        for each in self._pod["containers"]:
            if any(one.sidecar == each["name"] for one in self._stretches) and (added := _waiting(each, wait_s + 1)):
                containers.append({"name": each["name"], **added})
        fields: Document = {"containers": containers} if containers else {}
        if (grace_s := self._pod.get("terminationGracePeriodSeconds", 30)) <= self._prestop_s:
            fields = {"terminationGracePeriodSeconds": max(grace_s, 1) + self._prestop_s, **fields}
        if fields:
            yield self._fix(title, self._of_pod(**fields))

    def _softer_rules(self) -> Iterator[SuggestedFix]:
        """Suggests relaxing the strict spread constraints and anti-affinity rules."""
        rules = self._pod.get("topologySpreadConstraints") or ()
        strict = [each for each in rules if each.get("whenUnsatisfiable") == "DoNotSchedule"]
        if strict:
            for title, change in (
                (localized("Spread only over usable nodes"),
                 {"nodeTaintsPolicy": "Honor"}),
                (localized("Make the spread constraint a preference"),
                 {"whenUnsatisfiable": "ScheduleAnyway", "minDomains": None}),
            ):
                changed = [{"topologyKey": each["topologyKey"], **change} for each in strict]
                yield self._fix(title, self._of_pod(topologySpreadConstraints=changed))
        apart = dig(self._pod, "affinity", "podAntiAffinity", default={})
        if apart.get(_REQUIRED):
            wishes = [
                *(apart.get(_PREFERRED) or ()), *({"weight": 100, "podAffinityTerm": each} for each in apart[_REQUIRED])
            ]
            title = localized("Make the anti-affinity a preference")
            yield self._fix(title, self._of_pod(affinity={"podAntiAffinity": {_REQUIRED: None, _PREFERRED: wishes}}))

    def _exempt_namespace(self) -> Iterator[SuggestedFix]:
        """Suggests that a webhook ignore its own namespace and kube-system."""
        configuration = self._application.document_of(self._worst.subject)
        webhooks = []
        for each in configuration.get("webhooks") or ():
            if (
                namespace := dig(each, "clientConfig", "service", "namespace")
            ) and each.get("failurePolicy") != "Ignore":
                rule = {
                    "key": "kubernetes.io/metadata.name", "operator": "NotIn",
                    "values": [*dict.fromkeys((namespace, "kube-system"))]
                }
                rules = [*dig(each, "namespaceSelector", "matchExpressions", default=()), rule]
                webhooks.append({"name": each["name"], "namespaceSelector": {"matchExpressions": rules}})
        if webhooks:
            title = localized("Exclude the webhook's own namespace")
            yield self._fix(title, _patch(configuration, webhooks=webhooks), is_for_all=True)

    def _node_beside(self) -> Iterator[SuggestedFix]:
        """Suggests a twin for each node that Pods are tied to."""
        lost = dict.fromkeys(each.occasion.failure.name for each in self._symptoms)
        if self._application.has_own_nodes and all(name in self._layout.nodes for name in lost):
            yield _nodes_like((*lost,))

    def _more_nodes(self) -> Iterator[SuggestedFix]:
        """Suggests adding suitable nodes to each zone in turn, up to as many as make up for the largest loss."""
        layout = self._layout
        stuck = (layout.workloads[each.workload] for each in self._symptoms)
        allowed = [*dict.fromkeys(node for each in stuck for node in each.allowed)]
        workers = [node for node in allowed if not is_control_plane(labels_of(layout.nodes[node]))] or allowed
        models = [*{layout.zone_of(node): node for node in reversed(workers)}.values()]
        lost = max(
            len(each.occasion.failure.targets) if each.occasion.failure.kind == "lose-zone" else 1
            for each in self._symptoms
        )
        most = lost if lost == 1 or len(models) == 1 else ceil(lost / (len(models) - 1)) * len(models)
        for count in dict.fromkeys(
            (ceil(most / 2), most, most + 1, most + len(models))
        ) if self._application.has_own_nodes and models else ():
            yield _nodes_like(tuple(islice(cycle(models), count)))


def startup_probe_fix(application: OwnApplication, workload: PlacedWorkload) -> SuggestedFix | None:
    """Suggests a startup probe that allows twice the declared time, if a probe kills the workload as it starts."""
    if workload.is_pod or (killed := killed_at_start(application, workload)) is None:
        return None
    container, probe, startup_ns = killed
    if (handler := _startup_handler(container, probe)) is None:
        return None
    patient = {**handler, "periodSeconds": 10, "failureThreshold": ceil(2 * startup_ns / (10 * SECOND))}
    pod = {"containers": [{"name": container["name"], "startupProbe": patient}]}
    patch = _patch(workload.document, spec={"template": {"spec": pod}})
    title = localized("Use a startupProbe that waits long enough")
    diff = diff_of(application.document_of(workload.key), patch)
    return SuggestedFix(title, ClusterChange(patches=(patch,)), (patch,), (*diff,))


def _startup_handler(container: Object, probe: str) -> Document | None:
    """Returns the test that a patch gives a startup probe. A test with placeholders cannot be copied into the user's
    manifests, so the probe then keeps its own, or waits for the port. Returns None if there is no port."""
    handler = {kind: container[probe][kind] for kind in HANDLERS if kind in container[probe]}
    if not NUMBERED.search(str(handler)):
        return handler
    if probe == "startupProbe":
        return {}
    port = dig(handler, "httpGet", "port") or dig(container, "ports", 0, "containerPort")
    return {"tcpSocket": {"port": port}} if port else None


def _waiting(container: Object, seconds: int) -> Document:
    """Returns the fields that make a container wait before it stops. A hook that does more than sleep is kept."""
    hook = dig(container, "lifecycle", "preStop", default={})
    only_sleeps = "sleep" in hook or _ONLY_SLEEP.fullmatch(command_line(hook.get("exec") or {}))
    if hook and (not only_sleeps or hook_sleep_s(container, "preStop") >= seconds):
        return {}
    return {"lifecycle": {"preStop": {**dict.fromkeys(hook), "sleep": {"seconds": seconds}}}}


def _nodes_like(like: tuple[str, ...]) -> SuggestedFix:
    """Builds a fix that adds a copy of each of these nodes."""
    title = localized("Add nodes like {nodes} ({count} more)", count=len(like), nodes=[*dict.fromkeys(like)])
    return SuggestedFix(title, ClusterChange(nodes_like=like), is_for_all=True)


def _one_at_a_time(budget: Object) -> Document:
    """Builds a patch that makes a budget allow one eviction."""
    return _patch(budget, spec={"minAvailable": None, "maxUnavailable": 1})
