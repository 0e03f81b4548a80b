"""People write statuses too, and leave out fields that components always set. No component may crash on them."""

from typing import Any

import pytest
from cluster_lab import ClusterLab, deployment

from orrery.cluster import default_config
from orrery.machinery.objects import condition_is_true, find_condition, name_of
from orrery.machinery.resources import DEPLOYMENTS, NODES, PODS, Resource

pytestmark = pytest.mark.integration


def test_components_repair_statuses_with_missing_fields() -> None:
    def write(kind: Resource, name: str, **status: Any) -> dict[str, Any]:
        where, patch = "default" if kind.namespaced else "", {"status": status}
        return dict(lab.ask(lambda api: api.patch(kind, name, patch, where, type="merge", subresource="status")))

    config = default_config()
    lab = ClusterLab(config.replace(control_planes=config.control_planes[:1], workers=config.workers[:1]))
    lab.make(deployment(replicas=1))
    lab.until(lambda: len(lab.running()) == 1)
    pod = name_of(lab.pods()[0])
    node = write(NODES, "worker-1", conditions=[{"type": "Ready", "status": "True"}, {"type": "MemoryPressure"}])
    assert node["status"]["conditions"][1] == {"type": "MemoryPressure", "status": ""}
    write(DEPLOYMENTS, "web", conditions=[{"reason": "Unnamed"}])
    write(PODS, pod, conditions=[{"type": "DisruptionTarget", "status": "True"}], containerStatuses=[{}])
    lab.fault("restart-process", component="worker-1/kubelet")
    lab.run(40)
    assert condition_is_true(lab.objects(DEPLOYMENTS, "default")[0], "Available")
    node = lab.ask(lambda api: api.get(NODES, "worker-1"))
    assert (find_condition(node, "MemoryPressure") or {})["status"] == "False"
