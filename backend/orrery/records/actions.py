"""What people do over HTTP, and what they are answered. A refusal is an ErrorReply with a 4xx status."""

from typing import Any, Literal

from pydantic import ConfigDict, Field

from orrery.records.base import DisplayText, Model, Words

MOST_REPEATED = 100


class FaultRequest(Model):
    """POST /api/fault: a fault or a repair by its name, with its arguments beside it. GET /api/faults lists them."""

    model_config = ConfigDict(extra="allow")
    fault: str


class FaultArgument(Model):
    """An argument as POST /api/fault takes it."""

    name: str                   # "extra_ms"
    kind: Literal["name", "time", "share", "flag", "text", "groups"]
    required: bool
    least: float | None = None  # times are in milliseconds
    most: float | None = None
    steps: tuple[float, ...] = ()   # the places of its slider: it says how bad the fault is, and 0 repairs it


class FaultVariant(Model):
    """A further button of a fault, with arguments of its own."""

    action: Words
    arguments: dict[str, str]


class FaultDefinition(Model):
    """GET /api/faults: a fault or a repair. In its texts {subject} is what it hits."""

    name: str
    target: Literal["process", "host", "clock", "disk", "link", "network", "container", "zone"]
    arguments: tuple[FaultArgument, ...]    # those that name the target first
    undo: str | None            # the repair that undoes it; None: it is a repair
    action: Words               # on its button or at its slider
    title: Words                # in lists
    sentence: Words             # when it happens, and as long as it lasts
    watch: dict[str, Words]     # what to watch, by what it hits: "etcd", "worker", "one-way"; "": anything else
    icon: str
    needs: str                  # it is offered only on hosts that run this component
    always: bool                # a repair that is offered also where nothing is broken
    variants: tuple[FaultVariant, ...]


class TimingRequest(Model):
    """POST /api/raft/timing: heartbeat and election timeout of one etcd member, or of all."""

    heartbeat_ms: int = Field(ge=1, le=60_000)
    election_ms: int = Field(ge=1, le=600_000)
    component: str | None = None


class ChaosRequest(Model):
    """POST /api/chaos: faults that come by themselves, or their end."""

    on: bool
    seed: int = Field(default=1, ge=0, lt=2**53)
    wild: bool = False


class RepeatedStep(Model):
    """A fault or repair with its arguments, or, if `fault` is empty, the drain of a node."""

    after_ns: int = Field(ge=0, le=3_600_000_000_000)
    fault: str
    arguments: dict[str, Any]   # of a drain: {"node": "worker-1"}


class RepeatRequest(Model):
    """POST /api/repeat: faults and drains, each at its time from now."""

    steps: tuple[RepeatedStep, ...] = Field(min_length=1, max_length=MOST_REPEATED)


class ApplyRequest(Model):
    """POST /api/apply: YAML or JSON, several documents too, as `kubectl apply -f -` takes them."""

    text: str = Field(max_length=262_144)
    before: str = Field("", max_length=262_144)     # an object before it was edited: what was removed from it goes


class ScaleRequest(Model):
    """POST /api/scale"""

    namespace: str
    name: str
    replicas: int = Field(ge=0, le=10_000)


class DeleteRequest(Model):
    """POST /api/delete"""

    resource: str
    namespace: str = ""
    name: str


class Accepted(Model):
    """What a person's act became: the flow that follows from it."""

    flow: int


class Joined(Model):
    """POST /api/etcd/join: the machine that was started, and the flow that follows from it."""

    flow: int
    host: str


class ErrorDetail(Model):
    message: str                # in English, for any client
    told: DisplayText = ""             # the same for the page; "": the message stands as it is
    field: str = ""


class ErrorReply(Model):
    error: ErrorDetail


class ApplyResult(Model):
    object: str                 # "deployment.apps/web"
    verb: Literal["created", "configured", "unchanged", "deleted", "failed"]
    message: str = ""           # why it failed, as kubectl prints it
    why: Literal["", "no-quorum", "unreachable"] = ""   # what is behind that


class ApplyReply(Model):
    """What became of an act, and the flow that follows from it. No results: the cluster has not answered in time."""

    flow: int
    results: tuple[ApplyResult, ...]
    message: DisplayText = ""  # why there are no results yet
