"""How a Job counts its Pods, when it ends, and how long it waits after failures."""

from typing import Any

import kube
import pytest
from job_lab import job
from memory_lab import at, at_ns, condition
from sync_lab import SyncLab, deleting, pod

from orrery.controllers.metrics import manager_metrics
from orrery.controllers.workloads import job_plan as plan
from orrery.controllers.workloads.job import JobController
from orrery.controllers.workloads.job_policies import match_failure, match_success
from orrery.controllers.workloads.ttl_after_finished import TtlAfterFinishedController
from orrery.kernel import SECOND
from orrery.machinery.objects import Document, annotations_of, is_deleting, name_of
from orrery.machinery.resources import JOBS, PODS

INDEXED = {"completionMode": "Indexed"}
IGNORES_42 = {"podFailurePolicy": {"rules": [
    {"action": "Ignore", "onExitCodes": {"operator": "In", "values": [42]}},
    {"action": "FailIndex", "onExitCodes": {"operator": "In", "values": [43]}},
]}}


def pi(status: Document | None = None, **spec: Any) -> Document:
    made = job(**{"selector": {"matchLabels": {"app": "web"}}, **spec})
    made["spec"]["template"]["metadata"] = {"labels": {"app": "web"}}
    return {**made, "status": status or {}}


def ended(code: int, seconds: float = -1000, name: str = "main") -> Document:
    return {"name": name, "state": {"terminated": {"exitCode": code, "finishedAt": at(seconds)}}}


def of_job(name: str, state: str = "ready", index: Any = None, failures: int = 0, **more: Any) -> Document:
    marks = {} if index is None else {plan.INDEX: str(index), plan.FAILURES: str(failures)}
    return pod(name, state, owner=pi(), metadata={"finalizers": [plan.FINALIZER], "annotations": marks}, **more)


def end(lab: SyncLab, code: int, *names: str) -> None:
    """These Pods, or all that run, end now."""
    status = {"phase": "Failed" if code else "Succeeded", "containerStatuses": [ended(code, lab.now_s)]}
    for name in names or [name_of(each) for each in lab.all(PODS) if "containerStatuses" not in each.get("status", {})]:
        lab.change(PODS, name, {"status": status})


def result(lab: SyncLab) -> str:
    found = lab.status(JOBS, "pi").get("conditions", [])
    return " ".join([*(each["type"] for each in found), *(each["reason"] for each in found[-1:])])


def numbers(lab: SyncLab, *names: str) -> tuple[Any, ...]:
    return tuple(map(lab.status(JOBS, "pi").get, names or ("active", "succeeded", "failed")))


@pytest.mark.parametrize(("spec", "states", "created", "counts", "outcome"), [
    ({"completions": 5, "parallelism": 2}, [], 2, (2, None, None), ""),
    ({"completions": 3, "parallelism": 2}, ["Succeeded"] * 2, 1, (1, 2, None), ""),
    ({"completions": 2}, ["Succeeded"] * 2, 0, (None, 2, None), "SuccessCriteriaMet Complete CompletionsReached"),
    ({"completions": 0}, [], 0, (None, None, None), "SuccessCriteriaMet Complete CompletionsReached"),
    ({"parallelism": 3}, ["ready", "Succeeded"], 0, (1, 1, None), ""), ({"parallelism": 0}, [], 0, (None,) * 3, ""),
    ({"parallelism": 3}, ["Succeeded"], 0, (None, 1, None), "SuccessCriteriaMet Complete CompletionsReached"),
    ({"backoffLimit": 2}, ["Failed"] * 2, 1, (1, None, 2), ""),
    ({"backoffLimit": 2}, ["Failed"] * 3, 0, (None, None, 3), "FailureTarget Failed BackoffLimitExceeded"),
    ({"backoffLimit": 0}, ["Failed", "ready"], 0, (None, None, 2), "FailureTarget BackoffLimitExceeded"),
    ({"podReplacementPolicy": "Failed"}, ["deleting"], 0, (None, None, None), ""),
    ({"podReplacementPolicy": "Failed", "parallelism": 3}, ["deleting"], 2, (2, None, None), ""),
    ({"completions": 600, "parallelism": 0}, ["ready"], 0, (None, None, None), ""),
])
def test_pods_are_created_up_to_the_parallelism_until_a_limit_is_reached(
    spec: Document, states: list[str], created: int, counts: tuple[Any, ...], outcome: str
) -> None:
    lab = SyncLab(JobController, pi(**spec), *(of_job(f"p{number}", state) for number, state in enumerate(states)))
    lab.run(1)
    assert (len(lab.writes("create pods")), numbers(lab), result(lab)) == (created, counts, outcome)
    assert "TooManySucceededPods" not in lab.events() and numbers(lab, "uncountedTerminatedPods") == ({},)


def test_too_many_successes_are_reported_and_all_ends_are_in_the_metrics() -> None:
    pods = of_job("a", "Succeeded"), of_job("b", "Succeeded"), of_job("c", "Failed")
    lab = SyncLab(JobController, pi({"succeeded": 1}, completions=2), *pods)
    assert lab.events() == ["TooManySucceededPods", "Completed"] and numbers(lab, "completionTime") == (at(0),)
    text = manager_metrics(lab.process, lab.api, lambda: [lab.controller], dict, "v1.37.0").text()
    for line in ('result="succeeded"} 2', 'result="failed"} 1', 'reason="CompletionsReached",result="succeeded"} 1'):
        assert f'finished_total{{completion_mode="NonIndexed",{line}\n' in text


def test_no_pod_is_counted_twice_when_removing_its_finalizer_fails() -> None:
    lab = SyncLab(JobController, pi(completions=3, parallelism=0), of_job("a", "Succeeded"), of_job("b", "Succeeded"),
                  of_job("c", "Failed"), failing="patch pods/b")
    lab.run(2)
    assert numbers(lab, "succeeded", "uncountedTerminatedPods") == (1, {"succeeded": ["b"], "failed": ["c"]})
    assert result(lab) == ""
    lab.api.failures.clear()
    lab.run(10)
    assert numbers(lab) == (None, 2, 1)


@pytest.mark.parametrize("code", [404, 409])
def test_a_pod_that_is_gone_needs_no_release(code: int) -> None:
    lab = SyncLab(JobController)
    lab.fail("patch pods", code)
    lab.put(of_job("left"))
    assert lab.writes() == ["patch pods/left"] and not lab.failed_syncs()


def test_pods_of_a_job_of_another_manager_or_of_another_kind_of_owner_keep_their_finalizers() -> None:
    other = pod("b", owner=kube.workload("ReplicaSet", "set"), metadata={"finalizers": [plan.FINALIZER]})
    for status in ({}, {"conditions": [condition("Complete")]}):
        assert SyncLab(JobController, pi(status, managedBy="example.com/queue"), of_job("a"), other).writes() == []


def test_a_job_adopts_an_orphan_with_the_finalizer_and_releases_a_pod_without_it() -> None:
    lab = SyncLab(JobController, pi(), pod("a"))
    assert plan.is_tracked(lab.get(PODS, "a")) and lab.names(PODS) == ["a"]
    lab.change(PODS, "a", {"metadata": {"labels": {"app": "other"}}})
    lab.run(1)
    assert not plan.is_tracked(lab.get(PODS, "a")) and numbers(lab) == (1, None, None)


def test_the_pause_after_a_failure_doubles_up_to_ten_minutes_and_a_success_resets_it() -> None:
    lab = SyncLab(JobController, pi(completions=2, backoffLimit=20))
    pauses = []
    for code in (1, 1, 1, 1, 1, 1, 1, 1, 0, 1):
        lab.run_to(begin := int(lab.now_s) + 1)
        end(lab, code)
        lab.run(610)
        pauses.append(round(lab.times("create pods")[-1] - begin))
    assert pauses == [10, 20, 40, 80, 160, 320, 600, 600, 0, 10]


def test_each_index_has_its_own_pause_and_limit_and_ignored_failures_only_lengthen_the_pause() -> None:
    lab = SyncLab(JobController, pi(**INDEXED, **IGNORES_42, completions=1, backoffLimitPerIndex=1))
    marks = []
    for begin, code in ((0, 42), (100, 1), (200, 42), (300, 1)):
        lab.run_to(begin + 1)
        marks.append(tuple(map(annotations_of(lab.all(PODS)[-1]).get, (plan.FAILURES, plan.IGNORED_FAILURES))))
        end(lab, code)
    assert marks == [("0", None), ("0", "1"), ("1", "1"), ("1", "2")] and lab.times("create pods") == [0, 11, 121, 241]
    assert result(lab) == "FailureTarget Failed FailedIndexes" and numbers(lab, "failed", "failedIndexes") == (2, "0")


@pytest.mark.parametrize(("most", "outcome"), [(2, ""), (1, "FailureTarget Failed MaxFailedIndexesExceeded")])
def test_a_job_fails_with_more_than_max_failed_indexes(most: int, outcome: str) -> None:
    spec = {**INDEXED, **IGNORES_42, "completions": 3, "backoffLimitPerIndex": 5, "maxFailedIndexes": most}
    fatal = of_job("a", "Failed", 0, status={"containerStatuses": [ended(43)]})
    lab = SyncLab(JobController, pi({"failedIndexes": "1,3"}, **spec), fatal)
    assert (result(lab), numbers(lab, "failedIndexes")) == (outcome, ("0,1",))
    assert lab.writes("create") == ([] if outcome else ["create pods/pi-2-"])


def test_an_index_succeeds_once_and_pods_with_other_indexes_do_not_count() -> None:
    pods = [of_job(f"s{n}", "Succeeded", index) for n, index in enumerate((3, 0, 0, "x", -1))]
    failed = of_job("f3", "Failed", 3), of_job("f0", "Failed", 0), of_job("f2", "Failed", 2)
    lab = SyncLab(
        JobController, pi({"completedIndexes": "1,3-5"}, **INDEXED, completions=3, parallelism=3), *pods, *failed
    )
    assert numbers(lab, "completedIndexes", "succeeded", "failed") == ("0,1", 2, 2)
    assert lab.writes("create") == ["create pods/pi-2-"]


def test_of_two_pods_with_one_index_the_one_that_has_done_less_is_deleted_without_counting() -> None:
    pods = of_job(
        "slow", "unready", 0
    ), of_job("fast", index=0), of_job("beyond", index=2), of_job("none"), of_job("one", index=1)
    lab = SyncLab(JobController, pi(**INDEXED, completions=2, parallelism=9), *pods)
    lab.run(1)
    assert [name_of(each) for each in lab.all(PODS) if not is_deleting(each)] == ["fast", "one"]
    assert numbers(lab, "active", "ready", "terminating", "failed") == (2, 2, 3, None)


def test_an_index_is_not_replaced_while_its_pod_ends_if_the_policy_says_so() -> None:
    spec = {**INDEXED, "completions": 3, "parallelism": 2, "podReplacementPolicy": "Failed"}
    assert SyncLab(JobController, pi(**spec), of_job("a", "deleting", 0)).writes("create") == ["create pods/pi-1-"]


def test_the_status_counts_deletions_and_creations_before_the_cache_shows_them() -> None:
    lab = SyncLab(JobController, pi(parallelism=3), of_job("a"), of_job("b", "unready"), of_job("c", since_s=-1))
    lab.hold_watches(PODS)
    lab.change(JOBS, "pi", {"spec": {"parallelism": 1}})
    assert sorted(lab.writes("delete")) == ["delete pods/b", "delete pods/c"]
    assert numbers(lab, "active", "ready", "terminating") == (1, 1, 2)
    lab.release_watches()
    lab.hold_watches(PODS)
    lab.change(JOBS, "pi", {"spec": {"parallelism": 4}})
    lab.run(2)
    assert numbers(lab, "active") == (4,) and len(lab.writes("create")) == 3


@pytest.mark.parametrize("verb", ["create", "delete"])
def test_a_failed_write_of_a_pod_is_not_counted_and_is_tried_again(verb: str) -> None:
    lab = SyncLab(JobController, pi(parallelism=2 if verb == "create" else 0), of_job("a"), failing=f"{verb} pods")
    assert numbers(lab, "active", "ready", "terminating") == (1, 1, 0) and lab.failed_syncs()
    assert lab.events(f"Failed{verb.title()}")[0] == f"Error {verb[:-1]}ing: no"


def test_the_deadline_counts_from_the_last_resumption() -> None:
    lab = SyncLab(JobController, pi(activeDeadlineSeconds=10))
    lab.run_to(5)
    lab.change(JOBS, "pi", {"spec": {"suspend": True}})
    assert numbers(lab, "active", "startTime") == (None, None)
    lab.run_to(20)
    lab.change(JOBS, "pi", {"spec": {"suspend": False}})
    lab.run_to(29.9)
    assert result(lab) == "Suspended JobResumed" and lab.events("Suspended") == ["Job suspended"]
    lab.run_to(31)
    assert lab.times("delete")[-1] == 30 and result(lab) == "Suspended FailureTarget Failed DeadlineExceeded"
    assert "the Job has failed: DeadlineExceeded" in [why for _, why, _ in lab.reports()]
    assert numbers(lab, "completionTime") == (None,)


def test_a_deleted_job_creates_nothing_and_lets_its_pods_go() -> None:
    lab = SyncLab(JobController, deleting(pi(parallelism=2, suspend=True)), of_job("a"))
    assert lab.writes("pods") == ["patch pods/a"] and result(lab) == "" and numbers(lab, "failed") == (None,)


def test_a_met_success_policy_ends_the_other_pods_without_a_failure() -> None:
    spec = {**INDEXED, "completions": 2, "parallelism": 2, "successPolicy": {"rules": [{"succeededCount": 1}]}}
    lab = SyncLab(JobController, pi(**spec), of_job("a", "Succeeded", 0), of_job("b", index=1))
    assert result(lab) == "SuccessCriteriaMet SuccessPolicy" and lab.reports()[0][1] == "enough Pods have succeeded"
    lab.remove(PODS, "b")
    assert result(lab) == "SuccessCriteriaMet Complete SuccessPolicy" and numbers(lab) == (None, 1, None)


@pytest.mark.parametrize(("limit", "restarts", "state", "fails"), [
    (3, (1, 1), "ready", False), (3, (1, 2), "ready", True), (0, (0, 0), "ready", False), (0, (0, 1), "ready", True),
    (3, (5, 5), "Succeeded", False),
])
def test_with_on_failure_the_restarts_of_running_pods_count(limit: int, restarts: Any, state: str, fails: bool) -> None:
    wanted = pi(backoffLimit=limit, completions=2)
    kinds = ("initContainerStatuses", "containerStatuses")
    pods = [
        of_job(
            "a", state, status={kind: [{"restartCount": count}] for kind, count in zip(kinds, restarts, strict=True)}
        )
    ]
    assert plan.verdict(wanted, pods, plan.tally(wanted, pods), 0) is None
    wanted["spec"]["template"]["spec"]["restartPolicy"] = "OnFailure"
    assert (plan.verdict(wanted, pods, plan.tally(wanted, pods), 0) is not None) == fails


@pytest.mark.parametrize(("one", "seconds"), [
    (pod("a", "Failed", status={"containerStatuses": [ended(1, -7), ended(0, -5)]}), -5),
    (pod("a", "Failed", since_s=-9, status={"containerStatuses": [ended(1, -7), {"state": {}}]}), -9),
    (pod("a", "Failed", since_s=-9), -9), (pod("a", "deleting"), 0), (pod("a"), -2000),
    (pod("a", metadata={"deletionTimestamp": at(3)}), 3),
    (pod("a", "Failed", initContainers=[
        kube.container("side", restartPolicy="Always"), kube.container("init")
    ], status={
        "containerStatuses": [ended(1, -7)], "initContainerStatuses": [ended(0, -3, "side"), ended(0, -1, "init")],
    }), -3),
])
def test_a_pause_begins_when_the_pod_has_ended(one: Document, seconds: int) -> None:
    assert plan.ended_ns(one) == at_ns(seconds)
    assert plan.backoff_ns(1, at_ns(seconds), at_ns(seconds + 4)) == 6 * SECOND


def test_pods_that_have_done_least_are_removed_first() -> None:
    order = [
        pod("unbound", "Pending", node=""), pod("pending", "Pending"), pod("unready", "unready"),
        pod("fresh", since_s=-1),
        pod("restarted", status={"containerStatuses": [{"restartCount": 1}]}),
        pod("young", metadata={"creationTimestamp": at(-1500)}),
        pod("cheap", metadata={"annotations": {"controller.kubernetes.io/pod-deletion-cost": "-5"}}),
    ]
    assert plan.removal_order(order[::-1]) == order


def test_an_indexed_pod_keeps_its_index_in_a_long_name_and_an_own_variable() -> None:
    own = kube.container(env=[{"name": "JOB_COMPLETION_INDEX", "value": "mine"}])
    wanted = pi(template={"spec": {"containers": [own], "initContainers": [kube.container(env=[{"name": "A"}])]}})
    wanted["metadata"] |= {"name": "j" * 60, "uid": "j"}
    made = plan.pod_for(wanted, 12)
    assert made["metadata"]["generateName"] == f"{'j' * 54}-12-" and made["spec"]["containers"] == [own]
    assert [each["name"] for each in made["spec"]["initContainers"][0]["env"]] == ["A", "JOB_COMPLETION_INDEX"]


@pytest.mark.parametrize(("rule", "why"), [
    ({"onExitCodes": {"operator": "In", "values": [2]}}, "Container init for pod default/a failed with exit code 2"),
    ({"onExitCodes": {"operator": "NotIn", "values": [1]}}, "exit code 2"),
    ({"onExitCodes": {"operator": "NotIn", "values": [1, 2]}}, ""),
    ({"onExitCodes": {"operator": "In", "values": [2], "containerName": "main"}}, ""),
    (
        {"onPodConditions": [{"type": "Other"}, {"type": "Ready", "status": "False"}]},
        "Pod default/a has condition Ready"
    ),
    ({"onPodConditions": [{"type": "Ready"}]}, ""),
])
def test_the_first_matching_rule_of_a_failure_policy_decides(rule: Document, why: str) -> None:
    statuses = {
        "containerStatuses": [ended(0), {"name": "waits"}, ended(1)], "initContainerStatuses": [ended(2, name="init")]
    }
    rules = [{"action": "Count", "onPodConditions": [{"type": "None"}]}, {"action": "FailJob", **rule}]
    found = match_failure(pi(podFailurePolicy={"rules": rules}), pod("a", "Failed", status=statuses))
    assert found.failure.endswith(f"{why} matching FailJob rule at index 1") if why else found == ("", "")


@pytest.mark.parametrize(("rule", "done", "is_met"), [
    ({"succeededCount": 2}, [0], False), ({"succeededCount": 2}, [0, 4], True),
    ({"succeededCount": 2}, [0, 1, 4], True),
    ({"succeededIndexes": "1-2"}, [0, 1], False), ({"succeededIndexes": "1-2"}, [1, 2], True),
    ({"succeededIndexes": "1-3", "succeededCount": 1}, [0], False),
    ({"succeededIndexes": "1-3", "succeededCount": 1}, [3], True),
])
def test_a_success_policy_counts_the_listed_indexes(rule: Document, done: list[int], is_met: bool) -> None:
    assert bool(match_success(pi(completions=5, successPolicy={"rules": [rule]}), done)) == is_met


@pytest.mark.parametrize(("ttl_s", "kind", "times"), [
    (30, "Complete", [20]), (30, "Failed", [20]), (0, "Complete", [0]), (None, "Complete", []), (0, "Suspended", []),
])
def test_a_finished_job_is_deleted_after_its_time_to_live(ttl_s: int | None, kind: str, times: list[int]) -> None:
    others = [
        condition("SuccessCriteriaMet", since_s=5),
        condition("Failed" if kind == "Complete" else "Complete", "False", 5)
    ]
    finished = pi({"conditions": [condition(kind, since_s=-10), *others]}, ttlSecondsAfterFinished=ttl_s)
    lab = SyncLab(TtlAfterFinishedController, finished)
    lab.run(60)
    assert lab.times("delete") == times


@pytest.mark.parametrize(
    "change", [{"spec": {"ttlSecondsAfterFinished": None}}, {"metadata": {"deletionTimestamp": at(0)}}]
)
def test_a_time_to_live_that_no_longer_applies_deletes_nothing(change: Document) -> None:
    lab = SyncLab(
        TtlAfterFinishedController, pi({"conditions": [condition("Complete", since_s=0)]}, ttlSecondsAfterFinished=9)
    )
    lab.change(JOBS, "pi", change)
    lab.run(60)
    assert lab.writes() == []
