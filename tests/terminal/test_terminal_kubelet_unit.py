"""What the kubelet depends on: its unit, its files, the runtime, the CNI configuration and swap."""

import pytest
from terminal_client import Simulation, TerminalClient

from orrery.cluster import parse
from orrery.node.system.unit_file import environment_in, service_unit

CLUSTER = "{apiVersion: orrery.dev/v1, kind: Cluster, controlPlanes: 1, workers: 1}"
DROP_IN = "/usr/lib/systemd/system/kubelet.service.d/10-kubeadm.conf"
SETTINGS, KUBECONFIG, FLAGS = "/var/lib/kubelet/config.yaml", "/etc/kubernetes/kubelet.conf", "/etc/default/kubelet"
RESTART = "systemctl daemon-reload; systemctl restart kubelet; sleep 1"
READY = """kubectl get node worker-1 -o jsonpath='{.status.conditions[?(@.type=="Ready")].message}'"""


@pytest.fixture(scope="module")
def node() -> TerminalClient:
    """Each test leaves it healthy."""
    return TerminalClient(Simulation(7, parse(CLUSTER)), host="worker-1")


def journal(node: TerminalClient, lines: int = 6) -> str:
    return node.run(f"journalctl -u kubelet -o cat -n {lines}")


def test_a_drop_in_replaces_the_command_and_files_replace_variables() -> None:
    unit = service_unit((
        ("a", '[Service]\nExecStart=/old\nEnvironment="A=1 2" B=3\n'),
        ("b", "[Service]\nExecStart=\nExecStart=/new $A \\\n --b=${B} $C\nUser=x\n"),
    ))
    assert unit.command(environment_in('# B=5\nB="4 4"\n')) == ["/new", "1", "2", "--b=4 4"]
    assert unit.ignored == ["b:5: Unknown or not simulated, ignoring: User=x"]
    assert "more than one" in service_unit((("a", "[Service]\nExecStart=/a\nExecStart=/b"),)).problem


def test_a_clean_restart_logs_no_failure(node: TerminalClient) -> None:
    assert node.run("sleep 3; service kubelet restart; sleep 1") == ""
    said = node.run("journalctl -u kubelet --since -2s")
    assert "Deactivated successfully" in said and "FAILURE" not in said


def test_the_socket_of_the_runtime_can_be_a_link(node: TerminalClient) -> None:
    node.run("ln -s /run/containerd/containerd.sock /run/link.sock")
    node.run(f"echo KUBELET_EXTRA_ARGS=--container-runtime-endpoint=unix:///run/link.sock > {FLAGS}; {RESTART}")
    state = node.run("systemctl is-active kubelet")
    node.run(f"echo KUBELET_EXTRA_ARGS= > {FLAGS}; {RESTART}")
    assert state == "active\n"


@pytest.mark.parametrize(("path", "change", "said"), [
    (DROP_IN, "s,/usr/bin/,/usr/local/bin/,", "status=203/EXEC"),
    (FLAGS, "s/=/=--frob/", "unknown flag: --frob"),
    (FLAGS, "s,=,=--runonce,", "--runonce is not simulated"),
    (SETTINGS, "s/ca.crt/absent.crt/", "unable to load client CA file /etc/kubernetes/pki/absent.crt"),
    (SETTINGS, "s/containerd.sock/x.sock/", "x.sock: connect: no such file or directory"),
    (SETTINGS, "s/^kind:/kind/", "failed to load kubelet config file"),
    (SETTINGS, "s/manifests/absent/", 'path does not exist, ignoring" path="/etc/kubernetes/absent"'),
    (KUBECONFIG, "s/6443/6553/", ":6553: connect: connection refused"),
    (KUBECONFIG, "s/current.pem/old.pem/", "unable to read client-certificate"),
    (KUBECONFIG, "s/^users:/users: 1\\nothers:/", "was not found"),
])
def test_the_journal_names_a_mistake(node: TerminalClient, path: str, change: str, said: str) -> None:
    assert node.run(f"cp {path} /tmp/kept; sed -i '{change}' {path}; {RESTART}") == ""
    assert said in node.run("journalctl -u kubelet --since -2s")
    assert node.run(f"cp /tmp/kept {path}; {RESTART}; systemctl is-active kubelet") == "active\n"


def test_a_unit_changes_with_a_reload_and_an_environment_file_with_a_restart(node: TerminalClient) -> None:
    node.run(f"echo 'Environment=KUBELET_KUBEADM_ARGS=--frob' >> {DROP_IN}; rm /var/lib/kubelet/kubeadm-flags.env")
    node.run(f"echo KUBELET_EXTRA_ARGS=--max-pods=7 > {FLAGS}")
    assert "Run 'systemctl daemon-reload'" in node.run("systemctl restart kubelet; sleep 1")
    assert node.run("kubectl get node worker-1 -o jsonpath={.status.capacity.pods}") == "7"
    assert node.run(f"{RESTART}; sleep 20; systemctl show kubelet -p SubState,NRestarts --value") == "auto-restart\n2\n"
    assert node.run(f"sed -i /frob/d {DROP_IN}; {RESTART}; systemctl is-active kubelet") == "active\n"


def test_a_boot_starts_enabled_units_and_the_swap_in_fstab(node: TerminalClient) -> None:
    node.run("fallocate -l 1G /swap; mkswap /swap; echo '/swap none swap sw 0 0' >> /etc/fstab")
    node.run("systemctl disable kubelet; reboot")
    node.wait(16)
    assert node.run("systemctl is-active kubelet; free -m | awk '/Swap/ {print $2}'") == "inactive\n1023\n"
    node.run("systemctl enable --now kubelet; sleep 1")
    assert "running with swap on is not supported" in journal(node)
    node.run("sed -i /^.swap/d /etc/fstab; systemctl stop kubelet; reboot")
    node.wait(16)
    assert node.run("systemctl is-active kubelet; swapon --show") == "active\n"


def test_without_a_cni_file_the_node_is_not_ready_and_pods_wait(node: TerminalClient) -> None:
    node.run("mv /etc/cni/net.d/* /tmp; sleep 6")
    assert "cni plugin not initialized" in node.run(READY)
    node.run("""kubectl run a --image=busybox --overrides='{"spec": {"nodeName": "worker-1"}}' -- sleep 1h; sleep 2""")
    assert "NetworkNotReady" in node.run("kubectl describe pod a")
    assert node.run("scp -q cp-1:/etc/cni/net.d/10-kindnet.conflist /etc/cni/net.d; sleep 20") == ""
    assert "is not this node's Pod CIDR" in node.run("kubectl describe pod a")
    node.run("mv /tmp/*.conflist /etc/cni/net.d")
    assert "condition met" in node.run("kubectl wait --for=condition=Ready pod/a", limit_s=40)


def test_static_pods_come_from_the_folder_that_the_settings_name(node: TerminalClient) -> None:
    node.run("mkdir /opt/pods; kubectl run s --image=nginx --dry-run=client -o yaml > /opt/pods/s.yaml")
    node.run(f"sed -i s,/etc/kubernetes/manifests,/opt/pods, {SETTINGS}; {RESTART}; sleep 2")
    assert "s-worker-1" in node.run("kubectl get pods")
    assert "s-worker-1" not in node.run("rm /opt/pods/s.yaml; sleep 15; kubectl get pods")


def test_a_copy_of_admin_conf_is_the_kubeconfig_of_a_session(node: TerminalClient) -> None:
    terminal = TerminalClient(node.simulation)
    assert terminal.run("mkdir -p ~/.kube; cp -i /etc/kubernetes/admin.conf ~/.kube/config") == ""
    assert "6553 was refused" in terminal.run("sed -i s/6443/6553/ ~/.kube/config; kubectl get ns")
    assert "default" in terminal.run("KUBECONFIG=/etc/kubernetes/admin.conf kubectl get ns")


@pytest.mark.parametrize("line", [
    "ctr c ls", "ufw status", "modprobe zfs", "sysctl -w net.ipv4.ip_forward=0", "systemctl restart sshd", "kubelet",
    "echo x >> /etc/containerd/config.toml", "echo x > /etc/systemd/system/own.service", "swapon /dev/vdb",
])
def test_the_rest_of_a_node_says_that_it_is_not_simulated(node: TerminalClient, line: str) -> None:
    assert "not simulated" in node.run(line) and node.run("echo $?") != "0\n"
