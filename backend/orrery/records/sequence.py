"""A flow as a sequence diagram."""

from typing import Literal

from orrery.records.base import DisplayText, Model, ProtocolName
from orrery.records.flows import FlowRecord, MessageOutcome

SequencePart = Literal[
    "datagram", "request", "stream", "response", "error", "item", "end", "cancel", "ping", "pong", "syn", "syn-ack",
    "fin", "reset", "act",
]


class SequenceStep(Model):
    """A message, or (part "act") an action or decision of one component."""

    event: int
    cause: int                  # the step that caused it; 0: none in this flow
    t_ns: int
    arrives_ns: int             # if it is not dropped or delayed; of an act: t_ns
    source: str                 # component id; of an act also a host
    target: str
    protocol: ProtocolName | None   # null: an act
    part: SequencePart
    call: int                   # joins the messages of one remote call; 0: none
    message: int                # 0: an act
    type: str                   # "MessageSent", "SchedulingDecision", …
    label: DisplayText


class OutlineEntry(Model):
    """One of a flow's main messages, or (without a protocol) something that one component does."""

    event: int
    shown_ns: int               # when a story shows it: at its time, or a few microseconds later
    source: str                 # a role as in a hop, or a component's id
    target: str
    protocol: ProtocolName | None
    label: DisplayText          # "create Pod", "no node fits"
    failed: bool
    is_answer: bool


class LectureStep(Model):
    number: int                 # 1 to 16, as in the lecture
    event: int


class PodCreation(Model):
    """The lecture's sixteen steps for one Pod, as far as they have happened."""

    pod: str                    # "default/solo"
    steps: tuple[LectureStep, ...]


class SequenceReply(Model):
    """GET /api/sequence/<flow>?after=<event>: the steps after an event, without heartbeats; all other fields are
    complete."""

    flow: FlowRecord
    whole: bool                 # the first event of the flow is still kept
    upto: int                   # the next `after`
    more: bool                  # there are more steps: ask again
    steps: tuple[SequenceStep, ...]
    opened: tuple[SequenceStep, ...]    # the older requests that opened the watches of steps 7 and 12
    outcomes: tuple[MessageOutcome, ...]       # of dropped and delayed messages, in order
    pods: tuple[PodCreation, ...]
    outline: tuple[OutlineEntry, ...] = ()
