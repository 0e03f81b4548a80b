"""What the four volume plugins refuse, and with which code and reason.

Sources: kube-scheduler ``plugins/{volumerestrictions,nodevolumelimits,volumebinding,volumezone}`` of v1.37; the pages
"Persistent Volumes", "Storage Classes", "Storage Capacity" and "Node-specific Volume Limits".
"""

from __future__ import annotations

from typing import Any

import pytest
from scheduler_objects import Object, a_node, a_pod, verdicts
from storage_objects import (
    DRIVER,
    ZONE,
    a_capacity,
    a_claim,
    a_class,
    a_csi_node,
    a_driver,
    a_volume,
    an_attachment,
    storage_snapshot,
    using,
)

from orrery.scheduler.changes import ClusterEvent, object_change, pod_change
from orrery.scheduler.framework import Code, FilterPlugin, Status
from orrery.scheduler.plugins.node_volume_limits import NodeVolumeLimits
from orrery.scheduler.plugins.volume_binding import VolumeBinding
from orrery.scheduler.plugins.volume_restrictions import VolumeRestrictions
from orrery.scheduler.plugins.volume_zone import VolumeZone
from orrery.scheduler.remedies.kinds import text_of
from orrery.scheduler.state.nodeinfo import PodInfo

UNRESOLVABLE = Code.UNSCHEDULABLE_AND_UNRESOLVABLE
A, B = a_node("a", labels={ZONE: "a"}), a_node("b", labels={ZONE: "b"})
PLAIN = a_node("plain")
POD = a_pod(volumes=using("data"))
IN_USE = (
    "node(s) unavailable due to PersistentVolumeClaim with ReadWriteOncePod access mode already in-use by another pod"
)


def node_reasons(
    plugin: FilterPlugin, pod: Object, nodes: list[Object], storage: list[Object], pods: list[Object] | None = None
) -> list[str]:
    """For each node, "ok" or the reasons for the refusal."""
    found = verdicts(plugin, pod, storage_snapshot(nodes, storage, pods or []))
    return ["ok" if status.code is Code.SUCCESS else "; ".join(status.reasons) for status in found]


def pre_filter_refusal(plugin: FilterPlugin, pod: Object, storage: list[Object]) -> Status:
    """The refusal in PreFilter."""
    answer = plugin.pre_filter(PodInfo(pod), storage_snapshot([A], storage))
    assert isinstance(answer, Status)
    return answer


# VolumeRestrictions


GCE = {"gcePersistentDisk": {"pdName": "disk"}}
GCE_READ = {"gcePersistentDisk": {"pdName": "disk", "readOnly": True}}
AWS = {"awsElasticBlockStore": {"volumeID": "vol"}}
AWS_READ = {"awsElasticBlockStore": {"volumeID": "vol", "readOnly": True}}
ISCSI = {"iscsi": {"iqn": "iqn.x", "targetPortal": "1", "lun": 0}}
ISCSI_READ = {"iscsi": {"iqn": "iqn.x", "targetPortal": "2", "lun": 1, "readOnly": True}}
RBD = {"rbd": {"monitors": ["m1", "m2"], "image": "i"}}
RBD_READ = {"rbd": {"monitors": ["m2"], "pool": "rbd", "image": "i", "readOnly": True}}
RBD_FAR = {"rbd": {"monitors": ["m3"], "image": "i"}}


@pytest.mark.parametrize(
    ("ours", "theirs", "fits"),
    [
        (GCE, GCE, False), (GCE, GCE_READ, False), (GCE_READ, GCE_READ, True),
        (GCE, {"gcePersistentDisk": {"pdName": "other"}}, True),
        (AWS, AWS, False), (AWS_READ, AWS_READ, False), (AWS, {"awsElasticBlockStore": {"volumeID": "x"}}, True),
        (ISCSI, ISCSI, False), (ISCSI, ISCSI_READ, False), (ISCSI_READ, ISCSI_READ, True),
        (RBD, RBD, False), (RBD, RBD_READ, False), (RBD_READ, RBD_READ, True), (RBD, RBD_FAR, True),
        (GCE, AWS, True), (GCE, {"emptyDir": {}}, True),
    ],
)
def test_a_disk_in_a_pods_spec_can_be_used_by_one_pod_per_node(ours: Object, theirs: Object, fits: bool) -> None:
    other = a_pod("other", node="a", volumes=[{"name": "v", **theirs}])
    pod = a_pod(volumes=[{"name": "v", **ours}])
    found = verdicts(VolumeRestrictions(), pod, storage_snapshot([A, B], [], [other]))
    assert found[1].code is Code.SUCCESS
    assert (found[0].code, found[0].reasons) == (
        (Code.SUCCESS, ()) if fits else (Code.UNSCHEDULABLE, ("node(s) had no available disk",))
    )


def test_a_read_write_once_pod_claim_in_use_refuses_other_pods_on_every_node() -> None:
    alone = a_claim(modes=("ReadWriteOncePod",))
    user = a_pod("user", node="a", volumes=using("data"))
    assert node_reasons(VolumeRestrictions(), POD, [A, B], [alone], [user]) == [IN_USE, IN_USE]
    assert node_reasons(VolumeRestrictions(), POD, [A, B], [alone]) == ["ok", "ok"]
    assert node_reasons(VolumeRestrictions(), POD, [A, B], [a_claim()], [user]) == ["ok", "ok"]
    elsewhere = a_pod("user", node="a", namespace="other", volumes=using("data"))
    assert node_reasons(VolumeRestrictions(), POD, [A], [alone], [elsewhere]) == ["ok"]


def test_removing_the_user_of_a_read_write_once_pod_claim_frees_all_nodes() -> None:
    user = a_pod("user", node="a", volumes=using("data"))
    snapshot = storage_snapshot([A, B], [a_claim(modes=("ReadWriteOncePod",))], [user])
    check = VolumeRestrictions().pre_filter(PodInfo(POD), snapshot)
    assert not isinstance(check, Status)
    node = snapshot.nodes[0]
    without = check.without_pod(PodInfo(user), node.without_pod("uid-user", 9))
    assert [without.filter(each).code for each in snapshot.nodes] == [Code.SUCCESS, Code.SUCCESS]
    assert without.with_pod(PodInfo(user), node).filter(snapshot.nodes[1]).reasons == (IN_USE,)
    assert [text_of(each, "a") for each in check.remedies(node)] == ["wait for default/user to terminate"]


@pytest.mark.parametrize("plugin", [VolumeRestrictions(), VolumeBinding(), VolumeZone()], ids=lambda each: each.name)
def test_a_missing_claim_refuses_every_node(plugin: FilterPlugin) -> None:
    status = pre_filter_refusal(plugin, POD, [])
    assert (status.code, status.reasons) == (UNRESOLVABLE, ('persistentvolumeclaim "data" not found',))
    assert [text_of(each) for each in status.remedies] == ["create a PersistentVolumeClaim data"]


# NodeVolumeLimits


def csi_storage(count: int) -> list[Object]:
    """This many claims (c0, c1, ...) bound to volumes of the driver, a class, and a node with a limit of two."""
    claims = [a_claim(f"c{number}", volume=f"pv{number}") for number in range(count)]
    volumes = [a_volume(f"pv{number}", handle=f"h{number}") for number in range(count)]
    return [*claims, *volumes, a_class(), a_csi_node("a", 2)]


FULL = "node(s) exceed max volume count"


@pytest.mark.parametrize(
    ("wanted", "there", "answer"),
    [
        (["c0"], ["c1"], "ok"),
        (["c0"], ["c1", "c2"], FULL),
        (["c0", "c1"], ["c2"], FULL),
        (["c1"], ["c1", "c2"], "ok"),  # already attached to the node
        (["c0", "c0"], ["c1"], "ok"),  # one volume, listed twice
        (["c0", "c1", "c2"], [], FULL),
    ],
)
def test_a_node_accepts_only_as_many_volumes_as_its_limit(wanted: list[str], there: list[str], answer: str) -> None:
    others = [a_pod(f"p-{name}", node="a", volumes=using(name)) for name in there]
    pod = a_pod(volumes=using(*wanted))
    assert node_reasons(NodeVolumeLimits(), pod, [A, B], csi_storage(3), others) == [answer, "ok"]


def test_preemption_can_free_a_node_at_its_volume_limit() -> None:
    others = [a_pod(f"p{number}", node="a", volumes=using(f"c{number}")) for number in (1, 2)]
    snapshot = storage_snapshot([A], csi_storage(3), others)
    [status] = verdicts(NodeVolumeLimits(), a_pod(volumes=using("c0")), snapshot)
    assert status.code is Code.UNSCHEDULABLE
    check = NodeVolumeLimits().pre_filter(PodInfo(a_pod(volumes=using("c0"))), snapshot)
    assert not isinstance(check, Status)
    assert check.filter(snapshot.nodes[0].without_pod("uid-p1", 9)).code is Code.SUCCESS
    assert [text_of(each, "a") for each in check.remedies(snapshot.nodes[0])] == [
        f"raise the limit of {DRIVER} volumes on a by 1"
    ]


def test_attached_volumes_of_deleted_pods_still_count() -> None:
    storage = [*csi_storage(3), an_attachment("pv1", "a"), an_attachment("pv2", "a")]
    assert node_reasons(NodeVolumeLimits(), a_pod(volumes=using("c0")), [A, B], storage) == [FULL, "ok"]
    again = a_pod(volumes=using("c1"))  # its volume is still attached, so it counts both as attached and as new
    assert node_reasons(NodeVolumeLimits(), again, [A, B], storage) == [FULL, "ok"]
    assert node_reasons(NodeVolumeLimits(), again, [A], [*csi_storage(3), an_attachment("pv1", "a")]) == ["ok"]
    user = a_pod("user", node="a", volumes=using("c1"))
    storage = [*csi_storage(3), an_attachment("pv1", "a")]
    assert node_reasons(NodeVolumeLimits(), a_pod(volumes=using("c0")), [A], storage, [user]) == ["ok"]


def test_a_claim_to_be_provisioned_counts_for_the_driver_of_its_class() -> None:
    others = [a_pod(f"p{number}", node="a", volumes=using(f"c{number}")) for number in (1, 2)]
    unbound = [a_claim(), *csi_storage(3)]
    assert node_reasons(NodeVolumeLimits(), POD, [A], unbound, others) == [FULL]
    assert node_reasons(NodeVolumeLimits(), POD, [A], [a_claim(storage_class=None), *csi_storage(3)], others) == [
        "ok"
    ]


def test_volumes_without_csi_do_not_count() -> None:
    nfs = a_volume("nfs", nfs={"server": "s", "path": "/"})
    storage = [a_claim(volume="nfs"), nfs, a_csi_node("a", 0)]
    assert node_reasons(NodeVolumeLimits(), POD, [A], storage) == ["ok"]
    assert pre_filter_refusal(NodeVolumeLimits(), a_pod(volumes=[{"name": "e", "emptyDir": {}}]), []).code is Code.SKIP
    assert node_reasons(NodeVolumeLimits(), POD, [A], []) == [
        'looking up PVC default/data: persistentvolumeclaim "data" not found'
    ]


def test_a_driver_can_refuse_nodes_where_it_is_not_installed() -> None:
    storage = [a_claim(volume="pv"), a_volume("pv", handle="h"), a_csi_node("a", None)]
    pod, nodes = POD, [A, B]
    missing = f"{DRIVER} CSI driver is not installed on the node"
    assert node_reasons(NodeVolumeLimits(), pod, nodes, [*storage, a_driver(preventPodSchedulingIfMissing=True)]) == [
        "ok", missing,
    ]
    assert node_reasons(NodeVolumeLimits(), pod, nodes, [*storage, a_driver()]) == ["ok", "ok"]


# VolumeBinding


NODE_CONFLICT = "node(s) didn't match PersistentVolume's node affinity"
BIND_CONFLICT = "node(s) didn't find available persistent volumes to bind"
NO_SPACE = "node(s) did not have enough free storage"


@pytest.mark.parametrize(
    ("claim", "reason"),
    [
        (a_claim(volume="gone", phase="Lost"),
         'persistentvolumeclaim "data" bound to non-existent persistentvolume "gone"'),
        ({**a_claim(), "metadata": {**a_claim()["metadata"], "deletionTimestamp": "2026-01-01T00:00:00Z"}},
         'persistentvolumeclaim "data" is being deleted'),
        (a_claim(storage_class="slow"), "pod has unbound immediate PersistentVolumeClaims"),
        (a_claim(storage_class=None), "pod has unbound immediate PersistentVolumeClaims"),
        (a_claim(storage_class="unknown"), "pod has unbound immediate PersistentVolumeClaims"),
        (a_claim(volume="pv-1", bound=False), "pod has unbound immediate PersistentVolumeClaims"),
    ],
)
def test_an_unusable_claim_refuses_every_node(claim: Object, reason: str) -> None:
    status = pre_filter_refusal(VolumeBinding(), POD, [claim, a_class(), a_class("slow", mode="Immediate")])
    assert (status.code, status.reasons) == (UNRESOLVABLE, (reason,))
    assert status.remedies


def test_a_pod_without_claims_is_skipped() -> None:
    assert pre_filter_refusal(VolumeBinding(), a_pod(), []).code is Code.SKIP
    assert pre_filter_refusal(VolumeBinding(), a_pod(volumes=[{"name": "v", "emptyDir": {}}]), []).code is Code.SKIP


def test_the_claim_of_an_ephemeral_volume_must_exist_and_belong_to_the_pod() -> None:
    pod = a_pod(volumes=[{"name": "scratch", "ephemeral": {"volumeClaimTemplate": {}}}])
    assert pre_filter_refusal(VolumeBinding(), pod, []).reasons == (
        'waiting for ephemeral volume controller to create the persistentvolumeclaim "web-scratch"',
    )
    foreign = a_claim("web-scratch")
    assert pre_filter_refusal(VolumeBinding(), pod, [foreign, a_class()]).reasons == (
        "PVC default/web-scratch was not created for pod default/web (pod is not owner)",
    )
    owner = {"kind": "Pod", "name": "web", "uid": "uid-web", "controller": True, "apiVersion": "v1"}
    own = {**foreign, "metadata": {**foreign["metadata"], "ownerReferences": [owner]}}
    assert node_reasons(VolumeBinding(), pod, [A], [own, a_class()]) == ["ok"]


def test_a_bound_claim_restricts_the_pod_to_nodes_that_can_use_its_volume() -> None:
    storage = [a_claim(volume="pv"), a_volume("pv", zone="b", phase="Bound")]
    found = verdicts(VolumeBinding(), POD, storage_snapshot([A, B, PLAIN], storage))
    assert [(status.code, status.reasons) for status in found] == [
        (UNRESOLVABLE, (NODE_CONFLICT,)), (Code.SUCCESS, ()), (UNRESOLVABLE, (NODE_CONFLICT,)),
    ]
    missing = "node(s) unavailable due to one or more pvc(s) bound to non-existent pv(s)"
    assert node_reasons(VolumeBinding(), POD, [A], [a_claim(volume="pv")]) == [missing]


STATIC = a_class(provisioner="kubernetes.io/no-provisioner")


@pytest.mark.parametrize(
    ("claim", "volumes", "answers"),
    [
        (a_claim(), [], [BIND_CONFLICT] * 2),
        (a_claim(), [a_volume()], ["ok", "ok"]),
        (a_claim(), [a_volume(zone="b")], [BIND_CONFLICT, "ok"]),
        (a_claim(size="2Gi"), [a_volume()], [BIND_CONFLICT] * 2),
        (a_claim(), [a_volume(size="5Gi")], ["ok", "ok"]),
        (a_claim(), [a_volume(storage_class="other")], [BIND_CONFLICT] * 2),
        (a_claim(), [a_volume(phase="Released")], [BIND_CONFLICT] * 2),
        (a_claim(), [a_volume(phase="Pending")], [BIND_CONFLICT] * 2),
        (a_claim(), [a_volume(claim=a_claim("other"))], [BIND_CONFLICT] * 2),
        (a_claim(), [a_volume(claim=a_claim(), phase="Pending")], ["ok", "ok"]),
        (a_claim(), [a_volume(claim=a_claim(), zone="b")], [BIND_CONFLICT, "ok"]),
        (a_claim(), [a_volume(claim=a_claim(), zone="b"), a_volume("free")], [BIND_CONFLICT, "ok"]),
        (a_claim(modes=("ReadWriteMany",)), [a_volume()], [BIND_CONFLICT] * 2),
        (a_claim(modes=("ReadWriteMany",)), [a_volume(modes=("ReadWriteOnce", "ReadWriteMany"))], ["ok", "ok"]),
        (a_claim(volumeMode="Block"), [a_volume()], [BIND_CONFLICT] * 2),
        (a_claim(volumeMode="Block"), [a_volume(volumeMode="Block")], ["ok", "ok"]),
        (a_claim(selector={"matchLabels": {"disk": "ssd"}}), [a_volume()], [BIND_CONFLICT] * 2),
        (a_claim(selector={"matchLabels": {"disk": "ssd"}}), [a_volume(labels={"disk": "ssd"})], ["ok", "ok"]),
    ],
)
def test_an_unbound_claim_needs_a_free_volume_that_the_node_can_use(
    claim: Object, volumes: list[Object], answers: list[str]
) -> None:
    assert node_reasons(VolumeBinding(), POD, [A, B], [claim, *volumes, STATIC]) == answers


def test_two_claims_need_two_volumes() -> None:
    pod = a_pod(volumes=using("one", "two"))
    claims = [a_claim("one"), a_claim("two", size="3Gi"), STATIC]
    assert node_reasons(VolumeBinding(), pod, [A], [*claims, a_volume(size="5Gi")]) == [BIND_CONFLICT]
    assert node_reasons(VolumeBinding(), pod, [A], [*claims, a_volume("big", "5Gi"), a_volume("small")]) == ["ok"]


def test_volumes_are_provisioned_only_in_the_allowed_topologies_of_the_class() -> None:
    assert node_reasons(VolumeBinding(), POD, [A, B, PLAIN], [a_claim(), a_class()]) == ["ok"] * 3
    found = node_reasons(VolumeBinding(), POD, [A, B, PLAIN], [a_claim(), a_class(zones=["b", "c"])])
    assert found == [BIND_CONFLICT, "ok", BIND_CONFLICT]
    chosen = a_claim(annotations={"volume.kubernetes.io/selected-node": "b"})
    assert node_reasons(VolumeBinding(), POD, [A, B], [chosen, a_class()]) == [BIND_CONFLICT, "ok"]


@pytest.mark.parametrize(
    ("rooms", "answers"),
    [
        ([], [NO_SPACE, NO_SPACE]),
        ([a_capacity("r", "10Gi", "a")], ["ok", NO_SPACE]),
        ([a_capacity("r", "500Mi", "a"), a_capacity("s", "1Gi", "b")], [NO_SPACE, "ok"]),
        ([a_capacity("r", "10Gi", "a", most="100Mi")], [NO_SPACE, NO_SPACE]),
        ([a_capacity("r", None, "a")], [NO_SPACE, NO_SPACE]),
        ([a_capacity("r", "10Gi", "a", storage_class="slow")], [NO_SPACE, NO_SPACE]),
    ],
)
def test_a_driver_that_reports_capacity_must_have_enough(rooms: list[Object], answers: list[str]) -> None:
    storage = [a_claim(), a_class(), a_driver(storageCapacity=True), *rooms]
    assert node_reasons(VolumeBinding(), POD, [A, B], storage) == answers
    assert node_reasons(VolumeBinding(), POD, [A, B], [a_claim(), a_class(), a_driver(), *rooms]) == ["ok", "ok"]


def test_several_reasons_are_listed_in_the_order_of_kubernetes() -> None:
    pod = a_pod(volumes=using("bound", "data"))
    storage = [a_claim("bound", volume="pv"), a_volume("pv", zone="b"), a_claim(), STATIC]
    assert node_reasons(VolumeBinding(), pod, [A], storage) == [f"{NODE_CONFLICT}; {BIND_CONFLICT}"]
    snapshot = storage_snapshot([A], storage)
    check = VolumeBinding().pre_filter(PodInfo(pod), snapshot)
    assert not isinstance(check, Status)
    assert [text_of(each, "a") for each in check.remedies(snapshot.nodes[0])] == [
        "make volume pv available on a", "create a 1Gi PersistentVolume of class fast that a can use",
    ]


# VolumeZone

REGION, OLD_ZONE = "topology.kubernetes.io/region", "failure-domain.beta.kubernetes.io/zone"
NO_ZONE = "node(s) had no available volume zone"


@pytest.mark.parametrize(
    ("labels", "answers"),
    [
        ({}, ["ok", "ok", "ok"]),
        ({ZONE: "a"}, ["ok", NO_ZONE, "ok"]),  # nodes without zone labels are not checked
        ({ZONE: "b__c"}, [NO_ZONE, "ok", "ok"]),
        ({OLD_ZONE: "a"}, ["ok", NO_ZONE, "ok"]),
        ({ZONE: "a", REGION: "r"}, [NO_ZONE, NO_ZONE, "ok"]),
        ({ZONE: "a__"}, ["ok", "ok", "ok"]),  # invalid, so it is ignored
    ],
)
def test_a_volume_with_zone_labels_can_only_be_used_in_its_zone(labels: dict[str, str], answers: list[str]) -> None:
    storage = [a_claim(volume="pv"), a_volume("pv", labels=labels)]
    assert node_reasons(VolumeZone(), POD, [A, B, PLAIN], storage) == answers


@pytest.mark.parametrize(
    ("claim", "reason"),
    [
        (a_claim(storage_class=None), "PersistentVolumeClaim had no pv name and storageClass name"),
        (a_claim(storage_class="unknown"), 'storageclass.storage.k8s.io "unknown" not found'),
        (a_claim(storage_class="slow"), "PersistentVolume had no name"),
        (a_claim(volume="gone"), 'persistentvolume "gone" not found'),
    ],
)
def test_volume_zone_refuses_claims_that_cannot_be_bound(claim: Object, reason: str) -> None:
    status = pre_filter_refusal(VolumeZone(), POD, [claim, a_class(), a_class("slow", mode="Immediate")])
    assert (status.code, status.reasons) == (UNRESOLVABLE, (reason,))


def test_a_claim_that_waits_for_its_first_consumer_has_no_zone_yet() -> None:
    assert pre_filter_refusal(VolumeZone(), POD, [a_claim(), a_class()]).code is Code.SKIP


# Events that requeue a Pod


def requeues(plugin: FilterPlugin, event: ClusterEvent) -> bool:
    return any(hint.answers(PodInfo(POD), event) for hint in plugin.hints())


def changed(old: Any, new: Any) -> ClusterEvent:
    return object_change((new or old)["kind"], old, new)


OTHER_NAMESPACE = {**a_claim(), "metadata": {**a_claim()["metadata"], "namespace": "other"}}


@pytest.mark.parametrize(
    ("plugin", "event", "wakes"),
    [
        (VolumeRestrictions, changed(None, a_claim()), True),
        (VolumeRestrictions, changed(None, a_claim("other")), False),
        (VolumeRestrictions, changed(None, OTHER_NAMESPACE), False),
        (VolumeRestrictions, changed(a_claim(), a_claim(volume="pv")), False),
        (VolumeRestrictions, pod_change("AssignedPod", a_pod("x", node="a", volumes=using("data")), None), True),
        (VolumeRestrictions, pod_change("AssignedPod", a_pod("x", node="a", volumes=using("logs")), None), False),
        (NodeVolumeLimits, pod_change("AssignedPod", a_pod("x", node="a", volumes=using("logs")), None), True),
        (NodeVolumeLimits, pod_change("AssignedPod", a_pod("x", node="a"), None), False),
        (NodeVolumeLimits, changed(None, a_csi_node("a", 1)), True),
        (NodeVolumeLimits, changed(a_csi_node("a", 1), a_csi_node("a", 2)), True),
        (NodeVolumeLimits, changed(a_csi_node("a", 2), a_csi_node("a", 1)), False),
        (NodeVolumeLimits, changed(an_attachment("pv", "a"), None), True),
        (NodeVolumeLimits, changed(None, a_claim()), True),
        (VolumeBinding, changed(None, a_claim()), True),
        (VolumeBinding, changed(a_claim(), a_claim(volume="pv")), True),
        (VolumeBinding, changed(a_claim("x"), a_claim("x", volume="pv")), False),
        (VolumeBinding, changed(None, a_volume()), True),
        (VolumeBinding, changed(None, a_class()), True),
        (VolumeBinding, changed(a_class(), a_class(zones=["a"])), True),
        (VolumeBinding, changed(a_class(), a_class()), False),
        (VolumeBinding, changed(None, a_capacity("r", "1Gi", "a")), True),
        (VolumeBinding, changed(a_capacity("r", "1Gi", "a"), a_capacity("r", "2Gi", "a")), True),
        (VolumeBinding, changed(a_capacity("r", "2Gi", "a"), a_capacity("r", "1Gi", "a")), False),
        (VolumeBinding, changed(a_driver(storageCapacity=True), a_driver(storageCapacity=False)), True),
        (VolumeBinding, changed(a_driver(), a_driver(storageCapacity=True)), False),
        (VolumeZone, changed(None, a_class()), True),
        (VolumeZone, changed(None, a_class(mode="Immediate")), False),
        (VolumeZone, changed(a_volume(), a_volume(labels={ZONE: "a"})), True),
        (VolumeZone, changed(a_volume(), a_volume(phase="Bound")), False),
        (VolumeZone, changed(a_claim(), a_claim(volume="pv")), True),
    ],
)
def test_only_events_that_may_help_requeue_a_refused_pod(
    plugin: type[FilterPlugin], event: ClusterEvent, wakes: bool
) -> None:
    assert requeues(plugin(), event) is wakes
