"""The moments that the Overview plays as an animation."""

from typing import Literal

from orrery.records.base import DisplayText, Model, ProtocolName
from orrery.records.figures import Tone

MomentKind = Literal[
    "fault", "vote", "message", "stored", "asks", "filter", "fits", "score", "lot", "choice", "refused", "preemption",
    "bound", "sandbox", "image", "container",
]


class NodeResult(Model):
    """What a moment of a scheduling decision says about one node."""
    node: str
    text: DisplayText = ""      # why a filter refuses it; the Pods that are evicted from it
    points: int = 0


class MomentRecord(Model):
    """One thing that has happened at `time_ns`. A page that plays it takes `ms` from `from_ns` to `to_ns`. These spans
    do not overlap, so that the instant on the screen decides what is drawn."""
    type: Literal["moment"] = "moment"
    id: str
    kind: MomentKind
    flow: int
    event: int
    time_ns: int
    from_ns: int
    to_ns: int
    ms: int
    sentence: DisplayText = ""  # only in recordings of earlier releases
    source: str = ""            # of a message: roles, as in a hop
    target: str = ""
    protocol: ProtocolName = "api"
    subject: str = ""           # the object that travels or is stored: "Pod web"
    label: DisplayText = ""     # what is stored of it, what it requests, a plugin, an address or an image
    tone: Tone = "plain"
    is_lost: bool = False       # of a message: it gets only half way
    pod: str = ""               # the uid of the Pod that is followed
    node: str = ""              # that Pod's node, once it is chosen
    nodes: tuple[NodeResult, ...] = ()
    cpu_milli: int = 0          # what the Pod requests
    memory_bytes: int = 0
    is_last: bool = False       # of that Pod
