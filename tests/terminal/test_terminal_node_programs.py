"""Programs that administrators install: a DRA driver of their own, node-problem-detector, cloud-controller-manager."""

import re
from pathlib import Path

import pytest
from terminal_client import TerminalClient

from orrery.cluster import default_config
from orrery.cluster.config import CloudConfig
from orrery.images.addons.problem_detector import monitor_config
from orrery.images.drivers.devices.dra_offer import EXAMPLE, DeviceOffer, with_arguments
from orrery.kernel import Fatal
from orrery.run.simulation import Simulation
from orrery.userland.program import Launch

MANAGER = "--image=acme/cloud-controller-manager:v1 --restart=Never --command -- /bin/cloud-controller-manager"


def boot(cloud: CloudConfig | None = None) -> TerminalClient:
    config = default_config()
    one_node = config.replace(control_planes=config.control_planes[:1], workers=config.workers[:1], cloud=cloud)
    client = TerminalClient(Simulation(7, one_node))
    client.run("kubectl rollout status -n kube-system deployment/coredns", limit_s=90)
    client.run("kubectl create clusterrolebinding all --clusterrole=cluster-admin --serviceaccount=default:default")
    return client


@pytest.fixture(scope="module")
def terminal() -> TerminalClient:
    return boot()


def apply(terminal: TerminalClient, text: str) -> None:
    assert "created" in terminal.run(f"kubectl apply -f - <<'END'\n{text}\nEND")
    terminal.wait(10)


def test_a_claim_selects_by_the_name_attributes_and_capacity_of_a_drivers_arguments(terminal: TerminalClient) -> None:
    arguments = "--driver=fpga.acme.test --attributes=kind=fpga,cores=8,fast=true --capacity=gates=2048Mi"
    terminal.run(f"kubectl run driver --image=orrery.dev/dra-driver:v1.0.0 -- {arguments}")
    apply(terminal, """
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata: {name: fpga}
spec:
  selectors:
  - cel:
      expression: >-
        cel.bind(a, device.attributes["fpga.acme.test"], a.kind == "fpga" && a.cores > 4 && a.fast)
        && device.capacity["fpga.acme.test"].gates == quantity("2Gi")
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata: {name: both}
spec: {devices: {requests: [{name: all, exactly: {deviceClassName: fpga, allocationMode: All}}]}}
---
apiVersion: v1
kind: Pod
metadata: {name: user}
spec:
  containers: [{name: a, image: busybox, command: [sh, -c, "ls /dev/gpu*; sleep inf"], resources: {claims: [name: c]}}]
  resourceClaims: [{name: c, resourceClaimName: both}]""")
    terminal.wait(10)
    assert terminal.run("kubectl logs user").split() == ["/dev/gpu0", "/dev/gpu1"]
    assert "PrepareResourceClaims is called: number of claims: 1" in terminal.run("kubectl logs driver")
    assert terminal.run("kubectl get resourceslices -o jsonpath='{..generation}'").split() == ["1", "1"]


def test_the_tutorials_driver_reads_the_number_of_devices_from_its_environment() -> None:
    assert with_arguments(EXAMPLE, Launch((), "default", "p", "c", environment={"NUM_DEVICES": "3"})).amount == 3


@pytest.mark.parametrize("argument", ["--count=two", "--count=129", "--memory=much", "--attributes=a", "--capacity==1"])
def test_a_driver_refuses_an_invalid_argument(argument: str) -> None:
    with pytest.raises(Fatal, match="invalid"):
        with_arguments(DeviceOffer(), Launch((argument,), "default", "p", "c"))


@pytest.fixture(scope="module")
def detector(terminal: TerminalClient) -> None:
    apply(terminal, (Path(__file__).parents[2] / "examples/node-problem-detector.yaml").read_text())


@pytest.mark.usefixtures("detector")
def test_the_problem_detector_reports_a_kill_on_the_node(terminal: TerminalClient) -> None:
    assert "OOMKilling" not in terminal.run("kubectl describe node worker-1")
    apply(terminal, """
apiVersion: v1
kind: Pod
metadata: {name: greedy}
spec:
  restartPolicy: Never
  containers:
  - {name: a, image: polinux/stress, command: [stress, --vm, "1", --vm-bytes, 90M], resources: {limits: {memory: 30Mi}}}
""")
    event = r"Warning +OOMKilling .* kernel-monitor.* Memory cgroup out of memory: Killed process \d+ \(stress\)"
    assert re.search(event + ".* anon-rss:30720kB", terminal.run("kubectl describe node worker-1", columns=300))


@pytest.mark.usefixtures("detector")
def test_the_problem_detector_follows_its_configuration_and_the_kernels_log(terminal: TerminalClient) -> None:
    apply(terminal, """
apiVersion: v1
kind: ConfigMap
metadata: {name: fans}
data:
  kernel-monitor.json: |
    {"source": "fans", "logPath": "/log/kern.log", "conditions": [{"type": "FanBroken", "reason": "Turns"}],
     "rules": [{"type": "permanent", "condition": "FanBroken", "reason": "Stopped", "pattern": "fan [0-9] stands"}]}
---
apiVersion: v1
kind: Pod
metadata: {name: fans}
spec:
  containers:
  - name: a
    image: registry.k8s.io/node-problem-detector:v0.1
    securityContext: {runAsUser: 0}
    volumeMounts: [{name: config, mountPath: /config}, {name: log, mountPath: /log}]
  volumes: [{name: config, configMap: {name: fans}}, {name: log, hostPath: {path: /var/log}}]
""")

    def after(line: str) -> list[str]:
        terminal.run(f"kubectl exec fans -- sh -c 'echo {line} >> /log/kern.log'")
        terminal.wait(3)
        columns = "{range .status.conditions[*]}{.type}={.status},{.reason} {end}"
        return terminal.run(f"kubectl get node worker-1 -o jsonpath='{columns}'").split()

    healthy = {"FanBroken=False,Turns", "KernelDeadlock=False,KernelHasNoDeadlock", "Ready=True,KubeletReady"}
    assert healthy <= {*after("fan 1 stands no more")}
    assert "FanBroken=True,Stopped" in after("fan 1 stands")
    assert "ReadonlyFilesystem=True,FilesystemIsReadOnly" in after("sda1: Remounting filesystem read-only")
    assert "Node condition FanBroken is now: True" in terminal.run("kubectl describe node worker-1", columns=300)


@pytest.mark.parametrize("text", [None, "{", "[]", '{"rules": [1]}', '{"rules": [{"reason": "a", "pattern": "("}]}'])
def test_the_problem_detector_refuses_an_invalid_configuration(text: str | None) -> None:
    with pytest.raises(Fatal, match=r"Failed to .*/config/kernel-monitor\.json"):
        monitor_config(Launch((), "default", "p", "c", read=lambda path: text))


def test_a_cloud_controller_manager_needs_a_known_provider_and_a_cloud(terminal: TerminalClient) -> None:
    terminal.run(f"kubectl run other {MANAGER} --cloud-provider=other")
    terminal.run(f"kubectl run bare {MANAGER} --cloud-provider=orrery")
    terminal.wait(15)
    assert 'unknown cloud provider "other"' in terminal.run("kubectl logs other")
    assert "not in a cloud" in terminal.run("kubectl logs bare")
    assert terminal.run("kubectl get pods other bare").count("Error") == 2


def test_a_cloud_controller_manager_in_a_pod_takes_over() -> None:
    terminal = boot(CloudConfig())
    binding = "system:cloud-controller-manager --clusterrole=cluster-admin --serviceaccount=default:default"
    assert "created" in terminal.run(f"kubectl create clusterrolebinding {binding}")
    terminal.run(f"kubectl run manager {MANAGER} --cloud-provider=orrery")
    terminal.wait(10)
    assert "Started controller" not in terminal.run("kubectl logs manager")
    terminal.run("ssh cp-1 systemctl stop cloud-controller-manager")
    terminal.run("kubectl create service loadbalancer web --tcp=80")
    terminal.wait(30)
    assert "Started controller" in terminal.run("kubectl logs manager")
    assert terminal.run("kubectl get service web -o jsonpath='{.status.loadBalancer.ingress[0].ip}'").count(".") == 3
