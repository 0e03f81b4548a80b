"""A node with a shutdown grace period ends its Pods before it powers off."""

import re

import kube
import pytest
from kubelet_lab import KubeletLab

from orrery.cluster import ConfigError, parse
from orrery.kernel import SECOND
from orrery.machinery.objects import find_condition
from orrery.machinery.resources import PRIORITYCLASSES
from orrery.machinery.time import parse_time
from orrery.node.kubelet.config import ShutdownPeriod


def test_pods_end_before_the_machine_does_critical_ones_last() -> None:
    lab = KubeletLab(shutdown_ns=30 * SECOND, critical_ns=10 * SECOND)
    command = ["sh", "-c", "trap 'sleep 5; exit 0' TERM; while true; do sleep 1; done"]
    container = kube.container("main", image="busybox", command=command)
    lab.pod("usual", container)
    lab.pod("critical", container, priorityClassName="system-node-critical", priority=2000001000)
    lab.until("usual", "Running")
    lab.until("critical", "Running")
    lab.machine.power_off(reboot=True)
    lab.run(3)
    ready = find_condition(lab.node(), "Ready")
    assert ready is not None and ready["message"] == "node is shutting down"
    lab.pod("late", container)
    lab.until("late", "NodeShutdown")
    lab.run(40)
    assert lab.worker.boots == 2
    ended = [lab.container(name)["state"]["terminated"]["finishedAt"] for name in ("usual", "critical")]
    assert parse_time(ended[1]) - parse_time(ended[0]) >= 5 * SECOND
    for name in ("usual", "critical"):
        status = lab.see(name)["status"]
        assert status["reason"] == "Terminated"
        assert status["message"] == "Pod was terminated in response to imminent node shutdown."


def test_pods_end_in_the_order_of_their_priorities() -> None:
    periods = (ShutdownPeriod(1000, 4 * SECOND), ShutdownPeriod(0, 20 * SECOND), ShutdownPeriod(5000, 10 * SECOND))
    lab = KubeletLab(shutdown_periods=periods)
    command = ["sh", "-c", "trap 'sleep 8; exit 0' TERM; while true; do sleep 1; done"]
    for name, priority in (("low", -5), ("usual", 10), ("middle", 1000), ("high", 9000)):
        kind = {"apiVersion": "scheduling.k8s.io/v1", "kind": "PriorityClass", "metadata": {"name": name}}
        lab.do(lab.api.create(PRIORITYCLASSES, {**kind, "value": priority}))
        lab.pod(name, kube.container("main", image="busybox", command=command), priorityClassName=name)
        lab.until(name, "Running")
    lab.machine.power_off(reboot=True)
    lab.run(60)
    ended = {name: lab.container(name)["state"]["terminated"] for name in ("low", "usual", "middle", "high")}
    times = {name: parse_time(state["finishedAt"]) // SECOND for name, state in ended.items()}
    assert max(times["low"], times["usual"]) < times["middle"] < times["high"]
    assert [ended[name]["exitCode"] for name in ("usual", "middle", "high")] == [0, 137, 0], "4 s are not enough"


def test_a_kubelet_configuration_applies_to_all_nodes() -> None:
    text = (
        "apiVersion: kubelet.config.k8s.io/v1beta1\nkind: KubeletConfiguration\nmaxPods: 50\nshutdownGracePeriod: 30s\n"
        "evictionHard: {memory.available: 500Mi, nodefs.inodesFree: 5%}\ncgroupDriver: systemd\n"
    )
    assert parse(text).kubelet == {
        "pods_most": 50, "shutdown_ns": 30 * SECOND,
        "eviction_hard": {"memory.available": "500Mi", "nodefs.inodesFree": "5%"},
    }


def test_settings_for_shutdown_and_images_are_checked() -> None:
    head = "apiVersion: kubelet.config.k8s.io/v1beta1\nkind: KubeletConfiguration\n"
    text = f"{head}shutdownGracePeriodByPodPriority: [{{priority: 1000, shutdownGracePeriodSeconds: 30}}]\n"
    assert parse(text).kubelet == {"shutdown_periods": (ShutdownPeriod(1000, 30 * SECOND),)}
    for more, why in (
        ("shutdownGracePeriodByPodPriority: [{priority: 1, shutdownGracePeriodSeconds: 1}]\nshutdownGracePeriod: 3s",
         "replaces shutdownGracePeriod"),
        ("imageGCHighThresholdPercent: 70", "imageGCLowThresholdPercent (80) must be below"),
        ("imageMaximumGCAge: 1m", "must be longer than imageMinimumGCAge"),
    ):
        with pytest.raises(ConfigError, match=re.escape(why)):
            parse(head + more + "\n")
