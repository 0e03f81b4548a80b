"""The flags of kube-apiserver, with Kubernetes' defaults."""

from __future__ import annotations

from collections.abc import Container, Mapping
from dataclasses import dataclass
from typing import Any

from orrery.apiserver.access_config import AccessConfig
from orrery.apiserver.admission_config import AdmissionConfig
from orrery.apiserver.audit.policy import USUAL, AuditPolicy
from orrery.apiserver.extensions.egress import EgressConfig
from orrery.apiserver.storage.encryption import EncryptionRule
from orrery.kernel import MICROSECOND, MINUTE, SECOND, Address
from orrery.machinery.pki.tls import TlsPolicy


@dataclass(frozen=True, slots=True)
class ApiServerConfig:
    """The flags of one API server.

    ``advertise_address`` is the address that ends up in the endpoints of ``default/kubernetes``; the host's own where
    it is empty. ``watch_window`` is how many events of a kind the watch cache keeps at most for those who come back.
    Without an ``audit_log_path`` there is no audit log. It is full at ``audit_log_bytes`` or ``audit_max_records``
    lines; 0 backups or days mean no limit, as for --audit-log-maxbackup and -maxage.
    ``requests_in_flight`` are the seats of flow control: --max-requests-inflight and --max-mutating-requests-inflight.
    ``request_cpu_ns`` is what a request costs in virtual time. ``uploads`` are objects that ``kubeadm init`` has left.
    ``encryption`` is what --encryption-provider-config says, ``admission`` the flags for admission plugins.
    ``features`` are the gates that --feature-gates turns on, ``versions`` the API versions that --runtime-config does.
    ``tls`` has the flags --tls-*. The server shows ``certificate`` to its clients, ``kubelet_certificate`` to kubelets
    and ``proxy_certificate`` to servers of aggregated APIs, all as PEM. ``access`` has the flags for users,
    ``service_account_issuer`` what tokens of ServiceAccounts name as their issuer. ``node_labels`` has the
    labels that the cluster's configuration gives to Nodes, as pairs of name and key. ``pod_budget`` and
    ``object_budget``: how many Pods and other objects the run may have; without a ``pod_budget`` there is no limit.
    """

    etcd_endpoints: tuple[Address, ...] = ()
    port: int = 6443
    bind_address: str = "0.0.0.0"
    advertise_address: str = ""
    service_cidr: str = "10.96.0.0/12"  # with dual-stack also one for IPv6, after a comma
    node_port_first: int = 30000
    node_port_last: int = 32767
    version: str = "v1.37.0"
    audit_log_path: str = "/var/log/kubernetes/audit/audit.log"
    audit_max_records: int = 2000
    audit_log_bytes: int = 100 << 20
    audit_log_backups: int = 0
    audit_log_days: int = 0
    audit_policy: AuditPolicy = USUAL
    event_ttl_s: int = 3600
    request_timeout_ns: int = 60 * SECOND
    min_watch_timeout_ns: int = 1800 * SECOND
    bookmark_interval_ns: int = 1 * MINUTE
    compaction_interval_ns: int = 5 * MINUTE
    endpoint_interval_ns: int = 10 * SECOND
    endpoint_ttl_s: int = 15
    watch_window: int = 1024
    watch_backlog: int = 1000
    max_body_bytes: int = 3 * 1024 * 1024
    requests_in_flight: int = 600
    request_cpu_ns: int = 300 * MICROSECOND
    uploads: tuple[dict[str, Any], ...] = ()
    restored: tuple[Mapping[str, Any], ...] = ()  # stored before these, with their UIDs
    calls_endpoints: bool = False  # it calls a Service at one of its endpoints, not at its cluster IP
    encryption: tuple[EncryptionRule, ...] = ()
    admission: AdmissionConfig = AdmissionConfig()
    egress: EgressConfig | None = None  # None: it reaches the cluster directly
    features: frozenset[str] = frozenset()
    versions: frozenset[str] = frozenset()
    tls: TlsPolicy = TlsPolicy()
    certificate: str = ""
    kubelet_certificate: str = ""
    proxy_certificate: str = ""
    service_account_issuer: str = "https://kubernetes.default.svc.cluster.local"
    access: AccessConfig = AccessConfig()
    arguments: tuple[str, ...] = ()
    node_labels: Container[tuple[str, str]] = ()
    pod_budget: int = 0
    object_budget: int = 0
