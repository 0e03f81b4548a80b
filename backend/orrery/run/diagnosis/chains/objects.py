"""The links of Services, claims, volumes and Leases, and of any object that is being deleted."""

from dataclasses import replace

from orrery.client.election_reasons import LeaseExpiring, LeaseHeld, LeaseUnreachable
from orrery.client.reasons import Reason
from orrery.controllers.garbage import reasons as garbage
from orrery.controllers.network.reasons import EndpointsCounted, EndpointsUnmanaged
from orrery.controllers.storage import reasons as storage
from orrery.kernel import localized
from orrery.machinery.objects import (
    Object,
    controller_of,
    dig,
    is_deleting,
    labels_of,
    name_of,
    namespace_of,
    node_name_of,
    pod_is_active,
    pod_is_ready,
    pod_is_terminal,
)
from orrery.machinery.resources import DAEMONSETS, DEPLOYMENTS, PERSISTENTVOLUMECLAIMS, PODS, REPLICASETS, STATEFULSETS
from orrery.machinery.storage.volumes import claims_of, volume_name_of
from orrery.run.diagnosis.blockages import claims, services
from orrery.run.diagnosis.blockages.blockage import Blockage
from orrery.run.diagnosis.chains.inquiry import WhyInquiry
from orrery.run.diagnosis.chains.link import ChainLink, caused, diagnosed, reported, title, unknown
from orrery.run.diagnosis.faults.control_plane import CONTROLLERS, LEADERS
from orrery.run.words.names import cut
from orrery.run.words.reasons.parts import quoted

_SERVING = (DEPLOYMENTS, STATEFULSETS, DAEMONSETS, REPLICASETS)
_FINISHED_USER = localized("that Pod has finished, but it counts until it is deleted")
# The finalizers that the controller manager removes.
_BUILT_IN = (
    "foregroundDeletion", "orphan", "kubernetes.io/pvc-protection", "kubernetes.io/pv-protection",
    "batch.kubernetes.io/job-tracking",
)


def unmanaged(inquiry: WhyInquiry, obj: Object) -> list[ChainLink]:
    """Returns why no controller looks after an object; nothing while the controller manager works."""
    idle = inquiry.why_idle(CONTROLLERS)
    text = localized("no controller is looking after {name}, so its status may be out of date", name=title(obj))
    return [ChainLink(text), *idle] if idle else []


def of_deletion(inquiry: WhyInquiry, obj: Object) -> list[ChainLink]:
    """Returns why an object that is being deleted is still there."""
    if (awaited := inquiry.report(obj, garbage.DependentsAwaited)) is not None:
        return [reported(awaited, inquiry.referred(awaited.reason.first))]
    if (content := inquiry.report(obj, garbage.ContentAwaited)) is not None:
        return [reported(content, inquiry.referred(content.reason.first))]
    if (used := inquiry.report(obj, storage.ClaimInUse)) is not None:
        users = inquiry.found(PODS, namespace_of(obj), used.reason.pod)
        if any(pod_is_terminal(pod) and not is_deleting(pod) for pod in users):
            return [reported(used), ChainLink(_FINISHED_USER, "blocked")]
        return [reported(used, users)]
    if (other := inquiry.report(obj, garbage.ContentUnknown, storage.VolumeInUse)) is not None:
        return [reported(other)]
    finalizers = [*dig(obj, "metadata", "finalizers", default=())]
    if obj["kind"] == "Namespace":
        finalizers += [each for each in dig(obj, "spec", "finalizers", default=()) if each != "kubernetes"]
    if foreign := [each for each in finalizers if each not in _BUILT_IN]:
        text = localized(
            "{name} stays Terminating until its finalizer {finalizer} is removed, by the controller that added it or "
            "by hand",
            name=title(obj), finalizer=cut(foreign[0], 70),
        )
        return [ChainLink(text, "blocked")]
    text = localized("{name} is being deleted, and waits for the controller manager to clean up", name=title(obj))
    return [ChainLink(text), *inquiry.why_idle(CONTROLLERS)]


def of_other(inquiry: WhyInquiry, obj: Object) -> list[ChainLink]:
    text = localized(
        "no component has reported that it waits for anything on {name}, and Orrery knows nothing more about its state",
        name=title(obj),
    )
    return [reported(each) for each in inquiry.reports(obj)] or [ChainLink(text, "unknown")]


# -- Services


def of_service(inquiry: WhyInquiry, service: Object) -> list[ChainLink]:
    if causes := inquiry.silences.of_api(inquiry.at_ns):
        copy = localized(
            "CoreDNS and kube-proxy keep using their last copy of {name}, which they cannot update",
            name=title(service),
        )
        reboot = localized("after a worker reboots, its Pods cannot return without the API")
        return [caused(copy, causes), ChainLink(reboot, "blocked")]
    if idle := unmanaged(inquiry, service):
        return idle
    report = inquiry.report(service, EndpointsCounted, EndpointsUnmanaged)
    if report is None:
        return [unknown(service)]
    if not isinstance(report.reason, EndpointsCounted):
        return [reported(report)]
    selector, beside = (
        dig(service, "spec", "selector", default={}),
        inquiry.evidence.all_of(PODS, namespace_of(service)),
    )
    own = [pod for pod in beside if selector.items() <= labels_of(pod).items() and pod_is_active(pod)]
    if not own:
        return _without_pods(inquiry, service, reported(report))
    ready = [*filter(pod_is_ready, own)]
    if ready and (wrong := diagnosed(_wrong_field(inquiry, service, ready))):
        return [replace(reported(report), outlook="settled", is_implied=True), *wrong]
    if ready and (pending := _without_address(inquiry, service)):
        return pending
    link = reported(report, inquiry.suspects(own))
    is_headless = dig(service, "spec", "clusterIP") == "None"
    return [replace(link, text=_in_dns(service, len(ready), len(own))) if is_headless else link]


def _in_dns(service: Object, ready: int, count: int) -> str:
    if dig(service, "spec", "publishNotReadyAddresses"):
        return localized(
            "with publishNotReadyAddresses, DNS lists the Pods of {name} whether they are ready or not",
            name=title(service),
        )
    return localized(
        "without publishNotReadyAddresses, DNS lists only the ready Pods of {name}: {ready} of {count}",
        name=title(service), ready=ready, count=count,
    )


def _wrong_field(inquiry: WhyInquiry, service: Object, ready: list[Object]) -> Blockage | None:
    """Blames the selector for a Pod with other ports only if it matches several workloads."""
    found = services.target_port(inquiry.evidence, service, ready)
    if found is None and len(inquiry.workloads_of(ready)) > 1:
        return services.deaf_pod(inquiry.evidence, service, ready)
    return found


def _without_pods(inquiry: WhyInquiry, service: Object, first: ChainLink) -> list[ChainLink]:
    """Blames the selector only if it matches the template of no workload either."""
    selector = dig(service, "spec", "selector", default={}).items()
    meant = [
        each for kind in _SERVING for each in inquiry.evidence.all_of(kind, namespace_of(service))
        if selector <= dig(each, "spec", "template", "metadata", "labels", default={}).items()
        and not controller_of(each)
    ]
    if not meant:
        needed = localized(
            "a Pod has to be in the namespace {namespace} and have all of these labels: {labels}",
            namespace=cut(namespace_of(service)), labels=cut(",".join(f"{key}={value}" for key, value in selector), 80),
        )
        return [first, *(diagnosed(services.selector(inquiry.evidence, service)) or [ChainLink(needed, "blocked")])]
    text = localized(
        "{name} has no endpoints, because {workload}, which it selects, has no Pods",
        name=title(service), workload=title(meant[0]),
    )
    if dig(meant[0], "spec", "replicas") != 0:
        return [ChainLink(text, leads_to=meant)]
    scaled = localized("it is scaled to 0")
    return [ChainLink(text), ChainLink(scaled, "blocked", is_implied=True)]


def _without_address(inquiry: WhyInquiry, service: Object) -> list[ChainLink]:
    if dig(service, "spec", "type") != "LoadBalancer" or dig(service, "status", "loadBalancer", "ingress"):
        return []
    if inquiry.evidence.cluster.config.cloud is not None:
        text = localized("{name} waits for the cloud to give it a load balancer", name=title(service))
        return [ChainLink(text)]
    text = localized(
        "the external IP of {name} stays pending, because this cluster has no cloud provider to create a load balancer",
        name=title(service),
    )
    return [ChainLink(text, "blocked")]


# -- claims and volumes


def holds_pods_back(inquiry: WhyInquiry, claim: Object) -> bool:
    """Whether a claim waits for something else than the scheduling of its Pod."""
    is_unbound = inquiry.report(claim, storage.NoVolume, storage.ProvisionerAwaited, storage.VolumeLost) is not None
    return is_deleting(claim) or is_unbound


def of_claim(inquiry: WhyInquiry, claim: Object) -> list[ChainLink]:
    report = inquiry.report(claim, Reason)
    if report is None and dig(claim, "status", "phase") == "Bound":
        text = localized(
            "{name} is bound to the volume {volume}, and keeps it until the claim itself is deleted",
            name=title(claim), volume=cut(volume_name_of(claim)),
        )
        return [ChainLink(text, "settled")]
    if report is None:
        return unmanaged(inquiry, claim) or [unknown(claim)]
    wrong = diagnosed(claims.of_claim(inquiry.evidence, claim))
    match report.reason:
        case storage.NoVolume():
            return wrong or [reported(report)]
        case storage.ConsumerAwaited() if placed := [*filter(node_name_of, users_of(inquiry, claim))]:
            text = localized(
                "only the scheduler starts that binding, and {pod} has bypassed it with spec.nodeName",
                pod=title(placed[0]),
            )
            return [reported(report), ChainLink(text, "blocked")]
        case storage.ConsumerAwaited():
            return [reported(report, users_of(inquiry, claim)), *wrong]
        case storage.ProvisionerAwaited():
            failures = inquiry.evidence.events(claim, "ProvisioningFailed")
            if failures:
                text = localized(
                    "the provisioner cannot create a volume for {name}: {message}",
                    name=title(claim), message=quoted(max(failures, key=lambda each: each[0])[1].get("message", "")),
                )
                return [ChainLink(text, "blocked")]
    return [reported(report)]


def users_of(inquiry: WhyInquiry, claim: Object) -> list[Object]:
    beside = inquiry.evidence.all_of(PODS, namespace_of(claim))
    return [pod for pod in beside if any(name == name_of(claim) for name, _ in claims_of(pod))]


def of_volume(inquiry: WhyInquiry, volume: Object) -> list[ChainLink]:
    if (mounted := inquiry.report(volume, storage.UnmountAwaited)) is not None:
        return [reported(mounted, [inquiry.node(mounted.reason.node)])]
    if (report := inquiry.report(volume, Reason)) is not None:
        return [reported(report)]
    phase, claim = dig(volume, "status", "phase"), dig(volume, "spec", "claimRef", default={})
    if phase == "Bound":
        text = localized("{name} is bound to the claim {claim}", name=title(volume), claim=cut(claim.get("name", "")))
        bound = inquiry.found(PERSISTENTVOLUMECLAIMS, claim.get("namespace", ""), claim.get("name", ""))
        return [ChainLink(text, "settled", [pod for each in bound for pod in users_of(inquiry, each)], is_implied=True)]
    if phase == "Available":
        text = localized("{name} is Available, because no claim has matched it yet", name=title(volume))
        return [ChainLink(text, "settled")]
    if message := dig(volume, "status", "message"):
        text = localized(
            "the controller could not reclaim {name}: {message}", name=title(volume), message=quoted(message),
        )
        return [ChainLink(text, "blocked")]
    return unmanaged(inquiry, volume) or [unknown(volume)]


# -- Leases


def of_lease(inquiry: WhyInquiry, lease: Object) -> list[ChainLink]:
    is_of_leader = namespace_of(lease) == "kube-system" and name_of(lease) in LEADERS
    if is_of_leader and (idle := inquiry.why_idle(name_of(lease))):
        return idle
    if (report := inquiry.report(lease, LeaseHeld, LeaseExpiring, LeaseUnreachable)) is not None:
        return [reported(report)]
    if not is_of_leader:
        return of_other(inquiry, lease)
    text = localized(
        "the instance on {holder} leads, because it holds the Lease and keeps renewing it",
        holder=inquiry.silences.leader(name_of(lease), inquiry.at_ns).source.partition("/")[0],
    )
    return [ChainLink(text, "settled")]
