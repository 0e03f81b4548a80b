"""``--raw`` of ``get``, ``create``, ``replace`` and ``delete``: a request to a URL, and its answer as it comes."""

from __future__ import annotations

from urllib.parse import parse_qsl

import orjson

from orrery.client.api import failure
from orrery.terminal.kubectl import manifests
from orrery.terminal.kubectl.errors import usage
from orrery.terminal.kubectl.flags import Flag
from orrery.terminal.kubectl.verb import Kubectl


def flag(method: str) -> Flag:
    return Flag("raw", "", f"Raw URI to {method} to the server.")


async def send_file(kubectl: Kubectl, method: str) -> int:
    """Sends the file of ``-f``. Raises Failure, StatusError."""
    names = kubectl.flags["filename"]
    if len(names) != 1:
        raise usage(kubectl.verb.name, "--raw can only use a single local file or stdin")
    text = await manifests.read_text(kubectl.invocation, names[0])
    try:
        body = orjson.loads(text)
    except orjson.JSONDecodeError:
        body = text.encode()  # the server says what is wrong with it
    return await send(kubectl, method, body)


async def send(kubectl: Kubectl, method: str, body: object = None) -> int:
    """Sends the request and prints the answer. Raises StatusError."""
    if kubectl.flags["output"]:
        raise usage(kubectl.verb.name, "--raw and --output are mutually exclusive")
    if kubectl.flags.given("dry-run"):
        raise usage(kubectl.verb.name, "--raw with --dry-run is not simulated")
    path, _, query = str(kubectl.flags["raw"]).partition("?")
    parameters = dict(parse_qsl(query, keep_blank_values=True))
    answer = await kubectl.api.send(method, "/" + path.removeprefix("/"), parameters, body)
    if not answer.ok:
        raise failure(answer)
    kubectl.out(answer.body if isinstance(answer.body, str) else orjson.dumps(answer.body).decode() + "\n")
    return 0
