"""``serviceaccounts/NAME/token``: a new token (TokenRequest), as kubelets and ``kubectl create token`` ask for it."""

from __future__ import annotations

from orrery.apiserver.admission import CREATE
from orrery.apiserver.authentication.accounts import BOUND, AccountTokens
from orrery.apiserver.exchange import Exchange
from orrery.apiserver.storage.cacher import Cacher
from orrery.apiserver.verbs import documents, writing
from orrery.apiserver.verbs.writing import WritePath
from orrery.kernel import SECOND
from orrery.machinery.objects import Document, dig, name_of, node_name_of, uid_of
from orrery.machinery.resources import NODES, PODS, SERVICEACCOUNTS
from orrery.machinery.time import format_time
from orrery.machinery.validation.causes import invalid
from orrery.machinery.wire import ApiResponse, StatusError

VERSION, KIND = "authentication.k8s.io/v1", "TokenRequest"
DEFAULT_S, SHORTEST_S, LONGEST_S = 3600, 600, 1 << 32


async def create(writes: WritePath, accounts: AccountTokens, exchange: Exchange) -> ApiResponse:
    """StatusError 400, 403, 404, 409, 422."""
    info = exchange.info
    asked = {"metadata": {}, **documents.decode(exchange, documents.content(exchange), VERSION, KIND)}
    spec = asked.get("spec") or {}
    lifetime_s = int(spec.get("expirationSeconds", DEFAULT_S))
    account = await writes.registry.storage.get(SERVICEACCOUNTS, info.namespace, info.name, quiet=exchange.quiet)
    if account is None:
        raise StatusError.not_found(SERVICEACCOUNTS, info.name)
    if name_of(asked) not in ("", info.name):
        cause = invalid("metadata.name", name_of(asked), "must match the service account name if specified")
        raise StatusError.invalid_kind("authentication.k8s.io", KIND, info.name, [cause])
    _check_lifetime(lifetime_s)
    named = {**asked, "metadata": {"name": info.name, "namespace": info.namespace}}
    asked = await writing.admit(writes.admission, exchange, CREATE, named)
    spec = asked.get("spec") or {}
    bound = _bound(writes.registry.cacher, exchange, spec.get("boundObjectRef") or {})
    audiences = list(spec.get("audiences") or (accounts.issuer,))
    issued = accounts.issue(account, audiences, lifetime_s, bound)
    metadata = {
        "name": info.name, "namespace": info.namespace, "creationTimestamp": exchange.process.timestamp(),
    }
    status = {"token": issued.token, "expirationTimestamp": format_time(issued.expires_s * SECOND)}
    return ApiResponse(201, {
        "kind": KIND, "apiVersion": VERSION, "metadata": metadata,
        "spec": {**spec, "audiences": audiences, "expirationSeconds": lifetime_s}, "status": status,
    })


def _check_lifetime(lifetime_s: int) -> None:
    why = ""
    if lifetime_s < SHORTEST_S:
        why = "may not specify a duration less than 10 minutes"
    elif lifetime_s > LONGEST_S:
        why = "may not specify a duration larger than 2^32 seconds"
    if why:
        cause = invalid("spec.expirationSeconds", lifetime_s, why)
        raise StatusError.invalid_kind("authentication.k8s.io", KIND, "", [cause])


def _bound(cacher: Cacher, exchange: Exchange, reference: Document) -> dict[str, Document]:
    """The objects that the token needs: the one that is named, and the Node of a Pod."""
    if not reference:
        return {}
    kind = str(reference.get("kind", "")).lower()
    group, _, version = str(reference.get("apiVersion", "")).rpartition("/")
    if group or kind not in BOUND or reference["kind"] != BOUND[kind].kind:
        named = f"{group}/{version}, Kind={reference.get('kind', '')}"
        raise StatusError.bad_request(f"cannot bind token to object of type {named}")
    resource, name = BOUND[kind], str(reference.get("name", ""))
    found = cacher.find(resource, exchange.info.namespace if resource.namespaced else "", name)
    if found is None:
        raise StatusError.not_found(resource, name)
    given = reference.get("uid")
    if given and given != uid_of(found):
        why = (
            f"the UID in the bound object reference ({given}) does not match the UID in record. "
            "The object might have been deleted and then recreated"
        )
        raise StatusError.conflict(resource, name, why)
    if resource is not PODS:
        return {kind: found}
    account = exchange.info.name
    if dig(found, "spec", "serviceAccountName") != account:
        why = f'cannot bind token for serviceaccount "{account}" to pod running with different serviceaccount name.'
        raise StatusError.bad_request(why)
    machine = cacher.find(NODES, "", node_name_of(found)) if node_name_of(found) else None
    return {kind: found} | ({"node": machine} if machine is not None else {})
