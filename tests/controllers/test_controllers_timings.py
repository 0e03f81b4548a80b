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
from orrery.controllers import controller
from orrery.controllers.identity.certificate_approval import CertificateCleaner
from orrery.controllers.nodes.node_lifecycle import NodeLifecycleController
from orrery.controllers.nodes.node_ttl import ANNOTATION, NodeTtlController
from orrery.controllers.workloads.job_plan import backoff_ns
from orrery.kernel import SECOND
from orrery.machinery.objects import annotations_of
from orrery.machinery.resources import CERTIFICATESIGNINGREQUESTS, EVENTS, NODES, SERVICES
from orrery.machinery.time import parse_time
from orrery.node.proxy.conntrack import Conntrack
from orrery.node.proxy.endpoints import Endpoint


def ask_for_certificate(lab: RolloutLab) -> dict[str, Any]:
    spec = {"request": certificate_request("jane"), "signerName": "example.com/own", "usages": ["client auth"]}
    return lab.do(lab.api.create(CERTIFICATESIGNINGREQUESTS, {"metadata": {"name": "jane"}, "spec": spec}))


def test_events_and_answered_certificate_requests_last_an_hour() -> None:
    lab = RolloutLab(kinds=(CertificateCleaner,))
    request = ask_for_certificate(lab)
    denied = {"conditions": [{"type": "Denied", "status": "True", "reason": "No"}]}
    lab.do(lab.api.update(CERTIFICATESIGNINGREQUESTS, {**request, "status": denied}, "approval"))
    about = {"kind": "Pod", "namespace": "default", "name": "web"}
    lab.do(lab.api.create(EVENTS, kube.thing("Event", "web.1", involvedObject=about, reason="Seen")))
    counts = []
    for seconds in (3599, 2.5, 60):
        lab.run(seconds)
        counts.append([len(lab.do(lab.api.list(kind))[0]) for kind in (CERTIFICATESIGNINGREQUESTS, EVENTS)])
    assert counts == [[1, 1], [0, 1], [0, 0]], "events of one minute share a lease of etcd"


@pytest.mark.integration
def test_a_pending_certificate_request_lasts_a_day() -> None:
    lab = RolloutLab(kinds=(CertificateCleaner,))
    ask_for_certificate(lab)
    counts = []
    for seconds in (24 * 3600 - 1, 2.5):
        lab.run(seconds)
        counts.append(len(lab.do(lab.api.list(CERTIFICATESIGNINGREQUESTS))[0]))
    assert counts == [1, 0]


def test_a_job_waits_at_most_ten_minutes_for_its_next_pod() -> None:
    """As in Kubernetes' source; the page "Jobs" still says six."""
    waits_s = [backoff_ns(failures, 0, 0) / SECOND for failures in range(1, 9)]
    assert waits_s == [10, 20, 40, 80, 160, 320, 600, 600]


def test_in_a_large_zone_that_is_mostly_down_a_node_is_tainted_every_hundred_seconds() -> None:
    lab = RolloutLab(kinds=(NodeLifecycleController,))
    names = [f"n{number}" for number in range(51)]
    for name in names:
        lab.add_node(name)
    for _ in range(10):  # only five nodes report
        for name in names[:5]:
            ready = {"type": "Ready", "status": "True", "lastHeartbeatTime": lab.client.timestamp()}
            lab.do(lab.api.patch(NODES, name, {"status": {"conditions": [ready]}}, type="merge", subresource="status"))
        lab.run(40)
    taints = [taint for node in lab.do(lab.api.list(NODES))[0] for taint in node["spec"].get("taints", ())]
    times_ns = sorted(parse_time(taint["timeAdded"]) for taint in taints if taint["effect"] == "NoExecute")
    assert [(later - earlier) / SECOND for earlier, later in pairwise(times_ns)] == [100] * 3


def test_the_cache_time_of_kubelets_rises_above_a_hundred_nodes() -> None:
    lab = RolloutLab(kinds=(NodeTtlController,))
    seconds = []
    for number in range(101):
        lab.add_node(f"n{number}")
        if number >= 99:
            lab.run(10)
            seconds.append(annotations_of(lab.do(lab.api.get(NODES, f"n{number}")))[ANNOTATION])
    assert seconds == ["0", "15"]


@pytest.mark.integration
def test_a_resync_makes_controllers_look_again_and_write_nothing(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(controller, "MIN_RESYNC_PERIOD_NS", 100 * SECOND)
    lab = ClusterLab(default_config().replace(control_planes=control_plane_hosts(1)))
    lab.run(60)
    seen: list[Any] = []
    lab.kernel.trace.subscribe(seen.append)
    lab.run(150)
    assert {"deployment", "endpointslice"} <= {each.controller for each in seen if each.TYPE == "WorkChanged"}
    assert [each for each in seen if each.TYPE == "Reconciled"] == []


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


def test_a_lost_route_is_created_by_the_next_comparison_every_ten_seconds(lab: ClusterLab) -> None:
    routes, times_s = lab.cluster.pods.routes, []
    assert routes is not None
    lab.until(lambda: "worker-1" in routes.values(), 30)
    for _ in range(2):
        del routes[next(cidr for cidr, node in routes.items() if node == "worker-1")]
        lab.until(lambda: "worker-1" in routes.values(), 30)
        times_s.append(lab.now_s)
    assert times_s[1] - times_s[0] == pytest.approx(10, abs=0.3)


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
])
def test_a_tracked_connection_is_kept_for_the_time_of_its_state(protocol: str, state: str, seconds: int) -> None:
    table, key = Conntrack(), (protocol, "10.244.1.9", 40000, "10.96.0.10", 80)
    table.add(key, Endpoint("10.244.2.2", 80, "worker-2"), "default/web", 0)
    if state:
        table.change(key, state, 0)
    assert [len(table.entries(seconds * SECOND + more_ns)) for more_ns in (-1, 0)] == [1, 0]


def test_a_new_tracked_connection_displaces_the_expired_ones() -> None:
    table, endpoint = Conntrack(), Endpoint("10.244.2.2", 53, "worker-2")
    for second in range(100):
        table.add(("UDP", "10.244.1.9", 40000 + second, "10.96.0.10", 53), endpoint, "default/dns", second * SECOND)
    assert len(table.entries(0)) == 30, "asking about the past removes nothing"
