"""A member's plain HTTP: metrics and health, at the port of --listen-metrics-urls.

At the client port etcd answers the same, and /version; real clients get that from `orrery.host.etcd_requests`.
"""

from __future__ import annotations

from typing import TYPE_CHECKING

import orjson

from orrery.etcd import errors
from orrery.etcd.server.membership import LOOPBACK, address_of
from orrery.etcd.version import VERSION
from orrery.kernel import Call, End, TimeoutExpired
from orrery.machinery.serving.metrics import TEXT_TYPE
from orrery.machinery.wire import ApiRequest, ApiResponse

if TYPE_CHECKING:
    from orrery.etcd.member import EtcdMember

TEXT = "text/plain; charset=utf-8"
JSON = "application/json"


class EtcdMetricsServer:
    def __init__(self, member: EtcdMember) -> None:
        self._member = member

    def start(self) -> None:
        addresses = list(map(address_of, self._member.options.metrics_urls.split(",")))
        for port in dict.fromkeys(address.port for address in addresses):
            local = all(address.host in LOOPBACK for address in addresses if address.port == port)
            self._member.process.serve(
                port, self._answer, protocol="api", admit=self._admit_local if local else lambda end: ""
            )

    def _admit_local(self, end: End) -> str:
        return "" if end.peer.process.host is self._member.process.host else "connection refused"

    async def _answer(self, call: Call) -> ApiResponse:
        asked = call.body
        path = asked.path if isinstance(asked, ApiRequest) else ""
        if path == "/metrics":
            return ApiResponse(200, self._member.metrics.text(), {"Content-Type": TEXT_TYPE})
        if path not in ("/health", "/livez", "/readyz"):
            return ApiResponse(404, "404 page not found\n", {"Content-Type": TEXT})
        problem = "" if path == "/livez" else unhealthy(self._member) or await self._read_error(call)
        if path == "/health":
            return ApiResponse(503 if problem else 200, health_text(problem), {"Content-Type": TEXT})
        return ApiResponse(503 if problem else 200, f"{problem or 'ok'}\n", {"Content-Type": TEXT})

    async def _read_error(self, call: Call) -> str:
        """Why the member cannot answer a linearizable read."""
        server = self._member.server
        try:
            with self._member.process.timeout(server.request_timeout_ns):
                await server.read_barrier(quiet=call.quiet)
        except TimeoutExpired:
            return f"RANGE ERROR:{errors.timed_out().message}"
        except errors.EtcdError as error:
            return f"RANGE ERROR:{error.message}"
        return ""


def unhealthy(member: EtcdMember, *, ignored: tuple[str, ...] = ()) -> str:
    """What a member knows to be wrong: an alarm that is not ignored, or that there is no leader."""
    alarms = [each.alarm for each in member.state.alarms.raised() if each.alarm not in ignored]
    if alarms:
        return f"ALARM {alarms[0]}"
    return "" if member.raft.leader else "RAFT NO LEADER"


def health_text(problem: str) -> str:
    return orjson.dumps({"health": "false" if problem else "true", "reason": problem}).decode()


def version_text(member: EtcdMember) -> str:
    """The answer of /version."""
    cluster = member.state.cluster.version
    answer = {"etcdserver": VERSION, "etcdcluster": cluster or "not_decided", "storage": cluster or "unknown"}
    return orjson.dumps(answer).decode()
