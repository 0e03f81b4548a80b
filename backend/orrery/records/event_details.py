"""Details of an event, with its causes and effects, and of a flow."""

from __future__ import annotations

from typing import Literal

from orrery.records.base import DisplayText, Model, ProtocolName
from orrery.records.flows import FlowRecord


class EventBrief(Model):
    event: int
    t_ns: int
    type: str
    source: str
    target: str = ""
    protocol: ProtocolName | None = None
    title: DisplayText


class Fact(Model):
    """One fact about a layer. The page has a text for the key."""
    key: str
    text: str = ""
    ns: int | None = None       # an instant (sent, held, dropped, arrived) or a duration (latency)
    event: int | None = None    # a trace event with more details


class Layer(Model):
    name: Literal["link", "connection", "way", "call", "content"]
    facts: tuple[Fact, ...]


class EventView(Model):
    """GET /api/event/<id>: one trace event, why it happened and what it caused."""
    event: int
    t_ns: int
    type: str                   # "MessageSent", "SchedulingDecision", …
    source: str
    flow: int
    title: DisplayText
    fields: dict[str, object]   # the fields of the event; the body of a message is "body"
    causes: tuple[EventBrief, ...]    # the nearest first, back to the start of the flow
    skipped: int = 0            # causes that were left out because of `?near=`
    effects: tuple[EventBrief, ...]   # what it directly caused
    answer: EventBrief | None = None  # the response to a request
    latency_ns: int | None = None
    layers: tuple[Layer, ...] = ()    # of a message, the lowest first


class FlowReply(Model):
    """GET /api/flow/<flow>: the messages and decisions of a flow in order, without heartbeats."""

    flow: FlowRecord
    steps: tuple[EventBrief, ...]
