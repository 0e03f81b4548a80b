"""Asks one target for its metrics: a component of the cluster, or a server in a Pod."""

from __future__ import annotations

from http import HTTPStatus
from urllib.parse import urlsplit

from orrery.client import ApiClient
from orrery.images.addons.http_errors import error_text
from orrery.kernel import SECOND, Address, Process, RpcError, TimeoutExpired
from orrery.machinery.portable import http_phrase
from orrery.machinery.wire import ApiRequest, ApiResponse
from orrery.node.traffic.connection import PodConnection
from orrery.node.traffic.fetch import fetch
from orrery.node.traffic.names import address_of
from orrery.node.traffic.network import PodNetwork
from orrery.userland.http import Request
from orrery.userland.http_client import HttpTarget, parse
from orrery.userland.program import Execution, Launch

TIMEOUT_NS = 10 * SECOND


class ScrapeError(Exception):
    """Why there are no metrics."""


class Scraper:
    """Sends the requests of one server, with the rights of its ServiceAccount."""

    def __init__(self, network: PodNetwork, process: Process, api: ApiClient, launch: Launch) -> None:
        self._network = network
        self._process = process
        self._api = api
        self._ip = launch.ip
        self._execution = Execution(process, (), len, len, launch.ip, launch.pod, launch.image, launch.read)

    async def read(self, url: str) -> str:
        """The text of the page. Raises ScrapeError."""
        try:
            with self._process.timeout(TIMEOUT_NS):
                code, text = await self._ask(url)
        except (RpcError, TimeoutExpired) as error:
            raise ScrapeError(error_text("Get", url, error)) from None
        if code != HTTPStatus.OK:
            raise ScrapeError(f"server returned HTTP status {code} {http_phrase(code)}")
        return text

    async def post(self, url: str, body: str) -> str:
        """Sends a document. Returns why it did not arrive, or ""."""
        target = HttpTarget(parse(url), method="POST", agent="Prometheus", trusting=True, body=body)
        try:
            with self._process.timeout(TIMEOUT_NS):
                answer = await fetch(self._network, self._execution, target)
        except (RpcError, TimeoutExpired) as error:
            return error_text("Post", url, error)
        return "" if answer.code // 100 == 2 else f"bad response status {answer.code} {answer.reason}"

    async def _ask(self, url: str) -> tuple[int, str]:
        try:
            parts = urlsplit(url)
            port = parts.port or 80
        except ValueError:
            raise ScrapeError(f'parse "{url}": invalid host or port') from None
        ip = await address_of(self._network, self._execution, parts.hostname or "")
        connection = PodConnection(self._network, self._process, self._ip, ip, port)
        target = connection.aim()
        listener = target.listeners.get(connection.port) if target and connection.ip in target.ips else None
        if target is not None and listener is not None and listener.acceptor is not None and connection.leaves():
            return await self._ask_component(Address(target.name, connection.port), listener.process.name, parts.path)
        await connection.open(target)
        try:
            secure = parts.scheme == "https"
            page = await connection.request(Request(method="GET", path=parts.path, host=parts.netloc, secure=secure))
        finally:
            connection.close()
        if page is None:
            raise ScrapeError(f'Get "{url}": EOF')
        return page.code or HTTPStatus.BAD_REQUEST, page.text

    async def _ask_component(self, address: Address, name: str, path: str) -> tuple[int, str]:
        """A process of a machine, such as an API server."""
        request = ApiRequest("GET", path, {}, {"accept": "text/plain"}, None, self._api.user, self._api.groups, True)
        channel = self._process.dial(address, protocol="api")
        try:
            body = {"path": path} if name == "kubelet" else request
            answer = await channel.call(f"GET {path}", body, quiet=True, timeout_ns=TIMEOUT_NS)
        finally:
            channel.close()
        if not isinstance(answer, ApiResponse):
            return HTTPStatus.BAD_GATEWAY, ""
        return answer.code, answer.body if isinstance(answer.body, str) else ""
