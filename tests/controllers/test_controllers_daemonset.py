"""The DaemonSet controller against a real API server and etcd: one Pod per node, also during a rolling update.

Sources: "DaemonSet" and "Perform a Rolling Update on a DaemonSet" in Kubernetes' documentation; pkg/controller/daemon.
"""

from typing import Any

import pytest
from rollout_lab import RolloutLab, daemon_set, image_of, pod

from orrery.controllers.workloads.daemonset import DaemonSetController
from orrery.machinery.objects import controller_of, labels_of, meta, name_of, node_name_of, uid_of
from orrery.machinery.resources import CONTROLLERREVISIONS, DAEMONSETS, NODES, PODS

HASH = "controller-revision-hash"
MAINTAINED = {"key": "node.kubernetes.io/unschedulable", "effect": "NoSchedule"}
DEDICATED = {"key": "dedicated", "value": "gpu", "effect": "NoSchedule"}
BROKEN = {"key": "broken", "effect": "NoExecute"}


def lab_of(nodes: int = 3, **spec: Any) -> RolloutLab:
    """A DaemonSet "web" on this many nodes, with all Pods Ready."""
    lab = RolloutLab(kinds=(DaemonSetController,))
    for number in range(nodes):
        lab.add_node(f"n{number + 1}", zone="a" if number else "b")
    lab.apply(daemon_set(**spec))
    lab.until(lambda: status(lab).get("numberAvailable", 0) == nodes)
    return lab


def status(lab: RolloutLab) -> dict[str, Any]:
    found: dict[str, Any] = lab.get(DAEMONSETS)["status"]
    return found


def images(lab: RolloutLab) -> dict[str, str]:
    return {node_name_of(one): image_of(one) for one in lab.pods()}


def renew(lab: RolloutLab, image: str) -> None:
    containers = [{"name": "main", "image": image}]
    lab.change({"spec": {"template": {"spec": {"containers": containers}}}}, DAEMONSETS)


def done(lab: RolloutLab, image: str, nodes: int = 3) -> bool:
    now = status(lab)
    return (
        now.get("updatedNumberScheduled") == now.get("numberAvailable") == nodes == len(lab.list(PODS))
        and set(images(lab).values()) == {image}
    )


def test_each_node_gets_one_pod_with_an_affinity_to_it() -> None:
    lab = lab_of()
    assert sorted(node_name_of(one) for one in lab.pods()) == ["n1", "n2", "n3"]
    (revision,) = lab.list(CONTROLLERREVISIONS)
    for one in lab.pods():
        owner = controller_of(one)
        assert owner is not None and owner["kind"] == "DaemonSet"
        assert labels_of(one) == {"app": "web", HASH: labels_of(revision)[HASH], "pod-template-generation": "1"}
        terms = one["spec"]["affinity"]["nodeAffinity"]["requiredDuringSchedulingIgnoredDuringExecution"]
        named = {"key": "metadata.name", "operator": "In", "values": [node_name_of(one)]}
        assert terms == {"nodeSelectorTerms": [{"matchFields": [named]}]}
        assert [(each["key"].partition("/")[2], each["effect"]) for each in one["spec"]["tolerations"]] == [
            ("not-ready", "NoExecute"), ("unreachable", "NoExecute"), ("disk-pressure", "NoSchedule"),
            ("memory-pressure", "NoSchedule"), ("pid-pressure", "NoSchedule"), ("unschedulable", "NoSchedule"),
        ]
    assert status(lab) == {
        "currentNumberScheduled": 3, "numberMisscheduled": 0, "desiredNumberScheduled": 3, "numberReady": 3,
        "observedGeneration": 1, "updatedNumberScheduled": 3, "numberAvailable": 3,
    }
    assert sorted(lab.messages("SuccessfulCreate")) == sorted(f"Created pod: {name_of(one)}" for one in lab.pods())


def test_pods_follow_added_removed_and_tainted_nodes() -> None:
    lab = lab_of(2)
    lab.add_node("n3")
    lab.add_node("cordoned", MAINTAINED)
    lab.add_node("for-others", DEDICATED)
    lab.until(lambda: sorted(images(lab)) == ["cordoned", "n1", "n2", "n3"])
    lab.run(3)
    lab.change_node("n1", DEDICATED)
    lab.run(5)
    assert "n1" in images(lab), "a NoSchedule taint does not evict running Pods"
    assert status(lab)["numberMisscheduled"] == 0, "nor does it cause a sync"
    lab.make_ready(name_of(lab.pods()[0]), False)
    lab.run(1)
    assert status(lab)["numberMisscheduled"] == 1 and status(lab)["desiredNumberScheduled"] == 3
    lab.change_node("n1", BROKEN)
    lab.until(lambda: sorted(images(lab)) == ["cordoned", "n2", "n3"])


def test_nodes_that_the_node_selector_does_not_match_get_no_pod() -> None:
    lab = RolloutLab(kinds=(DaemonSetController,))
    for name, zone in (("n1", "a"), ("n2", "b"), ("n3", "b")):
        lab.add_node(name, zone=zone)
    wanted = daemon_set()
    wanted["spec"]["template"]["spec"]["nodeSelector"] = {"zone": "b"}
    lab.apply(wanted)
    lab.until(lambda: sorted(images(lab)) == ["n2", "n3"])
    lab.do(lab.api.patch(NODES, "n2", {"metadata": {"labels": {"zone": "a"}}}, type="strategic"))
    lab.until(lambda: [*images(lab)] == ["n3"])


def test_deleted_and_failed_pods_are_replaced_with_a_growing_delay_after_failures() -> None:
    lab = lab_of(1)
    for _ in range(4):
        lab.until(lambda: status(lab).get("numberAvailable") == 1)
        (one,) = lab.pods()
        lab.do(lab.api.patch(PODS, name_of(one), {"status": {"phase": "Failed"}}, "default", subresource="status"))
        lab.until(lambda one=one: name_of(one) not in [name_of(each) for each in lab.pods()], step_s=0.1)
    found = [event for event in lab.acted if event.actions == ["delete 1"]]
    gaps_s = [round((later.time_ns - sooner.time_ns) / 1e9) for sooner, later in zip(found, found[1:], strict=False)]
    assert len(gaps_s) == 3 and gaps_s == sorted(gaps_s) and gaps_s[-1] >= 4
    assert all(text.endswith("on node n1, will try to kill it") for text in lab.messages("FailedDaemonPod"))


@pytest.mark.parametrize(("unavailable", "fewest"), [(1, 3), (2, 2), ("50%", 2), ("100%", 0)])
def test_a_rolling_update_respects_max_unavailable(unavailable: int | str, fewest: int) -> None:
    strategy = {"type": "RollingUpdate", "rollingUpdate": {"maxUnavailable": unavailable}}
    lab = lab_of(4, updateStrategy=strategy)
    lab.bounds.begin()
    renew(lab, "nginx:2")
    lab.until(lambda: done(lab, "nginx:2", 4))
    assert lab.bounds.fewest_ready == fewest and lab.bounds.most == 4


def test_with_a_surge_the_new_pod_starts_beside_the_old_one() -> None:
    strategy = {"type": "RollingUpdate", "rollingUpdate": {"maxUnavailable": 0, "maxSurge": 1}}
    lab = lab_of(updateStrategy=strategy)
    lab.bounds.begin()
    renew(lab, "nginx:2")
    lab.until(lambda: done(lab, "nginx:2"))
    assert lab.bounds.fewest_ready == 3 and lab.bounds.most == 4


def test_a_surge_removes_the_old_pod_of_a_node_that_gets_no_new_one() -> None:
    lab = lab_of(updateStrategy={"type": "RollingUpdate", "rollingUpdate": {"maxUnavailable": 0, "maxSurge": 1}})
    lab.change_node("n1", DEDICATED)
    lab.bounds.begin()
    renew(lab, "nginx:2")
    lab.until(lambda: images(lab) == {"n2": "nginx:2", "n3": "nginx:2"} and len(lab.pods()) == 2, 30)
    assert lab.bounds.fewest_ready == 2


def test_a_rolling_update_whose_pods_never_become_ready_stops_at_max_unavailable() -> None:
    lab = lab_of()
    lab.broken = lambda one: image_of(one) == "bad"
    renew(lab, "bad")
    lab.run(30)
    assert sorted(images(lab).values()) == ["bad", "nginx:1", "nginx:1"]
    renew(lab, "nginx:1")
    lab.until(lambda: done(lab, "nginx:1"))


def test_with_on_delete_pods_are_replaced_only_after_someone_deletes_them() -> None:
    lab = lab_of(updateStrategy={"type": "OnDelete"})
    renew(lab, "nginx:2")
    lab.run(10)
    assert set(images(lab).values()) == {"nginx:1"} and status(lab).get("updatedNumberScheduled", 0) == 0
    lab.delete(PODS, name_of(next(one for one in lab.pods() if node_name_of(one) == "n2")))
    lab.until(lambda: images(lab) == {"n1": "nginx:1", "n2": "nginx:2", "n3": "nginx:1"})


def test_each_template_has_a_revision_and_a_restored_one_becomes_the_newest() -> None:
    lab = lab_of(1, revisionHistoryLimit=1)
    for image in ("nginx:2", "nginx:3", "nginx:2"):
        renew(lab, image)
        lab.until(lambda image=image: done(lab, image, 1))
    lab.run(2)
    kept = {one["revision"]: one["data"]["spec"]["template"] for one in lab.list(CONTROLLERREVISIONS)}
    assert {number: image_of(template) for number, template in kept.items()} == {3: "nginx:3", 4: "nginx:2"}
    assert all(template["$patch"] == "replace" for template in kept.values())


def test_matching_orphans_are_adopted_and_pods_that_no_longer_match_are_released() -> None:
    lab = lab_of(1)
    (one,) = lab.pods()
    lab.change({"metadata": {"labels": {"app": "else"}}}, PODS, name_of(one))
    lab.until(lambda: len(lab.owned(lab.get(DAEMONSETS))) == 1 and len(lab.pods()) == 2)
    stranger = pod("stranger", app="web")
    stranger["spec"]["nodeName"] = "n1"
    lab.apply(stranger)
    lab.until(lambda: uid_of(lab.get(DAEMONSETS)) in str(lab.list(PODS)) and len(lab.pods()) == 2)
    assert "stranger" not in [name_of(each) for each in lab.pods()], "the youngest Pod was the surplus one"


def test_without_changes_nothing_is_written() -> None:
    lab = lab_of()
    version, acted = meta(lab.get(DAEMONSETS))["resourceVersion"], len(lab.acted)
    lab.run(120)
    assert meta(lab.get(DAEMONSETS))["resourceVersion"] == version and len(lab.acted) == acted


def test_no_node_has_two_pods_after_the_manager_crashes_and_restarts() -> None:
    lab = RolloutLab(kinds=(DaemonSetController,))
    for number in range(12):
        lab.add_node(f"n{number}")
    lab.apply(daemon_set())
    lab.until(lambda: len(lab.list(PODS)) > 2, step_s=0.005)
    lab.crash_manager()
    lab.run(2)
    lab.restart_manager()
    lab.until(lambda: status(lab).get("numberAvailable") == 12)
    assert lab.bounds.most == 12 and len(images(lab)) == 12
