"""The links of a Pod that a working kubelet has: why it does not start, is not ready, or is fine."""


from orrery.controllers.storage.reasons import AttacherAwaited, VolumeHeld
from orrery.controllers.workloads.reasons import RolloutHeld
from orrery.kernel import localized
from orrery.machinery import quantity
from orrery.machinery.objects import (
    Object,
    controller_of,
    dig,
    is_deleting,
    namespace_of,
    node_name_of,
    pod_is_ready,
    pod_is_terminal,
    uid_of,
)
from orrery.machinery.resources import PERSISTENTVOLUMECLAIMS, PERSISTENTVOLUMES, PODS
from orrery.machinery.storage.volumes import claims_of, is_bound
from orrery.node.kubelet import reasons
from orrery.node.kubelet.manifests.static_pods import is_mirror
from orrery.run.diagnosis.blockages import pods as blockages
from orrery.run.diagnosis.chains import nodes, restarts
from orrery.run.diagnosis.chains.inquiry import WhyInquiry
from orrery.run.diagnosis.chains.link import ChainLink, caused, diagnosed, reported, title, unknown
from orrery.run.facts.workloads.status import container_of, statuses
from orrery.run.words.names import cut
from orrery.run.words.reasons.kubelet import ended

NEAR_LIMIT = 0.8
_MIB = 1 << 20
_APPROACHING = localized("approaching")
_GROWING = localized("growing towards")
_LEAKS = localized("its program is leaking memory because of an injected fault")
_OF_WORKER = (
    reasons.RestartBackOff, reasons.StartFailed, reasons.ImagePulling, reasons.VolumesAwaited, reasons.InitAwaited,
    reasons.HookAwaited, reasons.ProbeAwaited, reasons.RuntimeFailed,
)


def of_pod(inquiry: WhyInquiry, pod: Object) -> list[ChainLink]:
    if is_mirror(pod):
        return _static(inquiry, pod)
    if pod_is_ready(pod) and (refusal := nodes.refusal_of(inquiry, pod)) is not None:
        budgets = nodes.budgets_of(inquiry, refusal)
        return [reported(refusal, budgets if len(budgets) == 1 else ())]
    if (held := inquiry.report(pod, VolumeHeld)) is not None:
        return [
            reported(held, inquiry.found(PERSISTENTVOLUMES, "", held.reason.volume)),
            *_holder(inquiry, pod, held.reason),
        ]
    if (attaching := inquiry.report(pod, AttacherAwaited)) is not None:
        return [reported(attaching)]
    wrong = nodes.why_no_runtime(inquiry, node_name_of(pod)) or diagnosed(blockages.of_pod(inquiry.evidence, pod))
    if (report := inquiry.report(pod, *_OF_WORKER)) is not None:
        match report.reason:
            case reasons.RestartBackOff():
                return [reported(report), *(wrong or restarts.why_ended(inquiry, pod, report.reason))]
            case reasons.ProbeAwaited() if crashing := restarts.crashing(inquiry, pod):
                return [crashing[0], *(wrong or crashing[1:])]
            case reasons.StartFailed() | reasons.ImagePulling() if wrong:
                return wrong
            case reasons.StartFailed() | reasons.VolumesAwaited() if unbound := _unbound_claims(inquiry, pod):
                text = localized("{name} cannot start until its claim has a volume", name=title(pod))
                return [ChainLink(text, leads_to=unbound)]
        return [reported(report), *wrong]
    if pod_is_ready(pod):
        trouble = _memory(inquiry, pod) or _hung(inquiry, pod) or [*restarts.last(inquiry, pod), *wrong]
        return trouble or _well(inquiry, pod)
    if not statuses(pod) and (uninformed := nodes.why_uninformed(inquiry, pod)):
        return uninformed
    return wrong or _unready(pod)


def _unbound_claims(inquiry: WhyInquiry, pod: Object) -> list[Object]:
    claims = inquiry.found(PERSISTENTVOLUMECLAIMS, namespace_of(pod), *(name for name, _ in claims_of(pod)))
    return [each for each in claims if not is_bound(each)]


def _holder(inquiry: WhyInquiry, pod: Object, held: VolumeHeld) -> list[ChainLink]:
    """Returns the Pod that uses one of the same claims on the node that has the volume."""
    claims = {name for name, _ in claims_of(pod)}
    for other in inquiry.evidence.all_of(PODS, namespace_of(pod)):
        shares = any(name in claims for name, _ in claims_of(other))
        if shares and node_name_of(other) == held.node and not pod_is_terminal(other):
            if not is_deleting(other) and (rollout := _kept_by_rollout(inquiry, pod, other)):
                return rollout
            text = localized("{name} uses it there", name=title(other))
            return [ChainLink(text, "blocked", [other], is_implied=is_deleting(other))]
    return []


def _kept_by_rollout(inquiry: WhyInquiry, pod: Object, other: Object) -> list[ChainLink]:
    """Returns the deadlock of a new Pod with an old one of the same Deployment."""
    deployment = inquiry.top_owner(pod)
    held = inquiry.report(deployment, RolloutHeld)
    is_older = uid_of(inquiry.top_owner(other)) == uid_of(deployment) and controller_of(other) != controller_of(pod)
    if held is None or not is_older:
        return []
    text = localized(
        "the old {name} uses it there, and the rolling update keeps that Pod until a new one is available "
        "(maxUnavailable={most}), so each waits for the other",
        name=title(other), most=held.reason.max_unavailable,
    )
    return [ChainLink(text, "blocked")]


def _static(inquiry: WhyInquiry, pod: Object) -> list[ChainLink]:
    node, container = node_name_of(pod), pod["spec"]["containers"][0]["name"]
    text = localized(
        "{name} is a static Pod: the kubelet runs it from a file on {node}, and the API server only has a copy",
        name=title(pod), node=node,
    )
    if causes := inquiry.silences.of_process(f"{node}/{container}", inquiry.at_ns):
        return [caused(localized("{name} does not work", name=title(pod)), causes)]
    return [ChainLink(text, "settled")] if pod_is_ready(pod) else [unknown(pod)]


def _memory(inquiry: WhyInquiry, pod: Object) -> list[ChainLink]:
    """Returns how near a container is to its memory limit, if that is near or it leaks."""
    used = inquiry.memory_mib(pod)
    for status in (each for each in statuses(pod) if each["name"] in used):
        leaks = inquiry.has_fault(pod, status["name"], "leak-memory", inquiry.at_ns)
        limit, mib = dig(container_of(pod, status["name"]), "resources", "limits", "memory"), used[status["name"]]
        is_near = limit and mib * _MIB >= NEAR_LIMIT * quantity.units(limit)
        if is_near or (limit and leaks):
            text = localized(
                "the memory use of {name} is {trend} its limit ({used}Mi of {limit} when last measured), and a "
                "container that reaches it is killed",
                name=title(pod), used=mib, limit=limit, trend=_APPROACHING if is_near else _GROWING,
            )
            return [ChainLink(text), *([ChainLink(_LEAKS)] if leaks else [])]
        if leaks:
            text = localized(
                "{name} uses {used}Mi and has no memory limit, so it can grow until its node runs short",
                name=title(pod), used=mib,
            )
            return [ChainLink(text), ChainLink(_LEAKS)]
    return []


def _hung(inquiry: WhyInquiry, pod: Object) -> list[ChainLink]:
    for container in pod["spec"]["containers"]:
        if inquiry.has_fault(pod, container["name"], "hang-container", inquiry.at_ns):
            text = localized(
                "the program of {name} is hung because of an injected fault, but the Pod still counts as ready",
                name=title(pod),
            )
            if "livenessProbe" in container:
                probed = localized("the kubelet restarts it only if its liveness probe fails several times in a row")
                return [ChainLink(text), ChainLink(probed)]
            unprobed = localized("it has no liveness probe, so nothing will restart it")
            return [ChainLink(text), ChainLink(unprobed, "blocked")]
    return []


def _well(inquiry: WhyInquiry, pod: Object) -> list[ChainLink]:
    parts = {"name": title(pod), "node": node_name_of(pod)}
    text = (
        localized("{name} is running and ready on {node}, which the scheduler chose for it", **parts)
        if inquiry.evidence.facts(pod, "scheduled")
        else localized("{name} is running and ready on {node}", **parts)
    )
    return [ChainLink(text, "settled")]


def _unready(pod: Object) -> list[ChainLink]:
    own = dig(pod, "status", "containerStatuses", default=())
    done = [each for each in own if dig(each, "state", "terminated") is not None]
    running = [each["name"] for each in own if dig(each, "state", "running") is not None]
    if done and running and dig(pod, "spec", "restartPolicy") != "Always":
        text = localized(
            "container {done} of {name} has exited, but {running} still runs, and a Pod ends only when all of its "
            "containers have",
            done=cut(done[0]["name"]), name=title(pod), running=cut(running[0]),
        )
        return [ChainLink(text)]
    for status in done:
        end = status["state"]["terminated"]
        text = localized(
            "container {container} of {name} {ended}",
            container=cut(status["name"]), name=title(pod), ended=ended(end.get("exitCode", 0), end.get("reason", "")),
        )
        return [ChainLink(text)]
    text = localized(
        "the kubelet on {node} is starting {name}, and has reported no obstacle",
        node=node_name_of(pod),
        name=title(pod),
    )
    return [ChainLink(text, "unknown")]
