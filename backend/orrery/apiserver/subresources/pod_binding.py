"""``pods/NAME/binding``: the scheduler binds a Pod to a node."""

from __future__ import annotations

from orrery.apiserver.admission import CREATE
from orrery.apiserver.exchange import Exchange
from orrery.apiserver.verbs import documents, revising, writing
from orrery.apiserver.verbs.writing import WritePath
from orrery.machinery.objects import Document, conditions_of, is_deleting, meta, node_name_of, set_condition, uid_of
from orrery.machinery.resources import PODS
from orrery.machinery.validation import names
from orrery.machinery.validation.causes import named, one_of
from orrery.machinery.validation.metadata import annotation_causes
from orrery.machinery.wire import ApiResponse, StatusError, status_failure, status_success


async def bind_named(writes: WritePath, exchange: Exchange) -> ApiResponse:
    """``POST namespaces/NAMESPACE/bindings``: the same for the Pod that the binding names."""
    name = str(meta(documents.content(exchange) or {}).get("name") or "")
    exchange.redirect(exchange.info._replace(resource=PODS, subresource="binding", name=name))
    return await bind(writes, exchange)


async def bind(writes: WritePath, exchange: Exchange) -> ApiResponse:
    """Sets ``spec.nodeName``, which cannot change afterwards. Raises StatusError 404, 409, 422."""
    info = exchange.info
    binding = documents.decode(exchange, documents.content(exchange), "v1", "Binding")
    target = binding.get("target") or {}
    node = target.get("name", "")
    causes = one_of("target.kind", target.get("kind") or None, ("Node", "<empty>"))
    if not node or not causes:
        causes += named("target.name", node, names.subdomain)
    causes += annotation_causes(meta(binding).get("annotations") or {}, "metadata.annotations")
    causes += names.labels("metadata.labels", meta(binding).get("labels"))
    if causes:
        raise StatusError.invalid_kind("", "Binding", info.name, causes)
    sent = meta(await writing.admit(writes.admission, exchange, CREATE, binding))

    async def change(pod: Document) -> Document:
        uid = sent.get("uid")
        if uid and uid != uid_of(pod):
            raise _conflict(
                info.name, f"Precondition failed: UID in precondition: {uid}, UID in object meta: {uid_of(pod)}"
            )
        if is_deleting(pod):
            raise _conflict(info.name, f"pod {info.name} is being deleted, cannot be assigned to a host")
        if node_name_of(pod):
            raise _conflict(info.name, f'pod {info.name} is already assigned to node "{node_name_of(pod)}"')
        metadata = meta(pod)
        for field in ("annotations", "labels"):
            if added := sent.get(field):
                metadata = {**metadata, field: {**(metadata.get(field) or {}), **added}}
        condition = {"type": "PodScheduled", "status": "True", "observedGeneration": metadata.get("generation", 1)}
        conditions = set_condition(conditions_of(pod), condition, exchange.process.timestamp())
        status = {**(pod.get("status") or {}), "conditions": conditions}
        status.pop("nominatedNodeName", None)  # it waits for none any more
        return {**pod, "metadata": metadata, "spec": {**pod["spec"], "nodeName": node}, "status": status}

    await revising.revise(writes.registry, exchange, change)
    return ApiResponse(201, status_success())


def _conflict(name: str, why: str) -> StatusError:
    message = f'Operation cannot be fulfilled on pods/binding "{name}": {why}'
    return StatusError(status_failure(409, "Conflict", message, {"name": name, "kind": "pods/binding"}))
