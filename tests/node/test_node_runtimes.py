"""The differences between container runtimes.

Sources: "Container Runtimes" in Kubernetes' documentation; "Live restore" in Docker's; CRI-O's crio.conf and the list
of aliases in containers/shortnames.
"""

import re
from pathlib import Path

import kube
import pytest
from kubelet_lab import KubeletLab

from orrery.machinery.workloads.runtimes import RUNTIMES, is_unknown_short_name


@pytest.mark.parametrize(
    ("image", "is_unknown"),
    [
        ("nginx", True), ("nginx:1.27", True), ("bitnami/redis", True), ("alpine:3", False), ("localhost/app", False),
        ("docker.io/library/nginx", False), ("registry.k8s.io/pause:3.10", False), ("host:5000/app", False),
    ],
)
def test_cri_o_does_not_guess_the_registry_of_a_short_name(image: str, is_unknown: bool) -> None:
    assert is_unknown_short_name(RUNTIMES["cri-o"], image) == is_unknown
    assert not is_unknown_short_name(RUNTIMES["containerd"], image)


def test_the_examples_name_their_images_so_that_cri_o_finds_them() -> None:
    texts = [path.read_text() for path in (Path(__file__).parents[2] / "examples").glob("*.yaml")]
    images = [image for text in texts for image in re.findall(r'\bimage: "?([^\s",}]+)', text)]
    assert len(images) > 10
    assert [image for image in images if is_unknown_short_name(RUNTIMES["cri-o"], image)] == []


def test_a_pod_with_a_short_image_name_does_not_start_on_cri_o() -> None:
    lab = KubeletLab(runtime="cri-o")
    assert lab.node()["status"]["nodeInfo"]["containerRuntimeVersion"].startswith("cri-o://1.37")
    lab.pod("short", kube.container(image="nginx:1.27"))
    lab.until("short", "ImageInspectError")
    assert any('short-name "nginx:1.27" did not resolve to an alias' in line for line in lab.events("short"))
    lab.pod("full", kube.container(image="docker.io/library/nginx:1.27"))
    lab.until("full", "Running")
    assert lab.container("full")["containerID"].startswith("cri-o://")


@pytest.mark.parametrize(("runtime", "restarts"), [("containerd", 0), ("cri-o", 0), ("docker", 1)])
def test_only_docker_takes_its_containers_with_it(runtime: str, restarts: int) -> None:
    lab = KubeletLab(runtime=runtime)
    lab.pod("web", kube.container(image="docker.io/library/nginx:1.27"))
    lab.until("web", "Running")
    daemon = f"worker-1/{RUNTIMES[runtime].process}"
    lab.fault("crash-process", component=daemon)
    lab.run(5)
    lab.fault("restart-process", component=daemon)
    lab.run(30)
    lab.until("web", "Running")
    assert lab.container("web")["restartCount"] == restarts
