"""Tracks whether a controller's own writes have reached its cache.

The cache lags behind the server. A controller that decided too early would not see its own last step and take it twice.
So it records the resourceVersion of each write by key, and skips a key until the informer has seen that version; the
watch event syncs the key again. This replaces the "expectations" of client-go's controllers.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from orrery.client import Informer
from orrery.kernel import MILLISECOND
from orrery.machinery.objects import resource_version_of

LOOK_AGAIN_NS = 500 * MILLISECOND  # retry delay for a key whose write is not in the cache yet


class OwnWrites:
    """What was written of one kind, by key."""

    def __init__(self, informer: Informer) -> None:
        self._informer = informer
        self._newest: dict[str, int] = {}
        self._rewinds = 0

    def note(self, key: str, written: Mapping[str, Any]) -> None:
        """Records an object as the server returned it."""
        self._forget_lost()
        self._newest[key] = max(self._newest.get(key, 0), resource_version_of(written))

    def are_seen(self, key: str) -> bool:
        """Whether the cache has all writes for the key."""
        self._forget_lost()
        if self._informer.last_version < self._newest.get(key, 0):
            return False
        self._newest.pop(key, None)
        return True

    def _forget_lost(self) -> None:
        """Writes from before a restore of etcd never arrive."""
        if self._rewinds != self._informer.rewinds:
            self._rewinds, self._newest = self._informer.rewinds, {}
