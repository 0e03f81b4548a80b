"""The kubelet's own API at port 10250, which the API server calls for ``logs``, ``exec``, ``attach`` and
``port-forward``, and metrics-server for what the Pods use.

Logs are read from this host's files, where the runtime writes them. All others go to the runtime over CRI (see
`orrery.machinery.encoding.streams`).
"""

from __future__ import annotations

from collections.abc import AsyncIterator, Awaitable, Callable, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import partial
from typing import Any

from orrery.client import ApiClient
from orrery.client.delegated_access import AccessReviews
from orrery.client.tls import TlsEndpoint, client_problem
from orrery.kernel import MILLISECOND, Call, Process, RpcFailure, sleep
from orrery.machinery.pki.tls import ClientHello
from orrery.machinery.portable import utc_time
from orrery.machinery.serving.health import HealthMetrics
from orrery.machinery.serving.metrics import TEXT_TYPE
from orrery.machinery.wire import ApiRequest, ApiResponse
from orrery.node.containerd.log import Log
from orrery.node.events import KubeletAnswered
from orrery.node.kubelet.api import serving_certificate
from orrery.node.kubelet.api.access import refusal
from orrery.node.kubelet.api.configz import written_configuration
from orrery.node.kubelet.config import KubeletConfig
from orrery.node.kubelet.resources.stats import Stats
from orrery.node.local_pages import HEALTHZ_PORT, TEXT, serve_locally

PORT = 10250
POLL_NS = 250 * MILLISECOND  # between two reads of a followed log

_TEXT = {"Content-Type": "text/plain; charset=utf-8"}
Line = tuple[int, str]
Lines = Callable[[int], tuple[list[Line], bool]]
"""The lines after a time (-1: all), and whether more may come."""


@dataclass(frozen=True, slots=True)
class ContainerTarget:
    """A Pod and one of its containers. ``log_stream``: "stdout" or "stderr" for only these lines of its log."""

    namespace: str
    pod: str
    container: str
    previous: bool = False
    log_stream: str = ""


Connect = Callable[[Call, ContainerTarget, dict[str, Any]], Awaitable[None]]
"""Serves a client of ``exec``, ``attach`` or ``port-forward`` until one of them ends the stream."""


class KubeletServer:
    """Serves a kubelet's API. ``log`` and ``connect`` raise RpcFailure with the kubelet's message.
    ``pods`` are those of this node, ``stats`` what they use; ``metrics`` has the text of further pages by path."""

    def __init__(
        self, process: Process, api: ApiClient, log: Callable[[ContainerTarget], Log | None], connect: Connect,
        pods: Callable[[], Sequence[Mapping[str, Any]]], stats: Stats, *, metrics: Mapping[str, Callable[[], str]],
        config: KubeletConfig,
    ) -> None:
        self._reviews = AccessReviews(api, config.access_times)
        self._health = HealthMetrics()
        self._metrics = {
            "/metrics/cadvisor": stats.cadvisor_metrics, "/metrics/resource": stats.resource_metrics,
            "/metrics/slis": self._health.text, **metrics,
        }
        self._config = config
        self._process = process
        self._pods = pods
        self._stats = stats
        self._log = log
        self._connect = connect
        self._tls = TlsEndpoint(process, partial(serving_certificate.certificate, process.host))

    def start(self) -> None:
        self._process.serve(PORT, self._handle, protocol="api")
        serve_locally(self._process, HEALTHZ_PORT, {"/healthz": (lambda: "ok", TEXT)})

    def peek_log(self, wanted: ContainerTarget, certificate: str) -> Log | None:
        """The log that an API server with this certificate would get. Changes nothing. Raises RpcFailure."""
        self._admit(certificate and client_problem(self._process, certificate))
        return self._log(wanted)

    def _trusts(self, certificate_problem: str) -> bool:
        return self._config.trusts_clients and not certificate_problem

    def _admit(self, certificate_problem: str) -> None:
        """Raises RpcFailure unless the API server may read logs and run commands."""
        if not self._trusts(certificate_problem):
            raise RpcFailure("Unauthorized", "Unauthorized")
        if not self._config.debugging:
            raise RpcFailure("MethodNotAllowed", "Debug endpoints are disabled.")

    async def _handle(self, call: Call) -> object:
        body = call.body
        if isinstance(body, ClientHello):
            return self._tls.answer(body)
        if isinstance(body, ApiRequest):  # of another client than the API server
            request = self._tls.identified(call.peer, body)
            request = request if self._config.trusts_clients else replace(request, user="", groups=())
            return await refusal(self._reviews, self._config, request) or self._page(body.path)
        if not isinstance(body, dict):
            return ApiResponse(400, "Bad Request")
        problem = self._tls.refusal(call.peer, call.certificate.pem if call.certificate else "")
        if "path" in body:
            path = str(body["path"]).partition("?")[0]
            return self._page(path) if self._trusts(problem) else ApiResponse(401, "Unauthorized", _TEXT)
        self._admit(problem)
        wanted = ContainerTarget(
            body["namespace"], body["pod"], body["container"], bool(body.get("previous")), body.get("logStream", "")
        )
        if body.get("stream"):
            await self._connect(call, wanted, body)
            return None
        read = partial(_read, self._log(wanted), wanted.log_stream)
        lines, more = read(-1)
        first = "".join(f"{line}\n" for line in _chosen(lines, body, self._process.wall_ns()))
        self._note(f"/containerLogs/{wanted.namespace}/{wanted.pod}/{wanted.container}", first)
        if not call.streaming:
            return first
        call.push("log", first, quiet=True)
        async for text in _follow(read, lines, body, more=more):
            call.push("log", text, quiet=True)
        return None

    def _page(self, path: str) -> ApiResponse:
        """What the kubelet answers to a client of the node's ``proxy``."""
        if path in ("/healthz", "/healthz/ping"):
            self._health.note("healthz", {"ping": True})
            return ApiResponse(200, "ok", _TEXT)
        if path in self._metrics:
            text = self._metrics[path]()
            self._note(path, text)
            return ApiResponse(200, text, {"Content-Type": TEXT_TYPE})
        if path == "/configz":
            return ApiResponse(200, {"kubeletconfig": written_configuration(self._config)})
        if path.rstrip("/") in ("/pods", "/runningpods"):
            return ApiResponse(200, {"kind": "PodList", "apiVersion": "v1", "metadata": {}, "items": [*self._pods()]})
        if path.rstrip("/") in ("/stats", "/stats/summary"):
            return ApiResponse(200, self._stats.summary())
        return ApiResponse(404, "404 page not found\n", _TEXT)

    def _note(self, path: str, text: str) -> None:
        if self._process.tracing:
            self._process.emit(KubeletAnswered(path=path, lines=text.count("\n")), follow=False)


def _read(log: Log | None, stream: str, after_ns: int) -> tuple[list[Line], bool]:
    return ([], False) if log is None else (log.only(stream, log.lines(after_ns=after_ns)), log.ended_ns is None)


async def _follow(read: Lines, lines: list[Line], body: dict[str, Any], *, more: bool) -> AsyncIterator[str]:
    """What a container prints after these lines."""
    while more:
        await sleep(POLL_NS)
        last_ns = lines[-1][0] if lines else -1
        news, more = read(last_ns)
        if news:
            lines = news
            yield "".join(f"{_stamped(line, body)}\n" for line in news)


def _chosen(lines: list[Line], body: dict[str, Any], now_ns: int) -> list[str]:
    since_s, tail, limit = body.get("sinceSeconds"), body.get("tailLines"), body.get("limitBytes")
    if since_s is not None:
        lines = [line for line in lines if line[0] >= now_ns - int(since_s) * 10**9]
    if tail is not None and int(tail) >= 0:
        lines = lines[len(lines) - int(tail):] if int(tail) < len(lines) else lines
    shown = [_stamped(line, body) for line in lines]
    if limit is not None:
        text = "".join(f"{line}\n" for line in shown)[:int(limit)]
        shown = text.removesuffix("\n").split("\n")
    return shown


def _stamped(line: Line, body: dict[str, Any]) -> str:
    if not body.get("timestamps"):
        return line[1]
    seconds, rest_ns = divmod(line[0], 10**9)
    return f"{utc_time(seconds):%Y-%m-%dT%H:%M:%S}.{rest_ns:09d}Z {line[1]}"
