"""``/flagz`` and ``/statusz``: how a server was started, and since when it runs. Both are text unless the client asks
for the kind by name.

Source: Kubernetes, "Kubernetes z-pages" in its documentation.
"""

from __future__ import annotations

from orrery.apiserver.config import ApiServerConfig
from orrery.apiserver.exchange import Exchange
from orrery.apiserver.requests import header
from orrery.kernel import SECOND
from orrery.machinery.objects import Document
from orrery.machinery.portable import utc_time
from orrery.machinery.time import format_time
from orrery.machinery.wire import ApiResponse, StatusError

FLAGZ, STATUSZ = PATHS = ("/flagz", "/statusz")
_COMPONENT, _GROUP, _VERSIONS = "kube-apiserver", "config.k8s.io", ("v1beta1", "v1alpha1")
_JSON, _TEXT = "application/json", "text/plain"
_LISTED = (FLAGZ, "/healthz", "/livez", "/metrics", "/readyz", "/version")
_WARNING = (
    "Warning: This endpoint is not meant to be machine parseable, has no formatting compatibility guarantees and is "
    "for debugging purposes only."
)


def serve(config: ApiServerConfig, started_ns: int, exchange: Exchange) -> ApiResponse:
    """One of the two pages; ``started_ns`` is wall time. Raises StatusError 406."""
    name = exchange.info.path.strip("/")
    fields, lines = _flags(config) if exchange.info.path == FLAGZ else _status(exchange, config.version, started_ns)
    for accepted in (header(exchange.request, "accept") or _TEXT).split(","):
        media, *rest = (part.strip() for part in accepted.split(";"))
        if media in (_TEXT, "text/*", "*/*"):
            text = "\n".join((f"{_COMPONENT} {name}", _WARNING, "", *lines, ""))
            return ApiResponse(200, text, {"Content-Type": f"{_TEXT}; charset=utf-8"})
        given = dict(part.partition("=")[::2] for part in rest)
        if (media, given.get("g"), given.get("as")) == (_JSON, _GROUP, name.title()) and given.get("v") in _VERSIONS:
            kind = {"kind": name.title(), "apiVersion": f"{_GROUP}/{given['v']}"}
            return ApiResponse(200, {**kind, "metadata": {"name": _COMPONENT}, **fields})
    raise StatusError.not_acceptable((_JSON, _TEXT))


def _flags(config: ApiServerConfig) -> tuple[Document, list[str]]:
    given = dict(word.removeprefix("--").partition("=")[::2] for word in config.arguments)
    flags = dict(sorted({**given, "authorization-mode": f"[{','.join(config.access.modes)}]"}.items()))
    return {"flags": flags}, [f"{flag}={value}" for flag, value in flags.items()]


def _status(exchange: Exchange, version: str, started_ns: int) -> tuple[Document, list[str]]:
    up_s = max(0, (exchange.process.wall_ns() - started_ns) // SECOND)
    binary = version.removeprefix("v")
    emulated = ".".join(binary.split(".")[:2])
    started = utc_time(started_ns // SECOND).ctime()
    fields = {
        "startTime": format_time(started_ns), "uptimeSeconds": up_s, "binaryVersion": binary,
        "emulationVersion": emulated, "paths": list(_LISTED),
    }
    return fields, [
        f"Started: {started[:-4]}UTC {started[-4:]}",
        f"Up: {up_s // 3600} hr {up_s // 60 % 60:02} min {up_s % 60:02} sec",
        f"Binary version: {binary}", f"Emulation version: {emulated}", f"Paths: {' '.join(_LISTED)}",
    ]
