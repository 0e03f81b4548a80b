"""Stories of actions and faults, the histories of things, and waits that are running."""

from typing import Literal

from orrery.records.base import DisplayText, Model, Words
from orrery.records.figures import Text, Tone
from orrery.records.subjects import Reconciliation


class StoryLine(Model):
    """Who did what. It took from `start_ns` to `end_ns`."""
    actor: Text
    text: Text
    tone: Tone
    start_ns: int
    end_ns: int
    setting: Text = ""          # what determined the wait: "tolerationSeconds=300"
    detail: str = ""            # the message of Kubernetes about it
    running: bool = False       # it is not over: `end_ns` is the instant that was asked about
    address: str = ""           # the thing that it is about: "pod:UID"
    flow: int = 0
    event: int = 0              # its trace event; GET /api/story/messages has the messages that led to it,
    after: int = 0              # from this event on


class Story(Model):
    """GET /api/story/flow/<flow> and GET /api/story/why: at most ten lines, oldest first."""
    title: DisplayText
    answer: Words | None = None     # of Why?: the reason for the present state, in one or two sentences
    tone: Tone = "plain"            # of the answer: ok, wait, bad, or unknown
    lines: tuple[StoryLine, ...]


StepTone = Literal["plain", "ok", "wait", "bad"]
# running: more steps follow. blocked: it waits for something that time alone does not bring. done: it has a result.
StoryState = Literal["running", "blocked", "done"]
StepActor = Literal["kubectl", "etcd", "kube-scheduler", "kube-controller-manager", "kubelet", "kube-proxy"]
# What matters most about the workload of a step.
StepTopic = Literal["", "replicas", "load", "budget"]


class StepView(Model):
    """One step of a story. It is shown from `from_ns` until the next one begins, and its animation ends at `to_ns`."""
    title: DisplayText
    sentence: DisplayText       # what happens, and why
    background: DisplayText     # the setting or the rule behind it
    tone: StepTone
    about: tuple[str, ...]      # the addresses of things: "pod:UID", "host:worker-1"
    time_ns: int                # when it became known; the messages that lead to it may begin a little earlier
    from_ns: int
    to_ns: int | None           # None: it is still going on
    actors: tuple[StepActor, ...] = ()  # the roles whose messages belong to it
    topic: StepTopic = ""
    decision: Reconciliation | None = None


class StoryRecord(Model):
    """What one action or fault has led to so far, in at most eight steps."""
    type: Literal["narrative"] = "narrative"
    id: str                     # "narrative/7"
    flows: tuple[int, ...]
    title: DisplayText
    state: StoryState
    steps: tuple[StepView, ...]
    explains: tuple[str, ...]   # the ids of the problems and outages that it is about


class FlowProgressRecord(Model):
    """Tells the page that a flow has new causal facts, so that answers about them may have changed."""
    type: Literal["progress"] = "progress"
    id: str                     # "progress/7"
    flow: int
    facts: int
    address: str                # of the thing that the latest fact is about


class StoryLineRecord(Model):
    """The latest line of a flow. Only recordings of earlier releases have these."""
    type: Literal["story"] = "story"
    id: str                     # "story/7"
    flow: int
    steps: int
    latest: StoryLine


WaitKind = Literal["not-ready", "eviction", "collection", "restart"]


class WaitRecord(Model):
    """A timer that runs for a node or a Pod. Unless something changes, `kind` happens at `due_ns`."""
    type: Literal["wait"] = "wait"
    id: str                     # "wait/pod:UID"
    address: str                # "pod:UID", "host:worker-1"
    kind: WaitKind
    from_ns: int
    due_ns: int
    setting: Text
