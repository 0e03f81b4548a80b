"""kube-proxy is a DaemonSet: what happens to its Pods decides whether the process of a node runs."""

import pytest
from terminal_client import TerminalClient, fresh

pytestmark = pytest.mark.integration

KUBECTL = "kubectl -n kube-system"
POD = "-l k8s-app=kube-proxy --field-selector spec.nodeName=worker-1"


def _replace_pod(terminal: TerminalClient, kind: str, old: str, new: str) -> str:
    """Edits the DaemonSet or the ConfigMap, and returns the row and the log of the node's next Pod."""
    terminal.run(f"{KUBECTL} get {kind} kube-proxy -o yaml | sed 's#{old}#{new}#' | kubectl replace -f -")
    terminal.run(f"{KUBECTL} delete pod {POD}")
    terminal.wait(6)
    return terminal.run(f"{KUBECTL} get pod {POD}; {KUBECTL} logs $({KUBECTL} get pod {POD} -o name)")


def test_the_pod_starts_and_ends_the_process() -> None:
    terminal = fresh(host="worker-1")
    terminal.wait(5)
    process = terminal.simulation.kernel.process("worker-1/kube-proxy")
    assert '"Using iptables Proxier"' in terminal.run(f"{KUBECTL} logs daemonset/kube-proxy")
    assert "kube-proxy" in terminal.run("crictl ps") and process.incarnation == 1
    assert '"Using ipvs Proxier"' in _replace_pod(terminal, "configmap", "mode: iptables", "mode: ipvs")
    assert "TCP  10.96.0.1:443 rr" in terminal.run("ipvsadm -Ln")
    seen = _replace_pod(terminal, "daemonset", "config.conf", "proxy.conf")
    assert "open /var/lib/kube-proxy/proxy.conf: no such file" in seen and not process.alive
    assert "1/1" in _replace_pod(terminal, "daemonset", "proxy.conf", "config.conf") and process.alive
    terminal.run(f"{KUBECTL} delete daemonset kube-proxy")
    terminal.wait(5)
    assert "A real node has no systemd unit" in terminal.run("systemctl start kube-proxy")
    terminal.wait(1)
    assert not process.alive


def test_faults_and_wrong_settings_show_in_the_pod() -> None:
    terminal = fresh(host="worker-1")
    terminal.wait(5)
    faults, process = terminal.simulation.kernel.faults, terminal.simulation.kernel.process("worker-1/kube-proxy")
    faults.apply("crash-process", component=process.id)
    terminal.wait(8)
    assert "0/1" in terminal.run(f"{KUBECTL} get pod {POD}") and not process.alive
    faults.apply("restart-process", component=process.id)
    terminal.wait(40)
    assert "1/1" in terminal.run(f"{KUBECTL} get pod {POD}") and process.alive
    process.host.crash()
    process.host.start()
    terminal.wait(45)
    assert "10.96.0.1/32" in terminal.run("iptables-save -t nat")
    before = process.incarnation
    terminal.run(f"{KUBECTL} rollout restart daemonset kube-proxy; {KUBECTL} rollout status daemonset kube-proxy")
    assert process.alive and process.incarnation == before + 1
    seen = _replace_pod(terminal, "configmap", ":6443", ":6444")
    assert "1/1" in seen and "connection refused" in seen
    assert "0/1" in _replace_pod(terminal, "daemonset", "image: .*", "image: nginx") and not process.alive
    seen = _replace_pod(terminal, "daemonset", "image: .*", "image: registry.k8s.io/kube-proxy:v1.335.0")
    assert "ErrImagePull" in seen or "ImagePullBackOff" in seen
