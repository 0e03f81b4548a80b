"""Checks whether the history of one key fits one register.

This is Wing and Gong's search with Lowe's cache, as in Porcupine: find an order of the operations that respects real
time (an operation that ended before another began comes first) and that one register could have produced. Visited
combinations of placed operations and register value are remembered. The search is exponential in the worst case; after
a number of states it stops, and the history counts as not checked.

An operation with an unknown outcome may have taken effect at any time after it began, or never.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import dataclass

FOREVER = 1 << 62
MAX_STATES = 200_000


@dataclass(slots=True)
class ClientOperation:
    """One request of a client and its answer. `kind`:

        read    `answer` is the value, None for none
        write   of `value`
        delete  `answer` is the number of deleted keys (0 or 1)
        cas     writes `value` if the key held `expected` (None: did not exist); `answer` says whether it did
    """

    client: int
    kind: str
    key: str
    value: str | None = None
    expected: str | None = None
    answer: str | int | bool | None = None
    begun_ns: int = 0
    ended_ns: int = FOREVER
    revision: int = 0  # from the answer

    @property
    def is_certain(self) -> bool:
        return self.ended_ns < FOREVER

    def __str__(self) -> str:
        text = f"client {self.client} {self.kind} {self.key}"
        text += f" {self.expected}->" if self.kind == "cas" else ""
        text += f" {self.value}" if self.value is not None else ""
        return text + (f" = {self.answer} at revision {self.revision}" if self.is_certain else " = ?")


State = str | None
Step = tuple[bool, State]


def read(state: State, op: ClientOperation) -> Step:
    return (not op.is_certain or op.answer == state), state


def write(state: State, op: ClientOperation) -> Step:
    return True, op.value


def delete(state: State, op: ClientOperation) -> Step:
    return (not op.is_certain or op.answer == (state is not None)), None


def cas(state: State, op: ClientOperation) -> Step:
    holds = state == op.expected
    return (not op.is_certain or op.answer == holds), op.value if holds else state


REGISTER: dict[str, Callable[[State, ClientOperation], Step]] = {
    "read": read,
    "write": write,
    "delete": delete,
    "cas": cas,
}
"""For each kind, whether the register could have given this answer, and its new value."""


def is_linearizable(
    history: Sequence[ClientOperation], initial: State = None, *, most_states: int = MAX_STATES
) -> bool | None:
    """Whether the operations, all on one key, fit one register. None: unknown after `most_states`."""
    operations = sorted(history, key=lambda op: op.begun_ns)
    certain = sum(1 << number for number, op in enumerate(operations) if op.is_certain)
    steps = [REGISTER[op.kind] for op in operations]
    seen: dict[tuple[int, State], bool] = {}
    # placed operations, the register's value, the first operation that is not placed
    stack: list[tuple[int, State, int]] = [(0, initial, 0)]
    while stack:
        placed, state, first = stack.pop()
        if placed & certain == certain:
            return True
        if (placed, state) in seen:
            continue
        seen[placed, state] = True
        if len(seen) > most_states:
            return None
        while placed >> first & 1:
            first += 1
        ends_first = FOREVER
        for number in range(first, len(operations)):
            op = operations[number]
            if op.begun_ns > ends_first:
                break  # it began after another one had ended, so it cannot be next
            if placed >> number & 1:
                continue
            ends_first = min(ends_first, op.ended_ns)
            fits, after = steps[number](state, op)
            if fits:
                stack.append((placed | 1 << number, after, first))
    return False
