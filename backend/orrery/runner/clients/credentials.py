"""Whose request it is that a real client sends.

The gateway removes its own token, which stands for the administrator. A token or a certificate of the simulated cluster
is left for the simulated API server, which also decides what those without any may do, and who may impersonate whom.
"""

from collections.abc import Iterable, Mapping
from typing import Any

from orrery.apiserver.verbs.reviews import OWN_TOKEN
from orrery.run.actions.user_actions import ADMIN, ADMIN_GROUPS

KEPT_HEADERS = (
    "accept", "content-type", "user-agent", "kubectl-command", "kubectl-session", "authorization", "if-none-match",
    OWN_TOKEN,
)
IMPERSONATION = "impersonate-"


def kept_headers(headers: Iterable[list[str]]) -> dict[str, str]:
    """The headers that the run reads. Several values of one are separated by line feeds."""
    kept: dict[str, str] = {}
    for name, value in headers:
        key = name.lower()
        if key.startswith(IMPERSONATION) and key in kept:
            kept[key] += f"\n{value}"
        elif key in KEPT_HEADERS or key.startswith(IMPERSONATION):
            kept[key] = value
    return kept


def identity_of(asked: Mapping[str, Any]) -> tuple[str, tuple[str, ...]]:
    """The administrator, unless the gateway leaves it to the simulated API server to find out."""
    has_token = any(name.lower() == "authorization" for name, _ in asked["headers"])
    return ("", ()) if has_token or asked.get("certificate") or asked.get("anonymous") else (ADMIN, ADMIN_GROUPS)
