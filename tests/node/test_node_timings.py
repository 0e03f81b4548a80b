"""The kubelet's documented times, to the millisecond, measured from its messages to runtime and containers.

Sources, in Kubernetes' documentation: "Pod Lifecycle", "Images", "Configure Liveness, Readiness and Startup Probes",
"Node-pressure Eviction", "Garbage Collection".
"""

from itertools import pairwise
from typing import Any

import kube
import pytest
from kubelet_lab import KubeletLab

from orrery.kernel import SECOND
from orrery.machinery.objects import find_condition
from orrery.machinery.resources import CONFIGMAPS, PODS
from orrery.node.kubelet.pods.lifecycle import TERMINATING

DEAF = "trap '' TERM; sleep inf"


def exactly(seconds: list[float]) -> Any:
    return pytest.approx(seconds, abs=0.001)


def script(text: str, **more: Any) -> dict[str, Any]:
    return kube.container("main", image="busybox:1.36", command=["sh", "-c", text], **more)


def sent(lab: KubeletLab, kind: str, part: str = "request") -> list[float]:
    """When such messages were sent."""
    return [each.time_ns / SECOND for each in lab.traced("MessageSent") if (each.kind, each.part) == (kind, part)]


def became(lab: KubeletLab, state: str) -> list[float]:
    return [each.time_ns / SECOND for each in lab.traced("ContainerChanged") if each.state == state]


def gaps(times: list[float]) -> list[float]:
    return [later - earlier for earlier, later in pairwise(times)]


def waits(ends: list[float], begins: list[float]) -> list[float]:
    """From each end to the next begin."""
    return [min(later) - end for end in ends if (later := [begin for begin in begins if begin > end])]


def is_jittered(found: list[float], seconds: float, percent: int) -> bool:
    """Whether the times are longer by up to so many percent, and spread over half of that."""
    extra = seconds * percent / 100
    return seconds <= min(found) < max(found) - extra / 2 and max(found) <= seconds + extra + 0.01


@pytest.fixture(scope="module")
def idle() -> KubeletLab:
    """Twenty minutes with a Pod that reads a ConfigMap in each sync, and has a token for ten minutes."""
    lab = KubeletLab()
    lab.do(lab.api.create(CONFIGMAPS, kube.thing("ConfigMap", "settings")))
    token = {"sources": [{"serviceAccountToken": {"path": "token", "expirationSeconds": 600}}]}
    main = kube.container(volumeMounts=[{"name": name, "mountPath": f"/{name}"} for name in ("settings", "token")])
    lab.pod("reads", main, volumes=[{"name": "settings", "configMap": {"name": "settings"}},
                                    {"name": "token", "projected": token}])
    lab.run(1200)
    return lab


def asked(lab: KubeletLab, method: str, path: str) -> list[float]:
    """When the kubelet sent such requests to the API server."""
    return [each.time_ns / SECOND for each in lab.traced("MessageSent") if each.source == "worker-1/kubelet"
            and getattr(each.body, "method", "") == method and each.body.path.endswith(path)]


def test_the_lease_is_renewed_every_ten_seconds_with_a_jitter(idle: KubeletLab) -> None:
    assert is_jittered(gaps(asked(idle, "PUT", "/leases/worker-1")), 10, 4)


def test_a_pod_is_synced_every_minute_with_a_jitter(idle: KubeletLab) -> None:
    assert is_jittered(gaps(asked(idle, "GET", "/configmaps/settings"))[1:], 60, 50)


def test_a_token_is_renewed_by_the_first_sync_after_four_fifths_of_its_life(idle: KubeletLab) -> None:
    first, second, *_ = asked(idle, "POST", "/default/token")
    due_s = min(at_s for at_s in asked(idle, "GET", "/configmaps/settings") if at_s > first + 480)
    assert second == pytest.approx(due_s, abs=0.01)


def test_the_runtime_counts_as_down_thirty_seconds_after_its_last_answer() -> None:
    lab = KubeletLab()
    lab.run(1)
    lab.seen.clear()
    lab.run(5)
    (checked_s,) = sent(lab, "Status")
    lab.fault("crash-process", component="worker-1/containerd")
    errors = []
    for after_s in (29.99, 30.01):
        lab.run(checked_s + after_s - lab.kernel.now_ns / SECOND)
        errors.append(lab.kubelet.runtime.errors())
    assert errors == [[], ["container runtime is down"]]


def test_an_unchanged_status_is_reported_by_the_first_check_after_five_minutes(idle: KubeletLab) -> None:
    """After a change, the first report comes up to half of that sooner or later."""
    first, *later = [gap for gap in gaps(asked(idle, "PATCH", "/nodes/worker-1/status")) if gap > 30]
    assert 150 <= first <= 460.4 and not 300 <= first <= 310.4
    assert len(later) >= 2 and all(300 <= gap <= 310.4 for gap in later)


def test_a_new_annotation_updates_mounted_files_at_once() -> None:
    lab = KubeletLab()
    lab.do(lab.api.create(CONFIGMAPS, kube.thing("ConfigMap", "settings", data={"level": "old"})))
    waits = script("until grep new /etc/app/level; do sleep 1; done; sleep inf",
                   volumeMounts=[{"name": "settings", "mountPath": "/etc/app"}])
    lab.pod("reads", waits, volumes=[{"name": "settings", "configMap": {"name": "settings"}}])
    lab.until("reads", "Running")
    lab.do(lab.api.patch(CONFIGMAPS, "settings", {"data": {"level": "new"}}, "default", type="merge"))
    lab.run(20)
    assert lab.lines("reads") == []
    lab.do(lab.api.patch(PODS, "reads", {"metadata": {"annotations": {"a": "b"}}}, "default", type="merge"))
    lab.run(2)
    assert lab.lines("reads") == ["new"]


def test_a_deadline_also_ends_a_pod_that_waits_for_a_restart() -> None:
    lab = KubeletLab()
    lab.pod("crashes", script("exit 1"), activeDeadlineSeconds=100)
    lab.run(110)
    (ended_s,) = [each.time_ns / SECOND for each in lab.traced("PodWorkerChanged") if each.state == TERMINATING]
    assert [ended_s] == exactly([20 + 100]), "the Pod's startTime is in whole seconds"


def test_a_restarted_kubelet_keeps_pods_ready_and_spreads_their_probes() -> None:
    lab, names = KubeletLab(), [f"web-{number}" for number in range(6)]
    probes = {"readinessProbe": {"httpGet": {"port": 80}}, "startupProbe": {"tcpSocket": {"port": 80}}}
    for name in names:
        lab.pod(name, kube.container(**probes))
    lab.run(30)
    before = [lab.see(name) for name in names]
    assert all((find_condition(pod, "Ready") or {})["status"] == "True" for pod in before)
    lab.fault("crash-process", component="worker-1/kubelet")
    lab.seen.clear()
    lab.fault("restart-process", component="worker-1/kubelet")
    lab.run(21)
    assert [lab.see(name) for name in names] == before
    times = sent(lab, "GET :80/")
    assert times[5] - times[0] > 3 and [times[6] - times[0]] == exactly([10])


def test_the_remains_of_evicted_pods_are_collected_every_minute() -> None:
    lab = KubeletLab()
    for name in ("first", "second"):
        lab.pod(name, script(f"fallocate -l 9M /x; {DEAF}", resources={"limits": {"ephemeral-storage": "1Mi"}}))
        lab.run(60)
    assert sent(lab, "RemoveContainer") == pytest.approx([60, 120], abs=0.01)
    assert not lab.kubelet.runtime.pods
    assert lab.container("first")["state"]["terminated"]["exitCode"] == 137


def test_restarts_wait_twice_as_long_each_time_up_to_five_minutes() -> None:
    lab = KubeletLab()
    lab.pod("crashes", script("sleep 2; exit 1"))
    lab.run(950)
    assert waits(became(lab, "exited"), sent(lab, "ImageStatus")) == exactly([0, 10, 20, 40, 80, 160, 300, 300])


def test_ten_minutes_without_a_crash_reset_the_back_off() -> None:
    lab = KubeletLab()
    lab.pod("rarely", script("sleep 601; exit 1"))
    lab.run(1220)
    assert waits(became(lab, "exited"), sent(lab, "ImageStatus")) == exactly([0, 0])


def test_pulls_wait_twice_as_long_each_time_up_to_five_minutes() -> None:
    lab = KubeletLab()
    lab.pod("missing", kube.container(image="nosuch"))
    lab.run(920)
    failures = [each.time_ns / SECOND for each in lab.traced("MessageSent")
                if each.part == "error" and each.target == "worker-1/kubelet"]
    looks = sent(lab, "ImageStatus")
    tries = [max(look for look in looks if look < pull) for pull in sent(lab, "PullImage")]
    assert waits(failures, tries) == exactly([10, 20, 40, 80, 160, 300, 300])


def test_three_probes_ten_seconds_apart_and_the_grace_period_end_a_container() -> None:
    lab = KubeletLab()
    lab.pod("unhealthy", script(DEAF, livenessProbe={"httpGet": {"port": 81}, "initialDelaySeconds": 5}))
    lab.until("unhealthy", "Running")
    started_s = lab.machine.every()[-1].started_ns / SECOND
    lab.run(60)
    times = [started_s, *sent(lab, "GET :81/")[:3], *sent(lab, "StopContainer"), *became(lab, "exited")]
    assert gaps(times) == exactly([5, 10, 10, 0, 30])


def test_a_probe_times_out_after_a_second_and_keeps_its_period() -> None:
    lab = KubeletLab()
    lab.pod("slow", script(DEAF, livenessProbe={"exec": {"command": ["sleep", "5"]}}))
    lab.run(30)
    assert gaps([*sent(lab, "ExecSync"), *sent(lab, "StopContainer")]) == exactly([10, 10, 1])


@pytest.mark.parametrize(("hook", "times"), [
    ({"sleep": {"seconds": 12}}, [12, 18]), ({"exec": {"command": ["sleep", "99"]}}, [30, 2]),
])
def test_the_grace_period_includes_the_hook_and_is_extended_once(hook: dict[str, Any], times: list[float]) -> None:
    lab = KubeletLab()
    lab.pod("waits", script(DEAF, lifecycle={"preStop": hook}))
    lab.until("waits", "Running")
    lab.delete("waits")
    lab.run(40)
    begun = [each.time_ns / SECOND for each in lab.traced("LogLine") if "with a grace period" in each.text]
    assert gaps([*begun, *sent(lab, "StopContainer"), *became(lab, "exited")]) == exactly(times)


def test_a_soft_threshold_its_grace_periods_and_the_transition_period() -> None:
    lab = KubeletLab(
        eviction_soft={"pid.available": "32640"}, eviction_soft_ns={"pid.available": 60 * SECOND}, eviction_grace_s=5
    )
    lab.pod("forks", script(f"for i in $(seq 25); do sleep 999 & done; {DEAF}"))
    lab.run(400)
    reports = [(each.time_ns / SECOND, str(each.body)) for each in lab.traced("MessageSent")
               if each.source == "worker-1/kubelet" and "PIDPressure" in str(each.body)]
    begun_s = next(at_s for at_s, body in reports if "InsufficientPID" in body)
    ended_s = next(at_s for at_s, body in reports if at_s > begun_s and "HasSufficientPID" in body)
    (evicted_s,), (killed_s,) = sent(lab, "StopContainer"), became(lab, "exited")
    assert [evicted_s - begun_s, killed_s - evicted_s] == exactly([60, 5])
    # The next check is in the second after the Pod's end; from there on, every ten seconds.
    assert [ended_s - evicted_s] == exactly([300 + 6])


def test_a_shutdown_gives_usual_and_critical_pods_their_parts_of_its_grace_period() -> None:
    lab = KubeletLab(shutdown_ns=30 * SECOND, critical_ns=10 * SECOND)
    lab.pod("usual", script(DEAF))
    lab.pod("critical", script(DEAF), priorityClassName="system-node-critical")
    lab.run(10)
    begun_s = lab.kernel.now_ns / SECOND
    lab.machine.power_off(reboot=False)
    lab.run(40)
    (off,) = lab.traced("HostCrashed")
    assert gaps([begun_s, *sent(lab, "StopContainer"), off.time_ns / SECOND]) == exactly([0, 20, 10])


def test_unused_images_are_looked_for_every_five_minutes() -> None:
    lab = KubeletLab()
    lab.fault("fill-disk", host="worker-1")
    lab.run(900)
    looks = [each.time_ns / SECOND for each in lab.traced("LogLine") if "over the high threshold" in each.text]
    assert gaps(looks) == exactly([300, 300])
