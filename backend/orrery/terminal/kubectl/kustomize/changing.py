"""What a kustomization changes in its objects: patches, namespace, names, labels, replicas and images."""

from __future__ import annotations

import re
from collections.abc import Callable
from fnmatch import fnmatchcase
from typing import Any

from orrery.machinery import patch as patching
from orrery.machinery.encoding.documents import read_documents
from orrery.machinery.objects import Document, deep_copy, dig, labels_of
from orrery.machinery.resources import by_kind
from orrery.machinery.selectors import parse_label_selector
from orrery.terminal.kubectl.errors import error
from orrery.terminal.kubectl.kustomize.items import KustomizedObject, mappings

_SCALED = ("Deployment", "ReplicaSet", "StatefulSet", "ReplicationController")
_TEMPLATES = {
    **dict.fromkeys((*_SCALED, "DaemonSet", "Job"), ("spec.template",)),
    "CronJob": ("spec.jobTemplate", "spec.jobTemplate.spec.template"),
}
_SELECTORS = {
    **dict.fromkeys(("Deployment", "ReplicaSet", "StatefulSet", "DaemonSet"), "spec.selector.matchLabels"),
    **dict.fromkeys(("Service", "ReplicationController"), "spec.selector"),
}
_OPTIONAL_SELECTORS = ("Job", "PodDisruptionBudget", "NetworkPolicy")  # only those that exist get the labels
_KEEP_NAMES = ("Namespace", "CustomResourceDefinition", "APIService")


def only_known(entry: Document, place: str, known: str) -> None:
    """Raises Failure for any other field."""
    if other := [key for key in entry.keys() if key not in known.split()]:  # noqa: SIM118 (a text has no keys)
        raise error(f'{place}: the field "{other[0]}" is unknown or not simulated; supported: {known}')


def change(items: list[KustomizedObject], settings: Document, read: Callable[[str], str]) -> None:
    """In the order of kustomize. Raises Failure."""
    for text in settings.get("patchesStrategicMerge") or ():
        _patch(items, {"patch" if "\n" in text else "path": text}, read)
    for entry in settings.get("patches") or ():
        _patch(items, entry, read)
    if namespace := settings.get("namespace"):
        _move(items, namespace)
    prefix, suffix = settings.get("namePrefix") or "", settings.get("nameSuffix") or ""
    for item in items:
        if (prefix or suffix) and item.kind not in _KEEP_NAMES:
            item.rename(prefix + item.name + suffix)
        for entry in (*(settings.get("labels") or ()), {"pairs": settings.get("commonLabels"), "includeSelectors": 1}):
            _label(item, entry)
        for path in ("", *_TEMPLATES.get(item.kind, ())):
            _add(item.document, f"{path}.metadata.annotations", settings.get("commonAnnotations"))
    for entry in settings.get("patchesJson6902") or ():
        _patch(items, entry, read)
    for entry in settings.get("replicas") or ():
        _scale(items, entry)
    for entry in settings.get("images") or ():
        _set_image(items, entry)


def _patch(items: list[KustomizedObject], entry: Document, read: Callable[[str], str]) -> None:
    only_known(entry, "patches", "path patch target")
    for patch in read_documents(read(entry["path"]) if "path" in entry else entry["patch"]):
        if (target := entry.get("target")) is None:
            if isinstance(patch, list):
                raise error("must specify a target for JSON patch")
            target = {"kind": patch["kind"], **{k: v for k, v in patch["metadata"].items() if k.startswith("name")}}
        chosen = [item for item in items if _is_target(item, target)]
        if not chosen and "target" not in entry:
            raise error(f"no resource matches strategic merge patch \"{target['kind']}/{target.get('name')}\"")
        for item in chosen:
            if isinstance(patch, dict) and patch.get("$patch") == "delete":
                items.remove(item)
            else:
                _apply(item, deep_copy(patch))


def _apply(item: KustomizedObject, patch: Any) -> None:
    name, version = item.name, item.document["apiVersion"]
    if isinstance(patch, list):
        item.document = patching.json_patch(item.document, patch)
        item.former += [name] * (item.name != name)
        return
    metadata = {key: value for key, value in patch.get("metadata", {}).items() if key not in ("name", "namespace")}
    patch |= {"apiVersion": version, "kind": item.kind, "metadata": metadata}
    item.document = deep_copy(patching.apply(patching.STRATEGIC_MERGE_PATCH, item.document, patch, version, item.kind))


def _is_target(item: KustomizedObject, target: Document) -> bool:
    only_known(target, "target", "group version kind name namespace labelSelector")
    group, _, version = item.document["apiVersion"].rpartition("/")
    facts = {"group": [group], "version": [version], "kind": [item.kind], "name": item.names,
             "namespace": [item.namespace or "default"]}
    for key, values in facts.items():
        pattern = target.get(key) or ".*"
        if not re.fullmatch(r"[\w:.|-]*", pattern.replace(".*", "")):
            raise error(f'target: in regular expressions such as "{pattern}", only .* and | are simulated')
        if not any(fnmatchcase(value, each) for value in values for each in pattern.replace(".*", "*").split("|")):
            return False
    return parse_label_selector(target.get("labelSelector", "")).matches(labels_of(item.document))


def _move(items: list[KustomizedObject], namespace: str) -> None:
    accounts = ["default", *(name for item in items if item.kind == "ServiceAccount" for name in item.names)]
    for item in items:
        resource = by_kind(item.document["apiVersion"], item.kind)
        if item.kind == "Namespace":
            item.rename(namespace)
        elif resource is None or resource.namespaced:
            item.document["metadata"]["namespace"] = namespace
        for subject in item.document.get("subjects") or ():
            if subject.get("kind") == "ServiceAccount" and subject.get("name") in accounts:
                subject["namespace"] = namespace


def _add(document: Document, path: str, pairs: Document | None) -> None:
    if pairs:
        for step in path.strip(".").split("."):
            document[step] = document.get(step) or {}
            document = document[step]
        document.update(pairs)


def _label(item: KustomizedObject, entry: Document) -> None:
    only_known(entry, "labels", "pairs includeSelectors includeTemplates")
    pairs, selects = entry.get("pairs") or {}, entry.get("includeSelectors")
    is_deep = selects or entry.get("includeTemplates")
    for path in ("", *(_TEMPLATES.get(item.kind, ()) if is_deep else ())):
        _add(item.document, f"{path}.metadata.labels", pairs)
    for claim in dig(item.document, "spec", "volumeClaimTemplates", default=()) if is_deep else ():
        _add(claim, "metadata.labels", pairs)
    if selects and item.kind in _SELECTORS:
        _add(item.document, _SELECTORS[item.kind], pairs)
    for key, mapping in mappings(item.document) if selects and item.kind in _OPTIONAL_SELECTORS else ():
        if key in ("selector", "podSelector") and "matchLabels" in mapping:
            _add(mapping, "matchLabels", pairs)


def _scale(items: list[KustomizedObject], entry: Document) -> None:
    only_known(entry, "replicas", "name count")
    chosen = [item for item in items if item.kind in _SCALED and entry["name"] in item.names]
    if not chosen:
        raise error(f"resource with name {entry['name']} does not match a config with the following GVK "
                    f"[{' '.join(_SCALED)}]")
    for item in chosen:
        _add(item.document, "spec", {"replicas": entry["count"]})


def _set_image(items: list[KustomizedObject], entry: Document) -> None:
    only_known(entry, "images", "name newName newTag digest")
    version = "".join(mark + entry[key] for mark, key in ((":", "newTag"), ("@", "digest")) if key in entry)
    for key, container in mappings([item.document for item in items]):
        if key in ("containers", "initContainers") and (image := container.get("image")):
            name = re.sub(r":[^:/]*$", "", image.partition("@")[0])
            if entry["name"] in (name, image):
                container["image"] = entry.get("newName", name) + (version or image[len(name):])
