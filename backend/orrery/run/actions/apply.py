"""`kubectl apply`: a three-way merge of the last applied document, the new one, and the object in the cluster."""

from collections.abc import Mapping
from typing import Any, Literal

from orrery.client.api import STRICT, ApiClient
from orrery.images.apps.defined import IMAGE_TYPE, DefinedImages
from orrery.kernel import SECOND, Address, RpcError, sleep
from orrery.machinery.apply.client_apply import apply_patch, patch_type, with_last_applied
from orrery.machinery.objects import dig
from orrery.machinery.resources import Resource
from orrery.machinery.wire import StatusError
from orrery.records.actions import ApplyResult
from orrery.terminal.kubectl.errors import ConnectionFailure, error_lines
from orrery.terminal.kubectl.kinds import served_kind

RETRY_AFTER_NS = tuple(seconds * SECOND for seconds in (1, 2, 4, 8, 8, 8))


def failed(title: str, error: StatusError | RpcError, server: Address) -> ApplyResult:
    """A failure in kubectl's own words, and its cause where those do not name it."""
    if isinstance(error, StatusError):
        why: Literal["", "no-quorum"] = "no-quorum" if "etcdserver: " in error.message else ""
        return ApplyResult(object=title, verb="failed", message=error_lines(error)[0], why=why)
    return ApplyResult(
        object=title, verb="failed", message=error_lines(ConnectionFailure(server, error))[0], why="unreachable"
    )


def define_image(images: DefinedImages, document: Mapping[str, Any]) -> ApplyResult | None:
    """An Image goes to the registry, not to the API server. None for other documents."""
    if (document.get("apiVersion"), document.get("kind")) != IMAGE_TYPE:
        return None
    title = f"image/{dig(document, 'metadata', 'name')}"
    try:
        return ApplyResult(object=title, verb="configured" if images.apply(document) else "created")
    except ValueError as error:
        return ApplyResult(object=title, verb="failed", message=str(error))


async def apply_document(
    client: ApiClient, server: Address, document: Mapping[str, Any], before: Mapping[str, Any] | None = None
) -> ApplyResult:
    """Creates or updates the object. Unlike kubectl it retries for a while when the server cannot answer, for example
    while etcd has no leader."""
    try:
        resource = await served_kind(client, str(document.get("apiVersion")), str(document.get("kind")))
    except RpcError as error:
        return failed(str(document.get("kind")), error, server)
    metadata = document.get("metadata")
    metadata = metadata if isinstance(metadata, Mapping) else {}
    name = str(metadata.get("name", ""))
    if resource is None:
        kind, version = document.get("kind"), document.get("apiVersion")
        message = f'no matches for kind "{kind}" in version "{version}"'
        return ApplyResult(object=f"{kind}/{name}", verb="failed", message=message)
    title = f"{resource.singular}{'.' + resource.group if resource.group else ''}/{name}"
    namespace = str(metadata.get("namespace") or "default") if resource.namespaced else ""
    if namespace:
        document = {**document, "metadata": {**metadata, "namespace": namespace}}
    wanted = with_last_applied(document)
    answer: StatusError | RpcError | None = None
    for wait_ns in (*RETRY_AFTER_NS, None):
        try:
            return ApplyResult(object=title, verb=await _apply(client, resource, wanted, name, namespace, before))
        except StatusError as error:
            answer = error
            if wait_ns is None or error.code < 500:
                return failed(title, error, server)
        except RpcError as error:
            # An answer from before the connection was lost says more than the timeout after it.
            answer = answer if isinstance(answer, StatusError) else error
            if wait_ns is None:
                return failed(title, answer, server)
        await sleep(wait_ns)
    raise AssertionError("the last attempt returns")


async def _apply(
    client: ApiClient, resource: Resource, wanted: dict[str, Any], name: str, namespace: str,
    before: Mapping[str, Any] | None,
) -> Literal["created", "configured", "unchanged"]:
    try:
        live = await client.get(resource, name, namespace)
    except StatusError as error:
        if error.code != 404:
            raise
        await client.create(resource, wanted, query=STRICT)
        return "created"
    patch = apply_patch(resource, live, wanted, before)
    if not patch:
        return "unchanged"
    await client.patch(resource, name, patch, namespace, type=patch_type(resource), query=STRICT)
    return "configured"
