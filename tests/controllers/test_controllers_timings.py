"""Documented times that need no kubelet, or take long. Others are in tests/cluster/test_cluster_timings.py."""

from itertools import pairwise
from typing import Any

import kube
import pytest
from certificate_requests import certificate_request
from cluster_lab import ClusterLab
from rollout_lab import RolloutLab

from orrery.cluster import default_config
from orrery.cluster.config import CloudConfig, control_plane_hosts
from orrery.controllers.certificate_approval import CertificateCleaner
from orrery.kernel import SECOND
from orrery.machinery.resources import CERTIFICATESIGNINGREQUESTS, EVENTS, SERVICES
from orrery.node.proxy.conntrack import Conntrack
from orrery.node.proxy.endpoints import Endpoint


def test_events_and_answered_certificate_requests_last_an_hour() -> None:
    lab = RolloutLab(kinds=(CertificateCleaner,))
    spec = {"request": certificate_request("jane"), "signerName": "example.com/own", "usages": ["client auth"]}
    request = lab.do(lab.api.create(CERTIFICATESIGNINGREQUESTS, {"metadata": {"name": "jane"}, "spec": spec}))
    denied = {"conditions": [{"type": "Denied", "status": "True", "reason": "No"}]}
    lab.do(lab.api.update(CERTIFICATESIGNINGREQUESTS, {**request, "status": denied}, "approval"))
    about = {"kind": "Pod", "namespace": "default", "name": "web"}
    lab.do(lab.api.create(EVENTS, kube.thing("Event", "web.1", involvedObject=about, reason="Seen")))
    counts = []
    for seconds in (3599, 2.5, 60):
        lab.run(seconds)
        counts.append([len(lab.do(lab.api.list(kind))[0]) for kind in (CERTIFICATESIGNINGREQUESTS, EVENTS)])
    assert counts == [[1, 1], [0, 1], [0, 0]], "events of one minute share a lease of etcd"


def gaps(events: list[Any]) -> list[float]:
    return [(later.time_ns - earlier.time_ns) / SECOND for earlier, later in pairwise(events)]


@pytest.fixture(scope="module")
def lab() -> ClusterLab:
    return ClusterLab(default_config().replace(control_planes=control_plane_hosts(1), cloud=CloudConfig()))


def test_kube_proxy_writes_its_rules_at_most_once_a_second(lab: ClusterLab) -> None:
    seen: list[Any] = []
    lab.kernel.trace.subscribe(seen.append)
    for number in range(15):
        lab.ask(lambda api, name=f"web-{number}": api.create(SERVICES, kube.service(name)))
        lab.run(0.3)
    writes = [each for each in seen if each.TYPE == "ProxyRulesChanged" and each.source == "worker-1/kube-proxy"]
    assert gaps(writes)[:3] == pytest.approx([1.02] * 3, abs=0.005), "iptables-restore takes 20 ms"


def test_the_cloud_is_asked_about_a_silent_node_every_five_seconds(lab: ClusterLab) -> None:
    lab.fault("hang-process", component="worker-2/kubelet")
    lab.run(60)
    seen: list[Any] = []
    lab.kernel.trace.subscribe(seen.append)
    lab.run(16)
    work = [each for each in seen if each.TYPE == "WorkChanged" and "cloud" in each.source and each.key == "worker-2"]
    pauses = [gap for gap, each in zip(gaps(work), work, strict=False) if each.change == "done"]
    assert len(pauses) >= 2 and pauses == pytest.approx([5] * len(pauses), abs=0.001)


@pytest.mark.parametrize(("protocol", "state", "seconds"), [
    ("TCP", "", 120), ("TCP", "ESTABLISHED", 24 * 3600), ("UDP", "", 30),
])  # fmt: skip
def test_a_tracked_connection_is_kept_for_the_time_of_its_state(protocol: str, state: str, seconds: int) -> None:
    table, key = Conntrack(), (protocol, "10.244.1.9", 40000, "10.96.0.10", 80)
    table.add(key, Endpoint("10.244.2.2", 80, "worker-2"), "default/web", 0)
    if state:
        table.change(key, state, 0)
    assert [len(table.entries(seconds * SECOND + more_ns)) for more_ns in (-1, 0)] == [1, 0]
