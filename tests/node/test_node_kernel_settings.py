"""Huge pages, stop signals, the hosts file of a Pod, and kernel parameters that cannot be set."""

from typing import Any

import kube
import pytest
from kubelet_lab import KubeletLab, output
from terminal_client import TerminalClient

from orrery.cluster import parse
from orrery.run.simulation import Simulation

PAGES = {"hugepages-2Mi": "10Mi", "hugepages-1Gi": "1Gi", "memory": "100Mi"}
WITH_GATES = """
{apiVersion: orrery.dev/v1, kind: Cluster, controlPlanes: 1, workers: [{}, {kubelet: {featureGates: {AllAlpha: true}}}]}
---
{apiVersion: kubeadm.k8s.io/v1beta3, kind: ClusterConfiguration,
 apiServer: {extraArgs: {feature-gates: ContainerStopSignals=true}}}
"""


@pytest.fixture(scope="module")
def lab() -> KubeletLab:
    return KubeletLab(huge_pages=(("hugepages-2Mi", 512), ("hugepages-1Gi", 2)))


def with_pages(medium: str) -> tuple[dict[str, Any], list[dict[str, Any]]]:
    container = {"resources": {"limits": PAGES}, "volumeMounts": [{"name": "pages", "mountPath": "/pages"}]}
    return container, [{"name": "pages", "emptyDir": {"medium": medium}}]


def test_huge_pages_are_offered_in_place_of_memory(lab: KubeletLab) -> None:
    left = lab.node()["status"]["allocatable"]
    assert (left["hugepages-2Mi"], left["hugepages-1Gi"], left["memory"]) == ("1Gi", "2Gi", "5020Mi")
    lab.pod("greedy", kube.container(resources={"limits": {**PAGES, "hugepages-1Gi": "3Gi"}}))
    lab.until("greedy", "OutOfhugepages-1Gi")


def test_a_volume_of_huge_pages_holds_whole_pages_up_to_the_request(lab: KubeletLab) -> None:
    container, volumes = with_pages("HugePages-2Mi")
    script = (
        "mount | grep /pages; fallocate -l 3M /pages/a; grep HugePages_Free /proc/meminfo; cd /sys/fs/cgroup; "
        "cat hugetlb.2MB.current hugetlb.1GB.max; fallocate -l 7M /pages/b; cp /etc/hosts /pages; "
        "rm /pages/a; fallocate -l 7M /pages/b && echo fits"
    )
    mounted, free, used, most, full, written, fits = output(lab, script, container, volumes=volumes)
    assert mounted == "nodev on /pages type hugetlbfs (rw,relatime,pagesize=2M)"
    assert (free.split()[1], int(used), int(most), fits) == ("510", 4 << 20, 1 << 30, "fits")
    assert full.endswith("No space left on device")
    assert written.endswith("Invalid argument")


def test_a_medium_without_a_size_needs_requests_for_only_one(lab: KubeletLab) -> None:
    container, volumes = with_pages("HugePages")
    lab.pod("unclear", kube.container(**container), volumes=volumes)
    lab.run(2)
    assert lab.events("unclear")[0].endswith("can't be used if container requests multiple huge page sizes")


def test_the_containers_of_a_pod_share_one_hosts_file(lab: KubeletLab) -> None:
    writes = kube.container("side", image="busybox", restartPolicy="Always", command=[
        "sh", "-c", "echo '10.1.1.1 early' >> /etc/hosts; sleep 5; echo '10.2.2.2 late' >> /etc/hosts; sleep 5",
    ])
    assert output(lab, "sleep 7; grep -e early -e late /etc/hosts", initContainers=[writes]) == ["10.2.2.2 late"]
    assert output(lab, "rm /etc/hosts 2>/dev/null; grep -c -e late -e ip6-localnet /etc/hosts") == ["1"]


@pytest.mark.parametrize(("name", "value"), [
    ("net.ipv4.ip_local_port_range", "5000 4000"), ("kernel.shm_rmid_forced", "yes"),
    ("net.ipv4.ip_local_reserved_ports", "80,70000"),
])
def test_a_value_that_the_kernel_refuses_fails_the_sandbox(lab: KubeletLab, name: str, value: str) -> None:
    pod = name.replace("_", "-")
    lab.pod(pod, kube.container(), securityContext={"sysctls": [{"name": name, "value": value}]})
    lab.run(3)
    assert (lab.word(pod), lab.reasons(pod)) == ("ContainerCreating", ["FailedCreatePodSandBox"])
    assert f"write /proc/sys/{name.replace('.', '/')}: invalid argument" in lab.events(pod)[0]
    lab.delete(pod, 0)


@pytest.mark.integration
def test_a_kubelet_with_the_gate_stops_a_container_with_its_own_signal() -> None:
    terminal = TerminalClient(Simulation(7, parse(WITH_GATES)))
    script = "trap 'exit 15' TERM; trap 'exit 10' USR1; trap 'exit 3' QUIT; while true; do sleep 1; done"
    for node, signal in (("1", "SIGUSR1"), ("2", "SIGUSR1"), ("2", "SIGQUIT"), ("2", "SIGKILL")):
        main = kube.container(image="busybox", command=["sh", "-c", script], lifecycle={"stopSignal": signal})
        pod = kube.pod(f"{signal.lower()}-{node}", main, nodeName=f"worker-{node}", os={"name": "linux"},
                       activeDeadlineSeconds=15)
        terminal.run(f"kubectl create -f - <<'EOF'\n{pod}\nEOF")
    terminal.wait(30)
    status = ".status.containerStatuses[0]"
    columns = f"A:.metadata.name,B:{status}.stopSignal,C:{status}.state.terminated.exitCode"
    assert " ".join(terminal.run(f"kubectl get pods --no-headers -o custom-columns={columns}").split()) == (
        "sigkill-2 SIGKILL 137 sigquit-2 SIGQUIT 3 sigusr1-1 <none> 15 sigusr1-2 SIGUSR1 10"
    )
