"""What the scheduler's process offers to plugins: clock, log, informers, Events."""

from __future__ import annotations

from collections.abc import Callable, Coroutine, Sequence
from typing import Any

from orrery.client import ApiClient, EventRecorder, Informer, InformerCache
from orrery.kernel import Event, Process, sleep
from orrery.machinery.resources import Resource
from orrery.scheduler.binding.permits import Permits
from orrery.scheduler.framework import WaitingOnPermit
from orrery.scheduler.state.nodeinfo import PodInfo


class PluginHandle:
    """The ``Handle`` of one profile's plugins. ``profile`` is the source of their Events."""

    def __init__(
        self, process: Process, api: ApiClient, informers: dict[Resource, Informer], permits: Permits,
        activate: Callable[[str], bool], profile: str, shared: dict[type, Any],
    ) -> None:
        self.api = api
        self.activate = activate
        self.recorder = EventRecorder(api, component=profile)
        self._process = process
        self._informers = informers
        self._permits = permits
        self._shared = shared
        self._changed: Event | None = None

    @property
    def now_ns(self) -> int:
        return self._process.now_ns

    async def sleep(self, duration_ns: int) -> None:
        await sleep(duration_ns)

    def log(self, text: str, level: str = "info") -> None:
        self._process.log(text, level=level)

    def watch(self, resource: Resource) -> InformerCache:
        informer = self._informers.get(resource)
        if informer is None:
            informer = self._informers[resource] = Informer(self.api, resource)
            informer.add_handlers(lambda _: self.changed(), lambda _, __: self.changed(), lambda _: self.changed())
            informer.start()
        return informer.cache

    async def until(self, holds: Callable[[], bool], timeout_ns: int) -> bool:
        due_ns = self.now_ns + timeout_ns
        while not holds():
            if self.now_ns >= due_ns:
                return False
            changed = self._changed = self._changed or self._process.event()
            timer = self._process.call_at(due_ns, changed.set)
            await changed.wait()
            timer.cancel()
        return True

    def changed(self) -> None:
        """Something in an informer changed: coroutines in ``until`` check their condition again."""
        if self._changed is not None:
            changed, self._changed = self._changed, None
            changed.set()

    def start(self, work: Coroutine[Any, Any, object]) -> None:
        self._process.spawn(work, name="plugin")

    def shared[Shared](self, kind: type[Shared]) -> Shared:
        if kind not in self._shared:
            self._shared[kind] = kind()
        found: Shared = self._shared[kind]
        return found

    def event(self, pod: PodInfo, type: str, reason: str, message: str) -> None:
        self.recorder.event(pod.object, type, reason, message)

    def waiting(self) -> Sequence[WaitingOnPermit]:
        return self._permits.handles()
