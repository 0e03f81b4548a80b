"""Feature gates that are off by default and change behaviour: numeric tolerations, and one stream of a log."""

from pathlib import Path

import pytest
from terminal_client import TerminalClient
from test_cluster_access import cluster

from orrery.machinery.workloads.tolerations import merged, tolerates
from orrery.run.simulation import Simulation

POD = """kubectl apply -f - <<'END'
apiVersion: v1
kind: Pod
metadata: {{name: {name}}}
spec:
  terminationGracePeriodSeconds: 0
  tolerations: [{{key: level, operator: {operator}, value: "{value}"}}]
  containers: [{{name: main, image: nginx}}]
END"""
DAEMONS = """kubectl apply -f - <<'END'
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: daemon}
spec:
  selector: {matchLabels: {app: daemon}}
  template:
    metadata: {labels: {app: daemon}}
    spec: {tolerations: [{key: level, operator: Lt, value: "900"}], containers: [{name: main, image: nginx}]}
END"""
TALKER = "kubectl run talker --image=busybox -- sh -c 'printf one; echo two >&2; echo three; sleep 99'"
LOG = "kubectl get --raw '/api/v1/namespaces/default/pods/talker/log?{}'"


def started(folder: Path, gates: str) -> TerminalClient:
    config = cluster(folder, feature_gates=gates)
    flags = {**config.extra_args, "kube-scheduler": {"feature-gates": gates}}
    return TerminalClient(Simulation(7, config.replace(workers=config.workers[:2], extra_args=flags)))


@pytest.mark.parametrize(("operator", "limit", "value", "expected"), [
    ("Gt", "900", "950", True), ("Gt", "900", "900", False), ("Gt", "900", "1000", True), ("Lt", "900", "950", False),
    ("Lt", "0", "-1", True), ("Gt", "900", "0950", False), ("Gt", "900", "high", False), ("Lt", "900", "", False),
    ("Gt", "1", str(1 << 63), False),
])
def test_a_toleration_compares_integers(operator: str, limit: str, value: str, expected: bool) -> None:
    assert tolerates({"key": "a", "operator": operator, "value": limit}, {"key": "a", "value": value}) is expected


def test_tolerations_with_the_same_value_and_other_operators_are_not_merged() -> None:
    three = [{"key": "a", "operator": operator, "value": "1"} for operator in ("Gt", "Lt", "Equal")]
    assert merged([*three, three[0]]) == three


@pytest.mark.integration
def test_numeric_tolerations_place_and_evict_pods(tmp_path: Path) -> None:
    terminal = started(tmp_path, "TaintTolerationComparisonOperators=true")
    terminal.run("kubectl taint node worker-1 level=950:NoExecute; kubectl taint node worker-2 level=800:NoSchedule")
    terminal.run(POD.format(name="good", operator="Gt", value="900"))
    terminal.run(POD.format(name="best", operator="Gt", value="990"))
    terminal.run(DAEMONS)
    terminal.wait(15)
    pods = "kubectl get pods --no-headers -o custom-columns=:.status.phase,:.spec.nodeName"
    assert terminal.run(pods).split() == ["Pending", "<none>", "Running", "worker-2", "Running", "worker-1"]
    terminal.run("kubectl taint node worker-1 level=850:NoExecute --overwrite; sleep 15")
    assert "NotFound" in terminal.run("kubectl get pod good")
    assert terminal.run(f"{pods} -l app=daemon").count("Running") == 2
    refusal = terminal.run(POD.format(name="bad", operator="Lt", value="090"))
    assert refusal.endswith('[0].value: Invalid value: "090": must be a valid decimal integer in canonical form\n')
    assert "value out of range" in terminal.run(POD.format(name="bad", operator="Lt", value="9" * 19))


@pytest.mark.integration
def test_a_client_reads_one_stream_of_a_log(tmp_path: Path) -> None:
    terminal = started(tmp_path, "PodLogsQuerySplitStreams=true")
    terminal.run(f"{TALKER}; sleep 10")
    shown = [terminal.run(LOG.format(f"stream={stream}")) for stream in ("Stderr", "Stdout", "All")]
    assert shown == ["two\n", "onethree\n", "two\nonethree\n"]
    assert "are mutually exclusive for now" in terminal.run(LOG.format("stream=Stderr&tailLines=1"))
    assert 'Unsupported value: "err"' in terminal.run(LOG.format("stream=err"))


def test_without_the_gates_comparisons_are_refused_and_a_log_has_both_streams(tmp_path: Path) -> None:
    terminal = started(tmp_path, "AllAlpha=false")
    refusal = terminal.run(POD.format(name="bad", operator="Gt", value="high"))
    assert 'operator: Unsupported value: "Gt"' in refusal and "high" not in refusal
    terminal.run(f"{TALKER}; sleep 10")
    assert terminal.run(LOG.format("stream=Stderr")) == "two\nonethree\n"
