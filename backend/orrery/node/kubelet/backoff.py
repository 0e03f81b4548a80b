"""Exponential back-off by key, as client-go's ``flowcontrol.Backoff``: 10 s, doubled, 300 s at most.

The back-off of a key resets after twice the maximum without use, unless ``reset_ns`` says otherwise.
"""

from __future__ import annotations

from orrery.kernel import SECOND

FIRST_NS = 10 * SECOND
MAX_NS = 300 * SECOND


class Backoff:
    """``since_ns`` is when the failure happened: a container ended, a pull failed."""

    def __init__(self, first_ns: int = FIRST_NS, most_ns: int = MAX_NS, reset_ns: int = 0) -> None:
        self._first_ns = min(first_ns, most_ns)
        self._reset_ns = reset_ns or 2 * most_ns
        self._most_ns = most_ns
        self._entries: dict[str, tuple[int, int]] = {}  # back-off, last update

    def current_ns(self, key: str) -> int:
        """The key's current back-off."""
        return self._entries.get(key, (0, 0))[0]

    def waits_until_ns(self, key: str, since_ns: int, now_ns: int) -> int | None:
        """When the back-off ends; None if it is over or there was none."""
        entry = self._entries.get(key)
        if entry is None or self._expired(entry[1], since_ns):
            return None
        until_ns = since_ns + entry[0]
        return until_ns if now_ns < until_ns else None

    def increase(self, key: str, since_ns: int, now_ns: int) -> None:
        """Doubles the key's back-off, or starts it."""
        entry = self._entries.get(key)
        if entry is None or self._expired(entry[1], since_ns):
            self._entries[key] = (self._first_ns, now_ns)
        else:
            self._entries[key] = (min(2 * entry[0], self._most_ns), now_ns)

    def forget(self, prefix: str) -> None:
        """Removes all keys with this prefix."""
        for key in [key for key in self._entries if key.startswith(prefix)]:
            del self._entries[key]

    def _expired(self, last_ns: int, since_ns: int) -> bool:
        return since_ns - last_ns > self._reset_ns
