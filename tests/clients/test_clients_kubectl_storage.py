"""Real kubectl applies the CSI driver example as its first line says; skipped where kubectl is not installed."""


import pytest
from live_server import ROOT, LiveServer
from test_clients_kubectl import Kubectl
from waiting import KUBECTL_TIMEOUT

pytestmark = [
    pytest.mark.integration,
    pytest.mark.clients,
    pytest.mark.needs("kubectl"),
]

EXAMPLE = str(ROOT / "examples" / "storage.yaml")
WEB = """
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: v1
kind: Pod
metadata: {name: web}
spec:
  containers:
  - {name: web, image: "nginx:1.27", volumeMounts: [{name: data, mountPath: /data}]}
  volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
"""


@pytest.mark.integration
def test_the_example_csi_driver_registers_and_mounts_a_volume(server: LiveServer) -> None:
    kubectl = Kubectl(server)
    assert kubectl.ok("apply", "-f", EXAMPLE).splitlines()[-2:] == [
        "daemonset.apps/csi-node created", "deployment.apps/csi-provisioner created",
    ]
    for workload in ("daemonset/csi-node", "deployment/csi-provisioner"):
        assert "successfully rolled out" in kubectl.ok("rollout", "status", "-n", "kube-system", workload)
    drivers = "jsonpath={.spec.drivers[0].name}"
    kubectl.ok("wait", "csinode/worker-1", f"--for={drivers}=csi.orrery.dev", KUBECTL_TIMEOUT)
    assert kubectl.ok("get", "csinode", "worker-1").splitlines()[1].split()[:2] == ["worker-1", "1"]
    kubectl.ok("apply", "-f", "-", text=WEB)
    kubectl.ok("wait", "pod/web", "--for=condition=Ready", KUBECTL_TIMEOUT)
    assert "SuccessfulAttachVolume" in kubectl.ok("describe", "pod", "web")
    assert kubectl.ok("get", "pvc", "data").splitlines()[1].split()[1] == "Bound"
    assert "true" in kubectl.ok("get", "volumeattachments")
    kubectl.ok("delete", "pod/web", "pvc/data", KUBECTL_TIMEOUT)
    kubectl.ok("wait", "pv", "--all", "--for=delete", KUBECTL_TIMEOUT)
    kubectl.ok("delete", "-f", EXAMPLE, KUBECTL_TIMEOUT)
