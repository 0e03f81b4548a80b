"""Why a Pod that runs is not moved, evicted or updated."""

from collections.abc import Iterator

from orrery.kernel import LocalizedText, localized
from orrery.machinery.objects import Object, controller_of, dig, labels_of, namespace_of, node_name_of, pod_is_ready
from orrery.machinery.resources import CONFIGMAPS, SECRETS
from orrery.machinery.workloads.references import CONFIG_MAP, SECRET, ConfigReference, config_references
from orrery.machinery.workloads.tolerations import NO_SCHEDULE, untolerated
from orrery.node.kubelet.manifests.static_pods import is_mirror
from orrery.run.diagnosis.blockages.blockage import containers_of
from orrery.run.diagnosis.blockages.references import ROOT_CERTIFICATE
from orrery.run.diagnosis.chains.inquiry import WhyInquiry
from orrery.run.diagnosis.chains.link import title
from orrery.run.facts.scheduling.eligible_nodes import selected_nodes
from orrery.run.facts.workloads.status import statuses
from orrery.run.words.names import cut

_PREFERRED = "preferredDuringSchedulingIgnoredDuringExecution"
_REVISION_LABELS = ("pod-template-hash", "controller-revision-hash")


def on_pod(inquiry: WhyInquiry, pod: Object) -> Iterator[str]:
    if not pod_is_ready(pod) or is_mirror(pod):
        return
    node, owner = inquiry.node(node_name_of(pod)), controller_of(pod)
    if dig(node, "spec", "unschedulable"):
        yield _on_cordoned_node(pod)
    yield from _changed_settings(inquiry, pod)
    if any(each.get("restartCount") for each in statuses(pod)):
        return
    if owner is None and any(each in labels_of(pod) for each in _REVISION_LABELS):
        yield localized(
            "no controller owns it any more, as happens when its labels are changed or its owner is deleted with "
            "--cascade=orphan, so nothing counts, updates or removes it",
        )
    yield from _placement(pod, node)
    if owner is not None and owner["kind"] in ("ReplicaSet", "ReplicationController", "StatefulSet", "DaemonSet"):
        yield localized(
            "a Pod never moves to another node, and its {kind} replaces every Pod that is deleted", kind=owner["kind"],
        )
    yield localized("a Pod is placed only once, so it does not move when nodes or their labels change")


def why_not_drained(pod: Object) -> str:
    """Returns the rule by which `kubectl drain` refuses a Pod; "" if it has none."""
    if controller_of(pod) is None:
        return localized("a drain needs --force for {name}, which no controller would replace", name=title(pod))
    if any("emptyDir" in each for each in pod["spec"].get("volumes") or ()):
        return localized(
            "a drain needs --delete-emptydir-data for {name}, whose emptyDir would be lost", name=title(pod),
        )
    return ""


def is_of_daemon_set(pod: Object) -> bool:
    return (controller_of(pod) or {}).get("kind") == "DaemonSet"


def _on_cordoned_node(pod: Object) -> str:
    if is_of_daemon_set(pod):
        return localized("a DaemonSet's Pods tolerate a cordon, and kubectl drain does not evict them")
    return why_not_drained(pod) or localized("its node is cordoned, but that only keeps new Pods away")


def _placement(pod: Object, node: Object) -> Iterator[str]:
    spec, tolerations = pod["spec"], dig(pod, "spec", "tolerations", default=[])
    if (taint := untolerated(dig(node, "spec", "taints", default=()), tolerations, (NO_SCHEDULE,))) is not None:
        yield localized(
            "the NoSchedule taint {taint} counts only when a node is chosen, so it affects neither running Pods nor "
            "those with a nodeName",
            taint=cut(taint["key"]),
        )
    if not selected_nodes(pod, [node]):
        yield localized(
            "its node no longer matches its node selector or affinity, but those apply only when a Pod is placed",
        )
    spread = (each["whenUnsatisfiable"] for each in spec.get("topologySpreadConstraints") or ())
    if any(dig(each, _PREFERRED) for each in dig(spec, "affinity", default={}).values()) or "ScheduleAnyway" in spread:
        yield localized(
            "a preferred affinity or a ScheduleAnyway spread only adds to a node's score, so other scores can "
            "outweigh it",
        )
    is_tolerant = any(not each.get("key", "").startswith("node.kubernetes.io/") for each in tolerations)
    if is_tolerant and not is_of_daemon_set(pod) and not dig(node, "spec", "taints"):
        yield localized("a toleration allows a tainted node, but only a node selector or affinity draws a Pod there")


def _changed_settings(inquiry: WhyInquiry, pod: Object) -> Iterator[str]:
    """Yields what becomes of a change to a ConfigMap or Secret since the containers have started."""
    starts = inquiry.evidence.facts(pod, "started", "restarted")
    for kind, resource in ((CONFIG_MAP, CONFIGMAPS), (SECRET, SECRETS)):
        for reference in (each for each in config_references(pod["spec"], kind) if each.name != ROOT_CERTIFICATE):
            for source in inquiry.found(resource, namespace_of(pod), reference.name):
                changed_ns = inquiry.evidence.changed_ns(resource, namespace_of(pod), reference.name)
                if starts and changed_ns > starts[-1].time_ns:
                    yield _update_rule(pod, reference).filled({"source": title(source)})


def _update_rule(pod: Object, reference: ConfigReference) -> LocalizedText:
    if not reference.is_volume:
        return localized(
            "{source} has changed since it started, but environment variables are read only when a container starts",
        )
    mounts = (mount for _, container in containers_of(pod) for mount in container.get("volumeMounts") or ())
    own = (each for each in mounts if each["name"] == reference.holder["name"])
    if any(each.get("subPath") or each.get("subPathExpr") for each in own):
        return localized(
            "{source} has changed since it started, but a file that is mounted with subPath is never updated",
        )
    return localized(
        "{source} has changed since it started: the kubelet updates its files at a periodic sync, but does not "
        "restart the program",
    )
