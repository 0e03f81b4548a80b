"""Simple tokens, which stand for a user who gave the password.

A token is sixteen random letters and the index of the log entry that announced it; every member knows the token after
applying that entry. Tokens are not part of snapshots. A member forgets a token five minutes after its last use there
(server/auth/simple_token.go).
"""

from __future__ import annotations

from collections.abc import Callable

from orrery.machinery.digits import is_decimal

SECOND_NS = 1_000_000_000
TTL_NS = 300 * SECOND_NS  # --auth-token-ttl
LETTERS = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ"
PREFIX_LETTERS = 16


def prefix(below: Callable[[int], int]) -> str:
    """The random part of a token."""
    return "".join(LETTERS[below(len(LETTERS))] for _ in range(PREFIX_LETTERS))


def index_of(token: str) -> int | None:
    """The entry that announced a token; None for an invalid token."""
    parts = token.split(".")
    if len(parts) != 2 or not is_decimal(parts[1]):
        return None
    return int(parts[1])


class Tokens:
    def __init__(self) -> None:
        self._users: dict[str, tuple[str, int]] = {}  # token -> user and expiry time

    def assign(self, token: str, user: str, now_ns: int) -> None:
        self._users[token] = (user, now_ns + TTL_NS)

    def user(self, token: str, now_ns: int) -> str | None:
        """The user of a token; using it extends its life."""
        user, over_ns = self._users.get(token, ("", 0))
        if not user:
            return None
        if now_ns > over_ns:
            del self._users[token]
            return None
        self._users[token] = (user, now_ns + TTL_NS)
        return user

    def forget(self, user: str) -> None:
        self._users = {token: kept for token, kept in self._users.items() if kept[0] != user}

    def clear(self) -> None:
        self._users.clear()
