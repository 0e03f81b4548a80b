"""The ConfigMaps that nodes and aggregated API servers read when they join."""

import pytest
import yaml
from terminal_client import TerminalClient

from orrery.cluster import parse
from orrery.run.simulation import Simulation

pytestmark = pytest.mark.integration

CLUSTER = """\
apiVersion: orrery.dev/v1
kind: Cluster
controlPlanes: 1
workers: 1
---
apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
maxPods: 50
"""


def test_configuration_for_joining_is_in_the_cluster() -> None:
    terminal = TerminalClient(Simulation(7, parse(CLUSTER)))

    def data(namespace: str, name: str, key: str, more: str = "") -> str:
        return terminal.run(f"kubectl get configmap -n {namespace} {name} -o jsonpath='{{.data.{key}}}' {more}")

    kubelet = yaml.safe_load(data("kube-system", "kubelet-config", "kubelet", "--as=x --as-group=system:nodes"))
    assert kubelet["maxPods"] == 50 and kubelet["clusterDNS"] == ["10.96.0.10"]
    info = yaml.safe_load(data("kube-public", "cluster-info", "kubeconfig", "--as=system:anonymous"))
    assert info["clusters"][0]["cluster"]["server"].endswith(":6443")
    assert data("kube-system", "extension-apiserver-authentication", r"client-ca-file").startswith("-----BEGIN")
    assert "forbidden" in data("kube-system", "kubeadm-config", "ClusterConfiguration", "--as=system:anonymous")
