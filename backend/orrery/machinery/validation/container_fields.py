"""Checks of a container's ports, variables and volumes."""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from orrery.machinery.objects import Object
from orrery.machinery.validation import names, references
from orrery.machinery.validation.causes import (
    duplicate,
    forbidden,
    invalid,
    named,
    not_found,
    not_supported,
    required,
)
from orrery.machinery.validation.projected_files import relative_path
from orrery.machinery.validation.references import no_backsteps
from orrery.machinery.wire import StatusCause

Items = Sequence[Object]
Volumes = Mapping[str, Object]
"""The Pod's volumes by name."""

PROTOCOLS = ("SCTP", "TCP", "UDP")
PROPAGATIONS = ("Bidirectional", "HostToContainer", "None")
_READ_ONLY = ("Disabled", "Enabled", "IfPossible")
_SOURCES = "`fieldRef`, `resourceFieldRef`, `configMapKeyRef`, `secretKeyRef` or `fileKeyRef`"
_BIND_OPTIONS = ("nodev", "noexec", "nosuid")


def image_padding(container: Object, path: str) -> list[StatusCause]:
    """Spaces around the name of an image."""
    image = str(container.get("image") or "")
    detail = "must not have leading or trailing whitespace"
    return [] if image == image.strip() else [invalid(f"{path}.image", image, detail)]


def ports(listed: Items, field: str) -> list[StatusCause]:
    causes: list[StatusCause] = []
    taken: list[str] = []
    for index, port in enumerate(listed):
        path = f"{field}[{index}]"
        name = port.get("name")
        if name:
            problems = [invalid(f"{path}.name", name, problem) for problem in names.port_name(name)]
            causes += problems or ([duplicate(f"{path}.name", name)] if name in taken else [])
            taken.append(name)
        number = port.get("containerPort")
        if not number:
            causes.append(required(f"{path}.containerPort"))
        else:
            causes += [invalid(f"{path}.containerPort", number, p) for p in names.port_number(number)]
        if port.get("hostPort"):
            causes += [invalid(f"{path}.hostPort", port["hostPort"], p) for p in names.port_number(port["hostPort"])]
        protocol = port.get("protocol", "TCP")
        if protocol not in PROTOCOLS:
            causes.append(not_supported(f"{path}.protocol", protocol, PROTOCOLS))
    return causes


def host_ports(containers: Items, field: str) -> list[StatusCause]:
    """Ports of the node that several containers claim."""
    causes: list[StatusCause] = []
    taken: list[str] = []
    for at, container in enumerate(containers):
        for index, port in enumerate(container.get("ports") or ()):
            if port.get("hostPort"):
                used = f"{port.get('protocol', 'TCP')}/{port.get('hostIP', '')}/{port['hostPort']}"
                if used in taken:
                    causes.append(duplicate(f"{field}[{at}].ports[{index}].hostPort", used))
                taken.append(used)
    return causes


def variables(listed: Items, field: str) -> list[StatusCause]:
    """Validates ``env``."""
    causes: list[StatusCause] = []
    for index, item in enumerate(listed):
        name, source, path = item.get("name"), item.get("valueFrom"), f"{field}[{index}].valueFrom"
        causes += named(f"{field}[{index}].name", name or "", names.variable)
        if source is None:
            continue
        causes += references.value_source(source, path)
        if not source:
            causes.append(invalid(path, "", f"must specify one of: {_SOURCES}"))
        elif item.get("value"):
            causes.append(invalid(path, "", "may not be specified when `value` is not empty"))
        elif len(source) > 1:
            causes.append(invalid(path, "", "may not have more than one field specified at a time"))
    return causes


def mounts(container: Object, field: str, volumes: Volumes) -> list[StatusCause]:
    """Validates ``volumeMounts``."""
    causes: list[StatusCause] = []
    taken: list[str] = []
    devices = {device.get("name"): device.get("devicePath") for device in container.get("volumeDevices") or ()}
    for index, mount in enumerate(container.get("volumeMounts") or ()):
        path, name, target = f"{field}[{index}]", mount.get("name") or "", mount.get("mountPath") or ""
        if not name:
            causes.append(required(f"{path}.name"))
        if name not in volumes:
            causes.append(not_found(f"{path}.name", name))
        if not target:
            causes.append(required(f"{path}.mountPath"))
        if target in taken:
            causes.append(invalid(f"{path}.mountPath", target, "must be unique"))
        taken.append(target)
        if name in devices:
            causes.append(invalid(f"{path}.name", name, "must not already exist in volumeDevices"))
        if target in devices.values():
            causes.append(invalid(f"{path}.mountPath", target, "must not already exist as a path in volumeDevices"))
        causes += _parts(mount, path, field) + _modes(mount, field, container)
        causes += _bind_options(mount, path, volumes.get(name) or {})
    return causes


def _parts(mount: Object, path: str, listed: str) -> list[StatusCause]:
    """``subPath`` and ``subPathExpr``. For some of a mount's fields Kubernetes names the list, not the mount."""
    part, expression = str(mount.get("subPath") or ""), str(mount.get("subPathExpr") or "")
    causes = relative_path(f"{listed}.subPath", part)
    if part and expression:
        causes.append(invalid(f"{path}.subPathExpr", expression, "subPathExpr and subPath are mutually exclusive"))
    return causes + relative_path(f"{listed}.subPathExpr", expression)


def _modes(mount: Object, listed: str, container: Object) -> list[StatusCause]:
    causes: list[StatusCause] = []
    propagation, read_only = mount.get("mountPropagation"), mount.get("recursiveReadOnly")
    if propagation is not None:
        if propagation not in PROPAGATIONS:
            causes.append(not_supported(f"{listed}.mountPropagation", propagation, PROPAGATIONS))
        if propagation == "Bidirectional" and not (container.get("securityContext") or {}).get("privileged"):
            detail = "Bidirectional mount propagation is available only to privileged containers"
            causes.append(forbidden(f"{listed}.mountPropagation", detail))
    if read_only in (None, "Disabled"):
        return causes
    where = f"{listed}.recursiveReadOnly"
    if read_only not in _READ_ONLY:
        return [*causes, not_supported(where, read_only, _READ_ONLY)]
    if not mount.get("readOnly"):
        causes.append(forbidden(where, "may only be specified when readOnly is true"))
    if propagation not in (None, "None"):
        causes.append(forbidden(where, "may only be specified when mountPropagation is None or not specified"))
    return causes


def _bind_options(mount: Object, path: str, volume: Object) -> list[StatusCause]:
    options, causes = mount.get("bindMountOptions") or (), list[StatusCause]()
    for index, option in enumerate(options):
        where = f"{path}.bindMountOptions[{index}]"
        if option not in _BIND_OPTIONS:
            causes.append(not_supported(where, option, _BIND_OPTIONS))
        if option in options[:index]:
            causes.append(duplicate(where, option))
    if options and volume.get("image") is not None:
        detail = "bindMountOptions may not be used with image volumes"
        causes.append(invalid(f"{path}.bindMountOptions", options, detail))
    return causes


def devices(container: Object, field: str, volumes: Volumes) -> list[StatusCause]:
    """Validates ``volumeDevices``."""
    causes: list[StatusCause] = []
    names_taken, paths_taken = list[str](), list[str]()
    mounted = {mount.get("name"): mount.get("mountPath") for mount in container.get("volumeMounts") or ()}
    for index, device in enumerate(container.get("volumeDevices") or ()):
        path, name, target = f"{field}[{index}]", device.get("name") or "", device.get("devicePath") or ""
        volume, climbs = volumes.get(name), bool(no_backsteps(path, target))
        if not name:
            causes.append(required(f"{path}.name"))
        elif name in names_taken:
            causes.append(invalid(f"{path}.name", name, "must be unique"))
        if volume is None:
            causes.append(not_found(f"{path}.name", name))
        elif volume.get("persistentVolumeClaim") is None and volume.get("ephemeral") is None:
            detail = "can only use volume source type of PersistentVolumeClaim or Ephemeral for block mode"
            causes.append(invalid(f"{path}.name", name, detail))
        if not target:
            causes.append(required(f"{path}.devicePath"))
        if target in paths_taken:
            causes.append(invalid(f"{path}.devicePath", target, "must be unique"))
        if climbs:
            causes.append(invalid(f"{path}.devicePath", target, "can not contain backsteps ('..')"))
        if name in mounted:
            causes.append(invalid(f"{path}.name", name, "must not already exist in volumeMounts"))
        if target in mounted.values():
            causes.append(invalid(f"{path}.devicePath", target, "must not already exist as a path in volumeMounts"))
        names_taken.append(name)
        paths_taken += [] if climbs else [target]
    return causes
