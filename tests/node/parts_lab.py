"""Single parts of a kubelet, with objects in memory (``memory_lab``), and a runtime and drivers that tests control."""

from collections.abc import Mapping
from typing import Any

import kube
from memory_lab import MemoryLab, at_ns

from orrery.client import EventRecorder
from orrery.images.catalogue import Catalogue
from orrery.kernel import Process, RpcFailure, sleep
from orrery.machinery.objects import Document
from orrery.node.containerd.machine import Machine
from orrery.node.cri import RUNNING, SANDBOX_READY, ContainerStatus, Image, SandboxStatus
from orrery.node.kubelet.api.metrics import KubeletMetrics
from orrery.node.kubelet.basics import KubeletBasics
from orrery.node.kubelet.config import KubeletConfig
from orrery.node.kubelet.pods.status_manager import StatusManager
from orrery.node.kubelet.pods.tracked import TrackedPod
from orrery.node.kubelet.runtime import Runtime
from orrery.node.kubelet.view import PodRuntime

MIB, GIB = 1 << 20, 1 << 30
DOUBLING = [0.5, 1, 2, 4, 8, 16, 32, 64, 122, 122]  # the pauses between the tries of a volume, in seconds
NO = RpcFailure("Internal", "no")


class Callee:
    """Notes calls as (time, kind, body). ``answers`` has by kind a value, an error, or a function of the body."""

    def __init__(self, lab: MemoryLab, **answers: Any) -> None:
        self.lab, self.answers, self.noted = lab, answers, []
        self.changes = lab.process.queue()

    async def call(self, kind: str, body: Mapping[str, Any], timeout_ns: int | None = None) -> Any:
        self.noted.append((round(self.lab.now_s, 1), kind, {**body, "timeout_ns": timeout_ns}))
        await sleep(1000)
        answer = self.answers.get(kind)
        if isinstance(answer, Exception):
            raise answer
        return answer(body) if callable(answer) else answer

    async def stream(self, kind: str, body: Mapping[str, Any]) -> Callee:
        return self

    async def next(self) -> Any:
        if isinstance(change := await self.changes.get(), Exception):
            raise change
        return change

    def send(self, change: Any) -> None:
        """The next item of its stream, or the error that ends it."""
        self.changes.put(change)
        self.lab.run(0.01)

    def times(self, kind: str) -> list[float]:
        return [time for time, each, _ in self.noted if each == kind]

    def values(self, kind: str, field: str) -> list[Any]:
        return [body.get(field) for _, each, body in self.noted if each == kind]


class NotingRuntime(Runtime):
    def __init__(self, process: Process, callee: Callee) -> None:
        super().__init__(process, 0)
        self.callee, self.listed_images = callee, list[Image]()

    async def call(self, kind: str, *, timeout_ns: int | None = None, **body: Any) -> Any:
        if kind == "RemoveImage":
            self.listed_images = [each for each in self.listed_images if each.reference != body["image"]]
        return await self.callee.call(kind, body, timeout_ns)

    async def images(self) -> list[Image]:
        return self.listed_images


class PartsLab(MemoryLab):
    """``cri`` notes the calls of the runtime. The lab stands in for the node's agent: ``reports`` are the times at
    which it was asked for a status."""

    def __init__(self, *objects: Document, **config: Any) -> None:
        super().__init__(*objects)
        self.config = KubeletConfig("n1", "10.244.1.0/24", **config)
        self.machine = Machine(self.host, Catalogue())
        self.machine.hardware = self.config.hardware
        self.cri = Callee(self)
        self.runtime = NotingRuntime(self.process, self.cri)
        self.recorder = EventRecorder(self.api, component="kubelet")
        self.statuses = StatusManager(self.process, self.api, lambda uid: None)
        self.workers: dict[str, TrackedPod] = {}
        self.reports: list[float] = []
        self.metrics = KubeletMetrics(self.process, self.api, self.runtime, "n1", "", list)
        self.basics = KubeletBasics(
            self.process, self.config, self.runtime, self.metrics, self, self.recorder, self.workers
        )

    def report_soon(self) -> None:
        self.reports.append(round(self.now_s))

    def record(self, kind: str, reason: str, message: str) -> None:
        self.recorder.event(kube.node("n1"), kind, reason, message)

    def start(self, work: Any) -> None:
        """Begins a coroutine without waiting for its end."""
        self.process.spawn(work, name="work")
        self.run(0.01)

    def outcome(self, work: Any) -> Any:
        """The result of a coroutine, or its exception."""

        async def caught() -> list[Any]:
            try:
                return [await work]
            except Exception as error:
                return [error]

        return self.do(caught(), 600)[0]

    def track(self, one: Document, *containers: ContainerStatus) -> TrackedPod:
        """An admitted Pod whose containers are these, or all running."""
        uid = one["metadata"]["uid"]
        self.workers[uid] = worker = TrackedPod(self.process, self.statuses, one)
        worker.admitted = True
        running = containers or tuple(status(each["name"], uid=uid) for each in one["spec"]["containers"])
        self.runtime.pods[uid] = PodRuntime((sandbox(uid),), running)
        return worker

    def logged(self, text: str) -> list[int]:
        """When lines with this text were logged, in whole seconds."""
        return [round((time_ns - at_ns(0)) / 1e9) for time_ns, line in self.process.output if text in line]


def pod(name: str = "a", *containers: Document, metadata: Document | None = None, **spec: Any) -> Document:
    return kube.pod(name, *containers, metadata={"uid": name, **(metadata or {})}, **{"nodeName": "n1", **spec})


def sized(
    name: str = "main", requests: Document | None = None, limits: Document | None = None, **more: Any
) -> Document:
    amounts = {kind: each for kind, each in (("requests", requests), ("limits", limits)) if each}
    return kube.container(name, resources=amounts, **more)


def sandbox(uid: str = "a", attempt: int = 0, state: str = SANDBOX_READY) -> SandboxStatus:
    return SandboxStatus(f"box-{attempt}", uid, "default", uid, attempt, state, at_ns(-100), "10.244.1.2")


def status(
    name: str = "main", state: str = RUNNING, *, uid: str = "a", attempt: int = 0, box: int = 0, started_s: float = 0,
    image: str = kube.IMAGE, **more: Any,
) -> ContainerStatus:
    return ContainerStatus(
        f"{name}-{attempt}", f"box-{box}", uid, f"default/{uid}", name, attempt, image, "sha256:a", state, 1,
        at_ns(started_s), **more
    )


def pauses(times: list[float]) -> list[float]:
    return [round(later - time, 1) for time, later in zip(times, times[1:], strict=False)]
