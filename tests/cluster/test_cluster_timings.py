"""Times that Kubernetes documents, measured in one run from what the components write to etcd.

Sources, in Kubernetes' documentation: "Nodes" and "Leases" (heartbeats), "Taints and Tolerations", "Jobs",
"Deployments" (progressDeadlineSeconds), "Horizontal Pod Autoscaling", and the flags of kube-controller-manager.
The kubelet's own times are in tests/node/test_node_timings.py.
"""

from __future__ import annotations

from collections.abc import Callable
from itertools import pairwise
from math import ceil
from typing import Any

import kube
import orjson
import pytest
from cluster_lab import ClusterLab

from orrery.cluster import default_config
from orrery.cluster.config import control_plane_hosts
from orrery.etcd.events import EtcdApplied
from orrery.kernel import DEFAULT_EPOCH_S, SECOND
from orrery.machinery.objects import condition_is_true, dig, find_condition
from orrery.machinery.resources import DEPLOYMENTS, HORIZONTALPODAUTOSCALERS, JOBS, NODES, PODS
from orrery.machinery.time import parse_time

pytestmark = pytest.mark.integration

Write = tuple[float, dict[str, Any] | None]
STUCK = "deployments/default/stuck"
LOST = "worker-2"
MUTE = ("mute-1", "mute-2")  # Nodes without a kubelet
FAILS = kube.container(image="busybox", command=["sh", "-c", "exit 1"])


class Timeline(ClusterLab):
    """`writes` has the versions of each object by key, None for its deletion, with their times in seconds."""

    def __init__(self, **kubelet: Any) -> None:
        self.writes: dict[str, list[Write]] = {}
        self.syncs: dict[str, list[float]] = {}  # by key: when a controller began to work on it
        self.check_s = 0.0  # of the last check that found a silent node
        super().__init__(default_config().replace(control_planes=control_plane_hosts(1), kubelet=kubelet))

    def _mark(self, event: Any) -> None:
        super()._mark(event)
        if event.TYPE == "FlowStarted" and "is silent" in event.title:
            self.check_s = self.now_s
        if event.TYPE == "WorkChanged" and event.change == "taken":
            self.syncs.setdefault(event.key, []).append(self.now_s)
        if type(event) is EtcdApplied:
            for key, value, _, _ in event.puts:
                if value.startswith("{"):
                    self.writes.setdefault(key, []).append((self.now_s, orjson.loads(value)))
            for key in event.deletes:
                self.writes.setdefault(key, []).append((self.now_s, None))

    def of(self, key: str) -> list[Write]:
        return self.writes[f"/registry/{key}"]

    def first(self, key: str, holds: Callable[[dict[str, Any]], Any]) -> float:
        """When the object was first like this."""
        return next(at_s for at_s, obj in self.of(key) if obj is not None and holds(obj))

    def gone(self, key: str) -> float:
        return next(at_s for at_s, obj in self.of(key) if obj is None)


@pytest.fixture(scope="module")
def timeline() -> Timeline:
    lab = Timeline()
    lab.ask(lambda api: api.patch(NODES, LOST, {"spec": {"unschedulable": True}}, type="merge"))  # only for `lost`
    template = {"spec": {"restartPolicy": "Never", "containers": [FAILS]}}
    ends = {"spec": {"restartPolicy": "Never", "containers": [kube.container(image="busybox", command=["true"])]}}
    target = {"apiVersion": "apps/v1", "kind": "Deployment", "name": "stuck"}
    for kind, obj in (
        (PODS, kube.pod("orphan", nodeName="nowhere")),
        (PODS, kube.pod("lost", nodeName=LOST)),
        *((NODES, {"metadata": {"name": name}}) for name in MUTE),
        (JOBS, kube.thing("Job", "fails", version="batch/v1", spec={"backoffLimit": 3, "template": template})),
        (JOBS, kube.thing("Job", "ends", version="batch/v1", spec={"ttlSecondsAfterFinished": 60, "template": ends})),
        (DEPLOYMENTS, kube.workload("Deployment", "stuck", kube.container(image="nosuch"))),
        (HORIZONTALPODAUTOSCALERS, kube.thing("HorizontalPodAutoscaler", "scaler", version="autoscaling/v2",
                                              spec={"maxReplicas": 3, "scaleTargetRef": target})),
    ):
        lab.ask(lambda api, kind=kind, obj=obj: api.create(kind, obj))
    claim = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}
    lab.make(
        kube.thing("ResourceQuota", "quota", spec={"hard": {"secrets": "9"}}),
        kube.thing("PersistentVolumeClaim", "unbound", spec={**claim, "storageClassName": ""}),
    )
    lab.run(20)
    lab.make(kube.pod("later", nodeName="elsewhere"))
    lab.fault("crash-host", host=LOST)
    lab.run(640)
    return lab


def gaps(times: list[float]) -> list[float]:
    return [later - earlier for earlier, later in pairwise(times)]


def renewals(key: str) -> Callable[[Timeline], list[float]]:
    return lambda run: gaps([at_s for at_s, _ in run.of(key)][3:8])


def node_is(status: str) -> Callable[[dict[str, Any]], bool]:
    return lambda node: (find_condition(node, "Ready") or {}).get("status") == status


def recorded_s(timestamp: str) -> float:
    """A time in an object. It has whole seconds, and controllers count from it."""
    return parse_time(timestamp) / SECOND - DEFAULT_EPOCH_S


def next_check(run: Timeline, at_s: float, period_s: int) -> float:
    """When a controller with this period first looks after a time. The controllers have started together, soon after
    their election, and a whole number of periods before any check of the nodes."""
    elected_s = next(each.time_ns for each in run.marks if "controller-manager" in getattr(each, "lease", "")) / SECOND
    began_s = elected_s + (run.check_s - elected_s) % 5
    return began_s + ceil((at_s - began_s) / period_s) * period_s


def startup(run: Timeline) -> list[float]:
    """Checks are 5 s apart; the first one after a minute marks a Node that has never reported."""
    key = f"minions/{MUTE[0]}"
    created_s = recorded_s(dig(run.of(key)[0][1], "metadata", "creationTimestamp"))
    return [run.first(key, node_is("Unknown")) - next_check(run, created_s, 5)]


def is_tainted(node: dict[str, Any]) -> bool:
    return any(taint["effect"] == "NoExecute" for taint in dig(node, "spec", "taints", default=()))


def eviction_rate(run: Timeline) -> list[float]:
    """Between the taints of two Nodes that failed together."""
    return gaps(sorted(run.first(f"minions/{name}", is_tainted) for name in MUTE))


def silence(run: Timeline) -> list[float]:
    """From the check that saw the last heartbeat."""
    last_s = [at_s for at_s, _ in run.of(f"leases/kube-node-lease/{LOST}")][-1]
    marked_s = run.first(f"minions/{LOST}", node_is("Unknown"))
    return [marked_s - next_check(run, last_s, 5)]


def toleration(run: Timeline) -> list[float]:
    deleted_s = run.first("pods/default/lost", lambda pod: "deletionTimestamp" in pod["metadata"])
    return [deleted_s - run.first(f"minions/{LOST}", is_tainted)]


def orphans(run: Timeline) -> list[float]:
    """Between the deletions of Pods without a Node that were made one period apart."""
    return [run.gone("pods/default/later") - run.gone("pods/default/orphan")]


def quarantine(run: Timeline) -> list[float]:
    """From the check that first missed the Pod's Node. The checks are 20 s apart."""
    return [run.gone("pods/default/orphan") - next_check(run, run.of("pods/default/orphan")[0][0], 20)]


def resyncs(name: str) -> Callable[[Timeline], list[float]]:
    """Between a controller's last looks at an object that does not change."""
    return lambda run: gaps(next(times for key, times in run.syncs.items() if key.endswith(name)))[-1:]


def time_to_live(run: Timeline) -> list[float]:
    key = "jobs/default/ends"
    complete = next(found for _, job in run.of(key) if (found := find_condition(job or {}, "Complete")))
    return [run.gone(key) - recorded_s(complete["lastTransitionTime"])]


def job_retries(run: Timeline) -> list[float]:
    """Between the end of each Pod and the creation of the next."""
    pods = sorted(writes for key, writes in run.writes.items() if key.startswith("/registry/pods/default/fails-"))
    states = [dig(writes[-1][1], "status", "containerStatuses", 0, "state") for writes in pods]
    ends = [state["terminated"]["finishedAt"] for state in states]
    return [writes[0][0] - recorded_s(end) for end, writes in zip(ends, pods[1:], strict=False)]


def autoscaler(run: Timeline) -> list[float]:
    """Between its first failures to read metrics."""
    events = [writes for key, writes in run.writes.items() if key.startswith("/registry/events/default/scaler.")]
    failures = next(writes for writes in events if dig(writes[0][1], "reason") == "FailedGetResourceMetric")
    return gaps([at_s for at_s, _ in failures])[:3]


def deadline(run: Timeline) -> list[float]:
    """From the last progress."""
    versions = [(at_s, find_condition(each or {}, "Progressing") or {}) for at_s, each in run.of(STUCK)]
    return [at_s - recorded_s(before["lastUpdateTime"]) for (_, before), (at_s, now) in pairwise(versions)
            if now.get("reason") == "ProgressDeadlineExceeded" != before["reason"]]


REQUEST_S = 0.01  # at most, for one write: network, Raft and disk
JITTER_S = 0.005  # by which two such writes differ


@pytest.mark.parametrize(
    ("measured", "documented", "requests"),
    [
        (renewals("leases/kube-system/kube-controller-manager"), [2] * 4, 0),
        (silence, [50], 1),
        (startup, [60], 2),  # both Nodes are marked at once, and one write may wait for the other
        (eviction_rate, [10], 1),
        (toleration, [300], 2),
        (orphans, [20], 0),
        (quarantine, [40], 3),
        (job_retries, [10, 20, 40], 1),
        (time_to_live, [60], 3),
        (deadline, [600 + 1], 1),  # the controller looks one second after the deadline
        (autoscaler, [15] * 3, 0),
        (resyncs("default/unbound"), [15], 0),
        (resyncs("default/quota"), [300], 0),
    ],
    ids=["leader's lease", "grace period", "startup", "eviction rate", "toleration", "Pod collection", "quarantine",
         "Job", "TTL", "progress deadline", "autoscaler", "volume binder", "quota"],
)
def test_a_time_is_the_documented_one(
    timeline: Timeline, measured: Callable[[Timeline], list[float]], documented: list[float], requests: int
) -> None:
    """Later only by the requests between the end of the wait and the write."""
    found = measured(timeline)
    assert len(found) == len(documented), found
    late = [seconds - wanted for seconds, wanted in zip(found, documented, strict=True)]
    assert min(late) >= -JITTER_S and max(late) <= requests * REQUEST_S + JITTER_S, found


def test_pressure_taints_a_node_at_once_and_until_five_minutes_after_the_eviction() -> None:
    run = Timeline(eviction_hard={"pid.available": "32500"})
    forks = kube.container(image="busybox", command=["sh", "-c", "for i in $(seq 30); do sleep 999 & done; wait"])
    names = [f"forks-{number}" for number in range(6)]
    run.make(*(kube.pod(name, forks, nodeName=LOST) for name in names))
    run.run(360)

    def changes(holds: Callable[[dict[str, Any]], bool]) -> list[float]:
        states = [(at_s, holds(node or {})) for at_s, node in run.of(f"minions/{LOST}")]
        return [at_s for (_, before), (at_s, now) in pairwise(states) if now != before]

    begun_s, ended_s = changes(lambda node: condition_is_true(node, "PIDPressure"))
    tainted = changes(lambda node: "node.kubernetes.io/pid-pressure" in str(node.get("spec")))
    assert tainted == pytest.approx([begun_s, ended_s], abs=2 * REQUEST_S)
    evicted = [pod for pod in run.pods() if pod["status"].get("reason") == "Evicted"]
    assert 0 < len(evicted) < len(names) and "low on resource: pids" in evicted[0]["status"]["message"]
    # After each eviction the kubelet checks again 3 s later, when the Pod has ended, and then every 10 s.
    last_seen_s = begun_s + 3 * (len(evicted) - 1)
    assert ended_s - last_seen_s == pytest.approx(303, abs=REQUEST_S)
