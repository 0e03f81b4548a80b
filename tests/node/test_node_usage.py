"""What containers use, and what happens when it is too much."""

from typing import Any

import kube
import pytest
from kubelet_lab import KubeletLab

from orrery.kernel import SECOND, Address
from orrery.node.containerd.meter import Meter
from orrery.node.usage import ProgramLoad

pytestmark = pytest.mark.integration


@pytest.fixture(scope="module")
def lab() -> KubeletLab:
    return KubeletLab()


def stress(*arguments: str, **resources: dict[str, str]) -> dict[str, Any]:
    return kube.container("main", image="polinux/stress", command=["stress"], args=[*arguments], resources=resources)


def page(lab: KubeletLab, path: str) -> Any:
    channel = lab.client.dial(Address("worker-1", 10250), protocol="api")
    return lab.do(channel.call(f"GET {path}", {"path": path})).body


def cpu_s(lab: KubeletLab, pod: str) -> float:
    wanted = f'container_cpu_usage_seconds_total{{container="main",namespace="default",pod="{pod}"}} '
    line = next(line for line in page(lab, "/metrics/resource").splitlines() if line.startswith(wanted))
    return float(line.removeprefix(wanted).split()[0])


def test_requests_wait_for_each_other_when_the_cpu_limit_is_reached() -> None:
    meter = Meter(0, ProgramLoad(request_ns=60_000_000), 500)
    waits_ms = [meter.work(0, meter.load.request_ns) // 1_000_000 for _ in range(3)]
    assert waits_ms == [120, 240, 360]
    assert meter.cpu_ns(SECOND // 10) == 50_000_000
    assert meter.cpu_ns(SECOND) == 180_000_000


def test_a_container_uses_as_much_cpu_as_its_limit_allows(lab: KubeletLab) -> None:
    lab.pod("free", stress("--cpu", "2"))
    lab.pod("tight", stress("--cpu", "2", limits={"cpu": "250m"}))
    lab.run(20)
    begin = {name: cpu_s(lab, name) for name in ("free", "tight")}
    lab.run(10)
    used = {name: cpu_s(lab, name) - begin[name] for name in begin}
    assert used == {"free": pytest.approx(20, abs=0.5), "tight": pytest.approx(2.5, abs=0.1)}
    summary = {pod["podRef"]["name"]: pod for pod in page(lab, "/stats/summary")["pods"]}
    assert summary["free"]["memory"]["workingSetBytes"] < 1 << 20
    seen = page(lab, "/metrics/cadvisor").splitlines()
    for name in begin:
        mine = [line for line in seen if f'pod="{name}"' in line]
        image = 'image="docker.io/polinux/stress:latest"'
        assert any(line.startswith("container_memory_working_set_bytes{") and image in line for line in mine)
        lab.delete(name, 0)


def test_a_container_above_its_memory_limit_is_killed(lab: KubeletLab) -> None:
    limits = {"requests": {"memory": "50Mi"}, "limits": {"memory": "100Mi"}}
    lab.pod("greedy", stress("--vm", "1", "--vm-bytes", "250M", "--vm-hang", "1", **limits))
    lab.until("greedy", "OOMKilled")
    assert lab.container("greedy")["state"]["terminated"]["exitCode"] == 137
    lab.until("greedy", "CrashLoopBackOff")
    lab.delete("greedy")


def test_a_leak_grows_until_the_limit(lab: KubeletLab) -> None:
    leak = ("--bigheap", "1", "--bigheap-growth", "10M")
    lab.pod("leak", stress(*leak, limits={"memory": "200Mi"}), restartPolicy="Never")
    lab.until("leak", "Running")
    assert lab.until("leak", "OOMKilled") == pytest.approx(20, abs=1)


def test_a_database_needs_a_minimum_of_memory(lab: KubeletLab) -> None:
    env = [{"name": "MYSQL_ROOT_PASSWORD", "value": "secret"}]
    lab.pod("small", kube.container("main", image="mysql:8", env=env, resources={"limits": {"memory": "100Mi"}}))
    lab.until("small", "OOMKilled")
    lab.delete("small")


def test_a_busy_node_divides_its_cpu_by_requests() -> None:
    lab = KubeletLab()
    for name, request in (("small", "500m"), ("large", "1500m")):
        resources = {"requests": {"cpu": request}}
        lab.pod(name, kube.container(image="polinux/stress", command=["stress", "--cpu", "4"], resources=resources))
        lab.until(name, "Running")

    def cores() -> dict[str, float]:
        meters = {each.launch.pod: each.meter for each in lab.machine.every() if each.launch.container}
        lab.run(1)
        before = {name: meter.cpu_ns(lab.kernel.now_ns) for name, meter in meters.items()}
        lab.run(1)
        return {name: (meter.cpu_ns(lab.kernel.now_ns) - before[name]) / SECOND for name, meter in meters.items()}

    assert cores() == pytest.approx({"small": 1, "large": 3}, rel=0.05)
    lab.delete("large", 1)
    lab.until("large", "gone")
    assert cores() == pytest.approx({"small": 4}, rel=0.05)
