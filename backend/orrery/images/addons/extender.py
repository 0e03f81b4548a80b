"""An example of a scheduler extender, which runs as a program in a container.

    command: [scheduler-extender, --port=8888, --only=disk=ssd, --prefer=example.com/rank]

``--only`` accepts only nodes with that label (``key`` or ``key=value``); ``--prefer`` scores each node by the number in
that label, from 0 to 10. For tests, ``--badly=hang`` never answers, ``--badly=lie`` returns a node that was not in the
request, and ``--badly=fail`` answers 500. It listens on its node's address, like a Pod with ``hostNetwork``.
"""

from __future__ import annotations

from typing import Any

from orrery.images.building import anywhere
from orrery.kernel import Call, Fatal, Process
from orrery.machinery.digits import is_decimal
from orrery.machinery.wire import ApiResponse
from orrery.scheduler.extender_client import PROTOCOL
from orrery.userland.container_image import Executable
from orrery.userland.program import Launch

EXTENDER = "scheduler-extender"
PORT = 8888
HIGHEST = 10


async def scheduler_extender(process: Process, launch: Launch) -> int:
    """Answer requests until it is stopped."""
    port = launch.flag("port") or str(PORT)
    if not is_decimal(port) or not 0 < int(port) < 65536:
        raise Fatal(f"invalid port {port!r}; for example, use --port={PORT}")
    only, prefer, badly = (launch.flag(name) or "" for name in ("only", "prefer", "badly"))

    async def answer(call: Call) -> object:
        what = call.kind.rpartition("/")[2]
        process.log(f"{call.kind} for {_pod(call.body)}")
        if badly == "hang":
            await process.event().wait()
        if badly == "fail":
            return ApiResponse(500, "Internal Server Error")
        nodes = _nodes(call.body)
        if what == "filter":
            return ApiResponse(200, _filtered(nodes, only, lies=badly == "lie"))
        if what == "prioritize":
            return ApiResponse(200, [{"Host": name, "Score": _score(labels, prefer)} for name, labels in nodes.items()])
        return ApiResponse(404, "404 page not found")

    process.serve(int(port), answer, protocol=PROTOCOL)
    process.log(f"listening on :{port}")
    await process.event().wait()
    return 0


def _pod(body: Any) -> str:
    metadata = ((body or {}).get("Pod") or {}).get("metadata") or {}
    return f"{metadata.get('namespace', '')}/{metadata.get('name', '')}"


def _nodes(body: Any) -> dict[str, dict[str, str]]:
    listed = ((body or {}).get("Nodes") or {}).get("items") or ()
    nodes = {each["metadata"]["name"]: each["metadata"].get("labels") or {} for each in listed}
    return nodes or {name: {} for name in (body or {}).get("NodeNames") or ()}


def _filtered(nodes: dict[str, dict[str, str]], only: str, *, lies: bool) -> dict[str, Any]:
    key, _, value = only.partition("=")
    taken = [name for name, labels in nodes.items() if not key or (key in labels and value in ("", labels[key]))]
    if lies:
        taken.append("node-that-nobody-knows")
    return {
        "NodeNames": taken,
        "FailedNodes": {name: f"node(s) lack {only}, said the extender" for name in nodes if name not in taken},
        "Error": "",
    }


def _score(labels: dict[str, str], prefer: str) -> int:
    text = labels.get(prefer, "0")
    return min(int(text), HIGHEST) if is_decimal(text) else 0


_FLAGS = "port only prefer badly"
IMAGES = (anywhere(EXTENDER, executable=Executable(EXTENDER, scheduler_extender, (PORT,), flags=_FLAGS)),)
