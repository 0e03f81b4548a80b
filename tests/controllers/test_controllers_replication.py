"""ReplicationControllers: the older kind, served by the controller of ReplicaSets."""

import kube
from rollout_lab import RolloutLab, pod, template

from orrery.controllers.workloads.replicaset import ReplicationController
from orrery.machinery.objects import name_of, owners_of
from orrery.machinery.resources import PODS, REPLICATIONCONTROLLERS


def test_a_replication_controller_keeps_its_pods_and_adopts_matching_ones() -> None:
    lab = RolloutLab(kinds=(ReplicationController,))
    lab.apply(pod("early", app="web"))
    made = lab.apply(kube.thing("ReplicationController", "web", spec={"replicas": 3, "template": template()}))
    assert made["spec"]["selector"] == made["metadata"]["labels"] == {"app": "web"}
    lab.until(lambda: lab.get(REPLICATIONCONTROLLERS)["status"].get("availableReplicas") == 3)
    (owner,) = owners_of(lab.get(PODS, "early"))
    assert (owner["apiVersion"], owner["kind"], owner["name"]) == ("v1", "ReplicationController", "web")
    assert lab.get(REPLICATIONCONTROLLERS)["status"] == {
        "replicas": 3, "fullyLabeledReplicas": 3, "readyReplicas": 3, "availableReplicas": 3, "observedGeneration": 1,
    }
    lab.apply(pod("other", app="db"))
    lab.scale(0, REPLICATIONCONTROLLERS)
    lab.until(lambda: [name_of(one) for one in lab.list(PODS)] == ["other"])


def test_without_an_owner_a_crowded_node_does_not_decide_which_pod_goes() -> None:
    lab = RolloutLab(kinds=(ReplicationController,))
    lab.broken = lambda _: True
    for name, node in (("a", "n1"), ("b", "n1"), ("c", "n2")):
        lab.apply(kube.pod(name, metadata={"labels": {"app": "web"}}, nodeName=node))
        lab.run(10)
    lab.apply(kube.thing("ReplicationController", "web", spec={"replicas": 2, "template": template()}))
    lab.run(5)
    assert [name_of(one) for one in lab.pods()] == ["a", "b"], "the youngest goes"
