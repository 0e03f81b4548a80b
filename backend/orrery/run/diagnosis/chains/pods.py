"""The links of a Pod, in the order of its life."""

from orrery.controllers.nodes.reasons import EvictionAwaited, TaintTolerated
from orrery.kernel import localized
from orrery.machinery.objects import (
    Object,
    condition_is_true,
    dig,
    find_condition,
    is_deleting,
    namespace_of,
    node_name_of,
    pod_is_terminal,
    pod_phase,
    uid_of,
)
from orrery.machinery.resources import PERSISTENTVOLUMECLAIMS
from orrery.machinery.storage.volumes import claims_of
from orrery.node.kubelet.reasons import RegistrationFailed, RuntimeFailed, StopAwaited
from orrery.run.diagnosis.blockages import pods as blockages
from orrery.run.diagnosis.chains import nodes, objects, restarts, running_pods
from orrery.run.diagnosis.chains.inquiry import WhyInquiry
from orrery.run.diagnosis.chains.link import ChainLink, caused, diagnosed, reported, title, unknown
from orrery.run.diagnosis.faults.control_plane import CONTROLLERS, SCHEDULER
from orrery.run.facts.workloads.status import container_of, statuses
from orrery.run.words.names import cut
from orrery.run.words.reasons.kubelet import ended
from orrery.run.words.reasons.nodes import restarted_timer
from orrery.run.words.reasons.parts import quoted


def of_pod(inquiry: WhyInquiry, pod: Object) -> list[ChainLink]:
    if is_deleting(pod):
        return _terminating(inquiry, pod)
    if pod_is_terminal(pod):
        return _ended(inquiry, pod)
    if not node_name_of(pod):
        return _pending(inquiry, pod)
    return _on_lost_node(inquiry, pod) or running_pods.of_pod(inquiry, pod)


def _terminating(inquiry: WhyInquiry, pod: Object) -> list[ChainLink]:
    name, node = title(pod), inquiry.node(node_name_of(pod))
    if not dig(pod, "metadata", "deletionGracePeriodSeconds") and dig(pod, "metadata", "finalizers"):
        return objects.of_deletion(inquiry, pod)
    stays = localized("{name} stays Terminating until its kubelet confirms the deletion", name=name)
    if not uid_of(node):
        return [ChainLink(stays, leads_to=[node])]
    if causes := inquiry.silences.of_kubelet(node_name_of(pod), inquiry.at_ns):
        statement = localized("{name} stays Terminating: its kubelet cannot confirm the deletion", name=name)
        return [caused(statement, causes)]
    if no_runtime := nodes.why_no_runtime(inquiry, node_name_of(pod)):
        return [ChainLink(stays), *no_runtime]
    report = inquiry.report(pod, StopAwaited, RuntimeFailed)
    return [ChainLink(stays), *nodes.why_uninformed(inquiry, pod)] if report is None else [reported(report)]


def _ended(inquiry: WhyInquiry, pod: Object) -> list[ChainLink]:
    name = title(pod)
    if pod_phase(pod) == "Succeeded":
        text = localized(
            "{name} is Completed, because all of its containers have exited successfully, and it stays until somebody "
            "deletes it or its owner",
            name=name,
        )
        return [ChainLink(text, "settled")]
    if message := dig(pod, "status", "message"):
        text = localized(
            "the kubelet has ended {name} for good ({why}): {message}",
            name=name, why=dig(pod, "status", "reason", default="Failed"), message=quoted(message),
        )
        bypassed = localized("the scheduler never checked whether it fits, because it came with spec.nodeName")
        is_unchecked = message.startswith("Pod was rejected") and not inquiry.evidence.facts(pod, "scheduled")
        return [ChainLink(each, "blocked") for each in ((text, bypassed) if is_unchecked else (text,))]
    for status in statuses(pod):
        is_sidecar = container_of(pod, status["name"]).get("restartPolicy") == "Always"  # the kubelet has stopped it
        if (end := dig(status, "state", "terminated")) and end.get("exitCode") and not is_sidecar:
            text = localized(
                "container {container} of {name} {ended}, and its restart policy does not start it again",
                container=cut(status["name"]), name=name, ended=ended(end["exitCode"], end.get("reason", "")),
            )
            wrong = diagnosed(blockages.of_pod(inquiry.evidence, pod))
            why = wrong or restarts.last_words(inquiry, pod, status["name"], end["exitCode"])
            return [ChainLink(text, "blocked"), *why]
    return [unknown(pod)]


def _pending(inquiry: WhyInquiry, pod: Object) -> list[ChainLink]:
    name, verdict = title(pod), find_condition(pod, "PodScheduled") or {}
    if gates := dig(pod, "spec", "schedulingGates"):
        text = localized(
            "the scheduler ignores {name} until somebody removes its scheduling gate {gate}",
            name=name, gate=cut(gates[0]["name"]),
        )
        return [ChainLink(text, "blocked")]
    waits = localized("{name} is waiting for the scheduler", name=name)
    is_default = dig(pod, "spec", "schedulerName", default="default-scheduler") == "default-scheduler"
    if is_default and (idle := inquiry.why_idle(SCHEDULER)):
        return [ChainLink(waits), *idle]
    node = dig(pod, "status", "nominatedNodeName")
    if node and (leaving := [each for each in inquiry.pods if node_name_of(each) == node and is_deleting(each)]):
        text = localized(
            "{name} is nominated for {node}, and waits until the Pods that make room there have ended",
            name=name, node=node,
        )
        return [ChainLink(text, leads_to=leaving)]
    claims = inquiry.found(PERSISTENTVOLUMECLAIMS, namespace_of(pod), *(claim for claim, _ in claims_of(pod)))
    unusable = [each for each in claims if objects.holds_pods_back(inquiry, each)]
    if unusable:
        text = localized("{name} gets no node until it can use its claim", name=name)
        return [ChainLink(text, leads_to=unusable)]
    if found := diagnosed(blockages.of_pod(inquiry.evidence, pod)):
        return found
    if verdict.get("status") == "False":
        text = localized(
            "the scheduler has found no node for {name}: {message}",
            name=name, message=quoted(verdict.get("message", "").partition(" preemption:")[0]),
        )
        return [ChainLink(text, "blocked")]
    return [ChainLink(waits)]


def _on_lost_node(inquiry: WhyInquiry, pod: Object) -> list[ChainLink]:
    """Returns why a Pod stays on a node that is tainted, silent or deleted; nothing if its node is well."""
    name, node = title(pod), inquiry.node(node_name_of(pod))
    is_lost = not condition_is_true(node, "Ready")
    if (awaited := inquiry.report(pod, EvictionAwaited)) is not None:
        restarted = [ChainLink(restarted_timer(awaited.reason), leads_to=[node])] if awaited.reason.is_restarted else []
        return [reported(awaited, [node]), *restarted]
    if is_lost and (tolerated := inquiry.report(pod, TaintTolerated)) is not None:
        return [reported(tolerated, [node])]
    if not uid_of(node):
        text = localized(
            "{name} is bound to the Node {node}, which does not exist", name=name, node=cut(node_name_of(pod)),
        )
        return [ChainLink(text, leads_to=[node])]
    if inquiry.report(node, RegistrationFailed) is not None:
        text = localized("{name} cannot be started again without the API server", name=name)
        return [ChainLink(text), *nodes.why_silent(inquiry, node)]
    if is_lost:
        text = localized("{name} stays on {node}, although that node is NotReady", name=name, node=node_name_of(pod))
        idle = inquiry.why_idle(CONTROLLERS)
        return [ChainLink(text), *idle] if idle else [ChainLink(text, leads_to=[node])]
    if nodes.why_silent(inquiry, node):
        text = localized("{name} only shows the last status that its kubelet has reported", name=name)
        return [ChainLink(text, leads_to=[node])]
    return []
