"""Reads a kustomization with its resources and bases, and puts the result in order."""

from __future__ import annotations

import posixpath
from collections.abc import Callable, Mapping

from orrery.machinery.encoding.documents import DocumentError, read_document, read_documents
from orrery.machinery.objects import Document, deep_copy, dig
from orrery.machinery.patch import PatchError
from orrery.terminal.kubectl.errors import error
from orrery.terminal.kubectl.kustomize.changing import change, only_known
from orrery.terminal.kubectl.kustomize.generating import GENERATORS, content_hash, generate
from orrery.terminal.kubectl.kustomize.items import KustomizedObject, follow_names

MAX_FILES, MAX_OBJECTS, MAX_DEPTH, MAX_TEXT = 200, 500, 10, 2 << 20
_NAMES = ("kustomization.yaml", "kustomization.yml", "Kustomization")
_DEPRECATED = {
    "bases": "resources", "commonLabels": "labels", "patchesJson6902": "patches", "patchesStrategicMerge": "patches",
}
_FIELDS = " ".join((
    "apiVersion kind metadata resources namespace namePrefix nameSuffix labels commonAnnotations images replicas",
    "patches generatorOptions", *GENERATORS, *_DEPRECATED,
))
_FIRST = (
    "Namespace", "ResourceQuota", "StorageClass", "CustomResourceDefinition", "ServiceAccount", "Role", "ClusterRole",
    "RoleBinding", "ClusterRoleBinding", "ConfigMap", "Secret", "Endpoints", "Service", "LimitRange", "PriorityClass",
    "PersistentVolume", "PersistentVolumeClaim", "Deployment", "StatefulSet", "CronJob", "PodDisruptionBudget",
)


def build(files: Mapping[str, str], directory: str, warn: Callable[[str], object]) -> list[Document]:
    """The objects of a directory. Raises Failure, StatusError."""
    try:
        items = _Build(files, warn).layer(directory, 0)
        for item in items:
            if item.is_hashed:
                item.rename(f"{item.name}-{content_hash(item)}")
        follow_names(items)
        return [item.document for item in sorted(items, key=_place)]
    except (DocumentError, PatchError, ValueError) as problem:
        raise error(f"invalid Kustomization in {directory}: {problem}") from None
    except KeyError as problem:
        raise error(f"invalid Kustomization in {directory}: the field {problem} is missing") from None
    except (TypeError, AttributeError):
        raise error(
            f"invalid Kustomization in {directory}: a field has the wrong type; check the lists, and quote numbers "
            f"that should be strings"
        ) from None


def _place(item: KustomizedObject) -> tuple[int, str, str, str, str]:
    rank = _FIRST.index(item.kind) if item.kind in _FIRST else len(_FIRST) + item.kind.endswith("WebhookConfiguration")
    version = str(item.document.get("apiVersion"))
    return rank, version if "/" in version else "~", item.kind, item.namespace, item.name


class _Build:
    def __init__(self, files: Mapping[str, str], warn: Callable[[str], object]) -> None:
        self._files, self._warn = files, warn
        self._count = self._size = 0

    def _read(self, directory: str, name: str) -> str:
        path = posixpath.normpath(posixpath.join(directory, name))
        if (text := self._files.get(path)) is None:
            raise error(f"accumulating resources: open {path}: no such file or directory")
        if posixpath.normpath(name).startswith("../"):
            raise error(f"security; file '{path}' is not in or below '{directory}'")
        self._count, self._size = self._count + 1, self._size + len(text)
        if self._count > MAX_FILES or self._size > MAX_TEXT:
            raise error(f"a simulated kustomization can read at most {MAX_FILES} files, totalling {MAX_TEXT >> 20} MiB")
        return text

    def _file_in(self, directory: str) -> str:
        if "://" in directory or directory.startswith("github.com/"):
            raise error(f"{directory}: remote resources are not simulated; copy the files into the directory")
        return next((name for name in _NAMES if posixpath.join(directory, name) in self._files), "")

    def layer(self, directory: str, depth: int) -> list[KustomizedObject]:
        if not (name := self._file_in(directory)):
            raise error("unable to find one of 'kustomization.yaml', 'kustomization.yml' or 'Kustomization' in "
                        f"directory '{directory}'")
        if depth > MAX_DEPTH:
            raise error(f"cycle detected, or more than {MAX_DEPTH} levels of bases, at '{directory}'")
        if not (settings := read_document(self._read(directory, name).encode())):
            raise error(f"{name} is empty")
        only_known(settings, name, _FIELDS)
        for old, new in _DEPRECATED.items():
            if old in settings:
                self._warn(f"# Warning: '{old}' is deprecated. Please use '{new}' instead. Run 'kustomize edit fix' "
                           "to update your Kustomization automatically.\n")
        items: list[KustomizedObject] = []
        for source in [*(settings.get("resources") or ()), *(settings.get("bases") or ())]:
            items += self._resource(directory, source, depth)
            if len(items) > MAX_OBJECTS:
                raise error(f"a simulated kustomization may have at most {MAX_OBJECTS} objects")
        generate(items, settings, lambda path: self._read(directory, path))
        identities = [f"{item.kind}/{item.name}.{item.namespace or '[noNs]'}" for item in items]
        if twice := next((each for at, each in enumerate(identities) if each in identities[:at]), ""):
            raise error(f"may not add resource with an already registered id: {twice}")
        change(items, settings, lambda path: self._read(directory, path))
        follow_names(items)
        return items

    def _resource(self, directory: str, source: str, depth: int) -> list[KustomizedObject]:
        is_remote = "://" in source or source.startswith("github.com/")
        path = source if is_remote else posixpath.normpath(posixpath.join(directory, source))
        if self._file_in(path):
            return self.layer(path, depth + 1)
        documents = [
            each for document in read_documents(self._read(directory, source))
            for each in (document["items"] if document.get("kind") == "List" else [document])
        ]
        if not all(each.get("kind") and dig(each, "metadata", "name") for each in documents):
            raise error(f"accumulating resources from '{source}': missing kind or metadata.name in an object")
        return [KustomizedObject(deep_copy(each)) for each in documents]
