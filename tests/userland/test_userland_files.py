"""What the comparison with real programs cannot show: limits, volumes, and options that are not simulated."""

import pytest
from shell_lab import ShellLab

from orrery.userland.files.container import ContainerFiles
from orrery.userland.files.folders import MAX_FILE, Folder
from orrery.userland.files.interface import NOT_KEPT
from orrery.userland.files.layout import FileRules


def test_a_long_log_grows_on_and_only_its_end_can_be_read() -> None:
    lab = ShellLab()
    assert lab.files.write("/tmp/log", "x" * (MAX_FILE - 2) + "\n") == ""
    assert lab.run("echo >> /tmp/log; cat /tmp/log | wc -c") == (0, f"{MAX_FILE}\n")
    assert lab.run("cd /tmp; echo last >> log; cp log b; mv b c; tail -n 1 c; stat -c %s c") == (
        0, f"last\n{MAX_FILE + 5}\n"
    )
    for line in ("cat /tmp/log", "gzip /tmp/log", "tar cf /tmp/a.tar /tmp/log", "diff /tmp/log /tmp/c"):
        code, printed = lab.run(line)
        assert code and NOT_KEPT in printed, line


def test_tar_keeps_a_name_that_is_not_utf_8() -> None:
    packed = r"""cd /tmp; mkdir a b; touch "a/$(printf '\260\372')"; tar cf t a"""
    assert ShellLab().run(f"{packed}; tar xf t -C b; ls b/a | base64; head -c 516 t | tail -c 4 | base64") == (
        0, "sPoK\nYS+w+g==\n"
    )


def test_a_file_that_is_made_longer_does_not_pass_for_zeros() -> None:
    code, printed = ShellLab().run("cd /tmp; echo data > a; truncate -s 2M a; head -c 4 a")
    assert code == 1 and NOT_KEPT in printed


def test_dd_fills_a_volume_and_a_file_in_it_can_still_be_renamed() -> None:
    lab = ShellLab()
    lab.files.folder_at("/shared").capacity_bytes = 10 << 20
    code, printed = lab.run("dd if=/dev/zero of=/shared/a bs=1M")
    assert code == 1 and "No space left on device\n10+0 records in" in printed
    assert lab.run("mv /shared/a /shared/b; df /shared | awk '{print $5}'") == (0, "Use%\n100%\n")
    for line in ("cp /etc/passwd /shared", "tar cf /shared/t /etc/passwd", "mv /etc/passwd /shared"):
        code, printed = lab.run(line)
        assert code and "No space left on device" in printed, line
    assert lab.files.exists("/etc/passwd")


def test_containers_see_each_others_links_in_a_volume() -> None:
    volume = Folder()
    one, other = ContainerFiles(None, {"/a": volume}), ContainerFiles(None, {"/b": volume})
    assert (one.write("/a/v2", "new"), one.link("/a/now", "v2")) == ("", "")
    assert other.read("/b/now") == "new" and other.entries("/b") == ["now", "v2"]


def test_a_copy_of_a_config_map_can_be_read() -> None:
    lab = ShellLab()
    rules = FileRules(locked=frozenset({"/config"}), volumes=frozenset({"/config"}), version="..2026")
    lab.context.files = ContainerFiles({"/config/key": "value\n"}, rules=rules)
    copies = "cp -r /config /tmp/a; cp -rL /config /tmp/b; mkdir /tmp/c; cp /config/* /tmp/c"
    assert lab.run(f"{copies}; cat /tmp/?/key; find -L /config -name key | wc -l") == (0, "value\n" * 3 + "3\n")
    assert lab.run("rm /config/key") == (1, "rm: can't remove '/config/key': Read-only file system\n")


@pytest.mark.parametrize("line", [
    "ls -i", "ln /etc/passwd /tmp/b", "find / -regex x", "stat -c %i /tmp", "df -i", "tar cjf a /tmp",
    "dd conv=ucase", "ps -o nlwp", "kill -STOP 1", "date 0101", "TZ=KST-9 date", "uptime -p", "stress --hdd 1",
    "apt-get source x", "mount -t ext4 /dev/a /tmp -r", "usermod -s /bin/sh root", "sysctl -p",
])
def test_what_is_not_simulated_says_so_and_fails(line: str) -> None:
    code, printed = ShellLab("example.com/shop").run(line)
    assert code and "not simulated" in printed


@pytest.mark.parametrize("line", [
    "mkdir a; cp -r a a/b", "mkdir a; ln -s .. a/up; cp -rL a b", "mkdir a; ln -s . a/self; find -L a",
    "while mkdir a; do cd a; done; false", "rm -rf /", "rm -r /shared",
])
def test_endless_trees_and_mount_points_end_with_a_message(line: str) -> None:
    code, printed = ShellLab().run(f"cd /tmp; {line}")
    assert code == 1 and len(printed.splitlines()) < 5
