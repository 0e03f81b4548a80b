"""The arguments of faults: each kind checks a value and says in one sentence what it must be."""

from collections.abc import Callable
from dataclasses import dataclass
from typing import Any, ClassVar, Literal

from orrery.kernel.localized import localized
from orrery.kernel.randomness import RandomStream
from orrery.kernel.units import MILLISECOND

Kind = Literal["name", "time", "share", "flag", "text", "groups"]
LONGEST_TEXT = 200
REQUIRED: Any = object()  # the default of an argument that has none


class BadArgument(ValueError):
    """An argument that is missing, unknown or out of range; the message is a sentence for people."""

    def __init__(self, message: str, argument: str) -> None:
        super().__init__(message)
        self.argument = argument


@dataclass(frozen=True, kw_only=True)
class Argument:
    """One argument of a fault. `request_name` is its name over HTTP, `name` the one that a run stores."""

    kind: ClassVar[Kind]
    name: str
    request_name: str = ""
    default: Any = REQUIRED
    steps: tuple[float, ...] = ()
    """The places of its slider. An argument with steps says how bad the fault is: 0 repairs it."""
    random: Callable[[RandomStream, bool], object] | None = None
    """Draws a value for chaos; the flag says whether that is wild."""

    def __post_init__(self) -> None:
        object.__setattr__(self, "request_name", self.request_name or self.name)

    @property
    def required(self) -> bool:
        return self.default is REQUIRED

    def problem(self, name: str, value: Any) -> str:
        """What the value must be, naming the argument as it was written; "" where the value is good."""
        raise NotImplementedError

    def from_request(self, value: Any) -> Any:
        """The value as a run stores it."""
        return value

    def to_request(self, value: Any) -> Any:
        """The value as a request has it."""
        return value


class Name(Argument):
    """The name of a host, a component, a Pod, a container or a zone."""

    kind = "name"

    def problem(self, name: str, value: Any) -> str:
        if isinstance(value, str):
            return ""
        return localized("{argument} must be a name", argument=name)


@dataclass(frozen=True, kw_only=True)
class Time(Argument):
    """A time: in nanoseconds in a run ("extra_ns"), in milliseconds in requests ("extra_ms") and steps."""

    kind = "time"
    least: int = 0
    most: int

    def __post_init__(self) -> None:
        object.__setattr__(self, "request_name", f"{self.name.removesuffix('_ns')}_ms")

    def problem(self, name: str, value: Any) -> str:
        in_ms = name == self.request_name
        least, most = (bound // MILLISECOND if in_ms else bound for bound in (self.least, self.most))
        if _is_number(value) and least <= value <= most:
            return ""
        unit = localized("milliseconds") if in_ms else localized("nanoseconds")
        return localized(
            "{argument} must be a number of {unit} from {least} to {most}",
            argument=name, unit=unit, least=least, most=most,
        )

    def from_request(self, value: Any) -> Any:
        return round(value * MILLISECOND)

    def to_request(self, value: Any) -> Any:
        return value / MILLISECOND


class Share(Argument):
    """A part of a whole: 0 is nothing, 1 is all."""

    kind = "share"

    def problem(self, name: str, value: Any) -> str:
        if _is_number(value) and 0 <= value <= 1:
            return ""
        return localized("{argument} must be a fraction from 0 (none) to 1 (all)", argument=name)


class Switch(Argument):
    kind = "flag"

    def problem(self, name: str, value: Any) -> str:
        if isinstance(value, bool):
            return ""
        return localized("{argument} must be true or false", argument=name)


class Text(Argument):
    kind = "text"

    def problem(self, name: str, value: Any) -> str:
        if isinstance(value, str) and len(value) <= LONGEST_TEXT:
            return ""
        return localized("{argument} must be a string of at most {most} characters", argument=name, most=LONGEST_TEXT)


class Groups(Argument):
    """Hosts in groups: [["cp-1"], ["cp-2", "cp-3"]]."""

    kind = "groups"

    def problem(self, name: str, value: Any) -> str:
        if isinstance(value, list | tuple) and all(
            isinstance(group, list | tuple) and all(isinstance(host, str) for host in group) for group in value
        ):
            return ""
        return localized("{argument} must be a list of groups, each a list of host names", argument=name)


def _is_number(value: Any) -> bool:
    return isinstance(value, int | float) and not isinstance(value, bool)
