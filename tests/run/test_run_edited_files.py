"""A run file that somebody has edited is refused with the place of the mistake, before a cluster is built."""

import json
from pathlib import Path

import pytest

from orrery.cluster import EXAMPLES, default_config, load
from orrery.run.documents import RunError, new_run, read_run, to_text

RUN = to_text(new_run(1, default_config().replace(name="edited"), 0))


@pytest.mark.parametrize(("path", "value", "problem"), [
    ("epoch_s", -2**31, "epoch_s"), ("epoch_s", 2**53, "epoch_s"), ("until_ns", 2**63, "until_ns"),
    ("config/control_planes", [], "control_planes: must not be empty"),
    ("config/control_planes/0/name", "한 글", "is not a host name"),
    ("config/workers/0/ip", "10.0.0", r"workers\[0].ip: .* is not an IPv4 address"),
    ("config/workers/0/ip", "10.0.0.22", "is used by the hosts"),
    ("config/workers/0/cpu", "four", r"workers\[0].cpu: .four. is not a positive quantity"),
    ("config/workers/0/runtime", "", r"workers\[0].runtime"),
    ("config/workers/0/kubelet", {"x": 1}, "is not a setting of the kubelet"),
    ("config/kubelet", {"pods_most": "many"}, "kubelet.pods_most: must be a value such as 110"),
    ("config/kubernetes_version", "", "kubernetes_version"), ("config/pod_subnet", "10.244.0.0/23", "too small"),
    ("config/service_subnet", "x", "service_subnet"), ("config/pod_subnet_ipv6", "x", "pod_subnet_ipv6"),
    ("config/latency/lan_jitter_ns", -1, "latency.lan_jitter_ns"), ("config/etcd_flags/metrics_urls", "", "metrics"),
    ("config/etcd_flags/metrics_urls", "http://127.0.0.1:0", "settings of etcd"),
    ("config/workers/0/storage", "0Gi", "not a positive quantity"),
    ("config/tls/0", "SSL", "tls"), ("config/scheduler", {"x": "y"}, "scheduler"), ("config/objects", [{}], "objects"),
])
def test_a_value_that_the_cluster_cannot_use_is_refused(path: str, value: object, problem: str) -> None:
    place = run = json.loads(RUN)
    *steps, last = (int(step) if step.isdigit() else step for step in path.split("/"))
    for step in steps:
        place = place[step]
    place[last] = value
    with pytest.raises(RunError, match=problem):
        read_run(json.dumps(run)).cluster()


@pytest.mark.parametrize("path", sorted(EXAMPLES.glob("*.yaml")), ids=lambda path: path.stem)
def test_the_run_of_every_example_cluster_is_accepted(path: Path) -> None:
    assert read_run(to_text(new_run(1, load(path), 0))).cluster().node_names == load(path).node_names


def test_the_keys_inside_a_setting_of_the_kubelet_are_free() -> None:
    config = default_config().replace(kubelet={"system_reserved": {"memory": "1Gi"}})
    assert read_run(to_text(new_run(1, config, 0))).cluster() == config
