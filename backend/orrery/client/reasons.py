"""Why a component acts or waits, as typed data.

A component defines its reasons in a module `reasons` beside its code, and `orrery.run.words.reasons` turns them into
sentences. Fields that end in `_ns` are instants of the run; those that end in `_s` are settings.
"""

from collections.abc import Callable
from dataclasses import dataclass, field
from typing import ClassVar, Literal, NamedTuple, dataclass_transform

from orrery.machinery.objects import Object, name_of, namespace_of, uid_of
from orrery.machinery.resources import Resource

# settled: nothing is missing. waits: time or another component ends it. blocked: somebody has to change something.
Outlook = Literal["settled", "waits", "blocked"]

LATEST_NS = 1 << 62  # a trace holds no larger integers
LONGEST_MESSAGE = 300


class ObjectRef(NamedTuple):
    """The object that a reason is about, or that it waits for. `uid` is empty if only the name is known."""

    kind: str
    namespace: str
    name: str
    uid: str = ""

    @classmethod
    def of(cls, resource: Resource, obj: Object) -> ObjectRef:
        return cls(resource.kind, namespace_of(obj), name_of(obj), uid_of(obj))


@dataclass_transform(frozen_default=True)
def reason[R: Reason](kind: str) -> Callable[[type[R]], type[R]]:
    """Makes a subclass of `Reason` with annotated fields an immutable value. `kind` is its name in traces."""

    def make(cls: type[R]) -> type[R]:
        made = dataclass(frozen=True, slots=True)(cls)
        made.KIND = kind
        return made

    return make


@dataclass(frozen=True, slots=True)
class Reason:
    """The base class of reasons."""

    KIND: ClassVar[str]
    outlook: ClassVar[Outlook] = "waits"

    kind: str = field(init=False, compare=False, repr=False)

    def __post_init__(self) -> None:
        object.__setattr__(self, "kind", self.KIND)


def deadline(time_ns: int) -> int:
    """Limits an instant that a setting has put far into the future."""
    return min(time_ns, LATEST_NS)


def brief(error: object) -> str:
    """Returns the message of an error without the name of the refused object, which may differ in each attempt."""
    text = str(error)
    return (text.partition(" is forbidden: ")[2] or text.partition(" is invalid: ")[2] or text)[:LONGEST_MESSAGE]
