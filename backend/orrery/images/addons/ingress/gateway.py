"""gateway-controller: implements the GatewayClasses with the ``controllerName`` in ``--controller-name``.

It is the proxy of all their Gateways. Each gets a Service of the type LoadBalancer, whose EndpointSlice leads to ports
of the controller's own Pod. The Gateway's address is that of the load balancer, or without one the ClusterIP.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from functools import partial
from itertools import count

from orrery.client import ApiClient, Informer
from orrery.client.events import LoopStarted, Reconciled, WorkChanged
from orrery.images.addons.ingress import gateway_routes as rules
from orrery.images.addons.ingress.backends import SERVICE_LABEL, ServiceBackends
from orrery.images.addons.ingress.gateway_routes import GATEWAYCLASSES, GATEWAYS, GROUP, ROUTES
from orrery.kernel import SECOND, Process, RpcError, localized, sleep
from orrery.machinery.objects import (
    Document,
    Object,
    conditions_of,
    dig,
    is_controlled_by,
    key_of,
    labels_of,
    name_of,
    namespace_of,
    owner_reference,
    set_condition,
    uid_of,
)
from orrery.machinery.portable import http_phrase
from orrery.machinery.resource import Resource
from orrery.machinery.resources import ENDPOINTSLICES, NAMESPACES, SERVICES
from orrery.machinery.wire import StatusError
from orrery.node.traffic.network import PodNetwork
from orrery.userland.http import HttpPage, Request
from orrery.userland.program import Launch

PROGRAM = "gateway-controller"
_LOOP = "gateway"
_FIRST_PORT = 10000
_PAUSE_NS, _RETRY_NS = 1 * SECOND, 10 * SECOND
_MESSAGES = {
    "NoMatchingParent": "The Gateway has no such listener",
    "NotAllowedByListeners": "No listener allows routes of this kind from this namespace",
    "NoMatchingListenerHostname": "No listener has a hostname of this route",
    "InvalidKind": "A backend is not a Service", "BackendNotFound": "The Service of a backend does not exist",
    "RefNotPermitted": "A backend is in another namespace", "UnsupportedProtocol": "Only HTTP is supported",
    "InvalidRouteKinds": "Only HTTPRoutes and GRPCRoutes are supported", "ListenersNotValid": "No listener is valid",
    "AddressNotAssigned": "The Gateway has no Service of its own", "Invalid": "The listener is not valid",
}


class GatewayController:
    """``run`` is the main coroutine of the program."""

    def __init__(self, process: Process, api: ApiClient, launch: Launch, network: PodNetwork) -> None:
        self._process = process
        self._api = api
        self._launch = launch
        self._name = launch.flag("controller-name") or "example.com/gateway-controller"
        self._backends = ServiceBackends(process, api, launch, network)
        self._classes, self._gateways = Informer(api, GATEWAYCLASSES), Informer(api, GATEWAYS)
        self._namespaces = Informer(api, NAMESPACES)
        self._routes = [Informer(api, kind) for kind in ROUTES]
        self._attached: dict[tuple[str, str], dict[str, Document]] = {}  # routes by uid, for a Gateway's listener
        self._ports: dict[tuple[str, int], int] = {}  # of the Pod, for a Gateway's port
        self._wake = process.event()
        self._cause = process.kernel.cause  # of the last change
        self._failed = False

    async def run(self) -> None:
        backends = self._backends
        informers = (self._classes, self._gateways, *self._routes, self._namespaces, backends.services, backends.slices)
        for informer in informers:
            informer.add_handlers(self._changed, self._changed, self._changed)
            informer.start()
            await informer.synced()
        self._process.emit(LoopStarted(
            controller=_LOOP, watches=[informer.resource.kind for informer in informers],
            compares=localized("the configuration of Gateways and routes vs. their reported status"),
        ), follow=False)
        while True:
            self._wake.clear()
            self._process.kernel.cause, self._failed = self._cause, False
            await self._reconcile()
            await sleep(_RETRY_NS if self._failed else _PAUSE_NS)
            if not self._failed:
                await self._wake.wait()

    def _changed(self, *objects: Object) -> None:
        self._cause = self._process.kernel.cause
        self._wake.set()

    # -- objects

    async def _reconcile(self) -> None:
        listed_classes = self._classes.cache.list()
        classes = {name_of(one): one for one in listed_classes if one["spec"]["controllerName"] == self._name}
        mine = {
            (namespace_of(one), name_of(one)): one
            for one in self._gateways.cache.list() if one["spec"]["gatewayClassName"] in classes
        }
        self._attached = {}
        routes = [(each.resource, route) for each in self._routes for route in each.cache.list()]
        parents = [self._attach({**route, "kind": kind.kind}, mine) for kind, route in routes]
        self._listen(list(mine.values()))
        attached = (route for each in self._attached.values() for route in each.values())
        self._launch.ignore(name for route in attached for name in rules.not_simulated(route))
        for one in classes.values():
            await self._report(GATEWAYCLASSES, one, {"conditions": self._conditions(one, one, Accepted="")})
        for one in mine.values():
            await self._report(GATEWAYS, one, self._status_of(one, await self._provide(one)))
        for (kind, route), listed in zip(routes, parents, strict=True):
            if listed or route.get("status"):
                await self._report(kind, route, {"parents": listed})

    def _attach(self, route: Document, gateways: Mapping[tuple[str, str], Document]) -> list[Document]:
        """Gives a route to the listeners that accept it. Returns its ``status.parents``."""
        before = dig(route, "status", "parents", default=())
        parents = [each for each in before if each.get("controllerName") != self._name]
        labels = labels_of(self._namespaces.cache.get("", namespace_of(route)) or {})
        references = (each for rule in route["spec"].get("rules") or () for each in rule.get("backendRefs") or ())
        unresolved = next(filter(None, (self._problem(route, each) for each in references)), "")
        for parent in route["spec"].get("parentRefs") or ():
            if (named := rules.gateway_named(route, parent)) is None or named not in gateways:
                continue
            listeners, reason = rules.attachment(route, parent, gateways[named], labels)
            for listener in listeners:
                self._attached.setdefault((uid_of(gateways[named]), listener), {})[uid_of(route)] = route
            old: Object = next((each for each in before if each.get("parentRef") == parent), {})
            conditions = self._conditions(route, old, Accepted="" if listeners else reason, ResolvedRefs=unresolved)
            parents.append({"parentRef": parent, "controllerName": self._name, "conditions": conditions})
        return parents

    def _problem(self, route: Object, reference: Object) -> str:
        return rules.backend_problem(route, reference, self._backends.services.cache.get)

    def _listen(self, gateways: Sequence[Document]) -> None:
        """Opens a port of the Pod for each port of a Gateway, and closes the others."""
        wanted = {(uid_of(one), port): one for one in gateways for port in _ports_of(one)}
        for key in [key for key in self._ports if key not in wanted]:
            self._launch.close(self._ports.pop(key))
        for key, gateway in wanted.items():
            if key not in self._ports:
                self._ports[key] = next(port for port in count(_FIRST_PORT) if port not in self._ports.values())
            self._launch.serve(self._ports[key], partial(self._answer, gateway, key[1]))

    async def _provide(self, gateway: Document) -> str:
        """Keeps the Gateway's Service and EndpointSlice as they should be. Returns its address, or ""."""
        name, ports = rules.service_name(gateway), _ports_of(gateway)
        service = self._backends.services.cache.get(namespace_of(gateway), name)
        if not ports or (service is not None and not is_controlled_by(service, gateway)):
            return ""
        metadata = {"name": name, "namespace": namespace_of(gateway), "ownerReferences": [{
            **owner_reference(gateway), "apiVersion": GATEWAYS.api_version, "kind": GATEWAYS.kind,
        }]}
        if service is None or [one["port"] for one in service["spec"].get("ports") or ()] != ports:
            spec = {"type": "LoadBalancer", "ports": [{"name": f"http-{port}", "port": port} for port in ports]}
            await self._write(SERVICES, {"metadata": metadata, "spec": spec}, exists=service is not None)
        content = {
            "addressType": "IPv6" if ":" in self._launch.ip else "IPv4",
            "endpoints": [{"addresses": [self._launch.ip], "conditions": {"ready": True}}],
            "ports": [
                {"name": f"http-{port}", "port": self._ports[uid_of(gateway), port], "protocol": "TCP"}
                for port in ports
            ],
        }
        there = self._backends.slices.cache.get(namespace_of(gateway), name)
        if there is None or any(there.get(field) != value for field, value in content.items()):
            labels = {SERVICE_LABEL: name, "endpointslice.kubernetes.io/managed-by": PROGRAM}
            wanted = {"metadata": {**metadata, "labels": labels}, **content}
            await self._write(ENDPOINTSLICES, wanted, exists=there is not None)
        balancer = dig(service, "status", "loadBalancer", "ingress", 0, "ip")
        return str(balancer or dig(service, "spec", "clusterIP") or "")

    def _status_of(self, gateway: Document, address: str) -> Document:
        before, listeners = {one.get("name"): one for one in dig(gateway, "status", "listeners", default=())}, []
        for one in gateway["spec"]["listeners"]:
            kinds, is_http = rules.route_kinds(one), one["protocol"] == "HTTP"
            listeners.append({
                "name": one["name"], "supportedKinds": [{"group": GROUP, "kind": kind} for kind in kinds],
                "attachedRoutes": len(self._attached.get((uid_of(gateway), one["name"]), ())),
                "conditions": self._conditions(
                    gateway, before.get(one["name"], {}), Accepted="" if is_http else "UnsupportedProtocol",
                    Programmed="" if kinds else "Invalid", ResolvedRefs="InvalidRouteKinds" * (is_http and not kinds),
                ),
            })
        conditions = self._conditions(
            gateway, gateway, Accepted="" if _ports_of(gateway) else "ListenersNotValid",
            Programmed="" if address else "AddressNotAssigned",
        )
        addresses = [{"type": "IPAddress", "value": address}] if address else []
        return {"addresses": addresses, "conditions": conditions, "listeners": listeners}

    def _conditions(self, obj: Object, before: Object, **problems: str) -> list[Document]:
        """Each condition is true, unless it is given a reason. ``before``: the object, or a part of its status."""
        conditions: list[Document] = before.get("conditions") or conditions_of(before)
        for kind, reason in problems.items():
            conditions = set_condition(conditions, {
                "type": kind, "status": str(not reason), "reason": reason or kind, "message": _MESSAGES.get(reason, ""),
                "observedGeneration": obj["metadata"].get("generation", 0),
            }, self._process.timestamp())
        return conditions

    async def _report(self, kind: Resource, obj: Document, status: Document) -> None:
        if obj.get("status") == status:
            return
        holders = status.get("parents", [status])
        observed = ", ".join(f"{one['type']}={one['status']}" for each in holders for one in each.get("conditions", ()))
        key = f"{kind.kind} {key_of(obj)}"
        self._process.emit(Reconciled(
            controller=_LOOP, key=key, observed=observed, difference=localized("its status differs"),
            actions=[localized("write the status")],
        ))
        self._process.emit(WorkChanged(controller=_LOOP, key=key, change="done", waiting=0))
        try:
            await self._api.update(kind, {**obj, "status": status}, "status")
        except (StatusError, RpcError) as error:
            self._log_failure(kind, obj, error)

    async def _write(self, kind: Resource, obj: Document, *, exists: bool) -> None:
        try:
            if exists:
                await self._api.patch(kind, name_of(obj), obj, namespace_of(obj))
            else:
                await self._api.create(kind, {"apiVersion": kind.api_version, "kind": kind.kind, **obj})
        except (StatusError, RpcError) as error:
            self._log_failure(kind, obj, error)

    def _log_failure(self, kind: Resource, obj: Object, error: Exception) -> None:
        """After a conflict, the newer version wakes the controller."""
        if not isinstance(error, StatusError) or error.code != 409:
            self._failed = True
            self._process.log(f'"Failed to write" kind="{kind.kind}" name="{key_of(obj)}" err="{error}"', "warning")

    # -- requests

    async def _answer(self, gateway: Object, port: int, request: Request) -> HttpPage | None:
        if request.secure:
            return None
        answer = await self._forward(gateway, port, request)
        page = HttpPage(code=answer, text=f"{http_phrase(answer)}\n") if isinstance(answer, int) else answer
        self._process.log(f'{key_of(gateway)} "{request.method} {request.host}{request.path}" {page.code}')
        return page

    async def _forward(self, gateway: Object, port: int, request: Request) -> HttpPage | int:
        host = request.host.partition(":")[0].lower()
        routes = self._attached.get((uid_of(gateway), rules.listener_for(gateway, port, host)), {})
        found = rules.rule_for(routes.values(), host, request.method, request.path, request.all_headers)
        if found is None:
            return 404
        chosen = rules.weighted_backend(*found, self._process.random.below)
        if chosen is None or self._problem(found[0], chosen[0]):
            return 500
        endpoint = await self._backends.next_endpoint(chosen[1])
        return 503 if endpoint is None else await self._backends.ask(request, *endpoint)


def _ports_of(gateway: Object) -> list[int]:
    return sorted({one["port"] for one in gateway["spec"]["listeners"] if rules.route_kinds(one)})
