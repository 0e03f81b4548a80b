"""A time in which a Service was not up."""

from collections.abc import Iterable
from dataclasses import dataclass, replace
from typing import NamedTuple

from orrery.kernel import SECOND
from orrery.records.availability import ServiceState
from orrery.run.diagnosis.causes.cause import OutageCause, distinct, is_known
from orrery.run.diagnosis.services.remedies import Weakness
from orrery.run.facts.reach.endpoints import ListedEndpoint

BRIEF_NS = 2 * SECOND  # kube-proxy takes up to a second to follow a change
NO_BREAK_NS = SECOND // 10  # outages that are nearer to each other are one
CHANGES_KEPT = 20  # of the causes of one downtime


@dataclass(slots=True)
class Downtime:
    """`lost`: the endpoints that worked before it. `causes`: why it lasts; `all_causes`: every one that it has had.
    `is_erring`: nothing is in the way that Orrery knows of, but requests have failed, the latest at `failed_ns`."""

    number: int
    service: str
    state: ServiceState
    because: str
    from_ns: int
    is_starting: bool = False
    is_assumed: bool = False
    lost: tuple[ListedEndpoint, ...] = ()
    is_erring: bool = False
    had_no_pod: bool = False  # that worked or was about to, in the Service that is to blame
    until_ns: int | None = None
    failed: int = 0
    failed_ns: int = 0
    causes: tuple[OutageCause, ...] = ()
    all_causes: tuple[OutageCause, ...] = ()
    weakness: Weakness | None = None
    _earlier: tuple[
        tuple[int, tuple[OutageCause, ...]], ...
    ] = ()  # causes, each with the time at which others took over

    @property
    def is_unconfirmed(self) -> bool:
        """It rests on an assumed call. A failed request confirms a client, but not what the Service's Pods need."""
        return self.is_assumed and bool(self.because or not self.failed)

    def lasts_until(self, t_ns: int) -> bool:
        """It lasts, or has ended too recently for a break."""
        return self.until_ns is None or 0 <= t_ns - self.until_ns < NO_BREAK_NS

    def causes_at(self, at_ns: int) -> tuple[OutageCause, ...]:
        return next((causes for until_ns, causes in self._earlier if at_ns < until_ns), self.causes)

    def explain(self, t_ns: int, causes: tuple[OutageCause, ...]) -> bool:
        """Whether its causes have changed. While the cluster only recovers, the earlier ones stay, as past."""
        before = self.causes
        if _explains(before) and not _explains(causes):
            causes = tuple(each._replace(is_past=True) for each in before)
        self.causes, self.all_causes = causes, distinct((*self.all_causes, *causes))
        if causes != before and t_ns > self.from_ns:
            self._earlier = (*self._earlier[:CHANGES_KEPT - 1], (t_ns, before))
        return causes != before

    def continued(self, t_ns: int) -> Downtime:
        """The rest of it, which is no start any more."""
        return replace(self, from_ns=t_ns, until_ns=None, is_starting=False, failed=0, causes=(), all_causes=())


class UnbrokenPeriod(NamedTuple):
    from_ns: int
    until_ns: int
    downtimes: list[Downtime]


def unbroken_periods(downtimes: Iterable[Downtime], now_ns: int = 0) -> list[UnbrokenPeriod]:
    """Joins downtimes that overlap or follow each other without a break, oldest first. Lasting ones end at `now_ns`."""
    periods: list[UnbrokenPeriod] = []
    for each in sorted(downtimes, key=lambda each: each.from_ns):
        goes_on = periods and each.from_ns - periods[-1].until_ns < NO_BREAK_NS
        from_ns, until_ns, within = periods.pop() if goes_on else (each.from_ns, 0, [])
        periods.append(UnbrokenPeriod(from_ns, max(until_ns, each.until_ns or now_ns), [*within, each]))
    return periods


def _explains(causes: tuple[OutageCause, ...]) -> bool:
    """False if they say only how Pods start, which also follows every repair."""
    return is_known(each for each in causes if each.kind not in ("rebooted", "early"))
