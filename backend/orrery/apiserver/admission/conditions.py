"""What webhooks and admission policies see of a write: the AdmissionRequest, and the variables of CEL expressions."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from orrery.apiserver.admission.cel_authorizer import CelAuthorizer, evaluate
from orrery.apiserver.admission.plugin import CREATE, DELETE, UPDATE, Write
from orrery.machinery.cel import CelError
from orrery.machinery.objects import Document, name_of
from orrery.machinery.policies.admission_rules import MatchedWrite
from orrery.machinery.resource import Resource
from orrery.machinery.resources import NAMESPACES

_OPTIONS = {CREATE: "CreateOptions", UPDATE: "UpdateOptions", DELETE: "DeleteOptions"}


def target_of(write: Write) -> MatchedWrite:
    """The write as rules and selectors see it."""
    exchange = write.exchange
    info, resource = exchange.info, exchange.resource
    namespace = write.cacher.find(NAMESPACES, "", info.namespace) if resource.namespaced else None
    others = write.tools.registry.kinds.equivalents(resource)
    others = [each for each in others if not info.subresource or each.subresource(info.subresource) is not None]
    return MatchedWrite(write.operation, resource, info.subresource, write.new, write.old, namespace, others)


def _names(resource: Resource, subresource: str) -> tuple[Document, Document]:
    """The kind of a request's documents, and its resource."""
    kind = {"group": resource.group, "version": resource.version, "kind": resource.kind}
    part = resource.subresource(subresource)
    if part is not None:
        kind |= {"kind": part.kind} | ({"group": part.group, "version": part.version} if part.version else {})
    return kind, {"group": resource.group, "version": resource.version, "resource": resource.plural}


def request_of(write: Write, uid: str = "") -> Document:
    """The ``AdmissionRequest`` that describes this request."""
    exchange = write.exchange
    resource, info = exchange.resource, exchange.info
    kind, plural = _names(write.resource, info.subresource)
    asked_kind, asked_plural = _names(resource, info.subresource)
    named = name_of(write.new or write.old or {}) or info.name
    request = {
        "uid": uid, "kind": kind, "resource": plural, "requestKind": asked_kind, "requestResource": asked_plural,
        "name": named, "namespace": info.namespace if resource.namespaced else "", "operation": write.operation,
        "userInfo": exchange.identity.document(), "object": write.new, "oldObject": write.old,
        "dryRun": exchange.dry_run,
    }
    if write.operation in _OPTIONS:
        query = exchange.request.query
        options: Document = {name: query[name] for name in ("fieldManager", "fieldValidation") if query.get(name)}
        options |= {"dryRun": ["All"]} if exchange.dry_run else {}
        request["options"] = {"kind": _OPTIONS[write.operation], "apiVersion": "meta.k8s.io/v1", **options}
    if info.subresource:
        request["subResource"] = request["requestSubResource"] = info.subresource
    return {key: value for key, value in request.items() if value != ""}


def variables_of(write: Write) -> dict[str, Any]:
    """The variables of CEL expressions about a write."""
    request = {key: value for key, value in request_of(write).items() if key not in ("object", "oldObject")}
    return {
        "object": write.new, "oldObject": write.old, "request": request,
        "namespaceObject": target_of(write).namespace,
        "authorizer": CelAuthorizer(write.tools.authorizer, write.exchange.info, write.exchange.identity, {}),
    }


async def all_hold(
    write: Write, conditions: Sequence[Mapping[str, Any]], *, ignored: bool, more: Mapping[str, Any] | None = None
) -> bool:
    """Whether all conditions hold. An error counts only if none is false: then it is raised (CelError), or, if errors
    are ignored, the conditions do not hold."""
    if not conditions:
        return True
    names, problem = {**variables_of(write), **(more or {})}, ""
    for condition in conditions:
        try:
            if await evaluate(condition["expression"], names) is not True:
                return False
        except CelError as error:
            problem = problem or f"expression '{condition['expression']}' resulted in error: {error}"
    if problem and not ignored:
        raise CelError(problem)
    return not problem
