"""ResourceQuotas and LimitRanges, from admission to the quota controller, against a real API server and etcd.

Sources: "Resource Quotas" and "Limit Ranges" in Kubernetes' documentation, and their admission plugins.
"""

from typing import Any

import kube
import pytest
from rollout_lab import RolloutLab, replica_set

from orrery.controllers.api.resource_quota import ResourceQuotaController
from orrery.controllers.workloads.replicaset import ReplicaSetController
from orrery.machinery.objects import annotations_of, name_of
from orrery.machinery.resources import LIMITRANGES, PODS, REPLICASETS, RESOURCEQUOTAS, SERVICES
from orrery.machinery.wire import StatusError


@pytest.fixture
def lab() -> RolloutLab:
    return RolloutLab(kinds=(ReplicaSetController, ResourceQuotaController))


def quota(lab: RolloutLab, hard: dict[str, str], **spec: Any) -> None:
    """A quota "q" whose status is known."""
    lab.apply(kube.thing("ResourceQuota", "q", spec={"hard": hard, **spec}))
    lab.until(lambda: "used" in (lab.get(RESOURCEQUOTAS, "q").get("status") or {}), 10)


def used(lab: RolloutLab) -> dict[str, str]:
    found: dict[str, str] = lab.get(RESOURCEQUOTAS, "q")["status"]["used"]
    return found


def limited(name: str = "web", cpu: str = "500m", memory: str = "1Gi", **spec: Any) -> dict[str, Any]:
    amounts = {"cpu": cpu, "memory": memory}
    return kube.pod(name, kube.container(resources={"requests": amounts, "limits": amounts}), **spec)


def refusal(lab: RolloutLab, obj: dict[str, Any]) -> str:
    with pytest.raises(StatusError) as refused:
        lab.apply(obj)
    assert refused.value.code == 403
    return str(refused.value)


def test_pods_beyond_a_quota_are_refused(lab: RolloutLab) -> None:
    quota(lab, {"requests.cpu": "1", "limits.memory": "4Gi", "pods": "5"})
    lab.apply(limited("a"))
    lab.apply(limited("b"))
    assert used(lab) == {"requests.cpu": "1", "limits.memory": "2Gi", "pods": "2"}
    assert refusal(lab, limited("c", cpu="200m")) == (
        'pods "c" is forbidden: exceeded quota: q, requested: requests.cpu=200m, used: requests.cpu=1, '
        "limited: requests.cpu=1"
    )
    lab.delete(PODS, "a")
    lab.until(lambda: used(lab)["pods"] == "1", 10)
    lab.apply(limited("c", cpu="200m"))


def test_containers_must_name_the_amounts_that_a_quota_limits(lab: RolloutLab) -> None:
    quota(lab, {"requests.cpu": "1", "limits.memory": "4Gi"})
    assert refusal(lab, kube.pod("a")) == (
        'pods "a" is forbidden: failed quota: q: must specify limits.memory for: main; requests.cpu for: main'
    )


def test_a_replica_set_creates_as_many_pods_as_the_quota_allows(lab: RolloutLab) -> None:
    quota(lab, {"pods": "2"})
    lab.apply(replica_set(3))
    lab.until(lambda: len(lab.list(PODS)) == 2)
    lab.run(5)
    assert lab.get(REPLICASETS)["status"]["replicas"] == 2 and used(lab) == {"pods": "2"}
    assert "exceeded quota: q, requested: pods=1, used: pods=2, limited: pods=2" in lab.messages("FailedCreate")[0]


def test_any_kind_of_object_can_be_counted(lab: RolloutLab) -> None:
    quota(lab, {"count/replicasets.apps": "1", "services.nodeports": "1", "services": "5"})
    lab.apply(replica_set(0))
    assert "count/replicasets.apps=1" in refusal(lab, replica_set(0, "other"))
    lab.apply(kube.service("a"))
    lab.apply(kube.service("b", type="NodePort"))
    services = str(len(lab.list(SERVICES)))  # with the Service "kubernetes"
    assert used(lab) == {"count/replicasets.apps": "1", "services.nodeports": "1", "services": services}
    with pytest.raises(StatusError, match="exceeded quota: q, requested: services.nodeports=1"):
        lab.change({"spec": {"type": "NodePort"}}, SERVICES, "a")


def test_a_service_that_gives_up_its_node_port_frees_it_in_the_quota(lab: RolloutLab) -> None:
    quota(lab, {"services.nodeports": "1"})
    lab.apply(kube.service("a", type="NodePort"))
    assert used(lab) == {"services.nodeports": "1"}
    lab.change({"spec": {"type": "ClusterIP"}}, SERVICES, "a")
    lab.until(lambda: used(lab) == {"services.nodeports": "0"}, 5)


def test_a_pod_that_leaves_a_scope_no_longer_counts_there(lab: RolloutLab) -> None:
    quota(lab, {"pods": "1"}, scopes=["NotTerminating"])
    lab.apply(limited())
    assert used(lab) == {"pods": "1"}
    lab.change({"spec": {"activeDeadlineSeconds": 600}}, PODS, "web")
    lab.until(lambda: used(lab) == {"pods": "0"}, 5)


@pytest.mark.parametrize(
    ("scope", "counted"), [("BestEffort", ["plain"]), ("NotBestEffort", ["big", "short"]), ("Terminating", ["short"])]
)
def test_scopes_select_pods(lab: RolloutLab, scope: str, counted: list[str]) -> None:
    quota(lab, {"pods": "9"}, scopes=[scope])
    for pod in (kube.pod("plain"), limited("big"), limited("short", activeDeadlineSeconds=60)):
        before = used(lab)
        lab.apply(pod)
        assert (used(lab) != before) == (name_of(pod) in counted)


def test_a_limit_range_sets_defaults_and_bounds(lab: RolloutLab) -> None:
    limits = [
        {"type": "Container", "default": {"cpu": "500m"}, "defaultRequest": {"cpu": "250m"}, "max": {"cpu": "1"},
         "min": {"cpu": "100m"}},
        {"type": "PersistentVolumeClaim", "max": {"storage": "1Gi"}},
    ]
    lab.apply(kube.thing("LimitRange", "limits", spec={"limits": limits}))
    made = lab.apply(kube.pod("a"))
    assert made["spec"]["containers"][0]["resources"] == {"limits": {"cpu": "500m"}, "requests": {"cpu": "250m"}}
    assert annotations_of(made)["kubernetes.io/limit-ranger"] == (
        "LimitRanger plugin set: cpu request for container main; cpu limit for container main"
    )
    assert refusal(lab, limited("b", cpu="2")) == (
        'pods "b" is forbidden: maximum cpu usage per Container is 1, but limit is 2'
    )
    assert refusal(lab, limited("c", cpu="50m")).endswith(
        "minimum cpu usage per Container is 100m, but request is 50m"
    )
    spec = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "2Gi"}}}
    assert refusal(lab, kube.thing("PersistentVolumeClaim", "d", spec=spec)) == (
        'persistentvolumeclaims "d" is forbidden: maximum storage usage per PersistentVolumeClaim is 1Gi, but request '
        "is 2Gi"
    )
    assert lab.get(LIMITRANGES, "limits")["spec"]["limits"][0]["defaultRequest"] == {"cpu": "250m"}
