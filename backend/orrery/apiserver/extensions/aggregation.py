"""Aggregation: other servers, behind Services, answer for groups of the API.

Each API server asks for their kinds, and passes requests on. The APIService's condition ``Available`` says whether they
answer (``kube-aggregator/pkg/controllers/status/remote``).
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from operator import itemgetter
from typing import Any
from urllib.parse import urlencode

import orjson

from orrery.apiserver.background.reconciling import reconcile
from orrery.apiserver.exchange import Exchange
from orrery.apiserver.extensions.remote import PUBLIC_AUTHORITIES, CallFailed, CertificateRefused, RemoteCaller
from orrery.apiserver.metrics import ServerMetrics
from orrery.apiserver.storage.cacher import Cacher
from orrery.apiserver.storage.registry import ObjectRegistry
from orrery.apiserver.storage.store import Changed, KeyTaken
from orrery.etcd.errors import EtcdError
from orrery.kernel import SECOND, sleep
from orrery.machinery.custom.kinds import version_order
from orrery.machinery.kinds.apiservices import AVAILABLE
from orrery.machinery.kinds.customresourcedefinitions import ESTABLISHED
from orrery.machinery.objects import Document, condition_is_true, dig, find_condition, labels_of, meta, name_of
from orrery.machinery.resource import Resource, Subresource
from orrery.machinery.resources import APISERVICES, CUSTOMRESOURCEDEFINITIONS, ENDPOINTSLICES, SERVICES
from orrery.machinery.serving import api_services
from orrery.machinery.serving.api_services import AUTOMANAGED
from orrery.machinery.wire import ApiRequest, ApiResponse, StatusError

CHECK_NS = 30 * SECOND
RETRY_NS = 5 * SECOND  # while one of the other servers does not answer
CHECK_TIMEOUT_S = 5
SERVICE_NAME = "kubernetes.io/service-name"
_GROUP_PRIORITY = itemgetter("groupPriorityMinimum")
_TEXT = {"Content-Type": "text/plain; charset=utf-8"}


async def forward(cacher: Cacher, caller: RemoteCaller, exchange: Exchange) -> ApiResponse:
    """The decoded answer of the server that has the kind. Raises StatusError 405, 503."""
    return decoded(await ask(cacher, caller, exchange))


async def forward_unchecked(
    cacher: Cacher, caller: RemoteCaller, exchange: Exchange, group: str, version: str
) -> ApiResponse:
    """The answer for a group whose server has not answered this API server yet, but another one, as the APIService
    says. Raises StatusError 503."""
    found = cacher.find(APISERVICES, "", f"{version}.{group}")
    if found is None or not condition_is_true(found, AVAILABLE):
        raise unavailable(exchange.request)
    return decoded(await _call(caller, exchange, found["spec"]["service"], _authorities(found["spec"])))


async def ask(cacher: Cacher, caller: RemoteCaller, exchange: Exchange) -> ApiResponse:
    """The answer of the server that has the kind. Raises StatusError 405, 503."""
    service = exchange.resource.served_by
    assert service is not None
    if exchange.info.verb not in exchange.resource.verbs:
        raise StatusError.method_not_allowed(exchange.resource, exchange.info.verb)
    found = cacher.find(APISERVICES, "", f"{exchange.resource.version}.{exchange.resource.group}")
    return await _call(caller, exchange, _reference(service), _authorities(found["spec"] if found is not None else {}))


def _authorities(spec: Mapping[str, Any]) -> str:
    """Who must have signed the other server's certificate, as a ``caBundle``; "" for anybody."""
    return "" if spec.get("insecureSkipTLSVerify") else str(spec.get("caBundle") or PUBLIC_AUTHORITIES)


async def _call(caller: RemoteCaller, exchange: Exchange, service: Mapping[str, Any], ca_bundle: str) -> ApiResponse:
    request = exchange.request
    query = urlencode(dict(request.query or {}))
    path = f"{request.path}?{query}" if query else request.path
    try:
        return await caller.call_service(
            service, request.method, path, request.body, ca_bundle=ca_bundle, as_proxy=True
        )
    except CallFailed as error:
        exchange.process.log(f"error trying to reach service: {error}", "error")
        raise unavailable(request) from None


def unavailable(request: ApiRequest) -> StatusError:
    """The error for a group whose server does not answer. The real API server answers in plain text, and clients make
    this sentence of it."""
    group, _, *rest = request.path.strip("/").split("/")[1:]
    plural, *name = rest[2:] if rest[:1] == ["namespaces"] and len(rest) > 2 else rest or [""]
    target = " ".join([f"{plural}.{group}", *name[:1]]) if plural else ""
    what = f" ({request.method.lower()} {target})" if target else ""
    return StatusError.service_unavailable(f"the server is currently unable to handle the request{what}")


def decoded(answer: ApiResponse) -> ApiResponse:
    """An answer with its document, or its text."""
    try:
        return ApiResponse(answer.code, orjson.loads(str(answer.body)))
    except orjson.JSONDecodeError:
        return ApiResponse(answer.code, answer.body, _TEXT)


def _reference(service: tuple[str, str, int]) -> dict[str, Any]:
    return dict(zip(("namespace", "name", "port"), service, strict=True))


class AggregatedApis:
    """The APIServices, as one server sees them."""

    def __init__(self, registry: ObjectRegistry, caller: RemoteCaller, metrics: ServerMetrics) -> None:
        self._registry, self._caller, self._metrics = registry, caller, metrics
        self._any = registry.process.event()

    async def run(self) -> None:
        """Follows the APIServices while the process lives."""
        kinds = (APISERVICES, CUSTOMRESOURCEDEFINITIONS, ENDPOINTSLICES)
        await reconcile(self._registry.process, self._registry.cacher, kinds, self._update)

    async def check(self) -> None:
        """Asks the other servers again from time to time."""
        while True:
            await self._any.wait()
            await sleep(RETRY_NS if self._registry.kinds.silent else CHECK_NS)
            try:
                await self._update()
            except (EtcdError, StatusError) as error:  # the next check tries again
                self._registry.process.log(f"{APISERVICES.plural}: {error.message}", "error")

    async def _update(self) -> None:
        registry = self._registry
        await _follow_custom_kinds(registry)
        remote: list[Resource] = []
        silent: list[tuple[str, str]] = []
        services = [one for one in registry.cacher.listed(APISERVICES) if dig(one, "spec", "service")]
        self._any.set() if services else self._any.clear()
        for service in services:
            spec = service["spec"]
            kinds, reason, message = await _ask(registry.cacher, self._caller, spec)
            remote += kinds or ()
            if kinds is None:
                silent.append((spec["group"], spec["version"]))
            await _report(registry, self._metrics, service, reason, message)
        order = _order(registry.cacher.listed(APISERVICES)) if services else ()
        served = registry.kinds
        if (tuple(remote), tuple(silent), order) != (served.remote, served.silent, served.order):
            registry.kinds = served.replaced(remote=remote, silent=silent, order=order)


def _order(services: Sequence[Document]) -> tuple[tuple[str, str], ...]:
    """Groups and versions as discovery lists them. A group is where its highest priority puts it, and clients prefer
    its first version."""
    specs = [{"group": "", **one["spec"]} for one in services]
    highest = {one["group"]: one["groupPriorityMinimum"] for one in sorted(specs, key=_GROUP_PRIORITY)}
    specs.sort(key=lambda one: (
        -highest[one["group"]], one["group"], -one["versionPriority"], version_order(one["version"]),
    ))
    return ((APISERVICES.group, APISERVICES.version), *((one["group"], one["version"]) for one in specs))


async def _follow_custom_kinds(registry: ObjectRegistry) -> None:
    """An APIService for each group and version of custom resources."""
    wanted = {
        f"{version['name']}.{crd['spec']['group']}": (crd["spec"]["group"], version["name"])
        for crd in registry.cacher.listed(CUSTOMRESOURCEDEFINITIONS) if condition_is_true(crd, ESTABLISHED)
        for version in crd["spec"]["versions"] if version["served"]
    }
    for name, (group, version) in wanted.items():
        if registry.cacher.find(APISERVICES, "", name) is None:
            made = api_services.local(group, version)
            identity = registry.identity()
            made = registry.strategy(APISERVICES).prepare_for_create({
                "kind": APISERVICES.kind, "apiVersion": APISERVICES.api_version, **made,
                "metadata": {**made["metadata"], **identity},
            })
            try:
                await registry.storage.create(APISERVICES, "", name, made, quiet=True)
            except KeyTaken:
                pass  # another server was faster
    for service in registry.cacher.listed(APISERVICES):
        if (meta(service).get("labels") or {}).get(AUTOMANAGED) == "true" and name_of(service) not in wanted:
            try:
                await registry.storage.remove(APISERVICES, "", name_of(service), service)
            except Changed:
                pass


async def _ask(cacher: Cacher, caller: RemoteCaller, spec: Mapping[str, Any]) -> tuple[list[Resource] | None, str, str]:
    """The kinds of a remote group and version (None if they are not known), and the reason and message of its
    condition. As in Kubernetes, a server whose certificate is refused counts as available."""
    group, version, service = spec["group"], spec["version"], spec["service"]
    reason, message = _obstacle(cacher, service)
    if reason:
        return None, reason, message
    path = f"/apis/{group}/{version}"
    try:
        ca_bundle = _authorities(spec)
        answer = await caller.call_service(
            service, "GET", path, timeout_s=CHECK_TIMEOUT_S, ca_bundle=ca_bundle, as_proxy=True
        )
        found = orjson.loads(str(answer.body)) if answer.code == 200 else {}
    except CertificateRefused as error:
        caller.process.log(f"failed to download {version}.{group}: error trying to reach service: {error}", "error")
        return None, "Passed", "all checks passed"
    except CallFailed as error:
        return None, "FailedDiscoveryCheck", f"failing or missing response from {path}: {error}"
    except orjson.JSONDecodeError:
        found = {}
    if not isinstance(found, dict) or found.get("kind") != "APIResourceList":
        why = f"bad status from it: {answer.code}"
        return None, "FailedDiscoveryCheck", f"failing or missing response from {path}: {why}"
    where = (str(service["namespace"]), str(service["name"]), int(service.get("port") or 443))
    return _kinds(group, version, found.get("resources") or (), where), "Passed", "all checks passed"


def _obstacle(cacher: Cacher, service: Mapping[str, Any]) -> tuple[str, str]:
    """Why a Service cannot be asked: a reason and a message; "" if it can."""
    name, namespace, number = str(service["name"]), str(service["namespace"]), int(service.get("port") or 443)
    where = f'service/{name} in "{namespace}"'
    found = cacher.find(SERVICES, namespace, name)
    if found is None:
        return "ServiceNotFound", f"{where} is not present"
    port = next((port for port in dig(found, "spec", "ports", default=()) if port["port"] == number), None)
    if port is None:
        return "ServicePortError", f"{where} is not listening on port {number}"
    listed = cacher.listed(ENDPOINTSLICES, namespace)
    slices = [one for one in listed if labels_of(one).get(SERVICE_NAME) == name]
    if not slices:
        return "EndpointsNotFound", f"cannot find endpointslices for {where}"
    named = port.get("name") or ""
    if not any(
        dig(endpoint, "conditions", "ready") is not False and any((each.get("name") or "") == named for each in ports)
        for one in slices for ports in [one.get("ports") or ()] for endpoint in one.get("endpoints") or ()
    ):
        return "MissingEndpoints", f'endpointslices for {where} have no addresses with port name "{named}"'
    return "", ""


def _kinds(
    group: str, version: str, listed: Sequence[Mapping[str, Any]], where: tuple[str, str, int]
) -> list[Resource]:
    below: dict[str, list[Subresource]] = {}
    for one in listed:
        plural, _, name = str(one["name"]).partition("/")
        if name:
            below.setdefault(plural, []).append(Subresource(name, str(one["kind"]), tuple(one.get("verbs") or ())))
    return [
        Resource(
            group, version, str(one["name"]), str(one.get("singularName") or one["kind"].lower()), str(one["kind"]),
            namespaced=bool(one.get("namespaced")), short_names=tuple(one.get("shortNames") or ()),
            categories=tuple(one.get("categories") or ()), verbs=tuple(one.get("verbs") or ()),
            subresources=tuple(below.get(one["name"], ())), served_by=where,
        )
        for one in listed if "/" not in str(one["name"])
    ]


async def _report(
    registry: ObjectRegistry, metrics: ServerMetrics, service: Document, reason: str, message: str
) -> None:
    """Updates the condition if it changed."""
    status, old = "True" if reason == "Passed" else "False", find_condition(service, AVAILABLE) or {}
    if (old.get("status"), old.get("reason"), old.get("message")) == (status, reason, message):
        return
    if status == "False" and old.get("status") == "True":
        metrics.unavailable.add(name_of(service), reason)
    since = (old.get("status") == status and old.get("lastTransitionTime")) or registry.process.timestamp()
    condition = {"type": AVAILABLE, "status": status, "lastTransitionTime": since, "reason": reason, "message": message}
    new = {**service, "status": {"conditions": [condition]}}
    try:
        await registry.storage.replace(APISERVICES, "", name_of(service), service, new)
    except Changed:
        pass  # another server was faster, or the next event brings the newer version
