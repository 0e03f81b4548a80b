"""Measures requests to one simulated API server with one etcd member, compared with the first release.

`api_baseline.json` holds the first release's figures. As in `etcd_speed`, both sides are divided by the speed of a
plain Python loop on their machine. `python -m orrery.bench.api_speed` prints the figures for the next baseline.
"""

from __future__ import annotations

import json
import sys
from collections.abc import Awaitable, Callable, Coroutine, Iterator
from typing import Any

from orrery.apiserver import ApiServer, ApiServerConfig
from orrery.apiserver.admission_config import AdmissionConfig
from orrery.bench.etcd_speed import timed, yardstick
from orrery.client import ApiClient
from orrery.etcd.member import EtcdMember
from orrery.kernel import SECOND, Address, Kernel, Process
from orrery.machinery.etcd_ports import CLIENT_PORT
from orrery.machinery.resources import CONFIGMAPS, PODS

BASELINE = "api_baseline.json"
ADMIN = ("root", ("system:masters",))
PODS_STORED = 5_000
READS = 2_000
LISTS = 10
CREATED = 1_000
PATCHES = 1_000
WATCHERS = 1_000
CHANGES = 20

FIGURES: dict[str, tuple[str, str]] = {
    "create": ("create a Pod", "requests/s"),
    "get": ("get a Pod", "requests/s"),
    "patch": ("merge patch of a Pod", "requests/s"),
    "list": ("list 5,000 Pods", "requests/s"),
    "watch": ("events to 1,000 watches", "events/s"),
}


def measure_all(repetitions: int, done: Callable[[], object]) -> dict[str, float]:
    """The best of some repetitions of each, by the time of the core: what disturbs only makes slower."""
    best: dict[str, float] = {}
    for _ in range(repetitions):
        count, took_s = yardstick()
        figures = {"yardstick": count / took_s, **dict(ApiWorkload().measure())}
        best = {name: max(best.get(name, 0), figure) for name, figure in figures.items()}
        done()
    return best


class ApiWorkload:
    """An API server that has Pods, and a client."""

    def __init__(self) -> None:
        self.kernel = Kernel(1)
        self.kernel.trace.enabled = False
        for number, name in enumerate(("etcd", "server", "client")):
            self.kernel.add_host(name, ip=f"10.0.0.{11 + number}")
        plugins = AdmissionConfig(disabled=("ServiceAccount", "Priority"))
        config = ApiServerConfig(etcd_endpoints=(Address("etcd", CLIENT_PORT),), admission=plugins)
        self.kernel.hosts["etcd"].add_process("etcd", lambda process: EtcdMember(process, ("etcd",)).run())
        self.kernel.hosts["server"].add_process("kube-apiserver", lambda process: ApiServer(process, config).run())
        self.process = self.kernel.hosts["client"].add_process("client", _idle)
        self.kernel.run_until(20 * SECOND)
        self.api = ApiClient(self.process, Address("server", 6443), user=ADMIN[0], groups=ADMIN[1])

    def _run(self, work: Callable[[], Coroutine[Any, Any, None]], count: int) -> float:
        """Does the work, and returns its operations per second."""
        done, took_s = timed(lambda: self.kernel.run(self.process.spawn(work(), name="work").join()), count)
        return done / took_s

    def measure(self) -> Iterator[tuple[str, float]]:
        """Each figure with its name, as soon as it is measured."""
        yield "create", self._run(lambda: self._create(0, CREATED), CREATED)
        self._run(lambda: self._create(CREATED, PODS_STORED), 1)
        yield "get", self._run(self._get, READS)
        yield "patch", self._run(self._patch, PATCHES)
        yield "list", self._run(self._list, LISTS)
        yield "watch", self._run(self._watch, WATCHERS * CHANGES)

    async def _create(self, first: int, end: int) -> None:
        containers = [{"name": "web", "image": "nginx:1.27", "resources": {"requests": {"cpu": "100m"}}}]
        for number in range(first, end):
            metadata = {"name": f"web-{number}", "namespace": "default", "labels": {"app": "web"}}
            await self.api.create(PODS, {"metadata": metadata, "spec": {"containers": containers}})

    async def _get(self) -> None:
        for number in range(READS):
            await self.api.get(PODS, f"web-{number}", "default")

    async def _patch(self) -> None:
        for number in range(PATCHES):
            await self.api.patch(PODS, f"web-{number}", {"metadata": {"labels": {"number": str(number)}}}, "default")

    async def _list(self) -> None:
        for _ in range(LISTS):
            objects, _ = await self.api.list(PODS, "default")
            assert len(objects) == PODS_STORED

    async def _watch(self) -> None:
        async def follow() -> None:
            watch = await self.api.watch(CONFIGMAPS, "default", resource_version=version, bookmarks=False)
            for _ in range(CHANGES):
                await watch.next()
            watch.close()

        _, version = await self.api.list(CONFIGMAPS, "default")
        watchers = [self.process.spawn(follow(), name="watch") for _ in range(WATCHERS)]
        for number in range(CHANGES):
            await self.api.create(CONFIGMAPS, {"metadata": {"name": f"change-{number}", "namespace": "default"}})
        for watcher in watchers:
            await watcher.join()


def _idle(process: Process) -> Awaitable[object]:
    return process.event().wait()


if __name__ == "__main__":
    print(json.dumps(measure_all(3, lambda: print(".", end="", file=sys.stderr)), indent=2))
