"""``configMapGenerator`` and ``secretGenerator``."""

from __future__ import annotations

import base64
import hashlib
import posixpath
from collections.abc import Callable

from orrery.machinery.encoding.byte_text import bytes_of
from orrery.machinery.encoding.go_json import compact_json
from orrery.machinery.objects import Document
from orrery.terminal.kubectl.errors import error
from orrery.terminal.kubectl.kustomize.changing import only_known
from orrery.terminal.kubectl.kustomize.items import KustomizedObject

GENERATORS = {"configMapGenerator": "ConfigMap", "secretGenerator": "Secret"}
_NO_WORDS = str.maketrans("013ae", "ghkmt")


def generate(items: list[KustomizedObject], settings: Document, read: Callable[[str], str]) -> None:
    """Adds the generated objects, or merges them into those of a base. Raises Failure."""
    for field, kind in GENERATORS.items():
        for entry in settings.get(field) or ():
            only_known(entry, field, "name namespace behavior literals files envs env options type")
            made, behavior = _made(kind, entry, settings.get("generatorOptions") or {}, read), entry.get("behavior")
            same = [each for each in items if each.kind == kind and made.name in each.names]
            old = next((each for each in same if made.namespace in ("", each.namespace)), None)
            if behavior not in ("merge", "replace"):
                items.append(made)
            elif old is None:
                raise error(f"{kind} {made.name} does not exist; cannot merge or replace")
            else:
                kept = old.document.get("data") or {} if behavior == "merge" else {}
                old.document["data"] = {**kept, **made.document.get("data", {})}
                old.is_hashed &= made.is_hashed
                for key in ("labels", "annotations"):
                    if added := made.document["metadata"].get(key):
                        old.document["metadata"].setdefault(key, {}).update(added)


def _made(kind: str, entry: Document, shared: Document, read: Callable[[str], str]) -> KustomizedObject:
    own = entry.get("options") or {}
    options = {**shared, **own}
    only_known(options, "generatorOptions", "disableNameSuffixHash labels annotations immutable")
    metadata: Document = {key: entry[key] for key in ("name", "namespace") if key == "name" or key in entry}
    for key in ("labels", "annotations"):
        if merged := {**shared.get(key, {}), **own.get(key, {})}:
            metadata[key] = merged
    document: Document = {"apiVersion": "v1", "kind": kind, "metadata": metadata}
    data = _data(entry, read)
    if kind == "Secret":
        data = {key: base64.b64encode(bytes_of(text)).decode() for key, text in data.items()}
        document["type"] = entry.get("type", "Opaque")
    document |= {key: value for key, value in (("data", data), ("immutable", options.get("immutable"))) if value}
    return KustomizedObject(document, is_hashed=not options.get("disableNameSuffixHash"))


def _data(entry: Document, read: Callable[[str], str]) -> dict[str, str]:
    pairs: list[tuple[str, str]] = []
    for path in filter(None, (*(entry.get("envs") or ()), entry.get("env"))):
        lines = (line.lstrip() for line in read(path).splitlines())
        pairs += [line.partition("=")[::2] for line in lines if line and not line.startswith("#")]
    for literal in entry.get("literals") or ():
        key, equals, value = literal.partition("=")
        if not key or not equals:
            raise error(f"invalid literal source {literal}, expected key=value")
        pairs.append((key, value[1:-1] if len(value) > 1 and value[0] == value[-1] in "\"'" else value))
    for source in entry.get("files") or ():
        key, _, path = source.rpartition("=")
        pairs.append((key or posixpath.basename(path), read(path)))
    if len(dict(pairs)) < len(pairs):
        raise error(f"{entry['name']} illegally repeats a key")
    return dict(pairs)


def content_hash(item: KustomizedObject) -> str:
    """The end of a generated name. kustomize hashes an empty name."""
    document = item.document
    hashed = {"data": document.get("data", ""), "kind": item.kind, "name": ""}
    hashed |= {key: document[key] for key in ("binaryData", "stringData", "type") if key in document}
    return hashlib.sha256(bytes_of(compact_json(hashed))).hexdigest()[:10].translate(_NO_WORDS)
