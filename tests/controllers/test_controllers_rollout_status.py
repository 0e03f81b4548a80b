"""The status of a Deployment during a rollout.

Sources: "Deployment status" in Kubernetes' documentation (Progressing, Complete, Failed Deployment, Pausing and
Resuming); pkg/controller/deployment/progress.go.
"""

from typing import Any

from controller_objects import deployment, replica_set

from orrery.controllers.workloads import deployment_status as event_messages
from orrery.kernel import SECOND
from orrery.machinery.time import parse_time

NOW = "2026-01-01T00:10:00Z"
NOW_NS = parse_time(NOW)


def progressing(reason: str, value: str = "True", since: str = "2026-01-01T00:00:00Z") -> dict[str, Any]:
    return {
        "type": "Progressing", "status": value, "reason": reason, "message": "", "lastUpdateTime": since,
        "lastTransitionTime": since,
    }


def condition_of(status: dict[str, Any], kind: str = "Progressing") -> tuple[str, str, str] | None:
    condition = event_messages.condition_in(status["conditions"], kind)
    return None if condition is None else (condition["status"], condition["reason"], condition["message"])


def rollout(wanted: dict[str, Any], *sets: dict[str, Any]) -> dict[str, Any]:
    return event_messages.rollout_status_of(wanted, sets[0], list(sets[1:]), NOW_NS, NOW)


def test_counts_are_summed_over_replica_sets_and_zeros_are_omitted() -> None:
    new = replica_set("new", 3, 1, readyReplicas=2, terminatingReplicas=0)
    old = replica_set("old", 2, 2, readyReplicas=2, terminatingReplicas=4)
    assert event_messages.counts_of(deployment(4), new, [old]) == {
        "observedGeneration": 1, "replicas": 5, "updatedReplicas": 3, "readyReplicas": 4, "availableReplicas": 3,
        "unavailableReplicas": 2, "terminatingReplicas": 4,
    }
    assert event_messages.counts_of(deployment(4), None, [replica_set("old", 0)]) == {"observedGeneration": 1}


def test_a_rollout_is_complete_when_all_pods_are_new_and_available_and_the_generation_was_observed() -> None:
    done = {"updatedReplicas": 3, "replicas": 3, "availableReplicas": 3, "observedGeneration": 1}
    assert event_messages.is_complete(deployment(3), done)
    for field, short in (
        ("updatedReplicas", 2), ("replicas", 4), ("availableReplicas", 2), ("observedGeneration", 0),
    ):
        assert not event_messages.is_complete(deployment(3), {**done, field: short})


def test_a_complete_rollout_reports_that_the_new_replica_set_is_available() -> None:
    status = rollout(deployment(3, status={"conditions": [progressing("ReplicaSetUpdated")]}), replica_set("new", 3))
    message = 'ReplicaSet "new" has successfully progressed.'
    assert condition_of(status) == ("True", "NewReplicaSetAvailable", message)
    message = "Deployment has minimum availability."
    assert condition_of(status, "Available") == ("True", "MinimumReplicasAvailable", message)


def test_more_available_pods_count_as_progress_and_restart_the_deadline() -> None:
    stored = {"availableReplicas": 1, "replicas": 3, "updatedReplicas": 3, "conditions": [
        progressing("ReplicaSetUpdated"),
    ]}
    status = rollout(deployment(3, status=stored), replica_set("new", 3, 2))
    assert condition_of(status) == ("True", "ReplicaSetUpdated", 'ReplicaSet "new" is progressing.')
    condition = event_messages.condition_in(status["conditions"], "Progressing")
    assert condition is not None
    assert (condition["lastUpdateTime"], condition["lastTransitionTime"]) == (NOW, "2026-01-01T00:00:00Z")


def stuck_deployment(**spec: Any) -> dict[str, Any]:
    stored = {"availableReplicas": 2, "replicas": 3, "updatedReplicas": 3, "conditions": [
        progressing("ReplicaSetUpdated"),
    ]}
    return deployment(3, status=stored, **spec)


def test_a_rollout_without_progress_times_out_exactly_at_the_deadline() -> None:
    late = rollout(stuck_deployment(progressDeadlineSeconds=599), replica_set("new", 3, 2))
    assert condition_of(late) == ("False", "ProgressDeadlineExceeded", 'ReplicaSet "new" has timed out progressing.')
    assert condition_of(rollout(stuck_deployment(), replica_set("new", 3, 2))) == ("True", "ReplicaSetUpdated", "")


def test_a_deployment_without_a_deadline_has_no_progressing_condition() -> None:
    assert (
        condition_of(rollout(stuck_deployment(progressDeadlineSeconds=event_messages.UNSET), replica_set("new", 3, 2)))
        is None
    )


def test_a_completed_rollout_cannot_time_out_when_pods_fail_later() -> None:
    stored = {"replicas": 3, "updatedReplicas": 3, "conditions": [progressing("NewReplicaSetAvailable")]}
    status = rollout(deployment(3, status=stored), replica_set("new", 3, 0))
    assert condition_of(status) == ("True", "NewReplicaSetAvailable", "")
    assert condition_of(status, "Available") == (
        "False", "MinimumReplicasUnavailable", "Deployment does not have minimum availability.",
    )


def test_a_rollout_is_checked_again_at_its_deadline_but_not_after_it() -> None:
    status = rollout(stuck_deployment(progressDeadlineSeconds=700), replica_set("new", 3, 2))
    assert event_messages.recheck_in_ns(stuck_deployment(progressDeadlineSeconds=700), status, NOW_NS) == 101 * SECOND
    late = rollout(stuck_deployment(progressDeadlineSeconds=10), replica_set("new", 3, 2))
    assert event_messages.recheck_in_ns(stuck_deployment(progressDeadlineSeconds=10), late, NOW_NS) is None


def test_pausing_and_resuming_are_reported_once_and_stop_the_deadline() -> None:
    paused = event_messages.pause_condition(stuck_deployment(paused=True), NOW)
    assert paused is not None and paused["reason"] == "DeploymentPaused"
    halted = stuck_deployment(paused=True)
    halted["status"]["conditions"] = [paused]
    assert event_messages.pause_condition(halted, NOW) is None
    halted["spec"]["paused"] = False
    resumed = event_messages.pause_condition(halted, NOW)
    assert resumed is not None
    assert (resumed["status"], resumed["reason"], resumed["lastUpdateTime"]) == ("Unknown", "DeploymentResumed", NOW)


def test_a_replica_sets_failure_to_create_pods_is_reported_on_the_deployment_until_resolved() -> None:
    failing = replica_set("new", 3, 0)
    failing["status"]["conditions"] = [{
        "type": "ReplicaFailure", "status": "True", "reason": "FailedCreate", "message": "quota",
        "lastTransitionTime": NOW,
    }]
    status = rollout(deployment(3), failing)
    assert condition_of(status, "ReplicaFailure") == ("True", "FailedCreate", "quota")
    healed = rollout(deployment(3, status=status), replica_set("new", 3))
    assert condition_of(healed, "ReplicaFailure") is None


def test_an_unchanged_status_equals_the_previous_one() -> None:
    first = rollout(deployment(3), replica_set("new", 3, 1))
    later_ns = NOW_NS + 5 * SECOND
    again = event_messages.rollout_status_of(
        deployment(3, status=first), replica_set("new", 3, 1), [], later_ns, "2026-01-01T00:10:05Z"
    )
    assert again == first
