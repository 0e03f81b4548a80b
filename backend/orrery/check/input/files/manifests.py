"""Parses a file into Kubernetes objects, each with its line."""

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any, NamedTuple

from orrery.check.input.files import templates
from orrery.check.input.files.cluster_dumps import without_logs
from orrery.check.input.files.file_types import NO_OBJECTS, looks_like_manifest
from orrery.check.input.files.sources import FileVerdict, SourceText, UnusableInput
from orrery.check.input.places import FilePlace
from orrery.kernel import localized
from orrery.machinery.encoding.documents import DocumentError, Located, locate_documents
from orrery.machinery.objects import Document, dig

MOST_VALUES = 20_000_000  # of one file
ALL_LINES_UP_TO = 2 << 20  # in a file with more characters, only objects have lines, and their fields do not
_NOT_FOR_A_CLUSTER = (
    "kustomize.config.k8s.io/", "skaffold/", "troubleshoot.sh/", "troubleshoot.replicated.com/", "kpt.dev/",
    "backstage.io/", "eksctl.io/", "k3d.io/", "builtin",
)
_BUILT_IN = re.compile(r"((apps|batch|policy|autoscaling|extensions|[\w.]+\.k8s\.io)/)?v\d\w*")
_COMMON_KINDS = (
    "Pod", "Deployment", "StatefulSet", "DaemonSet", "ReplicaSet", "Job", "CronJob", "Service", "Ingress", "ConfigMap",
    "Secret", "PersistentVolumeClaim", "PodDisruptionBudget", "HorizontalPodAutoscaler", "NetworkPolicy",
)
_REDACTED = "***HIDDEN***"  # by a support bundle, even where YAML takes a star for an alias
_UID = re.compile(r'"uid": ?"([-\w]+)"')
_READ = FileVerdict("checked", localized("its objects were read"))
_TEMPLATE = localized("it is a template, which has to be rendered first")


@dataclass(frozen=True, slots=True)
class ObjectOrigin:
    """Where an object was read. `lines` has the line of each field in its document, and `prefix` is the object's
    path within that document. `overridden` are keys that it sets twice, with different values."""

    file: str
    line: int
    lines: Mapping[str, int] = field(default_factory=dict)
    prefix: str = ""
    overridden: tuple[str, ...] = ()

    def place_of(self, path: str = "") -> FilePlace:
        """Returns the place of a field such as `spec.replicas`, or of its nearest parent if the field is missing."""
        while path and self.prefix + path not in self.lines:
            path = path.rpartition(".")[0]
        return FilePlace(self.file, self.lines[self.prefix + path] if path else self.line)


class GivenObject(NamedTuple):
    """An object of the input, and where it was read."""

    document: Document
    origin: ObjectOrigin


class FileContents(NamedTuple):
    """The verdict on a file, and the objects taken from it. `list_kinds` has the item kind of each list in it."""

    verdict: FileVerdict
    objects: Sequence[GivenObject] = ()
    list_kinds: Sequence[str] = ()


def read_manifest(source: SourceText) -> FileContents:
    """Returns the objects in a file. Raises UnusableInput if the file is a broken manifest, or if it was passed by
    name and holds anything but objects."""
    text = without_logs(source)
    lines = _uid_lines(text) if text.lstrip()[:1] in ("{", "[") else {}
    try:
        documents = parsed_documents(source._replace(text=text), every_line=not lines and len(text) <= ALL_LINES_UP_TO)
    except UnusableInput:
        if source.is_found and not looks_like_manifest(text):
            return FileContents(NO_OBJECTS)
        raise
    values = [item for located in documents or () for item in _items(located, source.name)]
    if documents is None or (source.is_found and _is_template(text, [value for value, _ in values])):
        is_manifest = looks_like_manifest(text) or any(_is_object(value) for value, _ in values)
        return FileContents(FileVerdict("not-checked", _TEMPLATE, source.name) if is_manifest else NO_OBJECTS)
    objects, incomplete = [], []
    for value, origin in values:
        if _is_object(value):
            objects.append(GivenObject(value, _with_line(origin, lines, value)))
        elif not source.is_found or _is_broken_object(value):
            raise UnusableInput(localized(
                "{place}: this is not a Kubernetes object; it needs apiVersion, kind and metadata.name",
                place=str(origin.place_of()),
            ))
        elif _resembles_object(value):
            incomplete.append(origin.line)
    list_kinds = [each.document["kind"].removesuffix("List") for each in documents if _is_list(each.document)]
    if incomplete:
        return FileContents(FileVerdict("not-checked", localized(
            "the document at line {line} looks like a manifest, but lacks apiVersion, kind or metadata.name",
            line=incomplete[0],
        ), source.name, line=incomplete[0]), objects, list_kinds)
    return FileContents(_READ if objects or list_kinds else NO_OBJECTS, objects, list_kinds)


def is_for_orrery(document: Document) -> bool:
    """Returns whether a document is one of Orrery's own, such as a Check."""
    return str(document.get("apiVersion")).startswith("orrery.dev/")


def parsed_documents(source: SourceText, *, every_line: bool = False) -> list[Located] | None:
    """Returns the documents in a file, or None for a template that was found in a folder and cannot be parsed.
    Raises UnusableInput for any other syntax error."""
    try:
        text = source.text.replace(_REDACTED, "hidden")
        return locate_documents(text, max_values=MOST_VALUES, every_line=every_line, repeats=True)
    except DocumentError as error:
        is_template = templates.explains_syntax_error(source.text, error.parser.line if error.parser else 0)
        if is_template and source.is_found:
            return None
        if is_template and (found := templates.HELM_EXPRESSION.search(source.text)):
            raise UnusableInput(localized(
                "{file} is a Helm chart template; check the output of `helm template` instead",
                file=str(FilePlace(source.name, source.text.count("\n", 0, found.start()) + 1)),
            )) from None
        if error.parser is not None and re.search("alias|anchor|tag", error.parser.problem):  # it quotes the value
            raise UnusableInput(localized(
                "{file}: line {line} has an alias or a tag that cannot be read; if a value begins with *, & or !, put "
                "it in quotes",
                file=source.name, line=error.parser.line,
            )) from None
        raise UnusableInput(localized("{file}: {problem}", file=source.name, problem=error.args[0])) from None


def _is_template(text: str, values: list[Any]) -> bool:
    """Returns whether a file is a template even though it is valid YAML."""
    return templates.is_ytt_template(text) or (templates.PLACEHOLDER.search(text) is not None and any(
        _is_built_in(each) and not dig(each, "metadata", "uid") and templates.has_placeholder(each) for each in values
    ))


def _is_list(document: Any) -> bool:
    """Returns whether a document is a list of objects, unlike an object of a kind such as AllowList."""
    return (
        str(dig(document, "kind")).endswith("List") and isinstance(document.get("items") or [], list)
        and ("items" in document or not dig(document, "metadata", "name"))
    )


def _items(located: Located, file: str) -> Iterator[tuple[Any, ObjectOrigin]]:
    """Yields a document, or its items if it is a list. The items of a typed list such as PodList get its kind."""
    document, line = located.document, max(1, located.line)
    if isinstance(document, list):
        items, prefix, given = document, "", {}
    elif _is_list(document):
        items, prefix, kind = document.get("items") or [], "items", document["kind"].removesuffix("List")
        given = {"kind": kind, "apiVersion": document.get("apiVersion")} if kind else {}
    else:
        yield document, ObjectOrigin(file, line, located.lines, overridden=located.overridden)
        return
    for index, item in enumerate(items):
        path = f"{prefix}[{index}]"
        own = located.lines.get(path) or (located.item_lines[index] if located.item_lines else line)
        yield (given | item if isinstance(item, dict) else item), ObjectOrigin(file, own, located.lines, f"{path}.")


def _uid_lines(text: str) -> dict[str, int]:
    """Returns the line of each object's own UID, which locates the object in exported JSON."""
    lines, line, end = {}, 1, 0
    for found in _UID.finditer(text):
        line, end = line + text.count("\n", end, found.start()), found.start()
        if '"controller"' not in text[max(0, end - 200) : end + 120] or found[1] not in lines:
            lines[found[1]] = line
    return lines


def _with_line(origin: ObjectOrigin, lines: Mapping[str, int], obj: Document) -> ObjectOrigin:
    """Returns the line of the object's UID as its origin, if that line is known."""
    uid = dig(obj, "metadata", "uid")
    return ObjectOrigin(origin.file, lines[uid]) if isinstance(uid, str) and uid in lines else origin


def _is_object(value: Any) -> bool:
    """Returns whether a value is a complete object for a cluster or for Orrery."""
    version, kind = dig(value, "apiVersion"), dig(value, "kind")
    if not (isinstance(version, str) and isinstance(kind, str) and kind) or version.startswith(_NOT_FOR_A_CLUSTER):
        return False
    name = dig(value, "metadata", "name") or dig(value, "metadata", "generateName")
    return isinstance(name, str) or is_for_orrery(value)


def _is_built_in(value: Any) -> bool:
    """Tells whether a value has the kind or the API version of a built-in object."""
    return dig(value, "kind") in _COMMON_KINDS or _BUILT_IN.fullmatch(str(dig(value, "apiVersion"))) is not None


def _is_broken_object(value: Any) -> bool:
    """Returns whether an incomplete value is certainly meant to be an object that matters to the check."""
    return _resembles_object(value) and value.get("kind") in _COMMON_KINDS and ("metadata" in value or "spec" in value)


def _resembles_object(value: Any) -> bool:
    """Returns whether an incomplete value has enough of an object's fields that it may be meant for a cluster."""
    if not isinstance(value, dict) or str(value.get("apiVersion")).startswith(_NOT_FOR_A_CLUSTER):
        return False
    has_body = "metadata" in value or "spec" in value
    if "apiVersion" in value:
        return has_body or value.get("kind") in _COMMON_KINDS or is_for_orrery(value)
    return ("metadata" in value and ("spec" in value or "kind" in value)) or (has_body and _is_built_in(value))
