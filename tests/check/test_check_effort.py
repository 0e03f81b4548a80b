"""A trial does not look at every Service again whenever a Pod is scheduled, which would be slow in a large cluster."""

import pytest
from own_applications import prepared, service, workload

from orrery.check.settled_cluster import ClusterChange, Recipe, SettledCluster
from orrery.machinery.objects import labels_of
from orrery.machinery.resources import PODS
from orrery.run.facts.reach.service import ReachedService


@pytest.mark.integration
def test_routes_are_kept_when_a_pod_is_bound_but_not_when_a_running_pod_is_relabelled(monkeypatch):
    settled = SettledCluster(Recipe(prepared(workload("web"), service("web")), 1))
    forgotten, forget = [], ReachedService.forget
    monkeypatch.setattr(ReachedService, "forget", lambda self: (forgotten.append(self.key), forget(self)))
    pod = {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "other", "namespace": "default"}}

    settled.apply(ClusterChange(created=(pod | {"spec": {"containers": [{"name": "main", "image": "nginx"}]}},)))
    assert "topology.kubernetes.io/zone" in labels_of(settled.testbed.objects.get(PODS, "default", "other").document)
    assert not forgotten

    settled.apply(ClusterChange(patches=(pod | {"metadata": pod["metadata"] | {"labels": {"role": "client"}}},)))
    assert "default/web" in forgotten
