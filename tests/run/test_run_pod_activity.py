"""The records of what a Pod does: drops by NetworkPolicies, the work of add-ons, and the devices that it has."""

import re
from typing import Any

import pytest

from orrery.cluster import default_config
from orrery.cluster.config import control_plane_hosts
from orrery.images.addons import documents
from orrery.kernel import SECOND
from orrery.records.addons import AlertsPart, NamesPart, NotificationsPart, TargetsPart
from orrery.records.interiors import DevicesPart, InteriorRecord, PodDetailPart, PolicyDecisionsPart
from orrery.records.texts import all_text
from orrery.records.workloads import PodRecord
from orrery.run.simulation import Simulation
from orrery.teaching.scenes import SCENES, manifests, run_headless

pytestmark = pytest.mark.integration


def _start(*objects: dict[str, Any]) -> Simulation:
    run = Simulation(7, default_config().replace(control_planes=control_plane_hosts(1)))
    if objects:
        run.actions.apply(list(objects))
    return run


def _after[P](run: Simulation, seconds: int, kind: type[P]) -> dict[str, P]:
    """The items of one kind, by the name of their Pod or the id of their process."""
    run.kernel.run_for(seconds * SECOND)
    run.store.settle()
    records = run.store.records.values()
    names = {each.id: each.name for each in records if isinstance(each, PodRecord)}
    return {
        names.get(each.of, each.of): each.part for each in records
        if isinstance(each, InteriorRecord) and isinstance(each.part, kind)
    }


def _caller(name: str, script: str) -> dict[str, Any]:
    command = ["sh", "-c", f"while true; do {script}; sleep 2; done"]
    return manifests.pod(name, image="curlimages/curl", container={"command": command})


def _policy(*ports: int) -> dict[str, Any]:
    spec = {"podSelector": {"matchLabels": {"app": "web"}}, "ingress": [{"ports": [{"port": each} for each in ports]}]}
    return {"apiVersion": "networking.k8s.io/v1", "kind": "NetworkPolicy", "metadata": {"name": "web"}, "spec": spec}


def test_both_ends_show_a_drop_with_its_rule_until_a_policy_allows_it() -> None:
    ports = [{"name": "a", "port": 80}, {"name": "b", "port": 81}]
    run = _start(
        manifests.pod("web", image="nginx:1.27"), manifests.service("web", ports=ports), _policy(80),
        _caller("guest", "curl -m 1 http://web:81; curl -m 1 http://web"),
    )

    def decisions(seconds: int) -> dict[str, list[tuple[str, str, str, bool]]]:
        return {
            pod: [(one.direction, one.other, one.destination.split(":")[1], one.allowed) for one in part.decisions]
            for pod, part in _after(run, seconds, PolicyDecisionsPart).items()
        }

    assert decisions(40) == {
        "web": [("Ingress", "default/guest", "81", False), ("Ingress", "default/guest", "80", True)],
        "guest": [("Egress", "default/web", "81", False)],
    }
    drop = _after(run, 0, PolicyDecisionsPart)["guest"].decisions[0]
    assert drop.policies == ("default/web",) and "rule 1 is for other ports" in all_text(drop.reason)
    run.actions.apply([_policy(80, 81)])
    assert decisions(10)["guest"] == [("Egress", "default/web", "81", True)]


def test_coredns_lists_each_question_once_with_its_client_and_forgets_them_with_its_process() -> None:
    run = _start(manifests.service("web", clusterIP="10.96.0.77"), _caller("guest", "curl -m 1 http://web"))
    servers = _after(run, 40, NamesPart)
    assert servers and all(
        [(one.client, one.name, one.records) for one in part.names]
        == [("guest", "web.default.svc.cluster.local.", ("10.96.0.77",))] for part in servers.values()
    )
    first = next(iter(servers))
    run.actions.fault("crash-host", host=first.partition("/")[0])
    assert first not in _after(run, 1, NamesPart)


def test_prometheus_shows_targets_and_alerts_and_reports_only_changes() -> None:
    run, seen = _start(*documents("monitoring")), list[str]()
    ((server, before),) = _after(run, 70, TargetsPart).items()
    assert before.jobs and all(job.up == job.count for job in before.jobs)
    run.kernel.trace.subscribe(lambda event: seen.append(event.TYPE))
    assert _after(run, 30, AlertsPart)[server].alerts == () and not {"TargetsChanged", "AlertsChanged"} & set(seen)

    pods = [each for each in run.store.records.values() if isinstance(each, PodRecord)]
    free = min({f"worker-{n}" for n in (1, 2, 3, 4)} - {pod.node for pod in pods if pod.namespace == "monitoring"})
    run.actions.fault("crash-host", host=free)
    alerts = _after(run, 110, AlertsPart)[server].alerts
    assert any((one.name, one.state) == ("NodeDown", "firing") and free in one.summary for one in alerts)
    kubelets = next(job for job in _after(run, 0, TargetsPart)[server].jobs if job.job == "kubelet")
    assert kubelets.up == kubelets.count - 1 and len(kubelets.errors) == 1
    (sent,) = _after(run, 0, NotificationsPart).values()
    assert any("NodeDown" in one.names for one in sent.notifications)


def test_a_simulated_program_uses_memory_like_any_server() -> None:
    details = _after(_start(*documents("monitoring"), *documents("dashboard")), 40, PodDetailPart)
    used = {name: use for part in details.values() for name, use in part.uses.items()}
    assert {"prometheus", "kubernetes-dashboard", "coredns"} < used.keys() and used["prometheus"].endswith(" 70Mi")
    assert all(re.search(r"memory [1-9]\d+Mi", use) for use in used.values()), used


def test_a_kubelet_shows_the_devices_of_dra_drivers_with_their_health_and_pods() -> None:
    run = _start()
    run_headless(SCENES["gpu-claim"], run)
    devices = [device for part in _after(run, 10, DevicesPart).values() for device in part.devices]
    (trainer,) = (one for one in run.store.records.values() if isinstance(one, PodRecord) and "trainer" in one.name)
    assert len(devices) > 2 and all(device.dra and not device.unknown for device in devices)
    assert [(one.healthy, one.uid) for one in devices if one.uid] == [(True, trainer.uid)]
    used = next(device.name for device in devices if device.uid)
    run.actions.fault("break-gpu", host=trainer.node, device=used)
    parts = _after(run, 6, DevicesPart)
    broken = [(kubelet, one.name) for kubelet, part in parts.items() for one in part.devices if not one.healthy]
    assert broken == [(f"{trainer.node}/kubelet", used)]
