"""The flags that the programs of a control plane really have, and how they read their command lines.

A sign after a name tells the kind of value: ? true or false, # a whole number, ~ a duration, @ an IP address, < a file
that is read, and a comma a list, to which a repeated flag adds. A name that ends in * stands for all that begin so.
"""

from __future__ import annotations

import re
from collections import deque
from collections.abc import Collection, Sequence
from ipaddress import ip_address

from orrery.kernel import Fatal
from orrery.machinery.time import parse_go_duration

ETCD, API_SERVER, SCHEDULER, CONTROLLER_MANAGER = "etcd", "kube-apiserver", "kube-scheduler", "kube-controller-manager"
FILE = "<"

_EVERY = """
allow-metric-labels, allow-metric-labels-manifest< bind-address@ cert-dir client-ca-file< contention-profiling?
disable-http2-serving? disabled-metrics, emulated-version, feature-gates, help? http2-max-streams-per-connection#
log-flush-frequency~ log-json-info-buffer-size log-json-split-stream? log-text-info-buffer-size log-text-split-stream?
logging-format min-compatibility-version, permit-address-sharing? permit-port-sharing? profiling?
requestheader-allowed-names, requestheader-client-ca-file< requestheader-extra-headers-prefix,
requestheader-group-headers, requestheader-uid-headers, requestheader-username-headers, secure-port#
show-hidden-metrics-for-version tls-cert-file< tls-cipher-suites, tls-curve-preferences, tls-min-version
tls-private-key-file< tls-sni-cert-key, v# version? vmodule authentication-token-webhook-cache-ttl~
authorization-webhook-cache-authorized-ttl~ authorization-webhook-cache-unauthorized-ttl~
"""
_CLIENTS = """
authentication-kubeconfig< authentication-skip-lookup? authentication-tolerate-lookup-failure?
authorization-always-allow-paths, authorization-kubeconfig< kube-api-burst# kube-api-content-type kube-api-qps
kubeconfig< leader-elect? leader-elect-lease-duration~ leader-elect-renew-deadline~ leader-elect-resource-lock
leader-elect-resource-name leader-elect-resource-namespace leader-elect-retry-period~ master
"""
_AUDIT = """
batch-buffer-size# batch-max-size# batch-max-wait~ batch-throttle-burst# batch-throttle-enable? batch-throttle-qps mode
truncate-enabled? truncate-max-batch-size# truncate-max-event-size# version
"""
_API_SERVER = """
admission-control, admission-control-config-file< advertise-address@ aggregator-reject-forwarding-redirect?
allow-privileged? anonymous-auth? api-audiences, apiserver-count# audit-log-compress? audit-log-format audit-log-maxage#
audit-log-maxbackup# audit-log-maxsize# audit-log-path audit-policy-file< audit-webhook-config-file<
audit-webhook-initial-backoff~ authentication-config< authentication-token-webhook-config-file<
authentication-token-webhook-version authorization-config< authorization-mode, authorization-policy-file<
authorization-webhook-config-file< authorization-webhook-version coordinated-leadership-lease-duration~
coordinated-leadership-renew-deadline~ coordinated-leadership-retry-period~ cors-allowed-origins, debug-socket-path
default-not-ready-toleration-seconds# default-unreachable-toleration-seconds# default-watch-cache-size#
delete-collection-workers# disable-admission-plugins, egress-selector-config-file< emulation-forward-compatible?
enable-admission-plugins, enable-aggregator-routing? enable-bootstrap-token-auth? enable-garbage-collector?
enable-logs-handler? enable-priority-and-fairness? encryption-provider-config<
encryption-provider-config-automatic-reload? endpoint-reconciler-type etcd-cafile< etcd-certfile<
etcd-compaction-interval~ etcd-count-metric-poll-period~ etcd-db-metric-poll-interval~ etcd-healthcheck-timeout~
etcd-keyfile< etcd-prefix etcd-readycheck-timeout~ etcd-servers, etcd-servers-overrides, event-ttl~ external-hostname
goaway-chance kubelet-certificate-authority< kubelet-client-certificate< kubelet-client-key<
kubelet-preferred-address-types, kubelet-timeout~ kubernetes-service-node-port# lease-reuse-duration-seconds#
livez-grace-period~ max-connection-bytes-per-sec# max-mutating-requests-inflight# max-requests-inflight#
min-request-timeout# oidc-ca-file< oidc-client-id oidc-groups-claim oidc-groups-prefix oidc-issuer-url
oidc-required-claim, oidc-signing-algs, oidc-username-claim oidc-username-prefix peer-advertise-ip peer-advertise-port
peer-ca-file< proxy-client-cert-file< proxy-client-key-file< request-timeout~ runtime-config,
runtime-config-emulation-forward-compatible? service-account-extend-token-expiration? service-account-issuer
service-account-jwks-uri service-account-key-file< service-account-lookup? service-account-max-token-expiration~
service-account-signing-endpoint service-account-signing-key-file< service-cluster-ip-range service-node-port-range
shutdown-delay-duration~ shutdown-send-retry-after? shutdown-watch-termination-grace-period~ storage-backend
storage-initialization-timeout~ storage-media-type strict-transport-security-directives, token-auth-file<
tracing-config-file< watch-cache? watch-cache-sizes,
"""
_CONTROLLER_MANAGER = """
allocate-node-cidrs? allow-untagged-cloud? attach-detach-reconcile-sync-period~ cidr-allocator-type cloud-config
cloud-provider cluster-cidr cluster-name cluster-signing-cert-file< cluster-signing-duration~ cluster-signing-key-file<
cluster-signing-kube-apiserver-client-*< cluster-signing-kubelet-*< cluster-signing-legacy-unknown-*< concurrent-*#
configure-cloud-routes? controller-shutdown-timeout~ controller-start-interval~ controllers,
disable-attach-detach-reconcile-sync? disable-force-detach-on-timeout? enable-dynamic-provisioning?
enable-garbage-collector? enable-hostpath-provisioner? enable-leader-migration? endpoint-updates-batch-period~
endpointslice-updates-batch-period~ external-cloud-volume-plugin flex-volume-plugin-dir
horizontal-pod-autoscaler-cpu-initialization-period~ horizontal-pod-autoscaler-downscale-stabilization~
horizontal-pod-autoscaler-initial-readiness-delay~ horizontal-pod-autoscaler-sync-period~
horizontal-pod-autoscaler-tolerance large-cluster-size-threshold# leader-migration-config<
legacy-service-account-token-clean-up-period~ max-endpoints-per-slice# min-resync-period~
mirroring-concurrent-service-endpoint-syncs# mirroring-endpointslice-updates-batch-period~
mirroring-max-endpoints-per-subset# namespace-sync-period~ node-cidr-mask-size# node-cidr-mask-size-ipv4#
node-cidr-mask-size-ipv6# node-eviction-rate node-monitor-grace-period~ node-monitor-period~ node-startup-grace-period~
pv-recycler-* pvclaimbinder-sync-period~ resource-quota-sync-period~ root-ca-file< route-reconciliation-period~
secondary-node-eviction-rate service-account-private-key-file< service-cluster-ip-range terminated-pod-gc-threshold#
unhealthy-zone-threshold use-service-account-credentials?
"""
_SCHEDULER = "config< pod-max-in-unschedulable-pods-duration~ write-config-to"
_ETCD = """
advertise-client-urls auth-token auth-token-ttl# auto-compaction-mode auto-compaction-retention auto-tls?
backend-batch-interval~ backend-batch-limit# backend-bbolt-freelist-type bcrypt-cost#
bootstrap-defrag-threshold-megabytes# cert-file< cipher-suites client-cert-allowed-hostname client-cert-auth?
client-cert-file< client-crl-file< client-key-file< compact-hash-check-time~ compaction-batch-limit#
compaction-sleep-interval~ config-file< corrupt-check-time~ cors data-dir discovery-* distributed-tracing-*
downgrade-check-time~ election-timeout# enable-distributed-tracing? enable-grpc-gateway? enable-log-rotation?
enable-pprof? feature-gates, force-new-cluster? grpc-keepalive-interval~ grpc-keepalive-min-time~
grpc-keepalive-timeout~ heartbeat-interval# host-whitelist initial-advertise-peer-urls initial-cluster
initial-cluster-state initial-cluster-token initial-election-tick-advance? key-file< listen-client-http-urls
listen-client-urls listen-metrics-urls listen-peer-urls log-format log-level log-outputs log-rotation-config-json logger
max-concurrent-streams# max-learners# max-request-bytes# max-txn-ops# max-wals# memory-mlock? metrics name
peer-auto-tls? peer-cert-allowed-cn peer-cert-allowed-hostname peer-cert-file< peer-client-cert-auth?
peer-client-cert-file< peer-client-key-file< peer-crl-file< peer-key-file< peer-skip-client-san-verification?
peer-trusted-ca-file< pre-vote? quota-backend-bytes# raft-read-timeout~ raft-write-timeout~ self-signed-cert-validity#
snapshot-catchup-entries# snapshot-count# socket-reuse-address? socket-reuse-port? strict-reconfig-check?
tls-max-version tls-min-version trusted-ca-file< unsafe-no-fsync? version? wal-dir warning-apply-duration~
warning-unary-request-duration~ watch-progress-notify-interval~
"""
_BOOLEANS = {
    **dict.fromkeys(("1", "t", "T", "TRUE", "true", "True"), "true"),
    **dict.fromkeys(("0", "f", "F", "FALSE", "false", "False"), "false"),
}
_MAX_SHOWN = 1000  # characters of a failure


def _kinds(*texts: str) -> dict[str, str]:
    return {(name := word.rstrip("?#~@<,")): word[len(name):] for text in texts for word in text.split()}


_KINDS = {
    ETCD: _kinds(_ETCD), SCHEDULER: _kinds(_EVERY, _CLIENTS, _SCHEDULER),
    CONTROLLER_MANAGER: _kinds(_EVERY, _CLIENTS, _CONTROLLER_MANAGER),
    API_SERVER: _kinds(
        _EVERY, _API_SERVER, *(f"audit-{backend}-{word}" for backend in ("log", "webhook") for word in _AUDIT.split())
    ),
}


class StartFailure(Fatal):
    """A component ends because of its flags or files. ``line``: its last log line, if it is not the usual one for the
    problem. ``retries``: what it logs again and again before it gives up."""

    def __init__(self, problem: str, *, line: str = "", code: int = 1, retries: str = "") -> None:
        super().__init__(" ".join(problem.split())[:_MAX_SHOWN])
        self.line, self.code, self.retries = line[:_MAX_SHOWN], code, retries[:_MAX_SHOWN]


def kind_of(program: str, flag: str) -> str | None:
    """The sign of a flag; None if the program has no such flag."""
    kinds = _KINDS[program]
    families = (kind for name, kind in kinds.items() if name.endswith("*") and flag.startswith(name[:-1]))
    return kinds[flag] if flag in kinds else next(families, None)


def read_command(program: str, words: Sequence[str], accepted: Collection[str] = ()) -> dict[str, str]:
    """The value of each flag. The words that are ``accepted`` are not checked. Raises StartFailure."""
    found: dict[str, str] = {}
    waiting, is_etcd = deque(words), program == ETCD
    while waiting:
        word = waiting.popleft()
        name, has_value, value = word.removeprefix("-").removeprefix("-").partition("=")
        if not word.startswith("-") or not name:
            raise _refused(program, f'"{program}" does not take any arguments, got ["{word}"]',
                           f'error verifying flags, "{word}" is not a valid flag')
        if not (word.startswith("--") or is_etcd or name == "v"):
            raise _refused(program, f"unknown shorthand flag: '{name[0]}' in {word}")
        name = name if is_etcd else name.replace("_", "-")
        kind = kind_of(program, name)
        if kind is None and word not in accepted:
            raise _refused(program, f"unknown flag: --{name}", f"flag provided but not defined: -{name}")
        if not has_value and kind != "?" and not waiting:
            raise _refused(program, f"flag needs an argument: --{name}", f"flag needs an argument: -{name}")
        value = value if has_value else "true" if kind == "?" else waiting.popleft()
        if word not in accepted and (problem := _problem(kind, value)):
            raise _refused(program, f'invalid argument "{value}" for "--{name}" flag: {problem}',
                           f'invalid value "{value}" for flag -{name}: parse error')
        value = _BOOLEANS.get(value, value) if kind == "?" else value
        found[name] = f"{found[name]},{value}" if kind == "," and found.get(name) else value
    return {name: value for name, value in found.items() if value}


def _refused(program: str, problem: str, of_etcd: str = "") -> StartFailure:
    if program == ETCD:
        return StartFailure(of_etcd, line=of_etcd, code=2)
    return StartFailure(problem, line=f"Error: {problem}")


def _problem(kind: str | None, value: str) -> str:
    if kind == "?" and value not in _BOOLEANS:
        return f'strconv.ParseBool: parsing "{value}": invalid syntax'
    if kind == "#" and not re.fullmatch(r"[-+]?[0-9]{1,18}", value):
        return f'strconv.ParseInt: parsing "{value}": invalid syntax'
    try:
        if kind == "~":
            parse_go_duration(value)
        elif kind == "@" and value:
            ip_address(value)
    except ValueError as error:
        return str(error) if kind == "~" else f'failed to parse IP: "{value}"'
    return ""
