"""Trace events of add-ons."""

from orrery.kernel import TraceEvent, event


@event("NameAnswered")
class NameAnswered(TraceEvent):
    """CoreDNS has answered a query. ``client``: an address; ``code``: NOERROR, NXDOMAIN, …; ``records``: the data of
    each."""

    client: str
    name: str
    types: tuple[str, ...]
    code: str
    records: list[str]


@event("DashboardStarted")
class DashboardStarted(TraceEvent):
    """The dashboard listens at this port; ``secure``: for HTTPS."""

    port: int
    secure: bool


@event("DashboardPageServed")
class DashboardPageServed(TraceEvent):
    """The dashboard has made a page from an answer of the API server. ``user``: "token", or its own ServiceAccount.
    ``code``: of that answer, 0 if none came; ``heading``: the page's, or the error; ``rows``: the first of ``count``
    in its table."""

    client: str
    path: str
    user: str
    code: int
    heading: str
    columns: list[str]
    rows: list[list[str]]
    count: int


@event("TargetsChanged")
class TargetsChanged(TraceEvent):
    """Prometheus has other targets, or their health has changed. Each has its job, its instance, and why it is down
    ("": it is up)."""

    targets: list[tuple[str, str, str]]


@event("AlertsChanged")
class AlertsChanged(TraceEvent):
    """What the alerting rules of Prometheus have found. Each alert has its name, its state (pending, firing), and its
    summary or instance."""

    rules: int
    alerts: list[tuple[str, str, str]]


@event("AlertsNotified")
class AlertsNotified(TraceEvent):
    """Alertmanager has told a receiver about a group of alerts. ``status``: firing or resolved; ``count``: how many
    alerts; ``names``: of their rules; ``summary``: of the first one."""

    pod: str
    receiver: str
    status: str
    count: int
    names: list[str]
    summary: str = ""
