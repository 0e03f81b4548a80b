"""The actions that the page offers for an object, and the progress of one that was clicked."""

from typing import Annotated, Literal

from pydantic import Field

from orrery.records.base import DisplayText, Model, Words

# "command" runs the line, "report" also keeps its output on the screen, "terminal" types it into the terminal,
# "logs" opens the log viewer, and "machine" changes the machines, which kubectl cannot do.
ActionEffect = Literal["command", "report", "terminal", "logs", "machine"]
ActionPlace = Literal["stepper", "usual", "more"]
ActionNeed = Literal["server", "act", "faults"]
FormValues = Annotated[dict[str, str], Field(max_length=20)]


class FormField(Model):
    name: str
    label: Words
    value: str                  # the default
    choices: tuple[str, ...]    # if there are any, the value is one of them
    is_number: bool


class ActionOffer(Model):
    id: str
    label: Words
    face: str                   # what a stepper shows instead of the label
    icon: str
    place: ActionPlace
    section: DisplayText        # its heading in a long list; "" for general actions
    need: ActionNeed
    effect: ActionEffect
    danger: bool
    line: str                   # with the defaults of its form
    form: tuple[FormField, ...] | None  # an empty form only asks for confirmation
    note: DisplayText           # what to know before the click
    watch: DisplayText          # what to expect after it
    undo: str                   # the id of the action that undoes it


class RunningAction(Model):
    number: int                 # for POST /api/action/{number}/stop
    label: Words


class OfferGroup(Model):
    """GET /api/actions has one for each subject that exists, and one for the workload that owns it."""

    of: str                     # "object/pods/shop/cart-1", "host/worker-1", "zone/zone-a" or "cluster"
    kind: str
    name: str
    offers: tuple[ActionOffer, ...]
    has_gpu: bool
    running: tuple[RunningAction, ...] = ()


class ActionRequest(Model):
    """POST /api/action runs it; POST /api/action/preview only describes it."""

    action: str = Field(max_length=100)
    of: str = Field(max_length=700)
    values: FormValues = Field(default_factory=dict)
    language: Literal["en", "ko"] = "en"


class ActionPreview(Model):
    """What a form would do with its current values."""

    line: str
    remarks: tuple[Words, ...]  # about values that are easily misread


class RequestHop(Model):
    """One step on the path of a request."""

    service: str                # a Service, or the name that DNS was asked for
    is_dns: bool
    pod: str                    # the uid of the Pod that got it; "" if none did
    result: DisplayText
    is_ok: bool


class ActionProgress(Model):
    number: int                 # for GET /api/action/{number}
    line: str
    output: str
    status: int | None          # the exit code; None while it runs
    path: tuple[RequestHop, ...] = ()
