"""The records of what is inside components, hosts and Pods, built from the events that each component traces."""

from collections import Counter

import orjson
import pytest
from aetcd.rpc import rpc_pb2
from apart import booted
from terminal_client import TerminalClient, default_run

from orrery.cluster import default_config
from orrery.etcd.member import EtcdMember
from orrery.etcd_api.calls import CallListener, CallMetadata
from orrery.kernel import SECOND
from orrery.machinery.resources import PODS
from orrery.records.base import Words
from orrery.records.interiors import (
    AlarmView,
    AnswersPart,
    BackendPart,
    ControllerPart,
    EtcdClientsPart,
    ImagePart,
    InteriorRecord,
    KeysPart,
    PodDetailPart,
    PodWorkerPart,
    RequestPart,
    SandboxPart,
    ServiceRulesPart,
    StorePart,
    WatchCachePart,
    WritesPart,
)
from orrery.records.texts import all_text
from orrery.run.facts.interiors.pods import detail
from orrery.run.simulation import Simulation
from orrery.teaching.scenes import manifests

PROBED = {
    "livenessProbe": {"httpGet": {"path": "/", "port": 80}, "periodSeconds": 2},
    "volumeMounts": [{"name": "page", "mountPath": "/usr/share/nginx/html"}],
}


class RunDriver:
    """A cluster without CoreDNS that runs a Deployment, a Service, and a Pod with a probe and a volume."""

    def __init__(self) -> None:
        self.simulation = Simulation(7, default_config().replace(dns_installed=False))
        probed = manifests.pod("solo", volumes=[{"name": "page", "configMap": {"name": "page", "optional": True}}])
        probed["spec"]["containers"][0].update(PROBED)
        self.simulation.actions.apply([manifests.deployment("web"), manifests.service("web"), probed])
        self.run(12)

    def run(self, seconds: float) -> None:
        self.simulation.kernel.run_for(int(seconds * SECOND))

    def parts[P](self, of: str, kind: type[P]) -> list[P]:
        """The items of one kind inside a component, in order."""
        self.simulation.store.settle()
        records = self.simulation.store.records.values()
        return [r.part for r in records if isinstance(r, InteriorRecord) and r.of == of and isinstance(r.part, kind)]

    def everywhere[P](self, process: str, kind: type[P]) -> list[P]:
        return [part for host in self.simulation.kernel.hosts for part in self.parts(f"{host}/{process}", kind)]


@pytest.fixture(scope="module")
def driver() -> RunDriver:
    return RunDriver()


def _answered(driver: RunDriver, verb: str, resource: str) -> RequestPart | None:
    requests = driver.everywhere("kube-apiserver", RequestPart)
    return next((p for p in requests if (p.verb, p.resource) == (verb, resource) and p.ended_ns is not None), None)


@pytest.mark.integration
def test_a_request_passes_the_stages_in_order_and_ends_with_its_response() -> None:
    fresh = booted(RunDriver)
    assert _answered(fresh, "create", "configmaps") is None
    fresh.simulation.actions.apply([manifests.config_map("late", key="value")])
    while (made := _answered(fresh, "create", "configmaps")) is None:  # a server shows only its latest requests
        fresh.run(0.01)
    stages = [stage.stage for stage in made.stages]
    assert stages[:4] == ["TLS", "authentication", "priority and fairness", "authorization"]
    assert stages[4:9] == ["handler", "mutating admission", "validation", "validating admission", "storage"]
    assert all_text(made.stages[0].reason).startswith("client certificate CN=kubernetes-admin")
    assert made.code == 201
    logs = (host.disk.read("/var/log/audit.log") or b"" for host in fresh.simulation.kernel.hosts.values())
    entries = [orjson.loads(line) for log in logs for line in log.splitlines() if b'"name":"late"' in line]
    assert {entry["level"] for entry in entries if entry["verb"] == "create"} == {made.audit_level}
    assert made.ended_ns is not None and made.decided_ns is not None
    assert made.started_ns < made.decided_ns < made.ended_ns


def test_the_details_of_a_pod_have_the_limits_of_its_containers() -> None:
    pod = manifests.pod("limited")
    container = pod["spec"]["containers"][0]
    container["resources"] = {"requests": {"memory": "64Mi"}, "limits": {"memory": "128Mi"}}
    shown = detail(pod)
    assert (shown.requests, shown.limits) == ({container["name"]: "memory 64Mi"}, {container["name"]: "memory 128Mi"})


@pytest.mark.integration
def test_deleted_rules_are_not_shown_until_kube_proxy_writes_them_again() -> None:
    fresh = booted(RunDriver)
    terminal = TerminalClient(fresh.simulation)
    terminal.run("ssh worker-1 iptables -t nat -F")
    assert fresh.parts("worker-1/kube-proxy", ServiceRulesPart) == []
    assert len(fresh.parts("worker-2/kube-proxy", ServiceRulesPart)) == 2
    terminal.run("ssh worker-1 iptables -t mangle -X")
    fresh.run(40)
    assert len(fresh.parts("worker-1/kube-proxy", ServiceRulesPart)) == 2


@pytest.mark.integration
def test_a_host_without_power_has_no_running_containers_and_no_rules() -> None:
    fresh = booted(RunDriver)
    assert fresh.parts("worker-1/kube-proxy", ServiceRulesPart)
    fresh.simulation.actions.fault("crash-host", host="worker-1")
    sandboxes = fresh.parts("worker-1/containerd", SandboxPart)
    assert {(each.state, container.state) for each in sandboxes for container in each.containers} == {
        ("stopped", "exited"),
    }
    assert fresh.parts("worker-1/kube-proxy", ServiceRulesPart) == []
    fresh.simulation.actions.fault("restart-host", host="worker-1")
    fresh.run(20)
    sandboxes = fresh.parts("worker-1/containerd", SandboxPart)
    assert "running" in {container.state for each in sandboxes for container in each.containers}
    assert fresh.parts("worker-1/kube-proxy", ServiceRulesPart)


@pytest.mark.integration
def test_responses_are_counted_by_verb_and_code(driver: RunDriver) -> None:
    counts: Counter[tuple[str, int]] = Counter()
    for part in driver.everywhere("kube-apiserver", AnswersPart):
        counts.update({(count.verb, count.code): count.count for count in part.counts})
    assert counts["create", 201] > 20
    assert counts["watch", 200] > 40


def test_the_watch_cache_matches_etcd_and_lists_its_watchers(driver: RunDriver) -> None:
    objects = driver.simulation.projections.objects
    for server in ("cp-1", "cp-2", "cp-3"):
        cached = {part.resource: part for part in driver.parts(f"{server}/kube-apiserver", WatchCachePart)}
        assert cached["pods"].objects == len(objects.all_of(PODS)) == 4 + 12 + 7, "this test, static, kube-proxy"
    pods = [part for part in driver.everywhere("kube-apiserver", WatchCachePart) if part.resource == "pods"]
    users = {user for part in pods for user in part.watchers}
    assert {"system:kube-scheduler", "system:node:worker-1"} <= users


def test_every_member_shows_the_same_keys_as_are_stored(driver: RunDriver) -> None:
    by_member = [
        {part.prefix: part.counts for part in driver.parts(f"{host}/etcd", KeysPart)}
        for host in ("cp-1", "cp-2", "cp-3")
    ]
    assert by_member[0] == by_member[1] == by_member[2]
    assert by_member[0]["/registry/pods"] == {"default": 4, "kube-system": 19}
    store = driver.parts("cp-1/etcd", StorePart)[0]
    assert store.keys == sum(sum(counts.values()) for counts in by_member[0].values())
    assert len(driver.simulation.projections.objects.by_key) <= store.keys


def test_the_latest_writes_are_newest_first_without_lease_renewals(driver: RunDriver) -> None:
    writes = driver.parts("cp-1/etcd", WritesPart)[0].writes
    revisions = [write.revision for write in writes]
    assert revisions == sorted(revisions, reverse=True)
    assert not any(write.change == "update" and "/leases/" in write.key for write in writes)


def test_every_member_shows_an_alarm_until_it_is_disarmed() -> None:
    simulation = default_run()
    member = simulation.cluster.parts["cp-2/etcd"]
    assert isinstance(member, EtcdMember)

    def alarm(action: int) -> list[tuple[AlarmView, ...]]:
        request = rpc_pb2.AlarmRequest(action=action, memberID=member.id, alarm=1)  # type: ignore[arg-type]
        simulation.etcd_calls.call(
            "cp-1", "/etcdserverpb.Maintenance/Alarm", request.SerializeToString(), CallMetadata(),
            CallListener(lambda item: None, lambda code, text: None),
        )
        simulation.kernel.run_for(SECOND)
        simulation.store.settle()
        records = [each for each in simulation.store.records.values() if isinstance(each, InteriorRecord)]
        return [each.part.alarms for each in records if isinstance(each.part, StorePart)]

    assert alarm(1) == [(AlarmView(alarm="NOSPACE", member="cp-2/etcd"),)] * 3
    assert alarm(2) == [()] * 3


def test_each_api_server_watches_its_etcd_member(driver: RunDriver) -> None:
    for host in ("cp-1", "cp-2", "cp-3"):
        clients = driver.parts(f"{host}/etcd", EtcdClientsPart)[0]
        assert [(watch.peer, watch.key) for watch in clients.watches] == [(f"{host}/kube-apiserver", "/registry/")]
        assert clients.leases


def test_a_controller_shows_what_it_observed_and_did(driver: RunDriver) -> None:
    loops = {part.name: part for part in driver.everywhere("kube-controller-manager", ControllerPart)}
    assert {"deployment", "replicaset", "endpointslice"} <= set(loops)
    act = loops["replicaset"].acts[-1]
    assert act.key.startswith("default/web-") and act.difference == Words(en="3 are needed", ko="3개가 필요함")
    assert act.actions == (Words(en="create 3", ko="3개 생성"),)
    assert all(loop.waiting == 0 and loop.working == () for loop in loops.values())


def test_sandboxes_list_their_containers_and_images_their_layers(driver: RunDriver) -> None:
    sandboxes = [part for part in driver.everywhere("containerd", SandboxPart) if part.pod.startswith("default/")]
    assert sorted(part.pod.split("-")[0] for part in sandboxes) == ["default/solo", *3 * ["default/web"]]
    for part in sandboxes:
        assert [container.state for container in part.containers] == ["running"]
        assert part.state == "ready" and part.ip.startswith("10.244.") and part.network_ns
    nginx = next(part for part in driver.everywhere("containerd", ImagePart) if "nginx" in part.image)
    assert len(nginx.layers) == 3 and all(layer.fetched for layer in nginx.layers)
    assert sum(layer.size_bytes for layer in nginx.layers) == nginx.size_bytes


def test_a_kubelet_shows_a_worker_per_pod_and_its_probe_results(driver: RunDriver) -> None:
    workers = driver.everywhere("kubelet", PodWorkerPart)
    assert len(workers) == 4 + 7 and {worker.state for worker in workers} == {"SyncPod"}
    solo = next(worker for worker in workers if worker.pod == "default/solo")
    assert [(probe.probe, probe.success) for probe in solo.probes] == [("liveness", True)]


def test_every_kube_proxy_has_the_same_rules(driver: RunDriver) -> None:
    for node in ("worker-1", "worker-2", "worker-3", "worker-4"):
        rules = {part.service: part for part in driver.parts(f"{node}/kube-proxy", ServiceRulesPart)}
        web = rules["default/web"]
        assert web.count == 3
        assert [round(endpoint.probability, 2) for endpoint in web.endpoints] == [0.33, 0.5, 1.0]


def test_a_pod_shows_its_volumes_probes_and_conditions(driver: RunDriver) -> None:
    pod = next(pod for pod in driver.simulation.projections.objects.all_of(PODS) if pod.name == "solo")
    (detail,) = driver.parts(f"pod/{pod.document['metadata']['uid']}", PodDetailPart)
    assert [(volume.source, volume.mounts) for volume in detail.volumes] == [
        ("configMap page", ("solo:/usr/share/nginx/html",)),
        ("projected", ("solo:/var/run/secrets/kubernetes.io/serviceaccount",)),
    ]
    assert [(probe.probe, probe.how, probe.period_s) for probe in detail.probes] == [("liveness", "GET :80/", 2)]
    assert detail.conditions["Ready"] == "True"


@pytest.mark.integration
def test_a_crashed_api_server_loses_its_caches_and_its_backend_is_down() -> None:
    fresh = booted(RunDriver)
    assert all(part.up for part in fresh.parts("lb/load-balancer", BackendPart))
    answered = fresh.parts("cp-2/kube-apiserver", AnswersPart)
    fresh.simulation.kernel.process("cp-2/kube-apiserver").crash()
    fresh.run(10)
    assert fresh.parts("cp-2/kube-apiserver", AnswersPart) == answered
    assert fresh.parts("cp-2/kube-apiserver", WatchCachePart) == []
    assert fresh.parts("cp-2/kube-apiserver", RequestPart) == []
    down = [part.backend for part in fresh.parts("lb/load-balancer", BackendPart) if not part.up]
    assert down == ["cp-2/kube-apiserver"]
    assert not fresh.parts("cp-2/etcd", EtcdClientsPart)[0].watches


@pytest.mark.integration
def test_a_deleted_pod_leaves_no_items_behind() -> None:
    fresh = booted(RunDriver)
    fresh.simulation.actions.delete(PODS.plural, "default", "solo")
    fresh.run(40)
    assert [part.pod for part in fresh.everywhere("kubelet", PodWorkerPart) if "solo" in part.pod] == []
    assert [part.pod for part in fresh.everywhere("containerd", SandboxPart) if "solo" in part.pod] == []
    records = [r for r in fresh.simulation.store.records.values() if isinstance(r, InteriorRecord)]
    uids = {pod.document["metadata"]["uid"] for pod in fresh.simulation.projections.objects.all_of(PODS)}
    assert {r.of.removeprefix("pod/") for r in records if r.of.startswith("pod/")} == uids


@pytest.mark.integration
def test_a_crashed_kubelet_loses_its_workers_but_containers_keep_running() -> None:
    fresh = booted(RunDriver)
    node = next(
        host for host in fresh.simulation.kernel.hosts if fresh.parts(f"{host}/kubelet", PodWorkerPart)
    )
    before = fresh.parts(f"{node}/containerd", SandboxPart)
    fresh.simulation.kernel.process(f"{node}/kubelet").crash()
    fresh.run(1)
    assert fresh.parts(f"{node}/kubelet", PodWorkerPart) == []
    assert fresh.parts(f"{node}/containerd", SandboxPart) == before
