"""The claims about reasons: a workload that stays short has one, and a reason goes with its cause.

Whether something is short, or well, is read from its stored status alone.
"""

from collections.abc import Iterator

from orrery.chaos.outcome import BrokenInvariant
from orrery.client.reasons import ObjectRef
from orrery.controllers.reasons import SyncFailed
from orrery.kernel import SECOND
from orrery.machinery.objects import Object, condition_is_true, dig, is_deleting, node_name_of, pod_is_ready, uid_of
from orrery.machinery.resources import DAEMONSETS, DEPLOYMENTS, LEASES, NODES, PODS, STATEFULSETS
from orrery.node.kubelet.reasons import WatchBackOff
from orrery.run.diagnosis.chains.following import chain_of
from orrery.run.diagnosis.chains.inquiry import WhyInquiry
from orrery.run.facts.objects.stored import Stored
from orrery.run.simulation import Simulation

EVERY_NS = 5 * SECOND
PATIENCE_NS = 20 * SECOND  # for so long a claim may be broken: reports follow their objects over slow links
FRESH_NS = 12 * SECOND  # a Lease that was renewed so recently is not late


class ReasonWitness:
    """`short` counts the looks at a workload that lacks available or up-to-date Pods."""

    def __init__(self, run: Simulation) -> None:
        self._run = run
        self._due_ns = 0
        self._since_ns: dict[tuple[str, str], int] = {}  # by claim and object, while the claim is broken
        self.broken: dict[str, BrokenInvariant] = {}
        self.short = 0

    def look(self) -> None:
        now_ns = self._run.kernel.now_ns
        if now_ns < self._due_ns:
            return
        self._due_ns, before, self._since_ns = now_ns + EVERY_NS, self._since_ns, {}
        for claim, stored, text in self._doubts(self._run.projections.inquire()):
            since_ns = self._since_ns[claim, stored.id] = before.get((claim, stored.id), now_ns)
            if now_ns - since_ns >= PATIENCE_NS:
                self.broken.setdefault(claim, BrokenInvariant(claim, f"{stored.resource.kind} {stored.name} {text}"))

    def _doubts(self, inquiry: WhyInquiry) -> Iterator[tuple[str, Stored, str]]:
        objects = self._run.projections.objects
        for stored in (one for kind in (DEPLOYMENTS, STATEFULSETS, DAEMONSETS) for one in objects.all_of(kind)):
            if not _is_short(stored.document):
                yield from self._outdated(inquiry, stored)
                continue
            self.short += 1
            chain = chain_of(inquiry, stored.document)
            is_explained = chain[-1].outlook in ("waits", "blocked") or any(each.reason for each in chain[1:])
            if not is_explained and not dig(stored.document, "spec", "paused"):
                yield "ShortHasReason", stored, f"stays short, but the root of its reasons is: {chain[-1].text}"
        well = [node for node in objects.all_of(NODES) if self._is_well(node)]
        names = {node.name for node in well}
        pods = (pod for pod in objects.all_of(PODS) if node_name_of(pod.document) in names)
        for stored in (*well, *(pod for pod in pods if pod_is_ready(pod.document) and not is_deleting(pod.document))):
            yield from self._outdated(inquiry, stored)

    def _is_well(self, node: Stored) -> bool:
        lease = self._run.projections.objects.get(LEASES, "kube-node-lease", node.name)
        is_heard = lease is not None and self._run.kernel.now_ns - lease.changed_ns < FRESH_NS
        return is_heard and condition_is_true(node.document, "Ready") and not dig(node.document, "spec", "taints")

    def _outdated(self, inquiry: WhyInquiry, stored: Stored) -> Iterator[tuple[str, Stored, str]]:
        ref = ObjectRef(stored.resource.kind, stored.namespace, stored.name, uid_of(stored.document))
        for report in self._run.projections.reports.about(ref, inquiry.at_ns):
            is_history = report.controller == "eviction"  # the API server does not learn that a drain has ended
            is_history |= isinstance(report.reason, SyncFailed | WatchBackOff) and report.reason.due_ns > inquiry.at_ns
            if report.reason.outlook != "settled" and inquiry.silences.holds(report, inquiry.at_ns) and not is_history:
                yield "ReasonEnds", stored, f"is well, but {report.source} still reports {report.reason}"


def _is_short(workload: Object) -> bool:
    status = workload.get("status") or {}
    if workload["kind"] == "DaemonSet":
        wanted, fields = status.get("desiredNumberScheduled", 0), ("numberAvailable", "updatedNumberScheduled")
    else:
        wanted, fields = workload["spec"]["replicas"], ("availableReplicas", "updatedReplicas")
    has_old = status.get("replicas", 0) > status.get("updatedReplicas", 0)
    return has_old or any(status.get(each, 0) < wanted for each in fields)
