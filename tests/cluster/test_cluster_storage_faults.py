"""Claims during failures of the cluster: in the end each is bound to one volume, and its Pod runs."""


import pytest
import yaml
from cluster_lab import ClusterLab
from test_cluster_storage import EXAMPLE, a_claim, a_pod

from orrery.machinery.objects import dig, name_of, node_name_of
from orrery.machinery.resources import PERSISTENTVOLUMECLAIMS, PERSISTENTVOLUMES, PODS


class Lab(ClusterLab):
    """The whole cluster with the example's driver, and Pods with claims of their own."""

    PODS = 4

    def begin(self) -> None:
        self.make(*yaml.safe_load_all(EXAMPLE.read_text()))
        self.until(lambda: any(dig(pod, "status", "phase") == "Running" for pod in self.objects(PODS, "kube-system")
                               if name_of(pod).startswith("csi-provisioner")))
        for number in range(self.PODS):
            self.make(a_claim(f"c{number}"), a_pod(f"p{number}", f"c{number}"))

    def leader(self, name: str) -> str:
        leads = [event for event in self.marks if event.TYPE == "LeadershipChanged" and event.leads]
        return str(next(event.source for event in reversed(leads) if name in event.lease))

    def all_run(self) -> bool:
        return [dig(pod, "status", "phase") for pod in self.pods()] == ["Running"] * self.PODS


@pytest.mark.integration
@pytest.mark.parametrize("victim", ["kube-scheduler", "kube-controller-manager"])
@pytest.mark.parametrize("after_s", [0.1, 1.2])
def test_after_a_component_crashes_every_claim_has_exactly_one_volume(victim: str, after_s: float) -> None:
    lab = Lab(seed=3)
    lab.begin()
    lab.run(after_s)
    lab.fault("crash-process", component=lab.leader(victim))
    lab.until(lab.all_run, 120)
    claims, volumes = lab.objects(PERSISTENTVOLUMECLAIMS), lab.objects(PERSISTENTVOLUMES)
    assert [dig(each, "status", "phase") for each in (*claims, *volumes)] == ["Bound"] * 2 * lab.PODS
    assert sorted(dig(claim, "spec", "volumeName") for claim in claims) == sorted(map(name_of, volumes))
    assert all(node_name_of(pod) for pod in lab.pods())
