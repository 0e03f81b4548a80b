"""kube-apiserver's flags ``feature-gates`` and ``runtime-config``."""

from pathlib import Path

import pytest
from terminal_client import TerminalClient
from test_cluster_access import cluster

from orrery.cluster.document import ConfigError
from orrery.cluster.load import parse
from orrery.run.simulation import Simulation


@pytest.mark.parametrize(("flag", "enabled"), [
    ("ContainerStopSignals=true,GenericWorkload=false,EventedPLEG=true", {"ContainerStopSignals"}),
    ("AllBeta=true", {"CoordinatedLeaderElection", "GenericWorkload"}),
    ("GenericWorkload=false, AllBeta=true", {"CoordinatedLeaderElection"}),
])
def test_the_flag_turns_gates_on(tmp_path: Path, flag: str, enabled: set[str]) -> None:
    assert cluster(tmp_path, feature_gates=flag).features == enabled


def test_a_gate_is_true_or_false(tmp_path: Path) -> None:
    with pytest.raises(ConfigError, match="'ContainerStopSignals' must be set to true or false; for example, write"):
        cluster(tmp_path, feature_gates="ContainerStopSignals")


@pytest.mark.parametrize(("flag", "versions"), [
    ("api/all=true", {"v1alpha2", "v1beta1"}),
    ("api/all=true,api/alpha=false", {"v1beta1"}),
    ("coordination.k8s.io/v1beta1", {"v1beta1"}),
    ("api/beta=true,coordination.k8s.io/v1beta1=false", set()),
    ("coordination.k8s.io/v1alpha2/leasecandidates=true", {"v1alpha2"}),
    ("batch/v2alpha1=true", set()),
])
def test_the_flag_turns_api_versions_on(tmp_path: Path, flag: str, versions: set[str]) -> None:
    assert cluster(tmp_path, runtime_config=flag).api_versions == {f"coordination.k8s.io/{one}" for one in versions}


CANDIDATE = """cat > candidate.yaml <<EOF
apiVersion: coordination.k8s.io/{version}
kind: LeaseCandidate
metadata: {{name: a, namespace: {namespace}}}
spec: {{leaseName: lease, binaryVersion: 1.37.0, emulationVersion: 1.36.0, strategy: OldestEmulationVersion}}
EOF
kubectl apply -f candidate.yaml"""


@pytest.mark.integration
def test_lease_candidates_exist_if_their_version_is_on(tmp_path: Path) -> None:
    terminal = TerminalClient(Simulation(7, cluster(tmp_path, runtime_config="api/all=true")))
    terminal.run("kubectl create namespace demo")
    made = terminal.run(CANDIDATE.format(version="v1beta1", namespace="demo"))
    assert made == "leasecandidate.coordination.k8s.io/a created\n"
    assert terminal.run("kubectl get leasecandidates -n demo").split()[:9] == [
        "NAME", "LEASENAME", "BINARYVERSION", "EMULATIONVERSION", "AGE", "a", "lease", "1.37.0", "1.36.0",
    ]
    old = terminal.run("kubectl get --raw /apis/coordination.k8s.io/v1alpha2/namespaces/demo/leasecandidates/a")
    assert '"apiVersion":"coordination.k8s.io/v1alpha2"' in old
    assert "v1beta1.coordination.k8s.io" in terminal.run("kubectl get apiservices")
    assert "FIELD: leaseName <string>\n" in terminal.run("kubectl explain leasecandidates.spec.leaseName")
    terminal.run("kubectl delete namespace demo")
    assert "NotFound" in terminal.run("kubectl get leasecandidates -n demo a")


@pytest.mark.integration
def test_lease_candidates_are_absent_by_default(tmp_path: Path) -> None:
    terminal = TerminalClient(Simulation(7, cluster(tmp_path, authorization_mode="Node,RBAC")))
    assert "no matches for kind" in terminal.run(CANDIDATE.format(version="v1beta1", namespace="default"))
    assert "doesn't have a resource type" in terminal.run("kubectl get leasecandidates")


COORDINATED = """apiVersion: kubeadm.k8s.io/v1beta3
kind: ClusterConfiguration
apiServer:
  extraArgs: {feature-gates: CoordinatedLeaderElection=true, runtime-config: coordination.k8s.io/v1beta1=true}
controllerManager:
  extraArgs: {feature-gates: CoordinatedLeaderElection=true}
scheduler:
  extraArgs: {feature-gates: CoordinatedLeaderElection=true}
"""


@pytest.mark.integration
def test_api_servers_choose_the_leaders() -> None:
    terminal = TerminalClient(Simulation(7, parse(COORDINATED)))
    candidates = terminal.run("kubectl get leasecandidates -n kube-system -o name").split()
    for component in ("kube-controller-manager", "kube-scheduler"):
        lease = terminal.run(f"kubectl get lease {component} -n kube-system -o jsonpath='{{.spec.holderIdentity}} "
                             "{.spec.strategy}'")
        holder, strategy = lease.split()
        assert f"leasecandidate.coordination.k8s.io/{holder}" in candidates and strategy == "OldestEmulationVersion"
    terminal.run("kubectl create deployment web --image=nginx")
    assert "condition met" in terminal.run("kubectl wait --for=condition=Available deployment/web")
