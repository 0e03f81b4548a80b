"""``proxy`` of Services, Pods and Nodes: the server passes an HTTP request on to a Pod, or to a kubelet.

The name may include a scheme and a port: ``http:web:80``.
"""

from __future__ import annotations

from typing import Any
from urllib.parse import urlencode

from orrery.apiserver.admission import CONNECT, PluginTools
from orrery.apiserver.exchange import Exchange
from orrery.apiserver.extensions.remote import HttpRequest, RemoteCaller, dial_error
from orrery.apiserver.storage.store import Storage
from orrery.apiserver.verbs import writing
from orrery.apiserver.verbs.reading import announce
from orrery.kernel import Address, RpcError
from orrery.machinery.digits import is_decimal
from orrery.machinery.objects import Document, dig
from orrery.machinery.resources import ENDPOINTS, NODES, PODS, SERVICES, Resource
from orrery.machinery.wire import ApiResponse, StatusError

KUBELET_PORT = 10250
HTTP_PORT = 80


async def proxy(tools: PluginTools, storage: Storage, caller: RemoteCaller, exchange: Exchange) -> ApiResponse:
    """Passes the request on. Raises StatusError 400, 404, 503."""
    resource = exchange.resource
    subresource = resource.subresource("proxy")
    assert subresource is not None
    options = {"kind": subresource.kind, "apiVersion": "v1", "path": exchange.info.beyond}
    await writing.admit(tools, exchange, CONNECT, options)
    announce(exchange, cached=False)
    scheme, name, port = _split(exchange.info.name)
    if scheme not in ("", "http", "https"):
        raise StatusError.bad_request(f'invalid {resource.singular} request "{exchange.info.name}"')
    found = await _get(storage, exchange, resource, name)
    if resource is NODES:
        return await _ask_kubelet(caller, exchange, found)
    ip, number = _of_pod(found, port) if resource is PODS else await _of_service(storage, exchange, found, port)
    query = urlencode(dict(exchange.request.query or {}))
    path = f"{exchange.info.beyond}?{query}" if query else exchange.info.beyond
    try:
        return await caller.fetch_in_cluster(HttpRequest(ip, number, exchange.request.method, path))
    except RpcError as error:
        why = dial_error(Address(ip, number), error)
        raise StatusError.service_unavailable(f"error trying to reach service: {why}") from None


def _split(text: str) -> tuple[str, str, str]:
    parts = text.split(":")
    return ("", parts[0], parts[1] if len(parts) == 2 else "") if len(parts) < 3 else (parts[0], parts[1], parts[2])


async def _get(storage: Storage, exchange: Exchange, resource: Resource, name: str) -> Document:
    found = await storage.get(resource, exchange.info.namespace if resource.namespaced else "", name)
    if found is None:
        raise StatusError.not_found(resource, name)
    return found


def _of_pod(pod: Document, port: str) -> tuple[str, int]:
    """The Pod's address, and the port: by default the first that a container declares."""
    ports = [each for container in dig(pod, "spec", "containers") or () for each in container.get("ports") or ()]
    number = next((each["containerPort"] for each in ports if not port or each.get("name") == port), HTTP_PORT)
    ip = str(dig(pod, "status", "podIP") or "")
    if not ip:
        raise StatusError.service_unavailable("address not allowed")
    return ip, int(port) if is_decimal(port) else number


async def _of_service(storage: Storage, exchange: Exchange, service: Document, port: str) -> tuple[str, int]:
    """One of the Service's ready endpoints, at random."""
    name = service["metadata"]["name"]
    ports = dig(service, "spec", "ports") or ()
    chosen = next((each for each in ports if port in (each.get("name"), str(each["port"])) or not port), None)
    if chosen is None or (not port and len(ports) != 1):
        raise StatusError.service_unavailable(f'no service port "{port}" found for service "{name}"')
    endpoints = await storage.get(ENDPOINTS, exchange.info.namespace, name)
    ready = [
        (str(address["ip"]), int(each["port"]))
        for subset in (endpoints or {}).get("subsets") or () for each in subset.get("ports") or ()
        if each.get("name", "") == chosen.get("name", "") for address in subset.get("addresses") or ()
    ]
    if not ready:
        raise StatusError.service_unavailable(f'no endpoints available for service "{name}"')
    return ready[exchange.process.random.below(len(ready))]


async def _ask_kubelet(caller: RemoteCaller, exchange: Exchange, node: Document) -> ApiResponse:
    addresses = dig(node, "status", "addresses") or ()
    ip = next((one["address"] for one in addresses if one.get("type") == "InternalIP"), node["metadata"]["name"])
    channel = caller.dial_kubelet(Address(ip, KUBELET_PORT))
    path = exchange.info.beyond
    try:
        answer: Any = await channel.call(f"GET {path}", {"path": path})
    except RpcError as error:
        raise StatusError.service_unavailable(f"error trying to reach service: {error}") from None
    finally:
        channel.close()
    assert isinstance(answer, ApiResponse)
    return answer


PROXIED = (SERVICES, PODS, NODES)
