"""Messages between a run and the program around it.

The program begins numbered *calls*; each names an operation. Both sides may send items while a call is open, and the
run ends it with a result or an error. The run also sends *news*, which nobody asked for: batches for pages, and its
state. So everything passes through one connection, in order.

A message is a msgpack array: its kind, the number of its call, and values.

| kind | from | values |
| --- | --- | --- |
| CALL | program | operation, arguments, person |
| ITEM | both | data |
| TAKEN | program | an item was passed on, so that the run may send another |
| FINISH | program | it sends no more items |
| CANCEL | program | nobody waits for the result any more |
| END | run | result, error |
| NEWS | run | name, data |
"""

from collections.abc import Iterator
from enum import IntEnum
from time import time
from typing import Any, NamedTuple

import msgpack

MAX_MESSAGE = 512 << 20  # bytes
CLIENT_S = 600.0  # a real client that has asked for nothing during this time has probably left
WINDOW = 16  # items of a call that the run sends before the first of them was passed on


class Kind(IntEnum):
    CALL = 1
    ITEM = 2
    TAKEN = 3
    FINISH = 4
    CANCEL = 5
    END = 6
    NEWS = 7


class RunSettings(NamedTuple):
    """What the server has decided about a run. It comes with the calls "open" and "branches"."""

    branch: str = "main"
    name: str = "main"
    plays_unwatched: bool = True  # False: it stops while nobody looks at it or works with it
    is_frozen: bool = False  # students' branches are paused while the class votes
    saves_memory: bool = False  # it compresses its events sooner: a class has a run for each student
    checkpoint_bytes: int = 0  # the memory for copies of the run at earlier instants
    ends_s: float = 0.0  # when the time of its exam is up, in Unix seconds; 0: never

    def is_time_up(self, for_s: float = 0.0) -> bool:
        return 0 < self.ends_s <= time() - for_s


def pack(kind: Kind, number: int, *values: Any) -> bytes:
    packed: bytes = msgpack.packb((int(kind), number, *values))
    return packed


class Messages:
    """Reads messages from bytes that arrive in pieces."""

    def __init__(self) -> None:
        self._unpacker = msgpack.Unpacker(max_buffer_size=MAX_MESSAGE, strict_map_key=False)

    def feed(self, data: bytes) -> Iterator[list[Any]]:
        self._unpacker.feed(data)
        yield from self._unpacker
