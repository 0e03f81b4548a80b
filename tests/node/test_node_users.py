"""The users of a container, and programs that run as another one; what /proc says about the machine."""

import re

import kube
import pytest
from kubelet_lab import KubeletLab, output
from shell_lab import ShellLab


@pytest.fixture(scope="module")
def lab() -> KubeletLab:
    return KubeletLab()


def test_su_runs_a_command_as_another_user() -> None:
    lab = ShellLab("debian")
    assert lab.run("su nobody -s /bin/sh -c id")[1] == "uid=65534(nobody) gid=65534(nogroup) groups=65534(nogroup)\n"
    denied = "touch: cannot touch '/etc/new': Permission denied\n"
    assert lab.run("su nobody -s /bin/sh -c 'touch /etc/new'") == (1, denied)
    assert lab.run("su nobody") == (1, "This account is currently not available.\n")
    assert lab.run("runuser -u nobody -- sh -c 'su root -c id'") == (1, "su: Authentication failure\n")
    assert lab.run("su zed")[1].startswith("su: user zed does not exist")
    assert ShellLab("postgres").run("gosu postgres whoami") == (0, "postgres\n")


def test_a_new_user_has_a_home_and_groups() -> None:
    lab = ShellLab("debian")
    assert lab.run("groupadd dev; useradd -m -G dev -s /bin/bash ann") == (0, "")
    assert lab.run("id ann") == (0, "uid=1000(ann) gid=1001(ann) groups=1000(dev),1001(ann)\n")
    assert lab.run("su - ann -c 'pwd; echo $USER; touch x; stat -c %U x'") == (0, "/home/ann\nann\nann\n")
    assert lab.run("useradd ann") == (9, "useradd: user 'ann' already exists\n")
    assert lab.run("userdel ann; id ann") == (1, "id: 'ann': no such user\n")


def test_a_user_that_the_image_knows_has_its_groups(lab: KubeletLab) -> None:
    image = {"image": "alpine"}
    assert output(lab, "id", image, securityContext={"runAsUser": 65534}) == [
        "uid=65534(nobody) gid=65534(nobody) groups=65534(nobody)"
    ]
    assert output(lab, "id", image, securityContext={"runAsUser": 7777}) == ["uid=7777 gid=0(root) groups=0(root)"]


def test_a_container_sees_its_limits_and_its_program(lab: KubeletLab) -> None:
    limits = {"resources": {"limits": {"cpu": "250m", "memory": "64Mi"}}}
    script = "cd /sys/fs/cgroup; cat cpu.max memory.max; grep -c nr_throttled cpu.stat; tr '\\0' ' ' < /proc/1/cmdline"
    *seen, command = output(lab, f"{script}; exit", limits)
    assert seen == ["25000 100000", "67108864", "1"] and command.startswith("sh -c cd /sys/fs/cgroup")
    assert output(lab, "cat /sys/fs/cgroup/cpu.max /sys/fs/cgroup/memory.max /proc/self/cgroup") == [
        "max 100000", "max", "0::/",
    ]
    assert output(lab, "tr '\\0' '\\n' < /proc/1/environ | grep ^PATH; cat /proc/1/maps | grep -c stack")[1] == "1"


def test_proc_describes_the_machine(lab: KubeletLab) -> None:
    assert output(lab, "grep -c ^processor /proc/cpuinfo; nproc") == ["4", "4"]
    assert output(lab, "awk '/MemTotal/ { print $2 }' /proc/meminfo") == ["8388608"]
    assert output(lab, "echo 1 > /proc/meminfo") == ["sh: can't create /proc/meminfo: Read-only file system"]
    lab.pod("busy", kube.container("main", image="polinux/stress", command=["stress"], args=["--cpu", "2"]))
    lab.run(180)
    average, *_ = output(lab, "cat /proc/loadavg")[0].split()
    assert 1.8 < float(average) < 2.3  # 95 % of the two programs after three minutes
    assert re.search(r"up 3 min,  0 users,  load average: [12]\.", output(lab, "uptime")[0])
    lab.delete("busy", 0)
    lab.run(120)
    assert float(output(lab, "cat /proc/loadavg")[0].split()[0]) < 0.5
