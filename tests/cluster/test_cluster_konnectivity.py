"""The egress selector, with the Konnectivity server and its agents."""

from pathlib import Path

import pytest
from terminal_client import TerminalClient
from test_cluster_access import SERVICE, cluster
from test_cluster_admission_manifests import WEBHOOK

from orrery.cluster import default_config
from orrery.cluster.config import ClusterConfig
from orrery.cluster.document import ConfigError
from orrery.run.simulation import Simulation

EXAMPLES = Path(__file__).parents[2] / "examples"
EXAMPLE = (EXAMPLES / "konnectivity.yaml").read_text()
SOCKET = "/etc/kubernetes/konnectivity-server/konnectivity-server.socket"
UDS = f"{{name: cluster, connection: {{proxyProtocol: GRPC, transport: {{uds: {{udsName: {SOCKET}}}}}}}}}"
AGENTS = "kubectl scale -n kube-system deployment/konnectivity-agent --replicas={}; sleep 10"
LOGS = "kubectl logs talker"


def configured(folder: Path, selections: str = UDS) -> ClusterConfig:
    head = "apiVersion: apiserver.k8s.io/v1beta1\nkind: EgressSelectorConfiguration"
    (folder / "egress.yaml").write_text(f"{head}\negressSelections: [{selections}]\n")
    config = cluster(folder, egress_selector_config_file="/etc/kubernetes/egress.yaml")
    return config.replace(workers=config.workers[:2])


def started(config: ClusterConfig, manifest: str = EXAMPLE) -> TerminalClient:
    terminal = TerminalClient(Simulation(7, config))
    terminal.run("kubectl run talker --image=busybox -- sh -c 'echo hello; sleep 9999'")
    if manifest:
        apply(terminal, manifest.replace("--server-count=3", f"--server-count={len(config.control_planes)}"))
    terminal.wait(40)
    return terminal


def apply(terminal: TerminalClient, manifest: str) -> None:
    assert "rror" not in terminal.run(f"kubectl apply -f - <<'END'\n{manifest}END")


@pytest.mark.parametrize(("selections", "message"), [
    (f"{UDS}, {UDS}", "cluster appears twice"), (UDS.replace("cluster", "etcd"), "only the traffic to the cluster"),
    (UDS.replace("GRPC", "SOCKS"), "must be one of GRPC"), (UDS.replace("uds:", "tcp:"), "needs either uds"),
], ids=range(4))
def test_a_wrong_egress_selection_is_refused(tmp_path: Path, selections: str, message: str) -> None:
    with pytest.raises(ConfigError, match=message):
        configured(tmp_path, selections)


@pytest.mark.integration
def test_without_a_server_the_api_server_waits_for_its_socket(tmp_path: Path) -> None:
    shown = started(configured(tmp_path), "").run(LOGS, limit_s=40)
    assert shown.endswith(f'dial unix {SOCKET}: connect: no such file or directory"\n')


@pytest.mark.integration
def test_all_traffic_to_the_cluster_needs_an_agent(tmp_path: Path) -> None:
    terminal = started(configured(tmp_path))
    terminal.run(SERVICE.format(name="mark", image="admission-webhook", arguments='["--label=seen=yes"]'))
    terminal.run(SERVICE.format(name="more", image="extension-apiserver", arguments='["--group=a.test", "--kind=A"]'))
    service = "service: {name: mark, namespace: kube-system}"
    apply(terminal, WEBHOOK.replace(".static.k8s.io", "").replace('url: "https://mark.example.com/review"', service))
    apply(terminal, (
        "{apiVersion: apiregistration.k8s.io/v1, kind: APIService, metadata: {name: v1.a.test}, spec: {group: a.test, "
        f"version: v1, groupPriorityMinimum: 9, versionPriority: 9, insecureSkipTLSVerify: true, {service}}}}}\n"
    ).replace("mark", "more"))
    terminal.wait(5)
    expected = {
        LOGS: "hello\n", "echo typed | kubectl exec -i talker -- cat": "typed\n",
        "kubectl create secret generic a --dry-run=server -o jsonpath='{.metadata.labels.seen}'": "yes",
        "kubectl get --raw /api/v1/nodes/worker-1/proxy/healthz": "ok",
        "kubectl get apiservice v1.a.test -o jsonpath='{.status.conditions[0].message}'": "all checks passed",
    }
    assert {line: terminal.run(line).strip() for line in expected} == {k: v.strip() for k, v in expected.items()}
    assert "exit code 3" in terminal.run("kubectl exec talker -- sh -c 'exit 3'")
    assert "previous terminated container" in terminal.run(f"{LOGS} --previous")
    terminal.run(AGENTS.format(0))
    terminal.wait(60)
    assert [line for line in expected if "No agent available" not in terminal.run(line)] == []
    terminal.run(AGENTS.format(1))
    terminal.stream(f"{LOGS} -f", 2)
    assert terminal.interrupt().startswith("hello\n")
    assert not terminal.simulation.kernel.faults.bugs


@pytest.mark.integration
def test_agents_connect_to_the_server_of_each_control_plane() -> None:
    config = cluster(EXAMPLES, egress_selector_config_file="/etc/kubernetes/egress-selector.yaml")
    terminal = started(config.replace(control_planes=default_config().control_planes, workers=config.workers[:2]))
    assert terminal.run("kubectl logs -n kube-system deployment/konnectivity-agent").count("Start serving") == 3


@pytest.mark.integration
def test_an_agent_with_the_wrong_token_is_refused(tmp_path: Path) -> None:
    terminal = started(configured(tmp_path), EXAMPLE.replace('audience: "system:konnectivity-server"', "audience: b"))
    assert "No agent available" in terminal.run(LOGS)
    assert terminal.run("kubectl get -n kube-system deployment konnectivity-agent --no-headers").split()[1] == "0/2"


@pytest.mark.integration
def test_the_server_uses_a_kubeconfig_that_was_made_on_the_control_plane(tmp_path: Path) -> None:
    terminal, path = started(configured(tmp_path), ""), "/etc/kubernetes/own.conf"
    host, pki = TerminalClient(terminal.simulation, host="cp-1"), "/etc/kubernetes/pki"
    before = host.run("kubectl config view")
    shown = host.run(f"""openssl req -subj /CN=tunnel -new -newkey rsa:2048 -nodes -out a.csr -keyout a.key
openssl x509 -req -in a.csr -CA {pki}/ca.crt -CAkey {pki}/ca.key -CAcreateserial -out a.crt -days 1
kubectl --kubeconfig {path} config set-credentials tunnel --client-certificate a.crt --client-key a.key --embed-certs
kubectl --kubeconfig {path} config set-cluster a --server https://k8s-api:6443 --embed-certs \
  --certificate-authority {pki}/ca.crt
kubectl --kubeconfig {path} config set-context a --cluster a --user tunnel
kubectl --kubeconfig {path} config use-context a
kubectl --kubeconfig {path} auth whoami -o jsonpath={{..username}}""")
    assert shown.strip().endswith("tunnel") and host.run("kubectl config view") == before
    mount = "mountPath: /etc/kubernetes/konnectivity-server}"
    apply(terminal, EXAMPLE.replace("--server-count=3", f"--kubeconfig={path}")
          .replace(mount, f"{mount}, {{name: own, mountPath: {path}}}")
          .replace("      - name: socket", f"      - {{name: own, hostPath: {{path: {path}}}}}\n      - name: socket"))
    assert "No agent available" in terminal.run(f"sleep 25; {LOGS}")
    terminal.run("kubectl create clusterrolebinding tunnel --clusterrole=system:auth-delegator --user=tunnel")
    assert terminal.run(f"sleep 15; {LOGS}") == "hello\n"
