"""``kubectl get``"""

from __future__ import annotations

from typing import Any

from orrery.client.api import JSON
from orrery.machinery.expressions.jsonpath import PathError, Template, relaxed
from orrery.machinery.objects import Document
from orrery.machinery.quantity import is_valid, nano
from orrery.machinery.resources import Resource
from orrery.machinery.wire import StatusError
from orrery.terminal.kubectl import manifests, raw
from orrery.terminal.kubectl.api import TABLE, WatchChange, typed
from orrery.terminal.kubectl.errors import ErrorList, Failure, error, usage
from orrery.terminal.kubectl.finding import ALL_NAMESPACES, FIELD_SELECTOR, FILES_AND_NAMES, SELECTOR, namespace_for
from orrery.terminal.kubectl.flags import Flag
from orrery.terminal.kubectl.naming import NamedObject, parse_names
from orrery.terminal.kubectl.output import formats
from orrery.terminal.kubectl.output.tables import TableOptions, TablePrinter
from orrery.terminal.kubectl.tabwriter import table_writer
from orrery.terminal.kubectl.verb import Kubectl, Verb

_NOTHING = (
    'You must specify the type of resource to get. Use "kubectl api-resources" for a complete list of supported '
    "resources.\n\nerror: Required resource not specified.\n"
    'Use "kubectl explain <resource>" for a detailed description of that resource (e.g. kubectl explain pods).\n'
    "See 'kubectl get -h' for help and examples"
)


async def run(kubectl: Kubectl) -> int:
    flags = kubectl.flags
    if flags["raw"]:
        return await _raw(kubectl)
    watches = flags["watch"] or flags["watch-only"]
    if flags["output-watch-events"] and not watches:
        raise error("--output-watch-events option can only be used with --watch or --watch-only")
    if flags["no-headers"] and flags["output"] not in ("", "wide") and not flags["output"].startswith("custom-col"):
        raise error("--no-headers option cannot be used with --output option other than wide or custom-columns")
    if flags["show-labels"] and flags["output"] not in ("", "wide"):
        raise error(f"--show-labels option cannot be used with {flags['output']} printer")
    if watches and (flags["sort-by"] or flags["subresource"]):
        raise error("--watch with --sort-by or --subresource is not simulated")
    things = await _things(kubectl)
    if flags["subresource"] and not all(thing.name for thing in things):
        raise error("subresource cannot be used when bulk resources are specified")
    if watches:
        return await _watch(kubectl, things, _printer(kubectl))
    if formats.chosen(flags) not in ("", "wide"):
        return await _print_objects(kubectl, things)
    return await _print_tables(kubectl, things)


def _printer(kubectl: Kubectl) -> formats.Print | None:
    return formats.printer(kubectl.flags, headers=not kubectl.flags["no-headers"])


async def _raw(kubectl: Kubectl) -> int:
    if kubectl.arguments:
        raise error("arguments may not be passed when --raw is specified")
    for conflict in ("watch", "watch-only", "selector"):
        if kubectl.flags[conflict]:
            raise usage("get", "--raw may not be specified with other flags that filter the server request or alter "
                        "the output")
    return await raw.send(kubectl, "GET")


async def _things(kubectl: Kubectl) -> list[NamedObject]:
    flags = kubectl.flags
    if flags["filename"]:
        if kubectl.arguments:
            raise error(FILES_AND_NAMES)
        listed = await manifests.read(
            kubectl, flags["filename"], kubectl.namespace, enforce=flags.given("namespace"), noun="get"
        )
        return [NamedObject(manifest.resource, manifest.name, manifest.namespace) for manifest in listed]
    if not kubectl.arguments:
        raise Failure(_NOTHING)
    things = parse_names(kubectl.arguments, kubectl.kinds.served)
    for thing in things:
        if thing.name and (flags["selector"] or flags["field-selector"]):
            raise error("name cannot be provided when a selector is specified")
        if thing.name and flags["all-namespaces"] and thing.resource.namespaced:
            raise error("a resource cannot be retrieved by name across all namespaces")
    return things


def _selection(kubectl: Kubectl) -> dict[str, str]:
    return {"labels": kubectl.flags["selector"], "fields": kubectl.flags["field-selector"]}


# -- objects: -o yaml and its like


async def _print_objects(kubectl: Kubectl, things: list[NamedObject]) -> int:
    """The objects are requested first: a missing one is reported before a wrong format."""
    items: list[Document] = []
    errors: list[Exception] = []
    for thing in things:
        try:
            items += await _objects(kubectl, thing)
        except StatusError as problem:
            if not (problem.code == 404 and kubectl.flags["ignore-not-found"]):
                errors.append(problem)
    single = len(things) == 1 and bool(things[0].name)
    if errors and single:
        raise ErrorList(errors)
    printer = _printer(kubectl)
    assert printer is not None
    if errors and not items:
        raise ErrorList(errors)
    if single and items:
        kubectl.out(printer(items[0]))
    elif not (single and kubectl.flags["ignore-not-found"]):
        kubectl.out(printer(formats.as_list(_sorted(kubectl, items))))
    if errors:
        raise ErrorList(errors)
    return 0


async def _objects(kubectl: Kubectl, thing: NamedObject) -> list[Document]:
    namespace = thing.namespace or namespace_for(kubectl, thing.resource)
    if thing.name:
        part = kubectl.flags["subresource"]
        return [await kubectl.api.ask("GET", thing.resource.path(namespace, thing.name, part))]
    return await kubectl.api.items(thing.resource, namespace, **_selection(kubectl))


def _sorted(kubectl: Kubectl, items: list[Document]) -> list[Document]:
    path = kubectl.flags["sort-by"]
    return sorted(items, key=_sort_key(path, items)) if path else items


def _sort_key(path: str, items: list[Document]) -> Any:
    try:
        template = Template(relaxed(path))
    except PathError as problem:
        raise error(str(problem)) from None

    def found(item: Document) -> list[Any]:
        return [value for values in template.results(item) for value in values]

    if items and not any(found(item) for item in items):
        raise error(f"couldn't find any field with path \"{relaxed(path)}\" in the list of objects")

    def key(item: Document) -> tuple[int, float, str]:
        values = found(item)
        if not values:
            return 0, 0, ""
        value = values[0]
        if isinstance(value, bool | int | float):
            return 1, float(value), ""
        text = str(value)
        return (1, nano(text) / 1e9, "") if is_valid(text) else (1, 0, text)

    return key


# -- tables


async def _print_tables(kubectl: Kubectl, things: list[NamedObject]) -> int:
    writer = table_writer()
    errors: list[Exception] = []
    found: list[tuple[Resource, list[Document]]] = []
    for thing in things:
        try:
            found.append((thing.resource, await _tables(kubectl, thing)))
        except StatusError as problem:
            if not (problem.code == 404 and thing.name and kubectl.flags["ignore-not-found"]):
                errors.append(problem)
    wrote = False
    groups = _groups(found)
    for resource, tables in groups:
        printer = TablePrinter(resource, _table_options(kubectl, resource, kind=len(groups) > 1), writer)
        for table in tables:
            printer.print(_sorted_table(kubectl, table))
        text = writer.flush()
        writer.forget()
        if text:
            kubectl.out("\n" + text if wrote and not kubectl.flags["no-headers"] else text)
            wrote = True
    if errors:
        raise ErrorList(errors)
    if not wrote and not kubectl.flags["ignore-not-found"]:
        everywhere = kubectl.flags["all-namespaces"] or not all(thing.resource.namespaced for thing in things)
        kubectl.err("No resources found\n" if everywhere else f"No resources found in {kubectl.namespace} namespace.\n")
    return 0


def _groups(found: list[tuple[Resource, list[Document]]]) -> list[tuple[Resource, list[Document]]]:
    """Adjacent objects of one type share a table."""
    groups: list[tuple[Resource, list[Document]]] = []
    for resource, tables in found:
        if groups and groups[-1][0] is resource:
            groups[-1][1].extend(tables)
        else:
            groups.append((resource, list(tables)))
    return groups


def _table_options(kubectl: Kubectl, resource: Resource, *, kind: bool = False) -> TableOptions:
    flags = kubectl.flags
    return TableOptions(
        wide=flags["output"] == "wide", headers=not flags["no-headers"],
        namespace=bool(flags["all-namespaces"]) and resource.namespaced, kind=kind or flags["show-kind"],
        labels=flags["show-labels"], label_columns=tuple(flags["label-columns"]), events=flags["output-watch-events"],
    )


async def _tables(kubectl: Kubectl, thing: NamedObject) -> list[Document]:
    namespace = thing.namespace or namespace_for(kubectl, thing.resource)
    include = {"includeObject": "Object"} if kubectl.flags["sort-by"] else {}
    if thing.name:
        path = thing.resource.path(namespace, thing.name, kubectl.flags["subresource"])
        return [await kubectl.api.ask("GET", path, include, accept=TABLE)]
    return await kubectl.api.pages(
        thing.resource, namespace, accept=TABLE, limit=str(kubectl.flags["chunk-size"]), **_selection(kubectl),
        **include,
    )


def _sorted_table(kubectl: Kubectl, table: Document) -> Document:
    path = kubectl.flags["sort-by"]
    rows = table.get("rows") or []
    if not path or not rows:
        return table
    try:
        key = _sort_key(path, [row.get("object") or {} for row in rows])
    except Failure:  # kubectl shows nothing then, and does not say why
        return {**table, "rows": []}
    return {**table, "rows": sorted(rows, key=lambda row: key(row.get("object") or {}))}


# -- watching


async def _watch(kubectl: Kubectl, things: list[NamedObject], printer: formats.Print | None) -> int:
    if len(things) != 1:
        raise error("you may only specify a single resource type")
    thing = things[0]
    watcher = _Watcher(kubectl, thing, printer)
    version = await watcher.begin()
    fields = f"metadata.name={thing.name}" if thing.name else kubectl.flags["field-selector"]
    query = {"fieldSelector": fields, "labelSelector": kubectl.flags["selector"], "resourceVersion": version}
    query = {key: value for key, value in query.items() if value}
    path = thing.resource.path(thing.namespace or namespace_for(kubectl, thing.resource))
    async with kubectl.api.changes(path, query, accept=TABLE if printer is None else JSON) as changes:
        async for change in changes:
            watcher.show(change)
    return 0


class _Watcher:
    """Prints the existing objects, then their changes, in columns that stay aligned."""

    def __init__(self, kubectl: Kubectl, thing: NamedObject, printer: formats.Print | None) -> None:
        self._kubectl = kubectl
        self._thing = thing
        self._print = printer
        self._writer = table_writer()
        self._table = TablePrinter(thing.resource, _table_options(kubectl, thing.resource), self._writer)

    async def begin(self) -> str:
        """Prints the existing objects; gives the version from which to watch."""
        silent = self._kubectl.flags["watch-only"]
        if self._print is None:
            tables = await _tables(self._kubectl, self._thing)
            for table in () if silent else tables:
                self._table.print(table, "ADDED")
            self._kubectl.out(self._writer.flush())
            return str((tables[-1].get("metadata") or {}).get("resourceVersion", ""))
        namespace = self._thing.namespace or namespace_for(self._kubectl, self._thing.resource)
        if self._thing.name:
            obj = await self._kubectl.api.get(self._thing.resource, self._thing.name, namespace)
            items, version = [obj], str(obj["metadata"]["resourceVersion"])
        else:
            pages = await self._kubectl.api.pages(self._thing.resource, namespace, **_selection(self._kubectl))
            items = [item for page in pages for item in page.get("items") or ()]
            version = str(pages[-1]["metadata"]["resourceVersion"])
        for item in () if silent else items:
            self._object("ADDED", item)
        return version

    def show(self, change: WatchChange) -> None:
        if change.type == "BOOKMARK":
            return
        if self._print is None:
            self._table.print(change.object, change.type)
            self._kubectl.out(self._writer.flush())
        else:
            self._object(change.type, change.object)

    def _object(self, event: str, item: Document) -> None:
        assert self._print is not None
        obj = typed(self._thing.resource, item)
        if self._kubectl.flags["output-watch-events"]:
            obj = {"type": event, "object": obj}
        self._kubectl.out(self._print(obj))


VERB = Verb(
    "get", "Display one or many resources",
    "[(-o|--output=)json|yaml|kyaml|name|go-template|go-template-file|template|templatefile|jsonpath|jsonpath-as-json|"
    "jsonpath-file|custom-columns|custom-columns-file|wide] (TYPE[.VERSION][.GROUP] [NAME | -l label] | "
    "TYPE[.VERSION][.GROUP]/NAME ...) [flags]",
    run, completes="resource",
    flags=(
        formats.OUTPUT, formats.TEMPLATE, formats.MANAGED, SELECTOR, FIELD_SELECTOR, ALL_NAMESPACES, *manifests.FILES,
        Flag("watch", False, "After listing/getting the requested object, watch for changes.", "bool", "w"),
        Flag("watch-only", False, "Watch for changes to the requested object(s), without listing first.", "bool"),
        Flag("output-watch-events", False, "Output watch event objects when --watch or --watch-only is used.", "bool"),
        Flag("show-labels", False, "When printing, show all labels as the last column.", "bool"),
        Flag("show-kind", False, "If present, list the resource type for the requested object(s).", "bool"),
        Flag("label-columns", (), "Labels that are going to be presented as columns.", "strings", "L"),
        Flag("sort-by", "", "If non-empty, sort list types using this field specification (a JSONPath expression)."),
        Flag("no-headers", False, "When using the default output format, don't print headers.", "bool"),
        Flag("ignore-not-found", False, "Suppresses NotFound error for specific objects that do not exist.", "bool"),
        Flag("chunk-size", 500, "Return large lists in chunks rather than all at once.", "int"),
        Flag("raw", "", "Raw URI to request from the server."),
        Flag("server-print", True, "If true, have the server return the table output.", "bool", fixed=True),
        Flag("subresource", "", "If specified, gets the subresource of the requested object."),
    ),
    examples="""
# List all pods in ps output format
kubectl get pods

# List all pods in ps output format with more information (such as node name)
kubectl get pods -o wide

# List the nodes, then watch them
kubectl get nodes --watch

# Return only the phase value of the specified pod
kubectl get -o template pod/web-pod-13je7 --template={{.status.phase}}

# Check the health of the API server
kubectl get --raw='/healthz'
""",
)
