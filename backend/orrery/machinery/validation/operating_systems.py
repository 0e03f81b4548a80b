"""What a Pod for Linux or for Windows may not say, stop signals, and the options of Windows containers."""

from __future__ import annotations

import re
from collections.abc import Iterator

from orrery.machinery.objects import Object
from orrery.machinery.validation import names
from orrery.machinery.validation.causes import by_rule, forbidden, invalid, not_supported, required
from orrery.machinery.validation.pod_annotations import each_container
from orrery.machinery.wire import StatusCause

_NOT_ON_WINDOWS = ("hostUsers", "hostPID", "hostIPC", "shareProcessNamespace")
_POD_CONTEXT = (
    "appArmorProfile", "seLinuxOptions", "seccompProfile", "fsGroup", "fsGroupChangePolicy", "sysctls", "runAsUser",
    "runAsGroup", "supplementalGroups", "supplementalGroupsPolicy", "seLinuxChangePolicy",
)
_CONTAINER_CONTEXT = (
    "appArmorProfile", "seLinuxOptions", "seccompProfile", "capabilities", "readOnlyRootFilesystem", "privileged",
    "allowPrivilegeEscalation", "procMount", "runAsUser", "runAsGroup",
)
_REAL_TIME = ("", *(f"+{number}" for number in range(1, 16)))
_PLAIN_SIGNALS = """
ABRT ALRM BUS CHLD CLD CONT FPE HUP ILL INT IO IOT KILL PIPE POLL PROF PWR QUIT SEGV STKFLT STOP SYS TERM TRAP TSTP TTIN
TTOU URG USR1 USR2 VTALRM WINCH XCPU XFSZ
"""
_LINUX_SIGNALS = tuple(sorted(f"SIG{name}" for name in (
    *_PLAIN_SIGNALS.split(), *(f"RTMIN{more}" for more in _REAL_TIME), *(f"RTMAX-{less}" for less in range(1, 15)),
    "RTMAX",
)))
_SIGNALS = {"linux": _LINUX_SIGNALS, "windows": ("SIGKILL", "SIGTERM")}
_LARGEST_SPEC_BYTES, _LONGEST_DOMAIN, _LONGEST_USER = 64 * 1024, 256, 104
_NET_NAME, _LABEL = r'[^\\/:*?"<>|.][^\\/:*?"<>|]{0,14}', "[a-zA-Z0-9](?:[a-zA-Z0-9-]{0,61}[a-zA-Z0-9])?"
_DOMAIN = re.compile(rf"{_NET_NAME}|{_LABEL}(?:\.{_LABEL})*")
_USER_REFUSED = re.compile(r'["/\\:;|=,+*?<>@\[\]]')


def by_system(spec: Object, field: str) -> Iterator[StatusCause]:
    """What does not fit ``spec.os``."""
    given = spec.get("os")
    system = str((given or {}).get("name") or "")
    if given is None:
        return
    if system not in _SIGNALS:
        yield not_supported(f"{field}.os", system, tuple(_SIGNALS)) if system else required(f"{field}.os.name")
        return
    if system == "windows":
        for name in _NOT_ON_WINDOWS:
            if spec.get(name) or (name in ("hostUsers", "shareProcessNamespace") and spec.get(name) is not None):
                yield forbidden(f"{field}.{name}", "cannot be set for a windows pod")
    contexts = [(field, spec, _POD_CONTEXT), *((*each, _CONTAINER_CONTEXT) for each in each_container(spec, field))]
    for path, owner, refused in contexts:
        context = owner.get("securityContext") or {}
        if system == "linux" and context.get("windowsOptions") is not None:
            yield forbidden(f"{path}.securityContext.windowsOptions", "windows options cannot be set for a linux pod")
        for name in refused if system == "windows" else ():
            if context.get(name) is not None:
                yield forbidden(f"{path}.securityContext.{name}", "cannot be set for a windows pod")


def host_processes(spec: Object, field: str) -> Iterator[StatusCause]:
    """Windows containers that are processes of the host: all of a Pod, or none."""
    whole = _is_host_process(spec)
    own = [(path, _is_host_process(container)) for path, container in each_container(spec, field)]
    for path, chosen in own:
        if None not in (whole, chosen) and whole != chosen:
            shown = str(whole).lower()
            detail = f"pod hostProcess value must be identical if both are specified, was {shown}"
            yield invalid(f"{path}.securityContext.windowsOptions.hostProcess", chosen, detail)
    count = sum(bool(whole if chosen is None else chosen) for _, chosen in own)
    if count and count != len(own):
        detail = "If pod contains any hostProcess containers then all containers must be HostProcess containers"
        yield invalid(field, "", detail)
    if count and not spec.get("hostNetwork"):
        detail = "hostNetwork must be true if pod contains any hostProcess containers"
        yield invalid(f"{field}.hostNetwork", False, detail)


def _is_host_process(owner: Object) -> bool | None:
    options = (owner.get("securityContext") or {}).get("windowsOptions") or {}
    chosen: bool | None = options.get("hostProcess")
    return chosen


def stop_signal(signal: str, where: str, system: str) -> Iterator[StatusCause]:
    """The signal that stops a container, which must exist on its system."""
    if not system:
        yield forbidden(where, "may not be set for containers with empty `spec.os.name`")
    elif signal not in _SIGNALS.get(system, ()):
        yield not_supported(where, signal, _SIGNALS.get(system, ()))


def windows_options(options: Object, path: str) -> Iterator[StatusCause]:
    """Credentials and the user of a Windows container."""
    name, spec = options.get("gmsaCredentialSpecName"), options.get("gmsaCredentialSpec")
    user = options.get("runAsUserName")
    if name is not None:
        yield from by_rule(f"{path}.gmsaCredentialSpecName", name, names.subdomain)
    if spec is not None and not spec:
        yield invalid(f"{path}.gmsaCredentialSpec", spec, "gmsaCredentialSpec cannot be an empty string")
    elif spec is not None and len(spec.encode()) > _LARGEST_SPEC_BYTES:
        detail = f"gmsaCredentialSpec size must be under {_LARGEST_SPEC_BYTES // 1024} KiB"
        yield invalid(f"{path}.gmsaCredentialSpec", spec, detail)
    if user is not None:
        yield from by_rule(f"{path}.runAsUserName", str(user), _user)


def _user(text: str) -> list[str]:
    """``DOMAIN\\user``."""
    if not text:
        return ["runAsUserName cannot be an empty string"]
    if any(ord(sign) < 32 or ord(sign) == 127 for sign in text):
        return ["runAsUserName cannot contain control characters"]
    domain, slash, user = text.rpartition("\\")
    if "\\" in domain:
        return ["runAsUserName cannot contain more than one backslash"]
    wrong = (
        (len(domain) >= _LONGEST_DOMAIN, f"Domain length must be under {_LONGEST_DOMAIN} characters"),
        (slash and not _DOMAIN.fullmatch(domain), "Domain doesn't match the NetBios nor the DNS format"),
        (not user, "User cannot be empty"),
        (len(user) > _LONGEST_USER, f"User length must not be longer than {_LONGEST_USER} characters"),
        (user and not user.strip(". "), "User cannot contain only periods or spaces"),
        (_USER_REFUSED.search(user), 'User cannot contain the following characters: "/\\:;|=,+*?<>@[]'),
    )
    return [f"runAsUserName's {problem}" for found, problem in wrong if found]
