"""nginx-ingress-controller: forwards requests from outside to the Pods that Ingresses name.

It sends them to the Pods themselves, in turn, not to the Service's address. Flags with an effect:
``--controller-class``, ``--enable-metrics``, ``--ingress-class``, ``--publish-service``,
``--watch-ingress-without-class``."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from dataclasses import replace
from typing import Any

import orjson

from orrery.client import ApiClient, EventRecorder, Informer
from orrery.client.events import LoopStarted, Reconciled, WorkChanged
from orrery.images.addons.ingress.backends import ServiceBackends
from orrery.images.addons.ingress.metrics import IngressMetrics
from orrery.images.addons.ingress.routing import IngressPath, IngressRules, build_routes, other_annotations
from orrery.kernel import SECOND, Process, RpcError, localized, sleep
from orrery.machinery.expressions.regex import UnsupportedPattern
from orrery.machinery.ip_families import with_port, without_port
from orrery.machinery.objects import Object, annotations_of, dig, key_of, name_of, uid_of
from orrery.machinery.portable import utc_time
from orrery.machinery.resources import CONFIGMAPS, ENDPOINTSLICES, INGRESSCLASSES, INGRESSES, SERVICES
from orrery.machinery.wire import StatusError
from orrery.node.traffic.network import PodNetwork
from orrery.userland.http import HttpPage, Request
from orrery.userland.program import Launch

HTTP, HTTPS, WEBHOOK, METRICS = 80, 443, 8443, 10254
CLASS_ANNOTATION = "kubernetes.io/ingress.class"
_LOOP = "ingress"
_FAKE_CERTIFICATE = "Kubernetes Ingress Controller Fake Certificate"
_RELOAD_NS = 1 * SECOND  # changes within this time are applied together
_BACKENDS_SYNC_NS = 1 * SECOND  # nginx's workers read the endpoints this often; until then they use ended Pods
_REASONS = {
    301: "Moved Permanently", 308: "Permanent Redirect", 400: "Bad Request", 404: "Not Found", 502: "Bad Gateway",
    503: "Service Temporarily Unavailable", 504: "Gateway Time-out",
}


class IngressController:
    """``run`` is the main coroutine of the program."""

    def __init__(self, process: Process, api: ApiClient, launch: Launch, network: PodNetwork) -> None:
        self.routes = IngressRules()
        self._process = process
        self._api = api
        self._launch = launch
        self._class = launch.flag("controller-class") or "k8s.io/ingress-nginx"
        self._ingresses = Informer(api, INGRESSES)
        self._classes = Informer(api, INGRESSCLASSES)
        namespace, name = self._object_in("configmap")
        self._settings = name and Informer(api, CONFIGMAPS, namespace=namespace, field_selector=f"metadata.name={name}")
        self._backends = ServiceBackends(process, api, launch, network, by_target_port=True)
        self._services = self._backends.services
        self._events = EventRecorder(api, component="nginx-ingress-controller")
        self._metrics = IngressMetrics(process, launch, self._class)
        self._synced: dict[str, int] = {}  # the generation of each Ingress that an Event told about, by uid
        self._wake = process.event()
        self._cause = process.kernel.cause  # of the last change

    async def run(self) -> None:
        for informer in (self._ingresses, self._classes, self._services):
            informer.add_handlers(self._changed, self._changed, self._changed)
        for informer in (self._ingresses, self._classes, self._services, self._backends.slices):
            informer.start()
            await informer.synced()
        if self._settings:
            self._settings.add_handlers(self._changed, self._changed, self._changed)
            self._settings.start()
        self._process.spawn(self._backends.sync_every(_BACKENDS_SYNC_NS), name="sync backends")
        self._process.emit(LoopStarted(
            controller=_LOOP, watches=[kind.kind for kind in (INGRESSES, INGRESSCLASSES, SERVICES, ENDPOINTSLICES)],
            compares=localized("the rules in this controller's Ingresses vs. the nginx configuration"),
        ), follow=False)
        self._launch.serve(HTTP, self._plain)
        self._launch.serve(HTTPS, self._secure)
        self._launch.serve(WEBHOOK, self._review)
        if {"--enable-metrics", "--enable-metrics=true"} & {*self._launch.arguments}:
            self._launch.serve(METRICS, self._metrics)
        self._wake.set()
        while True:
            await self._wake.wait()
            self._wake.clear()
            self._process.kernel.cause = self._cause
            mine = [ingress for ingress in self._ingresses.cache.list() if self._is_mine(ingress)]
            before, self.routes = self.routes, build_routes(mine)
            self._launch.ignore(self._not_simulated(mine))
            if before != self.routes:
                self._metrics.count_reload()
            self._synced = {uid: self._synced[uid] for uid in map(uid_of, mine) if uid in self._synced}
            for ingress in mine:
                await self._report(ingress)
            await sleep(_RELOAD_NS)

    def _changed(self, *objects: Object) -> None:
        self._cause = self._process.kernel.cause
        self._wake.set()

    def _object_in(self, flag: str) -> tuple[str, str]:
        """The namespace and name that a flag has."""
        return (self._launch.flag(flag) or "").replace("$(POD_NAMESPACE)", self._launch.namespace).partition("/")[::2]

    def _not_simulated(self, ingresses: Iterable[Object]) -> Iterator[str]:
        """The keys of its ConfigMap, apart from the published one, and the annotations of the newest Ingress first."""
        for settings in self._settings.cache.list() if self._settings else ():
            yield from (key for key in settings.get("data") or () if key != "allow-snippet-annotations")
        for ingress in sorted(ingresses, key=lambda each: -int(each["metadata"]["resourceVersion"])):
            yield from (f"{name} on Ingress {name_of(ingress)}" for name in other_annotations(ingress))

    # -- Ingresses

    def _is_mine(self, ingress: Object) -> bool:
        """Whether the Ingress has a class of this controller."""
        wanted = self._launch.flag("ingress-class") or "nginx"
        name = dig(ingress, "spec", "ingressClassName")
        if name is None:
            annotation = annotations_of(ingress).get(CLASS_ANNOTATION)
            return annotation == wanted or (
                annotation is None and self._launch.flag("watch-ingress-without-class") == "true"
            )
        found = self._classes.cache.get("", name)
        return found is not None and dig(found, "spec", "controller") == self._class

    async def _report(self, ingress: Object) -> None:
        """Writes an Event for a new version, and the address at which the Ingress can be reached."""
        uid, generation = uid_of(ingress), int(ingress["metadata"].get("generation") or 0)
        if self._synced.get(uid) != generation:
            self._synced[uid] = generation
            self._acted(
                ingress, localized("generation {number} is new", number=generation),
                localized("reload nginx with this Ingress's rules"),
            )
            self._events.event(ingress, "Normal", "Sync", "Scheduled for sync")
        addresses = self._addresses()
        if addresses == (dig(ingress, "status", "loadBalancer", "ingress") or []):
            return
        shown = ", ".join(str(one.get("ip") or one.get("hostname")) for one in addresses) or "<none>"
        self._acted(
            ingress, localized("the Ingress status shows a different address"),
            localized("set the address to {address}", address=shown),
        )
        try:
            await self._api.update(
                INGRESSES, {**ingress, "status": {"loadBalancer": {"ingress": addresses}}}, "status"
            )
        except (StatusError, RpcError) as error:
            self._process.log(f'error updating ingress rule err="{error}"', level="warning")

    def _acted(self, ingress: Object, difference: str, action: str) -> None:
        """Tells the page what the controller does about an Ingress."""
        key = key_of(ingress)
        paths = [f"{host or '*'}{route.path} → {route.backend.service}:{route.backend.port}"
                 for host, routes in self.routes.hosts.items() for route in routes if route.ingress == key]
        observed = ", ".join(paths) or localized("no paths")
        self._process.emit(
            Reconciled(controller=_LOOP, key=key, observed=observed, difference=difference, actions=[action])
        )
        self._process.emit(WorkChanged(controller=_LOOP, key=key, change="done", waiting=0))

    def _addresses(self) -> list[dict[str, Any]]:
        """Those of the Service in ``--publish-service``; without one, the node's."""
        namespace, name = self._object_in("publish-service")
        if not namespace:
            return [{"ip": self._process.host.ip}]
        service = self._services.cache.get(namespace, name)
        spec = (service or {}).get("spec") or {}
        if spec.get("type") == "LoadBalancer":
            found = dig(service, "status", "loadBalancer", "ingress") or []
            return [{key: one[key] for key in ("hostname", "ip") if key in one} for one in found]
        given = spec.get("externalIPs") or [spec.get("clusterIP")]
        return [{"ip": ip} for ip in given if ip and ip != "None"]

    # -- requests

    async def _plain(self, request: Request) -> HttpPage | None:
        if request.secure:
            return None
        host = _name(request.host)
        if self.routes.redirects(host):
            return _page(308, location=f"https://{host}{request.path}")
        return await self._forward(request, host)

    async def _secure(self, request: Request) -> HttpPage | None:
        if not request.secure:
            return _page(400, "The plain HTTP request was sent to HTTPS port")
        page = await self._forward(request, _name(request.host))
        return replace(page, certificate=self.routes.certified(_name(request.host)) or _FAKE_CERTIFICATE)

    async def _forward(self, request: Request, host: str) -> HttpPage:
        path = request.path.partition("?")[0]
        try:
            route, begin_ns = self.routes.find(host, path), self._process.now_ns
            page = await self._answer(request, route)
        except UnsupportedPattern as error:
            return self._log(request, "", "", HttpPage(code=501, text=f"{error}\n"))
        if route is not None and host in self.routes.hosts:  # clients can invent other hosts without end
            self._metrics.count_request(host, route, request.method, page.code, self._process.now_ns - begin_ns)
        return page

    async def _answer(self, request: Request, route: IngressPath | None) -> HttpPage:
        backend = route.backend if route is not None else self.routes.default_for(_name(request.host))
        if backend is None:
            return self._log(request, "", "", _page(404))
        endpoint = await self._backends.next_endpoint(backend)
        if endpoint is None:
            return self._log(request, str(backend), "", _page(503))
        path, question, query = request.path.partition("?")
        wanted = (route.rewritten(path) if route is not None else path) + question + query
        answer = await self._backends.ask(replace(request, path=wanted or "/", secure=False), *endpoint)
        page = _page(answer) if isinstance(answer, int) else answer
        return self._log(request, str(backend), with_port(*endpoint), page)

    def _log(self, request: Request, backend: str, upstream: str, page: HttpPage) -> HttpPage:
        """Writes a line of nginx's access log."""
        client, now = without_port(request.source), utc_time(self._process.wall_ns() // SECOND)
        self._process.log(
            f'{client} - - [{now:%d/%b/%Y:%H:%M:%S} +0000] "{request.method} {request.path} HTTP/1.1" {page.code} '
            f'{len(page.text.encode())} "-" "-" [{backend}] [] {upstream or "-"}'
        )
        return page

    # -- the admission webhook

    async def _review(self, request: Request) -> HttpPage | None:
        """Refuses an Ingress with a path that another one has already."""
        try:
            review = orjson.loads(request.body)
            asked, ingress = review["request"], review["request"]["object"]
        except (orjson.JSONDecodeError, KeyError, TypeError):
            return _page(400)
        problem = self._clash(ingress) if ingress and self._is_mine(ingress) else ""
        answer: dict[str, Any] = {"uid": asked["uid"], "allowed": not problem}
        if problem:
            answer["status"] = {"code": 400, "message": problem, "reason": "BadRequest"}
        body = {"kind": "AdmissionReview", "apiVersion": "admission.k8s.io/v1", "response": answer}
        return HttpPage(code=200, text=orjson.dumps(body).decode())

    def _clash(self, ingress: Object) -> str:
        for host, routes in build_routes([ingress]).hosts.items():
            for route in routes:
                for other in self.routes.hosts.get(host, ()):
                    if (other.path, other.kind) == (route.path, route.kind) and other.ingress != key_of(ingress):
                        where = f'host "{host or "_"}" and path "{route.path}"'
                        is_canary = "canary" in other_annotations(ingress)
                        note = " ([orrery] canary Ingresses are not simulated)" * is_canary
                        return f"{where} is already defined in ingress {other.ingress}{note}"
        return ""


def _name(host: str) -> str:
    """A Host header without its port."""
    return host.partition(":")[0].lower()


def _page(code: int, title: str = "", *, location: str = "") -> HttpPage:
    """A page of nginx."""
    text = f"{code} {title or _REASONS[code]}"
    return HttpPage(
        code=code, location=location, text=(
            f"<html>\r\n<head><title>{text}</title></head>\r\n<body>\r\n<center><h1>{text}</h1></center>\r\n"
            "<hr><center>nginx</center>\r\n</body>\r\n</html>\r\n"
        ),
    )
