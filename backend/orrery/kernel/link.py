"""The link between two hosts, and its faults."""

from dataclasses import dataclass, field

from orrery.kernel.localized import LocalizedText, localized, localized_as
from orrery.kernel.units import MICROSECOND, MILLISECOND


@dataclass(frozen=True, slots=True)
class LinkProfile:
    """The latency of a message: at least `latency_ns`, plus a random time up to `jitter_ns`."""

    latency_ns: int = 400 * MICROSECOND
    jitter_ns: int = 200 * MICROSECOND


LOOPBACK = LinkProfile(latency_ns=20 * MICROSECOND, jitter_ns=10 * MICROSECOND)
OUTSIDE = LinkProfile(latency_ns=12 * MILLISECOND, jitter_ns=3 * MILLISECOND)


LINK_CUT = localized_as("why a message was dropped", "link cut")
LOST = localized_as("why a message was dropped", "lost")
HOST_DOWN = localized("host down")


@dataclass(slots=True)
class Link:
    """Both directions between hosts `a` and `b` (in alphabetical order)."""

    a: str
    b: str
    profile: LinkProfile
    cut: dict[str, tuple[str, ...]] = field(default_factory=dict)  # by the sending host: the cuts in force
    slow_ns: int = 0
    drop: float = 0.0
    latest_ns: dict[str, int] = field(default_factory=dict)  # by the sending host: when its last message arrives

    def is_cut(self, sender: str) -> bool:
        return sender in self.cut

    def reason_of_loss(self, sender: str) -> LocalizedText:
        """Why a message of that host did not pass."""
        return LINK_CUT if sender in self.cut else LOST

    @property
    def healthy(self) -> bool:
        return not self.cut and not self.slow_ns and not self.drop
