"""The objects that a command works on: from files, by type and name, by label, or all of a type."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass

from orrery.machinery.objects import Document
from orrery.machinery.resources import Resource
from orrery.machinery.wire import StatusError
from orrery.terminal.kubectl import manifests
from orrery.terminal.kubectl.errors import error
from orrery.terminal.kubectl.flags import Flag
from orrery.terminal.kubectl.naming import NamedObject, parse_names, printed_name, quoted_name
from orrery.terminal.kubectl.verb import Kubectl

SELECTOR = Flag("selector", "", "Selector (label query) to filter on, supports '=', '==', '!=', 'in', 'notin'.",
                short="l")
FIELD_SELECTOR = Flag("field-selector", "", "Selector (field query) to filter on, supports '=', '==', and '!='.")
ALL_NAMESPACES = Flag("all-namespaces", False, "If present, list the requested object(s) across all namespaces.",
                      "bool", "A")
ALL = Flag("all", False, "Select all resources, in the namespace of the specified resource types.", "bool")
FINDING = (SELECTOR, FIELD_SELECTOR, ALL_NAMESPACES, ALL, *manifests.FILES)

FILES_AND_NAMES = "when paths, URLs, or stdin is provided as input, you may not specify resource arguments as well"
NOTHING_GIVEN = (
    "You must provide one or more resources by argument or filename.\n"
    "Example resource specifications include:\n"
    "   '-f rsrc.yaml'\n   '--filename=rsrc.json'\n   '<resource> <name>'\n   '<resource>'"
)


@dataclass(frozen=True, slots=True)
class Found:
    """One object, as the server has it, or as its file has it if the server was not asked."""

    resource: Resource
    namespace: str
    name: str
    object: Document
    source: str = ""

    @property
    def printed(self) -> str:
        return printed_name(self.resource, self.name)

    @property
    def quoted(self) -> str:
        return quoted_name(self.resource, self.name)


def namespace_for(kubectl: Kubectl, resource: Resource) -> str:
    """The namespace to search for a type; "" for all."""
    if not resource.namespaced or kubectl.flags.get("all-namespaces"):
        return ""
    return kubectl.namespace


async def find(
    kubectl: Kubectl, arguments: Sequence[str] | None = None, *, fetch: bool = True, named: bool = True
) -> tuple[list[Found], list[Exception]]:
    """The objects, and the errors for those that were not found. ``fetch``: ask the server for objects that are named.
    ``named``: a type alone is an error unless a selector or ``--all`` is given. Raises Failure."""
    flags = kubectl.flags
    words = kubectl.arguments if arguments is None else list(arguments)
    files = flags.get("filename") or ()
    if files:
        if words:
            raise error(FILES_AND_NAMES)
        return await _from_files(kubectl, files, fetch)
    if flags.get("all") and (flags.get("selector") or flags.get("field-selector")):
        raise error("setting 'all' parameter but found a non empty selector. ")
    things = parse_names(words, kubectl.kinds.served)
    if not things:
        raise error(NOTHING_GIVEN)
    return await _by_name(kubectl, things, fetch, named)


async def _from_files(kubectl: Kubectl, files: Sequence[str], fetch: bool) -> tuple[list[Found], list[Exception]]:
    listed = await manifests.read(
        kubectl, files, kubectl.namespace, enforce=kubectl.flags.given("namespace"), noun="find"
    )
    found: list[Found] = []
    errors: list[Exception] = []
    for manifest in listed:
        obj = manifest.document
        try:
            if fetch:
                obj = await kubectl.api.get(manifest.resource, manifest.name, manifest.namespace)
            found.append(Found(manifest.resource, manifest.namespace, manifest.name, obj, manifest.source))
        except StatusError as problem:
            errors.append(problem)
    return found, errors


async def _by_name(
    kubectl: Kubectl, things: Sequence[NamedObject], fetch: bool, named: bool
) -> tuple[list[Found], list[Exception]]:
    flags = kubectl.flags
    labels = "" if kubectl.verb.name == "expose" else str(flags.get("selector") or "")  # there, it is the Service's
    fields = str(flags.get("field-selector") or "")
    everything = bool(flags.get("all"))
    found: list[Found] = []
    errors: list[Exception] = []
    for thing in things:
        resource, name, _ = thing
        if name and (labels or fields or everything):
            raise error("name cannot be provided when a selector is specified")
        if name and flags.get("all-namespaces") and resource.namespaced:
            raise error("a resource cannot be retrieved by name across all namespaces")
        if not name and named and not (labels or fields or everything):
            raise error("resource(s) were provided, but no name was specified")
        namespace = namespace_for(kubectl, resource)
        if not name:
            items = await kubectl.api.items(resource, namespace, labels=labels, fields=fields)
            found += [_found(resource, item) for item in items]
            continue
        try:
            obj = await kubectl.api.get(resource, name, namespace) if fetch else {}
            found.append(Found(resource, namespace, name, obj))
        except StatusError as problem:
            errors.append(problem)
    return found, errors


def _found(resource: Resource, item: Document) -> Found:
    metadata = item["metadata"]
    return Found(resource, metadata.get("namespace", ""), metadata["name"], item)
