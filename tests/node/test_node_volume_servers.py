"""Volumes of FlexVolume drivers and of storage servers: what can fail, and what is tried again."""

from types import SimpleNamespace

import pytest
from parts_lab import DOUBLING, PartsLab, pauses, pod

from orrery.kernel import SECOND
from orrery.machinery.objects import Document
from orrery.machinery.storage.flex_volumes import FlexFailed
from orrery.node.containerd.host_root import root_of
from orrery.node.kubelet.volumes.flex_drivers import FLEX_DRIVERS, FlexDrivers
from orrery.node.kubelet.volumes.flex_volumes import FlexVolumes
from orrery.node.kubelet.volumes.storage_servers import ServerConnection, server_problem
from orrery.userland.files.identity import FilePermissions


def install(lab: PartsLab, script: str) -> None:
    root, path = root_of(lab.machine), f"{FLEX_DRIVERS}/example.com~lvm/lvm"
    root[path] = f"""#!/bin/sh\nok() {{ echo '{{"status": "Success"}}'; exit; }}\n{script}\n"""
    root.access[path] = FilePermissions()


@pytest.mark.parametrize(("script", "result"), [
    ("ok", "{'status': 'Success'}"), ("true", "unexpected end of JSON input"),
    ("echo no", "invalid character 'n' looking for beginning of value"),
    ("echo '{} xy'", "invalid character 'x' after top-level value"), ("""echo '{"status": "Not supported"}'""", "None"),
    ("""echo '{"status": "Failure", "message": "m"}'""", "init command failed, status: Failure, reason: m"),
    ("echo 1", "status: , reason: "),
    ("""echo '{"status": "Unknown"}'""", "status: Unknown"), ("(ok); exit 3", "exit status 3"),
    ("sleep 9999", "Timeout"),
    *((f"{command} 2>/dev/null; exit_code=$?; (ok); exit $exit_code", result) for command, result in (
        ("mount -t tmpfs none /mnt && umount /mnt", "Success"), ("mount -t zfs none /mnt", "status 32"),
        ("mount -t ext4 none /mnt", "status 32"),
        ("umount /mnt", "status 32"), ("mount --bind /etc /mnt", "Success"),
        ("mount -o ro,bind /none /mnt", "status 32"), ("mount --bind / /mnt", "status 32"),
        ("mount -t nfs nfs.example.com:/a:b /mnt", "Success"), ("mount -t nfs4 unknown:/a /mnt", "status 32"),
        ("mount /mnt", "exit status"),
        ("mount -t tmpfs a b c", "exit status"),
    )),
])
def test_the_answer_of_a_flex_driver(script: str, result: str) -> None:
    lab = PartsLab()
    install(lab, script)
    assert result in str(lab.outcome(FlexDrivers(lab.process, lab.machine).call("example.com/lvm", "init")))


@pytest.mark.parametrize(
    ("failing", "step"),
    [("waitforattach", "WaitForAttach"), ("mountdevice", "MountDevice"), ("mount", "SetUp"), ("unmount", "")]
)
def test_a_flex_volume_reports_the_step_that_fails_and_repeats_unmounting(failing: str, step: str) -> None:
    lab = PartsLab()
    install(lab, f"""[ $1 = init ] && ok; [ $1 = {failing} ] && exit; echo '{{"status": "Not supported"}}'""")
    volumes, source = FlexVolumes(lab.api, lab.machine), {"driver": "example.com/lvm"}
    found = lab.outcome(volumes.mount(pod(), "v", source, lambda disk: "/dev/a", is_read_only=False))
    assert isinstance(found, FlexFailed) and f"MountVolume.{step} failed" in str(found) if step else found.takes_group
    if not step:
        assert "get secret default/s" in str(
            lab.outcome(volumes.mount(pod("b"), "v", source | {"secretRef": {"name": "s"}}, str, is_read_only=False))
        )
        lab.start(volumes.unmount("a"))
        lab.run(400)
        assert pauses(lab.logged("TearDown failed"))[2:] == DOUBLING[2:] and len(lab.machine.mounts) == 2
        install(lab, "ok")
        lab.run(122)
        assert not lab.machine.mounts


@pytest.mark.parametrize(("source", "text", "seconds"), [
    *(
        ({"nfs": {"server": name, "path": "/"}}, "", 0)
        for name in ("10.0.0.9", "nfs.example.com", "localhost", "server", "10.0.0.11")
    ),
    (
        {"nfs": {"server": "unknown", "path": "/"}},
        "Output: mount.nfs: Failed to resolve server unknown: Name or service not known", 0
    ),
    ({"nfs": {"server": "10.0.0.77", "path": "/a"}, "mountOptions": ["soft"]}, "-t nfs -o soft 10.0.0.77:/a", 127),
    ({"nfs": {"server": "10.0.0.77", "path": "/a"}}, "Output: mount.nfs: Connection timed out", 127),
    ({"iscsi": {"targetPortal": "unknown", "portals": ["server"]}}, "", 0),
    ({"iscsi": {"targetPortal": "unknown:99999"}}, "unknown:99999 output: iscsiadm: Cannot resolve", 0),
    ({"iscsi": {"targetPortal": "10.0.0.77:100000"}}, ":3260 output: iscsiadm: cannot make connection", 127),
])
def test_a_storage_server_is_found_by_the_node(source: Document, text: str, seconds: int) -> None:
    lab = PartsLab()
    found = lab.outcome(server_problem(lab.process, lab.machine, "a", "v", source))
    assert text in found and bool(text) == bool(found) and round(lab.now_s) == seconds


@pytest.mark.parametrize(
    ("is_soft", "back_s", "result"), [(False, 500, (True, 501)), (True, 500, (False, 180)), (True, 10, (True, 12))]
)
def test_only_a_soft_mount_gives_up_when_its_server_is_gone(
    is_soft: bool, back_s: int, result: tuple[bool, int]
) -> None:
    lab = PartsLab()
    connection, server = ServerConnection(
        lab.machine, "server", 2049, is_soft=is_soft
    ), lab.kernel.network.resolve("server")
    lab.machine.pod_network = SimpleNamespace()
    assert lab.outcome(connection.open(lab.process)) == "" and connection.answers()
    server.crash()
    lab.process.call_later(back_s * SECOND, server.start)
    assert (lab.outcome(connection.reconnect(lab.process)), round(lab.now_s)) == result
