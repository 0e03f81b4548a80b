"""kubeadm and apt on the nodes: versions, upgrades, reset and join."""

import pytest
from terminal_client import Simulation, TerminalClient

from orrery.cluster import parse
from orrery.cluster.packages import SOURCES, KubernetesVersion
from orrery.terminal.tools.kubeadm.versions import skew_problems

NEXT_MINOR = f"sed -i s/v1.36/v1.37/ {SOURCES} && apt-get update"
INSTALL = "apt-get install -y --allow-change-held-packages"
VERSIONS = "kubectl get nodes -o jsonpath={..kubeletVersion}"
IMAGES = "kubectl -n kube-system get pods -l tier=control-plane -o jsonpath={..spec.containers[0].image}"
PROXY = "kubectl -n kube-system get ds kube-proxy -o jsonpath={..image}"


def cluster(control_planes: int = 1) -> TerminalClient:
    keys = f"controlPlanes: {control_planes}, workers: 2, kubernetesVersion: '1.36'"
    return TerminalClient(Simulation(7, parse(f"{{apiVersion: orrery.dev/v1, kind: Cluster, {keys}}}")))


@pytest.fixture(scope="module")
def terminal() -> TerminalClient:
    return cluster()


def on(terminal: TerminalClient, host: str, line: str) -> str:
    """The output ends with FAILED if the line has failed."""
    return terminal.run(f'ssh -n {host} "{line}" || echo FAILED', limit_s=900)


@pytest.mark.parametrize(("line", "said"), [
    ("kubeadm init", "not simulated"),
    ("kubeadm upgrade diff", "not simulated"),
    ("kubeadm upgrade apply v1.36.1 --dry-run", "not simulated"),
    ("kubeadm join k8s-api:6443 --control-plane", "not simulated"),
    ("kubeadm upgrade apply v1.36.1 -y", "admin.conf"),
    ("kubeadm reset", "aborted reset operation"),
    ("kubeadm version -o wide", "invalid output format"),
    ("rm /run/containerd/containerd.sock", "not simulated"),
    ("ln -s /tmp/a.yaml /etc/kubernetes/manifests/a.yaml", "not simulated"),
    ("ln -s /tmp/a.conflist /etc/cni/net.d/", "not simulated"),
    ("mv /var/lib/kubelet/pki /tmp/pki || ls /tmp/pki", "No such file"),
    ("echo runtime-endpoint: unix:///a.sock > /etc/crictl.yaml; crictl ps || ! rm /etc/crictl.yaml", "nothing listens"),
    ("apt-get remove kubelet", "not simulated"),
    ("apt-get install -y emacs", "not simulated"),
    ("apt-get install -y kubeadm=1.36.1-1.1", "without --allow-change-held-packages"),
    ("apt-get install kubeadm=1.36.1-1.1", "Abort."),
    (f"{INSTALL} kubeadm='1.37.0-*'", "Version '1.37.0-*' for 'kubeadm' was not found"),
])
def test_what_cannot_be_done_fails_and_changes_nothing(terminal: TerminalClient, line: str, said: str) -> None:
    printed = on(terminal, "worker-2", line)
    assert said in printed and printed.endswith("FAILED\n")
    assert on(terminal, "worker-2", "kubeadm version -o short; apt-mark showhold").split() == [
        "v1.36.0", "kubeadm", "kubectl", "kubelet",
    ]


@pytest.mark.parametrize(("target", "kubeadm", "kubelet", "is_fatal", "said"), [
    ((37, 0), (37, 0), "v1.35.0", True, "only 1 minor version at a time"),
    ((36, 0), (35, 9), "v1.35.0", True, "higher than the kubeadm minor release"),
    ((33, 0), (33, 0), "v1.35.0", True, "too low"),
    ((36, 2), (36, 1), "v1.35.0", False, "Upgrade kubeadm first"),
    ((35, 2), (36, 1), "v1.35.0", False, "can only be used to upgrade to Kubernetes version 1.36"),
    ((36, 1), (36, 1), "v1.32.4", False, "too old that have these versions [v1.32.4]"),
])
def test_version_skew(
    target: tuple[int, int], kubeadm: tuple[int, int], kubelet: str, is_fatal: bool, said: str
) -> None:
    versions = KubernetesVersion(*target), KubernetesVersion(35, 0), KubernetesVersion(*kubeadm)
    fatal, forced = skew_problems(*versions, [kubelet, "v1.33.0"] if not is_fatal else [kubelet])
    assert len(fatal + forced) == 1 and said in (fatal if is_fatal else forced)[0]


def test_a_worker_leaves_and_joins_only_with_the_right_token_and_hash(terminal: TerminalClient) -> None:
    join = on(terminal, "cp-1", "kubeadm token create abcdef.0123456789abcdef --print-join-command").strip()
    assert join.startswith("kubeadm join k8s-api:6443 --token abcdef.0123456789abcdef ")
    assert "kubelet.conf already exists" in on(terminal, "worker-1", join)
    assert "FAILED" not in terminal.run("echo y | ssh worker-1 kubeadm reset || echo FAILED")
    assert on(terminal, "worker-1", "crictl pods -q; find /etc/kubernetes /var/lib/kubelet -type f") == ""
    assert 'status "Ready" already exists' in on(terminal, "worker-1", join)
    terminal.run("kubectl delete node worker-1")
    assert "failed to verify JWS signature" in on(terminal, "worker-1", join.replace(".0123", ".9999"))
    assert "none of the public keys" in on(terminal, "worker-1", f"{join[:-8]}00000000")
    assert "can be unsafe" in on(terminal, "worker-1", join.partition(" --discovery")[0])
    assert 'for token ID "zzzzzz"' in on(terminal, "worker-1", f"timeout 1 {join.replace('abcdef.', 'zzzzzz.')} --v=2")
    assert "This node has joined the cluster" in on(terminal, "worker-1", join)
    assert "system:bootstrap:abcdef" in terminal.run("kubectl get csr")
    terminal.run("""kubectl run web --image=nginx --overrides='{"spec": {"nodeName": "worker-1"}}'""")
    assert terminal.run("kubectl wait --for=condition=Ready node/worker-1 pod/web").count("condition met") == 2


@pytest.mark.integration
def test_a_node_does_not_join_without_its_runtime_or_with_swap() -> None:
    terminal = cluster()
    join = on(terminal, "cp-1", "kubeadm token create --print-join-command").strip()
    terminal.run("ssh worker-1 kubeadm reset -f; kubectl delete node worker-1")
    printed = on(terminal, "worker-1", f"systemctl stop containerd; crictl ps; {join}")
    assert printed.count("dial unix /run/containerd/containerd.sock") == 2
    on(terminal, "worker-1", "systemctl start containerd; fallocate -l 1G /swap; mkswap /swap; swapon /swap")
    assert "the kubelet is not healthy after 4m0s" in terminal.run(f"ssh worker-1 {join}", limit_s=300)


def test_the_upgrade_guide_from_beginning_to_end(terminal: TerminalClient) -> None:
    assert "kubeadm upgrade apply v1.36.6" in on(terminal, "cp-1", "kubeadm upgrade plan")
    assert "Such an upgrade is not supported" in on(terminal, "cp-1", "kubeadm upgrade apply -f v1.37.1")
    assert "kubeadm | 1.37.1-1.1" in on(terminal, "cp-1", f"{NEXT_MINOR} && apt-cache madison kubeadm")
    on(terminal, "cp-1", "apt-mark unhold kubeadm && apt-get install -y kubeadm='1.37.1-*' && apt-mark hold kubeadm")
    assert "hi  kubeadm        1.37.1-1.1" in on(terminal, "cp-1", "dpkg -l")
    assert "you have to update kubeadm to v1.37.2" in on(terminal, "cp-1", "kubeadm upgrade plan")
    assert "didn't answer" in on(terminal, "cp-1", "kubeadm upgrade apply v1.37.1")
    assert "SUCCESS!" in on(terminal, "cp-1", "kubeadm upgrade apply -y v1.37.1")
    assert terminal.run(IMAGES).count(":v1.37.1") == 3 and terminal.run(PROXY).endswith(":v1.37.1")
    assert "kubernetesVersion: v1.37.1" in terminal.run("kubectl -n kube-system get cm kubeadm-config -o yaml")
    assert "a downgrade is not simulated" in on(terminal, "cp-1", "kubeadm upgrade apply -y v1.37.0")

    terminal.run("kubectl -n kube-system get cm kubelet-config -o yaml | sed 's/healthzPort: 10248/maxPods: 77/' "
                 "| kubectl replace -f -")
    line = f"{NEXT_MINOR} && {INSTALL} kubeadm kubelet='1.37.1-*' kubectl=1.37.0-1.1 && kubeadm upgrade node"
    assert "FAILED" not in on(terminal, "worker-1", line)
    printed = on(terminal, "worker-1", "kubelet --version; kubectl version; sleep 11")
    assert all(each in printed for each in ("Kubernetes v1.37.1", "Client Version: v1.37.0", "Server Version: v1.37.1"))
    assert terminal.run(VERSIONS).split() == ["v1.36.0"] * 3
    on(terminal, "worker-1", "systemctl daemon-reload; systemctl restart kubelet; sleep 3")
    assert terminal.run(VERSIONS).split() == ["v1.36.0", "v1.37.1", "v1.36.0"]
    assert terminal.run("kubectl get node worker-1 -o jsonpath={.status.capacity.pods}") == "77"
    assert "--allow-downgrades" in on(terminal, "worker-1", "apt-get install -y kubelet=1.37.0-1.1")


@pytest.mark.integration
def test_addons_wait_for_the_last_control_plane_and_a_reset_one_leaves_etcd() -> None:
    terminal = cluster(3)
    for host in ("cp-1", "cp-2", "cp-3"):
        assert terminal.run(PROXY).endswith(":v1.36.0")
        verb = "apply -y v1.37.2" if host == "cp-1" else "node"
        printed = on(terminal, host, f"{NEXT_MINOR} && {INSTALL} kubeadm && kubeadm upgrade {verb}")
        assert "FAILED" not in printed
    assert terminal.run(IMAGES).count(":v1.37.2") == 9 and terminal.run(PROXY).endswith(":v1.37.2")
    assert "Failed" not in on(terminal, "cp-3", "kubeadm reset -f; sleep 30")
    assert on(terminal, "cp-3", "crictl ps -aq; find /etc/kubernetes/pki /var/lib/etcd -type f") == ""
    assert on(terminal, "cp-1", "etcdctl member list").count("started") == 2
    assert "cp-3" in terminal.run("kubectl get nodes")


@pytest.mark.integration
def test_an_upgrade_that_fails_puts_the_manifests_back() -> None:
    terminal = cluster()
    flag = "scheduler: {extraArgs: [{name: no-such-flag, value: x}]}"
    terminal.run(f"kubectl -n kube-system get cm kubeadm-config -o yaml | sed 's/scheduler: {{}}/{flag}/' "
                 "| kubectl replace -f -")
    printed = on(terminal, "cp-1", f"{INSTALL} kubeadm && kubeadm upgrade apply -y v1.36.6")
    assert "recover everything into the earlier state" in printed and printed.endswith("FAILED\n")
    terminal.wait(60)
    assert terminal.run(IMAGES).count(":v1.36.0") == 3
    assert "for token ID" in on(terminal, "worker-1", "kubeadm reset -f; kubeadm join k8s-api:6443 --token "
                                "abcdef.0123456789abcdef --discovery-token-unsafe-skip-ca-verification")
