"""Images that nothing uses are deleted when the disk fills up, or when they are too old."""

from dataclasses import replace

import kube
import pytest
from kubelet_lab import KubeletLab

from orrery.kernel import MINUTE

pytestmark = pytest.mark.integration

USED, OLD, NEW = "nginx:1.27", "mysql:8", "httpd:2.4"


def images(lab: KubeletLab) -> str:
    """The names of the node's images."""
    found = lab.do(lab.kubelet.runtime.call("ListImages"))
    return " ".join(image.reference for image in found)


def pulled(lab: KubeletLab, name: str, image: str) -> None:
    """Pulls an image, and deletes the Pod that needed it."""
    lab.pod(name, kube.container("main", image=image, command=["true"]), restartPolicy="Never")
    lab.until(name, "Completed")
    lab.delete(name)


def test_above_the_high_threshold_unused_images_go_oldest_first_until_the_low_one() -> None:
    lab = KubeletLab(storage="10Gi")
    lab.pod("web", kube.container("main", image=USED))
    lab.until("web", "Running")
    pulled(lab, "old", OLD)
    lab.run(310)
    pulled(lab, "new", NEW)
    lab.run(300)
    assert "mysql" in images(lab) and "httpd" in images(lab), "there is enough room"
    lab.machine.hardware = replace(lab.machine.hardware, disk_bytes=lab.machine.disk_used_bytes() * 100 // 86)
    lab.run(310)
    assert "nginx" in images(lab) and "mysql" not in images(lab)


def test_a_disk_that_is_full_of_other_things_is_reported() -> None:
    lab = KubeletLab(eviction_hard={"memory.available": "100Mi"})
    command = ["sh", "-c", "fallocate -l 36G /data; sleep 99999"]
    lab.pod("writer", kube.container("main", image="busybox", command=command))
    lab.until("writer", "Running")
    lab.run(620)
    text = "\n".join(lab.events("worker-1"))
    for reason in ("FreeDiskSpaceFailed", "ImageGCFailed"):
        assert f"{reason}: Insufficient free disk space on the node's image filesystem (9" in text
    assert lab.word("writer") == "Running"


def test_images_that_are_unused_for_too_long_are_deleted_with_enough_room() -> None:
    lab = KubeletLab(image_most_ns=20 * MINUTE)
    lab.pod("web", kube.container("main", image=USED))
    lab.until("web", "Running")
    pulled(lab, "old", OLD)
    lab.run(15 * 60)
    assert "mysql" in images(lab)
    lab.run(15 * 60)
    assert "mysql" not in images(lab) and "nginx" in images(lab)
