"""What a fault is: its target, its arguments, what it does, and what undoes it."""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from orrery.kernel.faults.arguments import Argument, BadArgument
from orrery.kernel.faults.targets import NAMED_BY, Target
from orrery.kernel.localized import localized

Values = Mapping[str, Any]
"""Arguments by name."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Operation:
    """Something that people can do to a run by name: a fault or a repair."""

    name: str
    target: Target
    arguments: tuple[Argument, ...] = ()
    """Besides those that name the target."""
    run: Callable[..., object]
    """Does it, given the target (`find_target`) and the arguments."""
    refusal: Callable[..., str] | None = None
    """Given the same: why it cannot be done now, in a sentence; "" if it can."""

    @property
    def parameters(self) -> tuple[Argument, ...]:
        """Every argument, those that name the target first."""
        return (*NAMED_BY[self.target], *self.arguments)

    def read(self, given: Values) -> dict[str, Any]:
        """Checks arguments and gives them as a run stores them. They may have the names and units of a run ("a", "b",
        "extra_ns") or those of a request ("host", "peer", "extra_ms"). Raises BadArgument."""
        left = dict(given)
        found: dict[str, Any] = {}
        stored = any(each.name in given and each.name != each.request_name for each in self.parameters)
        for each in self.parameters:
            name = each.name if each.name in left else each.request_name
            if name in left:
                value = left.pop(name)
                problem = each.problem(name, value)
                if problem:
                    raise BadArgument(problem, name)
                found[each.name] = value if name == each.name else each.from_request(value)
            elif each.required:
                name = each.name if stored else each.request_name
                raise BadArgument(
                    localized("{fault} needs {argument}", fault=self.name, argument=name),
                    name,
                )
        for name in left:
            raise BadArgument(
                localized("{fault} does not take {argument}", fault=self.name, argument=name),
                name,
            )
        return found

    def to_request(self, values: Values) -> dict[str, Any]:
        """Stored arguments as a request has them; what this operation does not take is left out."""
        taken = [each for each in self.parameters if each.name in values]
        return {each.request_name: each.to_request(values[each.name]) for each in taken}


@dataclass(frozen=True, slots=True, kw_only=True)
class Repair(Operation):
    """Undoes faults and does nothing else."""

    undoes: tuple[str, ...]


@dataclass(frozen=True, slots=True, kw_only=True)
class Fault(Operation):
    """Breaks something. What undoes it is `repair`, or for a repair that undoes other faults too its name."""

    present: Callable[[Any], Sequence[Values]]
    """Which faults of this kind the target has now: the arguments of each, without those that name the target."""
    repair: Callable[[Any], object] | None = None
    """Undoes this fault and no other; people can do it by the name "heal-<fault>"."""
    repaired_by: str = ""
    in_chaos: bool = False
    """Chaos injects it. Adding one changes what chaos does in every run, in saved ones too."""
    ends: tuple[str, ...] = ()
    """Other faults that are over when this one begins."""
    stops: bool = False
    """It stops processes: gentle chaos leaves enough of them."""

    @property
    def undo(self) -> str:
        """The name of the repair that undoes it."""
        return self.repaired_by or f"heal-{self.name}"

    @property
    def amount(self) -> Argument | None:
        """The argument that says how bad it is."""
        return next((argument for argument in self.arguments if argument.steps), None)
