"""In which order resizes are allocated and applied, and when a memory limit may fall."""

from types import SimpleNamespace
from typing import Any

import pytest
from memory_lab import at
from parts_lab import NO, PartsLab, pod, sized

from orrery.machinery.objects import Document
from orrery.node.kubelet.pods.actions import ContainerKill, PodActions
from orrery.node.kubelet.resources.resizing import ContainerResizer
from orrery.node.kubelet.resources.stats import ContainerUse, PodUse

UPDATE = "UpdateContainerResources"


def fixed(name: str, cpu: int, memory: int, **more: Any) -> Document:
    amounts = {"cpu": str(cpu), **({"memory": str(memory)} if memory else {})}
    return sized(name, amounts, amounts, **more)


class ResizeLab(PartsLab):
    """Each container uses 50 bytes. While ``refusal`` is set, the node has no room."""

    def __init__(self) -> None:
        super().__init__()
        self.asked, self.refusal = [], None
        stats = SimpleNamespace(
            pod=lambda uid: PodUse(
                "", "", uid, 0, tuple(ContainerUse(each.name, 0, 0, 50) for each in self.runtime.pod(uid).containers)
            )
        )
        self.resizer = ContainerResizer(
            self.basics, stats, SimpleNamespace(resize_refusal=lambda *_: None), SimpleNamespace(of=lambda *_: {}),
            self._refusal
        )

    def _refusal(self, worker: Any, wanted: Document) -> Any:
        self.asked.append(worker.uid)
        return self.refusal

    def resize(self, before: list[Document], after: list[Document]) -> Any:
        worker = self.track(pod("a", *before))
        worker.update(pod("a", *after, metadata={"generation": 2}))
        self.resizer.begin(worker)
        self.run(0.01)
        return worker

    def apply(self, worker: Any) -> None:
        assert self.outcome(self.resizer.apply(worker)) is None
        self.resizer.finish(worker)
        self.run(0.01)


def test_smaller_requests_come_first_then_priority_then_guaranteed_pods_then_the_longest_wait() -> None:
    lab = ResizeLab()
    lab.refusal = "Deferred", "full"
    lab.track(pod("unchanged"))
    for name, priority, memory, cpu in (
        ("waited", 0, 0, 3), ("later", 0, 0, 3), ("guaranteed", 0, 9, 3), ("important", 1, 0, 3), ("smaller", -1, 9, 1),
        ("new", 0, 0, 3)
    ):
        lab.run(1)
        lab.track(pod(name, fixed("main", 2, memory), priority=priority)).update(
            pod(name, fixed("main", cpu, memory), priority=priority or None)
        )
        lab.asked.clear()
        lab.resizer.allocate()
    assert lab.asked == ["smaller", "important", "guaranteed", "waited", "later", "new"]


def test_a_deferred_resize_is_reported_once_for_each_generation_and_ends_when_it_is_taken_back() -> None:
    lab = ResizeLab()
    lab.refusal = "Deferred", "full"
    worker = lab.resize([fixed("main", 1, 0)], [fixed("main", 2, 0)])
    for generation, cpu in ((2, 2), (3, 3)):
        lab.run(5)
        worker.update(pod("a", fixed("main", cpu, 0), metadata={"generation": generation}))
        lab.resizer.begin(worker)
    lab.run(1)
    (pending,) = worker.resize.conditions(is_ending=False)
    assert (pending["lastTransitionTime"], pending["observedGeneration"]) == (at(0), 3)
    assert lab.events() == ["ResizeDeferred"] * 2
    assert lab.events("ResizeDeferred")[1] == (
        'Pod resize Deferred: {"containers":[{"name":"main","resources":{"limits":{"cpu":"3"},"requests":{"cpu":"3"}}}'
        '],"generation":3,"error":"full"}'
    )
    assert not worker.resize.conditions(is_ending=True)
    worker.update(pod("a", fixed("main", 1, 0)))
    lab.resizer.begin(worker)
    assert worker.resize.is_settled


def test_memory_is_changed_before_cpu_and_decreases_before_increases() -> None:
    lab = ResizeLab()
    worker = lab.resize(
        [fixed("a", 2, 100), fixed("b", 2, 100), fixed("same", 2, 100)],
        [fixed("a", 1, 200), fixed("b", 3, 60), fixed("same", 2, 100)]
    )
    lab.apply(worker)
    assert [(body["container_id"][0], body["cpu_milli"], body["memory_bytes"]) for _, _, body in lab.cri.noted] == [
        ("b", 2000, 60), ("a", 2000, 200), ("a", 1000, 200), ("b", 3000, 60),
    ]
    assert lab.events() == ["ResizeStarted", "ResizeCompleted"] and worker.resize.is_settled


@pytest.mark.parametrize(("before", "after", "problem"), [
    (100, 51, ""), (
        100, 50, '[attempting to set pod memory limit (50) below current usage (50), '
        'attempting to set container "a" memory limit (50)'
    ),
    (0, 1, "memory limit (1)"), (40, 45, ""), (40, 40, ""), (100, 0, ""), (100, 200, "rpc error"),
])
def test_a_memory_limit_is_not_lowered_to_what_is_in_use(before: int, after: int, problem: str) -> None:
    lab = ResizeLab()
    lab.cri.answers[UPDATE] = NO if problem == "rpc error" else None
    worker = lab.resize([fixed("a", 1, before)], [fixed("a", 2, after)])
    for _ in range(2):
        lab.apply(worker)
    assert lab.events() == ["ResizeStarted", "ResizeError" if problem else "ResizeCompleted"]
    assert problem in (worker.resize.in_progress or {}).get("message", "")
    assert bool(lab.cri.noted) == ("limit" not in problem)


@pytest.mark.parametrize(
    ("cpu", "memory", "killed", "restarts"),
    [(2, 100, "", 0), (1, 200, "", 1), (1, 99, "b", 1), (1, 200, "a", 0), (1, 200, "pod", 0)]
)
def test_a_resize_policy_restarts_a_container_once(cpu: int, memory: int, killed: str, restarts: int) -> None:
    lab = ResizeLab()
    policy = [
        {"resourceName": "memory", "restartPolicy": "RestartContainer"},
        {"resourceName": "cpu", "restartPolicy": "NotRequired"}
    ]
    worker = lab.resize(
        *([fixed("a", *size, resizePolicy=policy), fixed("b", 1, 0)] for size in ((1, 100), (cpu, memory)))
    )
    actions = PodActions(
        kill_pod=killed == "pod",
        kill=[ContainerKill(each, "") for each in lab.runtime.pod("a").containers if each.name == killed]
    )
    lab.resizer.add_restarts(worker, actions)
    assert actions.start == ["a"] * restarts
