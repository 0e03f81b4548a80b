"""Figures: what a picture consists of. They hold values and their order; the page chooses sizes and places.

A figure has one to three panels, each in one of six forms: `Graph`, `Lanes`, `Bars`, `Grid`, `Plot` and `Listing`.
"""

from typing import Annotated, Literal

from pydantic import BeforeValidator, Field

from orrery.records.base import DisplayText, Model
from orrery.records.texts import localize

# A name, or a `localized` text.
Text = Annotated[DisplayText, BeforeValidator(lambda text: localize(text) if isinstance(text, str) else text)]

# States have a colour and a sign: ok (tick), wait (dots, dashed), bad (cross), unknown (grey, dashed), leader (star).
# The others are the colours of the protocols; they also tell things of one kind apart.
Tone = Literal[
    "plain", "ok", "wait", "bad", "unknown", "leader", "blue", "teal", "green", "violet", "orange", "pink",
]
Symbol = Literal[
    "", "person", "key", "lock", "certificate", "file", "disk", "gear", "clock", "bell", "chip", "globe", "shield",
    "layers", "node", "etcd", "kube-apiserver", "kube-scheduler", "kube-controller-manager", "kubelet", "kube-proxy",
    "containerd", "kubectl", "load-balancer", "registry", "cloud-controller-manager",
]


class Line(Model):
    """A few words with a tone. `struck`: crossed out, because it is gone or was replaced."""
    text: Text
    tone: Tone = "plain"
    mono: bool = False
    struck: bool = False
    address: str = ""               # of a chip: what a click selects


class Box(Model):
    """One thing. A box with the same `id` in the next figure moves to its new place, and is marked if it differs."""
    type: Literal["box"] = "box"
    id: str
    title: Text
    kind: Text = ""                 # above the title: "Service"
    state: Text = ""                # below the title, with the sign of the tone: "Running"
    tone: Tone = "plain"
    symbol: Symbol = ""
    lines: tuple[Line, ...] = ()
    chips: tuple[Line, ...] = ()    # small cells in a row; they may be without text
    share: float | None = None      # a meter, from 0 to 1
    round: bool = False
    stack: int = 1                  # it stands for this many replicas
    faint: bool = False             # it is not the subject
    missing: bool = False           # only its outline: it should be here and is not
    removed: bool = False           # a missing one is crossed out: it was here, and has been deleted or evicted
    added: bool = False             # it has a badge: it was not here before the step
    address: str = ""               # what a click selects, as in `SceneFocus.marks`: "pod:UID"


class Border(Model):
    """A border around things: a node, a zone, a policy."""
    type: Literal["border"] = "border"
    id: str
    title: Text
    items: tuple[Box | Border, ...]
    state: Text = ""
    note: Text = ""                 # below the items
    tone: Tone = "plain"
    dashed: bool = False
    per_row: int = 1
    faint: bool = False
    address: str = ""


class Arrow(Model):
    """A message, or a relation, between two boxes or borders."""
    source: str
    target: str
    label: Text = ""
    number: int = 0                 # its place in the order; 0: none
    count: int = 1                  # it stands for this many
    tone: Tone = "plain"
    refused: bool = False           # it ends with a cross; the label is the reason
    dashed: bool = False
    thick: bool = False             # it carries much: a whole object, a list, a database
    head: bool = True
    faint: bool = False


class Graph(Model):
    """Things in columns, from left to right; on a phone from top to bottom. Arrows join neighbouring columns, or
    neighbours in one column; longer ones go around what is in between."""
    form: Literal["graph"] = "graph"
    columns: tuple[tuple[Box | Border, ...], ...]
    arrows: tuple[Arrow, ...] = ()


class Lanes(Model):
    """Messages between a few parties, one below the other. An arrow to its own source is a note on that lane."""
    form: Literal["lanes"] = "lanes"
    lanes: tuple[Box, ...]
    arrows: tuple[Arrow, ...]


class Stretch(Model):
    """A part of an axis."""
    start: float
    end: float
    label: Text = ""
    tone: Tone = "plain"
    hollow: bool = False            # only its outline: reserved, expected or gone


class Pin(Model):
    """A point of an axis."""
    at: float
    label: Text = ""
    tone: Tone = "plain"
    symbol: Symbol = ""


class Bar(Model):
    title: Text
    kind: Text = ""                 # above the title
    stretches: tuple[Stretch, ...] = ()
    pins: tuple[Pin, ...] = ()
    result: Line | None = None      # at the right
    faint: bool = False
    address: str = ""


class Bars(Model):
    """Rows on one axis: amounts, times or revisions. `rules` cross all rows; `ticks` stand below them."""
    form: Literal["bars"] = "bars"
    rows: tuple[Bar, ...]
    high: float
    low: float = 0.0
    rules: tuple[Pin, ...] = ()
    ticks: tuple[Pin, ...] = ()


class Cell(Model):
    text: Text = ""
    tone: Tone = "plain"            # states show their sign, also without a text
    share: float | None = None      # a bar, from 0 to 1
    mono: bool = False


class GridRow(Model):
    cells: tuple[Cell, ...]         # the first one names the row
    tone: Tone = "plain"            # of a frame around the row
    faint: bool = False


class Grid(Model):
    """A table of signs and bars."""
    form: Literal["grid"] = "grid"
    heads: tuple[Text, ...]
    rows: tuple[GridRow, ...]


class Curve(Model):
    name: Text
    points: tuple[tuple[float, ...], ...]   # pairs of time and value
    tone: Tone = "blue"
    steps: bool = False             # a value holds until the next point


class Plot(Model):
    """Values over time, from 0 to `high`. `levels` are horizontal lines, `moments` vertical ones."""
    form: Literal["plot"] = "plot"
    curves: tuple[Curve, ...]
    start: float
    end: float
    high: float
    levels: tuple[Pin, ...] = ()
    moments: tuple[Pin, ...] = ()
    periods: tuple[Stretch, ...] = ()
    ticks: tuple[Pin, ...] = ()     # below the time axis


class Listing(Model):
    """A command with its output, or a part of a file. `marked`: the words that matter."""
    form: Literal["listing"] = "listing"
    lines: tuple[Line, ...]
    command: str = ""
    marked: tuple[str, ...] = ()


Form = Graph | Lanes | Bars | Grid | Plot | Listing


class Panel(Model):
    body: Annotated[Form, Field(discriminator="form")]
    title: Text = ""


class Figure(Model):
    """GET /api/picture"""
    panels: tuple[Panel, ...]
    across: bool = False            # side by side; otherwise one below the other


class PictureSubject(Model):
    id: str
    title: Text


class PictureView(Model):
    """GET /api/pictures: a picture, and what it can show in this cluster now."""
    name: str
    topic: Text
    title: Text
    text: Text
    subjects: tuple[PictureSubject, ...]
