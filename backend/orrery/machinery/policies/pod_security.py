"""The Pod Security Standards: which levels a namespace asks for, and what of a Pod violates them.

Sources: "Pod Security Standards" in Kubernetes' documentation and ``k8s.io/pod-security-admission``, whose words these
are. Not simulated: the annotations for seccomp that versions before v1.19 knew.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping, Sequence
from typing import Any, NamedTuple

from orrery.machinery.objects import annotations_of, dig
from orrery.machinery.validation.causes import invalid
from orrery.machinery.wire import StatusCause
from orrery.machinery.workloads import sysctls

PREFIX = "pod-security.kubernetes.io/"
PRIVILEGED, BASELINE, RESTRICTED = LEVELS = ("privileged", "baseline", "restricted")
_LATEST = 1 << 30
_NO_DEFAULTS: Mapping[str, str] = {}


class SecurityLevel(NamedTuple):
    """A level in a version of the standards; ``minor`` of ``v1.minor``."""

    level: str = PRIVILEGED
    minor: int = _LATEST

    def __str__(self) -> str:
        return f"{self.level}:{'latest' if self.minor == _LATEST else f'v1.{self.minor}'}"


class Policies(NamedTuple):
    """What a namespace asks for: Pods are refused, reported to the audit log, or warned about."""

    enforce: SecurityLevel
    audit: SecurityLevel
    warn: SecurityLevel


UNRESTRICTED = Policies(SecurityLevel(), SecurityLevel(), SecurityLevel())


class ViolatedControl(NamedTuple):
    """One control of the standards that a Pod violates."""

    reason: str
    detail: str

    def __str__(self) -> str:
        return f"{self.reason} ({self.detail})"


def policies_of(
    labels: Mapping[str, str], defaults: Mapping[str, str] = _NO_DEFAULTS
) -> tuple[Policies, list[StatusCause]]:
    """The policies that the labels of a namespace ask for, and what is wrong with the labels. ``defaults`` has the same
    settings without the labels' prefix."""
    if not defaults and PREFIX not in "\n".join(labels):
        return UNRESTRICTED, []
    causes: list[StatusCause] = []
    found: dict[str, SecurityLevel] = {}
    for mode in Policies._fields:
        level = labels.get(PREFIX + mode, defaults.get(mode, PRIVILEGED))
        if level not in LEVELS:
            causes.append(_wrong(mode, level, f"must be one of {', '.join(LEVELS)}"))
            level = RESTRICTED if mode == "enforce" else PRIVILEGED
        version = labels.get(f"{PREFIX}{mode}-version", defaults.get(f"{mode}-version", "latest"))
        minor = _LATEST
        if re.fullmatch(r"v1\.(0|[1-9][0-9]{0,17})", version):
            minor = int(version[3:])
        elif version != "latest":
            causes.append(_wrong(f"{mode}-version", version, 'must be "latest" or "v1.x"'))
        found[mode] = SecurityLevel(level, minor)
    enforce, warn = found["enforce"], found["warn"]
    if PREFIX + "warn" not in labels and labels.get(PREFIX + "enforce") in (BASELINE, RESTRICTED):
        found["warn"] = SecurityLevel(enforce.level, warn.minor if f"{PREFIX}warn-version" in labels else enforce.minor)
    return Policies(**found), causes


def _wrong(label: str, value: str, why: str) -> StatusCause:
    return invalid(f"metadata.labels[{PREFIX}{label}]", value, why)


def violations(pod: Mapping[str, Any], policy: SecurityLevel) -> list[ViolatedControl]:
    """What of a Pod, or of a Pod template, violates the policy."""
    if policy.level == PRIVILEGED:
        return []
    subject = _Subject(pod, policy.minor)
    stricter = [each for each in _RESTRICTED if policy.level == RESTRICTED and each.since <= policy.minor]
    replaced = {each.instead_of for each in stricter}
    checks = [each for each in _BASELINE if each.since <= policy.minor and each.check not in replaced]
    return [found for each in (*checks, *stricter) if (found := each.check(subject)) is not None]


class _Subject:
    """A Pod under examination."""

    def __init__(self, pod: Mapping[str, Any], minor: int) -> None:
        self.annotations = annotations_of(pod)
        self.spec: Mapping[str, Any] = pod.get("spec") or {}
        self.minor = minor
        self.context: Mapping[str, Any] = self.spec.get("securityContext") or {}
        kinds = ("initContainers", "containers", "ephemeralContainers")
        self.containers = [container for kind in kinds for container in self.spec.get(kind) or ()]
        self.contexts = [(each["name"], each.get("securityContext") or {}) for each in self.containers]
        self.windows = minor >= 25 and dig(self.spec, "os", "name") == "windows"
        self.own_users = minor >= 35 and self.spec.get("hostUsers") is False

    def setters(self, wrong: Callable[[Mapping[str, Any]], object]) -> str:
        """Whose security context is ``wrong``: ``pod and containers "a", "b"``; empty if none is."""
        names = [name for name, context in self.contexts if wrong(context)]
        whose = ["pod"] if wrong(self.context) else []
        return " and ".join([*whose, _named("container", names)] if names else whose)

    def values(self, *path: str) -> list[str]:
        """What the Pod and its containers set in their security contexts, sorted."""
        contexts = (self.context, *(context for _, context in self.contexts))
        return sorted({value for context in contexts if (value := dig(context, *path)) is not None})


def _quoted(values: Sequence[str]) -> str:
    return ", ".join(f'"{value}"' for value in values)


def _named(noun: str, names: Sequence[str]) -> str:
    return f"{noun}{'' if len(names) == 1 else 's'} {_quoted(names)}"


def _uses(noun: str, names: Sequence[str]) -> str:
    return f"{_named(noun, names)} {'uses' if len(names) == 1 else 'use'}"


# -- baseline


def _apparmor(pod: _Subject) -> ViolatedControl | None:
    def wrong(context: Mapping[str, Any]) -> bool:
        return dig(context, "appArmorProfile", "type", default="Localhost") not in _PROFILES

    prefix = "container.apparmor.security.beta.kubernetes.io/"
    annotations = [
        f'{key}="{value}"' for key, value in sorted(pod.annotations.items())
        if key.startswith(prefix) and value not in ("", "runtime/default") and not value.startswith("localhost/")
    ]
    noted = f"annotation{'s' if len(annotations) > 1 else ''}" if annotations else ""
    setters = " and ".join(filter(None, (pod.setters(wrong), noted)))
    if not setters:
        return None
    values = [*(each for each in pod.values("appArmorProfile", "type") if each not in _PROFILES), *annotations]
    reason = f"forbidden AppArmor profile{'s' if len(values) > 1 else ''}"
    return ViolatedControl(reason, f"{setters} must not set AppArmor profile type to {_quoted(values)}")


def _capabilities(pod: _Subject) -> ViolatedControl | None:
    return _added("non-default capabilities", pod, _DEFAULT_CAPABILITIES)


def _added(reason: str, pod: _Subject, allowed: frozenset[str]) -> ViolatedControl | None:
    adding = {name: set(dig(context, "capabilities", "add", default=())) - allowed for name, context in pod.contexts}
    names, added = [name for name, more in adding.items() if more], sorted(set().union(*adding.values()))
    if not names:
        return None
    who = _named("container", names)
    return ViolatedControl(reason, f"{who} must not include {_quoted(added)} in securityContext.capabilities.add")


def _host_namespaces(pod: _Subject) -> ViolatedControl | None:
    shared = [f"{field}=true" for field in ("hostNetwork", "hostPID", "hostIPC") if pod.spec.get(field)]
    return ViolatedControl("host namespaces", ", ".join(shared)) if shared else None


def _host_paths(pod: _Subject) -> ViolatedControl | None:
    names = [volume["name"] for volume in pod.spec.get("volumes") or () if volume.get("hostPath")]
    return ViolatedControl("hostPath volumes", _named("volume", names)) if names else None


def _host_ports(pod: _Subject) -> ViolatedControl | None:
    ports = {each["name"]: [port["hostPort"] for port in each.get("ports") or () if port.get("hostPort")]
             for each in pod.containers}
    names = [name for name, own in ports.items() if own]
    used = sorted({str(port) for own in ports.values() for port in own})
    if not names:
        return None
    noun = "hostPort" if len(used) == 1 else "hostPorts"
    return ViolatedControl("hostPort", f"{_uses('container', names)} {noun} {', '.join(used)}")


def _host_probes(pod: _Subject) -> ViolatedControl | None:
    handlers = (("livenessProbe",), ("readinessProbe",), ("startupProbe",), ("lifecycle", "postStart"),
                ("lifecycle", "preStop"))
    hosts = {
        each["name"]: {host for path in handlers for kind in ("httpGet", "tcpSocket")
                       if (host := dig(each, *path, kind, "host"))}
        for each in pod.containers
    }
    names = sorted(name for name, own in hosts.items() if own)
    if not names:
        return None
    reason, used = "probe or lifecycle host", sorted(set().union(*hosts.values()))
    return ViolatedControl(reason, f"{_uses('container', names)} {_named(reason, used)}")


def _privileged(pod: _Subject) -> ViolatedControl | None:
    who = pod.setters(lambda context: context.get("privileged"))
    return ViolatedControl("privileged", f"{who} must not set securityContext.privileged=true") if who else None


def _proc_mount(pod: _Subject) -> ViolatedControl | None:
    return None if pod.own_users else _proc_mount_for_all(pod)


def _proc_mount_for_all(pod: _Subject) -> ViolatedControl | None:
    who = pod.setters(lambda context: context.get("procMount", "Default") != "Default")
    return ViolatedControl("procMount", f'{who} must not set securityContext.procMount to "Unmasked"') if who else None


def _seccomp(pod: _Subject) -> ViolatedControl | None:
    who = pod.setters(lambda context: dig(context, "seccompProfile", "type", default="Localhost") not in _PROFILES)
    if not who:
        return None
    values = [each for each in pod.values("seccompProfile", "type") if each not in _PROFILES]
    text = f"{who} must not set securityContext.seccompProfile.type to {_quoted(values)}"
    return ViolatedControl("seccompProfile", text)


def _selinux(pod: _Subject) -> ViolatedControl | None:
    allowed = {"", "container_t", "container_init_t", "container_kvm_t"}
    allowed |= {"container_engine_t"} if pod.minor >= 31 else set()

    def wrong(context: Mapping[str, Any]) -> bool:
        options = context.get("seLinuxOptions") or {}
        return options.get("type", "") not in allowed or bool(options.get("user") or options.get("role"))

    who = pod.setters(wrong)
    if not who:
        return None
    types = [each for each in pod.values("seLinuxOptions", "type") if each not in allowed]
    why = [_named("type", types)] if types else []
    why += [f"{field} may not be set" for field in ("user", "role") if any(pod.values("seLinuxOptions", field))]
    return ViolatedControl("seLinuxOptions", f"{who} set forbidden securityContext.seLinuxOptions: {'; '.join(why)}")


def _sysctls(pod: _Subject) -> ViolatedControl | None:
    asked = [each["name"] for each in pod.context.get("sysctls") or ()]
    forbidden = [name for name in asked if sysctls.SAFE.get(name, _LATEST + 1) > pod.minor]
    return ViolatedControl("forbidden sysctls", ", ".join(forbidden)) if forbidden else None


def _host_process(pod: _Subject) -> ViolatedControl | None:
    who = pod.setters(lambda context: dig(context, "windowsOptions", "hostProcess"))
    why = f"{who} must not set securityContext.windowsOptions.hostProcess=true"
    return ViolatedControl("hostProcess", why) if who else None


# -- restricted


def _privilege_escalation(pod: _Subject) -> ViolatedControl | None:
    names = [name for name, context in pod.contexts if context.get("allowPrivilegeEscalation") is not False]
    if pod.windows or not names:
        return None
    detail = f"{_named('container', names)} must set securityContext.allowPrivilegeEscalation=false"
    return ViolatedControl("allowPrivilegeEscalation != false", detail)


def _all_capabilities(pod: _Subject) -> ViolatedControl | None:
    if pod.windows:
        return None
    reason = "unrestricted capabilities"
    keeping = [name for name, each in pod.contexts if "ALL" not in dig(each, "capabilities", "drop", default=())]
    details = [f'{_named("container", keeping)} must set securityContext.capabilities.drop=["ALL"]'] if keeping else []
    if (added := _added(reason, pod, frozenset({"NET_BIND_SERVICE"}))) is not None:
        details.append(added.detail)
    return ViolatedControl(reason, "; ".join(details)) if details else None


def _volume_types(pod: _Subject) -> ViolatedControl | None:
    types = {
        volume["name"]: next((kind for kind in volume if kind != "name"), "emptyDir")
        for volume in pod.spec.get("volumes") or ()
    }
    names = [name for name, kind in types.items() if kind not in _VOLUMES]
    if not names:
        return None
    used = sorted({types[name] for name in names})
    text = f"{_uses('volume', names)} {_named('restricted volume type', used)}"
    return ViolatedControl("restricted volume types", text)


def _non_root(pod: _Subject) -> ViolatedControl | None:
    if pod.own_users:
        return None
    reason, field = "runAsNonRoot != true", "securityContext.runAsNonRoot"
    if who := pod.setters(lambda context: context.get("runAsNonRoot") is False):
        return ViolatedControl(reason, f"{who} must not set {field}=false")
    names = [name for name, context in pod.contexts if context.get("runAsNonRoot") is None]
    if pod.context.get("runAsNonRoot") or not names:
        return None
    return ViolatedControl(reason, f"pod or {_named('container', names)} must set {field}=true")


def _root_user(pod: _Subject) -> ViolatedControl | None:
    who = "" if pod.own_users else pod.setters(lambda context: context.get("runAsUser") == 0)
    return ViolatedControl("runAsUser=0", f"{who} must not set runAsUser=0") if who else None


def _some_seccomp(pod: _Subject) -> ViolatedControl | None:
    if pod.windows:
        return None
    if (wrong := _seccomp(pod)) is not None:
        return wrong
    names = [name for name, context in pod.contexts if not context.get("seccompProfile")]
    if pod.context.get("seccompProfile") or not names:
        return None
    needed = 'must set securityContext.seccompProfile.type to "RuntimeDefault" or "Localhost"'
    return ViolatedControl("seccompProfile", f"pod or {_named('container', names)} {needed}")


_PROFILES = ("RuntimeDefault", "Localhost")
_DEFAULT_CAPABILITIES = frozenset({
    "AUDIT_WRITE", "CHOWN", "DAC_OVERRIDE", "FOWNER", "FSETID", "KILL", "MKNOD", "NET_BIND_SERVICE", "SETFCAP",
    "SETGID", "SETPCAP", "SETUID", "SYS_CHROOT",
})
_VOLUMES = (
    "configMap", "csi", "downwardAPI", "emptyDir", "ephemeral", "image", "persistentVolumeClaim", "projected", "secret",
)


class _Control(NamedTuple):
    check: Callable[[_Subject], ViolatedControl | None]
    since: int = 0
    instead_of: Callable[[_Subject], ViolatedControl | None] | None = None


_BASELINE = (  # both in the order of their names in Kubernetes, which is the order of the messages
    _Control(_apparmor),
    _Control(_capabilities),
    _Control(_host_namespaces),
    _Control(_host_paths),
    _Control(_host_ports),
    _Control(_host_probes, since=34),
    _Control(_privileged),
    _Control(_proc_mount),
    _Control(_selinux),
    _Control(_seccomp, since=19),
    _Control(_sysctls),
    _Control(_host_process),
)
_RESTRICTED = (
    _Control(_privilege_escalation, since=8),
    _Control(_all_capabilities, since=22, instead_of=_capabilities),
    _Control(_proc_mount_for_all, since=35, instead_of=_proc_mount),
    _Control(_volume_types, instead_of=_host_paths),
    _Control(_non_root),
    _Control(_root_user, since=23),
    _Control(_some_seccomp, since=19, instead_of=_seccomp),
)
