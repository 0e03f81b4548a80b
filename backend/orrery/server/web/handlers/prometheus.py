"""The list of components as Prometheus' HTTP service discovery reads it."""

from urllib.parse import quote, unquote

import orjson
from fastapi import APIRouter, Request

from orrery.server.branches.run_manager import RunManager
from orrery.server.web.access.people import person_of
from orrery.server.web.access.public_url import proxy_of
from orrery.server.web.handlers.forwarding import branch_of


def add(api: APIRouter, manager: RunManager) -> None:
    @api.get("/prometheus")
    async def targets(request: Request, branch: str = "") -> list[dict[str, object]]:
        """Lists the components as targets for Prometheus' HTTP service discovery.

        Each target is a path on this server. A kubelet has a second target for its containers.
        """
        reply = await branch_of(manager, branch).connection.request(
            "GET", "/components", "", b"", person=str(person_of(request))
        )
        proxy = proxy_of(request)
        below = f"{unquote(proxy.prefix) if proxy else ''}/api/components"
        return [
            {"targets": [(proxy or request.url).netloc], "labels": {
                "__metrics_path__": f"{below}/{quote(one['host'])}/{quote(one['name'])}/metrics",
                **({"__scheme__": proxy.scheme} if proxy else {}),
                "job": page or one.get("job", one["name"]), "instance": one["host"],
                **({"pod": one["pod"]} if "pod" in one else {}), **({"__param_branch": branch} if branch else {}),
                **({"__param_page": page} if page else {}),
            }} for one in orjson.loads(reply.body) for page in (("", "cadvisor") if one["name"] == "kubelet" else ("",))
        ]
