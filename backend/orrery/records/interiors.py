"""The content of an open component, host or Pod.

One record an item, so that a change sends little: a request in an API server, a kind in its watch cache, a sandbox.
`of` is the component, or "pod/<uid>". To add a kind of item, write a class and add it to `InteriorPart`.
"""

from typing import Annotated, Literal

from pydantic import Field

from orrery.records.addons import AlertsPart, DashboardPart, NamesPart, NotificationsPart, TargetsPart
from orrery.records.base import DisplayText, Model
from orrery.records.cloud import CloudBalancerPart, CloudMachinePart, CloudRoutePart
from orrery.records.rights import Judgement

# -- API server


class StageVerdict(Model):
    stage: str                  # "TLS", "authentication", "authorization", "mutating admission", …
    verdict: Literal["allow", "deny", "changed", "pass"]
    reason: DisplayText


class RequestPart(Model):
    """A request in an API server: the verdict of each stage, then the answer. Heartbeats are only counted."""

    kind: Literal["request"] = "request"
    event: int                  # the trace event of its verdicts, or before that of its arrival
    verb: str
    resource: str               # "deployments", "pods/status"; or a path
    namespace: str
    name: str
    user: str
    by_cluster: bool = False    # sent by one of the cluster's own components
    started_ns: int
    decided_ns: int | None = None   # after the last stage before the store
    stages: tuple[StageVerdict, ...] = ()
    refusal: Judgement | None = None    # what RBAC checked, if the user may not do this
    code: int | None = None     # None: not answered yet
    reason: str = ""
    ended_ns: int | None = None
    audit_level: str = ""       # at which the audit log has the answer; "None": it does not
    handshake: int = 0          # the trace event of its TLS handshake


class HandshakeStep(Model):
    sender: str                 # "client" or "server"
    name: str                   # "ClientHello", "Certificate", …
    fields: tuple[str, ...]


class HandshakePart(Model):
    """One of a component's last TLS handshakes."""

    kind: Literal["handshake"] = "handshake"
    t_ns: int
    client: str                 # the name in its certificate; "" if it has none
    version: str
    refused: str                # why it failed, or, without an alert, why the client gets 401; or ""
    messages: tuple[HandshakeStep, ...]
    server: str = ""            # the host that the component has called; "" if it is the server itself
    event: int = 0


class AnswerCount(Model):
    verb: str
    code: int
    count: int


class AnswersPart(Model):
    """How many requests an API server has answered. Heartbeats and health checks are counted only in its component
    record."""

    kind: Literal["answers"] = "answers"
    counts: tuple[AnswerCount, ...]


class WatchCachePart(Model):
    """A kind in an API server's watch cache, and its watchers."""

    kind: Literal["watch-cache"] = "watch-cache"
    resource: str
    objects: int
    watchers: tuple[str, ...]   # users, the first 16
    watching: int               # the number of watches


class PriorityLevelPart(Model):
    """A priority level in which requests wait, or whose limit has rejected some."""

    kind: Literal["priority-level"] = "priority-level"
    name: str
    seats: int                  # taken
    limit: int
    waiting: int
    rejected: int               # since the server started


# -- etcd


class AlarmView(Model):
    alarm: str                  # "NOSPACE" or "CORRUPT"
    member: str                 # the member with the problem, "cp-1/etcd"


class StorePart(Model):
    kind: Literal["store"] = "store"
    revision: int
    compacted: int
    keys: int
    alarms: tuple[AlarmView, ...] = ()


class KeysPart(Model):
    """The keys of one kind in an etcd member's store."""

    kind: Literal["keys"] = "keys"
    prefix: str                 # "/registry/pods"
    counts: dict[str, int]      # by namespace; "" for cluster-scoped objects


class WriteView(Model):
    revision: int
    key: str
    change: Literal["create", "update", "delete"]
    t_ns: int
    event: int


class WritesPart(Model):
    """The last writes that a member applied, newest first, without heartbeats."""

    kind: Literal["writes"] = "writes"
    writes: tuple[WriteView, ...]


class LeaseView(Model):
    lease: str
    ttl_s: int
    granted_ns: int


class EtcdWatchView(Model):
    peer: str
    key: str
    open_ns: int


class EtcdClientsPart(Model):
    kind: Literal["etcd-clients"] = "etcd-clients"
    leases: tuple[LeaseView, ...]
    watches: tuple[EtcdWatchView, ...]


# -- controller manager


class ReconciledView(Model):
    event: int
    flow: int
    t_ns: int
    key: str
    observed: DisplayText
    difference: DisplayText
    actions: tuple[DisplayText, ...]   # the first 6
    acted: int                  # the number of actions


class ControllerPart(Model):
    """One control loop: its queue, the keys that its workers process, and its last reconciliations."""

    kind: Literal["controller"] = "controller"
    name: str
    waiting: int
    working: tuple[str, ...]
    synced: int                 # successful reconciliations
    failed: int                 # failed ones
    last_key: str               # the last key that it processed
    last_ns: int
    acts: tuple[ReconciledView, ...]    # the last five, newest first
    acted: int = 0              # how often it has found a difference
    failure: str = ""           # the key and error of a failed reconciliation that has not succeeded since


class LoopView(Model):
    name: str
    watches: tuple[str, ...]    # kinds
    compares: DisplayText


class LoopsPart(Model):
    """All control loops of a process, also those that have had nothing to do."""

    kind: Literal["loops"] = "loops"
    loops: tuple[LoopView, ...]


class ZoneView(Model):
    name: str                   # "" for nodes without a zone
    ready: int
    not_ready: int
    state: str                  # Normal, PartialDisruption, FullDisruption
    eviction_period_ns: int     # between two nodes; 0: no evictions


class ZonesPart(Model):
    """The zones as the node lifecycle controller judges them."""

    kind: Literal["zones"] = "zones"
    controller: str
    zones: tuple[ZoneView, ...]


# -- a worker's processes


class ProbeView(Model):
    container: str
    probe: str                  # liveness, readiness, startup
    success: bool
    output: str
    t_ns: int


class PodWorkerPart(Model):
    """A Pod in its kubelet."""

    kind: Literal["pod-worker"] = "pod-worker"
    pod: str
    uid: str
    state: str                  # SyncPod, TerminatingPod, TerminatedPod, Finished
    since_ns: int
    probes: tuple[ProbeView, ...] = ()


class KubeletAnswerPart(Model):
    """What a kubelet was asked for at one path: metrics, or a container's log."""

    kind: Literal["kubelet-answer"] = "kubelet-answer"
    path: str                   # "/metrics/resource", "/containerLogs/default/web/nginx"
    count: int                  # of requests
    lines: int                  # of the last answer
    t_ns: int


class ClientCertificatePart(Model):
    """The certificate that a kubelet shows to the API."""

    kind: Literal["client-certificate"] = "client-certificate"
    server: str
    user: str
    groups: tuple[str, ...]
    expires_ns: int
    renewed_ns: int | None      # None: it is the one that the kubelet found on its disk


class DeviceView(Model):
    resource: str
    name: str
    healthy: bool
    uid: str                    # of the Pod that has it; "": it is free
    dra: bool = False           # offered by a DRA driver, whose name is `resource`
    unknown: bool = False       # its driver does not report its health


class DevicesPart(Model):
    """The devices that plugins and DRA drivers offer to a kubelet."""

    kind: Literal["devices"] = "devices"
    devices: tuple[DeviceView, ...]     # the first 16
    count: int


class SetupView(Model):
    """The rights and the volumes with which the runtime has started a container."""

    uid: int
    gid: int
    groups: tuple[int, ...]
    added: tuple[str, ...]      # capabilities, compared with the usual ones
    dropped: tuple[str, ...]
    privileged: bool
    seccomp: bool
    read_only: bool             # its root file system
    mounts: dict[str, bool]     # by path: whether it is writable
    cpus: str = ""              # exclusive ones, as a list such as 1-2,9
    cpus_of_pod: bool = False   # it shares them with other containers of its Pod
    note: DisplayText = ""      # what of its image is not simulated


class RuntimeContainer(Model):
    name: str
    id: str                     # the first 12 digits
    attempt: int
    image: str
    state: str                  # created, running, exited
    since_ns: int
    exit_code: int = 0
    reason: str = ""
    setup: SetupView | None = None      # None: it has not started
    ignored: tuple[str, ...] = ()       # the settings of its program whose effect is not simulated


class SandboxPart(Model):
    """A Pod's sandbox with its containers, in the container runtime."""

    kind: Literal["sandbox"] = "sandbox"
    pod: str
    uid: str
    sandbox: str                # the first 12 digits of its id
    state: str                  # ready, stopped
    ip: str
    since_ns: int
    network_ns: int | None = None   # the duration of the CNI plugin
    containers: tuple[RuntimeContainer, ...] = ()
    handler: str = ""           # of its RuntimeClass


class LayerView(Model):
    digest: str                 # the first 12 digits
    size_bytes: int
    fetched: bool               # false: it was already on the node


class ImagePart(Model):
    kind: Literal["image"] = "image"
    image: str
    size_bytes: int
    pulled_ns: int
    duration_ns: int
    layers: tuple[LayerView, ...]


class EndpointView(Model):
    endpoint: str               # "10.244.1.5:80"
    node: str
    probability: float          # of its rule, if no earlier rule matched


class ServiceRulesPart(Model):
    """The rules of a kube-proxy for one port of a Service."""

    kind: Literal["service-rules"] = "service-rules"
    service: str                # "default/web:http"
    chain: str
    destinations: tuple[str, ...]
    node_port: int
    endpoints: tuple[EndpointView, ...]     # the first 8
    count: int                  # the number of endpoints
    changed_ns: int
    affinity_s: int = 0         # how long a client keeps its endpoint; 0: no session affinity


class LookupCost(Model):
    """The steps in which a kernel finds the rules of the last Service."""
    mode: str                   # of kube-proxy
    steps: tuple[int, ...]      # for each number in ProxyPart.services


class ProxyPart(Model):
    kind: Literal["proxy"] = "proxy"
    mode: str = "iptables"
    services: tuple[int, ...] = ()      # the present number, and larger ones
    costs: tuple[LookupCost, ...] = ()
    chains: int
    rules: int
    synced_ns: int


class BackendPart(Model):
    """An API server behind the load balancer."""

    kind: Literal["backend"] = "backend"
    backend: str
    up: bool
    reason: DisplayText
    since_ns: int


# -- Pods


class VolumeView(Model):
    name: str
    source: str                 # "configMap web", "emptyDir", "projected"
    mounts: tuple[str, ...]     # "web:/etc/nginx"
    state: Literal["", "staged", "published"] = ""  # how far a CSI driver has mounted it on the node


class ProbeSpec(Model):
    container: str
    probe: str
    how: str                    # "GET :80/healthz", "tcp :6379", "exec cat /tmp/ok"
    period_s: int
    failures: int               # in a row, until it counts as failed


class PodDetailPart(Model):
    """Details of a Pod that are not in its record."""

    kind: Literal["pod-detail"] = "pod-detail"
    qos: str
    restart_policy: str
    grace_s: int
    service_account: str
    requests: dict[str, str]    # by container: "cpu 100m, memory 64Mi"
    limits: dict[str, str] = {}
    uses: dict[str, str] = {}   # the same for what it uses now
    conditions: dict[str, str]  # "Ready": "False"
    reasons: dict[str, str]     # the reason and message of a condition
    volumes: tuple[VolumeView, ...]
    probes: tuple[ProbeSpec, ...]


class PolicyDecisionView(Model):
    other: str                  # a Pod or an address
    direction: str              # Ingress, Egress
    destination: str
    allowed: bool
    reason: DisplayText
    t_ns: int
    policies: tuple[str, ...] = ()      # the one that allowed it, or those that isolate a Pod and do not allow it


class PolicyDecisionsPart(Model):
    """What NetworkPolicies last decided about a Pod's connections: drops first, then the newest."""

    kind: Literal["policy-decisions"] = "policy-decisions"
    decisions: tuple[PolicyDecisionView, ...]


InteriorPart = Annotated[
    RequestPart | AnswersPart | WatchCachePart | PriorityLevelPart | StorePart | KeysPart | WritesPart
    | EtcdClientsPart | ControllerPart | PodWorkerPart | SandboxPart | ImagePart | ServiceRulesPart | ProxyPart
    | BackendPart | PodDetailPart | HandshakePart | KubeletAnswerPart | ClientCertificatePart | DevicesPart
    | PolicyDecisionsPart | LoopsPart | ZonesPart | NamesPart | DashboardPart | TargetsPart | AlertsPart
    | NotificationsPart | CloudMachinePart | CloudBalancerPart | CloudRoutePart,
    Field(discriminator="kind"),
]


class InteriorRecord(Model):
    type: Literal["interior"] = "interior"
    id: str                     # "inside/cp-1/kube-apiserver/watch/pods"
    of: str                     # "cp-1/kube-apiserver", "pod/<uid>"
    part: InteriorPart
