"""VolumeBinding after filtering: the choice of volumes, the node scores, reservations, and binding the volumes.

Sources: kube-scheduler ``plugins/volumebinding`` (FindMatchingVolume, scorer.go, BindPodVolumes) of v1.37.
"""

from __future__ import annotations

from typing import Any

import pytest
from equivalence import Chance
from scheduler_objects import FirstOf, Object, a_node, a_pod, scores
from scheduler_world import World
from storage_objects import (
    ZONE,
    a_capacity,
    a_claim,
    a_class,
    a_csi_node,
    a_driver,
    a_volume,
    storage_cache,
    storage_snapshot,
    using,
)

from orrery.kernel import SECOND
from orrery.machinery.objects import annotations_of, dig, find_condition
from orrery.scheduler.binding import extension_points
from orrery.scheduler.columns.engine import Engine
from orrery.scheduler.config import SchedulerConfig
from orrery.scheduler.cycle import decide
from orrery.scheduler.framework import Attempt, Status
from orrery.scheduler.plugins import default_framework
from orrery.scheduler.plugins.volume_binding import VolumeBinding
from orrery.scheduler.state.nodeinfo import PodInfo, Snapshot
from orrery.scheduler.storage.volume_candidates import VolumeCandidates

A, B = a_node("a", labels={ZONE: "a"}), a_node("b", labels={ZONE: "b"})
POD = a_pod(volumes=using("data"))
STATIC = a_class(provisioner="kubernetes.io/no-provisioner")
SELECTED = "volume.kubernetes.io/selected-node"


def taken(claim: Object, volumes: list[Object], zone: str = "a", *taken: str) -> str:
    found = VolumeCandidates(claim, volumes).find({ZONE: zone}, taken)
    return "" if found is None else str(found["metadata"]["name"])


def test_the_smallest_suitable_volume_is_chosen() -> None:
    volumes = [a_volume("large", "9Gi"), a_volume("right", "2Gi"), a_volume("tiny", "1Gi")]
    assert taken(a_claim(size="2Gi"), volumes) == "right"
    assert taken(a_claim(size="2Gi"), volumes, "a", "right") == "large"
    assert taken(a_claim(size="2Gi"), volumes, "a", "right", "large") == ""


def test_a_volume_reserved_for_the_claim_is_preferred_to_smaller_ones() -> None:
    volumes = [a_volume("small"), a_volume("meant", "9Gi", claim=a_claim())]
    assert taken(a_claim(), volumes) == "meant"
    reference = {"namespace": "default", "name": "data"}  # written by a user, without the UID
    assert taken(a_claim(), [a_volume("small"), a_volume("named", "9Gi", claimRef=reference)]) == "named"


def test_a_node_can_use_volumes_of_its_zone_and_those_without_a_zone() -> None:
    other = {"matchExpressions": [{"key": ZONE, "operator": "NotIn", "values": ["a"]}]}
    not_a = a_volume("not-a", "2Gi", nodeAffinity={"required": {"nodeSelectorTerms": [other]}})
    volumes = [a_volume("in-a", "3Gi", zone="a"), a_volume("in-b", "1Gi", zone="b"), a_volume("any", "4Gi"), not_a]
    assert [taken(a_claim(), volumes, zone) for zone in ("a", "b", "c")] == ["in-a", "in-b", "not-a"]
    assert taken(a_claim(), volumes, "a", "in-a") == "any"


@pytest.mark.parametrize(
    ("storage", "wanted"),
    [
        # a 5Gi volume for 1Gi: one fifth is used; a 2Gi volume: half
        ([a_claim(), STATIC, a_volume("x", "5Gi", zone="a"), a_volume("y", "2Gi", zone="b")], [80, 50]),
        # dynamic provisioning: 1Gi of the free capacity that the driver reports
        ([a_claim(), a_class(), a_driver(storageCapacity=True),
          a_capacity("r", "10Gi", "a"), a_capacity("s", "4Gi", "b")],
         [90, 75]),
        # a driver without CSIStorageCapacity objects scores 0
        ([a_claim(), a_class()], [0, 0]),
    ],
)
def test_nodes_score_by_how_much_of_the_capacity_is_used(storage: list[Object], wanted: list[int]) -> None:
    assert scores(VolumeBinding(), POD, storage_snapshot([A, B], storage)) == (wanted, wanted)


def test_the_score_is_the_mean_over_storage_classes_and_depends_on_the_shape() -> None:
    pod = a_pod(volumes=using("data", "logs"))
    storage = [
        a_claim(), a_claim("logs", storage_class="slow"), STATIC, a_class("slow", "kubernetes.io/no-provisioner"),
        a_volume("x", "5Gi"), a_volume("y", "1Gi", storage_class="slow"),
    ]
    snapshot = storage_snapshot([A], storage)
    assert scores(VolumeBinding(), pod, snapshot)[0] == [40]  # the mean of 80 and 0
    assert scores(VolumeBinding(shape=((0, 0), (100, 10))), pod, snapshot)[0] == [60]


def test_bound_claims_do_not_affect_the_score() -> None:
    snapshot = storage_snapshot([A, B], [a_claim(volume="x"), a_volume("x")])
    assert scores(VolumeBinding(), POD, snapshot) == ([], [])
    assert scores(VolumeBinding(), a_pod(), snapshot) == ([], [])


# Reservations


def an_attempt(plugin: VolumeBinding, pod: PodInfo, snapshot: Snapshot) -> Attempt | Status:
    check = plugin.pre_filter(pod, snapshot)
    return check if isinstance(check, Status) else Attempt(default_framework(), snapshot, {plugin.name: check})


def test_a_reserved_volume_is_not_available_until_it_is_unreserved() -> None:
    plugin, claims = VolumeBinding(), [a_claim("one"), a_claim("two")]
    snapshot = storage_snapshot([A], [*claims, STATIC, a_volume()])
    first, second = (PodInfo(a_pod(name, volumes=using(name))) for name in ("one", "two"))
    attempt = an_attempt(plugin, first, snapshot)
    assert isinstance(attempt, Attempt)
    assert plugin.keeps(first, attempt)
    assert not plugin.reserve(first, snapshot.nodes[0], attempt).code.refuses
    later = an_attempt(plugin, second, snapshot)
    assert isinstance(later, Attempt)
    assert later.checks[plugin.name].filter(snapshot.nodes[0]).code.refuses
    plugin.unreserve(first, snapshot.nodes[0], attempt)
    again = an_attempt(plugin, second, snapshot)
    assert isinstance(again, Attempt)
    assert not again.checks[plugin.name].filter(snapshot.nodes[0]).code.refuses


def test_a_whole_scheduling_cycle_respects_volume_binding() -> None:
    storage = [a_claim(), STATIC, a_volume("far", "1Gi", zone="b")]
    decision = decide(PodInfo(POD), storage_snapshot([A, B], storage), default_framework(), FirstOf()).decision
    assert decision.selected == "b"


def test_columns_and_reference_agree_on_pods_with_volumes() -> None:
    """One engine schedules many Pods with all kinds of claims and volumes, and keeps the reservations."""
    nodes = [a_node(f"n{number}", "2", labels={ZONE: "abc"[number % 3]}) for number in range(60)]
    storage: list[Object] = [STATIC, a_class("made", zones=["a", "b"]), a_csi_node("n0", 1), a_csi_node("n1", 1)]
    for number in range(12):
        storage += [a_claim(f"static-{number}", f"{1 + number % 3}Gi"), a_claim(f"made-{number}", storage_class="made"),
                    a_claim(f"bound-{number}", volume=f"old-{number}"),
                    a_volume(f"pv-{number}", f"{1 + number % 4}Gi", zone="abc"[number % 3]),
                    a_volume(f"old-{number}", zone="abc"[number % 3], handle=f"h{number}")]
    kinds = ("static", "made", "bound", "")
    ours, theirs = storage_cache(nodes, storage), storage_cache(nodes, storage)
    engine, draws = Engine(least_nodes=0), (Chance(1), Chance(1))
    frameworks = default_framework(), default_framework()
    for number in range(48):
        kind = kinds[number % 4]
        claims = using(f"{kind}-{number // 4}") if kind else []
        pod = PodInfo(a_pod(f"p{number}", "1", volumes=claims))
        one = engine.decide(pod, ours.snapshot(), frameworks[0], draws[0], percentage=100)
        two = decide(pod, theirs.snapshot(), frameworks[1], draws[1], percentage=100)
        assert (one.decision.selected, one.decision.message) == (two.decision.selected, two.decision.message)
        for decided, cache, framework in ((one, ours, frameworks[0]), (two, theirs, frameworks[1])):
            selected = decided.decision.selected
            if selected is None or decided.attempt is None:
                continue
            node = cache.snapshot().node(selected)
            assert node is not None
            assert not extension_points.reserve(cache.assume(pod, selected), node, decided.attempt).code.refuses
            assert framework.reserves
    assert not engine.problems


# With a running scheduler


class Lab:
    """A scheduler, two nodes in two zones, and the given storage objects; the test acts as the volume controllers."""

    def __init__(self, *storage: Object, timeout_s: int = 600) -> None:
        def profile() -> Any:
            framework = default_framework()
            plugins = [VolumeBinding(timeout_s * SECOND) if each.name == "VolumeBinding" else each
                       for each in framework.plugins]
            return type(framework)(plugins)

        self.world = World(config=SchedulerConfig(leader_elect=False, profiles=(profile,)))
        for node in (A, B):
            self.world.api.put("nodes", node)
        plurals = {"PersistentVolumeClaim": "persistentvolumeclaims", "PersistentVolume": "persistentvolumes",
                   "StorageClass": "storageclasses"}
        for obj in storage:
            self.world.api.put(plurals[obj["kind"]], obj)
        self.world.run_for(1 * SECOND)
        self.world.api.put("pods", POD)
        self.world.run_for(SECOND // 2)

    @property
    def claim(self) -> Object:
        return self.world.api.get("persistentvolumeclaims", "default/data")

    def volume(self, name: str) -> Object:
        return self.world.api.get("persistentvolumes", f"/{name}")

    def bind(self, volume: str) -> None:
        """Binds the claim to the volume, as the PersistentVolume controller would."""
        claim = self.claim
        marks = {**annotations_of(claim), "pv.kubernetes.io/bind-completed": "yes"}
        self.world.api.put("persistentvolumeclaims", {
            **claim, "metadata": {**claim["metadata"], "annotations": marks},
            "spec": {**claim["spec"], "volumeName": volume},
        })

    def why(self) -> str:
        condition = find_condition(self.world.api.get("pods", "default/web"), "PodScheduled") or {}
        return str(condition.get("message", ""))


def test_the_volume_gets_a_claim_ref_and_the_pod_is_bound_after_its_claim() -> None:
    lab = Lab(a_claim(), STATIC, a_volume(zone="b"))
    reference = dig(lab.volume("pv-1"), "spec", "claimRef")
    assert (reference["name"], reference["uid"]) == ("data", "uid-data")
    assert annotations_of(lab.volume("pv-1"))["pv.kubernetes.io/bound-by-controller"] == "yes"
    assert lab.world.node_of("web") == ""
    lab.world.run_for(5 * SECOND)
    assert lab.world.node_of("web") == ""  # the claim is not bound yet
    lab.bind("pv-1")
    lab.world.run_for(2 * SECOND)
    assert lab.world.node_of("web") == "b"


def test_a_claim_to_be_provisioned_is_annotated_with_the_selected_node() -> None:
    lab = Lab(a_claim(), a_class(zones=["b"]))
    assert annotations_of(lab.claim)[SELECTED] == "b"
    lab.world.api.put("persistentvolumes", a_volume("made", zone="b", claim=a_claim(), phase="Bound"))
    lab.bind("made")
    lab.world.run_for(2 * SECOND)
    assert lab.world.node_of("web") == "b"


def test_the_pod_is_scheduled_again_after_provisioning_fails() -> None:
    lab = Lab(a_claim(), a_class())
    chosen = annotations_of(lab.claim)[SELECTED]
    claim = lab.claim
    lab.world.api.put("persistentvolumeclaims", {**claim, "metadata": {**claim["metadata"], "annotations": {}}})
    lab.world.run_for(SECOND)
    assert lab.why() == 'running PreBind plugin "VolumeBinding": binding volumes: provisioning failed for PVC "data"'
    lab.world.run_for(3 * SECOND)
    assert annotations_of(lab.claim)[SELECTED] in ("a", "b") and chosen in ("a", "b")


def test_a_volume_provisioned_in_the_wrong_zone_moves_the_pod() -> None:
    lab = Lab(a_claim(), a_class(zones=["b"]))
    lab.world.api.put("persistentvolumes", a_volume("made", zone="a", claim=a_claim(), phase="Bound"))
    lab.bind("made")
    lab.world.run_for(2 * SECOND)
    assert "pv \"made\" node affinity doesn't match node \"b\"" in lab.why()
    lab.world.run_for(5 * SECOND)
    assert lab.world.node_of("web") == "a"  # the Pod is placed in its volume's zone


def test_volume_binding_times_out() -> None:
    lab = Lab(a_claim(), STATIC, a_volume(zone="b"), timeout_s=5)
    lab.world.run_for(7 * SECOND)
    assert lab.why() == 'running PreBind plugin "VolumeBinding": binding volumes: context deadline exceeded'


def test_deleting_the_pod_ends_the_wait_for_its_volumes() -> None:
    lab = Lab(a_claim(), STATIC, a_volume(zone="b"))
    lab.world.api.delete("pods", "default/web")
    lab.world.run_for(3 * SECOND)
    assert lab.world.api.bindings == []
    lab.bind("pv-1")
    lab.world.run_for(3 * SECOND)
    assert lab.world.api.bindings == []


# Preemption


def preempted(pod: Object, storage: list[Object], pods: list[Object], least_nodes: int) -> tuple[str, list[str]]:
    """The nominated node and the victims; ``least_nodes`` is the cluster size from which the column engine decides."""
    snapshot = storage_snapshot([A, B], storage, pods)
    engine = Engine(least_nodes=least_nodes)
    found = engine.decide(PodInfo(pod), snapshot, default_framework(), Chance(1), percentage=100).decision.preemption
    assert not engine.problems
    return ("", []) if found is None else (found.node, [victim.pod for victim in found.victims])


@pytest.mark.parametrize("least_nodes", [0, 99])
def test_the_user_of_a_read_write_once_pod_claim_can_be_preempted(least_nodes: int) -> None:
    alone = a_claim(volume="x", modes=("ReadWriteOncePod",))
    user, other = a_pod("user", node="b", volumes=using("data")), a_pod("other", node="a")
    urgent = a_pod("urgent", volumes=using("data"), priority=10)
    assert preempted(urgent, [alone, a_volume("x")], [user, other], least_nodes) == ("b", ["default/user"])
    assert preempted(POD, [alone, a_volume("x")], [user, other], least_nodes) == ("", [])


@pytest.mark.parametrize("least_nodes", [0, 99])
def test_preemption_helps_with_volume_limits_but_not_with_a_volume_in_another_zone(least_nodes: int) -> None:
    storage = [a_claim(volume="x"), a_volume("x", zone="a", handle="x"), a_csi_node("a", 1), a_csi_node("b", 1)]
    for name in ("one", "two"):
        storage += [a_claim(name, volume=f"v-{name}"), a_volume(f"v-{name}", handle=name)]
    pods = [a_pod("p-one", node="a", volumes=using("one")), a_pod("p-two", node="b", volumes=using("two"))]
    urgent = a_pod("urgent", volumes=using("data"), priority=10)
    assert preempted(urgent, storage, pods, least_nodes) == ("a", ["default/p-one"])
    elsewhere = [storage[0], a_volume("x", zone="c", handle="x"), *storage[2:]]
    assert preempted(urgent, elsewhere, pods, least_nodes) == ("", [])
