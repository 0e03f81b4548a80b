"""The inbox takes everything that people and clients do to a run, and records it.

The seed, the configuration and the recorded inputs determine the run: `replay` gives the same trace, byte for byte. The
position of an input is the number of callbacks that ran before it, because many may run at the same virtual time.

Another release may run other callbacks. Then the inputs of a recorded run are taken at their virtual times, in order,
and `exact` says that the result may differ. It may also generate other names, so a payload is recorded with what its
names refer to, under the key `REFERS_TO`. Handlers and the trace never see that key.
"""
from __future__ import annotations

from collections.abc import Callable, Generator, Iterable, Iterator, Mapping
from dataclasses import dataclass
from typing import TYPE_CHECKING, Any

from orrery.kernel.events import InputTaken
from orrery.kernel.packed_list import PackedList
from orrery.kernel.trace import NO_CAUSE, Cause

if TYPE_CHECKING:
    from orrery.kernel.kernel import Kernel

REFERS_TO = "refers_to"


@dataclass(frozen=True, slots=True)
class Input:
    """An action from outside. `payload` is plain JSON."""

    number: int
    steps: int
    time_ns: int
    kind: str
    payload: Any

    @property
    def given(self) -> Any:
        """The payload as its handler gets it."""
        if not isinstance(self.payload, Mapping) or REFERS_TO not in self.payload:
            return self.payload
        return {key: value for key, value in self.payload.items() if key != REFERS_TO}


class Inbox:
    """Takes inputs at the present time, records them, and passes each to the handler of its kind."""

    def __init__(self, kernel: Kernel) -> None:
        self._kernel = kernel
        self._count = 0
        self._traced_count = 0
        self._handlers: dict[str, Callable[[Any], Any]] = {}
        self._untraced: set[str] = set()
        self.inputs = PackedList[Input]()  # a client's read takes about 20 bytes
        # False: an input of an earlier run was taken at its time, because its position does not exist here
        self.exact = True
        self.on_input: Callable[[Input], object] = lambda item: None  # called before the input has any effect
        self.refuse: Callable[[str, Any], object] = lambda kind, payload: None  # raises an error: nothing is taken
        # What to record under REFERS_TO, or None; and the payload for this run, given what an earlier one has recorded
        self.describe: Callable[[str, Mapping[str, Any]], Any] = lambda kind, payload: None
        self.adapt: Callable[[str, Mapping[str, Any], Any], Any] = lambda kind, payload, recorded: payload

    def handle(self, kind: str, handler: Callable[[Any], Any], *, is_traced: bool = True) -> None:
        """Set the handler for a kind of input: a plain function, called as `handler(payload)`. An input that changes
        nothing in the cluster need not be traced: it is recorded and replayed, but the digest stays the same."""
        self._handlers[kind] = handler
        if not is_traced:
            self._untraced.add(kind)

    def take(self, kind: str, payload: Any) -> Any:
        """Take an input now, between two callbacks; returns the result of its handler. Raises KeyError for an unknown
        kind. If the handler raises an error, the input stays recorded, because it is in the trace; a replay gets the
        same error."""
        handler = self._handlers[kind]
        self.refuse(kind, payload)
        kernel = self._kernel
        described = self.describe(kind, payload) if self._may_refer(kind, payload) else None
        self._count += 1
        recorded = payload if described is None else {**payload, REFERS_TO: described}
        taken = Input(self._count, kernel.steps, kernel.now_ns, kind, recorded)
        self.on_input(taken)
        kernel.cause = NO_CAUSE
        if kind not in self._untraced:
            self._traced_count = number = self._traced_count + 1
            event = kernel.trace.emit(InputTaken(source="outside", number=number, kind=kind, payload=payload))
            kernel.cause = Cause(0, event)
        self.inputs.append(taken)
        return handler(payload)

    def replay(self, inputs: Iterable[Input], *, until_ns: int, until_steps: int | None = None) -> None:
        """Run the kernel up to a time, with the inputs of an earlier run at their positions."""
        def at_once(time_ns: int, steps: int | None) -> Iterator[int]:
            self._kernel.run_until(time_ns, max_steps=steps)
            yield time_ns

        for _ in self.replay_with(at_once, inputs, until_ns, until_steps):
            pass

    def replay_with(
        self, advance: Callable[[int, int | None], Iterator[int]], inputs: Iterable[Input], until_ns: int,
        until_steps: int | None = None,
    ) -> Generator[int]:
        """Replay in slices: `advance(time_ns, steps)` runs the kernel to a position and yields the time reached."""
        for item in inputs:
            yield from advance(item.time_ns, item.steps)
            self.retake(item)
        yield from advance(until_ns, until_steps)

    def retake(self, item: Input) -> None:
        """Take an input of an earlier run, after the kernel was run to its position. If that position does not exist
        here, it is taken at its virtual time.

        An error does not end the replay, as it did not end the run: the input may name something that does not exist
        here, or have a kind or format that this release does not know.
        """
        kernel = self._kernel
        if kernel.steps != item.steps or kernel.is_due_before(item.time_ns):
            self.exact = False
            while kernel.is_due_before(item.time_ns):
                kernel.run_until(item.time_ns)
        kernel.now_ns = max(kernel.now_ns, item.time_ns)
        try:
            payload = item.given
            if self._may_refer(item.kind, payload):
                payload = self.adapt(item.kind, payload, item.payload.get(REFERS_TO))
            self.take(item.kind, payload)
        except Exception:
            pass

    def _may_refer(self, kind: str, payload: Any) -> bool:
        return kind not in self._untraced and isinstance(payload, Mapping)
