"""Messages of ``exec``, ``attach`` and ``portforward`` between client, API server, kubelet and runtime.

Each is ``{"channel": NUMBER, "data": ...}`` with the numbers of ``v5.channel.k8s.io``. Text may stand for any bytes
(`orrery.machinery.encoding.byte_text`). The server's first message is ``STARTED``; its last one of a command, on
channel
``ERROR``, is a Status.

A client that edits and shows lines itself, as the page's terminal does, adds ``"shown": true`` to its input: the
container's terminal does not echo it. If it has an editor, it adds ``"Editor": true`` to its size; the channel
``EDITOR``, which real clients do not have, then carries the messages of `orrery.userland.shell.editing`.

Connections of ``portforward`` add ``"connection": NUMBER``. A client opens one with ``"port"``; ``CLOSE`` ends it.
With ``"half": true`` the client only ends its input: the server answers what it has got, and then sends ``CLOSE``.
"""

from __future__ import annotations

from typing import Any

STDIN, STDOUT, STDERR, ERROR, RESIZE, CLOSE = 0, 1, 2, 3, 4, 255
EDITOR = 254

STARTED = {"channel": STDIN, "data": ""}

SUCCESS = {"kind": "Status", "apiVersion": "v1", "metadata": {}, "status": "Success"}


def ended(code: int) -> dict[str, Any]:
    """The Status that ends a command."""
    if code == 0:
        return SUCCESS
    return {
        "kind": "Status", "apiVersion": "v1", "metadata": {}, "status": "Failure", "reason": "NonZeroExitCode",
        "message": f"command terminated with non-zero exit code: exit status {code}",
        "details": {"causes": [{"reason": "ExitCode", "message": str(code)}]},
    }


def exit_code(status: dict[str, Any]) -> int | None:
    """The exit code in a command's last message; None if it failed in another way."""
    if status.get("status") == "Success":
        return 0
    causes = (status.get("details") or {}).get("causes") or ()
    return next((int(cause["message"]) for cause in causes if cause.get("reason") == "ExitCode"), None)
