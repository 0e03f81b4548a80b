"""The volume of a claim has the size that was requested, and the kubelet shows how full it is."""

import re
from pathlib import Path

import pytest
from terminal_client import TerminalClient, fresh

PVC = """kubectl apply -f - <<EOF
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data}
spec:
  accessModes: [ReadWriteOnce]
  storageClassName: CLASS
  resources: {requests: {storage: 1Gi}}
---
apiVersion: v1
kind: Pod
metadata: {name: writer}
spec:
  containers:
    - {name: main, image: busybox, command: [sleep, "99999"], volumeMounts: [{name: data, mountPath: /data}]}
  volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
EOF"""
DRIVER = Path(__file__).parents[2] / "examples" / "storage.yaml"
MIB = 1 << 20


def volume_stats(terminal: TerminalClient) -> dict[str, int]:
    """The metrics of the claim, without their common beginning."""
    node = terminal.run("kubectl get pod writer -o jsonpath='{.spec.nodeName}'")
    text = terminal.run(f"kubectl get --raw /api/v1/nodes/{node}/proxy/metrics")
    wanted = r'^kubelet_volume_stats_(\w+)\{namespace="default",persistentvolumeclaim="data"\} (\d+)$'
    return {name: int(value) for name, value in re.findall(wanted, text, re.MULTILINE)}


@pytest.mark.integration
@pytest.mark.parametrize("kind", ["standard", "zonal"])
def test_a_volume_is_full_at_its_capacity_and_grows_with_it(kind: str) -> None:
    terminal = fresh()
    if kind == "zonal":
        terminal.run(f"kubectl apply -f - <<'EOF'\n{DRIVER.read_text()}\nEOF")
        terminal.run("kubectl wait pod --for=condition=Ready -n kube-system --all --timeout=60s", limit_s=70)
    terminal.run(PVC.replace("CLASS", kind))
    terminal.run("kubectl wait pod/writer --for=condition=Ready --timeout=60s", limit_s=70)
    terminal.run("kubectl exec writer -- dd if=/dev/zero of=/data/most bs=1M count=1000")
    found = volume_stats(terminal)
    assert (found["capacity_bytes"], found["used_bytes"]) == (1024 * MIB, 1000 * MIB)
    assert found["available_bytes"] == 24 * MIB and found["inodes_free"] == found["inodes"] - found["inodes_used"]
    write = "kubectl exec writer -- dd if=/dev/zero of=/data/more bs=1M count=100"
    assert "No space left on device" in terminal.run(write)
    assert re.search(r"1\.0G +1\.0G +0 +100% /data", terminal.run("kubectl exec writer -- df -h /data"))
    if kind == "zonal":
        terminal.run("""kubectl patch pvc data -p '{"spec": {"resources": {"requests": {"storage": "2Gi"}}}}'""")
        terminal.wait(100)  # the kubelet grows the file system at the Pod's next sync, after 60 to 90 s
        assert "No space" not in terminal.run(write)
        assert volume_stats(terminal)["capacity_bytes"] == 2048 * MIB
    node = terminal.run("kubectl get pod writer -o jsonpath='{.spec.nodeName}'")
    before = volume_stats(terminal)
    terminal.run(f"ssh {node} systemctl restart kubelet")
    terminal.wait(20)
    assert volume_stats(terminal) == before, "a new kubelet finds the volumes of running Pods"
