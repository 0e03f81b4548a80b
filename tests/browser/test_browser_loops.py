"""Control loops show what they observed, the difference, and their action: in the controller manager, and in Pods."""

import pytest
from browser_stage import Stage
from live_server import ROOT

pytestmark = pytest.mark.integration

WORK = """
apiVersion: v1
kind: ReplicationController
metadata: {name: old}
spec:
  template:
    metadata: {labels: {app: old}}
    spec: {containers: [{name: old, image: "nginx:1.27"}]}
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: old}
spec: {scaleTargetRef: {apiVersion: v1, kind: ReplicationController, name: old}, minReplicas: 2, maxReplicas: 3}
---
apiVersion: batch/v1
kind: Job
metadata: {name: writer}
spec:
  ttlSecondsAfterFinished: 0
  template:
    spec:
      restartPolicy: Never
      containers: [{name: writer, image: "busybox:1.36", volumeMounts: [{name: data, mountPath: /data}]}]
      volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
"""
CLAIM = """
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data}
spec: {storageClassName: zonal, accessModes: [ReadWriteOnce], resources: {requests: {storage: SIZE}}}
"""
SNAPSHOT = """
apiVersion: snapshot.storage.k8s.io/v1
kind: VolumeSnapshot
metadata: {name: monday}
spec: {volumeSnapshotClassName: usual, source: {persistentVolumeClaimName: data}}
"""


def _apply(stage: Stage, text: str) -> None:
    assert stage.server.post("/api/apply", {"text": text})[0] == 200


def _open(stage: Stage, what: str) -> None:
    stage.page.evaluate("(hash) => { location.hash = hash }", f"#/?open={what}")


def _pod(stage: Stage, prefix: str) -> str:
    uid = stage.page.locator(f"[data-testid^='pod-{prefix}']").first.get_attribute("data-pod")
    return f"pod:{uid}"


def _acts(stage: Stage, loop: str, action: str) -> None:
    """Waits until the open card shows the three steps of a loop, each with a text, and this action."""
    steps = stage.part(f"loop-{loop}").locator(".act", has_text=action).first.locator(".step > span")
    stage.wait(f"{loop}: {action}", lambda: action in "".join(steps.all_inner_texts()[2:]))
    labels = steps.locator("b").all_inner_texts()
    assert len(labels) == 3
    stage.expect(lambda: all(
        text.removeprefix(label).strip() for label, text in zip(labels, steps.all_inner_texts(), strict=True)
    ))


def test_the_loops_of_the_controller_manager_and_of_pods_show_their_steps(stage: Stage) -> None:
    stage.open()
    stage.server.real_time(20)
    storage, snapshots = ((ROOT / "examples" / name).read_text() for name in ("storage.yaml", "snapshots.yaml"))
    for text in (storage, snapshots, CLAIM.replace("SIZE", "1Gi"), WORK):
        _apply(stage, text)
    stage.wait("the driver runs", lambda: stage.run_all("csi-provisioner", 1) and stage.run_all("snapshots", 1))
    resizer, snapshotter = _pod(stage, "csi-provisioner"), _pod(stage, "snapshots")
    leader = stage.page.locator("[data-testid$='/kube-controller-manager']", has_text="leader")
    manager = f"component:{leader.get_attribute('data-component')}"
    _open(stage, manager)
    _acts(stage, "replication", "creat")
    _acts(stage, "horizontal-pod-autoscaler", "scale to 2")
    _acts(stage, "ttl-after-finished", "delet")
    stage.save_screenshots("loops-manager")
    for text in ((ROOT / "examples" / "snapshot-class.yaml").read_text(), CLAIM.replace("SIZE", "2Gi"), SNAPSHOT):
        _apply(stage, text)
    _open(stage, resizer)
    _acts(stage, "csi-resizer", "expanded pvc-")
    stage.save_screenshots("loops-resizer")
    _open(stage, snapshotter)
    _acts(stage, "csi-snapshotter", "asked the driver to take a snapshot")
    _acts(stage, "snapshot", "snapcontent-")
    stage.save_screenshots("loops-snapshots")
    _open(stage, manager)
    assert stage.server.post("/api/fault", {"fault": "crash-host", "host": "worker-4"})[0] == 200
    _acts(stage, "node-lifecycle", "unreachable")
    stage.part("open-loop-node-lifecycle").click()
    stage.expect(lambda: "0.1 nodes/s" in stage.text("zones"))
    stage.expect(lambda: "set its conditions to Unknown" in stage.text("loop-node-lifecycle"))
    stage.part("open-loop-cronjob").click()
    stage.expect(
        lambda: all(words in stage.text("loop-cronjob") for words in ("CronJob, Job", "schedule", "No difference"))
    )
