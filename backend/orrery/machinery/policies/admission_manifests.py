"""Admission policies and webhook configurations that come from files (``staticManifestsDir``), not from the API.

Source: Kubernetes, "Manifest-Based Admission Control" in its documentation; ``apiserver/pkg/admission/plugin``.
"""

from __future__ import annotations

import hashlib
from collections.abc import Iterator, Mapping
from typing import Any

from orrery.machinery import resources
from orrery.machinery.encoding.documents import DocumentError, read_documents
from orrery.machinery.objects import Document, dig, name_of
from orrery.machinery.resource import Resource
from orrery.machinery.validation import validate_create
from orrery.machinery.wire import StatusError
from orrery.machinery.writing.defaults import apply_defaults
from orrery.machinery.writing.schema import decode

GATE = "ManifestBasedAdmissionControlConfig"
SUFFIX = ".static.k8s.io"
RESERVED = (
    f'names ending with "{SUFFIX}" are reserved for static manifest-based configurations and cannot be managed via '
    "the API"
)
KINDS: Mapping[str, tuple[Resource, ...]] = {
    "MutatingAdmissionPolicy": (resources.MUTATINGADMISSIONPOLICIES, resources.MUTATINGADMISSIONPOLICYBINDINGS),
    "MutatingAdmissionWebhook": (resources.MUTATINGWEBHOOKCONFIGURATIONS,),
    "ValidatingAdmissionPolicy": (resources.VALIDATINGADMISSIONPOLICIES, resources.VALIDATINGADMISSIONPOLICYBINDINGS),
    "ValidatingAdmissionWebhook": (resources.VALIDATINGWEBHOOKCONFIGURATIONS,),
}
"""By plugin: the kinds that its folder may contain."""

_UNSUPPORTED = "is not supported for static manifests"


class BadAdmissionManifest(Exception):
    """A folder cannot be loaded; the message is the API server's."""


def is_manifest(name: str) -> bool:
    """Whether a file of the folder is read, by its path within the folder."""
    return "/" not in name and name.lower().endswith((".yaml", ".yml", ".json"))


def content_hash(files: Mapping[str, str]) -> str:
    """The same on API servers with the same files; "" if all are empty."""
    content = "".join(f"{files[path]}\0" for path in sorted(files) if files[path])
    return f"sha256:{hashlib.sha256(content.encode(errors='replace')).hexdigest()}" if content else ""


def load(plugin: str, files: Mapping[str, str]) -> dict[str, dict[str, Document]]:
    """The objects in a plugin's files, which are given by path: by plural, then in the order of their names. Raises
    BadAdmissionManifest."""
    kinds = KINDS[plugin]
    found: dict[str, dict[str, Document]] = {kind.plural: {} for kind in kinds}
    paths: dict[tuple[str, str], str] = {}
    for path in sorted(files):
        try:
            for kind, obj in (each for document in read_documents(files[path]) for each in _objects(document, kinds)):
                name = name_of(obj)
                _check_name(name, path, paths.get((kind.plural, name), ""))
                _check_references(obj, path)
                found[kind.plural][name], paths[kind.plural, name] = obj, path
        except (BadAdmissionManifest, DocumentError, StatusError) as error:
            raise BadAdmissionManifest(f"error loading {path}: {error}") from None
    for bindings in kinds[1:]:
        for name, binding in found[bindings.plural].items():
            if (policy := binding["spec"]["policyName"]) not in found[kinds[0].plural]:
                raise BadAdmissionManifest(
                    f'binding "{name}" references policy "{policy}" which does not exist in the manifest directory'
                )
    return {plural: dict(sorted(objects.items())) for plural, objects in found.items()}


def _objects(document: Any, kinds: tuple[Resource, ...], where: str = "") -> Iterator[tuple[Resource, Document]]:
    """The valid objects of a document or list, with their defaults."""
    if not isinstance(document, dict):
        raise BadAdmissionManifest("couldn't get version/kind; json parse error")
    version, name = str(document.get("apiVersion")), str(document.get("kind"))
    kind = next((one for one in kinds if version == one.api_version and name.removesuffix("List") == one.kind), None)
    if not where and ((version, name) == ("v1", "List") or (kind is not None and name != kind.kind)):
        items = document.get("items") or []
        for item in items if isinstance(items, list) else [None]:
            implied = {} if kind is None else {"apiVersion": version, "kind": kind.kind}
            yield from _objects(implied | item if isinstance(item, dict) else item, kinds, " in List")
        return
    if kind is None or name != kind.kind:
        group_version = version if "/" in version else f"/{version}"
        raise BadAdmissionManifest(f"unsupported resource type {group_version}, Kind={name}{where}")
    decoded = decode(document, version, name).document
    obj = apply_defaults(kind, {**decoded, "metadata": decoded.get("metadata") or {}})
    if causes := validate_create(kind, obj):
        errors = ", ".join(map(str, causes))
        raise BadAdmissionManifest(f'{name} "{name_of(obj)}": {errors if len(causes) == 1 else f"[{errors}]"}')
    yield kind, obj


def _check_name(name: str, path: str, seen_in: str) -> None:
    if not name.endswith(SUFFIX):
        raise BadAdmissionManifest(f'"{name}" in file "{path}" must have a name ending with "{SUFFIX}"')
    if seen_in:
        raise BadAdmissionManifest(f'duplicate name "{name}" found in file "{path}" (previously seen in "{seen_in}")')


def _check_references(obj: Document, path: str) -> None:
    """An object from a file cannot name objects of the API."""
    name, spec = name_of(obj), obj.get("spec") or {}
    if spec.get("paramKind") is not None:
        raise BadAdmissionManifest(f'{obj["kind"]} "{name}": spec.paramKind {_UNSUPPORTED}')
    if not spec.get("policyName", SUFFIX).endswith(SUFFIX):
        raise BadAdmissionManifest(f'binding "{name}": spec.policyName "{spec["policyName"]}" must end with "{SUFFIX}"')
    if spec.get("paramRef") is not None:
        raise BadAdmissionManifest(f'binding "{name}": spec.paramRef {_UNSUPPORTED}')
    for webhook in obj.get("webhooks") or ():
        if dig(webhook, "clientConfig", "service") is not None:
            raise BadAdmissionManifest(
                f'webhook "{webhook["name"]}" in {obj["kind"]} "{name}" (file "{path}"): clientConfig.service '
                f"{_UNSUPPORTED}; use clientConfig.url instead"
            )
