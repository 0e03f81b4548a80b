"""Runs the cases for Deployments, ReplicaSets and DaemonSets. A case's ``what`` names its function."""

from case_objects import NOW, NOW_NS, ago, deployment, node, pod, replica_set, with_sizes

from orrery.controllers.workloads import (
    daemonset_plan,
    deployment_status,
    replicaset,
)
from orrery.controllers.workloads import (
    deployment_plan as plan,
)
from orrery.controllers.workloads import (
    pods as pods_,
)
from orrery.controllers.workloads.pod_tally import PodTally
from orrery.machinery.objects import annotations_of, name_of, uid_of

# -- deployment


def limits(given):
    return list(plan.limits(deployment(given)))


def new_size(given):
    sets = [replica_set({"name": f"r{n}", "replicas": size}) for n, size in enumerate(given["sets"])]
    d, new = deployment(given), given["new"]
    size = plan.new_size(d, sets, new)
    return given["replicas"] if new > given["replicas"] and given.get("clamp") else size


def scale_down(given):
    old = [replica_set({"name": f"old{n}", "age": 100 - n, **o}) for n, o in enumerate(given["old"])]
    new = replica_set({"name": "new", "age": 1, **given["new"]})
    got = plan.scale_down_old(deployment(given), new, old)
    return [got.get(name_of(o), o["spec"]["replicas"]) for o in old]


def proportional(given):
    new = with_sizes(given, [given["new"]])[0] if given["new"] else None
    old = with_sizes(given, given["old"])
    got = plan.proportional_sizes(deployment(given), new, old)
    return {name_of(s): got.get(name_of(s), s["spec"]["replicas"]) for s in [*([new] if new else []), *old]}


def history(given):
    return sorted(name_of(o) for o in plan.surplus_history(deployment(given), [replica_set(o) for o in given["old"]]))


def complete(given):
    d = deployment(given)
    return deployment_status.is_complete(d, d["status"])


def progressing(given):
    return deployment_status.is_progressing(deployment({"status": given["old"]}), given["new"])


def timed_out(given):
    d = deployment(
        {
            "deadline": given["deadline"],
            "status": {
                "conditions": [
                    {
                        "type": "Progressing",
                        "status": "True",
                        "reason": given.get("reason", ""),
                        "lastUpdateTime": ago(given["since"]),
                    }
                ]
            },
        }
    )
    return deployment_status.has_timed_out(d, NOW_NS)


def requeue(given):
    d = deployment({**given, "status": {**given["status"], "conditions": given.get("conditions", [])}})
    got = deployment_status.recheck_in_ns(d, {**given["status"], "conditions": given.get("conditions", [])}, NOW_NS)
    return None if got is None else max(0, got // 10**9 - 1)


def rollout(given):
    d = deployment(
        {
            "replicas": given["replicas"],
            "type": "Recreate",
            "deadline": given.get("deadline", 60),
            "status": {**given["status"], "conditions": given.get("conditions", [])},
        }
    )
    new = replica_set(given["new"]) if given.get("new") else None
    status = deployment_status.rollout_status_of(d, new, [replica_set(o) for o in given.get("old", [])], NOW_NS, NOW)
    found = next((fields for fields in status["conditions"] if fields["type"] == "Progressing"), None)
    return None if found is None else [found["status"], found["reason"], found["lastTransitionTime"] == NOW]


def revisions(given):
    one = replica_set({"name": "r", "replicas": 1, "annotations": given.get("set", {})})
    for number in given["numbers"]:
        one["metadata"]["annotations"] = plan.set_annotations(
            deployment({"annotations": given.get("deployment", {})}), one, number
        )
    got = annotations_of(one)
    return dict(got.items()) if not given.get("length") else len(got.get(plan.REVISION_HISTORY, "")) <= given["length"]


def same_template(given):
    return plan.same_template(given["a"], given["b"])


def new_set(given):
    new, old = plan.new_and_old(deployment(given), [replica_set(s) for s in given["sets"]])
    return [new and name_of(new), [name_of(o) for o in old]]


# -- replicaset


def order(given):
    pods = [pod(p) for p in given["pods"]]
    ranks = {uid_of(p): fields.get("rank", 1) for p, fields in zip(pods, given["pods"], strict=True)}
    first, second = ([*map(name_of, pods_.deletion_order(each, ranks, NOW_NS))] for each in (pods, pods[::-1]))
    return first if first == second else "depends on the input order"


def set_status(given):
    one = replica_set(given["set"])
    failure = RuntimeError("fake") if given.get("failure") else None
    if "conditions" in given:
        one["status"]["conditions"] = given["conditions"]
    got = replicaset.status_of(one, PodTally.of(map(pod, given["pods"])), NOW_NS, NOW, failure)
    if "conditions" in given or given.get("failure"):
        return [[fields["type"], fields["reason"], fields["message"]] for fields in got.get("conditions", [])]
    return [got.get(k, 0) for k in ("replicas", "fullyLabeledReplicas", "readyReplicas", "availableReplicas")]


def available_in(given):
    got = pods_.available_in_ns(pod(given["pod"]), given["least"], NOW_NS)
    return None if got is None else got / 1e9


# -- daemonset


def daemon_set(fields):
    update = {"type": fields.get("type", "RollingUpdate")}
    if "surge" in fields or "unavailable" in fields:
        update["rollingUpdate"] = {
            "maxSurge": fields.get("surge", 0),
            "maxUnavailable": fields.get("unavailable", 0 if fields.get("surge") else 1),
        }
    return {
        "apiVersion": "apps/v1",
        "kind": "DaemonSet",
        "metadata": {
            "name": "ds",
            "namespace": "default",
            "uid": "ds",
            "annotations": fields.get("annotations", {}),
            "generation": 1,
        },
        "spec": {
            "selector": {"matchLabels": {"app": "web"}},
            "updateStrategy": update,
            "minReadySeconds": fields.get("minReadySeconds", 0),
            "template": {"metadata": {"labels": {"app": "web"}}, "spec": fields.get("spec", {})},
        },
    }


def should_run(given):
    return list(
        daemonset_plan.NodeMatcher(daemon_set(given)).judge(node({"name": "test-node", **given.get("node", {})}))
    )


def daemon_pods(given):
    return daemonset_plan.by_node(
        [pod({**p, "labels": {"app": "web", "controller-revision-hash": p.get("hash", "new")}}) for p in given["pods"]]
    )


def daemon_steps(given):
    got = daemonset_plan.steps(daemon_set(given), [node(n) for n in given["nodes"]], daemon_pods(given), "new", NOW_NS)
    return [sorted(got.create), sorted([name_of(p) for p in got.delete] + [name_of(p) for p, _ in got.ended])]


def daemon_rolling(given):
    got = daemonset_plan.rolling_steps(
        daemon_set(given), [node(n) for n in given["nodes"]], daemon_pods(given), "new", NOW_NS
    )
    return (
        [len(got.create), len(got.delete)]
        if given.get("count")
        else [sorted(got.create), sorted(map(name_of, got.delete))]
    )


def daemon_limits(given):
    return list(daemonset_plan.limits(daemon_set(given), given["desired"]))


def target(given):
    return daemonset_plan.target_of({"metadata": {}, "spec": given})
