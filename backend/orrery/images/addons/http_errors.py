"""Errors of HTTP requests, as programs written in Go print them."""

from __future__ import annotations

from orrery.kernel import RpcError, TimeoutExpired
from orrery.userland.resolver import Unresolved


def error_text(method: str, url: str, error: RpcError | TimeoutExpired) -> str:
    """Why there was no answer."""
    why = f"dial tcp: lookup {error}: no such host" if isinstance(error, Unresolved) else error
    return f'{method} "{url}": {why}'
