"""The scheduler's profiles, queues, decisions and bindings.

A decision is sent once and whole, so that every moment of the past can show it. To keep it small, rejections and
remedies that several nodes share are in lists of their own, and nodes refer to them by index.
"""

from typing import Any, Literal

from orrery.records.base import DisplayText, Model

Argument = str | int


class Point(Model):
    """An extension point of the cycle and the plugins that are called there, in order."""
    point: str                  # "Filter"
    plugins: tuple[str, ...]


class Hints(Model):
    plugin: str
    events: tuple[str, ...]     # "Node/Add", "AssignedPod/Delete": retry its Pods after these


class ProfileView(Model):
    name: str                   # "default-scheduler": what a Pod's schedulerName asks for
    points: tuple[Point, ...]
    weights: dict[str, int]     # of the plugins that score


class SchedulerRecord(Model):
    """One scheduler process. `profile`, `points`: of the first of its profiles."""
    type: Literal["scheduler"] = "scheduler"
    id: str                     # "scheduler/cp-1/kube-scheduler"
    component: str
    profile: str
    points: tuple[Point, ...]
    hints: tuple[Hints, ...]    # of all plugins of all profiles
    profiles: tuple[ProfileView, ...] = ()


class ScorerView(Model):
    plugin: str
    weight: int
    skipped: bool = False       # the Pod does not concern it


class Filter(Model):
    plugin: str
    skipped: bool = False       # the Pod does not concern it


class RefusalView(Model):
    plugin: str
    code: Literal["Unschedulable", "UnschedulableAndUnresolvable", "Error"]
    reasons: tuple[str, ...] = ()
    nodes: int = 0              # on how many nodes, including those that are not listed
    in_advance: bool = False    # by PreFilter: the filters did not run on these nodes


class RemedyView(Model):
    """One change that would satisfy a plugin."""
    plugin: str
    kind: str                   # "allow-skew"; orrery.scheduler.remedies has them all
    text: DisplayText           # "uncordon the node"
    arguments: dict[str, Argument] = {}


class NodeVerdictView(Model):
    """A node in a decision. Scores are in the order of the decision's scorers, those that skipped left out."""
    node: str
    refusal: int | None = None  # place in `refusals`; None: it passed every filter
    remedies: tuple[int, ...] = ()          # places in `remedies`: all of them together would let the Pod in
    raw: tuple[int, ...] = ()
    normalized: tuple[int, ...] = ()
    weighted: tuple[int, ...] = ()
    total: int | None = None


class ConstraintView(Model):
    field: Literal["nodeSelector", "required", "preferred", "toleration", "devices"]
    text: str                   # "zone=a", "zone in (a, b) & disk exists"


class Amount(Model):
    resource: str
    amount: str                 # "500m", "1Gi"


class WayInView(Model):
    """The smallest change that would make the Pod fit."""
    node: str                   # empty: any
    remedies: tuple[RemedyView, ...]
    nodes: int                  # how many nodes the same kinds of change would help on


class VictimView(Model):
    pod: str
    priority: int


class CandidateView(Model):
    """Another node where preemption would have worked, and the criterion by which it lost."""
    node: str
    victims: tuple[VictimView, ...]
    budget_violations: int
    why_not: str


class PreemptionView(Model):
    """The Pods that are evicted for another, and where."""
    node: str
    victims: tuple[VictimView, ...]
    reprieved: tuple[VictimView, ...]           # considered, but can stay
    budget_violations: int                  # victims whose disruption budget is violated
    candidates: tuple[CandidateView, ...]       # the other nodes


class DecisionView(Model):
    """What a scheduling cycle decided about a Pod, and why."""
    pod: str                    # "default/web-5d9-abcde"
    pod_uid: str
    profile: str                # "default-scheduler"
    priority: int
    requests: tuple[Amount, ...]
    constraints: tuple[ConstraintView, ...]
    selected: str | None
    failed: bool                # the cycle itself broke
    gated: bool                 # a plugin keeps the Pod out of the queue: there was no cycle
    tied: tuple[str, ...]       # nodes that shared the highest total, the first of them
    ties: int                   # how many did
    recorded: str               # its node in a stored run, if the scores chose another; restored if it is `selected`
    message: str                # "Successfully assigned …" or "0/4 nodes are available: …"
    all_nodes: int
    evaluated: int
    feasible: int
    filters: tuple[Filter, ...]
    scorers: tuple[ScorerView, ...]
    refusals: tuple[RefusalView, ...]
    remedies: tuple[RemedyView, ...]
    nodes: tuple[NodeVerdictView, ...]          # in the order of the cycle; at most 200 of them
    refused_by: tuple[str, ...]             # plugins whose events may make the Pod schedulable
    way_in: WayInView | None
    victims: tuple[str, ...]                # Pods that preemption evicts
    preemption: PreemptionView | None
    nominated: str | None                   # the node that it waits for from now on; "": none any more


class DecisionRecord(DecisionView):
    """A decision of a scheduler in the cluster."""
    type: Literal["decision"] = "decision"
    id: str                     # "decision/<event id>"
    event: int
    flow: int
    began_ns: int
    time_ns: int
    scheduler: str              # component
    attempt: int


class ObjectEdit(Model):
    """One object before and after; `new` is null where it is removed, `old` where it is created."""
    kind: str
    namespace: str
    name: str
    old: dict[str, Any] | None
    new: dict[str, Any] | None


class FixView(Model):
    """Remedies that were tried together and let the Pod in."""
    node: str                   # where it then goes
    changes: tuple[RemedyView, ...]
    commands: tuple[str, ...]   # kubectl commands; empty unless there is one for each change
    edits: tuple[ObjectEdit, ...]


class PluginTime(Model):
    point: str                  # "Filter"
    plugin: str
    ns: int                     # over all calls
    calls: int


class ExplainedPod(DecisionView):
    """A decision about objects that a user gave."""
    why: DisplayText
    causes: tuple[DisplayText, ...]         # why it gets no node, beyond the message
    fixes: tuple[FixView, ...]              # the least work first
    problems: tuple[str, ...]               # fields of the Pod that no scheduler can use: value, and what it must be
    gates: tuple[str, ...]
    weights: dict[str, int]                 # of all plugins of the profile that score
    timings: tuple[PluginTime, ...]


class ExplainReply(Model):
    """The answer of POST /api/explain."""
    decisions: tuple[ExplainedPod, ...]     # every Pod without a node, in the order of the queue
    pods: tuple[dict[str, Any], ...]        # the same in the format of `orrery explain -o json`, with more fields
    name_end: str                           # ".eu-central-1.compute.internal": what the names of all nodes end in
    warnings: tuple[str, ...]


class BindingRecord(Model):
    """The binding of a decision, up to now."""
    type: Literal["binding"] = "binding"
    id: str                     # "binding/<event id of the decision>"
    decision: str               # "decision/<event id>"
    pod: str
    node: str
    state: Literal["requested", "bound", "failed"]
    message: str                # why it failed
    requested_ns: int
    answered: int | None = None             # trace event
    answered_ns: int | None = None
    stored_ns: int | None = None            # when etcd held the Pod with its node
    revision: int | None = None


class PermitWait(Model):
    plugin: str
    until_ns: int               # the plugin's timeout


PhasePoint = Literal["Reserve", "Permit", "WaitOnPermit", "PreBind", "PostBind", "Unreserve"]
PreemptionState = Literal["begun", "done", "failed"]


class Phase(Model):
    """One step between a decision and its binding, or back."""
    point: PhasePoint
    plugin: str                 # of PreBind, and of failures
    code: str                   # "Success", "Wait", "Unschedulable", "Error"; empty: not over yet
    reasons: tuple[str, ...]
    began_ns: int
    ended_ns: int | None
    waits: tuple[PermitWait, ...] = ()


class PlacementRecord(Model):
    """The steps between a Pod's decision and its binding, if plugins of its profile have something to do there."""
    type: Literal["placement"] = "placement"
    id: str                     # "placement/<event id of the decision>"
    decision: str               # "decision/<event id>"
    pod: str
    node: str
    state: Literal["reserved", "waiting", "preparing", "binding", "bound", "given-back"]
    phases: tuple[Phase, ...]


class PreemptionRecord(Model):
    """Pods being evicted from a node for another Pod."""
    type: Literal["preemption"] = "preemption"
    id: str                     # "preemption/<event id of the decision>"
    decision: str
    pod: str
    node: str
    plugin: str
    victims: tuple[str, ...]
    state: PreemptionState
    reason: str                 # why it failed
    began_ns: int
    ended_ns: int | None


class WaitingPod(Model):
    pod: str
    uid: str
    priority: int
    attempts: int
    since_ns: int
    due_ns: int                 # back-off: when it ends; unschedulable: when it is tried again anyway
    refused_by: tuple[str, ...] = ()
    woken_by: str = ""          # the event that brought it back: "Node/Add"


class NominatedPod(Model):
    node: str
    pod: str


class PermitPod(Model):
    """A Pod that has its node and waits until plugins permit its binding."""
    pod: str
    uid: str
    node: str
    since_ns: int
    waits: tuple[PermitWait, ...]           # the plugins that have not yet


class QueueRecord(Model):
    type: Literal["queue"] = "queue"
    id: str                     # "queue/cp-1/kube-scheduler"
    component: str
    in_hand: WaitingPod | None = None       # its cycle is running
    active: tuple[WaitingPod, ...]          # the first of each, in order
    backoff: tuple[WaitingPod, ...]
    unschedulable: tuple[WaitingPod, ...]
    counts: tuple[int, ...]     # all of each
    nominated: tuple[NominatedPod, ...] = ()    # Pods that wait for room on a node
    permits: tuple[PermitPod, ...] = ()
