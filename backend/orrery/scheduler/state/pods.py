"""The Pods of a node, in the order in which they came: an immutable mapping.

A node may have tens of thousands of Pods. A large mapping therefore shares its dict with the one before: each knows its
own length and which Pods were removed. Only the newest one grows in place; reading an older one may cost a copy.
"""

from __future__ import annotations

from collections.abc import ItemsView, Iterator, Mapping, ValuesView
from itertools import islice
from typing import Any

from orrery.scheduler.state.podinfo import PodInfo

MANY = 128
"""The number of Pods from which storage is shared."""
_MAX_GONE = 256
_NONE: dict[str, None] = {}
_NOWHERE: dict[str, str] = {}


class Pods(Mapping[str, PodInfo]):
    """Pods by UID: the first ``_length`` of ``_shared`` without ``_gone``. A Pod that was removed and added again has
    its own key in ``_shared`` (``_again``)."""

    __slots__ = ("_again", "_gone", "_length", "_shared")

    def __init__(
        self,
        shared: dict[str, PodInfo] | None = None,
        gone: dict[str, None] | None = None,
        again: dict[str, str] | None = None,
    ) -> None:
        self._shared: dict[str, PodInfo] = {} if shared is None else shared
        self._length = len(self._shared)
        self._gone = _NONE if gone is None else gone
        self._again = _NOWHERE if again is None else again

    def with_pod(self, pod: PodInfo) -> Pods:
        """With ``pod`` added, which must not be there yet."""
        if self._length < MANY:
            own = dict(self._own())
        elif len(self._shared) != self._length:
            own = self._own()
        else:
            key, again = pod.uid, self._again
            if key in self._shared:
                key = f"{pod.uid} {self._length}"
                again = {**again, pod.uid: key}
            self._shared[key] = pod
            return Pods(self._shared, self._gone, again)
        own[pod.uid] = pod
        return Pods(own)

    def without(self, uid: str) -> Pods:
        """Without that Pod, which must be there."""
        if self._length < MANY or len(self._gone) >= _MAX_GONE or len(self._shared) != self._length:
            left = dict(self._own())
            del left[uid]
            return Pods(left)
        return Pods(self._shared, {**self._gone, self._again.get(uid, uid): None}, self._again)

    def since(self, before: Pods) -> tuple[list[PodInfo], list[PodInfo]]:
        """The Pods that were added and removed since ``before``."""
        shared, old_gone, gone = self._shared, before._gone, self._gone
        if before._shared is shared and before._length <= self._length and len(old_gone) <= len(gone):
            came = dict(islice(shared.items(), before._length, self._length))
            if gone is old_gone:
                return list(came.values()), []
            if all(key in gone for key in old_gone):
                went = [key for key in gone if key not in old_gone]
                arrived = {pod.uid: pod for key, pod in came.items() if key not in gone}
                left = {shared[key].uid: shared[key] for key in went if key not in came}
                return _changed_pods(arrived, left), _changed_pods(left, arrived)
        old, new = before._own(), self._own()
        return _changed_pods(new, old), _changed_pods(old, new)

    def _own(self) -> dict[str, PodInfo]:
        """A dict with these Pods and no others."""
        if len(self._shared) != self._length or self._gone:
            gone = self._gone
            there = islice(self._shared.items(), self._length)
            self._shared = {pod.uid: pod for key, pod in there if key not in gone} if gone else dict(there)
            self._length, self._gone, self._again = len(self._shared), _NONE, _NOWHERE
        return self._shared

    def __getitem__(self, uid: str) -> PodInfo:
        pod = self.get(uid)
        if pod is None:
            raise KeyError(uid)
        found: PodInfo = pod
        return found

    def get(self, uid: str, default: Any = None) -> Any:
        """The Pod of that UID, or ``default``."""
        key = self._again.get(uid, uid)
        if key in self._gone:
            return default
        if len(self._shared) == self._length:
            return self._shared.get(key, default)
        return self._own().get(uid, default)

    def __contains__(self, uid: object) -> bool:
        return self.get(uid) is not None if isinstance(uid, str) else False

    def __iter__(self) -> Iterator[str]:
        return iter(self._own())

    def __len__(self) -> int:
        return self._length - len(self._gone)

    def items(self) -> ItemsView[str, PodInfo]:
        """UIDs and Pods."""
        return self._own().items()

    def values(self) -> ValuesView[PodInfo]:
        """The Pods themselves."""
        return self._own().values()


def _changed_pods(these: dict[str, PodInfo], those: dict[str, PodInfo]) -> list[PodInfo]:
    """The Pods of the first that are not in the second, or in another version."""
    return [pod for uid, pod in these.items() if those.get(uid) is not pod]
