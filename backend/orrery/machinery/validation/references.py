"""Checks of references in environment variables and volumes: to fields of the Pod, ConfigMaps and Secrets."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from typing import Any

from orrery.machinery import quantity
from orrery.machinery.validation import names
from orrery.machinery.validation.causes import by_rule, invalid, named, not_found, not_supported, required
from orrery.machinery.wire import StatusCause

Reference = Mapping[str, Any]

IN_VARIABLES = (
    "metadata.name", "metadata.namespace", "metadata.uid", "spec.nodeName", "spec.serviceAccountName", "status.hostIP",
    "status.hostIPs", "status.podIP", "status.podIPs",
)
IN_FILES = ("metadata.annotations", "metadata.labels", "metadata.name", "metadata.namespace", "metadata.uid")
_KNOWN = (*IN_VARIABLES, *IN_FILES, "spec.restartPolicy", "spec.schedulerName", "status.phase")
_KEYED = re.compile(r"metadata\.(annotations|labels)\['(.*)'\]")
_SUBSCRIPT = re.compile(r".+\['.*'\]")
_AMOUNTS = (
    "limits.cpu", "limits.ephemeral-storage", "limits.memory", "requests.cpu", "requests.ephemeral-storage",
    "requests.memory",
)
_RESOURCES = re.compile(r"(?:limits|requests)\.(?:cpu|memory|ephemeral-storage|hugepages-.*)")
_CPU_UNITS = ("1m", "1")
_BYTE_UNITS = ("1", "1k", "1M", "1G", "1T", "1P", "1E", "1Ki", "1Mi", "1Gi", "1Ti", "1Pi", "1Ei")
_SHOWN = {"ephemeral-storage": "local ephemeral storage"}


def field(reference: Reference, path: str, allowed: Sequence[str]) -> list[StatusCause]:
    """Validates a ``fieldRef``."""
    wanted = str(reference.get("fieldPath") or "")
    if not wanted:
        return [required(f"{path}.fieldPath")]
    version = reference.get("apiVersion") or "v1"
    if version != "v1":
        return [invalid(f"{path}.fieldPath", wanted, f"error converting fieldPath: unsupported pod version: {version}")]
    keyed = _KEYED.fullmatch(wanted)
    if keyed is not None:
        key = keyed[2].lower() if keyed[1] == "annotations" else keyed[2]
        return by_rule(path, key, names.qualified)
    wanted = "spec.nodeName" if wanted == "spec.host" else wanted  # its first name
    if wanted not in _KNOWN:
        why = "does not support subscript" if _SUBSCRIPT.fullmatch(wanted) else "not supported"
        detail = f"error converting fieldPath: field label {why}: {wanted}"
        return [invalid(f"{path}.fieldPath", wanted, detail)]
    return [] if wanted in allowed else [not_supported(f"{path}.fieldPath", wanted, allowed)]


def amount(reference: Reference, path: str, *, of_container: bool = False) -> list[StatusCause]:
    """A ``resourceFieldRef``; in a volume it names its container."""
    wanted, divisor = str(reference.get("resource") or ""), reference.get("divisor")
    causes: list[StatusCause] = []
    if of_container and not reference.get("containerName"):
        causes.append(required(f"{path}.containerName"))
    elif not wanted:
        causes.append(required(f"{path}.resource"))
    elif not _RESOURCES.fullmatch(wanted):
        causes.append(not_supported(f"{path}.resource", wanted, _AMOUNTS))
    kind = wanted.partition(".")[2]
    if divisor is None or quantity.nano(divisor) == 0 or not _RESOURCES.fullmatch(wanted):
        return causes
    units = _CPU_UNITS if kind == "cpu" else _BYTE_UNITS
    if quantity.canonical(divisor) in units:
        return causes
    listed = " and ".join(units) if kind == "cpu" else ", ".join(units)
    shown = "hugepages" if kind.startswith("hugepages-") else _SHOWN.get(kind, kind)
    detail = f"only divisor's values {listed} are supported with the {shown} resource"
    return [*causes, invalid(f"{path}.divisor", wanted, detail)]


def value_source(source: Reference, path: str) -> list[StatusCause]:
    """The ``valueFrom`` of an environment variable."""
    causes: list[StatusCause] = []
    if source.get("fieldRef") is not None:
        causes += field(source["fieldRef"], f"{path}.fieldRef", IN_VARIABLES)
    if source.get("resourceFieldRef") is not None:
        causes += amount(source["resourceFieldRef"], f"{path}.resourceFieldRef")
    for kind in ("configMapKeyRef", "secretKeyRef"):
        if source.get(kind) is not None:
            causes += by_rule(f"{path}.{kind}.name", str(source[kind].get("name") or ""), names.subdomain)
            causes += named(f"{path}.{kind}.key", str(source[kind].get("key") or ""), names.config_key)
    if source.get("fileKeyRef") is not None:
        where, given = f"{path}.fileKeyRef", source["fileKeyRef"]
        causes += named(f"{where}.key", str(given.get("key") or ""), names.variable)
        causes += named(f"{where}.volumeName", str(given.get("volumeName") or ""), names.label)
        text = str(given.get("path") or "")
        causes += no_backsteps(f"{where}.path", text) if text else [required(f"{where}.path")]
    return causes


def files_of_variables(spec: Reference, path: str) -> list[StatusCause]:
    """Variables are read only from files of ``emptyDir`` volumes."""
    volumes, causes = {volume.get("name"): volume for volume in spec.get("volumes") or ()}, list[StatusCause]()
    for group in ("initContainers", "containers", "ephemeralContainers"):
        for index, container in enumerate(spec.get(group) or ()):
            for at, variable in enumerate(container.get("env") or ()):
                reference = (variable.get("valueFrom") or {}).get("fileKeyRef")
                if reference is None:
                    continue
                name = reference.get("volumeName") or ""
                where = f"{path}.{group}[{index}].env[{at}].valueFrom.fileKeyRef.volumeName"
                if name not in volumes:
                    causes.append(not_found(where, name))
                elif volumes[name].get("emptyDir") is None:
                    causes.append(invalid(where, name, "referenced volume must be of type emptyDir"))
    return causes


def no_backsteps(field: str, text: str) -> list[StatusCause]:
    """A path that stays below its start."""
    return [invalid(field, text, "must not contain '..'")] if ".." in text.split("/") else []


def variable_sources(sources: Sequence[Reference], path: str) -> list[StatusCause]:
    """Validates ``envFrom``."""
    causes: list[StatusCause] = []
    for index, source in enumerate(sources):
        kinds = [kind for kind in ("configMapRef", "secretRef") if source.get(kind) is not None]
        prefix = source.get("prefix") or ""
        causes += by_rule(f"{path}[{index}].prefix", prefix, names.variable) if prefix else []
        for kind in kinds:
            name = str(source[kind].get("name") or "")
            causes += named(f"{path}[{index}].{kind}.name", name, names.subdomain_prefix)
        if not kinds:
            causes.append(invalid(path, "", "must specify one of: `configMapRef` or `secretRef`"))
        elif len(kinds) > 1:
            causes.append(invalid(path, "", "may not have more than one field specified at a time"))
    return causes
