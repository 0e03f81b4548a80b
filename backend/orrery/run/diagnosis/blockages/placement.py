"""Why a Pod gets no node: the scheduler decides it again on the stored objects, and its rules name the cause."""

from collections.abc import Iterator
from dataclasses import replace

from orrery.cluster import ClusterConfig
from orrery.kernel import localized
from orrery.machinery.objects import Document, Object, dig, is_deleting, name_of, namespace_of, node_name_of, put
from orrery.machinery.resources import DEPLOYMENTS, PODDISRUPTIONBUDGETS
from orrery.run.diagnosis.blockages.blockage import Blockage
from orrery.run.diagnosis.blockages.evidence import Evidence
from orrery.run.facts.workloads.status import AUTOMATIC_TAINTS
from orrery.scheduler.causes import creation, labels
from orrery.scheduler.causes.diagnosis import Diagnosis
from orrery.scheduler.causes.inquiry import Inquiry
from orrery.scheduler.causes.rules import diagnose
from orrery.scheduler.explainer.cluster import KINDS, OfflineCluster, stored_cluster
from orrery.scheduler.explainer.decisions import ExplainOptions, decide
from orrery.scheduler.explainer.profiles import profiles_of, without_preemption
from orrery.scheduler.remedies.draft import Edit
from orrery.scheduler.state.nodeinfo import PodInfo

_CLOSED = ("node-condition", "cordon")  # kinds of causes
_READ = [each for each in KINDS.values() if each not in (DEPLOYMENTS, PODDISRUPTIONBUDGETS)]


def unknown_scheduler(evidence: Evidence, pod: Object) -> Blockage | None:
    """For a Pod that no scheduler has looked at."""
    known = tuple(_options(evidence.cluster.config).profiles)
    found = None if dig(pod, "spec", "schedulingGates") else creation.scheduler_named(PodInfo(dict(pod)), known)
    return _blockage(pod, found) if found is not None else None


def of_refusal(evidence: Evidence, pod: Object) -> Blockage | None:
    """For a Pod that its scheduler has refused. No field is blamed if it would fit while all nodes were well."""
    cluster, options = _cluster(evidence), _options(evidence.cluster.config)
    inquiry = _inquiry(cluster, pod, options)
    if inquiry.decision.selected is not None:
        return None
    refused_by, now = inquiry.decision.refused_by, _certain(inquiry)
    with cluster.with_edits(_healing(cluster)):
        healed = _inquiry(cluster, pod, options)
        lasting = _certain(healed) if healed.decision.selected is None else []
    if lasting:
        return replace(_blockage(pod, lasting[0]), refused_by=refused_by)
    closed = [each for each in now if each.kind in _CLOSED]
    spread = [each for each in now if each.kind == "spread" and closed]  # it says why the open nodes do not help
    first = next(iter(spread or closed or now), None)
    found = _blockage(pod, first) if first is not None else Blockage(pod, (), "", "no-node")
    needs_edit = any(each.kind == "cordon" for each in closed)
    return replace(found, path=(), kind="closed-nodes", refused_by=refused_by, needs_edit=needs_edit)


def of_template(evidence: Evidence, pod: Object) -> Blockage | None:
    """For the Pod that a DaemonSet would create, if its labels admit no node."""
    inquiry = _inquiry(_cluster(evidence), pod, _options(evidence.cluster.config))
    return next((_blockage(pod, each) for each in labels.missing_labels(inquiry)), None)


def _cluster(evidence: Evidence) -> OfflineCluster:
    return stored_cluster(dict(each) for resource in _READ for each in evidence.all_of(resource))


def _options(config: ClusterConfig) -> ExplainOptions:
    """The user's own plugins are left out: they may keep state, and a diagnosis must not change it."""
    return ExplainOptions(without_preemption(profiles_of(None if config.scheduler_plugins else config.scheduler)))


def _inquiry(cluster: OfflineCluster, pod: Object, options: ExplainOptions) -> Inquiry:
    """A scheduler that runs as a Pod is taken to decide like the first profile."""
    info, known = PodInfo(dict(pod)), tuple(options.profiles)
    if info.scheduler_name not in known:
        info = PodInfo(put(info.object, "spec", "schedulerName", value=known[0]))
    return Inquiry(cluster, info, decide(cluster, info, options, fixes=False), known)


def _certain(inquiry: Inquiry) -> list[Diagnosis]:
    return [each for each in diagnose(inquiry) if not each.tentative]


def _healing(cluster: OfflineCluster) -> Iterator[Edit]:
    """Every node is well and open, and the Pods that are on their way out have left."""
    for node in cluster.nodes:
        spec = node.get("spec") or {}
        own = [each for each in spec.get("taints") or () if not each["key"].startswith(AUTOMATIC_TAINTS)]
        well: Document = {**node, "spec": {**spec, "taints": own, "unschedulable": False}}
        yield Edit("Node", "", name_of(node), node, well)
    for pod in cluster.pods:
        if is_deleting(pod) and node_name_of(pod):
            yield Edit("Pod", namespace_of(pod), name_of(pod), pod, None)


def _blockage(pod: Object, found: Diagnosis) -> Blockage:
    text = localized("cannot be scheduled. {why}", why=found.sentence)
    return Blockage(pod, found.path, text, "no-node", found.path == ("spec", "tolerations"), name=found.kind)
