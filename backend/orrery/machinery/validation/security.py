"""Checks of security contexts (``validatePodSpecSecurityContext``, ``ValidateSecurityContext``)."""

from __future__ import annotations

import re

from orrery.machinery.encoding.internal_json import internal
from orrery.machinery.objects import Object
from orrery.machinery.validation.causes import duplicate, forbidden, invalid, not_supported, required, too_long
from orrery.machinery.validation.operating_systems import windows_options
from orrery.machinery.validation.pod_annotations import each_container
from orrery.machinery.validation.projected_files import relative_path
from orrery.machinery.wire import StatusCause
from orrery.machinery.workloads import sysctls

_PROFILES = ("Localhost", "RuntimeDefault", "Unconfined")
_MAX_PROFILE = 4095
_SYSCTL = re.compile(r"([a-z0-9]([-_a-z0-9]*[a-z0-9])?[\./])*[a-z0-9]([-_a-z0-9]*[a-z0-9])?")
_CHOICES = {
    "fsGroupChangePolicy": ("Always", "OnRootMismatch"), "supplementalGroupsPolicy": ("Merge", "Strict"),
    "seLinuxChangePolicy": ("MountOption", "Recursive"),
}


def pod_context(spec: Object, field: str) -> list[StatusCause]:
    """Validates a Pod's security context."""
    context, path, causes = spec.get("securityContext") or {}, f"{field}.securityContext", list[StatusCause]()
    for name in ("fsGroup", "runAsUser", "runAsGroup"):
        causes += identifier(context.get(name), f"{path}.{name}")
    for at, group in enumerate(context.get("supplementalGroups") or ()):
        causes += identifier(group, f"{path}.supplementalGroups[{at}]")
    causes += _sysctls(spec, context, f"{path}.sysctls") + _choice(context, "fsGroupChangePolicy", path)
    causes += _seccomp(context, path) + _windows(context, path) + _apparmor(context, path)
    causes += _choice(context, "supplementalGroupsPolicy", path) + _choice(context, "seLinuxChangePolicy", path)
    if spec.get("hostPID") and spec.get("shareProcessNamespace"):
        detail = "ShareProcessNamespace and HostPID cannot both be enabled"
        causes.append(invalid(f"{field}.shareProcessNamespace", True, detail))
    return causes


def _choice(context: Object, name: str, path: str) -> list[StatusCause]:
    value = context.get(name)
    return [] if value in (None, *_CHOICES[name]) else [not_supported(f"{path}.{name}", value, _CHOICES[name])]


def host_users(spec: Object, field: str) -> list[StatusCause]:
    """A Pod with users of its own cannot use the host's namespaces or devices."""
    if spec.get("hostUsers") is not False:
        return []
    shared = (("hostNetwork", "hostNetwork"), ("hostPID", "HostPID"), ("hostIPC", "HostIPC"))
    fields = [f"{field}.{shown}" for name, shown in shared if spec.get(name)]
    fields += [f"{path}.volumeDevices" for path, each in each_container(spec, field) if each.get("volumeDevices")]
    return [forbidden(path, "when `hostUsers` is false") for path in fields]


def container_context(context: Object, path: str, *, host_users: bool) -> list[StatusCause]:
    """Validates a container's security context."""
    causes = identifier(context.get("runAsUser"), f"{path}.runAsUser")
    causes += identifier(context.get("runAsGroup"), f"{path}.runAsGroup")
    mount = context.get("procMount")
    if mount is not None and mount not in ("Default", "Unmasked"):
        causes.append(not_supported(f"{path}.procMount", mount, ("Default", "Unmasked")))
    elif mount == "Unmasked" and host_users:
        causes.append(invalid(f"{path}.procMount", mount, "`hostUsers` must be false to use `Unmasked`"))
    causes += _seccomp(context, path)
    if context.get("allowPrivilegeEscalation") is False:
        detail = "cannot set `allowPrivilegeEscalation` to false and "
        shown = internal(context, "SecurityContext")
        if context.get("privileged"):
            causes.append(invalid(path, shown, f"{detail}`privileged` to true"))
        if "CAP_SYS_ADMIN" in ((context.get("capabilities") or {}).get("add") or ()):
            causes.append(invalid(path, shown, f"{detail}`capabilities.Add` CAP_SYS_ADMIN"))
    return causes + _windows(context, path) + _apparmor(context, path)


def _windows(context: Object, path: str) -> list[StatusCause]:
    options = context.get("windowsOptions")
    return [] if options is None else list(windows_options(options, f"{path}.windowsOptions"))


def identifier(number: int | None, field: str) -> list[StatusCause]:
    """A user's or group's number."""
    if number is None or 0 <= number < 2**31:
        return []
    return [invalid(field, number, "must be between 0 and 2147483647, inclusive")]


def _seccomp(context: Object, path: str) -> list[StatusCause]:
    profile, where = context.get("seccompProfile"), f"{path}.seccompProfile"
    if profile is None:
        return []
    causes, local = _profile_type(profile, where, "seccompProfile"), profile.get("localhostProfile")
    if profile.get("type") == "Localhost":
        if local is None:
            return [required(f"{where}.localhostProfile", "must be set when seccomp type is Localhost")]
        return relative_path(f"{where}.localhostProfile", local)
    if local is not None:
        shown = {"Type": profile.get("type", ""), "LocalhostProfile": local}
        causes.append(invalid(f"{where}.localhostProfile", shown, "can only be set when seccomp type is Localhost"))
    return causes


def _apparmor(context: Object, path: str) -> list[StatusCause]:
    profile, where = context.get("appArmorProfile"), f"{path}.appArmorProfile"
    if profile is None:
        return []
    causes, local = _profile_type(profile, where, "appArmorProfile"), profile.get("localhostProfile")
    field = f"{where}.localhostProfile"
    if profile.get("type") != "Localhost":
        detail = "can only be set when AppArmor type is Localhost"
        return causes if causes or local is None else [invalid(field, local, detail)]
    if not local:
        return [required(field, "must be set when AppArmor type is Localhost")]
    if local != local.strip():
        causes.append(invalid(field, local, "must not be padded with whitespace"))
    return [*causes, too_long(field, _MAX_PROFILE)] if len(local) > _MAX_PROFILE else causes


def _profile_type(profile: Object, path: str, name: str) -> list[StatusCause]:
    kind = profile.get("type") or ""
    if not kind:
        return [required(f"{path}.type", f"type is required when {name} is set")]
    return [] if kind in _PROFILES else [not_supported(f"{path}.type", kind, _PROFILES)]


def _sysctls(spec: Object, context: Object, field: str) -> list[StatusCause]:
    causes: list[StatusCause] = []
    taken: list[str] = []
    for index, sysctl in enumerate(context.get("sysctls") or ()):
        name, path = str(sysctl.get("name") or ""), f"{field}[{index}].name"
        if not name:
            causes.append(required(path))
        elif len(name) > 253 or not _SYSCTL.fullmatch(name):
            detail = f"must have at most 253 characters and match regex ^{_SYSCTL.pattern}$"
            causes.append(invalid(path, name, detail))
        elif name in taken:
            causes.append(duplicate(path, name))
        taken.append(name)
        namespace = sysctls.linux_namespace(name)
        if spec.get("hostNetwork") and namespace == sysctls.NET:
            causes.append(invalid(path, name, "may not be specified when 'hostNetwork' is true"))
        elif spec.get("hostIPC") and namespace == sysctls.IPC:
            causes.append(invalid(path, name, "may not be specified when 'hostIPC' is true"))
    return causes
