"""The texts that a fault or a repair must have."""

from collections.abc import Mapping
from dataclasses import dataclass, field

from orrery.kernel import LocalizedText


@dataclass(frozen=True, slots=True, kw_only=True)
class Texts:
    """The texts of one fault or repair."""

    action: LocalizedText
    """On its button; for a fault with an amount, at its slider."""
    title: LocalizedText
    """In lists."""
    sentence: LocalizedText
    """When it happens, and as long as it lasts."""
    watch: LocalizedText | None = None
    """What to watch after a fault."""
    watch_at: Mapping[str, LocalizedText] = field(default_factory=dict)
    """A better one for a component by name, for a host by role, for a host or link of etcd, or for a cut one way."""
    icon: str = "heal"
    """From `frontend/src/parts/icons.ts`."""
    needs: str = ""
    """It is offered only on hosts that run this component."""
    always: bool = False
    """A repair that is offered also where nothing is broken."""
    variants: tuple[tuple[LocalizedText, Mapping[str, str]], ...] = ()
    """Further buttons, with arguments of their own."""
