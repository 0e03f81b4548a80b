"""The files of hosts: the terminal, a chroot from a Pod and etcd's tools see the same."""

import pytest
from terminal_client import TerminalClient, fresh

pytestmark = pytest.mark.integration


@pytest.fixture(scope="module")
def terminal() -> TerminalClient:
    return fresh()


def test_the_tools_show_the_values_of_the_host(terminal: TerminalClient) -> None:
    machine = terminal.simulation.cluster.pods.nodes["cp-1"].machine
    user, memory, size = terminal.run("id -u; free -m | awk '/Mem/ {print $2}'; du -sb /var/lib | cut -f 1").split()
    assert (user, int(memory)) == ("0", machine.hardware.memory_bytes >> 20)
    assert int(size) > sum(map(machine.host.disk.size_bytes, machine.host.disk.list("/var/lib/etcd/"))) * 0.9
    used = "df -m / | awk 'NR == 2 {print $3}'"
    before, after = terminal.run(f"{used}; fallocate -l 1G /mnt/big; {used}; rm /mnt/big").split()
    assert int(after) - int(before) in (1024, 1025)


def test_a_snapshot_survives_cp_mv_tar_and_scp(terminal: TerminalClient) -> None:
    terminal.run("mkdir /backup; etcdctl snapshot save /backup/a.db")
    copies = "cp /backup/a.db b; mv b /mnt/c; tar cf t -C /mnt c; mkdir d; tar xf t -C d; scp -qr d cp-2:/srv/e"
    assert terminal.run(copies, limit_s=60) == ""
    hosts = terminal.simulation.kernel.hosts
    saved = hosts["cp-1"].disk.read("/backup/a.db")
    assert saved and hosts["cp-2"].disk.read("/srv/e/c") == saved


@pytest.mark.parametrize("line", [
    "echo x >> /etc/hostname", "rm /etc/kubernetes/pki/ca.key",
    "touch /var/lib/containerd/x",
])
def test_a_change_that_would_have_no_effect_fails(terminal: TerminalClient, line: str) -> None:
    assert "Read-only file system" in terminal.run(line)


def test_a_chroot_has_the_files_and_commands_of_the_terminal(terminal: TerminalClient) -> None:
    terminal.run("ssh worker-1 'echo one > /tmp/note'")
    same = "ls /etc/kubernetes | cat; systemctl is-active kubelet; crictl version"
    script = f"cat /tmp/note; echo two > /tmp/note; {same}; crictl pull redis; journalctl -u kubelet -n 1 | wc -l"
    terminal.run(f"kubectl debug node/worker-1 --image=busybox -- chroot /host sh -c '{script}'; sleep 40", limit_s=60)
    first, *middle, pulled, count = terminal.run("kubectl logs $(kubectl get pods -o name)").splitlines()
    assert ["two", *middle] == terminal.run(f"ssh worker-1 'cat /tmp/note; {same}'").splitlines()
    assert (first, count) == ("one", "1") and pulled.startswith("Image is up to date") and "active" in middle


def test_etcd_starts_from_a_data_directory_that_was_packed_and_moved_back() -> None:
    terminal = fresh()
    terminal.run("etcdctl put k v; systemctl stop etcd; tar czf /mnt/e.tgz -C /var/lib etcd; rm -r /var/lib/etcd")
    back = "tar xf /mnt/e.tgz -C /srv; cp -a /srv/etcd /opt/copy; mv /opt/copy /var/lib/etcd"
    assert terminal.run(f"{back}; systemctl start etcd 2>&1 | grep -v 'no systemd unit'; sleep 10") == ""
    assert terminal.run("etcdctl get k --consistency=s --print-value-only") == "v\n"
