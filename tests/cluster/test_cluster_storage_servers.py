"""Volumes of NFS, iSCSI and Fibre Channel servers. Source: "Volumes" in Kubernetes' documentation."""

from typing import Any

import kube
import pytest
from apart import booted
from cluster_lab import ClusterLab

from orrery.cluster import default_config
from orrery.cluster.config import control_plane_hosts
from orrery.machinery.resources import EVENTS, NODES, PODS, SERVICES
from orrery.machinery.wire import ApiRequest

pytestmark = pytest.mark.integration

ISCSI = {"targetPortal": "10.0.0.9:3260", "iqn": "iqn.2001-04.com.example:disk", "lun": 0}
FC = {"targetWWNs": ["500a0982991b8dc5"], "lun": 2}


class Lab(ClusterLab):
    def start(self, name: str, node: int, source: dict[str, Any], script: str = "true", **spec: Any) -> None:
        """A Pod that runs a script in the volume, and stays."""
        main = kube.container(image="busybox", command=["sh", "-c", f"cd /data; {script}; sleep inf"],
                              volumeMounts=[{"name": "data", "mountPath": "/data"}])
        self.make(kube.pod(name, main, volumes=[{"name": "data", **source}], nodeName=f"worker-{node}",
                           terminationGracePeriodSeconds=1, **spec))

    def claim(self, name: str, source: dict[str, Any], mode: str = "ReadWriteOnce", **metadata: Any) -> dict[str, Any]:
        both, size = {"storageClassName": "", "accessModes": [mode]}, {"storage": "1Gi"}
        volume = {"apiVersion": "v1", "kind": "PersistentVolume", "metadata": {"name": name, **metadata},
                  "spec": {**both, "capacity": size, **source}}
        wanted = {**both, "volumeName": name, "resources": {"requests": size}}
        self.make(volume, kube.thing("PersistentVolumeClaim", name, spec=wanted))
        return {"persistentVolumeClaim": {"claimName": name}}

    def phase(self, name: str) -> str:
        return str(self.ask(lambda api: api.get(PODS, name, "default"))["status"]["phase"])

    def output(self, name: str, limit_s: int = 60) -> str:
        self.until(lambda: self.phase(name) == "Running", limit_s, limit_s / 60)
        request = ApiRequest("GET", PODS.path("default", name, "log"), {}, {}, None, "admin", ("system:masters",))
        return str(self.ask(lambda api: api.request(request)).body)

    def events(self, name: str) -> str:
        events = self.objects(EVENTS, "default")
        return "\n".join(each["message"] for each in events if each["involvedObject"]["name"] == name)

    def delete(self, name: str) -> None:
        self.ask(lambda api: api.delete(PODS, name, "default"))


def small_lab() -> Lab:
    return Lab(default_config().replace(control_planes=control_plane_hosts(1)))


@pytest.fixture(scope="module")
def lab() -> Lab:
    return small_lab()


@pytest.mark.parametrize(("kind", "disk", "is_claimed"), [("iscsi", ISCSI, True), ("fc", FC, False)])
def test_a_disk_has_one_writer_and_keeps_its_data(lab: Lab, kind: str, disk: dict[str, Any], is_claimed: bool) -> None:
    source = lab.claim(kind, {kind: disk}) if is_claimed else {kind: disk}
    first, second = f"{kind}-1", f"{kind}-2"
    lab.start(first, 1, source, "echo kept > file")
    lab.output(first)
    lab.start(second, 2, source, "cat file")
    lab.run(5)
    assert lab.phase(second) == "Pending" and f"Volume is already used by pod(s) {first}" in lab.events(second)
    status = lab.ask(lambda api: api.get(NODES, "worker-1"))["status"]
    assert status["volumesInUse"] == [each["name"] for each in status["volumesAttached"]] != []
    lab.delete(first)
    assert lab.output(second) == "kept\n"
    assert "volumesAttached" not in lab.ask(lambda api: api.get(NODES, "worker-1"))["status"]


def test_readers_share_a_disk(lab: Lab) -> None:
    for node in (1, 2):
        lab.start(f"reader-{node}", node, {"iscsi": {**ISCSI, "lun": 1, "readOnly": True}}, "touch file")
        assert "Read-only file system" in lab.output(f"reader-{node}")


def test_a_persistent_volume_of_a_removed_plugin_is_not_mounted(lab: Lab) -> None:
    lab.start("ceph", 1, lab.claim("ceph", {"cephfs": {"monitors": ["10.0.0.9:6789"]}}))
    lab.until(lambda: "no volume plugin matched" in lab.events("ceph"), 30)


def test_a_pod_can_be_the_file_server(lab: Lab) -> None:
    lab.make(kube.thing("Service", "nfs", spec={"selector": {"app": "nfs"}, "ports": [{"port": 2049}]}))
    ip = lab.ask(lambda api: api.get(SERVICES, "nfs", "default"))["spec"]["clusterIP"]
    lab.run(2)
    lab.start("client", 1, {"nfs": {"server": ip, "path": "/"}}, "echo mounted")
    lab.until(lambda: "mount.nfs: Connection refused" in lab.events("client"), 10)
    server = kube.pod("server", kube.container(image="acme/nfs:1", ports=[{"containerPort": 2049}]))
    lab.make({**server, "metadata": {**server["metadata"], "labels": {"app": "nfs"}}})
    assert lab.output("client") == "mounted\n"


def test_servers_that_do_not_answer_and_the_disk_of_a_dead_node() -> None:
    lab = booted(small_lab)
    lab.start("old", 2, {"fc": FC}, "echo kept > file")
    lab.output("old")
    lab.fault("crash-host", host="worker-2")
    lab.delete("old")
    lab.start("new", 1, {"fc": FC}, "cat file")
    lab.start("down", 1, {"nfs": {"server": "worker-2", "path": "/srv"}})
    lab.start("nowhere", 1, {"nfs": {"server": "192.168.7.7", "path": "/srv"}})
    lab.start("portal", 1, {"iscsi": {**ISCSI, "targetPortal": "192.168.7.7"}})
    lab.run(130)
    assert all("mount.nfs: Connection timed out" in lab.events(name) for name in ("down", "nowhere"))
    assert "failed to sendtargets to portal 192.168.7.7:3260" in lab.events("portal")
    assert lab.phase("new") == "Pending"
    taint = {"key": "node.kubernetes.io/out-of-service", "effect": "NoExecute"}
    lab.ask(lambda api: api.patch(NODES, "worker-2", {"spec": {"taints": [taint]}}, type="merge"))
    assert lab.output("new") == "kept\n"
