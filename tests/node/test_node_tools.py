"""Common tools in containers, with the output of busybox."""

import re
from collections.abc import Iterator
from functools import partial

import pytest
from kubelet_lab import KubeletLab
from shell_lab import ShellLab

from orrery.kernel import SECOND
from orrery.machinery.resources import PODS
from orrery.machinery.wire import ApiRequest
from orrery.node.traffic.access import NetworkAccess
from orrery.node.traffic.network import PodNetwork
from orrery.userland.system.hardware import Hardware


@pytest.mark.parametrize(("script", "written"), [
    ("which ls nobody; echo $?", "/bin/ls\n1\n"),
    ("echo -n hello | base64; echo aGVsbG8= | base64 -d", "aGVsbG8=\nhello"),
    ("seq 30 | base64 -w 0 | wc -c", "108\n"),
    ("echo Y | base64 -d", "base64: invalid input\n"),
    ("cd /tmp; realpath ../tmp/./a; touch a; realpath ../tmp/./a",
     "realpath: ../tmp/./a: No such file or directory\n/tmp/a\n"),
    ("cd /tmp; printf '1\\n2\\n' > a; printf '1\\n3\\n' > b; diff a b; echo $?",
     "--- a\n+++ b\n@@ -1,2 +1,2 @@\n 1\n-2\n+3\n1\n"),
    ("cd /tmp; echo 1 > a; cp a b; diff a b; echo $?; echo 2 > b; diff -q a b; cmp a b",
     "0\nFiles a and b differ\na b differ: char 1, line 1\n"),
    ("cd /tmp; seq 3 > a; echo x y > b; wc -lw a b", f"{3:9} {3:9} a\n{1:9} {2:9} b\n{4:9} {5:9} total\n"),
    ("cd /tmp; echo new > v2; ln -s v2 now; cat now; readlink now; echo more >> now; wc -l < v2; rm now; ls",
     "new\nv2\n2\nv2\n"),
    ("ln -s /tmp /tmp/x; ln -s /tmp/y /tmp/y; echo 1 > /tmp/x/a; cat /tmp/a /tmp/y",
     "1\ncat: can't open '/tmp/y': No such file or directory\n"),
    ("seq 3 > /tmp/a; less /tmp/a; more /tmp/a | tail -n 1; nl /tmp/a | head -n 1", "1\n2\n3\n3\n     1\t1\n"),
    ("echo abcdef | fold -w 4", "abcd\nef\n"),
    ("stat -c '%s %F' /etc/hostname; stat -c %n /none",
     "4 regular file\nstat: can't stat '/none': No such file or directory\n"),
    ("dd if=/dev/zero of=/tmp/big bs=1k count=10; stat -c %s /tmp/big; du /tmp",
     "10+0 records in\n10+0 records out\n10240\n16\t/tmp\n"),
    ("dd if=/dev/zero of=/tmp/big bs=1M count=10", "10+0 records in\n10+0 records out\n"),
    ("seq 9 > /tmp/a; gzip /tmp/a; ls /tmp; zcat /tmp/a.gz | tail -n 1; gunzip /tmp/a.gz; ls /tmp", "a.gz\n9\na\n"),
    ("chmod +x /none", "chmod: /none: No such file or directory\n"),
    ("echo 'echo hi' > /tmp/run; chmod +x /tmp/run; /tmp/run", "hi\n"),
    ("vi /etc/hostname; echo $?",
     "vi: the editor opens only when you type its command in the page's terminal, not in a script or pipe; "
     "change files with sed -i or cat > FILE\n1\n"),
    ("traceroute 10.0.0.1", "traceroute: this command is not simulated\n"),
    ("id -u; id -un; nproc", "0\nroot\n2\n"),
    ("free -m | awk '/Mem/ {print $2, $4}'; df -h / | tail -n 1 | awk '{print $2, $6}'", "1024 1024\n10.0G /\n"),
    ("mount | grep shared", "/dev/vda1 on /shared type ext4 (rw,relatime)\n"),
    ("top -b -n 1 | wc -l", "4\n"),
])
def test_a_tool_prints_what_the_one_of_busybox_does(script: str, written: str) -> None:
    hardware = Hardware(cpus=2, memory_bytes=1 << 30, disk_bytes=10 << 30)
    lab = ShellLab(files={"/etc/hostname": "web\n"}, hardware=hardware)
    assert lab.run(script)[1] == written


def test_temporary_files_have_different_names() -> None:
    lab = ShellLab()
    code, written = lab.run("mktemp; mktemp; mktemp -d /tmp/work.XXXXXX; ls /tmp")
    first, second, folder, *there = written.splitlines()
    assert code == 0 and re.fullmatch(r"/tmp/tmp\.\w{6}", first) and first != second
    assert sorted([first, second, folder]) == sorted(f"/tmp/{name}" for name in there)
    assert lab.run("mktemp /tmp/x") == (1, "mktemp: bad template '/tmp/x': it must end with XXXXXX\n")


def test_usleep_and_watch_take_their_time() -> None:
    lab = ShellLab()
    assert lab.run("usleep 2500000") == (0, "") and lab.took_s == pytest.approx(2.5, abs=0.1)
    lab.kernel.call_at(lab.kernel.now_ns + 5 * SECOND, lab.files.write, "/tmp/a", "")
    with pytest.raises(TimeoutError):
        lab.run("watch 'ls /tmp >> /shared/seen; echo . >> /shared/seen'", limit_s=7)
    assert lab.files.read("/shared/seen") == ".\n.\n.\na\n.\n"


def test_images_have_only_their_own_tools() -> None:
    assert {name: ShellLab("nginx").run(name)[0] for name in ("vi", "free", "netstat", "traceroute")} == dict.fromkeys(
        ("vi", "free", "netstat", "traceroute"), 127
    )
    assert ShellLab("nginx").run("which base64") == (0, "/usr/bin/base64\n")
    assert "only when you type its command" in ShellLab("example.com/shop").run("nano x")[1]


@pytest.fixture(scope="module")
def lab() -> Iterator[KubeletLab]:
    lab = KubeletLab()
    network = PodNetwork()
    network.add(lab.machine, "10.244.1.0/24")
    lab.machine.network_stack = partial(NetworkAccess, network, lab.machine.host)
    yield lab


def test_ping_reaches_pods_and_reports_lost_packets(lab: KubeletLab) -> None:
    lab.pod("web", {"name": "main", "image": "nginx"})
    lab.until("web", "Running")
    ip = lab.see("web")["status"]["podIP"]
    script = f"httpd -p 80; netstat -tln; ping -c 2 {ip}; ping -c 1 -W 2 10.244.1.99; ping -c 1 nobody"
    lab.pod("client", {"name": "main", "image": "busybox", "command": ["sh", "-c", script]}, restartPolicy="Never")
    lab.run(30)
    path, admins = PODS.path("default", "client", "log"), ("system:masters",)
    request = ApiRequest("GET", path, {}, {}, None, "kubernetes-admin", admins)
    written = str(lab.do(lab.api.request(request)).body)
    assert "tcp        0      0 0.0.0.0:80              0.0.0.0:*               LISTEN      \n" in written
    assert f"PING {ip} ({ip}): 56 data bytes\n64 bytes from {ip}: seq=0 ttl=64 time=" in written
    assert "2 packets transmitted, 2 packets received, 0% packet loss\nround-trip min/avg/max = " in written
    assert "1 packets transmitted, 0 packets received, 100% packet loss\n" in written
    assert written.endswith("ping: bad address 'nobody'\n")
