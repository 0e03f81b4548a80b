"""What the flags of the API server and the controller manager mean, in kubeadm's extraArgs and in a manifest alike.
All functions raise ConfigError."""

from __future__ import annotations

import re
from collections.abc import Mapping
from dataclasses import replace
from typing import Any

from orrery.apiserver.audit.policy import USUAL
from orrery.cluster.access_flags import access_flags
from orrery.cluster.admission_flags import admission_flags
from orrery.cluster.audit_policies import policy_file
from orrery.cluster.config import YEAR_NS, AuditConfig, ClusterConfig
from orrery.cluster.document import Field
from orrery.cluster.egress_flags import egress_flags
from orrery.cluster.encryption import encryption_file
from orrery.cluster.feature_flags import feature_flags, runtime_config
from orrery.cluster.named_files import NamedFiles
from orrery.cluster.tls_flags import tls_flags
from orrery.kernel import HOUR, MINUTE, SECOND
from orrery.machinery.digits import is_decimal

MANAGER_SPANS = {
    "node-monitor-period": "node_monitor_period_ns", "node-monitor-grace-period": "node_monitor_grace_period_ns",
    "cluster-signing-duration": "signing_duration_ns",
}
IN_FLIGHT = {"max-requests-inflight": 400, "max-mutating-requests-inflight": 200}
AUDIT_NUMBERS = {
    "audit-log-maxage": "max_age_days", "audit-log-maxbackup": "max_backups", "audit-log-maxsize": "max_size_mib",
}


def with_api_server_flags(config: ClusterConfig, arguments: Mapping[str, Field], files: NamedFiles) -> ClusterConfig:
    sealed = arguments.get("encryption-provider-config")
    return config.replace(
        audit=_audit(arguments, config.audit, files),
        access=access_flags(arguments, config.access, files),
        admission=admission_flags(arguments, config.admission, files),
        egress=egress_flags(arguments, config.egress, files),
        encryption=config.encryption if sealed is None else encryption_file(sealed, files),
        features=feature_flags(arguments, config.features),
        api_versions=runtime_config(arguments, config.api_versions),
        tls=tls_flags(arguments, config.tls),
        requests_in_flight=_requests_in_flight(arguments, config.requests_in_flight),
    )


def with_manager_flags(config: ClusterConfig, arguments: Mapping[str, Field]) -> ClusterConfig:
    for flag, name in MANAGER_SPANS.items():
        if (span := arguments.get(flag)) is not None:
            limits = (10 * MINUTE, 10 * YEAR_NS) if flag == "cluster-signing-duration" else (SECOND, HOUR)
            config = config.replace(**{name: span.span_ns(*limits)})
    threshold = arguments.get("terminated-pod-gc-threshold")
    return config if threshold is None else config.replace(terminated_pod_gc_threshold=_threshold(threshold))


def _requests_in_flight(arguments: Mapping[str, Field], before: int) -> int:
    """Flow control only uses the sum of the two flags."""
    total, is_set = 0, False
    for flag, default in IN_FLIGHT.items():
        found = arguments.get(flag)
        is_set |= found is not None
        total += default if found is None else _number(found)
    if not is_set:
        return before
    if not total:
        raise arguments[next(flag for flag in IN_FLIGHT if flag in arguments)].error("both limits are 0; raise one")
    return total


def _threshold(found: Field) -> int:
    """Zero and negative numbers mean no limit."""
    if not re.fullmatch(r"-?[0-9]{1,10}", found.text()):
        raise found.error(
            f'{found.value!r} is not a number; for example, write "100", or "0" to keep all terminated Pods'
        )
    return int(found.text())


def _number(found: Field) -> int:
    text = found.text()
    if not is_decimal(text) or len(text) > 6:
        raise found.error(f'{found.value!r} is not a number; for example, write "400"')
    return int(text)


def _audit(arguments: Mapping[str, Field], audit: AuditConfig, files: NamedFiles) -> AuditConfig:
    policy = arguments.get("audit-policy-file")
    if policy is not None and audit.policy is USUAL:  # otherwise it is in the same file
        audit = replace(audit, policy=policy_file(policy, files))
    path = arguments.get("audit-log-path")
    if path is not None:
        if not path.text().startswith("/") and path.text() != "-":
            raise path.error(f"{path.value!r} is not an absolute path; for example, write /var/log/audit.log")
        audit = replace(audit, path=path.text())
    for flag, attribute in AUDIT_NUMBERS.items():
        value = arguments.get(flag)
        if value is not None:
            if not is_decimal(value.text()):
                raise value.error(f'{value.value!r} is not a number; for example, write "30"')
            numbers: dict[str, Any] = {attribute: int(value.text())}
            audit = replace(audit, **numbers)
    return audit
