"""`orrery.scheduler.explain`: takes objects and returns a decision with its reasons and with fixes that work."""

from __future__ import annotations

from typing import Any

import pytest
from scheduler_objects import a_container, a_pod, node, taint

from orrery.kernel import in_korean
from orrery.scheduler import Decision, SchedulerConfig, explain, explain_all
from orrery.scheduler.explainer.cluster import LocatedObject, read_cluster
from orrery.scheduler.framework import MAX_NODE_SCORE
from orrery.scheduler.remedies.kinds import text_of

Object = dict[str, Any]
GPU = "nvidia.com/gpu"
MASTER = "node-role.kubernetes.io/control-plane"


def the_list(kind: str, *items: Object) -> Object:
    return {"apiVersion": "v1", "kind": kind, "items": list(items)}


def with_fix(objects: list[Object], pod: Object, fix: Any) -> tuple[list[Object], Object]:
    """Applies a fix's edits to the objects and the Pod, independently of the product's own code."""
    objects = list(objects)
    for edit in fix.edits:
        if edit.kind == "Pod" and edit.name == pod["metadata"]["name"]:
            assert edit.new is not None
            pod = edit.new
            continue
        kept = [each for each in objects if (each["kind"], each["metadata"]["name"]) != (edit.kind, edit.name)]
        objects = kept + ([edit.new] if edit.new is not None else [])
    return objects, pod


def lets_in(objects: list[Object], pod: Object) -> list[str]:
    """The kinds of the suggested fixes; each fix is applied here and must make the Pod schedulable."""
    decision = explain(objects, pod)
    assert decision.selected is None
    for fix in decision.fixes:
        assert explain(*with_fix(objects, pod, fix)).selected == fix.node, fix.sentence
    efforts = [fix.effort for fix in decision.fixes]
    assert efforts == sorted(efforts)
    return ["+".join(change.kind for change in fix.changes) for fix in decision.fixes]


# -- one Pod


def test_a_node_without_allocatable_uses_its_capacity() -> None:
    whole = {"kind": "Node", "metadata": {"name": "n"}, "status": {"capacity": {"cpu": "1", "pods": "1"}}}
    assert explain([whole], a_pod(cpu="1")).selected == "n"


def test_the_document_has_each_plugins_result_for_each_node() -> None:
    small, large = node("small", "1", "4Gi"), node("large", "8", "16Gi")
    found = explain([small, large, node("tiny", "100m")], a_pod(cpu="500m", memory="1Gi")).document()
    assert list(found) == [
        "pod", "selected", "filter", "score", "total", "candidates", "preemption", "why", "fixes", "causes",
    ]
    assert (found["pod"], found["selected"], found["preemption"], found["fixes"]) == ("default/web", "large", None, [])
    assert found["filter"]["tiny"]["NodeResourcesFit"] == {
        "code": "UnschedulableAndUnresolvable", "reasons": ["Insufficient cpu"],
    }
    assert found["filter"]["large"]["NodeResourcesFit"] == {"code": "Success", "reasons": []}
    assert found["candidates"] == ["small", "large"]
    # (8000 - 500) * 100 / 8000 = 93 of cpu, (16 - 1) * 100 / 16 = 93 of memory: 93.
    assert found["score"]["large"]["NodeResourcesFit"] == {"raw": 93, "normalized": 93, "weighted": 93}
    for name, total in found["total"].items():
        assert total == sum(each["weighted"] for each in found["score"][name].values())
        assert all(0 <= each["normalized"] <= MAX_NODE_SCORE for each in found["score"][name].values())
    assert "nodes that pass, large has the highest total" in found["why"]
    assert found["why"].count(".") == 2


def test_a_skipped_filter_counts_as_success_on_every_node() -> None:
    found = explain([node("a"), node("b")], a_pod(), only=("NodeAffinity",)).document()
    assert found["filter"] == {name: {"NodeAffinity": {"code": "Success", "reasons": []}} for name in ("a", "b")}
    assert found["score"]["a"] == {"NodeAffinity": {"raw": 0, "normalized": 0, "weighted": 0}}


def test_a_plugin_run_alone_gets_its_arguments_unchanged() -> None:
    """A configuration would add cpu and memory if the scoring strategy names no resources."""
    args = {"scoringStrategy": {"type": "MostAllocated"}}
    config = {
        "apiVersion": "kubescheduler.config.k8s.io/v1", "kind": "KubeSchedulerConfiguration",
        "profiles": [{"pluginConfig": [{"name": "NodeResourcesFit", "args": args}]}],
    }
    nodes, pod = [node("a", "4"), node("b", "8")], a_pod(cpu="2")
    whole = explain(nodes, pod, config=config).document()["score"]
    alone = explain(nodes, pod, config=config, only=("NodeResourcesFit",)).document()["score"]
    assert [whole[name]["NodeResourcesFit"]["raw"] > 0 for name in ("a", "b")] == [True, True]
    assert [alone[name]["NodeResourcesFit"]["raw"] for name in ("a", "b")] == [0, 0]
    assert args == {"scoringStrategy": {"type": "MostAllocated"}}, "the given arguments must not be changed"


def test_scores_use_the_formulas_of_the_clusters_release() -> None:
    def balance(*versions: str, **how: Any) -> int:
        nodes = [node(f"n{number}", "4", "10Gi") for number, _ in enumerate(versions)]
        for each, version in zip(nodes, versions, strict=True):
            each["status"]["nodeInfo"] = {"kubeletVersion": version} if version else {}
        decision = explain(nodes, a_pod("p", "1", "5Gi"), **how)
        score: int = decision.document()["score"]["n0"]["NodeResourcesBalancedAllocation"]["raw"]
        return score

    # 1/4 and 1/2: deviation 1/8, so a balance of 87; newer: 75 - 13 / 2, as the Pod lowers it by 13
    assert balance("", "") == balance("v1.36.0", "v1.35.9") == 68
    assert balance("v1.35.4-eks-1", "v1.28.0+k3s1") == 87
    assert balance("v1.28.0", "v1.28.0", config=SchedulerConfig(release=(1, 37))) == 68
    assert balance("v1.37.0", "v1.37.0", only=("NodeResourcesBalancedAllocation",)) == 87


def test_only_the_named_plugins_run() -> None:
    cordoned = node("cordoned", unschedulable=True, taints=[taint("a")])
    decision = explain([cordoned], a_pod(cpu="64"), only=("PodTopologySpread",))
    assert decision.selected == "cordoned"
    assert list(decision.document()["filter"]["cordoned"]) == ["PodTopologySpread"]


def test_a_plugin_run_alone_also_scores_nodes_that_it_refuses() -> None:
    found = explain([node("small", "1"), node("large", "8")], a_pod(cpu="2"), only=("NodeResourcesFit",)).document()
    assert found["candidates"] == ["large"]
    assert sorted(found["total"]) == ["large", "small"]


def test_an_unknown_plugin_is_named() -> None:
    with pytest.raises(ValueError, match=r"has no plugin PodTopologySpreed; it has .*PodTopologySpread"):
        explain([node("a")], a_pod(), only=("PodTopologySpreed",))


def test_only_candidate_nodes_are_scored() -> None:
    zoned = [node("a", labels={"zone": "1"}), node("b", labels={"zone": "2"}), node("c", labels={"zone": "3"})]
    decision = explain(zoned, a_pod(), candidates=["b", "c"])
    assert sorted(decision.document()["total"]) == ["b", "c"]
    assert decision.selected in ("b", "c")


def test_a_pod_in_the_input_is_found_by_its_key_and_does_not_block_itself() -> None:
    there = {**a_pod("web", "3", node="a"), "kind": "Pod"}
    decision = explain([node("a", "4"), there], "default/web")
    assert decision.selected == "a"
    with pytest.raises(ValueError, match="the input contains no Pod default/gone"):
        explain([node("a"), there], "default/gone")


def test_objects_that_an_api_server_would_reject_are_still_explained() -> None:
    pod = {"kind": "Pod", "metadata": {"name": "P", "namespace": "Upper"}, "spec": {"containers": [{}]}}
    assert explain([node("a")], pod).selected == "a"
    assert explain([{"kind": "Node", "metadata": {"name": "a"}}], pod).message.startswith(
        "0/1 nodes are available: 1 Too many pods."
    )


def test_equal_totals_are_reported_and_the_first_node_is_selected() -> None:
    decision = explain([node("a"), node("b")], a_pod())
    assert (decision.selected, decision.tied) == ("a", ("a", "b"))
    why = decision.document()["why"]
    assert "ties with b for" in why and why.endswith(". The scheduler picks one of the tied nodes at random.")


def test_a_refusal_in_pre_filter_is_listed_for_every_node() -> None:
    names = {"key": "metadata.name", "operator": "In"}
    both = [{"matchFields": [{**names, "values": ["a"]}, {**names, "values": ["b"]}]}]
    wanted = {"nodeAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": {"nodeSelectorTerms": both}}}
    found = explain([node("a"), node("b")], a_pod(affinity=wanted)).document()
    assert found["filter"] == {
        name: {"NodeAffinity": {
            "code": "UnschedulableAndUnresolvable", "reasons": ["pod affinity terms conflict"],
        }} for name in ("a", "b")
    }
    assert [fix["kind"] for fix in found["fixes"]] == ["drop-affinity"]


# -- all pending Pods


def chosen(decisions: tuple[Decision, ...]) -> list[tuple[str, str | None]]:
    return [(decision.pod.partition("/")[2], decision.selected) for decision in decisions]


def test_pods_are_scheduled_by_priority_then_age_then_input_order() -> None:
    young, old = a_pod("young"), a_pod("old")
    young["metadata"]["creationTimestamp"] = "2026-05-01T00:00:02Z"
    old["metadata"]["creationTimestamp"] = "2026-05-01T00:00:01Z"
    urgent = a_pod("urgent", priority=5)
    urgent["metadata"]["creationTimestamp"] = "2026-05-01T00:00:09Z"
    found = explain_all([node("a"), young, old, urgent])
    assert chosen(found) == [("urgent", "a"), ("old", "a"), ("young", "a")]


def test_each_placement_uses_resources_for_the_next_pod() -> None:
    found = explain_all([node("a", "1"), a_pod("one", "600m"), a_pod("two", "600m")])
    assert chosen(found) == [("one", "a"), ("two", None)]
    assert found[1].message.startswith("0/1 nodes are available: 1 Insufficient cpu.")


def test_a_pod_with_an_unknown_scheduler_name_stays_pending_and_says_why() -> None:
    pods = [a_pod("mine"), a_pod("theirs", schedulerName="other")]
    found = explain_all([node("a"), *pods])
    assert chosen(found) == [("mine", "a"), ("theirs", None)]
    assert found[1].message == "there is no scheduler named other; choose from default-scheduler"
    assert [fix.sentence for fix in found[1].fixes] == ["Set the Pod's schedulerName to default-scheduler."]
    assert chosen(explain_all([node("a"), *pods], scheduler="default-scheduler")) == [("mine", "a")]


def test_lists_are_expanded_and_finished_pods_are_ignored() -> None:
    done = a_pod("done", "4", node="a")
    done["status"] = {"phase": "Succeeded"}
    found = explain_all([the_list("List", node("a", "4"), the_list("PodList", a_pod("web", "4"), done))])
    assert chosen(found) == [("web", "a")]


def test_a_namespace_missing_from_the_input_still_has_its_name_label() -> None:
    apart = [{"topologyKey": "kubernetes.io/hostname", "labelSelector": {},
              "namespaceSelector": {"matchLabels": {"kubernetes.io/metadata.name": "prod"}}}]
    far = {"podAntiAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": apart}}
    there = {**a_pod("db", node="a", namespace="prod"), "kind": "Pod"}
    assert explain([node("a"), node("b", "1m"), there], a_pod(cpu="1", affinity=far)).selected is None
    assert explain([node("a"), node("b"), there], a_pod(cpu="1", affinity=far)).selected == "b"


def test_pods_with_the_same_name_are_counted_separately() -> None:
    nameless = [{"kind": "Pod", "metadata": {"name": "x"}, "spec": {"nodeName": "a"}} for _ in range(3)]
    found = explain([node("a", pods="3"), *nameless], a_pod())
    assert found.message.startswith("0/1 nodes are available: 1 Too many pods.")


# -- preemption


def pod_on(name: str, node_name: str, cpu: str, priority: int = 0, **labels: str) -> Object:
    return {**a_pod(name, cpu, node=node_name, priority=priority, labels=labels), "kind": "Pod"}


def test_victims_are_reported_and_preemption_counts_for_the_next_pod() -> None:
    there = [pod_on("low", "a", "1500m", 1), pod_on("higher", "b", "1500m", 5)]
    pods = [a_pod("urgent", "1100m", priority=100), a_pod("next", "1100m", priority=50), a_pod("little", "400m")]
    decisions = explain_all([node("a", "2"), node("b", "2"), *there, *pods])
    urgent, following, little = (decision.document() for decision in decisions)
    assert (urgent["selected"], urgent["preemption"]) == (None, {"node": "a", "victims": ["default/low"]})
    assert urgent["why"].endswith("from a: default/low (1). The Pod waits until they are gone.")
    # Node a is reserved for the urgent Pod, and Pods of lower priority cannot use it: the next one preempts on node b.
    assert following["preemption"] == {"node": "b", "victims": ["default/higher"]}
    assert (little["selected"], little["preemption"]) == (None, None)


def test_a_pod_that_never_preempts_stays_pending() -> None:
    polite = a_pod("polite", "1", priority=9, preemptionPolicy="Never")
    (decision,) = explain_all([node("a", "1"), pod_on("low", "a", "1"), polite])
    assert (decision.selected, decision.preemption) == (None, None)


@pytest.mark.parametrize(
    ("spec", "chosen_node"),
    [
        ({"minAvailable": 1}, "b"),
        ({"minAvailable": 0}, "a"),
        ({"maxUnavailable": 1}, "a"),
        ({"maxUnavailable": "0%"}, "b"),
        ({"minAvailable": "50%"}, "b"),
    ],
)
def test_a_disruption_budget_without_status_is_computed(spec: Object, chosen_node: str) -> None:
    budget = {"kind": "PodDisruptionBudget", "metadata": {"name": "b"},
              "spec": {**spec, "selector": {"matchLabels": {"app": "low"}}}}
    there = [pod_on("low", "a", "1", 1, app="low"), pod_on("higher", "b", "1", 5)]
    (decision,) = explain_all([node("a", "1"), node("b", "1"), budget, *there, a_pod("urgent", "1", priority=9)])
    assert decision.preemption is not None
    assert decision.preemption.node == chosen_node


# -- configurations

RUN_BY_TWO = """
apiVersion: kubescheduler.config.k8s.io/v1
kind: KubeSchedulerConfiguration
profiles:
- schedulerName: default-scheduler
- schedulerName: packing
  pluginConfig:
  - name: NodeResourcesFit
    args: {scoringStrategy: {type: MostAllocated, resources: [{name: cpu, weight: 1}]}}
"""


def test_a_pod_is_scheduled_by_the_configured_profile_it_names() -> None:
    nodes = [node("large", "8"), node("small", "2")]
    pods = [a_pod("spread", "1"), a_pod("packed", "1", schedulerName="packing")]
    assert chosen(explain_all([*nodes, *pods], config=RUN_BY_TWO)) == [("spread", "large"), ("packed", "small")]
    assert chosen(explain_all([*nodes, *pods], config=RUN_BY_TWO, scheduler="packing")) == [("packed", "small")]


def test_a_scheduler_name_without_a_profile_is_reported() -> None:
    with pytest.raises(ValueError, match="the configuration has no profile mine; it has default-scheduler, packing"):
        explain_all([], config=RUN_BY_TWO, scheduler="mine")


def test_without_a_configuration_any_scheduler_name_gets_the_default_profile() -> None:
    pods = [a_pod("mine", schedulerName="mine"), a_pod("theirs")]
    assert chosen(explain_all([node("a"), *pods], scheduler="mine")) == [("mine", "a")]


@pytest.mark.parametrize(
    ("text", "message"),
    [
        (RUN_BY_TWO.replace("name: NodeResourcesFit", "name: NodeResourceFit"), "there is no plugin NodeResourceFit"),
        (RUN_BY_TWO.replace("pluginConfig", "pluginConf"), "unknown field"),
        ("a: [", "line 1: a bracket is not closed"),
        ("", "it is empty; write a KubeSchedulerConfiguration"),
        ("[]", "must be a mapping of fields"),
    ],
)
def test_an_invalid_configuration_is_rejected(text: str, message: str) -> None:
    with pytest.raises(ValueError, match=message):
        explain_all([], config=text)


# -- fixes


def test_a_fix_uncordons_a_cordoned_node() -> None:
    cordoned = node("a", unschedulable=True, taints=[taint("node.kubernetes.io/unschedulable")])
    assert lets_in([cordoned], a_pod())[:1] == ["uncordon"]
    assert explain([cordoned], a_pod()).fixes[0].commands == ("kubectl uncordon a",)


def test_fixes_for_a_large_pod_lower_its_requests_or_add_a_node() -> None:
    there = {**a_pod("old", "1", node="a"), "kind": "Pod"}
    pod = a_pod(containers=[a_container("1500m", "1Gi"), a_container("1", "1Gi")])
    assert lets_in([node("a", "3"), there], pod) == ["ask-less", "add-node"]


def owned(pod: Object, kind: str, name: str) -> Object:
    pod["metadata"]["ownerReferences"] = [{"kind": kind, "name": name, "uid": f"{kind}-{name}", "controller": True}]
    return pod


def test_a_fix_moves_other_pods_only_if_they_fit_elsewhere() -> None:
    there = owned({**a_pod("old", "2", node="a"), "kind": "Pod"}, "ReplicaSet", "old")
    pod = a_pod(cpu="3", nodeSelector={"kubernetes.io/hostname": "a"})
    assert "pods-leave" in lets_in([node("a", "4"), node("b", "2"), there], pod)
    assert "pods-leave" not in lets_in([node("a", "4"), node("b", "1"), there], pod)


def test_no_fix_deletes_pods_of_a_daemon_set_or_of_the_same_workload() -> None:
    there = {**a_pod("web-1", "2", node="a"), "kind": "Pod"}
    for owner in (("ReplicaSet", "web"), ("DaemonSet", "agent")):
        kinds = lets_in([node("a", "4"), owned(there, *owner)], owned(a_pod(cpu="3"), "ReplicaSet", "web"))
        assert kinds == ["ask-less", "add-node"]


def test_the_fix_for_a_pod_without_requests_is_all_korean() -> None:
    fix = explain([], a_pod()).fixes[0]
    assert "Pod 하나만큼" in in_korean(text_of(fix.changes[0], fix.at))


def test_no_fix_lowers_requests_to_a_small_fraction() -> None:
    assert lets_in([node("a", "1")], a_pod(cpu="12")) == ["add-node"]
    assert lets_in([node("a", "11")], a_pod(cpu="12")) == ["ask-less", "add-node"]


def test_a_fix_adds_the_new_node_in_the_zone_of_the_pods_volume() -> None:
    zone = "topology.kubernetes.io/zone"
    tie = {"required": {"nodeSelectorTerms": [{"matchExpressions": [
        {"key": zone, "operator": "In", "values": ["b"]},
    ]}]}}
    claim = {"kind": "PersistentVolumeClaim", "metadata": {"name": "c", "annotations": {
        "pv.kubernetes.io/bind-completed": "yes",
    }}, "spec": {"volumeName": "v"}}
    volume = {"kind": "PersistentVolume", "metadata": {"name": "v"}, "spec": {"nodeAffinity": tie}}
    nodes = [node("a", labels={zone: "a"}), node("b", "1", labels={zone: "b"})]
    pod = a_pod(cpu="8", volumes=[{"name": "v", "persistentVolumeClaim": {"claimName": "c"}}])
    told = [fix.sentence for fix in explain([*nodes, claim, volume], pod).fixes]
    assert f"Add a node with room for 8 cpu and label new-node with {zone}=b." in told


def test_fixes_for_a_taint_tolerate_or_remove_it() -> None:
    assert lets_in([node("a", taints=[taint("team", value="x")])], a_pod()) == ["tolerate", "relieve", "add-node"]


def test_tolerating_the_control_plane_taint_is_not_the_first_fix() -> None:
    nodes = [node("cp", taints=[taint(MASTER)]), node("full", "100m")]
    assert lets_in(nodes, a_pod(cpu="200m"))[0] == "ask-less"


def test_fixes_for_a_missing_label_add_it_or_drop_the_selector() -> None:
    kinds = lets_in([node("a"), node("b")], a_pod(nodeSelector={"disk": "ssd"}))
    assert kinds == ["label", "drop-selector", "add-node+label"]


def test_several_obstacles_on_one_node_give_one_combined_fix() -> None:
    cordoned = node("a", "1", unschedulable=True, taints=[taint("team")])
    kinds = lets_in([cordoned], a_pod(cpu="2", nodeSelector={"disk": "ssd"}))
    assert kinds[0] == "uncordon+tolerate+label+ask-less"


def term(key: str, **labels: str) -> list[Object]:
    return [{"topologyKey": key, "labelSelector": {"matchLabels": labels}}]


def test_fixes_for_pod_affinity_drop_it_or_add_a_matching_pod() -> None:
    near = {"podAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": term("zone", app="db")}}
    kinds = lets_in([node("a", labels={"zone": "1"})], a_pod(affinity=near))
    assert kinds == ["drop-pod-affinity", "pods-come"]


def test_a_fix_for_pod_affinity_labels_a_node_with_the_right_zone() -> None:
    near = {"podAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": term("zone", app="db")}}
    full = node("full", "1", labels={"zone": "1"})
    there = {**a_pod("db", "1", node="full", labels={"app": "db"}), "kind": "Pod"}
    assert "label" in lets_in([full, node("free"), there], a_pod(cpu="1", affinity=near))


def test_fixes_for_pod_anti_affinity_drop_it_or_add_a_node() -> None:
    apart = term("kubernetes.io/hostname", app="w")
    far = {"podAntiAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": apart}}
    there = {**a_pod("old", node="a", labels={"app": "w"}), "kind": "Pod"}
    assert lets_in([node("a"), there], a_pod(affinity=far)) == ["drop-anti-affinity", "add-node"]


def test_fixes_for_a_spread_constraint_raise_max_skew_or_make_it_soft() -> None:
    spread = {"maxSkew": 1, "topologyKey": "zone", "whenUnsatisfiable": "DoNotSchedule",
              "labelSelector": {"matchLabels": {"app": "w"}}}
    there = [{**a_pod(f"w{i}", node="a", labels={"app": "w"}), "kind": "Pod"} for i in range(2)]
    nodes = [node("a", labels={"zone": "1"}), node("b", "10m", labels={"zone": "2"})]
    pod = a_pod(cpu="1", labels={"app": "w"}, topologySpreadConstraints=[spread])
    kinds = lets_in([*nodes, *there], pod)
    assert {"allow-skew", "spread-softly"} <= set(kinds)


def test_fixes_remove_scheduling_gates_and_add_a_node_if_there_is_none() -> None:
    assert lets_in([node("a")], a_pod(schedulingGates=[{"name": "quota"}])) == ["ungate"]
    assert lets_in([], a_pod(nodeSelector={"disk": "ssd"})) == ["add-node+label"]
    assert lets_in([], a_pod(schedulingGates=[{"name": "quota"}])) == ["ungate+add-node"]
    full = lets_in([node("a", "1")], a_pod(cpu="2", schedulingGates=[{"name": "quota"}]))
    assert full == ["ungate+ask-less", "ungate+add-node"]


def test_fixes_for_contradictory_node_affinity_change_the_affinity() -> None:
    never = [{"key": "a", "operator": "In", "values": ["x"]}, {"key": "a", "operator": "DoesNotExist"}]
    wanted = {"nodeAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": {
        "nodeSelectorTerms": [{"matchExpressions": never}],
    }}}
    assert lets_in([node("a")], a_pod(affinity=wanted)) == ["allow-node", "drop-affinity"]


# -- ignored input


def test_older_api_versions_are_read_but_kinds_of_other_groups_are_ignored() -> None:
    older = {"apiVersion": "policy/v1beta1", "kind": "PodDisruptionBudget", "metadata": {"name": "b"}, "spec": {}}
    namesake = {"apiVersion": "serving.knative.dev/v1", "kind": "Service", "metadata": {"name": "s"}, "spec": 5}
    given = read_cluster([older, namesake])
    assert [kind for kind, _, _ in given.objects] == ["PodDisruptionBudget"]
    assert given.warnings == ["Service s is ignored: the scheduler does not use that kind."]


def test_each_ignored_part_of_the_input_gives_one_warning() -> None:
    deployment = {"kind": "Deployment", "apiVersion": "apps/v1", "metadata": {"name": "web"}}
    given = read_cluster([
        LocatedObject(deployment, "a.yaml, document 1"), a_pod("lost", node="gone"),
        a_pod("classy", priorityClassName="none"),
        {**a_pod("odd"), "spec": {"containers": [], "nodeSelektor": {}}},
    ])
    assert given.warnings == [
        "a.yaml, document 1: Deployment web is ignored: the scheduler does not use that kind.",
        'Pod default/odd has an unknown field "spec.nodeSelektor", which is ignored.',
        "Pod default/classy names the PriorityClass none, which is not in the input; its priority is 0.",
        "Pod default/lost is on node gone, which is not in the input; it uses no resources.",
    ]


def test_the_same_objects_give_the_same_result_and_are_not_changed() -> None:
    objects = [node("a", "1", taints=[taint("x")]), node("b"), a_pod("one", "5"), a_pod("two")]
    before = repr(objects)
    first = [decision.document() for decision in explain_all(objects)]
    assert first == [decision.document() for decision in explain_all(objects)]
    assert repr(objects) == before
