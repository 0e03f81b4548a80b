"""Shows what an apply would change: sends the request of `kubectl apply` as a dry run. The API server processes it
fully but stores nothing, so its errors are the real ones."""

from collections.abc import Mapping
from itertools import pairwise
from typing import Any

import orjson

from orrery.client.api import PATCH_MEDIA_TYPES
from orrery.machinery.apply.client_apply import LAST_APPLIED, apply_patch, patch_type, with_last_applied
from orrery.machinery.resources import Resource, by_kind
from orrery.machinery.wire import ApiResponse
from orrery.records.objects import ConflictView, TryResult
from orrery.run.actions.user_actions import ResponseHandler
from orrery.run.dashboard.inventory import Inventory, as_yaml, differences, merge_edits
from orrery.run.facts.objects.versions import ObjectTimeline
from orrery.runner.process.live_run import LiveRun
from orrery.runner.process.promises import Promise

ANSWER_S = 8.0
JSON = "application/json"


# Fields that the server sets, and an apply does not change.
OWN = ("uid", "resourceVersion", "creationTimestamp", "generation", "managedFields", "selfLink", "deletionTimestamp",
       "deletionGracePeriodSeconds")


async def try_documents(
    live_run: LiveRun, documents: list[dict[str, Any]], inventory: Inventory, revision: int | None,
    before: dict[str, Any] | None = None, from_ns: int = 0,
) -> list[TryResult]:
    """One result for each document, in order; none if the cluster does not answer in time, for example while its clock
    is paused. Changes by others are reported only if they came after `from_ns`."""
    if live_run.pace.paused:
        return []

    async def results() -> list[TryResult]:
        found = []
        for document in documents:
            result = await _try(live_run, document, before)
            seen = {} if revision is None else _changes_by_others(live_run, inventory, document, revision, from_ns)
            found.append(result.model_copy(update=seen))
        return found

    return await live_run.timers.within(ANSWER_S, results(), [])


def _kind_of(live_run: LiveRun, document: dict[str, Any]) -> Resource | None:
    """The document's kind: a built-in one, or a custom one in the version in which it is stored."""
    api_version, kind = str(document.get("apiVersion")), str(document.get("kind"))
    custom = live_run.projections.objects.custom.all()
    return by_kind(api_version, kind) or next(
        (one for one in custom if (one.api_version, one.kind) == (api_version, kind)), None
    )


def _changes_by_others(
    live_run: LiveRun, inventory: Inventory, document: dict[str, Any], revision: int, from_ns: int
) -> dict[str, Any]:
    """What others have changed since the version that was edited, if it is still kept."""
    resource = _kind_of(live_run, document)
    name, namespace = str(document["metadata"]["name"]), str(document["metadata"].get("namespace") or "default")
    past = inventory.history.past(resource, namespace, name) if resource is not None else None
    base = next((version for version in past.versions if version.revision == revision), None) if past else None
    if past is None or base is None or past.versions[-1].verb == "deleted" or base is past.versions[-1]:
        return {}
    if (first := past.at(from_ns)) is not None and base.revision < first.revision:
        return {}
    newest = past.versions[-1]
    mine = _edited(document)
    merged, clashes = merge_edits(
        _edited(inventory.document(past, base)), _edited(inventory.document(past, newest)), mine
    )
    return {
        "merged": as_yaml(merged) if merged != mine else "",
        "conflicts": tuple(
            ConflictView(
                path=path, theirs=orjson.dumps(theirs).decode(), revision=newest.revision,
                by=_who_changed(inventory, past, base.revision, path),
            )
            for path, theirs in clashes
        ),
    }


def _who_changed(inventory: Inventory, past: ObjectTimeline, since: int, path: str) -> str:
    """The user who wrote a field last, after a version."""
    versions = [version for version in past.versions if version.revision >= since]
    for before, after in reversed([*pairwise(versions)]):
        if path in differences(inventory.document(past, before), inventory.document(past, after)):
            return after.writer.user
    return ""


def _edited(document: Mapping[str, Any]) -> dict[str, Any]:
    """The part of a document that people edit."""
    metadata = {key: value for key, value in document["metadata"].items() if key not in OWN}
    annotations = {k: v for k, v in (metadata.pop("annotations", None) or {}).items() if k != LAST_APPLIED}
    if annotations:
        metadata["annotations"] = annotations
    return {**{key: value for key, value in document.items() if key != "status"}, "metadata": metadata}


async def _try(live_run: LiveRun, document: dict[str, Any], before: dict[str, Any] | None) -> TryResult:
    resource = _kind_of(live_run, document)
    name = str(document["metadata"]["name"])
    if resource is None:
        message = f'no matches for kind "{document.get("kind")}" in version "{document.get("apiVersion")}"'
        return TryResult(object=f"{document.get('kind')}/{name}", verb="failed", message=message)
    title = f"{resource.singular}{'.' + resource.group if resource.group else ''}/{name}"
    namespace = str(document["metadata"].get("namespace") or "default") if resource.namespaced else ""
    stored = live_run.projections.objects.get(resource, namespace, name)
    if namespace:
        document = {**document, "metadata": {**document["metadata"], "namespace": namespace}}
    wanted = with_last_applied(document)
    if stored is None:
        return await _ask(live_run, title, resource, namespace, "", wanted, None)
    live = {
        **stored.document, "metadata": {**stored.document["metadata"], "resourceVersion": str(stored.revision)},
    }
    patch = apply_patch(resource, live, wanted, before)
    if not patch:
        return TryResult(object=title, verb="unchanged", before=as_yaml(live), after=as_yaml(live))
    return await _ask(live_run, title, resource, namespace, name, patch, live)


async def _ask(
    live_run: LiveRun, title: str, resource: Resource, namespace: str, name: str, body: Mapping[str, Any],
    live: dict[str, Any] | None,
) -> TryResult:
    """A POST where nothing is `live`, a PATCH otherwise."""
    answered: Promise[ApiResponse] = Promise()
    method, kind = ("POST", JSON) if live is None else ("PATCH", PATCH_MEDIA_TYPES[patch_type(resource)])
    number = live_run.actions.request(
        method, resource.path(namespace, name), {"dryRun": "All", "fieldValidation": "Strict"},
        {"accept": JSON, "content-type": kind, "user-agent": "kubectl-apply"},
        orjson.dumps(body), ResponseHandler(answered.resolve, lambda item: None, lambda: None),
    )
    live_run.poke()
    try:
        response = await answered
    finally:
        live_run.actions.cancel_request(number)  # has no effect after the answer
    answer = response.body if isinstance(response.body, Mapping) else orjson.loads(str(response.body) or "{}")
    before = as_yaml(live) if live is not None else ""
    if not response.ok:
        message = str(answer.get("message") or response.code)
        return TryResult(object=title, verb="failed", message=message, before=before)
    return TryResult(
        object=title, verb="created" if live is None else "configured", before=before, after=as_yaml(answer)
    )
