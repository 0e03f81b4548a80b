"""``pods/NAME/binding``: the scheduler binds a Pod to a node."""

from __future__ import annotations

from typing import Any

from orrery.apiserver import documents, revising, writing
from orrery.apiserver.admission import CREATE
from orrery.apiserver.exchange import Exchange
from orrery.machinery.objects import (
    Document,
    annotations_of,
    conditions_of,
    is_deleting,
    labels_of,
    meta,
    node_name_of,
    put,
    set_condition,
    uid_of,
)  # fmt: skip
from orrery.machinery.resources import PODS
from orrery.machinery.wire import ApiResponse, StatusCause, StatusError, status_failure, status_success


async def bind_named(exchange: Exchange) -> ApiResponse:
    """``POST namespaces/NAMESPACE/bindings``: the same for the Pod that the binding names."""
    name = str(meta(documents.content(exchange) or {}).get("name") or "")
    exchange.redirect(exchange.info._replace(resource=PODS, subresource="binding", name=name))
    return await bind(exchange)


async def bind(exchange: Exchange) -> ApiResponse:
    """Sets ``spec.nodeName``, which cannot change afterwards. Raises StatusError 404, 409, 422."""
    info = exchange.info
    binding = documents.decode(exchange, documents.content(exchange), "v1", "Binding")
    target = binding.get("target") or {}
    node = target.get("name", "")
    causes: list[StatusCause] = []
    if target.get("kind") not in (None, "", "Node"):
        causes.append(StatusCause("FieldValueNotSupported", f'Unsupported value: "{target["kind"]}": supported values: '
                            '"Node", ""', "target.kind"))
    if not node:
        causes.append(StatusCause("FieldValueRequired", "Required value", "target.name"))
    if causes:
        raise StatusError.invalid_kind("", "Binding", info.name, causes)
    binding = await writing.admit(exchange, CREATE, binding)

    async def change(pod: Document) -> Document:
        uid = meta(binding).get("uid")
        if uid and uid != uid_of(pod):
            raise _conflict(
                info.name, f"Precondition failed: UID in precondition: {uid}, UID in object meta: {uid_of(pod)}"
            )
        if is_deleting(pod):
            raise _conflict(info.name, f"pod {info.name} is being deleted, cannot be assigned to a host")
        if node_name_of(pod):
            raise _conflict(info.name, f'pod {info.name} is already assigned to node "{node_name_of(pod)}"')
        bound = put(pod, "spec", "nodeName", value=node)
        for field, own, added in (
            ("annotations", annotations_of(pod), annotations_of(binding)),
            ("labels", labels_of(pod), labels_of(binding)),
        ):
            if added:
                bound = put(bound, "metadata", field, value={**own, **added})
        condition: dict[str, Any] = {"type": "PodScheduled", "status": "True", "lastProbeTime": None}
        condition["observedGeneration"] = meta(pod).get("generation", 1)
        now = exchange.server.process.timestamp()
        conditions = [
            {key: value for key, value in known.items() if value is not None}
            for known in set_condition(conditions_of(pod), condition, now)
        ]
        status = {**(pod.get("status") or {}), "conditions": conditions}
        status.pop("nominatedNodeName", None)  # it waits for none any more
        return {**bound, "status": status}

    await revising.revise(exchange, change)
    return ApiResponse(201, status_success())


def _conflict(name: str, why: str) -> StatusError:
    message = f'Operation cannot be fulfilled on pods/binding "{name}": {why}'
    return StatusError(status_failure(409, "Conflict", message, {"name": name, "kind": "pods/binding"}))
