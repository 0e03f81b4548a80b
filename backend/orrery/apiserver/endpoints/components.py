"""``componentstatuses``: asks the scheduler and the controller manager on the API server's own machine, and etcd."""

from __future__ import annotations

from orrery.apiserver.background.tasks import EtcdHealth
from orrery.apiserver.exchange import Exchange
from orrery.apiserver.verbs import rendering
from orrery.client.component_server import CONTROLLER_MANAGER_PORT, SCHEDULER_PORT
from orrery.machinery.objects import Document, name_of
from orrery.machinery.resources import COMPONENTSTATUSES
from orrery.machinery.wire import ApiResponse, StatusError

_PROGRAMS = (
    ("scheduler", "kube-scheduler", SCHEDULER_PORT),
    ("controller-manager", "kube-controller-manager", CONTROLLER_MANAGER_PORT),
)


async def serve(etcd: EtcdHealth, exchange: Exchange) -> ApiResponse:
    """One component, or all. Raises StatusError 404."""
    processes = exchange.process.host.processes
    found = []
    for name, program, port in _PROGRAMS:
        process = processes.get(program)
        dial = f'Get "https://127.0.0.1:{port}/healthz": dial tcp 127.0.0.1:{port}: connect: connection refused'
        found.append(_component(name, "" if process is not None and process.alive else dial))
    found.append(_component("etcd-0", "" if await etcd.check() else "context deadline exceeded"))
    if exchange.info.verb == "list":
        return rendering.list_response(exchange, found, {})
    for one in found:
        if name_of(one) == exchange.info.name:
            return rendering.one(exchange, one)
    raise StatusError.not_found(COMPONENTSTATUSES, exchange.info.name)


def _component(name: str, problem: str) -> Document:
    condition = {"type": "Healthy", "status": "False" if problem else "True", "message": problem or "ok"}
    return {
        "kind": COMPONENTSTATUSES.kind, "apiVersion": COMPONENTSTATUSES.api_version, "metadata": {"name": name},
        "conditions": [condition],
    }
