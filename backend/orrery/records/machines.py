"""Hosts, the processes on them, and the links between them."""

from typing import Literal

from orrery.records.base import DisplayText, Model, Words

ProcessState = Literal["running", "hung", "crashed", "stopped"]
HostRole = Literal["client", "load-balancer", "control-plane", "etcd", "worker", "outside"]
Cut = Literal["no", "both", "a-to-b", "b-to-a"]


class HostRecord(Model):
    type: Literal["host"] = "host"
    id: str                     # "host/cp-1"
    name: str
    ip: str
    role: HostRole
    up: bool
    deleted: bool = False       # in its cloud: it cannot start again
    clock_skew_ns: int = 0
    disk_slow_ns: int = 0       # extra time of every sync
    disk_full: bool = False
    disk_lies: bool = False     # it confirms syncs without writing
    disk_tears: bool = False    # on a power failure, it writes only a part
    disk_damaged: bool = False  # it has a flipped bit
    order: int                  # order of appearance within the role


class ComponentRecord(Model):
    type: Literal["component"] = "component"
    id: str                     # "cp-1/etcd": host and process
    host: str
    name: str                   # "etcd", "kube-apiserver", "kubelet", "containerd", "load-balancer", "kubectl" …
    state: ProcessState
    restarts: int = 0
    leader: bool | None = None  # whether it holds the leader lease, or leads Raft; None: it has no leader
    since_ns: int               # when this state began
    reason: DisplayText = ""           # why it is not running
    blocked: DisplayText = ""          # why it cannot do its work, even while it runs
    requests: int = 0           # API servers: requests answered so far
    ignored: tuple[str, ...] = ()      # its settings whose effect is not simulated


class LinkRecord(Model):
    type: Literal["link"] = "link"
    id: str                     # "link/cp-1|cp-2", hosts in alphabetical order
    a: str
    b: str
    cut: Cut
    slow_ns: int = 0
    drop: float = 0.0


class SettingsRecord(Model):
    """Ports and timeouts of the cluster's components."""
    type: Literal["settings"] = "settings"
    id: Literal["settings"] = "settings"
    api_port: int
    etcd_port: int
    etcd_heartbeat_ns: int      # from the cluster's configuration; the members' current values are in `timing`
    etcd_election_ns: int
    node_grace_ns: int          # a Node without heartbeats for this long becomes NotReady
    lease_renew_ns: int         # how often a kubelet renews its Node's lease
    check_every_ns: int         # the load balancer's health checks of the API servers
    check_fall: int             # failures in a row that take one out
    check_rise: int             # successes that bring it back


OutageKind = Literal["api", "entry", "quorum", "scheduler", "controllers", "eviction"]


class OutageRecord(Model):
    """Something that the cluster currently does not do, and why."""
    type: Literal["outage"] = "outage"
    id: str                     # "outage/eviction"
    kind: OutageKind
    what: Words                 # "No Pod is evicted."
    why: Words
    is_of_drain: bool = False   # only a drain is held up; the Pods of a lost node are still evicted


class FaultRecord(Model):
    """A fault that is there now. GET /api/faults says what it is called and what undoes it."""
    type: Literal["fault"] = "fault"
    id: str                     # "fault/slow-disk/cp-1"
    fault: str                  # "slow-disk"
    subject: str                # "cp-1", "cp-1/etcd", "cp-1|cp-2"; "cp-1 → cp-2": cut in this direction only
    arguments: dict[str, str | bool | float | tuple[tuple[str, ...], ...]]  # as POST /api/fault takes them


class ChaosRecord(Model):
    """Random faults, drawn from a seed, until chaos is stopped."""
    type: Literal["chaos"] = "chaos"
    id: Literal["chaos"] = "chaos"
    seed: int
    wild: bool                  # it may break the quorum; otherwise a majority always works
    faults: int                 # so far
