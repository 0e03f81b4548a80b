"""What plugins may use of the scheduler's process."""

from __future__ import annotations

from collections.abc import Callable, Coroutine, Sequence
from typing import Any, Protocol

from orrery.client import ApiClient, InformerCache
from orrery.machinery.resources import Resource
from orrery.scheduler.state.nodeinfo import PodInfo


class Chance(Protocol):
    """A source of random numbers; the kernel's RandomStream is one."""

    def below(self, bound: int, /) -> int:
        """An integer in [0, bound)."""
        ...


class WaitingOnPermit(Protocol):
    """A Pod that waits on Permit before it is bound."""

    @property
    def pod(self) -> PodInfo: ...

    @property
    def pending(self) -> tuple[str, ...]:
        """The plugins that have not allowed it yet."""
        ...

    def allow(self, plugin: str) -> None:
        """That plugin allows the Pod. It is bound once all have."""
        ...

    def reject(self, plugin: str, reason: str) -> None:
        """That plugin rejects the Pod. Its reservations are released, and it returns to the queue."""
        ...


class Handle(Protocol):
    """What a plugin may use of the scheduler's process: the API server, the clock, the log."""

    @property
    def api(self) -> ApiClient: ...

    @property
    def now_ns(self) -> int: ...

    async def sleep(self, duration_ns: int) -> None:
        """Waits for that much virtual time."""
        ...

    def log(self, text: str, level: str = "info") -> None: ...

    def watch(self, resource: Resource) -> InformerCache:
        """The objects of one kind, kept up to date by an informer. It takes a moment to fill after the first call."""
        ...

    async def until(self, holds: Callable[[], bool], timeout_ns: int) -> bool:
        """Waits until ``holds()``, which is called after every change in an informer of this scheduler; False after the
        timeout."""
        ...

    def start(self, work: Coroutine[Any, Any, object]) -> None:
        """Runs a coroutine in the background."""
        ...

    def shared[Shared](self, kind: type[Shared]) -> Shared:
        """The one object of this type that the plugins of all profiles share; created when it is first asked for."""
        ...

    def event(self, pod: PodInfo, type: str, reason: str, message: str) -> None:
        """Records an Event about the Pod."""
        ...

    def waiting(self) -> Sequence[WaitingOnPermit]:
        """The Pods that wait on Permit."""
        ...

    def activate(self, uid: str) -> bool:
        """Moves a waiting Pod to the active queue, for example the one that a group was short of."""
        ...
