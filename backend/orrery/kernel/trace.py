"""The trace: every message, state change and decision is a typed event with its cause.

An event has a flow (everything that follows from one action; 0 is background) and a parent (the event that caused it),
so that everything about one Pod can be found. The digest of the trace identifies a run: two runs are the same if and
only if their digests are.

Programs read trace files, so the format is fixed: names of events and their fields never change, whatever the classes
are called. Sentences for people (`localized`) are in the trace but not in the digest, so they may be reworded.
"""
from __future__ import annotations

import dataclasses
import hashlib
from collections.abc import Callable, Collection
from enum import Enum
from functools import lru_cache
from typing import TYPE_CHECKING, Any, ClassVar, NamedTuple, dataclass_transform

import orjson

from orrery.kernel.kept_json import kept_json
from orrery.kernel.localized import LocalizedText

if TYPE_CHECKING:
    from orrery.kernel.kernel import Kernel


class Cause(NamedTuple):
    """Why something happens: its flow, and the trace event that caused it (0: none)."""

    flow: int
    parent: int


NO_CAUSE = Cause(0, 0)


@dataclass_transform(kw_only_default=True)
def event[E](name: str) -> Callable[[type[E]], type[E]]:
    """Make a class with annotated fields an event type: a slotted dataclass with keyword arguments. `name` is its name
    in traces and must never change."""

    def make(cls: type[E]) -> type[E]:
        made: Any = dataclasses.dataclass(slots=True, kw_only=True)(cls)
        made.TYPE = name
        made.HEAD = b'{"type":"' + name.encode() + b'",'
        return made  # type: ignore[no-any-return]

    return make


Plain = Callable[[object], object]
"""Converts a value that orjson cannot encode."""


def plain(value: object) -> object:
    """Convert what orjson cannot encode: bytes (to UTF-8 text), tuples and named tuples. Sets are not allowed."""
    if isinstance(value, bytes):
        return _text_of(value)
    if type(value) is Cause:
        return {"flow": value.flow, "parent": value.parent}
    if isinstance(value, tuple):
        as_dict = getattr(value, "_asdict", None)
        return as_dict() if as_dict is not None else list(value)
    to_trace = getattr(value, "to_trace", None)
    if to_trace is not None:
        return to_trace()
    raise TypeError(f"{type(value).__name__} cannot stand in a trace event")


class WithoutSentences:
    """Like `plain`, but sentences become null; `met` says whether there were any."""

    def __init__(self) -> None:
        self.met = False

    def __call__(self, value: object) -> object:
        if type(value) is bytes:  # most calls
            return _text_of(value)
        if isinstance(value, LocalizedText):
            self.met = True
            return None
        return plain(value)


@event("TraceEvent")
class TraceEvent:
    """The fields of every event; `Trace.emit` sets them."""

    TYPE: ClassVar[str]
    HEAD: ClassVar[bytes]

    id: int = 0
    time_ns: int = 0
    flow: int = 0
    parent: int = 0
    source: str = ""

    def line(self, plain: Plain = plain) -> bytes:
        """Its line in the trace, which ends with a line feed."""
        return self.HEAD + json_of(self, plain, orjson.OPT_APPEND_NEWLINE)[1:]


@event("FlowStarted")
class FlowStarted(TraceEvent):
    """A flow begins. Its id is the flow's number."""

    kind: str
    title: str
    subject: str


@event("LogLine")
class LogLine(TraceEvent):
    """A line that a process wrote to its log."""

    level: str
    text: str


_LARGEST = 10**308  # JSON readers take a larger integer for infinity
_OPTIONS = orjson.OPT_NON_STR_KEYS | orjson.OPT_PASSTHROUGH_SUBCLASS


def json_of(value: object, plain: Plain = plain, option: int = 0) -> bytes:
    """Encode a value as it appears in a line. It may have any integer and any text, because people type anything."""
    try:
        return orjson.dumps(value, plain, _OPTIONS | option)
    except TypeError as error:
        if "64-bit" not in str(error) and "surrogates" not in str(error):
            raise
        return orjson.dumps(_encodable(value, plain), plain, _OPTIONS | option)


def _encodable(value: Any, plain: Plain) -> Any:
    """Return a copy without what orjson refuses: integers are JSON already, and lone surrogates are escaped."""
    kind = type(value)
    if kind is str:
        return value.encode(errors="backslashreplace").decode()
    if kind is int:
        return orjson.Fragment(b"%d" % max(-_LARGEST, min(value, _LARGEST)))
    if kind is dict:
        return {_encodable(key, plain) if type(key) is str else key: _encodable(value[key], plain) for key in value}
    if kind in (list, tuple):
        return [_encodable(item, plain) for item in value]
    if dataclasses.is_dataclass(kind):
        names = (field.name for field in dataclasses.fields(kind) if not field.name.startswith("_"))
        return {name: _encodable(getattr(value, name), plain) for name in names}
    if value is None or kind in (float, bool, orjson.Fragment) or isinstance(value, Enum):
        return value
    return _encodable(plain(value), plain)


# about ten consecutive events contain the same value: it is proposed, appended, applied and watched
@lru_cache(maxsize=512)
def _text_of(value: bytes) -> orjson.Fragment:
    return orjson.Fragment(kept_json(value.decode("utf-8", "backslashreplace")))


_MAX_NAMES = 10_000


def add_names(known: dict[str, bytes], *names: str) -> None:
    """Encode names as JSON, each once, because the same few occur in most lines. (A plain dictionary is read faster
    than one that adds what is missing.)"""
    if len(known) >= _MAX_NAMES:
        known.clear()
    for name in names:
        known[name] = kept_json(name)


class RepeatedBodies:
    """Bodies as JSON, each encoded once. Raft repeats its heartbeat, and a watch event goes to many watchers."""

    def __init__(self) -> None:
        self._known: dict[int, tuple[object, bytes]] = {}  # by the body's identity

    def json_of(self, body: object, plain: Plain) -> bytes:
        known = self._known.get(id(body))
        if known is not None and known[0] is body:
            return known[1]
        encoded = json_of(body, plain)
        if isinstance(plain, WithoutSentences) and not plain.met:  # it looks the same with sentences
            if len(self._known) >= 64:
                self._known.clear()
            self._known[id(body)] = body, encoded
        return encoded


def encode(event: TraceEvent) -> bytes:
    """One line of the trace, without its line feed."""
    return event.line()[:-1]


Sink = Callable[[TraceEvent], object]

_BATCH = 64


class Trace:
    """Numbers events, passes each to its sinks, and adds it to the digest. It keeps no events.

    `sink_failed(sink, error)` handles a sink's error; without it, the error is raised where the event was emitted.

    With `enabled` False no events are made, except those of the types in `kept`. With `hashing` False there is no
    digest.
    """

    def __init__(self, kernel: Kernel) -> None:
        self._kernel = kernel
        self._line_sinks: list[Callable[[bytes], object]] = []
        self._hash = hashlib.sha256()
        self._pending: list[TraceEvent] = []  # not encoded yet
        self._sinks: list[Sink] = []
        self.sink_failed: Callable[[Sink, Exception], object] | None = None
        self.count = 0
        self.enabled = True
        self.kept: Collection[type[TraceEvent]] = ()
        self.hashing = True

    def subscribe(self, sink: Sink) -> Callable[[], None]:
        """Call `sink` with every event from now on, in order; returns a function that ends it."""
        self._sinks.append(sink)
        return lambda: self._sinks.remove(sink)

    def subscribe_lines(self, sink: Callable[[bytes], object]) -> None:
        """Call `sink` with the encoded lines (each ends with a line feed), in batches, as a trace file has them."""
        self._line_sinks.append(sink)

    def emit(self, event: TraceEvent) -> int:
        """Set the event's number, time and cause, and pass it to the sinks; returns its number (from 1)."""
        if not self.enabled and type(event) not in self.kept:
            return 0
        kernel = self._kernel
        event.time_ns = kernel.now_ns
        event.flow, event.parent = kernel.cause
        return self.hand_on(event)

    def hand_on(self, event: TraceEvent) -> int:
        """Number an event that has its time and cause, and pass it to the sinks. Only call this if the trace is
        enabled; `emit` is for everything else."""
        self.count = number = event.id = self.count + 1
        if self.hashing:
            self._pending.append(event)
        for sink in self._sinks:
            try:
                sink(event)
            except Exception as error:
                if self.sink_failed is None:
                    raise
                self.sink_failed(sink, error)
        if not number % _BATCH:
            self._fold()
        return number

    def start_flow(self, *, kind: str, title: str, subject: str, source: str = "") -> int:
        """Begin a flow: everything that the current task does from here on belongs to it. Returns the flow's number.

        The flow keeps its parent, so that the page can show where it came from.
        """
        kernel = self._kernel
        if not self.enabled:
            return 0
        number = self.count + 1
        kernel.cause = Cause(number, kernel.cause.parent)
        self.emit(FlowStarted(source=source, kind=kind, title=title, subject=subject))
        kernel.cause = Cause(number, number)
        return number

    def digest(self) -> str:
        """The SHA-256 of the trace so far, in hex: of its lines, with null for each sentence."""
        assert self.hashing, "this trace keeps no digest"
        self._fold()
        return self._hash.copy().hexdigest()

    def _fold(self) -> None:
        if not self._pending:
            return
        wordless = WithoutSentences()
        block = b"".join([event.line(wordless) for event in self._pending])
        self._hash.update(block)
        if self._line_sinks and wordless.met:
            block = b"".join([event.line() for event in self._pending])
        self._pending.clear()
        for sink in self._line_sinks:
            sink(block)
