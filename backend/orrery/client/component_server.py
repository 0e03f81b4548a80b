"""The secure port of kube-scheduler and kube-controller-manager: health, metrics and configuration.

Everybody may ask for the health. Other paths need a permission (``nonResourceURLs``), which the component looks up in
the API server. Source: ``buildHandlerChain`` in cmd/kube-scheduler, and controller-manager's app/serve.go.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping

from orrery.client.api import ApiClient
from orrery.client.delegated_access import (
    ANONYMOUS,
    AccessReviews,
    CacheTimes,
    UserInfo,
    bearer_token,
    user_of_certificate,
)
from orrery.client.tls import TlsEndpoint
from orrery.kernel import Call, End, Process, RpcError
from orrery.machinery.pki.tls import ClientHello
from orrery.machinery.serving.health import KINDS, HealthMetrics, health_answer
from orrery.machinery.serving.metrics import TEXT_TYPE
from orrery.machinery.wire import ApiRequest, ApiResponse, StatusError

SCHEDULER_PORT, CONTROLLER_MANAGER_PORT = 10259, 10257
LOCAL, ANYWHERE = "127.0.0.1", ("0.0.0.0", "::")
_MASTERS = "system:masters"
_TEXT = {"Content-Type": "text/plain; charset=utf-8"}
_ALWAYS_ALLOWED = tuple(f"/{kind}" for kind in KINDS)

Checks = Callable[[], Mapping[str, bool]]
"""By the name of each check, whether it succeeds now."""


def admission(process: Process, address: str) -> Callable[[End], str]:
    """Why a client cannot connect to a port of the process's machine at this address; "" if it can."""

    def refusal(end: End) -> str:
        host = process.host
        is_open = address in (*ANYWHERE, host.ip) or (end.peer.process.host is host and address.startswith("127."))
        return "" if is_open else "connection refused"

    return refusal


class ComponentServer:
    """``health``: the checks of ``healthz``, ``livez`` and ``readyz``. ``metrics``: the text of each page by its path.
    ``configz``: the settings by the name of their group."""

    def __init__(
        self, process: Process, api: ApiClient, *, health: Mapping[str, Checks],
        metrics: Mapping[str, Callable[[], str]], configz: Callable[[], Mapping[str, object]],
    ) -> None:
        self._process = process
        self._reviews = AccessReviews(api, CacheTimes())
        self._health = health
        self._results = HealthMetrics()
        self._metrics = {**metrics, "/metrics/slis": self._results.text}
        self._configz = configz
        self._tls = TlsEndpoint(process)

    def listen(self, port: int, address: str = LOCAL) -> None:
        """Serves a port of the machine at this address (--bind-address)."""
        admit = admission(self._process, address)
        self._process.serve(port, self._serve, protocol="api", admit=admit, addresses=(address,))

    async def _serve(self, call: Call) -> object:
        if isinstance(call.body, ClientHello):
            return self._tls.answer(call.body)
        request = call.body if isinstance(call.body, ApiRequest) else ApiRequest("GET", "")
        return await self.answer(self._tls.identified(call.peer, request))

    async def answer(self, request: ApiRequest) -> ApiResponse:
        """The answer to a request, if its sender may have it."""
        try:
            refusal = await self._refusal(request)
        except (StatusError, RpcError) as error:
            return ApiResponse(500, f'Internal Server Error: "{request.path}": {error}\n', _TEXT)
        if refusal is not None:
            return refusal.response()
        page = self._metrics.get(request.path)
        if page is not None:
            return ApiResponse(200, page(), {"Content-Type": TEXT_TYPE})
        if request.path == "/configz":
            return ApiResponse(200, dict(self._configz()))
        kind, _, single = request.path.strip("/").partition("/")
        passed = self._health[kind]() if kind in self._health else {}
        if single:
            passed = {name: succeeds for name, succeeds in passed.items() if name == single}
        self._results.note(kind, passed)
        return health_answer(kind, passed, request.query) if passed else ApiResponse(404, "404 page not found\n", _TEXT)

    async def _refusal(self, request: ApiRequest) -> StatusError | None:
        """Why the sender may not have the page; None: they may. Raises StatusError and RpcError of the API server."""
        user = await self._user(request)
        if user is None:
            return StatusError.unauthorized()
        verb, path = request.method.lower(), request.path
        if path in _ALWAYS_ALLOWED or _MASTERS in user["groups"]:
            return None
        if await self._reviews.is_allowed(user, nonResourceAttributes={"verb": verb, "path": path}):
            return None
        return StatusError.of(403, "Forbidden", f'forbidden: User "{user["username"]}" cannot {verb} path "{path}"', {})

    async def _user(self, request: ApiRequest) -> UserInfo | None:
        """Who the client's certificate or token names; None: the token is wrong."""
        token = bearer_token(request)
        return user_of_certificate(request) or (await self._reviews.user_of_token(token) if token else ANONYMOUS)
