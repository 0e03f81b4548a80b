"""What add-ons do: items of the interior of their Pods' processes."""

from typing import Literal

from orrery.records.base import Model


class NameView(Model):
    client: str                 # a Pod, or an address
    name: str
    types: tuple[str, ...]      # "A", "AAAA"
    code: str                   # NOERROR, NXDOMAIN, …
    records: tuple[str, ...]    # the data of the first 4
    count: int                  # of records
    t_ns: int


class NamesPart(Model):
    """The last questions that a CoreDNS has answered, newest first. A repeated question is listed once."""

    kind: Literal["names"] = "names"
    names: tuple[NameView, ...]


class DashboardPageView(Model):
    client: str                 # a Pod, or an address
    path: str
    user: str                   # "token", or the dashboard's ServiceAccount
    code: int                   # of the API server's answer; 0: there was none
    heading: str                # or the error
    columns: tuple[str, ...]
    rows: tuple[tuple[str, ...], ...]   # the first 6
    count: int                  # of rows
    t_ns: int


class DashboardPart(Model):
    """Where a dashboard listens, and its last pages, newest first."""

    kind: Literal["dashboard"] = "dashboard"
    port: int
    secure: bool
    pages: tuple[DashboardPageView, ...]


class ScrapeJobView(Model):
    job: str
    up: int
    count: int
    errors: dict[str, str]      # by instance; of the first 3 that are down


class TargetsPart(Model):
    """The targets of a Prometheus, by job."""

    kind: Literal["targets"] = "targets"
    jobs: tuple[ScrapeJobView, ...]


class AlertView(Model):
    name: str
    state: str                  # pending, firing
    summary: str


class AlertsPart(Model):
    """The active alerts of a Prometheus."""

    kind: Literal["alerts"] = "alerts"
    rules: int
    alerts: tuple[AlertView, ...]       # the first 8, firing ones first
    count: int


class NotificationView(Model):
    receiver: str
    status: str                 # firing, resolved
    names: tuple[str, ...]
    summary: str
    t_ns: int


class NotificationsPart(Model):
    """The last notifications of an Alertmanager, newest first."""

    kind: Literal["notifications"] = "notifications"
    notifications: tuple[NotificationView, ...]
