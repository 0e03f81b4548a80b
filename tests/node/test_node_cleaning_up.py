"""How containers are stopped, and when they, their images, and at last the node's Pods are removed."""

from typing import Any

import kube
import pytest
from parts_lab import NO, PartsLab, pod, sandbox, status

from orrery.kernel import MINUTE, SECOND
from orrery.node.cri import EXITED, SANDBOX_NOTREADY, Image
from orrery.node.kubelet.backoff import Backoff
from orrery.node.kubelet.config import ShutdownPeriod
from orrery.node.kubelet.containers.container_collector import ContainerCollector
from orrery.node.kubelet.containers.hooks import HookFailed, Hooks
from orrery.node.kubelet.containers.image_collector import ImageCollector
from orrery.node.kubelet.containers.stopper import Stopper
from orrery.node.kubelet.pods.actions import ContainerKill
from orrery.node.kubelet.registration.shutdown import ShutdownManager
from orrery.node.kubelet.view import PodRuntime


class ImageLab(PartsLab):
    """A disk of 1000 bytes, with images of 10 bytes each, and ``other`` bytes."""

    def __init__(self, names: str, other: int = 0, **config: Any) -> None:
        super().__init__(storage="1000", **config)
        self.other = other
        self.add(names)
        self.machine.disk_used_bytes = lambda: self.other + 10 * len(self.runtime.listed_images)
        self.collector = ImageCollector(self.basics, self.machine)

    def add(self, names: str) -> None:
        self.runtime.listed_images += [Image(name, name, 10) for name in names]

    def removed(self) -> str:
        return "".join(self.cri.values("RemoveImage", "image"))


@pytest.mark.parametrize(("other", "count"), [(740, 0), (741, 5), (750, 5), (751, 6), (800, 10), (801, 10), (2000, 10)])
def test_from_85_percent_on_images_are_deleted_down_to_80(other: int, count: int) -> None:
    lab = ImageLab("abcdefghij", other, image_least_ns=0)
    lab.collector.start()
    lab.run(1)
    assert len(lab.removed()) == count and len(lab.events()) == (other > 800)
    for text in lab.events("FreeDiskSpaceFailed"):
        assert f"({100 if other == 2000 else 91}% of 1k used)" in text and "freed 100 bytes" in text


def test_images_go_in_the_order_of_their_last_use_and_young_ones_stay() -> None:
    lab = ImageLab("abcd", image_least_ns=5 * MINUTE)
    lab.collector.start()
    for in_use, new in (("acd", "e"), ("ad", ""), ("d", "f")):
        lab.track(pod(), *(status(name, image=name) for name in in_use))
        lab.run(299)
        lab.add(new)
        lab.run(0.5)
    lab.other = 1000
    lab.run(5)
    assert lab.removed() == "beca" and lab.cri.times("RemoveImage")[0] == 900
    assert 'reason="space"} 4' in lab.metrics.text()


def test_an_image_is_deleted_when_it_has_been_unused_for_longer_than_the_maximum_age() -> None:
    lab = ImageLab("ab", image_most_ns=10 * MINUTE)
    lab.add([volume := "docker.io/library/data:1"])
    lab.track(
        pod(volumes=[{"name": "e", "emptyDir": {}}, {"name": "v", "image": {"reference": "data:1"}}]), status(image="b")
    )
    lab.collector.start()
    lab.run(301)
    lab.runtime.pods.clear()
    lab.run(2000)
    assert lab.removed() == "ab" and lab.cri.times("RemoveImage") == [900, 1200]
    assert lab.runtime.listed_images[0].reference == volume


def test_only_a_repeated_failure_of_the_collection_is_an_event() -> None:
    lab = ImageLab("abc", 1000, image_least_ns=0)
    lab.cri.answers["RemoveImage"] = NO
    lab.collector.start()
    lab.run(299)
    assert lab.events() == [] and lab.logged("Image garbage collection failed") == [0]
    lab.run(2)
    assert lab.events() == ["ImageGCFailed"]
    lab.cri.answers.clear()
    assert [lab.outcome(lab.collector.delete_unused()) for _ in range(2)] == [True, False]


@pytest.mark.parametrize(("boxes", "containers", "removed"), [
    ("-", [(0, 0)], []), ("-", [(0, 0), (1, 0)], ["main-0"]), ("--", [], ["box-0"]), ("--", [(0, 0)], []),
    ("+-", [], []),
    ("--+", [(0, 1)], ["box-0"]),
])
def test_a_pod_keeps_its_last_ended_container_and_the_sandboxes_that_it_needs(
    boxes: str, containers: Any, removed: list[str]
) -> None:
    lab = PartsLab()
    lab.track(pod("first"))
    lab.track(pod())
    lab.runtime.pods["a"] = PodRuntime(
        tuple(sandbox("a", number, *[SANDBOX_NOTREADY] * (sign == "-")) for number, sign in enumerate(boxes)),
        tuple(status(state=EXITED, attempt=attempt, box=box) for attempt, box in containers),
    )
    lab.cri.answers = {"RemoveContainer": NO}
    ContainerCollector(lab.basics).start()
    lab.run(61)
    assert [
        (time, body.get("container_id") or body["sandbox_id"]) for time, _, body in lab.cri.noted
    ] == [(60, name) for name in removed]


def sleeps(name: str, seconds: int, **more: Any) -> dict[str, Any]:
    return kube.container(name, lifecycle={"preStop": {"sleep": {"seconds": seconds}}}, **more)


def stopped(lab: PartsLab) -> list[tuple[str, float, int]]:
    return [
        (body["container_id"][:-2], time, body["timeout_s"]) for time, kind, body in lab.cri.noted
        if kind == "StopContainer"
    ]


@pytest.mark.parametrize(("grace_s", "wanted"), [
    (None, [("b", 0, 30), ("a", 5, 25), ("second", 5, 25), ("first", 8, 22)]),
    (0, [(name, 0, 2) for name in ("a", "b", "second", "first")]),
    (1, [("b", 0, 2), ("a", 1, 2), ("first", 1, 2), ("second", 1, 2)]),
])
def test_sidecars_are_stopped_last_in_reverse_order_but_within_the_grace_period(
    grace_s: int | None, wanted: Any
) -> None:
    lab = PartsLab()
    one = pod(
        "a", sleeps("a", 5), kube.container("b"),
        initContainers=[sleeps("first", 8, restartPolicy="Always"), sleeps("second", 0, restartPolicy="Always")]
    )
    lab.track(one, *map(status, ("first", "second", "a", "b")))
    lab.outcome(Stopper(lab.basics, Hooks(lab.runtime, None)).stop_all(one, lab.runtime.pod("a"), grace_s))
    assert sorted(stopped(lab)) == sorted(wanted)
    assert len(lab.logged("PreStop hook not completed")) == 2 * (grace_s == 1)
    lab.run(1)
    paths = [each["involvedObject"]["fieldPath"] for each in lab.api.objects.values()]
    assert sorted(paths) == [
        "spec.containers{a}", "spec.containers{b}", "spec.initContainers{first}", "spec.initContainers{second}"
    ]


@pytest.mark.parametrize(
    ("message", "grace_s"), [("failed liveness probe", 7), ("failed startup probe", 9), ("definition changed", 9)]
)
def test_a_probe_can_have_a_grace_period_of_its_own(message: str, grace_s: int) -> None:
    lab, main = PartsLab(), kube.container(livenessProbe={"terminationGracePeriodSeconds": 7}, startupProbe={})
    lab.outcome(
        Stopper(lab.basics, None).stop(
            pod("a", main, terminationGracePeriodSeconds=9), [ContainerKill(status(), message)]
        )
    )
    assert stopped(lab) == [("main", 0, grace_s)]


@pytest.mark.parametrize(("answer", "runs", "warns"), [
    ({"exit_code": 0}, "main", False), ({"exit_code": 1, "errors": ""}, "main", True), (NO, "main", True),
    (NO, "a", False), (NO, "z", False),
])
def test_a_failed_stop_hook_is_an_event_unless_the_container_has_ended(answer: Any, runs: str, warns: bool) -> None:
    lab, one = PartsLab(), pod("a", kube.container(lifecycle={"preStop": {"exec": {"command": ["stop"]}}}))
    lab.track(one, status(runs))
    lab.cri.answers["ExecSync"] = answer
    lab.outcome(Stopper(lab.basics, Hooks(lab.runtime, None)).stop(one, [ContainerKill(status(), "")]))
    assert ("FailedPreStopHook" in lab.events()) == warns and lab.cri.values("ExecSync", "command") == [["stop"]]
    assert isinstance(lab.outcome(Hooks(lab.runtime, None).run(one, {}, status(), {"tcpSocket": {}})), HookFailed)


@pytest.mark.parametrize(("config", "ends_s", "wanted", "off_s"), [
    (
        {"shutdown_ns": 30 * SECOND, "critical_ns": 10 * SECOND}, 99,
        {"low": (0, 20), "usual": (0, 15), "high": (0, 20), "critical": (20, 10)}, 30
    ),
    (
        {"shutdown_ns": 30 * SECOND, "critical_ns": 10 * SECOND}, 2,
        {"low": (0, 20), "usual": (0, 15), "high": (0, 20), "critical": (2, 10)}, 5
    ),
    ({
        "shutdown_periods": tuple(
            ShutdownPeriod(priority, seconds * SECOND) for priority, seconds in ((10**9, 3), (1, 50), (0, 4), (-9, 1))
        )
    }, 99,
     {"low": (0, 1), "usual": (1, 4), "high": (5, 3), "critical": (5, 3)}, 9),
])
def test_a_shutdown_ends_the_pods_by_priority_and_waits_only_as_long_as_needed(
    config: Any, ends_s: int, wanted: Any, off_s: int
) -> None:
    lab, ended = PartsLab(**config), {}
    for name, spec in {
        "low": {"priority": -1}, "usual": {"terminationGracePeriodSeconds": 15}, "high": {"priority": 1_999_999_999},
        "critical": {"priority": 2_000_000_000}
    }.items():
        lab.track(pod(name, **spec))

    def see(event: Any) -> None:
        if event.TYPE == "PodWorkerChanged":
            ended[event.uid] = round(lab.now_s), lab.workers[event.uid].grace_s
            lab.process.call_later(ends_s * SECOND - 1000, lab.runtime.pods.pop, event.uid)

    lab.kernel.trace.subscribe(see)
    manager = ShutdownManager(lab.basics, lab.machine)
    assert manager.refusal() is None
    lab.outcome(lab.machine.host.on_shutdown(0))
    assert (ended, round(lab.now_s, 1), lab.reports) == (wanted, off_s, [0]) and not manager.refusal().admitted


def test_a_back_off_ends_exactly_after_its_time_and_is_forgotten_after_twice_the_maximum() -> None:
    backoff = Backoff(10, 25)
    assert backoff.current_ns("a") == 0
    for now, length in ((100, 10), (110, 20), (160, 25), (211, 10)):
        backoff.increase("a", now, now)
        assert [
            backoff.waits_until_ns("a", now, now + length + more) for more in (-1, 0, 1)
        ] == [now + length, None, None]
    assert backoff.waits_until_ns("a", 262, 262) is None and backoff.waits_until_ns("a", 261, 261) == 271
