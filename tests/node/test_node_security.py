"""Security contexts and mounts, as commands in the container see them."""

from typing import Any

import kube
import pytest
from kubelet_lab import KubeletLab, output

from orrery.machinery.resources import CONFIGMAPS


@pytest.fixture(scope="module")
def lab() -> KubeletLab:
    lab = KubeletLab()
    data = {"run.sh": "echo ran", "secret": "42"}
    config = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "files"}, "data": data}
    lab.do(lab.api.create(CONFIGMAPS, {**config, "metadata": {"name": "files", "namespace": "default"}}))
    return lab


@pytest.mark.integration
def test_programs_run_as_the_user_and_groups_of_the_security_context(lab: KubeletLab) -> None:
    context = {"runAsUser": 1000, "runAsGroup": 3000, "fsGroup": 2000, "supplementalGroups": [4000]}
    assert output(lab, "id; ps | tail -n 1 | cut -c 7-10", securityContext=context) == [
        "uid=1000 gid=3000 groups=2000,3000,4000", "1000",
    ]
    assert output(lab, "id -u; whoami", {"securityContext": {"runAsUser": 0}}, securityContext=context) == ["0", "root"]


def test_a_volume_belongs_to_the_fs_group_and_so_do_new_files(lab: KubeletLab) -> None:
    volume = {"name": "data", "emptyDir": {}}
    mount = {"volumeMounts": [{"name": "data", "mountPath": "/data/demo"}]}
    script = "cd /data; stat -c '%A %g' demo; touch demo/new; stat -c '%A %u %g' demo/new"
    context = {"runAsUser": 1000, "fsGroup": 2000}
    assert output(lab, script, mount, volumes=[volume], securityContext=context) == [
        "drwxrwsrwx 2000", "-rw-r--r-- 1000 2000",
    ]


def test_the_fs_group_may_be_that_of_root(lab: KubeletLab) -> None:
    mount = {"volumeMounts": [{"name": "data", "mountPath": "/data"}]}
    context = {"runAsUser": 1000, "runAsGroup": 1000, "fsGroup": 0}
    volumes = [{"name": "data", "emptyDir": {}}]
    assert output(lab, "id; stat -c %A /data", mount, volumes=volumes, securityContext=context) == [
        "uid=1000 gid=1000 groups=0(root),1000", "drwxrwsrwx",
    ]


def test_another_user_than_root_can_only_write_where_the_permissions_allow_it(lab: KubeletLab) -> None:
    script = "touch /etc/new; touch /tmp/new; echo $?; chown 1 /tmp/new; chmod 600 /tmp/new; stat -c %a /tmp/new"
    assert output(lab, script, securityContext={"runAsUser": 1000}) == [
        "touch: /etc/new: Permission denied", "0", "chown: /tmp/new: Operation not permitted", "600",
    ]


def test_a_read_only_root_leaves_volumes_writable(lab: KubeletLab) -> None:
    volume = {"name": "cache", "emptyDir": {}}
    mounts = [{"name": "cache", "mountPath": "/cache"}, {"name": "cache", "mountPath": "/seen", "readOnly": True}]
    container = {"securityContext": {"readOnlyRootFilesystem": True}, "volumeMounts": mounts}
    script = "echo 1 > /tmp/x; echo 2 > /cache/x; cat /seen/x; rm /seen/x"
    assert output(lab, script, container, volumes=[volume]) == [
        "sh: can't create /tmp/x: Read-only file system", "2", "rm: can't remove '/seen/x': Read-only file system",
    ]


@pytest.mark.parametrize(
    ("context", "expected"),
    [
        ({}, ["CapEff:\t00000000a80425fb", "NoNewPrivs:\t0", "Seccomp:\t0"]),
        ({"capabilities": {"add": ["NET_ADMIN", "SYS_TIME"]}},
         ["CapEff:\t00000000aa0435fb", "NoNewPrivs:\t0", "Seccomp:\t0"]),
        ({"capabilities": {"drop": ["ALL"]}, "allowPrivilegeEscalation": False,
          "seccompProfile": {"type": "RuntimeDefault"}},
         ["CapEff:\t0000000000000000", "NoNewPrivs:\t1", "Seccomp:\t2"]),
        ({"privileged": True}, ["CapEff:\t000001ffffffffff", "NoNewPrivs:\t0", "Seccomp:\t0"]),
    ],
)
def test_the_kernel_shows_the_rights_of_a_process(
    lab: KubeletLab, context: dict[str, Any], expected: list[str]
) -> None:
    script = "grep -E 'CapEff|NoNewPrivs|Seccomp:' /proc/1/status"
    assert output(lab, script, {"securityContext": context}) == expected


def test_files_of_a_config_map_have_the_requested_modes(lab: KubeletLab) -> None:
    items = [{"key": "run.sh", "path": "run.sh", "mode": 0o755}, {"key": "secret", "path": "secret"}]
    volume = {"name": "files", "configMap": {"name": "files", "defaultMode": 0o400, "items": items}}
    mount = {"volumeMounts": [{"name": "files", "mountPath": "/files"}]}
    script = "stat -Lc %a /files/run.sh /files/secret; /files/run.sh; cat /files/secret; echo x > /files/new"
    assert output(lab, script, mount, volumes=[volume], securityContext={"runAsUser": 1000}) == [
        "755", "400", "ran", "cat: can't open '/files/secret': Permission denied",
        "sh: can't create /files/new: Read-only file system",
    ]


def test_a_script_without_permission_to_run_does_not_start(lab: KubeletLab) -> None:
    mount = [{"name": "files", "mountPath": "/files"}]
    container = kube.container("main", image="busybox", command=["/files/run.sh"], volumeMounts=mount)
    lab.pod("forbidden", container, volumes=[{"name": "files", "configMap": {"name": "files"}}])
    lab.until("forbidden", "RunContainerError")
    assert 'exec: "/files/run.sh": permission denied' in lab.events("forbidden")[-1]


def test_a_part_of_a_volume_can_be_named_by_a_variable(lab: KubeletLab) -> None:
    mounts = [
        {"name": "logs", "mountPath": "/logs", "subPathExpr": "$(WHO)"}, {"name": "logs", "mountPath": "/all"},
    ]
    container = {"volumeMounts": mounts, "env": [{"name": "WHO", "value": "me"}], "workingDir": "/logs"}
    script = "pwd; echo hello > log; cat /all/me/log"
    assert output(lab, script, container, volumes=[{"name": "logs", "emptyDir": {}}]) == ["/logs", "hello"]


def test_a_volume_in_memory_is_limited(lab: KubeletLab) -> None:
    volume = {"name": "fast", "emptyDir": {"medium": "Memory", "sizeLimit": "5Mi"}}
    mount = {"volumeMounts": [{"name": "fast", "mountPath": "/fast"}]}
    script = "mount | grep fast; dd if=/dev/zero of=/fast/x bs=1M count=6 2>&1 | head -n 1"
    assert output(lab, script, mount, volumes=[volume]) == [
        "tmpfs on /fast type tmpfs (rw,relatime)", "dd: error writing '/fast/x': No space left on device",
    ]


def test_an_image_can_be_a_volume(lab: KubeletLab) -> None:
    volume = {"name": "site", "image": {"reference": "nginx:1.27", "pullPolicy": "IfNotPresent"}}
    mount = {"volumeMounts": [{"name": "site", "mountPath": "/site"}]}
    script = "ls /site/etc/nginx; touch /site/new"
    assert output(lab, script, mount, volumes=[volume]) == [
        "conf.d", "nginx.conf", "touch: /site/new: Read-only file system",
    ]


@pytest.mark.integration
def test_kernel_parameters_of_the_pod_are_set(lab: KubeletLab) -> None:
    context = {"sysctls": [{"name": "net.ipv4.tcp_keepalive_time", "value": "60"}]}
    assert output(lab, "cat /proc/sys/net/ipv4/tcp_keepalive_time", securityContext=context) == ["60"]
    context = {"sysctls": [{"name": "net.ipv4.ip_local_reserved_ports"}]}  # the API server accepts it without a value
    assert output(lab, "echo runs", securityContext=context) == ["runs"]


def test_host_aliases_are_in_the_hosts_file(lab: KubeletLab) -> None:
    aliases = [{"ip": "10.1.2.3", "hostnames": ["foo.remote", "bar.remote"]}]
    assert output(lab, "tail -n 1 /etc/hosts", hostAliases=aliases) == ["10.1.2.3\tfoo.remote\tbar.remote"]


def test_root_can_change_the_hosts_file_and_the_name_servers(lab: KubeletLab) -> None:
    script = "echo 10.1.2.3 db >> /etc/hosts; echo nameserver 1.1.1.1 > /etc/resolv.conf"
    assert output(lab, f"{script}; tail -n 1 /etc/hosts; cat /etc/resolv.conf") == ["10.1.2.3 db", "nameserver 1.1.1.1"]
    assert output(lab, "echo >> /etc/hosts", securityContext={"runAsUser": 1000}) == [
        "sh: can't create /etc/hosts: Permission denied"
    ]


def test_containers_can_share_their_processes(lab: KubeletLab) -> None:
    assert output(lab, "ps | cut -c 7- | sed -n 2p", shareProcessNamespace=True) == ["65535     0:00 /pause"]
    assert any("kubelet" in line for line in output(lab, "ps", hostPID=True))


def test_a_container_can_signal_another_one_of_its_pod(lab: KubeletLab) -> None:
    script = "ps | sed -n 4p; head -n 1 /proc/8/root/etc/nginx/nginx.conf; kill -HUP 8; kill 8; kill 99"
    neighbor = kube.container("shell", image="busybox", command=["sh", "-c", f"sleep 3; ({script}) 2>&1; sleep 99"])
    lab.pod("pair", kube.container("web"), neighbor, shareProcessNamespace=True)
    lab.until("pair", "Running")
    lab.run(8)
    log = lab.machine.log_of(lab.container("pair")["containerID"].removeprefix("containerd://"))
    assert log is not None
    assert [line for _, line in log.lines()] == [
        "   14 101       0:00 nginx: worker process", "user nginx;", "kill: can't kill pid 99: No such process",
    ]
    assert [lab.container("pair", at)["restartCount"] for at in (0, 1)] == [0, 1]  # shell, web


@pytest.mark.integration
@pytest.mark.parametrize(
    ("context", "words"),
    [
        ({"readOnlyRootFilesystem": True}, "failed (30: Read-only file system)"),
        ({"runAsUser": 101}, "failed (13: Permission denied)"),
        ({"capabilities": {"drop": ["ALL"]}}, "failed (1: Operation not permitted)"),
    ],
)
def test_nginx_needs_rights_that_a_strict_context_takes(lab: KubeletLab, context: dict[str, Any], words: str) -> None:
    name = f"nginx-{len(lab.seen)}"
    lab.pod(name, kube.container("main", securityContext=context))
    lab.until(name, "CrashLoopBackOff")
    log = lab.machine.log_of(lab.container(name)["containerID"].removeprefix("containerd://"))
    assert log is not None
    assert log.lines()[-1][1].endswith(words)


def test_nginx_runs_on_a_read_only_root_with_volumes_for_its_files(lab: KubeletLab) -> None:
    mounts = [{"name": "tmp", "mountPath": path, "subPath": path[1:]} for path in ("/var/cache/nginx", "/run")]
    container = kube.container("main", volumeMounts=mounts, securityContext={"readOnlyRootFilesystem": True})
    lab.pod("careful", container, volumes=[{"name": "tmp", "emptyDir": {}}])
    lab.until("careful", "Running")
    lab.run(3)
    assert lab.container("careful")["restartCount"] == 0
