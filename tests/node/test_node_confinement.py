"""What keeps containers apart, as commands in them see it: namespaces, kernel parameters, AppArmor and seccomp."""

import json
from typing import Any

import kube
import pytest
from kubelet_lab import KubeletLab, output

from orrery.node.containerd.host_root import HOST
from orrery.userland.files.identity import READ, WRITE
from orrery.userland.files.profiles import apparmor_profiles, blocked_calls

DENY_WRITE = """
#include <tunables/global>
profile deny-write flags=(attach_disconnected) {
  #include <abstractions/base>
  file,
  # Deny all file writes.
  deny /** w,
}
"""


@pytest.fixture(scope="module")
def lab() -> KubeletLab:
    return KubeletLab()


def namespaces(lab: KubeletLab, **spec: Any) -> dict[str, str]:
    """The numbers of a container's namespaces, by kind."""
    lines = output(lab, "for kind in ipc net pid user uts; do readlink /proc/self/ns/$kind; done", **spec)
    return dict(line.removesuffix("]").split(":[") for line in lines)


def test_a_pod_has_namespaces_of_its_own_or_those_of_its_node(lab: KubeletLab) -> None:
    one, other = namespaces(lab), namespaces(lab)
    host = namespaces(lab, hostIPC=True, hostPID=True, hostNetwork=True)
    assert [kind for kind in one if one[kind] == other[kind]] == ["user"]
    assert all(host[kind] != one[kind] for kind in ("ipc", "net", "pid", "uts")) and host["user"] == one["user"]


def test_containers_of_a_pod_share_memory(lab: KubeletLab) -> None:
    first = kube.container("first", image="debian", command=["sh", "-c", "ipcmk -M 4096; echo hi > /dev/shm/note"])
    assert output(lab, "cat /dev/shm/note; ipcs -m | grep -c 4096", initContainers=[first]) == ["hi", "1"]
    assert output(lab, "ls /dev/shm; ipcs -m | grep -c 4096") == ["0"]


def test_a_user_namespace_maps_root_to_another_user_of_the_node(lab: KubeletLab) -> None:
    assert output(lab, "cat /proc/self/uid_map") == ["         0          0 4294967295"]
    lab.pod("mapped", kube.container("main", image="busybox", command=["sleep", "60"]), hostUsers=False)
    lab.until("mapped", "Running")
    (line,) = output(lab, "id -u; cat /proc/self/uid_map", hostUsers=False)[1:]
    first = int(line.split()[1])
    assert first > 65536 and line.split() == ["0", str(first), "65536"]  # mapped has the first range
    assert any(line.split()[1] == "65536" and line.endswith("sleep 60") for line in output(lab, "ps", hostPID=True))


def test_only_a_privileged_container_changes_kernel_parameters(lab: KubeletLab) -> None:
    script = "sysctl -w vm.max_map_count=262144; sysctl -n net.core.somaxconn; sysctl vm.nothing"
    assert output(lab, script) == [
        "sysctl: error setting key 'vm.max_map_count': Read-only file system", "4096",
        "sysctl: error: 'vm.nothing' is an unknown key",
    ]
    privileged = {"securityContext": {"privileged": True}}
    output(lab, "sysctl -w vm.max_map_count=262144 net.core.somaxconn=9", privileged)
    assert output(lab, "sysctl -n vm.max_map_count net.core.somaxconn") == ["262144", "4096"]  # of the node, of a Pod


def test_a_reboot_resets_kernel_parameters() -> None:
    lab = KubeletLab()
    output(lab, "sysctl -w vm.swappiness=10", {"securityContext": {"privileged": True}})
    assert output(lab, "sysctl -n vm.swappiness") == ["10"]
    lab.fault("crash-host", host="worker-1")
    lab.fault("restart-host", host="worker-1")
    lab.run(30)
    assert output(lab, "sysctl -n vm.swappiness") == ["60"]


def test_the_runtime_hides_parts_of_proc_unless_told_otherwise(lab: KubeletLab) -> None:
    script, unmasked = "mount | grep -c /proc/kcore", {"securityContext": {"procMount": "Unmasked"}}
    assert (output(lab, script), output(lab, script, unmasked, hostUsers=False)) == (["1"], ["0"])


@pytest.mark.parametrize(("policy", "groups"), [
    ("Merge", "3000,4000,50000(group-defined-in-image)"), ("Strict", "3000,4000"),
])
def test_groups_of_the_image_are_merged_unless_the_policy_is_strict(
    lab: KubeletLab, policy: str, groups: str
) -> None:
    context = {"runAsUser": 1000, "runAsGroup": 3000, "supplementalGroups": [4000], "supplementalGroupsPolicy": policy}
    image = {"image": "registry.k8s.io/e2e-test-images/agnhost:2.45"}
    user = "1000(user-defined-in-image)"
    assert output(lab, "id", image, securityContext=context) == [f"uid={user} gid=3000 groups={groups}"]


def test_an_apparmor_profile_must_be_loaded_and_is_enforced(lab: KubeletLab) -> None:
    assert output(lab, "cat /proc/self/attr/current") == ["cri-containerd.apparmor.d (enforce)"]
    context = {"appArmorProfile": {"type": "Localhost", "localhostProfile": "deny-write"}}
    lab.pod("waits", kube.container("main", image="busybox", command=["sleep", "60"]), securityContext=context)
    lab.until("waits", "CreateContainerError")
    assert lab.events("waits")[-1].endswith("generate apparmor spec opts: apparmor profile not found deny-write")
    lab.machine.profiles |= apparmor_profiles(DENY_WRITE)
    lab.until("waits", "Running")
    assert output(lab, "cat /proc/self/attr/current; touch /tmp/test", securityContext=context) == [
        "deny-write (enforce)", "touch: /tmp/test: Permission denied",
    ]


def test_a_profile_is_loaded_on_the_node(lab: KubeletLab) -> None:
    mount = {"volumeMounts": [{"name": "host", "mountPath": "/host"}]}
    volumes = [{"name": "host", "hostPath": {"path": "/"}}]
    load = "echo 'profile strict { file, deny /** w, }' | apparmor_parser; aa-status | tail -n 1"
    lines = output(lab, f'chroot /host sh -c "{load}"', mount, volumes=volumes, hostNetwork=True)
    assert lines == ["   strict (enforce)"]
    assert lab.machine.profiles["strict"].forbids("/tmp/x", WRITE)


def test_rules_of_apparmor_allow_and_deny_paths() -> None:
    rules = "\n  /data/** rw,\n  deny /data/*/secret{s,} r,\n  /etc/hosts r,\n"
    found = apparmor_profiles(f"profile a {{{rules}}}\nprofile b flags=(complain) {{\n}}")
    allowed = {
        path for path in ("/data/x", "/data/x/secret", "/data/x/y/secrets", "/etc/hosts", "/etc/passwd")
        if not found["a"].forbids(path, READ)
    }
    assert allowed == {"/data/x", "/data/x/y/secrets", "/etc/hosts"} and found["a"].forbids("/etc/hosts", WRITE)
    assert found["b"].title == "b (complain)" and not found["b"].forbids("/etc/passwd", READ)
    with pytest.raises(ValueError, match="syntax error"):
        apparmor_profiles("profile a {")


def test_a_seccomp_profile_must_exist_and_prevents_system_calls(lab: KubeletLab) -> None:
    context = {"seccompProfile": {"type": "Localhost", "localhostProfile": "no-chmod.json"}}
    lab.pod("unprofiled", kube.container("main", image="busybox", command=["sleep", "60"]), securityContext=context)
    lab.until("unprofiled", "CreateContainerError")
    path = "/var/lib/kubelet/seccomp/no-chmod.json"
    why = f'cannot load seccomp profile "{path}": open {path}: no such file or directory'
    assert lab.events("unprofiled")[-1].endswith(why)
    profile = {"defaultAction": "SCMP_ACT_ALLOW", "syscalls": [{"names": ["fchmodat"], "action": "SCMP_ACT_ERRNO"}]}
    volume = {"name": "seccomp", "hostPath": {"path": "/var/lib/kubelet/seccomp", "type": "DirectoryOrCreate"}}
    mount = {"volumeMounts": [{"name": "seccomp", "mountPath": "/profiles"}]}
    output(lab, f"echo '{json.dumps(profile)}' > /profiles/no-chmod.json", mount, volumes=[volume])
    assert HOST in lab.machine.folders
    assert output(lab, "touch /tmp/x; chmod 600 /tmp/x; mkdir /tmp/y; ls /tmp", securityContext=context) == [
        "chmod: /tmp/x: Operation not permitted", "x", "y",
    ]


    output(lab, "echo '{\"defaultAction\": \"SCMP_ACT_ERRNO\"}' > /profiles/no-chmod.json", mount, volumes=[volume])
    lab.pod("blocked", kube.container("main", image="busybox", command=["sleep", "60"]), securityContext=context)
    lab.until("blocked", "RunContainerError")
    assert lab.events("blocked")[-1].endswith('exec: "sleep": operation not permitted: unknown')


def test_the_node_shows_loaded_profiles_and_logged_system_calls(lab: KubeletLab) -> None:
    node = {"volumeMounts": [{"name": "node", "mountPath": "/host"}]}
    volumes = [{"name": "node", "hostPath": {"path": "/"}}]
    profile = {"defaultAction": "SCMP_ACT_LOG", "syscalls": [{"names": ["futex"], "action": "SCMP_ACT_ALLOW"}]}
    folder = "/host/var/lib/kubelet/seccomp"
    output(lab, f"mkdir -p {folder}; echo '{json.dumps(profile)}' > {folder}/log.json", node, volumes=volumes)
    server = kube.container("main", image="hashicorp/http-echo:1.0", args=["-text=hi"],
                            readinessProbe={"httpGet": {"path": "/", "port": 5678}})
    lab.pod("logged", server, securityContext={"seccompProfile": {"type": "Localhost", "localhostProfile": "log.json"}})
    lab.until("logged", "Running")
    lab.machine.profiles |= apparmor_profiles("profile listed { file, }")
    lines = output(lab, "sleep 12; cd /host; cat var/log/syslog sys/kernel/security/apparmor/profiles", node,
                   volumes=volumes)
    calls = [line.partition("syscall=")[2].split()[0] for line in lines if 'comm="http-echo"' in line]
    assert calls[0] == "59" and "288" in calls and "202" not in calls  # execve, accept4, futex
    assert "listed (enforce)" in lines
    (used,) = output(lab, "cat /host/sys/fs/cgroup/kubepods.slice/memory.current", node, volumes=volumes)
    assert 1 << 20 < int(used) < lab.machine.memory_bytes()


@pytest.mark.parametrize("text", ["[]", '{"defaultAction": "SCMP_ACT_LOG", "syscalls": [1]}', "{}"])
def test_a_malformed_seccomp_profile_is_refused(text: str) -> None:
    with pytest.raises(ValueError, match="invalid seccomp profile"):
        blocked_calls(text)


def test_the_weight_of_a_container_follows_its_request(lab: KubeletLab) -> None:
    script = "cat /sys/fs/cgroup/cpu.weight"
    assert output(lab, script) == ["1"]
    assert output(lab, script, {"resources": {"requests": {"cpu": "1"}}}) == ["100"]


def test_a_profile_that_allows_nothing_blocks_everything() -> None:
    assert blocked_calls('{"defaultAction": "SCMP_ACT_ERRNO"}') == {"chmod", "chown", "mkdir", "execve"}
    assert blocked_calls('{"defaultAction": "SCMP_ACT_LOG"}') == frozenset()
