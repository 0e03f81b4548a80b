"""The rules of the stand-in for images that Orrery does not know."""

from typing import Any

import kube
import pytest
from kubelet_lab import KubeletLab
from shell_lab import ShellLab

from orrery.images.catalogue import Catalogue
from orrery.kernel import in_korean
from orrery.machinery.resources import PODS
from orrery.userland.container_image import ContainerImage, ContainerPurpose
from orrery.userland.image import parse_reference

APP = "example.com/team/shop:2"


def image(name: str = APP, **use: Any) -> ContainerImage:
    return Catalogue().find(parse_reference(name), ContainerPurpose(**use))


@pytest.mark.parametrize(("use", "ports"), [
    ({}, ()),
    ({"args": ("--port=81", "--db-port=5432")}, (81,)),
    ({"ports": (1, 2), "args": ("--tls-port=3", "--admin=:4", "--peer=other:5")}, (1, 2, 3, 4)),
    ({"ports": (1,), "environment": {"ADMIN_PORT": "2", "DB_PORT": "3", "DB_HOST": "db", "WEB_PORT": "tcp://a:4"}},
     (1, 2)),
])
def test_its_ports_come_from_the_pod(use: dict[str, Any], ports: tuple[int, ...]) -> None:
    found = image(**use)
    assert found.ports == ports
    assert (", ".join(map(str, ports)) or "every free port") in found.note and "대체" in in_korean(found.note)


def test_only_a_mirror_has_the_official_image() -> None:
    assert image("mirror.example.com/library/ubuntu").described and image("registry.k8s.io/busybox").described
    assert not image("team/ubuntu:tools").described and image("team/ubuntu:tools").has_client("curl")
    assert image("team/redis", ports=(6379,)).imitation is image("redis").imitation
    assert image("team/nginx", ports=(8080,)).is_stand_in
    assert not image("team/nginx", ports=(8080,), mounts=("/etc/nginx/conf.d",)).is_stand_in


@pytest.mark.parametrize(("script", "works"), [
    (". /opt/shop/lib.sh && ls /app/static && test -x /usr/bin/shop && test -d /opt/shop/data", True),
    ("cp /etc/shop.conf /shared/ && cp -r /plugins /shared/p && test -f /shared/shop.conf -a -d /shared/p", True),
    ("cp /usr/bin/shop /shared/shop && /shared/shop", True),
    ("cp /shared/none /tmp/", False), ("cp /tmp/none /shared/", False), ("ls /var/ready", False),
    ("touch /app/ready; rm /app/ready; test -f /app/ready", False),
])
def test_files_of_its_image_are_assumed_to_exist(script: str, works: bool) -> None:
    code, printed = ShellLab(APP, assumes=True).run(script)
    assert (code == 0) == works, printed
    assert ShellLab("debian").run(script)[0] != 0


@pytest.fixture(scope="module")
def lab() -> KubeletLab:
    lab = KubeletLab()

    def app(name: str = "app", **more: Any) -> Any:
        return kube.container(name, APP, **more)

    def probe(path: str, port: int) -> dict[str, Any]:
        return {"readinessProbe": {"httpGet": {"path": path, "port": port}, "periodSeconds": 1}}

    job = {"ownerReferences": [{"apiVersion": "batch/v1", "kind": "Job", "name": "j", "uid": "1", "controller": True}]}
    ends = app(command=["sh", "-c", "shop check && shop migrate && id -u"]), app("bare", args=["report"])
    lab.do(lab.api.create(PODS, kube.pod("job", *ends, metadata=job, nodeName="worker-1", restartPolicy="Never")))
    first = [app("sidecar", restartPolicy="Always", ports=[{"containerPort": 90}]), app("first")]
    lab.pod("server", app(**probe("/", 1234)), initContainers=first, securityContext={"runAsNonRoot": True})
    lab.pod("absent", app(**probe("/no-such", 80)))
    lab.pod("shared", app(), kube.container("web", "httpd:2"), app("idle", args=["tail", "-f", "/dev/null"]))
    lab.run(20)
    return lab


def test_it_ends_in_a_job_runs_as_root_and_explains_itself_once(lab: KubeletLab) -> None:
    assert lab.word("job") == "Completed"
    note, user = lab.lines("job")
    assert "not simulated" in note and "exits successfully" in note and user == "0"


def test_it_ends_as_an_init_container_but_not_as_a_sidecar(lab: KubeletLab) -> None:
    sidecar, first = lab.see("server")["status"]["initContainerStatuses"]
    assert "running" in sidecar["state"] and first["state"]["terminated"]["exitCode"] == 0
    assert lab.container("server")["ready"]
    (note,) = lab.lines("server")
    (setup,) = [each.setup for each in lab.traced("ContainerChanged")
                if each.setup and (each.pod, each.container) == ("default/server", "app")]
    assert setup["uid"] > 0 and note == f"[orrery] {setup['note']}"


def test_a_path_that_says_so_does_not_exist(lab: KubeletLab) -> None:
    assert any("statuscode: 404" in line for line in lab.events("absent"))


def test_it_leaves_a_port_to_a_real_server(lab: KubeletLab) -> None:
    running = lab.machine.containers_of(lab.see("shared")["metadata"]["uid"])
    assert [[each.launch.container for each in running if each.accepts(port)] for port in (80, 81)] == [
        ["web"], ["app"],
    ]
