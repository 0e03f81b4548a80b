"""Ephemeral containers, which `kubectl debug` adds to a running Pod."""

from typing import Any

import pytest
from kubelet_lab import KubeletLab

from orrery.machinery.resources import PODS
from orrery.machinery.wire import StatusError

pytestmark = pytest.mark.integration


def debug(lab: KubeletLab, *containers: dict[str, Any]) -> Any:
    patch = {"spec": {"ephemeralContainers": list(containers)}}
    return lab.do(lab.api.patch(PODS, "web", patch, "default", type="strategic", subresource="ephemeralcontainers"))


def test_an_ephemeral_container_starts_once_beside_the_others() -> None:
    lab = KubeletLab()
    lab.pod("web", {"name": "web", "image": "nginx:1.27"})
    lab.until("web", "Running")
    debug(lab, {"name": "look", "image": "busybox", "command": ["true"], "targetContainerName": "web"})
    lab.run(30)
    pod = lab.see("web")
    status = pod["status"]["ephemeralContainerStatuses"][0]
    assert (status["state"]["terminated"]["exitCode"], status["restartCount"], status["ready"]) == (0, 0, False)
    assert pod["status"]["containerStatuses"][0]["ready"] and pod["metadata"]["generation"] == 2
    for wrong, complaint in (
        ({"name": "web"}, 'spec.ephemeralContainers[0].name: Duplicate value: "web"'),
        ({"name": "look"}, 'existing ephemeral containers "look" may not be changed'),
        ({"name": "b", "ports": [{"containerPort": 80}]}, "ports: Forbidden: cannot be set for an Ephemeral Container"),
        ({"name": "b", "targetContainerName": "db"}, 'targetContainerName: Not found: "db"'),
    ):
        with pytest.raises(StatusError, match="is invalid") as refused:
            debug(lab, {"image": "alpine", **wrong})
        assert complaint in refused.value.message


def lines(lab: KubeletLab, status: dict[str, Any]) -> list[str]:
    log = lab.machine.log_of(status["containerID"].removeprefix("containerd://"))
    assert log is not None
    return [line for _, line in log.lines()]


def test_a_debug_container_sees_the_processes_and_files_of_its_target() -> None:
    lab = KubeletLab()
    lab.pod("web", {"name": "web", "image": "nginx:1.27"})
    lab.until("web", "Running")
    script = "ps | tail -n 3 | cut -c 22-; cd /proc/1/root/etc/nginx; ls; grep listen conf.d/*"
    command = ["sh", "-c", script]
    debug(lab, {"name": "look", "image": "busybox", "command": command, "targetContainerName": "web"})
    lab.run(10)
    assert lines(lab, lab.see("web")["status"]["ephemeralContainerStatuses"][0]) == [
        "nginx: master process nginx -g daemon off;", "nginx: worker process", "ps", "conf.d", "nginx.conf",
        "    listen 80;",
    ]


def test_a_debug_pod_can_change_its_root_to_that_of_the_node() -> None:
    lab = KubeletLab()
    script = "cat /host/etc/hostname; chroot /host sh -c 'cat /etc/hostname; aa-status | wc -l'; aa-status"
    container = {"name": "debugger", "image": "busybox", "command": ["sh", "-c", script]}
    container["volumeMounts"] = [{"name": "host-root", "mountPath": "/host"}]  # type: ignore[assignment]
    volume = {"name": "host-root", "hostPath": {"path": "/"}}
    lab.pod("node-debugger", container, volumes=[volume], restartPolicy="Never", hostNetwork=True, hostPID=True)
    lab.until("node-debugger", "Error")
    assert lines(lab, lab.container("node-debugger")) == ["worker-1", "worker-1", "2", "sh: aa-status: not found"]


def test_a_debug_pod_reads_the_logs_of_the_node_while_they_grow_and_rotate() -> None:
    lab = KubeletLab()
    disk = lab.machine.host.disk
    disk.append("/var/log/audit.log", b"one\n")
    script = "cat /host/var/log/audit.log; sleep 60; cat /host/var/log/audit-1.log /host/var/log/audit.log"
    container: dict[str, Any] = {"name": "debugger", "image": "busybox", "command": ["sh", "-c", script]}
    container["volumeMounts"] = [{"name": "host-root", "mountPath": "/host"}]
    lab.pod("reader", container, volumes=[{"name": "host-root", "hostPath": {"path": "/"}}], restartPolicy="Never")
    lab.until("reader", "Running")
    lab.run(2)
    disk.append("/var/log/audit.log", b"two\n")
    disk.rename("/var/log/audit.log", "/var/log/audit-1.log")
    disk.append("/var/log/audit.log", b"three\n")
    disk.append("/var/log/audit.log", b"four\n")
    lab.run(70)
    assert lines(lab, lab.container("reader")) == ["one", "one", "two", "three", "four"]


def test_a_pod_with_a_subdomain_has_a_name_in_the_cluster() -> None:
    lab = KubeletLab()
    container = {"name": "main", "image": "busybox", "command": ["sh", "-c", "hostname; hostname -f"]}
    lab.pod("db-0", container, hostname="db-0", subdomain="db", restartPolicy="Never")
    lab.until("db-0", "Completed")
    assert lines(lab, lab.container("db-0")) == ["db-0", "db-0.db.default.svc.cluster.local"]
