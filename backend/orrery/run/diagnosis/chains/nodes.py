"""The links of a Node, or of a machine that has none."""

from orrery.apiserver.subresources.reasons import EvictionRefused
from orrery.controllers.garbage.reasons import OrphansAwaited
from orrery.controllers.nodes.reasons import EvictionsStopped, HeartbeatAwaited, TaintInTurn
from orrery.kernel import SECOND, localized
from orrery.machinery.objects import (
    Object,
    dig,
    find_condition,
    is_deleting,
    name_of,
    node_name_of,
    pod_is_ready,
    uid_of,
)
from orrery.machinery.resources import NODES, PODDISRUPTIONBUDGETS
from orrery.node.kubelet.reasons import NodeDeleted, PressureHeld, RegistrationFailed, ResourceShort, WatchBackOff
from orrery.run.diagnosis.chains.inquiry import WhyInquiry
from orrery.run.diagnosis.chains.link import ChainLink, caused, reported, title, unknown
from orrery.run.diagnosis.faults.control_plane import CONTROLLERS, KUBELET
from orrery.run.facts.objects.reports import Report
from orrery.run.words.reasons.nodes import tainted_earlier
from orrery.run.words.reasons.parts import quoted

_STAYS_ON_DISK = localized("an eviction frees only a Pod's own files, not those in a hostPath or elsewhere on the disk")


def of_node(inquiry: WhyInquiry, node: Object) -> list[ChainLink]:
    if not uid_of(node):
        return _without_node(inquiry, node)
    ready, silence = find_condition(node, "Ready") or {}, why_silent(inquiry, node)
    if ready.get("status") == "Unknown":
        return _unheard(inquiry, node, silence)
    if ready.get("status") == "False":
        text = localized(
            "the kubelet has reported {name} as NotReady: {message}",
            name=title(node), message=quoted(ready.get("message", "")),
        )
        return [ChainLink(text, "blocked"), *(silence or why_no_runtime(inquiry, name_of(node)))]
    if silence or inquiry.report(node, HeartbeatAwaited):
        return [*_unnoticed(inquiry, node), *silence]
    if (pressure := inquiry.report(node, ResourceShort, PressureHeld)) is not None:
        is_of_disk = isinstance(pressure.reason, ResourceShort) and pressure.reason.condition == "DiskPressure"
        return [reported(pressure), *([ChainLink(_STAYS_ON_DISK, pressure.reason.outlook)] if is_of_disk else [])]
    if dig(node, "spec", "unschedulable"):
        return [_cordoned(inquiry, node)]
    return _ready(inquiry, node) if ready else [unknown(node)]


def why_silent(inquiry: WhyInquiry, node: Object) -> list[ChainLink]:
    """Returns why a node's kubelet is not heard; nothing if it is."""
    unregistered = inquiry.report(node, RegistrationFailed)
    links = [reported(unregistered)] if unregistered is not None else []
    if causes := inquiry.silences.of_kubelet(name_of(node), inquiry.at_ns):
        links.append(caused(localized("the kubelet cannot report"), causes))
    return links


def why_uninformed(inquiry: WhyInquiry, pod: Object) -> list[ChainLink]:
    """Returns why a Pod's kubelet does not learn of changes to it; nothing if it does."""
    report = inquiry.report(inquiry.node(node_name_of(pod)), WatchBackOff)
    return [] if report is None else [reported(report)]


def why_no_runtime(inquiry: WhyInquiry, node: str) -> list[ChainLink]:
    causes = inquiry.silences.of_runtime(node, inquiry.at_ns)
    statement = localized("the kubelet cannot start or stop containers")
    return [caused(statement, causes)] if causes else []


def refusal_of(inquiry: WhyInquiry, pod: Object) -> Report[EvictionRefused] | None:
    """Returns the last refusal to evict a Pod from a cordoned node, while its budgets are still in the way."""
    report = inquiry.report(pod, EvictionRefused)
    if report is None or is_deleting(pod) or not dig(inquiry.node(node_name_of(pod)), "spec", "unschedulable"):
        return None
    budgets = budgets_of(inquiry, report)
    is_refused = len(budgets) > 1 or any(not dig(each, "status", "disruptionsAllowed") for each in budgets)
    return report if is_refused and len(budgets) == len(report.reason.budgets) else None


def budgets_of(inquiry: WhyInquiry, refusal: Report[EvictionRefused]) -> list[Object]:
    return inquiry.found(PODDISRUPTIONBUDGETS, refusal.about.namespace, *refusal.reason.budgets)


def _without_node(inquiry: WhyInquiry, node: Object) -> list[ChainLink]:
    name = name_of(node)
    host = inquiry.evidence.cluster.kernel.hosts.get(name)
    if host is not None and KUBELET not in host.processes:
        text = localized("the machine {name} has no kubelet, so it is not a Node of the cluster", name=name)
        return [*_stopped_on(inquiry, name)] or [ChainLink(text, "settled")]
    orphans = [reported(each) for each in [inquiry.report(node, OrphansAwaited)] if each is not None]
    if (own := inquiry.report(node, NodeDeleted)) is not None and not why_silent(inquiry, node):
        return [reported(own), *orphans]
    text = localized("there is no {name}: a kubelet creates its Node when it starts", name=title(node))
    return [ChainLink(text), *orphans, *why_silent(inquiry, node)]


def _unheard(inquiry: WhyInquiry, node: Object, silence: list[ChainLink]) -> list[ChainLink]:
    text = localized(
        "{name} is NotReady, because the node controller had no heartbeat from it for {seconds} s",
        name=title(node), seconds=_grace_s(inquiry),
    )
    links = [ChainLink(text, is_implied=True)]
    if (untainted := inquiry.report(node, EvictionsStopped, TaintInTurn)) is not None:
        links.append(reported(untainted))
    elif _is_tainted_earlier(inquiry, name_of(node)):
        links.append(ChainLink(tainted_earlier(name_of(node))))
    no_fault = localized("Orrery knows of no fault that keeps its heartbeats away now")
    return [*links, *(silence or [ChainLink(no_fault, "unknown")])]


def _is_tainted_earlier(inquiry: WhyInquiry, name: str) -> bool:
    reports = (inquiry.report(each, EvictionsStopped) for each in inquiry.evidence.all_of(NODES))
    return any(each is not None and name in each.reason.tainted for each in reports)


def _unnoticed(inquiry: WhyInquiry, node: Object) -> list[ChainLink]:
    if (awaited := inquiry.report(node, HeartbeatAwaited)) is not None:
        return [reported(awaited)]
    if idle := inquiry.why_idle(CONTROLLERS):
        text = localized(
            "{name} keeps its last status, because only the controller manager can mark it NotReady", name=title(node),
        )
        return [ChainLink(text, is_implied=True), *idle]
    text = localized(
        "Kubernetes has not noticed anything yet: the node controller marks {name} NotReady only after {seconds} s "
        "without a heartbeat",
        name=title(node), seconds=_grace_s(inquiry),
    )
    return [ChainLink(text)]


def _cordoned(inquiry: WhyInquiry, node: Object) -> ChainLink:
    refused: list[Object] = []
    for pod in inquiry.pods:
        if node_name_of(pod) == name_of(node) and (refusal := refusal_of(inquiry, pod)) is not None:
            refused += [pod] if pod_is_ready(pod) else budgets_of(inquiry, refusal)  # it would tell its own trouble
    if refused:
        text = localized("{name} is cordoned, but cannot be drained completely", name=title(node))
        return ChainLink(text, "blocked", refused)
    text = localized(
        "{name} is cordoned, so it gets no new Pods except those of DaemonSets, but a cordon alone evicts none",
        name=title(node),
    )
    return ChainLink(text, "settled")


def _ready(inquiry: WhyInquiry, node: Object) -> list[ChainLink]:
    text = localized("{name} is Ready, because its kubelet keeps sending heartbeats", name=title(node))
    return [ChainLink(text, "settled"), *_stopped_on(inquiry, name_of(node))]


def _stopped_on(inquiry: WhyInquiry, host: str) -> list[ChainLink]:
    causes = inquiry.silences.of_machine(host, inquiry.at_ns)
    statement = localized("not everything on the machine works")
    return [caused(statement, causes)] if causes else []


def _grace_s(inquiry: WhyInquiry) -> int:
    return inquiry.evidence.cluster.config.node_monitor_grace_period_ns // SECOND
