"""Objects: lists, one object at an instant or in a version, its history, and dry runs of an apply."""

from collections.abc import Mapping
from typing import Annotated, Any
from weakref import WeakKeyDictionary

from pydantic import Field

from orrery.machinery.objects import dig, uid_of
from orrery.machinery.resources import EVENTS
from orrery.machinery.selectors import parse_label_selector
from orrery.records.objects import EventLine, ObjectHistory, ObjectList, ObjectReply, TryReply, TryRequest
from orrery.run.inventory import Inventory, as_yaml, matching, unknown_resource
from orrery.run.object_status import observed, status_rows
from orrery.run.projections.object_versions import ObjectTimeline
from orrery.runner.api.aids import need_shown, shown_from_ns, shown_instant
from orrery.runner.dry_run import try_documents
from orrery.runner.live_run import LiveRun
from orrery.runner.pasted_documents import read_before, read_objects
from orrery.runner.refusals import Refusal
from orrery.runner.routes import Routes

MAX_ROWS = 5_000
MAX_EVENTS = 100

Text = Annotated[str, Field(max_length=300)]
Instant = Annotated[int | None, Field(ge=0)]


routes = Routes()


known: WeakKeyDictionary[LiveRun, Inventory] = WeakKeyDictionary()


def inventory_of(live_run: LiveRun) -> Inventory:
    found = known.get(live_run)
    if found is None:
        found = known[live_run] = Inventory(live_run.kernel, live_run.projections.object_versions)
    return found


@routes.get("/objects")
def objects(
    live_run: LiveRun, at_ns: Instant = None, resource: Text = "", namespace: Text = "", search: Text = "",
    labels: Text = "", limit: Annotated[int, Field(ge=1, le=MAX_ROWS)] = MAX_ROWS,
) -> ObjectList:
    """The objects at an instant (default: now). `labels` is a label selector as in kubectl."""
    inventory = inventory_of(live_run)
    at = shown_instant(live_run, at_ns)
    if resource and inventory.find(resource) is None:
        raise Refusal(404, unknown_resource(resource), "resource")
    rows = matching(inventory.rows(at), resource=resource, namespace=namespace, search=search)
    if labels:
        selector = parse_label_selector(labels)
        rows = (row for row in rows if selector.matches(row.labels))
    found = sorted(rows, key=lambda row: (row.kind, row.namespace, row.name))
    return ObjectList(
        at_ns=at, kinds=inventory.kinds(), rows=tuple(found[:limit]), more=max(0, len(found) - limit),
        whole_from_ns=inventory.history.whole_from_ns(inventory.find(resource) if resource else None),
    )


@routes.get("/object")
def object_(
    live_run: LiveRun, resource: Text, name: Text, namespace: Text = "", at_ns: Instant = None,
    revision: Annotated[int | None, Field(ge=1)] = None,
) -> ObjectReply:
    """An object at an instant or in a version (default: now)."""
    inventory = inventory_of(live_run)
    past = _past(inventory, resource, namespace, name)
    at = shown_instant(live_run, at_ns)
    version = past.at(at)
    if revision is not None:
        version = next((v for v in past.versions if v.revision == revision), None)
    if version is None:
        raise Refusal(404, f"{past.resource.plural} {name!r} not found", "name")
    if version != past.at(shown_instant(live_run, 0)):
        need_shown(live_run, version.time_ns)
    document = inventory.document(past, version)
    at = at if revision is None else shown_instant(live_run, version.time_ns)
    return ObjectReply(
        text=as_yaml(document), object=document, revision=version.revision, t_ns=version.time_ns,
        latest=version is past.versions[-1],
        standing=tuple(status_rows(past.resource, document, inventory, at)),
        observed=tuple(observed(past.resource, document, live_run.projections.observations, at)),
        events=tuple(_events(inventory, past, document, at)),
    )


@routes.get("/object/history")
def history(
    live_run: LiveRun, resource: Text, name: Text, namespace: Text = "",
    before: Annotated[int | None, Field(ge=1)] = None, limit: Annotated[int, Field(ge=1, le=200)] = 60,
) -> ObjectHistory:
    """The recorded versions of an object, the newest first."""
    inventory = inventory_of(live_run)
    past = _past(inventory, resource, namespace, name)
    versions, more = inventory.versions(past, before, limit)
    shown = [each for each in versions if each.t_ns >= shown_from_ns(live_run)]
    if len(shown) < len(versions):  # only the version with which the exercise begins, and not how it came about
        first = versions[len(shown)].model_copy(update={"changed": (), "more": 0, "writer": None})
        versions, more = [*shown, first], False
    whole_from_ns = inventory.history.whole_from_ns(past.resource)
    return ObjectHistory(versions=tuple(versions), more=more, whole_from_ns=whole_from_ns)


@routes.post("/try")
async def try_(request: TryRequest, live_run: LiveRun) -> TryReply:
    """What an apply would change: a dry run at the API server, which stores nothing."""
    documents = read_objects(request.text)
    before = read_before(request.before, documents)
    results = await try_documents(live_run, documents, inventory_of(live_run), request.revision, before)
    return TryReply(results=tuple(results))


def _past(inventory: Inventory, resource: str, namespace: str, name: str) -> ObjectTimeline:
    kind = inventory.find(resource)
    if kind is None:
        raise Refusal(404, unknown_resource(resource), "resource")
    past = inventory.history.past(kind, namespace, name)
    if past is None:
        raise Refusal(404, f"{kind.plural} {name!r} not found", "name")
    return past


def _events(inventory: Inventory, past: ObjectTimeline, document: Mapping[str, Any], at_ns: int) -> list[EventLine]:
    """The Kubernetes Events about an object at an instant, the newest first."""
    found = []
    for row, event in inventory.all_of(EVENTS, at_ns):
        about = event.get("involvedObject") or event.get("regarding") or {}
        if (about.get("kind"), about.get("name")) != (past.resource.kind, past.name):
            continue
        if past.namespace and about.get("namespace") != past.namespace:
            continue
        if about.get("uid") not in (None, "", uid_of(document), past.name):  # the kubelet names its Node by its name
            continue
        first, last = event.get("firstTimestamp"), event.get("lastTimestamp")
        found.append(EventLine(
            id=row.id, type=str(event.get("type") or "Normal"), reason=str(event.get("reason") or ""),
            message=str(event.get("message") or ""), count=int(event.get("count") or 1),
            source=str(dig(event, "source", "component") or event.get("reportingComponent") or ""),
            first_ns=inventory.ns_of(first or event.get("eventTime")),
            last_ns=inventory.ns_of(last or first or event.get("eventTime")),
        ))
    return sorted(found, key=lambda line: (-line.last_ns, line.id))[:MAX_EVENTS]
