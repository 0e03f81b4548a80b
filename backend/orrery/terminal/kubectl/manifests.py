"""Reads ``-f``: files and directories, standard input, and files at public addresses. All
are YAML or JSON, with several documents or lists."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any, NamedTuple

from orrery.images.apps.defined import IMAGE_TYPE
from orrery.machinery.encoding.documents import DocumentError, read_documents
from orrery.machinery.objects import Document, labels_of
from orrery.machinery.portable import http_phrase
from orrery.machinery.resources import Resource, by_kind
from orrery.machinery.selectors import parse_label_selector
from orrery.machinery.serving.served import ServedKinds
from orrery.terminal.command import Invocation
from orrery.terminal.downloads import OK, download
from orrery.terminal.files import ReadableFiles
from orrery.terminal.kubectl.errors import ErrorList, Failure, error
from orrery.terminal.kubectl.flags import Flag
from orrery.terminal.kubectl.kustomize import build
from orrery.terminal.kubectl.recording import recorded
from orrery.terminal.kubectl.verb import Kubectl
from orrery.terminal.public_files import is_public

FILENAME = Flag(
    "filename", (), "The files that contain the configurations to apply.", "strings", "f"
)
RECURSIVE = Flag("recursive", False, "Process the directory used in -f, --filename recursively.", "bool", "R")
KUSTOMIZE = Flag("kustomize", "", "Process a kustomization directory.", short="k")
FILES = (FILENAME, RECURSIVE, KUSTOMIZE)
_EXTENSIONS = (".json", ".yaml", ".yml")


class Manifest(NamedTuple):
    """One document of a file."""

    source: str
    resource: Resource
    document: Document

    @property
    def name(self) -> str:
        return str((self.document.get("metadata") or {}).get("name") or "")

    @property
    def namespace(self) -> str:
        return str((self.document.get("metadata") or {}).get("namespace") or "")


async def read(
    kubectl: Kubectl, names: Sequence[str], namespace: str, *, enforce: bool = False, noun: str = ""
) -> list[Manifest]:
    """Every document of the files, each in its namespace. ``enforce``: the namespace was given as a flag, and no
    document may name another. Failure, Several."""
    manifests: list[Manifest] = []
    errors: list[Exception] = []
    directory = kubectl.flags.get("kustomize")
    for name in [directory] if directory else _files(kubectl, names):
        source = "STDIN" if name == "-" else name
        if directory:
            documents = build(kubectl.invocation.files, directory, kubectl.err)
        else:
            documents = documents_of(await read_text(kubectl.invocation, name), source)
        kubectl.report_secrets(*documents)
        for document in documents:
            try:
                if by_kind(*_type_of(document)) is None:
                    await kubectl.kinds.learn()
                manifest = _manifest(document, source, namespace, enforce, kubectl.kinds.served)
                manifests.append(manifest._replace(document=recorded(kubectl, manifest.document)))
            except Failure as failure:
                errors.append(failure)
    if kubectl.flags.get("selector") and kubectl.verb.name != "expose":  # there, it is the Service's selector
        try:
            selector = parse_label_selector(kubectl.flags["selector"])
        except ValueError as problem:
            raise error(str(problem)) from None
        manifests = [one for one in manifests if selector.matches(labels_of(one.document))]
    if errors and not manifests:
        raise ErrorList(errors)
    if errors:
        raise ErrorList(errors) if noun != "apply" else _Partly(manifests, errors)
    if not manifests:
        raise error(f"no objects passed to {noun}" if noun else "no objects passed")
    return manifests


def _files(kubectl: Kubectl, names: Sequence[str]) -> list[str]:
    """The names, with the manifests of a directory in its place. Failure."""
    files, found = kubectl.invocation.files, list[str]()
    for name in names:
        inside = None
        if isinstance(files, ReadableFiles) and name not in ("", "-"):
            inside = files.in_directory(name, recursive=bool(kubectl.flags.get("recursive")))
        found += [name] if inside is None else [path for path in inside if path.endswith(_EXTENSIONS)]
    if names and not found:
        raise error(f"error reading [{' '.join(names)}]: recognized file extensions are [{' '.join(_EXTENSIONS)}]")
    return found


class _Partly(Exception):
    """Some documents are valid, others are not."""

    def __init__(self, manifests: list[Manifest], errors: list[Exception]) -> None:
        super().__init__()
        self.manifests = manifests
        self.errors = errors


async def read_some(
    kubectl: Kubectl, names: Sequence[str], namespace: str, *, enforce: bool = False, noun: str = ""
) -> tuple[list[Manifest], list[Exception]]:
    """The valid documents, and the errors of the others."""
    try:
        return await read(kubectl, names, namespace, enforce=enforce, noun=noun), []
    except _Partly as partly:
        return partly.manifests, partly.errors


async def read_text(invocation: Invocation, name: str) -> str:
    """The text of a file, of standard input for "-", or at a public address. Failure."""
    if name in ("-", "/dev/stdin"):
        lines: list[str] = []
        if invocation.stdin is not None:
            while (line := await invocation.stdin.line()) is not None:
                lines.append(line)
        return "\n".join(lines) + "\n" if lines else ""
    if name.startswith(("http://", "https://")):
        return await _at_address(invocation, name)
    text = invocation.files.get(name.removeprefix("./"))
    if text is None:
        data = invocation.process.disk.read(name)
        if data is None:
            raise error(f'the path "{name}" does not exist')
        text = data.decode(errors="replace")
    return text


async def _at_address(invocation: Invocation, url: str) -> str:
    link = invocation.keyboard.downloads if invocation.keyboard is not None else None
    status, text = await download(link, url, invocation.stderr)
    if status == OK:
        return text
    if status:
        reported = f"{status} {http_phrase(status)}"
        raise error(f'unable to read URL "{url}", server reported {reported}, status code={status}')
    host = url.partition("://")[2].partition("/")[0]
    hint = (
        ""
        if link is not None and is_public(url)
        else "\n(only the page's terminal fetches files, from public addresses)"
    )
    raise error(f'unable to read URL "{url}", dial tcp: lookup {host}: no such host{hint}')


def documents_of(text: str, source: str) -> list[Document]:
    """The documents of a text, with the items of lists in their place. Failure."""
    try:
        documents = read_documents(text)
    except DocumentError as problem:
        raise error(f"error parsing {source}: error converting YAML to JSON: {_go_wording(problem)}") from None
    found: list[Document] = []
    for document in documents:
        if isinstance(document, dict) and str(document.get("kind", "")).endswith("List") and "items" in document:
            found += [item for item in document["items"] or () if isinstance(item, dict)]
        else:
            found.append(document)
    return found


_GO_WORDS = (
    ("mapping values are not allowed here", "mapping values are not allowed in this context"),
    ("expected <block end>, but found", "did not find expected key"),
    ("that cannot start any token", "found character that cannot start any token"),
    ("expected ',' or ']', but got", "did not find expected ',' or ']'"),
    ("expected ',' or '}', but got", "did not find expected ',' or '}'"),
)


def _go_wording(error: DocumentError) -> str:
    """The same error in the words of go-yaml, which does not count the first line."""
    problem = error.parser
    if problem is None:
        return str(error)
    text = str(problem)
    for python, go in _GO_WORDS:
        if python in text:
            text = f"yaml: line {problem.line}: {go}"
    return text.replace("yaml: line 1: ", "yaml: ")


def _type_of(document: Any) -> tuple[str, str]:
    if not isinstance(document, dict):
        return "", ""
    return str(document.get("apiVersion")), str(document.get("kind"))


def _manifest(document: Any, source: str, namespace: str, enforce: bool, kinds: ServedKinds) -> Manifest:
    if not isinstance(document, dict):
        raise error(f'error validating "{source}": error validating data: invalid object to validate')
    kind, version = document.get("kind"), document.get("apiVersion")
    if not kind or not version:
        missing = [f"{field} not set" for field, value in (("apiVersion", version), ("kind", kind)) if not value]
        what = missing[0] if len(missing) == 1 else f"[{', '.join(missing)}]"
        raise error(
            f'error validating "{source}": error validating data: {what}; if you choose to ignore these errors, '
            "turn validation off with --validate=false"
        )
    metadata = document.get("metadata") if isinstance(document.get("metadata"), dict) else {}
    assert metadata is not None
    if _type_of(document) == IMAGE_TYPE:
        raise error(f'"{source}": an Image is for Orrery, not for the API server: use "Paste YAML" on the page')
    resource = kinds.by_kind(*_type_of(document))
    if resource is None:
        raise error(
            f'resource mapping not found for name: "{metadata.get("name", "")}" namespace: '
            f'"{metadata.get("namespace", "")}" from "{source}": no matches for kind "{kind}" in version "{version}"\n'
            "ensure CRDs are installed first"
        )
    return Manifest(source, resource, _placed(document, metadata, resource, namespace, enforce))


def _placed(document: Document, metadata: Document, resource: Resource, namespace: str, enforce: bool) -> Document:
    given = metadata.get("namespace")
    if not resource.namespaced:
        return document
    if given and enforce and given != namespace:
        raise error(
            f"the namespace from the provided object \"{given}\" does not match the namespace \"{namespace}\". "
            f"You must pass '--namespace={given}' to perform this operation."
        )
    return document if given else {**document, "metadata": {**metadata, "namespace": namespace}}


_VALIDATION = {"strict": "Strict", "true": "Strict", "warn": "Warn", "ignore": "Ignore", "false": "Ignore"}


def field_validation(kubectl: Kubectl) -> str:
    """What the server does with unknown fields, by ``--validate``. Failure."""
    given = str(kubectl.flags["validate"])
    if given.lower() not in _VALIDATION:
        raise error(f'invalid - validate option "{given}"; must be one of: strict (or true), warn, ignore (or false)')
    return _VALIDATION[given.lower()]
