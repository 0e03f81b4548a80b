"""The history of objects: every version, who wrote it, and the status of an object at a given time."""

import copy

import kube
import pytest
from run_viewer import RunViewer

from orrery.kernel import SECOND
from orrery.machinery.resources import DEPLOYMENTS, LEASES, NODES, PODS, REPLICASETS
from orrery.records.texts import all_text
from orrery.run.dashboard.inventory import Inventory, differences, matching, merge_edits
from orrery.run.dashboard.object_status import observed, status_rows
from orrery.run.facts.objects import versions as histories
from orrery.run.facts.objects.versions import ObjectTimeline

WEB = kube.workload("Deployment", replicas=2)


class PlayedRun:
    """A live run in which a Deployment was created and scaled."""

    def __init__(self) -> None:
        self.driver = RunViewer()
        self.live_run = self.driver.live_run
        self.history = self.live_run.projections.object_versions
        self.inventory = Inventory(self.live_run.kernel, self.history)
        self.begun_ns = self.now_ns
        self.driver.control(action="mode", mode="fastest")
        self.live_run.actions.apply([WEB])
        self.wait("web", 2)
        self.ready_ns = self.now_ns
        self.live_run.actions.scale("default", "web", 3)
        self.wait("web", 3)

    @property
    def now_ns(self) -> int:
        return self.live_run.kernel.now_ns

    def wait(self, name: str, ready: int) -> None:
        def reached() -> bool:
            stored = self.live_run.projections.objects.get(DEPLOYMENTS, "default", name)
            return stored is not None and (stored.document.get("status") or {}).get("readyReplicas") == ready

        self.driver.play_until(reached)

    def past(self) -> ObjectTimeline:
        found = self.history.past(DEPLOYMENTS, "default", "web")
        assert found is not None
        return found

    def status_at(self, at_ns: int) -> dict[str, tuple[str, str, str]]:
        version = self.past().at(at_ns)
        assert version is not None
        rows = status_rows(DEPLOYMENTS, self.inventory.document(self.past(), version), self.inventory, at_ns)
        return {f"{row.key} {row.name}".strip(): (row.wanted, row.actual, row.state) for row in rows}


@pytest.fixture(scope="module")
def played() -> PlayedRun:
    return PlayedRun()


@pytest.mark.integration
def test_every_version_is_kept_as_stored_in_etcd(played: PlayedRun) -> None:
    past = played.past()
    revisions = [version.revision for version in past.versions]
    assert revisions == sorted(set(revisions)) and past.versions[0].verb == "created" and len(revisions) > 5
    newest = played.inventory.document(past, past.versions[-1])
    stored = played.live_run.projections.objects.get(DEPLOYMENTS, "default", "web")
    assert stored is not None and newest["spec"] == stored.document["spec"] and stored.revision == revisions[-1]
    assert newest["metadata"]["resourceVersion"] == str(revisions[-1])


def test_objects_are_shown_as_they_were_at_a_given_time(played: PlayedRun) -> None:
    assert played.past().at(played.begun_ns) is None
    then = played.past().at(played.ready_ns)
    assert then is not None and played.inventory.document(played.past(), then)["spec"]["replicas"] == 2
    pods = [row.name for row in matching(played.inventory.rows(played.ready_ns), resource="pods", search="app=web")]
    assert len(pods) == 2
    assert len([*matching(played.inventory.rows(played.now_ns), resource="pods", search="app=web")]) == 3
    kinds = {row.kind for row in played.inventory.rows(played.begun_ns)}
    assert {"Node", "Namespace", "Service", "Lease", "ServiceAccount", "Endpoints"} <= kinds


def test_versions_show_their_writer_and_changed_fields(played: PlayedRun) -> None:
    versions, more = played.inventory.versions(played.past(), None, 100)
    assert not more and versions[-1].writer is not None
    assert (versions[-1].writer.user, versions[-1].writer.agent) == ("kubernetes-admin", "kubectl-apply")
    assert versions[-1].writer.component == "client/kubectl"
    written = {v.writer.user for v in versions if v.writer is not None and v.verb == "updated"}
    assert {"system:serviceaccount:kube-system:deployment-controller", "kubernetes-admin"} <= written
    scaled = next(v for v in versions if "spec.replicas" in v.changed)
    assert scaled.writer is not None and scaled.writer.agent == "kubectl-scale" and scaled.flow > 0
    assert played.live_run.history.event(scaled.writer.event) is not None
    some, older = played.inventory.versions(played.past(), versions[2].revision, 2)
    assert some == versions[3:5] and older


def test_owned_objects_are_found_level_by_level(played: PlayedRun) -> None:
    past = played.past()
    deployment = played.inventory.row(past, past.versions[-1])
    (replica_set, _), = played.inventory.children(deployment.uid, played.now_ns, REPLICASETS)
    assert replica_set.owner == "Deployment/web"
    assert len([*played.inventory.children(replica_set.uid, played.now_ns, PODS)]) == 3


def test_status_rows_compare_desired_and_actual_state(played: PlayedRun) -> None:
    now = played.status_at(played.now_ns)
    assert now["replicas"] == ("3", "3", "good") and now["ready"] == ("3", "3", "good")
    assert now["image nginx:1.27"] == ("3", "3", "good") and now["seen"][2] == "good"
    scaled_ns = next(v.time_ns for v in played.past().versions if v.time_ns > played.ready_ns)
    between = played.status_at(scaled_ns)
    assert between["ready"] == ("3", "2", "moving") and between["seen"][2] == "moving"


def test_controllers_and_kubelets_report_what_they_observed(played: PlayedRun) -> None:
    observations = played.live_run.projections.observations
    (seen,) = observed(DEPLOYMENTS, WEB, observations, played.now_ns)
    assert (seen.by, seen.source.partition("/")[2]) == ("deployment", "kube-controller-manager")
    assert "replica" in all_text(seen.saw) and seen.actions and seen.looked_ns is not None and seen.t_ns is not None
    assert observed(DEPLOYMENTS, WEB, observations, played.begun_ns) == []
    pod = next(matching(played.inventory.rows(played.now_ns), resource="pods", search="app=web"))
    document = {"metadata": {"name": pod.name, "namespace": "default"}}
    kubelet = next(view for view in observed(PODS, document, observations, played.now_ns) if view.by == "kubelet")
    assert kubelet.source.startswith("worker-") and kubelet.saw


def test_the_status_of_a_node_shows_conditions_lease_and_capacity(played: PlayedRun) -> None:
    node = played.history.past(NODES, "", "worker-1")
    assert node is not None
    rows = status_rows(NODES, played.inventory.document(node, node.versions[-1]), played.inventory, played.now_ns)
    told = {f"{row.key} {row.name}".strip(): row for row in rows}
    assert told["condition Ready"].state == "good" and told["condition MemoryPressure"].wanted == "False"
    assert told["lease worker-1"].state == "good" and told["cpu"].actual_count is not None


@pytest.mark.integration
def test_old_versions_are_dropped_except_those_current_at_the_horizon(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(histories, "KEPT_BYTES", 40_000)
    monkeypatch.setattr(histories, "OFTEN_KEPT_BYTES", 60_000)
    played = PlayedRun()
    history = played.history
    for replicas in (0, 4, 0):
        played.live_run.actions.scale("default", "web", replicas)
        played.live_run.kernel.run_until(played.now_ns + 60 * SECOND)
    live_bytes = sum(len(version.packed) + histories.OVERHEAD_BYTES for _, version in history.at(played.now_ns))
    assert history.kept_bytes - live_bytes <= (60_000 + 40_000) * 9 // 8
    horizon_ns = history.whole_from_ns(PODS)
    assert 0 < horizon_ns < played.now_ns and 0 < history.whole_from_ns(LEASES) != horizon_ns
    lease = history.past(LEASES, "kube-system", "kube-scheduler")
    assert lease is not None and len(lease.versions) < 60 and lease.times_ns[1] >= history.whole_from_ns(LEASES)
    for past, version in history.at(played.now_ns):
        stored = played.live_run.projections.objects.get(past.resource, past.namespace, past.name)
        assert stored is not None and stored.revision == version.revision
    held = {past.id for past, _ in history.at(horizon_ns)}
    assert {"object/nodes//worker-1", "object/namespaces//default"} <= held


def test_differences_identify_list_items_by_name() -> None:
    after = copy.deepcopy(WEB)
    after["spec"]["replicas"] = 5
    after["spec"]["template"]["spec"]["containers"][0]["image"] = "nginx:1.28"
    after["metadata"]["labels"] = {"a": "b"}
    assert [*differences(WEB, after)] == [
        "metadata.labels", "spec.template.spec.containers[main].image", "spec.replicas",
    ]


def test_concurrent_edits_are_merged_and_conflicts_reported() -> None:
    live, mine = copy.deepcopy(WEB), copy.deepcopy(WEB)
    live["spec"]["replicas"] = 5
    live["metadata"]["labels"] = {"by": "them"}
    mine["spec"]["template"]["spec"]["containers"][0]["image"] = "nginx:1.28"
    merged, clashes = merge_edits(WEB, live, mine)
    assert clashes == [] and merged["spec"]["replicas"] == 5 and merged["metadata"]["labels"] == {"by": "them"}
    assert merged["spec"]["template"]["spec"]["containers"][0]["image"] == "nginx:1.28"
    mine["spec"]["replicas"] = 4
    merged, clashes = merge_edits(WEB, live, mine)
    assert clashes == [("spec.replicas", 5)] and merged["spec"]["replicas"] == 4
