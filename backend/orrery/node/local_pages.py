"""Plain HTTP pages of a node's program, for other programs on the same machine."""

from __future__ import annotations

from collections.abc import Callable, Mapping

from orrery.client.component_server import LOCAL, admission
from orrery.kernel import Call, Process
from orrery.machinery.wire import ApiRequest, ApiResponse

TEXT = "text/plain; charset=utf-8"
HEALTHZ_PORT = 10248  # of a kubelet
NOT_FOUND = ApiResponse(404, "404 page not found\n", {"Content-Type": TEXT})


def serve_locally(
    process: Process, port: int, pages: Mapping[str, tuple[Callable[[], str], str]], *, address: str = LOCAL
) -> None:
    """``pages``: by path, the text and its media type. ``address``: where it listens."""

    async def answer(call: Call) -> ApiResponse:
        page = pages.get(call.body.path if isinstance(call.body, ApiRequest) else "")
        return NOT_FOUND if page is None else ApiResponse(200, page[0](), {"Content-Type": page[1]})

    process.serve(port, answer, protocol="api", admit=admission(process, address), addresses=(address,))
