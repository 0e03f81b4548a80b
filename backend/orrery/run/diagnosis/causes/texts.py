"""The words for each cause. In English a cause is a clause that follows a colon; in Korean it is a noun phrase."""

from orrery.kernel import LocalizedText, localized
from orrery.records.machines import OutageKind
from orrery.run.diagnosis.causes.cause import CauseKind, Effect

Forms = tuple[LocalizedText, ...]  # while it lasts, and afterwards; only one if it is an event

# {subject}: one or several hosts, links or objects. {name}: the Service.
FACTS: dict[CauseKind, Forms] = {
    "host-off": (localized("{subject} is off"), localized("{subject} lost power")),
    "workers-off": (
        localized("every worker is off"),
        localized("every worker was off"),
    ),
    "shut-down": (
        localized("{subject} was shut down"),
    ),
    "host-removed": (localized("{subject} was removed from the cluster"),),
    "zone-off": (
        localized("the zone {subject} has lost power"),
        localized("the zone {subject} lost power"),
    ),
    "zone-cut-off": (
        localized("the zone {subject} is cut off"),
        localized("the zone {subject} was cut off"),
    ),
    "crash-container": (
        localized("a container in {name} crashed"),
    ),
    "crash-loop": (
        localized("a container in {name} keeps crashing"),
        localized("a container in {name} kept crashing"),
    ),
    "hang-container": (
        localized("a container in {name} is hung"),
        localized("a container in {name} hung"),
    ),
    "leak-memory": (
        localized("a container in {name} ran out of memory because of a leak"),
    ),
    "cut-off": (
        localized("{subject} is cut off"),
        localized("{subject} was cut off"),
    ),
    "split": (localized("the network is split"), localized("the network was split")),
    "link-cut": (
        localized("the link {subject} is cut"),
        localized("the link {subject} was cut"),
    ),
    "one-way": (
        localized("the link {detail} is cut one way"),
        localized("the link {detail} was cut one way"),
    ),
    "link-lossy": (
        localized("packets are being lost between {subject}"),
        localized("packets were lost between {subject}"),
    ),
    "link-slow": (
        localized("connections time out between {subject}"),
        localized("connections timed out between {subject}"),
    ),
    "stopped": (
        localized("{detail} is not running on {subject}"),
        localized("{detail} was not running on {subject}"),
    ),
    "hung": (
        localized("{detail} is hung on {subject}"),
        localized("{detail} hung on {subject}"),
    ),
    "no-quorum": (localized("etcd has no quorum"), localized("etcd had no quorum")),
    "disk-full": (localized("{subject} ran out of disk space"),),
    "flushed": (localized("the Service rules on {subject} were deleted"),),
    "policy": (
        localized("the NetworkPolicy {subject} blocks connections to {name}"),
        localized("the NetworkPolicy {subject} blocked connections to {name}"),
    ),
    "no-service": (
        localized("the Service {name} does not exist"),
        localized("the Service {name} did not exist"),
    ),
    "old-address": (
        localized("a client has a stale address in {detail}"),
        localized("a client had a stale address in {detail}"),
    ),
    "no-port": (
        localized("the Service {name} has no port {detail}"),
        localized("the Service {name} had no port {detail}"),
    ),
    "closed": (
        localized("no {name} Pod listens on port {detail}"),
        localized("no {name} Pod listened on port {detail}"),
    ),
    "closed-pod": (
        localized("not every Pod behind {name} listens on its targetPort"),
        localized("not every Pod behind {name} listened on its targetPort"),
    ),
    "port-name": (
        localized("the {name} Pods have no port whose name and protocol match targetPort"),
        localized("the {name} Pods had no port whose name and protocol matched targetPort"),
    ),
    "no-match": (
        localized("no Pod matches the selector of {name}"),
        localized("no Pod matched the selector of {name}"),
    ),
    "no-selector": (
        localized("{name} has no selector, so its endpoints are not updated"),
        localized("{name} had no selector, so its endpoints were not updated"),
    ),
    "no-replicas": (
        localized("{subject} is scaled to 0"),
        localized("{subject} was scaled to 0"),
    ),
    "local-policy": (
        localized("{name} has internalTrafficPolicy: Local but no Pod on a client's node"),
        localized("{name} had internalTrafficPolicy: Local but no Pod on a client's node"),
    ),
    "no-route": (
        localized("there is no route to the Pods on {subject}"),
        localized("there was no route to the Pods on {subject}"),
    ),
    "unschedulable": (
        localized("a new {name} Pod does not fit on any node"),
        localized("a new {name} Pod did not fit on any node"),
    ),
    "refused": (
        localized("the API server rejects new {name} Pods"),
        localized("the API server rejected new {name} Pods"),
    ),
    "pod-fails": (
        localized("a Pod behind {name} cannot run ({detail})"),
        localized("a Pod behind {name} could not run ({detail})"),
    ),
    "no-image": (
        localized("the image {detail} cannot be pulled"),
        localized("the image {detail} could not be pulled"),
    ),
    "no-member": (
        localized("a client asks for the Pod {subject}, which does not exist"),
        localized("a client asked for the Pod {subject}, which did not exist"),
    ),
    "no-owner": (localized("the workload behind {name} was deleted"),),
    "no-namespace": (localized("the namespace {subject} was deleted"),),
    "circle": (
        localized("requests go around in a loop through {detail}"),
        localized("requests went around in a loop through {detail}"),
    ),
    "errors": (
        localized("{name} returns errors"),
        localized("{name} returned errors"),
    ),
    "corefile": (localized("the CoreDNS Corefile was changed"),),
    "dns-policy": (
        localized("a client of {name} does not use the cluster DNS"),
        localized("a client of {name} did not use the cluster DNS"),
    ),
    "tainted": (localized("{subject} was tainted with {detail}"),),
    "deleted": (localized("a Pod behind {name} was deleted"),),
    "drained": (localized("{subject} was drained"),),
    "evicted": (localized("a Pod behind {name} was evicted"),),
    "preempted": (localized("a Pod behind {name} was preempted"),),
    "node-deleted": (localized("the Node {subject} was deleted"),),
    "rebooted": (localized("{subject} had to reboot"),),
    "early": (
        localized("a Pod behind {name} is marked ready before it is listening"),
        localized("a Pod behind {name} was marked ready before it was listening"),
    ),
    "starting": (
        localized("a Pod behind {name} is still starting"),
        localized("a Pod behind {name} was still starting"),
    ),
    "not-listening": (
        localized("a Pod behind {name} has not opened port {detail}"),
        localized("a Pod behind {name} had not opened port {detail}"),
    ),
    "not-ready": (
        localized("a Pod behind {name} is running but not ready"),
        localized("a Pod behind {name} was running but not ready"),
    ),
    "exited": (localized("a container in {name} exited"),),
    "node-not-ready": (
        localized("{subject} is NotReady"),
        localized("{subject} was NotReady"),
    ),
    "not-scheduled": (
        localized("a new {name} Pod is waiting for the scheduler"),
        localized("a new {name} Pod was waiting for the scheduler"),
    ),
    "not-created": (
        localized("{name} has no working Pod"),
        localized("{name} had no working Pod"),
    ),
    "rules-lag": (
        localized("kube-proxy has not updated its rules for {name} yet"),
        localized("kube-proxy had not updated its rules for {name} yet"),
    ),
    "no-name": (
        localized("CoreDNS cannot resolve the name {name}"),
        localized("CoreDNS could not resolve the name {name}"),
    ),
}
OF_SEVERAL: dict[CauseKind, Forms] = {
    "host-off": (localized("{subject} are off"), FACTS["host-off"][1]),
    "shut-down": (localized("{subject} were shut down"),),
    "host-removed": (localized("{subject} were removed from the cluster"),),
    "cut-off": (
        localized("{subject} are cut off"),
        localized("{subject} were cut off"),
    ),
    "link-cut": (
        localized("the links {subject} are cut"),
        localized("the links {subject} were cut"),
    ),
    "policy": (
        localized("the NetworkPolicies {subject} block connections to {name}"),
        localized("the NetworkPolicies {subject} blocked connections to {name}"),
    ),
    "drained": (localized("{subject} were drained"),),
    "stopped": FACTS["stopped"],
    "hung": FACTS["hung"],
    "flushed": FACTS["flushed"],
}
ONLY_DELETED = localized("the only {name} Pod was deleted")
EFFECTS: dict[Effect, Forms] = {
    "pinned": (
        localized("{fact}, and the {name} Pods cannot run anywhere else"),
        localized("{fact}, and the {name} Pods could not run anywhere else"),
    ),
    "only": (
        localized("{fact}, and the only {name} Pod runs there"),
        localized("{fact}, and the only {name} Pod ran there"),
    ),
    "named": (
        localized("{fact}, and clients connect directly to the {name} Pod there"),
        localized("{fact}, and clients connected directly to the {name} Pod there"),
    ),
    "all": (
        localized("{fact}, and all {name} Pods run there"),
        localized("{fact}, and all {name} Pods ran there"),
    ),
    "some": (
        localized("{fact}, and {name} runs there"),
        localized("{fact}, and {name} ran there"),
    ),
    "not-ready": (
        localized("{fact}, so a node running {name} is NotReady"),
        localized("{fact}, so a node running {name} became NotReady"),
    ),
    "unstarted": (
        localized("{fact}, so a Pod behind {name} cannot become ready"),
        localized("{fact}, so a Pod behind {name} could not become ready"),
    ),
    "unreplaced": (
        localized("{fact}, which holds up the new {name} Pod"),
        localized("{fact}, which held up the new {name} Pod"),
    ),
    "old-pod": (
        localized("{fact}, so stale rules still point to a lost {name} Pod"),
        localized("{fact}, so stale rules still pointed to a lost {name} Pod"),
    ),
    "stale": (
        localized("{fact}, so the rules for {name} are out of date"),
        localized("{fact}, so the rules for {name} were out of date"),
    ),
    "unknown": (
        localized("{fact}, so CoreDNS cannot resolve {name}"),
        localized("{fact}, so CoreDNS could not resolve {name}"),
    ),
    "unnoticed": (
        localized("{fact}, and nothing restarts it because no liveness probe detects this"),
        localized("{fact}, and no liveness probe detected this"),
    ),
    "beyond": (
        localized("{fact}, and {name} runs on the other side"),
        localized("{fact}, and {name} ran on the other side"),
    ),
    "way": (localized("{fact}, on the path to {name}"),),
    "client": (
        localized("{fact}, and a client of {name} runs there"),
        localized("{fact}, and a client of {name} ran there"),
    ),
}
STALLS: dict[OutageKind, LocalizedText] = {
    "api": localized("Nothing can recover until an API server responds."),
    "quorum": localized("Nothing can recover until etcd has a quorum."),
    "entry": localized("Nothing can recover until the load balancer is back."),
    "controllers": localized("No Pods will be replaced until a controller manager is working."),
    "scheduler": localized("New Pods will stay Pending until a scheduler is working."),
}
