"""Objects: lists, one object at an instant or in a version, its history, its logs, and dry runs of an apply."""

from typing import Annotated

from pydantic import Field

from orrery.kernel import localized
from orrery.machinery.objects import dig
from orrery.machinery.resources import DEPLOYMENTS, EVENTS, PODS, REPLICASETS
from orrery.machinery.selectors import parse_label_selector
from orrery.records.locks import WHY
from orrery.records.objects import (
    EventLine,
    ObjectHistory,
    ObjectList,
    ObjectReply,
    ObjectRow,
    PodLogs,
    TryReply,
    TryRequest,
)
from orrery.run.dashboard.inventory import Inventory, as_yaml, matching
from orrery.run.dashboard.object_status import observed, status_rows
from orrery.run.dashboard.pod_logs import LogQuery, PodLogReader
from orrery.run.dashboard.relatives import Ownership
from orrery.run.dashboard.rollouts import rollout_of
from orrery.run.diagnosis.chains.following import chain_of
from orrery.run.facts.objects.versions import ObjectTimeline
from orrery.run.words.names import unknown_resource
from orrery.runner.api.dry_run import try_documents
from orrery.runner.api.hidden_setup import need_shown, shown_from_ns, shown_instant
from orrery.runner.api.routes import Routes
from orrery.runner.pasted_documents import read_before, read_objects
from orrery.runner.process.live_run import LiveRun
from orrery.runner.refusals import Refusal
from orrery.terminal.kubectl.verbs.logs import WITH_PODS

MAX_ROWS = 5_000
MAX_EVENTS = 100

Text = Annotated[str, Field(max_length=300)]
Instant = Annotated[int | None, Field(ge=0)]


routes = Routes()


@routes.get("/objects")
def objects(
    live_run: LiveRun, at_ns: Instant = None, resource: Text = "", namespace: Text = "", search: Text = "",
    labels: Text = "", limit: Annotated[int, Field(ge=1, le=MAX_ROWS)] = MAX_ROWS,
) -> ObjectList:
    """Lists the cluster's objects with their health.

    `resource`: Only objects of this kind, such as "pods".
    `namespace`: Only objects in this namespace.
    `search`: Words that must all occur in the name, kind or labels.
    `labels`: A label selector, as in kubectl.
    `limit`: The largest number of rows. Events are left out first, then healthy objects.
    404: There is no such resource.
    """
    inventory = live_run.inventory
    at = shown_instant(live_run, at_ns)
    if resource and inventory.find(resource) is None:
        raise Refusal(404, unknown_resource(resource), "resource")
    rows = matching(inventory.rows(at), resource=resource, namespace=namespace, search=search)
    if labels:
        selector = parse_label_selector(labels)
        rows = (row for row in rows if selector.matches(row.labels))
    found = sorted(rows, key=lambda row: (row.resource == EVENTS.plural, row.health == "ok", -row.changed_ns))
    kept = sorted(found[:limit], key=lambda row: (row.kind, row.namespace, row.name))
    return ObjectList(
        at_ns=at, kinds=inventory.kinds(), rows=tuple(kept), more=max(0, len(found) - limit),
        whole_from_ns=inventory.history.whole_from_ns(inventory.find(resource) if resource else None),
    )


@routes.get("/object")
def object_(
    live_run: LiveRun, resource: Text, name: Text, namespace: Text = "", at_ns: Instant = None,
    revision: Annotated[int | None, Field(ge=1)] = None,
) -> ObjectReply:
    """Returns an object with its status, its Events and its related objects.

    `resource`: The plural name of its kind, such as "pods".
    `name`: The object's name.
    `namespace`: Its namespace, if it has one.
    `revision`: A version from GET /api/object/history, instead of an instant.
    403: This belongs to an exercise's setup, which is still hidden.
    404: The resource, the object or the version does not exist.
    """
    inventory = live_run.inventory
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
    row, ownership = inventory.row(past, version), Ownership(inventory.rows(at))
    family, more_family = ownership.family(row)
    rollout, tells_why = None, WHY not in live_run.exercise.closed
    if past.resource is DEPLOYMENTS:
        chain = chain_of(live_run.projections.inquire(at), document) if tells_why else []
        rollout = rollout_of(document, list(inventory.children(row.uid, at, REPLICASETS)), ownership, chain)
    return ObjectReply(
        text=as_yaml(document), object=document, revision=version.revision, t_ns=version.time_ns,
        latest=version is past.versions[-1],
        standing=tuple(status_rows(past.resource, document, inventory, at)),
        observed=tuple(observed(past.resource, document, live_run.projections.observations, at) if tells_why else ()),
        events=tuple(_events(inventory, row, at)), family=family, more_family=more_family, rollout=rollout,
    )


@routes.get("/object/logs")
def pod_logs(
    live_run: LiveRun, resource: Text, name: Text, namespace: Text = "default", container: Text = "",
    previous: bool = False, search: Text = "", at_ns: Instant = None,
) -> PodLogs:
    """Returns what `kubectl logs` would print for a Pod, or for all Pods of a workload.

    `resource`: The plural name of its kind, such as "pods".
    `name`: The object's name.
    `namespace`: Its namespace, if it has one.
    `container`: Only the lines of this container.
    `previous`: Whether to read the logs from before the last restart.
    `search`: Only lines that contain this text.
    404: Objects of this kind have no logs.
    """
    inventory = live_run.inventory
    kind = inventory.find(resource)
    if kind is None or kind not in (PODS, *WITH_PODS):
        message = localized("'{resource}' have no logs: specify a Pod or a workload", resource=resource)
        raise Refusal(404, message, "resource")
    query, at = LogQuery(kind, namespace, name, container, previous, search), shown_instant(live_run, at_ns)
    return PodLogReader(live_run, inventory, query, at, hides_causes=shown_from_ns(live_run) > 0).read()


@routes.get("/object/history")
def history(
    live_run: LiveRun, resource: Text, name: Text, namespace: Text = "",
    before: Annotated[int | None, Field(ge=1)] = None, limit: Annotated[int, Field(ge=1, le=200)] = 60,
) -> ObjectHistory:
    """Lists the recorded versions of an object, newest first.

    `resource`: The plural name of its kind, such as "pods".
    `name`: The object's name.
    `namespace`: Its namespace, if it has one.
    `before`: Only versions before this revision.
    `limit`: The largest number of versions.
    404: The resource or the object does not exist.
    """
    inventory = live_run.inventory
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
    """Returns what POST /api/apply would change, without storing anything."""
    documents = read_objects(request.text)
    before = read_before(request.before, documents)
    from_ns = shown_instant(live_run, 0)
    results = await try_documents(live_run, documents, live_run.inventory, request.revision, before, from_ns)
    return TryReply(results=tuple(results))


def _past(inventory: Inventory, resource: str, namespace: str, name: str) -> ObjectTimeline:
    kind = inventory.find(resource)
    if kind is None:
        raise Refusal(404, unknown_resource(resource), "resource")
    past = inventory.history.past(kind, namespace, name)
    if past is None:
        raise Refusal(404, f"{kind.plural} {name!r} not found", "name")
    return past


def _events(inventory: Inventory, subject: ObjectRow, at_ns: int) -> list[EventLine]:
    """The Kubernetes Events about an object at an instant, the newest first."""
    found = []
    for row, event in inventory.events_about(subject, at_ns):
        about = event.get("involvedObject") or event.get("regarding") or {}
        if (about.get("kind"), about.get("name")) != (subject.kind, subject.name):
            continue
        if subject.namespace and about.get("namespace") != subject.namespace:
            continue
        if about.get("uid") not in (None, "", subject.uid, subject.name):  # the kubelet names its Node by its name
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
