"""The flags of etcd that have an effect here: those that kubeadm writes, and those of ``etcd.local.extraArgs``."""

from __future__ import annotations

import re
from collections.abc import Mapping
from dataclasses import dataclass, replace

from orrery.cluster.document import Field
from orrery.etcd.options import MemberOptions
from orrery.kernel import HOUR, MILLISECOND, SECOND
from orrery.machinery.digits import is_decimal
from orrery.machinery.etcd_ports import CLIENT_PORT, PEER_PORT
from orrery.raft.timing import RaftTiming, instabilities

MIB = 1 << 20
_METRICS_URL = re.compile(r"https?://[\w.-]+:[1-9]\d{0,4}")
LONGEST_MS = 50_000  # etcd takes no longer election timeout


# Names that etcd 3.5 used; etcd 3.7 no longer knows them.
OLD_NAMES = {
    "experimental-corrupt-check-time": "corrupt-check-time",
    "experimental-watch-progress-notify-interval": "watch-progress-notify-interval",
}
OLD_CORRUPT_CHECK = "experimental-initial-corrupt-check"
CORRUPT_CHECK = "InitialCorruptCheck"
LEASE_CHECKPOINT = "LeaseCheckpoint"
TUNING_FLAGS = (  # those that `read_flags` reads
    "quota-backend-bytes", "snapshot-count", "corrupt-check-time", "feature-gates", "listen-metrics-urls",
    "watch-progress-notify-interval", "strict-reconfig-check", "heartbeat-interval", "election-timeout",
)


@dataclass(frozen=True, slots=True)
class EtcdFlags(MemberOptions):
    """A member's options, with kubeadm's defaults."""

    initial_corrupt_check: bool = True
    progress_notify_ns: int = 5 * SECOND

    def arguments(self) -> dict[str, str]:
        """The flags on a member's command line: those that kubeadm always writes, and others that are not at their
        defaults."""
        gates = f"{CORRUPT_CHECK}={str(self.initial_corrupt_check).lower()}"
        always = {
            "listen-metrics-urls": self.metrics_urls,
            "feature-gates": f"{gates},{LEASE_CHECKPOINT}=true" if self.lease_checkpoints else gates,
            "snapshot-count": str(self.snapshot_entries),
            "watch-progress-notify-interval": f"{self.progress_notify_ns // SECOND}s",
        }
        defaults, own = EtcdFlags()._optional(), self._optional()
        return always | {flag: value for flag, value in own.items() if value != defaults[flag]}

    def without_flags(self) -> EtcdFlags:
        """Keeps only the settings that no flag stands for."""
        return EtcdFlags(
            catch_up_entries=self.catch_up_entries, segment_bytes=self.segment_bytes, lease_reads=self.lease_reads
        )

    def _optional(self) -> dict[str, str]:
        return {
            "quota-backend-bytes": str(self.quota_bytes),
            "corrupt-check-time": f"{self.corrupt_check_ns // SECOND}s",
            "strict-reconfig-check": str(self.strict_reconfig_check).lower(),
            "heartbeat-interval": str(self.heartbeat_ns // MILLISECOND),
            "election-timeout": str(self.election_ns // MILLISECOND),
        }


def with_current_names(arguments: Mapping[str, Field]) -> dict[str, Field]:
    """The arguments with the names that flags have in etcd 3.7: documents written for etcd 3.5 keep their meaning."""
    current = {OLD_NAMES.get(flag, flag): value for flag, value in arguments.items()}
    check = current.pop(OLD_CORRUPT_CHECK, None)
    if check is not None:
        enabled = str(_boolean(check)).lower()
        current.setdefault("feature-gates", Field(f"{CORRUPT_CHECK}={enabled}", check.line, check.path))
    return current


def read_flags(arguments: Mapping[str, Field], defaults: EtcdFlags) -> EtcdFlags:
    """Flags that are not known here change nothing. Raises ConfigError for values that etcd would refuse."""

    def number(flag: str, default: int, low: int, high: int) -> int:
        field = arguments.get(flag)
        if field is None:
            return default
        text = field.text()
        if flag == "quota-backend-bytes" and is_decimal(text) and not low <= int(text) <= high:
            raise field.error(f"must be a whole number from {low} to {high}; {text} is not simulated")
        if not is_decimal(text) or not low <= int(text) <= high:
            raise field.error(f"must be a whole number from {low} to {high}, in quotes, not {text!r}")
        return int(text)

    def period(flag: str, default_ns: int) -> int:
        field = arguments.get(flag)
        return default_ns if field is None else field.span_ns(SECOND, 24 * HOUR)

    strict = arguments.get("strict-reconfig-check")
    gates, metrics = arguments.get("feature-gates"), arguments.get("listen-metrics-urls")
    timing = RaftTiming(
        number("heartbeat-interval", defaults.heartbeat_ns // MILLISECOND, 1, LONGEST_MS) * MILLISECOND,
        number("election-timeout", defaults.election_ns // MILLISECOND, 1, LONGEST_MS) * MILLISECOND,
    )
    _check(timing, arguments)
    return replace(
        defaults,
        quota_bytes=number("quota-backend-bytes", defaults.quota_bytes, MIB, 8 << 30),
        snapshot_entries=number("snapshot-count", defaults.snapshot_entries, 10, 1_000_000),
        corrupt_check_ns=period("corrupt-check-time", defaults.corrupt_check_ns),
        initial_corrupt_check=(
            defaults.initial_corrupt_check if gates is None else _gates(gates).get(CORRUPT_CHECK, False)
        ),
        lease_checkpoints=defaults.lease_checkpoints if gates is None else _gates(gates).get(LEASE_CHECKPOINT, False),
        metrics_urls=defaults.metrics_urls if metrics is None else _urls(metrics),
        progress_notify_ns=period("watch-progress-notify-interval", defaults.progress_notify_ns),
        strict_reconfig_check=defaults.strict_reconfig_check if strict is None else _boolean(strict),
        heartbeat_ns=timing.heartbeat_ns,
        election_ns=timing.election_ns,
    )


def _boolean(field: Field) -> bool:
    if field.text() not in ("true", "false"):
        raise field.error(f'must be "true" or "false", not {field.text()!r}')
    return field.text() == "true"


def _urls(field: Field) -> str:
    """``listen-metrics-urls``, for example "http://0.0.0.0:2381", so that Prometheus can read the metrics."""
    for url in field.text().split(","):
        if not _METRICS_URL.fullmatch(url) or int(url.rpartition(":")[2]) > 65535:
            raise field.error(f"{url!r} must be a URL with an address and a port, such as http://0.0.0.0:2381")
        if int(url.rpartition(":")[2]) in (CLIENT_PORT, PEER_PORT):
            raise field.error(f"{url!r} has a port that etcd uses for clients or members; for example, write :2381")
    return field.text()


def _gates(field: Field) -> dict[str, bool]:
    """``feature-gates``: names with true or false, such as "InitialCorruptCheck=true,CompactHashCheck=true"."""
    gates: dict[str, bool] = {}
    for part in filter(None, field.text().split(",")):
        name, _, value = part.partition("=")
        if value not in ("true", "false"):
            raise field.error(f"{part!r} must be the name of a feature gate with =true or =false")
        gates[name.strip()] = value == "true"
    return gates


def _check(timing: RaftTiming, arguments: Mapping[str, Field]) -> None:
    """Refuse timings with which etcd does not start."""
    given = arguments.get("election-timeout") or arguments.get("heartbeat-interval")
    if given is not None and any(problem.refused for problem in instabilities(timing)):
        heartbeat_ms, election_ms = timing.heartbeat_ns // MILLISECOND, timing.election_ns // MILLISECOND
        raise given.error(
            f"etcd does not start with election-timeout {election_ms} ms and heartbeat-interval {heartbeat_ms} ms; the "
            f"first must be at least 5 times the second"
        )
