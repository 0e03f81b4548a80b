"""Annotations with a meaning for Pods: mirror Pods, costs of deletion, and older forms of security profiles
(``ValidatePodSpecificAnnotations``)."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping

from orrery.machinery.objects import Object
from orrery.machinery.validation import placement
from orrery.machinery.validation.causes import forbidden, invalid
from orrery.machinery.validation.json_annotations import TOLERATIONS, checked, list_of
from orrery.machinery.validation.projected_files import relative_path
from orrery.machinery.wire import StatusCause

MIRROR = "kubernetes.io/config.mirror"
APPARMOR = "container.apparmor.security.beta.kubernetes.io/"
SECCOMP, SECCOMP_OF = "seccomp.security.alpha.kubernetes.io/pod", "container.seccomp.security.alpha.kubernetes.io/"
DELETION_COST = "controller.kubernetes.io/pod-deletion-cost"
GROUPS = ("initContainers", "containers", "ephemeralContainers")
_COST = re.compile("0|-?[0-9]{1,10}")
_DEFAULTS = ("runtime/default", "docker/default")
_LOCAL = "localhost/"
_LONGEST_PROFILE = 4095
_TOLERATIONS = list_of("Toleration")


def of_pod(annotations: Mapping[str, str], spec: Object, path: str) -> list[StatusCause]:
    """The annotations of a Pod or template with this spec."""
    causes: list[StatusCause] = []
    if MIRROR in annotations and not spec.get("nodeName"):
        detail = "must set spec.nodeName if mirror pod annotation is set"
        causes.append(invalid(f"{path}[{MIRROR}]", annotations[MIRROR], detail))
    causes += checked(annotations, TOLERATIONS, _TOLERATIONS, placement.tolerations, path)
    if DELETION_COST in annotations and not _is_cost(annotations[DELETION_COST]):
        causes.append(invalid(f"{path}[{DELETION_COST}]", annotations[DELETION_COST], "must be a 32bit integer"))
    for key, value in annotations.items():
        if key == SECCOMP or key.startswith(SECCOMP_OF):
            causes += _seccomp(value, f"{path}.{key}")
    containers = [container.get("name") for _, container in each_container(spec, "")]
    for key, value in annotations.items():
        if key.startswith(APPARMOR):
            name, known = key.removeprefix(APPARMOR), value in ("runtime/default", "unconfined", "")
            if name not in containers:
                causes.append(invalid(f"{path}[{key}]", name, "container not found"))
            if not known and not value.startswith(_LOCAL):
                causes.append(invalid(f"{path}[{key}]", value, f'invalid AppArmor profile name: "{value}"'))
    return causes


def each_container(spec: Object, path: str) -> Iterator[tuple[str, Object]]:
    """All containers with their paths, in Kubernetes' order."""
    for group in GROUPS:
        for index, container in enumerate(spec.get(group) or ()):
            yield f"{path}.{group}[{index}]", container


def _is_cost(text: str) -> bool:
    """A number as Go prints it: without a plus sign or leading zeros."""
    return bool(_COST.fullmatch(text)) and not (text[:1] == "0" and text != "0") and -(2**31) <= int(text) < 2**31


def _seccomp(value: str, path: str) -> list[StatusCause]:
    if value in (*_DEFAULTS, "unconfined"):
        return []
    if value.startswith(_LOCAL):
        return relative_path(path, value.removeprefix(_LOCAL))
    return [invalid(path, value, "must be a valid seccomp profile")]


def against_fields(annotations: Mapping[str, str], spec: Object, path: str) -> list[StatusCause]:
    """The annotations must say the same as the fields that replaced them."""
    whole, causes = spec.get("securityContext") or {}, list[StatusCause]()
    if SECCOMP in annotations:
        where = f"{path}.securityContext.seccompProfile"
        causes += _same(annotations[SECCOMP], whole.get("seccompProfile"), "seccomp", where)
    for at, container in each_container(spec, path):
        key, own = f"{SECCOMP_OF}{container.get('name')}", container.get("securityContext") or {}
        if key in annotations:
            where = f"{at}.securityContext.seccompProfile"
            causes += _same(annotations[key], own.get("seccompProfile"), "seccomp", where)
    for at, container in each_container(spec, path) if (spec.get("os") or {}).get("name") != "windows" else ():
        key, own = f"{APPARMOR}{container.get('name')}", container.get("securityContext") or {}
        if key in annotations:
            profile = own.get("appArmorProfile") or whole.get("appArmorProfile")
            causes += _same(annotations[key], profile, "apparmor", f"{at}.securityContext.appArmorProfile")
    return causes


def with_apparmor_fields(annotations: Mapping[str, str], spec: Object) -> Object:
    """The spec of a new Pod, whose containers without an AppArmor profile get the one that their annotation names."""
    if not any(key.startswith(APPARMOR) for key in annotations) or (spec.get("os") or {}).get("name") == "windows":
        return spec
    of_whole = (spec.get("securityContext") or {}).get("appArmorProfile")

    def completed(container: Object) -> Object:
        own = container.get("securityContext") or {}
        profile = apparmor_profile(annotations.get(f"{APPARMOR}{container.get('name')}", ""))
        if profile in (None, of_whole) or own.get("appArmorProfile") is not None:
            return container
        return {**container, "securityContext": {**own, "appArmorProfile": profile}}

    return {**spec, **{group: [completed(each) for each in spec[group]] for group in GROUPS if spec.get(group)}}


def apparmor_profile(text: str) -> Object | None:
    """The profile that an annotation names; None if it names none."""
    name = text.removeprefix(_LOCAL)
    if name != text:
        valid = name and name == name.strip() and len(name) <= _LONGEST_PROFILE
        return {"type": "Localhost", "localhostProfile": name} if valid else None
    kind = {"unconfined": "Unconfined", "runtime/default": "RuntimeDefault"}.get(text)
    return {"type": kind} if kind else None


def _same(annotation: str, profile: Object | None, what: str, path: str) -> list[StatusCause]:
    if profile is None:
        return []
    kind, local = profile.get("type"), annotation.startswith(_LOCAL)
    defaults = _DEFAULTS if what == "seccomp" else _DEFAULTS[:1]
    fits = {"Unconfined": annotation == "unconfined", "RuntimeDefault": annotation in defaults, "Localhost": local}
    if not fits.get(str(kind), True):
        return [forbidden(f"{path}.type", f"{what} type in annotation and field must match")]
    if kind == "Localhost" and annotation.removeprefix(_LOCAL) != profile.get("localhostProfile"):
        return [forbidden(f"{path}.localhostProfile", f"{what} profile in annotation and field must match")]
    return []
