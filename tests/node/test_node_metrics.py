"""The metrics of a node that alerts of kubernetes-mixin use, with the values of what really happens."""

from typing import Any

import kube
import pytest
from kubelet_lab import KubeletLab

from orrery.images.addons.exposition import parse
from orrery.kernel import SECOND, Address
from orrery.node.containerd.meter import Meter
from orrery.node.usage import ProgramLoad

pytestmark = pytest.mark.integration


@pytest.fixture(scope="module")
def lab() -> KubeletLab:
    return KubeletLab()


def page(lab: KubeletLab, path: str) -> Any:
    channel = lab.client.dial(Address("worker-1", 10250), protocol="api")
    return lab.do(channel.call(f"GET {path}", {"path": path})).body


def value(lab: KubeletLab, name: str, path: str = "/metrics", **labels: str) -> float:
    """The sample of that name whose labels include these."""
    for sample in parse(page(lab, path)):
        if sample.name == name and labels.items() <= sample.labels.items():
            return sample.value
    raise AssertionError(f"no {name} {labels}")


def test_the_kubelet_measures_its_work(lab: KubeletLab) -> None:
    probe = {"exec": {"command": ["true"]}, "periodSeconds": 1}
    lab.pod("web", kube.container("main", image="nginx", livenessProbe=probe))
    lab.until("web", "Running")
    lab.run(130)
    assert value(lab, "kubelet_node_name", node="worker-1") == 1
    assert value(lab, "kubelet_running_pods") == 1
    assert value(lab, "kubelet_pleg_relist_duration_seconds_count") >= 3
    assert value(lab, "kubelet_pod_worker_duration_seconds_count", operation_type="create") == 1
    assert value(lab, "kubelet_pod_worker_duration_seconds_count", operation_type="sync") >= 2
    assert value(lab, "kubelet_pod_start_duration_seconds_count") == 1
    assert 1 < value(lab, "kubelet_pod_start_duration_seconds_sum") < 20
    assert value(lab, "kubelet_runtime_operations_duration_seconds_count", operation_type="run_podsandbox") == 1
    assert value(lab, "kubernetes_build_info", git_version="v1.37.0", minor="37") == 1
    probes = {"pod": "web", "probe_type": "Liveness", "result": "successful"}
    assert value(lab, "prober_probe_total", "/metrics/probes", **probes) >= 120
    lab.delete("web")
    lab.run(5)
    assert "prober_probe_total" not in page(lab, "/metrics/probes")
    assert value(lab, "kubelet_pod_worker_duration_seconds_count", operation_type="kill") >= 1


def test_a_container_above_its_cpu_limit_is_throttled(lab: KubeletLab) -> None:
    for name, limit in (("tight", "500m"), ("roomy", "3")):
        command, resources = ["stress", "--cpu", "1"], {"limits": {"cpu": limit}}
        lab.pod(name, kube.container("main", image="polinux/stress", command=command, resources=resources))
    lab.until("tight", "Running")
    lab.until("roomy", "Running")
    lab.run(60)
    for name, share in (("tight", 1), ("roomy", 0)):
        periods, throttled = (
            value(lab, f"container_cpu_cfs_{kind}periods_total", "/metrics/cadvisor", pod=name)
            for kind in ("", "throttled_")
        )
        assert periods == pytest.approx(600, abs=20) and throttled / periods == pytest.approx(share, abs=0.02)
        lab.delete(name, 0)


def test_a_short_burst_is_only_throttled_beyond_the_quota_of_a_period() -> None:
    meter = Meter(0, ProgramLoad(), 500)
    meter.work(0, 40_000_000)  # the quota is 50 ms in 100 ms
    meter.work(10 * SECOND, 120_000_000)
    assert meter.periods(20 * SECOND) == (160, 2)


def test_evictions_are_counted_by_signal() -> None:
    lab = KubeletLab(memory="2Gi")
    volume, mount = {"name": "cache", "emptyDir": {"sizeLimit": "10Mi"}}, [{"name": "cache", "mountPath": "/cache"}]
    command = ["sh", "-c", "fallocate -l 20M /cache/x; sleep 3600"]
    lab.pod("writer", kube.container("main", image="busybox", command=command, volumeMounts=mount), volumes=[volume])
    lab.pod("leak", kube.container("main", image="polinux/stress",
                                   command=["stress", "--bigheap", "1", "--bigheap-growth", "20M"]))
    lab.run(110)
    assert lab.see("leak")["status"]["reason"] == "Evicted"
    assert value(lab, "kubelet_evictions", eviction_signal="memory.available") == 1
    assert value(lab, "kubelet_evictions", eviction_signal="emptydirfs.limit") == 1


def test_the_kubelet_shows_its_settings() -> None:
    lab = KubeletLab(pods_most=50, image_high_percent=70)
    settings = page(lab, "/configz")["kubeletconfig"]
    assert (settings["maxPods"], settings["imageGCHighThresholdPercent"]) == (50, 70)
    assert settings["evictionHard"]["memory.available"] == "100Mi" and settings["syncFrequency"] == "1m0s"
