"""The kubelet's command line (pure). Most flags replace a setting of its configuration file."""

from __future__ import annotations

from collections import deque
from collections.abc import Sequence

from orrery.cluster.document import ConfigError
from orrery.cluster.kubelets import SETTING_FLAGS

_OWN = ("config", "kubeconfig", "bootstrap-kubeconfig", "node-ip", "hostname-override", "node-labels")
_WITHOUT_EFFECT = ("v", "cgroup-driver")  # the runtime names the driver
_SWITCHES = (
    "anonymous-auth", "cpu-cfs-quota", "enable-debugging-handlers", "fail-swap-on", "seccomp-default",
    "serialize-image-pulls",
)
NOT_SIMULATED = frozenset("""
address authentication-token-webhook authentication-token-webhook-cache-ttl authorization-webhook-cache-authorized-ttl
authorization-webhook-cache-unauthorized-ttl cert-dir cgroup-root cgroups-per-qos cloud-provider config-dir
contention-profiling cpu-cfs-quota-period enable-controller-attach-detach enable-server enforce-node-allocatable
event-burst event-qps exit-on-lock-contention experimental-allocatable-ignore-eviction experimental-mounter-path
fail-cgroupv1 file-check-frequency hairpin-mode healthz-bind-address healthz-port http-check-frequency
image-credential-provider-bin-dir image-credential-provider-config image-service-endpoint kernel-memcg-notification
kube-api-burst kube-api-content-type kube-api-qps kube-reserved-cgroup kubelet-cgroups local-storage-capacity-isolation
lock-file log-flush-frequency logging-format make-iptables-util-chains manifest-url manifest-url-header max-open-files
maximum-dead-containers maximum-dead-containers-per-container memory-manager-policy minimum-container-ttl-duration
oom-score-adj pod-cidr port protect-kernel-defaults provider-id qos-reserved read-only-port register-node
register-with-taints registry-burst registry-qps reserved-memory resolv-conf root-dir rotate-certificates
rotate-server-certificates runtime-cgroups streaming-connection-idle-timeout system-cgroups
system-reserved-cgroup tls-cert-file tls-cipher-suites tls-min-version tls-private-key-file
topology-manager-policy-options vmodule volume-plugin-dir volume-stats-agg-period
""".split())  # noqa: SIM905


def read_flags(arguments: Sequence[str]) -> dict[str, str]:
    """By name; the last one counts. Raises ConfigError with the kubelet's message."""
    found, waiting = dict[str, str](), deque(arguments)
    while waiting:
        word = waiting.popleft()
        spelling, equals, value = word.partition("=")
        name = "v" if spelling == "-v" else spelling.removeprefix("--").replace("_", "-")
        if not word.startswith("-"):
            raise ConfigError(f"unknown command {word}")
        if name in ("help", "runonce", "version"):
            raise ConfigError(f"the flag --{name} is not simulated")
        if name in NOT_SIMULATED:
            has_value = not equals and waiting and not waiting[0].startswith("-")
            found[name] = waiting.popleft() if has_value else value
            continue
        if name not in (*_OWN, *_WITHOUT_EFFECT, *SETTING_FLAGS):
            raise ConfigError(f"failed to parse kubelet flag: unknown flag: {spelling}")
        if not equals and name not in _SWITCHES and not waiting:
            raise ConfigError(f"failed to parse kubelet flag: flag needs an argument: {spelling}")
        found[name] = value if equals else "true" if name in _SWITCHES else waiting.popleft()
    return found
