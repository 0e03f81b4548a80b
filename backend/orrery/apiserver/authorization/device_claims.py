"""What a write to a ResourceClaim needs beyond its verb (``pkg/registry/resource``). Refusals are validation errors.

``adminAccess`` needs a label on the namespace. To allocate or reserve a claim needs ``resourceclaims/binding`` in the
whole cluster. To report on a driver's devices needs ``resourceclaims/driver`` with the name of the driver.
"""

from __future__ import annotations

from collections.abc import Sequence

from orrery.apiserver.authentication.accounts import EXTRA
from orrery.apiserver.authorization.additional_checks import why_refused
from orrery.apiserver.authorization.authorizer import Authorizer
from orrery.apiserver.exchange import Exchange
from orrery.apiserver.requests import RequestInfo
from orrery.apiserver.storage.store import Storage
from orrery.machinery.objects import Document, dig, labels_of
from orrery.machinery.resources import NAMESPACES, RESOURCECLAIMS, RESOURCECLAIMTEMPLATES
from orrery.machinery.validation.causes import forbidden
from orrery.machinery.wire import StatusCause
from orrery.machinery.workloads.resource_claims import allocation_of, consumers_of, results_of, statuses_of

_ADMIN_LABEL = "resource.kubernetes.io/admin-access"


def concerns(exchange: Exchange) -> bool:
    """Whether the request writes a claim, or a template of claims."""
    return exchange.resource is RESOURCECLAIMS or exchange.resource is RESOURCECLAIMTEMPLATES


async def on_create(storage: Storage, exchange: Exchange, new: Document) -> list[StatusCause]:
    """Why the user may not create this claim or template."""
    spec = dig(new, "spec") if exchange.resource is RESOURCECLAIMS else dig(new, "spec", "spec")
    requests = [request.get("exactly") or {} for request in dig(spec or {}, "devices", "requests", default=())]
    return await _admin_access(storage, exchange, requests, "spec.devices.requests")


async def on_status(
    authorizer: Authorizer, storage: Storage, exchange: Exchange, new: Document, old: Document
) -> list[StatusCause]:
    """Why the user may not change the status in this way."""
    causes: list[StatusCause] = []
    if not any(result.get("adminAccess") for result in results_of(old)):
        causes += await _admin_access(storage, exchange, results_of(new), "status.allocation.devices.results")
    if (allocation_of(new), consumers_of(new)) != (allocation_of(old), consumers_of(old)):
        why = await _refusal(authorizer, exchange, exchange.info._replace(subresource="binding", namespace="", name=""))
        needed = f'resource="resourceclaims/binding", verb="{exchange.info.verb}"'
        detail = f"changing status.allocation or status.reservedFor requires {needed} permission: {why}"
        causes += [forbidden("status.allocation", detail)] if why else []
    return causes if allocation_of(new) is None else causes + await _reports(authorizer, exchange, new, old)


async def _admin_access(
    storage: Storage, exchange: Exchange, listed: Sequence[Document], path: str
) -> list[StatusCause]:
    index = next((index for index, one in enumerate(listed) if one.get("adminAccess")), None)
    if index is None:
        return []
    namespace = await storage.get(NAMESPACES, "", exchange.info.namespace)
    if labels_of(namespace or {}).get(_ADMIN_LABEL) == "true":
        return []
    why = f"admin access to devices requires the `{_ADMIN_LABEL}: true` label on the containing namespace"
    return [forbidden(f"{path}[{index}].adminAccess", why)]


async def _reports(authorizer: Authorizer, exchange: Exchange, new: Document, old: Document) -> list[StatusCause]:
    """Checks each driver whose entries in ``status.devices`` change."""
    now, before = statuses_of(new), statuses_of(old)
    drivers = {one.get("driver") or "" for one in (*now, *before) if one not in now or one not in before}
    scopes = ("associated-node", "arbitrary-node") if _runs_there(exchange, new) else ("arbitrary-node",)
    verbs, causes = [f"{scope}:{exchange.info.verb}" for scope in scopes], list[StatusCause]()
    for driver in sorted(drivers):
        asked = exchange.info._replace(subresource="driver", name=driver)
        refusals = [await _refusal(authorizer, exchange, asked._replace(verb=verb)) for verb in verbs]
        if all(refusals):
            needed = f'resource="resourceclaims/driver", verb="[{" ".join(verbs)}]"'
            why = f"changing status.devices requires {needed} permission: {refusals[0]}"
            causes.append(forbidden("status.devices", why))
    return causes


def _runs_there(exchange: Exchange, claim: Document) -> bool:
    """Whether the user is the ServiceAccount of a Pod on the one node that has the claim's devices."""
    user = exchange.identity
    nodes = dict(user.extra).get(f"{EXTRA}/node-name", ())
    only_there = {"matchFields": [{"key": "metadata.name", "operator": "In", "values": list(nodes)}]}
    terms = dig(claim, "status", "allocation", "nodeSelector", "nodeSelectorTerms")
    return user.name.startswith("system:serviceaccount:") and len(nodes) == 1 and terms == [only_there]


async def _refusal(authorizer: Authorizer, exchange: Exchange, asked: RequestInfo) -> str:
    why = await why_refused(authorizer, exchange, asked)
    name = f' "{asked.name}"' if asked.name else ""
    return why and f"{RESOURCECLAIMS.group_resource}{name} is forbidden: {why}"
