"""The real memory that simulated programs may take.

A program's texts are real, so it cannot grow to its container's limit of megabytes or gigabytes. One that passes
MAX_HELD is taken to grow without end: ``OutOfMemory`` ends it, and its container is killed as if it had used all
memory. Sizes are counted in characters, so that this happens at the same step on every machine.
"""

from __future__ import annotations

from collections.abc import Callable, Collection

from orrery.kernel import Task

MAX_HELD = 4 << 20  # by the programs of one container, and in one text
MAX_OF_MACHINE = 32 << 20  # by all containers of a machine; beyond it, each may hold SMALL
SMALL = 256 << 10
ALL_MEMORY = 1 << 60  # bytes: what a program that grows without end is taken to use
ITEM = 32  # what a word, a variable or an element takes in addition to its text
PROCESS = 16 << 10  # what a job or a command of a pipeline takes

EXPLANATION = f"out of memory: a simulated program may hold at most {MAX_HELD >> 20} MiB"
MAX_WRITES = 20_000  # to one file at one instant; each takes real time
TOO_MANY_WRITES = f"out of memory: a simulated program may write at most {MAX_WRITES:,} lines to a file at once"
TOO_DEEP = "out of memory: a simulated program is limited to about 40 nested calls"


class OutOfMemory(Exception):
    """A program has grown too much; the message says how."""

    def __init__(self, message: str = EXPLANATION) -> None:
        super().__init__(message)


def check_size(size: int) -> None:
    """Call it before making something of this size. Raises OutOfMemory."""
    if size > MAX_HELD:
        raise OutOfMemory


def size_of_words(words: Collection[str]) -> int:
    """What these texts take in a list."""
    return sum(map(len, words)) + ITEM * len(words)


class KeptOutput:
    """An output that keeps all that is written to it, as ``$(...)`` does. Writing raises OutOfMemory."""

    def __init__(self) -> None:
        self._parts: list[str] = []
        self._size = 0

    def __call__(self, text: str) -> None:
        self._size += len(text) + ITEM // 4
        check_size(self._size)
        self._parts.append(text)

    @property
    def text(self) -> str:
        return "".join(self._parts)


class FirstOutput:
    """An output that keeps the first characters, and drops the others."""

    def __init__(self, most: int = SMALL) -> None:
        self.text = ""
        self._most = most

    def __call__(self, text: str) -> None:
        self.text += text[:self._most - len(self.text)]


class ProgramMemory:
    """What the programs of one container hold. ``on_exhausted`` ends them all, and gets the reason. ``of_machine``
    tells what all containers of the machine hold."""

    def __init__(
        self, on_exhausted: Callable[[str], object] = lambda reason: None, of_machine: Callable[[], int] = int
    ) -> None:
        self.on_exhausted = on_exhausted
        self.of_machine = of_machine
        self._held: dict[Task, int] = {}

    @property
    def size(self) -> int:
        return sum(size for task, size in self._held.items() if not task.done)

    def hold(self, task: Task | None, size: int) -> None:
        """Notes what a task holds until it ends, or says otherwise. Raises OutOfMemory."""
        if task is None:
            return
        if task not in self._held:
            self._held = {other: held for other, held in self._held.items() if not other.done}
        before, self._held[task] = self._held.get(task, 0), PROCESS + max(0, size)
        if self._held[task] > before:
            total = self.size
            check_size(total)
            if total > SMALL and self.of_machine() > MAX_OF_MACHINE:
                raise OutOfMemory(
                    f"out of memory: the simulated programs of a node may hold at most {MAX_OF_MACHINE >> 20} MiB "
                    f"together"
                )
