"""What administrators do to a running node: they change its kubelet's file and its resources, and call it from
outside."""

import pytest
from apart import booted
from terminal_client import Simulation, TerminalClient

from orrery.cluster import parse
from orrery.cluster.document import ConfigError
from orrery.cluster.kubelet_file import KubeletFile
from orrery.cluster.kubelets import configured
from orrery.node.kubelet.config import KubeletConfig
from orrery.node.system.kubelet_package import SETTINGS as FILE

pytestmark = pytest.mark.integration

CLUSTER = "{apiVersion: orrery.dev/v1, kind: Cluster, controlPlanes: 1, workers: 2, cloud: {}}"
SETTINGS = """{apiVersion: kubelet.config.k8s.io/v1beta1, kind: KubeletConfiguration, maxPods: 50, podPidsLimit: 9,
  nodeStatusUpdateFrequency: 4s, nodeStatusReportFrequency: 5m, evictionHard: {memory.available: 100Mi},
  cpuManagerPolicy: static, cpuManagerPolicyOptions: {full-pcpus-only: "true"}, reservedSystemCPUs: "0",
  memoryManagerPolicy: Static, reservedMemory: [{numaNode: 0, limits: {memory: 100Mi}}], maxParallelImagePulls: 3,
  registerWithTaints: [{key: a, effect: NoSchedule}], featureGates: {PodLevelResourceManagers: true},
  shutdownGracePeriod: 30s, containerLogMaxSize: 1Mi, authorization: {mode: AlwaysAllow}}"""


def _terminal() -> TerminalClient:
    found = TerminalClient(Simulation(7, parse(CLUSTER)))
    found.wait(10)
    return found


def create(terminal: TerminalClient, name: str, container: str) -> None:
    spec = f"{{nodeName: worker-1, containers: [{{name: c, {container}}}]}}"
    pod = f"{{apiVersion: v1, kind: Pod, metadata: {{name: {name}, labels: {{app: {name}}}}}, spec: {spec}}}"
    assert "created" in terminal.run(f"kubectl create -f - <<'END'\n{pod}\nEND")
    terminal.wait(10)


def test_a_new_cpu_policy_needs_a_restart_and_a_new_state_file() -> None:
    terminal = booted(_terminal)
    terminal.run("ssh worker-1")
    assert not terminal.run(f"printf 'cpuManagerPolicy: static\\nkubeReserved: {{cpu: 500m}}\\n' >> {FILE}")
    terminal.run("systemctl restart kubelet; sleep 1")
    assert 'policy "static" differs from state checkpoint policy "none"' in terminal.run("journalctl -u kubelet")
    terminal.run("rm /var/lib/kubelet/cpu_manager_state; systemctl restart kubelet; exit")
    create(terminal, "whole", "image: nginx, resources: {limits: {cpu: 2, memory: 200Mi}}")
    assert terminal.run("kubectl exec whole -- nproc").strip() == "2"
    assert terminal.run("kubectl get nodes -o jsonpath={..allocatable.cpu}").split() == ["4", "3500m", "4"]


def test_the_file_holds_all_settings_and_a_wrong_one_stops_the_kubelet() -> None:
    terminal = booted(_terminal)
    ignored, bare = list[str](), KubeletConfig(node_name="worker-1", pod_cidr="")
    config = configured(bare, parse(f"{CLUSTER}\n---\n{SETTINGS}").kubelet)
    file = KubeletFile(bare, config)
    written = file.written
    assert file.read(FILE, written + "readOnlyPort: 1\n", {}, ignored.append) == config
    assert ignored == ["readOnlyPort"]
    for content, problem in (
        ("", "was empty"), ("\udcff: [", "line 1"), ("- 1", "line 1"), ("maxPods: 5", "apiVersion"),
        (written + "syncFrequency: soon\n", "syncFrequency"), (written.replace("'0'", "'9'"), "CPUs 0 to 3"),
    ):
        with pytest.raises(ConfigError, match=problem):
            file.read(FILE, content, {}, ignored.append)
    terminal.run(f"ssh worker-2 'rm {FILE}; systemctl restart kubelet; sleep 1'")
    assert "failed to load kubelet config file" in terminal.run("ssh worker-2 journalctl -u kubelet")


def test_an_extended_resource_that_is_removed_from_the_capacity_is_no_longer_allocatable() -> None:
    terminal = booted(_terminal)
    for amount, shown in (('"4"', 2), ("null", 0)):
        patch = f'{{"status": {{"capacity": {{"example.com/dongle": {amount}}}}}}}'
        terminal.run(f"kubectl patch node worker-1 --subresource=status -p '{patch}'")
        terminal.wait(11)
        assert terminal.run("kubectl get node worker-1 -o jsonpath={.status}").count("dongle") == shown


def test_node_ports_answer_at_the_external_addresses_of_nodes() -> None:
    terminal = booted(_terminal)
    create(terminal, "echo", "image: registry.k8s.io/echoserver:1.10")
    terminal.run("kubectl create service nodeport echo --tcp=8080 --node-port=30001; sleep 2")
    addresses = terminal.run("""kubectl get nodes -o jsonpath='{..addresses[?(@.type=="ExternalIP")].address}'""")

    def seen(host: str) -> list[str]:
        pages = [terminal.run(f"ssh {host} curl -s -m 1 {address}:30001") for address in addresses.split()[1:]]
        return [page.partition("client_address=")[2].partition("\n")[0].strip() for page in pages]

    assert seen("client") == seen("worker-2") == ["10.0.0.21", "10.0.0.22"]
    terminal.run("""kubectl patch service echo -p '{"spec": {"externalTrafficPolicy": "Local"}}'; sleep 2""")
    assert seen("client") == [terminal.simulation.kernel.hosts["client"].ip, ""]
    assert "1 received" in terminal.run(f"ping -c 1 {addresses.split()[1]}")


def test_the_pause_image_has_no_other_program() -> None:
    terminal = booted(_terminal)
    create(terminal, "idle", "image: registry.k8s.io/pause:3.9")
    create(terminal, "wrong", "image: registry.k8s.io/pause:3.9, command: [sleep, '99']")
    assert '"sh": executable file not found' in terminal.run("kubectl exec idle -- sh")
    assert '"sleep": executable file not found' in terminal.run("kubectl describe pod wrong")
    terminal.run("kubectl debug idle --image=busybox:1.28 --target=c -c look -- ps; sleep 5")
    assert "/pause" in terminal.run("kubectl logs idle -c look")


def test_components_speak_http_2_only_with_tls() -> None:
    terminal = booted(_terminal)
    assert terminal.run("curl -si localhost:10249/proxyMode").startswith("HTTP/1.1 200 OK")
    assert terminal.run("curl -ski https://localhost:6443/livez").startswith("HTTP/2 200")
