"""How a proxy in a Pod reaches the Pods of Services: each in turn, not by the Service's address."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from functools import partial

from orrery.client import ApiClient, Informer
from orrery.images.addons.ingress.routing import Backend
from orrery.kernel import SECOND, Process, RpcError, TimeoutExpired, sleep
from orrery.machinery.ip_families import service_families
from orrery.machinery.objects import Object, dig, labels_of, namespace_of
from orrery.machinery.resources import ENDPOINTSLICES, SERVICES
from orrery.node.traffic.connection import PodConnection
from orrery.node.traffic.names import address_of
from orrery.node.traffic.network import PodNetwork
from orrery.node.traffic.websites import ANSWER_NS, is_site, page_at
from orrery.userland.http import HttpPage, Request
from orrery.userland.program import Execution, Launch
from orrery.userland.resolver import Unresolved

CONNECT_NS, READ_NS = 5 * SECOND, 60 * SECOND  # nginx's proxy-connect-timeout and proxy-read-timeout
SERVICE_LABEL = "kubernetes.io/service-name"


class ServiceBackends:
    """The proxy starts the informers ``services`` and ``slices``.

    With ``by_target_port``, a backend may also name a Service's port by its ``targetPort``, as in ingress-nginx.
    """

    def __init__(
        self, process: Process, api: ApiClient, launch: Launch, network: PodNetwork, *, by_target_port: bool = False
    ) -> None:
        self.services = Informer(api, SERVICES)
        self.slices = Informer(api, ENDPOINTSLICES, indexes={"service": _service_of})
        self._process = process
        self._launch = launch
        self._network = network
        self._port_keys = ("port", "name", "targetPort") if by_target_port else ("port", "name")
        self._turns: dict[Backend, int] = {}
        self._slices_of: Callable[[str], Iterable[Object]] = partial(self.slices.cache.by_index, "service")

    async def sync_every(self, period_ns: int) -> None:
        """From now on, a change of endpoints has its effect only at the end of the period in which it arrives."""
        changed = self._process.event()
        self.slices.add_handlers(*[lambda *_: changed.set()] * 3)
        known: dict[str, list[Object]] = {}
        self._slices_of = lambda service: known.get(service, ())
        while True:
            changed.clear()
            known.clear()
            for item in self.slices.cache.list():
                for service in _service_of(item):
                    known.setdefault(service, []).append(item)
            await changed.wait()
            await sleep(period_ns - self._process.now_ns % period_ns)

    async def next_endpoint(self, backend: Backend) -> tuple[str, int] | None:
        """The address and port whose turn it is; None if the backend has none."""
        endpoints = self._endpoints(backend) or await self._external(backend)
        if not endpoints:
            return None
        turn = self._turns[backend] = self._turns.get(backend, -1) + 1
        return endpoints[turn % len(endpoints)]

    async def ask(self, request: Request, ip: str, port: int) -> HttpPage | int:
        """The answer of a Pod or website, or the code of the proxy's own error: 502 or 504."""
        connection = PodConnection(self._network, self._process, self._launch.ip, ip, port)
        if is_site(ip) and connection.leaves():
            await sleep(ANSWER_NS)
            return page_at(ip, request.method, request.path)
        try:
            with self._process.timeout(CONNECT_NS):
                await connection.open(connection.aim())
            with self._process.timeout(READ_NS):
                page = await connection.request(request)
        except TimeoutExpired:
            return 504
        except RpcError:
            return 502
        finally:
            connection.close()
        return 502 if page is None or not page.code else page

    def _endpoints(self, backend: Backend) -> list[tuple[str, int]]:
        """The ready Pods behind a Service's port."""
        service = self.services.cache.get(backend.namespace, backend.service)
        ports = dig(service, "spec", "ports") or ()
        names = [port.get("name") or "" for port in ports if backend.port in map(port.get, self._port_keys)][:1]
        found: dict[tuple[str, int], None] = {}
        family = service_families(service or {})[0]
        for item in self._slices_of(f"{backend.namespace}/{backend.service}"):
            for port in (item.get("ports") or ()) if item.get("addressType") == family else ():
                for endpoint in (item.get("endpoints") or ()) if port.get("port") else ():
                    if (port.get("name") or "") in names and dig(endpoint, "conditions", "ready") is not False:
                        found |= dict.fromkeys((ip, int(port["port"])) for ip in endpoint["addresses"])
        return sorted(found)

    async def _external(self, backend: Backend) -> list[tuple[str, int]]:
        """What the name of an ExternalName Service resolves to. The Service need not list the backend's port."""
        spec = dig(self.services.cache.get(backend.namespace, backend.service), "spec") or {}
        if spec.get("type") != "ExternalName":
            return []
        listed = (one for one in spec.get("ports") or () if backend.port in (one.get("port"), one.get("name")))
        port = next((one.get("targetPort") for one in listed), backend.port)
        launch = self._launch
        execution = Execution(self._process, (), len, len, launch.ip, launch.pod, launch.image, launch.read)
        try:
            ip = await address_of(self._network, execution, spec["externalName"])
        except Unresolved:
            return []
        return [(ip, port)] if isinstance(port, int) else []


def _service_of(item: Object) -> list[str]:
    service = labels_of(item).get(SERVICE_LABEL)
    return [f"{namespace_of(item)}/{service}"] if service else []
