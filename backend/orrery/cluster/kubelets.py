"""``KubeletConfiguration``, a document next to the cluster's own: the settings of all kubelets. ``kubelet_flags`` reads
them from the flags in kubeadm's documents."""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping
from dataclasses import replace
from typing import Any

from orrery.cluster import resource_managers
from orrery.cluster.config import ClusterConfig, WorkerConfig
from orrery.cluster.document import ConfigError, Field
from orrery.kernel import HOUR, MINUTE, SECOND
from orrery.machinery.quantity import is_valid, nano, units
from orrery.machinery.time import duration_setting
from orrery.machinery.workloads import sysctls
from orrery.node.kubelet.api.configz import GATES, NEVER_VERIFY, VERIFY
from orrery.node.kubelet.backoff import MAX_NS
from orrery.node.kubelet.config import KubeletConfig, ShutdownPeriod
from orrery.node.kubelet.resources.eviction import DEFAULTS, OFF, SIGNALS

GROUP = "kubelet.config.k8s.io"
API_VERSION = f"{GROUP}/v1beta1"
KIND = "KubeletConfiguration"
_SYSCTL_PATTERN = re.compile(r"([a-z0-9]([-_a-z0-9]*[a-z0-9])?[./])*([a-z0-9][-_a-z0-9]*)?[a-z0-9*]")

_MAX_PODS = 1000
_YEAR_NS = 365 * 24 * HOUR
_CPUS = re.compile(r"\d{1,3}(-\d{1,3})?(,\d{1,3}(-\d{1,3})?)*")
_EFFECTS = ("NoSchedule", "PreferNoSchedule", "NoExecute")
_VERIFYING = (VERIFY, "NeverVerifyAllowlistedImages", "AlwaysVerify")  # alike here, because no image is preloaded
_BETA_GATES = ("PodLevelResourceManagers",)  # the others are alpha
_RESERVED = ("cpu", "memory", "ephemeral-storage", "pid")

# The fields of ``KubeletConfig`` that simple settings set. After a dot follows a part of a field.
_SIMPLE: Mapping[str, tuple[str, Callable[[Field], Any]]] = {
    "allowedUnsafeSysctls": ("unsafe_sysctls", lambda field: tuple(map(_sysctl_pattern, field.list()))),
    "authentication.anonymous.enabled": ("anonymous", Field.flag),
    "authentication.webhook.cacheTTL": ("access_times.token_ns", Field.span_ns),
    "authorization.mode": ("allows_all", lambda field: field.choice("Webhook", "AlwaysAllow") != "Webhook"),
    "authorization.webhook.cacheAuthorizedTTL": ("access_times.allowed_ns", Field.span_ns),
    "authorization.webhook.cacheUnauthorizedTTL": ("access_times.denied_ns", Field.span_ns),
    "clusterDNS": ("dns.server", lambda field: field.list()[0].ip()),
    "clusterDomain": ("dns.domain", Field.name),
    "containerLogMonitorInterval": ("log_check_ns", lambda field: field.span_ns(3 * SECOND)),
    "cpuCFSQuota": ("cpu_quota", Field.flag),
    "crashLoopBackOff.maxContainerRestartPeriod": ("restart_most_ns", lambda field: field.span_ns(SECOND, MAX_NS)),
    "enableDebuggingHandlers": ("debugging", Field.flag),
    "failSwapOn": ("fail_swap_on", Field.flag),
    "imagePullCredentialsVerificationPolicy": (
        "verifies_pulls", lambda field: field.choice(NEVER_VERIFY, *_VERIFYING) != NEVER_VERIFY
    ),
    "maxParallelImagePulls": ("pulls_most", lambda field: field.integer(1)),
    "nodeLeaseDurationSeconds": ("lease_duration_s", lambda field: field.integer(0, 24 * 3600) or 40),
    "nodeStatusMaxImages": ("status_images", lambda field: field.integer(-1)),
    "podsPerCore": ("pods_per_core", lambda field: field.integer(0)),
    "registerWithTaints": ("taints", lambda field: taints_of(field)),
    "runtimeRequestTimeout": ("runtime_timeout_ns", lambda field: field.span_ns(SECOND, 24 * HOUR)),
    "containerLogMaxFiles": ("log_files", lambda field: field.integer(2, 10_000)),
    "containerLogMaxSize": ("log_bytes", lambda field: max(1, units(field.amount()))),
    "evictionMaxPodGracePeriod": ("eviction_grace_s", lambda field: field.integer(0, 24 * 3600)),
    "evictionPressureTransitionPeriod": ("eviction_transition_ns", lambda field: field.span_ns(0, HOUR)),
    "imageGCHighThresholdPercent": ("image_high_percent", lambda field: field.integer(0, 100)),
    "imageGCLowThresholdPercent": ("image_low_percent", lambda field: field.integer(0, 100)),
    "imageMaximumGCAge": ("image_most_ns", lambda field: field.span_ns(0, _YEAR_NS)),
    "imageMinimumGCAge": ("image_least_ns", lambda field: field.span_ns(0, _YEAR_NS)),
    "nodeStatusReportFrequency": ("report_interval_ns", lambda field: field.span_ns(SECOND, HOUR)),
    "nodeStatusUpdateFrequency": ("status_interval_ns", lambda field: field.span_ns(SECOND, HOUR)),
    "podPidsLimit": ("pids_most", lambda field: max(0, field.integer(-1, 1 << 22))),  # -1: no limit
    "seccompDefault": ("seccomp_default", Field.flag),
    "serializeImagePulls": ("serialize_image_pulls", Field.flag),
    "shutdownGracePeriodByPodPriority": ("shutdown_periods", lambda field: _periods(field)),
    "shutdownGracePeriod": ("shutdown_ns", lambda field: field.span_ns(0, HOUR)),
    "shutdownGracePeriodCriticalPods": ("critical_ns", lambda field: field.span_ns(0, HOUR)),
    "syncFrequency": ("sync_interval_ns", lambda field: field.span_ns(SECOND, HOUR)),
    **resource_managers.SETTINGS,
}

# The settings that flags set. Of those with a sign, the flag lists names and values.
SETTING_FLAGS = {
    "allowed-unsafe-sysctls": ("allowedUnsafeSysctls", ","), "eviction-hard": ("evictionHard", "<"),
    "container-log-max-files": ("containerLogMaxFiles", ""), "container-log-max-size": ("containerLogMaxSize", ""),
    "eviction-max-pod-grace-period": ("evictionMaxPodGracePeriod", ""),
    "eviction-minimum-reclaim": ("evictionMinimumReclaim", "="),
    "eviction-pressure-transition-period": ("evictionPressureTransitionPeriod", ""),
    "eviction-soft": ("evictionSoft", "<"), "eviction-soft-grace-period": ("evictionSoftGracePeriod", "="),
    "image-gc-high-threshold": ("imageGCHighThresholdPercent", ""),
    "image-gc-low-threshold": ("imageGCLowThresholdPercent", ""),
    "minimum-image-ttl-duration": ("imageMinimumGCAge", ""),
    "kube-reserved": ("kubeReserved", "="), "max-pods": ("maxPods", ""), "pod-max-pids": ("podPidsLimit", ""),
    "reserved-cpus": ("reservedSystemCPUs", ""), "seccomp-default": ("seccompDefault", ""),
    "serialize-image-pulls": ("serializeImagePulls", ""), "sync-frequency": ("syncFrequency", ""),
    "system-reserved": ("systemReserved", "="), "cluster-dns": ("clusterDNS", ","),
    "cluster-domain": ("clusterDomain", ""), "cpu-cfs-quota": ("cpuCFSQuota", ""), "pods-per-core": ("podsPerCore", ""),
    "enable-debugging-handlers": ("enableDebuggingHandlers", ""), "node-status-max-images": ("nodeStatusMaxImages", ""),
    "node-status-update-frequency": ("nodeStatusUpdateFrequency", ""),
    "runtime-request-timeout": ("runtimeRequestTimeout", ""),
    "feature-gates": ("featureGates", "="), "cpu-manager-policy": ("cpuManagerPolicy", ""),
    "cpu-manager-policy-options": ("cpuManagerPolicyOptions", "="),
    "cpu-manager-reconcile-period": ("cpuManagerReconcilePeriod", ""),
    "topology-manager-policy": ("topologyManagerPolicy", ""), "topology-manager-scope": ("topologyManagerScope", ""),
    "fail-swap-on": ("failSwapOn", ""), "pod-manifest-path": ("staticPodPath", ""),
    "container-runtime-endpoint": ("containerRuntimeEndpoint", ""), "authorization-mode": ("authorization.mode", ""),
    "anonymous-auth": ("authentication.anonymous.enabled", ""),
    "client-ca-file": ("authentication.x509.clientCAFile", ""),
}


def kubelet_settings(document: Field) -> dict[str, Any]:
    """What a document sets, for ``configured``. Many of its more than 100 settings have no effect. Raises
    ConfigError."""
    found: dict[str, Any] = {}
    pods, cpus = document.get("maxPods"), document.get("reservedSystemCPUs")
    if pods is not None and pods.value:
        found["pods_most"] = pods.integer(1, _MAX_PODS)
    for key, (name, read) in _SIMPLE.items():
        field = given_setting(document, key)
        if field is not None:
            found[name] = read(field)
    if "status_interval_ns" in found:
        found.setdefault("report_interval_ns", found["status_interval_ns"])
    if found.get("pulls_most", 1) > 1 and found.setdefault("serialize_image_pulls", False):
        raise document.error("maxParallelImagePulls cannot be above 1 while serializeImagePulls is true")
    if found.get("critical_ns", 0) > found.get("shutdown_ns", 0):
        raise document.error("shutdownGracePeriodCriticalPods is part of shutdownGracePeriod and cannot be longer")
    if found.get("shutdown_periods") and found.get("shutdown_ns"):
        raise document.error("shutdownGracePeriodByPodPriority replaces shutdownGracePeriod; remove one of them")
    high, low = found.get("image_high_percent", 85), found.get("image_low_percent", 80)
    if low >= high:
        raise document.error(f"imageGCLowThresholdPercent ({low}) must be below imageGCHighThresholdPercent ({high})")
    if found.get("image_most_ns") and found["image_most_ns"] <= found.get("image_least_ns", 2 * MINUTE):
        raise document.error("imageMaximumGCAge must be longer than imageMinimumGCAge, which is 2m by default")
    for key, name in (("systemReserved", "system_reserved"), ("kubeReserved", "kube_reserved")):
        field = document.get(key)
        if field is not None:
            found[name] = {resource: _reserved(resource, item) for resource, item in field.items()}
    if cpus is not None and cpus.value:
        if not _CPUS.fullmatch(str(cpus.value)):
            raise cpus.error(f"{cpus.value!r} is not a list of CPUs; for example, write 0-1,3")
        found["reserved_cpus"] = str(cpus.value)
    return found | _eviction(document) | _gates(document)


def _gates(document: Field) -> dict[str, bool]:
    """The feature gates that have an effect; others are ignored."""
    field = document.get("featureGates")
    given = {name: resource_managers.is_on(item) for name, item in field.items()} if field is not None else {}
    states = {name: given.get(gate, given.get("AllBeta" if gate in _BETA_GATES else "AllAlpha"))
              for gate, name in GATES.items()}
    return {name: state for name, state in states.items() if state is not None}


def given_setting(document: Field, path: str) -> Field | None:
    """A setting, unless it is missing, empty or ``0s``, which all mean the default."""
    field: Field | None = document
    for name in path.split("."):
        field = field.get(name) if field is not None else None
    if field is None or field.value in ("", []):
        return None
    is_zero = isinstance(field.value, str) and field.value.endswith("s") and duration_setting(field.value) == 0
    return None if is_zero else field


def configured(node: KubeletConfig, settings: Mapping[str, Any]) -> KubeletConfig:
    """The configuration of a node with the settings for all nodes."""

    def parts(name: str) -> dict[str, Any]:
        return {key.partition(".")[2]: value for key, value in settings.items() if key.startswith(f"{name}.")}

    whole = {key: value for key, value in settings.items() if "." not in key}
    return replace(node, **{
        **whole,
        "dns": replace(node.dns, **parts("dns")), "access_times": node.access_times._replace(**parts("access_times")),
        "taints": (*node.taints, *whole.get("taints", ())), "managers": node.managers._replace(**parts("managers")),
    })


def machine_of(worker: WorkerConfig, node: KubeletConfig) -> KubeletConfig:
    """The configuration of a node with a worker's hardware."""
    return replace(
        node, cpu=worker.cpu, memory=worker.memory, storage=worker.storage, numa_nodes=worker.numa_nodes,
        threads=worker.threads, huge_pages=worker.huge_pages,
    )


def settings_for(config: ClusterConfig, name: str) -> dict[str, Any]:
    """The settings of one node: those for all, and its own. The managers are only for Linux."""
    worker = next((each for each in config.workers if each.name == name), WorkerConfig(name, ""))
    settings = {**config.kubelet, **worker.kubelet}
    return {key: value for key, value in settings.items() if worker.os == "linux" or not key.startswith("managers.")}


def check_nodes(config: ClusterConfig) -> None:
    """Raises ConfigError if the kubelet of a node would not start."""
    workers = {worker.name: worker for worker in config.workers}
    for name in config.node_names:
        node = KubeletConfig(node_name=name, pod_cidr="")
        node = configured(machine_of(workers[name], node) if name in workers else node, settings_for(config, name))
        if problem := resource_managers.node_problem(node):
            raise ConfigError(f"{name}: {problem}")


def taints_of(field: Field) -> tuple[dict[str, str], ...]:
    """The taints that a node registers with."""
    return tuple(map(_taint, field.list()))


def _taint(taint: Field) -> dict[str, str]:
    result = {"key": taint.need("key", "dedicated").text()}
    value = taint.get("value")
    if value is not None:
        result["value"] = value.text()
    result["effect"] = taint.need("effect", "NoSchedule").choice(*_EFFECTS)
    taint.done()
    return result


def _periods(field: Field) -> tuple[ShutdownPeriod, ...]:
    """The priorities from which on Pods get a time of their own."""
    found = []
    for item in field.list():
        priority = item.need("priority", "priority: 100000").integer(-(2**31), 2**31 - 1)
        seconds = item.need("shutdownGracePeriodSeconds", "shutdownGracePeriodSeconds: 30").integer(0, 24 * 3600)
        item.done()
        found.append(ShutdownPeriod(priority, seconds * SECOND))
    return tuple(found)


def _eviction(document: Field) -> dict[str, Any]:
    """The thresholds below which Pods are evicted."""
    found: dict[str, Any] = {}
    merges = document.get("mergeDefaultEvictionSettings")
    for key, name, read in (
        ("evictionHard", "eviction_hard", _threshold), ("evictionSoft", "eviction_soft", _threshold),
        ("evictionMinimumReclaim", "eviction_reclaim", _minimum),
    ):
        field = document.get(key)
        if field is not None:
            found[name] = {signal: read(item) for signal, item in field.items() if _is_signal(signal, item)}
    if merges is not None and merges.flag():
        found["eviction_hard"] = {**DEFAULTS, **found.get("eviction_hard", {})}
    grace = document.get("evictionSoftGracePeriod")
    if grace is not None:
        spans = {signal: item.span_ns(0, None) for signal, item in grace.items() if _is_signal(signal, item)}
        found["eviction_soft_ns"] = spans
    for signal, threshold in found.get("eviction_soft", {}).items():
        if threshold not in OFF and signal not in found.get("eviction_soft_ns", {}):
            raise document.error(f"the soft threshold {signal} needs a grace period; add it to evictionSoftGracePeriod")
    return found


def _is_signal(name: str, item: Field) -> bool:
    """Whether the signal is simulated. Raises ConfigError if it does not exist."""
    if name not in SIGNALS and name not in ("containerfs.available", "containerfs.inodesFree",
                                            "allocatableMemory.available"):
        raise item.error(f"{name} is not an eviction signal; use one of {', '.join(SIGNALS)}")
    return name in SIGNALS


def _sysctl_pattern(item: Field) -> str:
    text = item.text()
    if len(text) > 253 or not _SYSCTL_PATTERN.fullmatch(text):
        raise item.error(f"{text} is not a kernel parameter or a pattern; for example, write net.core.*")
    if not sysctls.linux_namespace(text):
        raise item.error(f'the sysctls "{text}" are not known to be namespaced; for example, write net.core.*')
    return text


def _reserved(resource: str, item: Field) -> str:
    if resource not in _RESERVED:
        raise item.error(f"{resource} cannot be reserved; use one of {', '.join(_RESERVED)}")
    return item.amount()


def _threshold(item: Field) -> str:
    """A quantity, or a percentage."""
    text = str(item.value)
    if text.endswith("%"):
        try:
            if 0 <= float(text[:-1]) <= 100:
                return text
        except ValueError:
            pass
        raise item.error(f"{text} is not a percentage; for example, write 10%")
    return item.amount()


def _minimum(item: Field) -> str:
    """What is reclaimed beyond a threshold. Unlike a threshold, it may be the quantity 0, but not 0%."""
    text = str(item.value)
    if is_valid(text) and nano(text) == 0:
        return text
    if _threshold(item).endswith("%") and float(text[:-1]) == 0:
        raise item.error("a minimum reclaim in percent must be positive; write 0 for none")
    return text


def kubelet_flags(document: Field) -> Field | None:
    """The flags in ``nodeRegistration.kubeletExtraArgs`` of an InitConfiguration or JoinConfiguration, as a
    KubeletConfiguration; None if it sets none that have an effect."""
    registration = document.get("nodeRegistration")
    given = registration.get("kubeletExtraArgs") if registration is not None else None
    if given is None:
        return None
    pairs = [(one.need("name", "max-pods").text(), one.need("value", '"50"')) for one in given.value] if isinstance(
        given.value, list) else given.items()
    found = Field({}, given.line, given.path)
    for name, value in pairs:
        found = _with_flag(found, name, value) if name in SETTING_FLAGS else found
    return found if found.value else None


def with_flags(document: Field, flags: Mapping[str, str]) -> Field:
    """A KubeletConfiguration in which flags have replaced their settings."""
    for name, value in flags.items():
        document = _with_flag(document, name, Field(value, 0, f"--{name}"))
    return document


def _with_flag(document: Field, flag: str, value: Field) -> Field:
    def changed(section: Field, name: str, *inner: str) -> Field:
        new = changed(section.get(name) or Field({}), *inner) if inner else _flag(value, SETTING_FLAGS[flag][1])
        return Field({**dict(section.items()), name: new}, section.line, section.path)

    return changed(document, *SETTING_FLAGS[flag][0].split("."))


def _flag(value: Field, sign: str) -> Field:
    """The value of a flag as the setting has it."""
    text = str(value.value)

    def made(content: object) -> Field:
        return Field(content, value.line, value.path)

    if sign == ",":
        return made([made(part) for part in text.split(",") if part])
    if sign:
        parts = [part.partition(sign) for part in text.split(",") if part]
        return made({name.strip(): made(amount.strip()) for name, _, amount in parts})
    return made(int(text) if re.fullmatch(r"-?\d{1,9}", text) else {"true": True, "false": False}.get(text, text))
