"""The page shows what each controller observed, what differed, and what it did."""

import base64
from collections.abc import Iterator
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

import kube
import pytest
import yaml
from certificate_requests import certificate_request
from controllers_lab import World

from orrery.client import ApiClient
from orrery.cluster import default_config
from orrery.cluster.config import CloudConfig, control_plane_hosts, worker_hosts
from orrery.controllers.controller import Controller
from orrery.controllers.events import Reconciled, WorkChanged
from orrery.controllers.identity import certificate_approval, pod_certificates
from orrery.kernel import SECOND, TraceEvent
from orrery.machinery.pki import p256, x509
from orrery.machinery.resources import DEVICETAINTRULES, PODCERTIFICATEREQUESTS, STORAGEVERSIONMIGRATIONS, Resource
from orrery.machinery.wire import ApiRequest, ApiResponse
from orrery.records.base import Words
from orrery.records.interiors import InteriorRecord, LoopsPart, LoopView
from orrery.run.simulation import Simulation

pytestmark = pytest.mark.integration

HERE = Path(__file__).parent
EXAMPLES = HERE.parents[1] / "examples"


def test_both_controllers_of_a_service_report_their_writes() -> None:
    world, seen = World(control_planes=control_plane_hosts(1)), list[Any]()
    world.deployed(1)
    world.kernel.trace.subscribe(lambda event: seen.append(event) if event.TYPE == "Reconciled" else None)
    world.make(kube.service())
    world.run(2)
    reports = [(event.controller, event.observed) for event in seen if event.key == "default/web"]
    assert sorted(reports) == [(name, "1 Pod behind it, 1 ready") for name in ("endpoints", "endpointslice")]


@dataclass
class BusyCluster:
    """`unreported`: writes, other than of a status, during whose reconciliation a loop reported nothing."""

    run: Simulation
    listed: dict[str, LoopView] = field(default_factory=dict)
    reports: list[Reconciled] = field(default_factory=list)
    unreported: list[tuple[str, str]] = field(default_factory=list)
    _writes: dict[object, list[str]] = field(default_factory=dict)  # by worker, until it reports

    def see(self, event: TraceEvent) -> None:
        worker = self.run.kernel.current
        if isinstance(event, Reconciled):
            self.reports.append(event)
            self._writes.pop(worker, None)
        elif isinstance(event, WorkChanged) and event.change == "taken":
            self._writes[worker] = []
        elif isinstance(event, WorkChanged):
            self.unreported += [(event.controller, write) for write in self._writes.pop(worker, ())]

    def see_answer(self, request: ApiRequest, answer: ApiResponse) -> None:
        if answer.ok and request.method != "GET" and not request.path.endswith(("/status", "reviews")):
            self._writes.get(self.run.kernel.current, []).append(f"{request.method} {request.path}")

    def apply(self, *objects: dict[str, Any], then_s: int) -> None:
        results: list[Any] = []
        self.run.actions.on_results(self.run.actions.apply(list(objects)), results.extend)
        self.run.kernel.run_for(then_s * SECOND)
        assert len(results) == len(objects) and [one.message for one in results if one.verb == "failed"] == []


def _read(*paths: Path) -> list[dict[str, Any]]:
    return [each for path in paths for each in yaml.safe_load_all(path.read_text())]


def _object(resource: Resource, /, **spec: Any) -> dict[str, Any]:
    namespace = "default" if resource.namespaced else ""
    return kube.thing(resource.kind, "one", version=resource.api_version, namespace=namespace, spec=spec)


def _requests() -> Iterator[dict[str, Any]]:
    yield kube.thing("CertificateSigningRequest", "node", version="certificates.k8s.io/v1", namespace="", spec={
        "request": certificate_request("system:node:worker-1", "system:nodes"),
        "signerName": "kubernetes.io/kube-apiserver-client-kubelet", "usages": ["digital signature", "client auth"],
    })
    stub = base64.b64encode(x509.request(x509.CertificateSubject(""), p256.key_from(1, "pod"))).decode()
    yield _object(
        PODCERTIFICATEREQUESTS, signerName="example.com/pods", podName="a", podUID="1", nodeName="worker-1",
        nodeUID="1", serviceAccountName="default", serviceAccountUID="1", stubPKCS10Request=stub,
    )
    yield _object(STORAGEVERSIONMIGRATIONS, resource={"resource": "configmaps"})


def _give_every_loop_work(busy: BusyCluster) -> None:
    work = _read(HERE / "work_for_every_loop.yaml", EXAMPLES / "snapshot-class.yaml")
    busy.apply(*_read(*(EXAMPLES / f"{name}.yaml" for name in ("storage", "snapshots", "gpu"))), then_s=20)
    busy.apply(*_read(EXAMPLES / "snapshot-class.yaml"), *work, *_requests(), then_s=30)
    deployment, claim = (next(one for one in work if one["kind"] == k) for k in ("Deployment", "PersistentVolumeClaim"))
    deployment["spec"]["template"]["spec"]["containers"][0]["image"] = kube.IMAGE
    claim["spec"] |= {"resources": {"requests": {"storage": "2Gi"}}, "volumeAttributesClassName": "gold"}
    snapshot = kube.thing("VolumeSnapshot", "monday", version="snapshot.storage.k8s.io/v1",
                          spec={"source": {"persistentVolumeClaimName": "data"}})
    taint = _object(DEVICETAINTRULES, deviceSelector={}, taint={"key": "example.com/repair", "effect": "NoExecute"})
    busy.apply(deployment, claim, snapshot, taint, then_s=20)
    for gone in (
        ("volumesnapshots.snapshot.storage.k8s.io", "default", "monday"), ("pods", "default", "writer"),
        ("persistentvolumeclaims", "default", "data"), ("services", "default", "web"), ("namespaces", "", "short"),
    ):
        busy.run.actions.delete(*gone)
    busy.run.kernel.run_for(30 * SECOND)
    busy.run.store.settle()
    parts = [record.part for record in busy.run.store.records.values() if isinstance(record, InteriorRecord)]
    busy.listed = {loop.name: loop for part in parts if isinstance(part, LoopsPart) for loop in part.loops}
    busy.run.actions.fault("crash-host", host="worker-3")
    busy.run.kernel.run_for(70 * SECOND)


@pytest.fixture(scope="module")
def busy() -> BusyCluster:
    machines = {"control_planes": control_plane_hosts(1), "workers": worker_hosts(3)}
    busy = BusyCluster(Simulation(3, default_config().replace(cloud=CloudConfig(), **machines)))
    busy.run.kernel.trace.subscribe(busy.see)
    send = ApiClient.request

    async def request(api: ApiClient, asked: ApiRequest) -> ApiResponse:
        answer = await send(api, asked)
        busy.see_answer(asked, answer)
        return answer

    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(ApiClient, "request", request)
        patch.setattr(certificate_approval, "HOUR", 10 * SECOND)  # the cleaners would wait long
        patch.setattr(pod_certificates, "KEPT_NS", 10 * SECOND)
        _give_every_loop_work(busy)
    return busy


def _loops(base: type[Controller] = Controller) -> set[str]:
    kinds = [kind for kind in base.__subclasses__() if kind.__module__.startswith("orrery.")]
    return {name for kind in kinds for name in (kind.name, *_loops(kind)) if name}


def test_every_loop_says_what_it_watches_and_compares(busy: BusyCluster) -> None:
    listed = busy.listed
    assert listed.keys() == _loops() > {"deployment", "route", "csi-attacher"}
    assert all(loop.watches and isinstance(loop.compares, Words) for loop in listed.values())
    assert len({loop.compares for loop in listed.values()}) == len(listed), "no text is inherited"


def test_every_loop_reports_what_it_observed_the_difference_and_its_action(busy: BusyCluster) -> None:
    assert _loops() - {report.controller for report in busy.reports} == set(), "give a new loop work in this file"
    assert [one for one in busy.reports if not all((one.observed, one.difference, one.actions, *one.actions))] == []


def test_no_loop_changes_an_object_without_a_report(busy: BusyCluster) -> None:
    assert busy.unreported == [], "\n".join(map(str, busy.unreported))
