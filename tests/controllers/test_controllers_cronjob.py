"""The CronJob controller against a real API server and etcd.

Sources: "CronJob" in Kubernetes' documentation; pkg/controller/cronjob. The labs' clocks begin at the full hour.
"""

from typing import Any

import kube
import pytest
from job_lab import JobLab, job

from orrery.controllers.workloads.cronjob import due, next_time
from orrery.machinery.expressions.cron import parse_schedule
from orrery.machinery.objects import annotations_of, controller_of, name_of
from orrery.machinery.resources import CRONJOBS, JOBS, PODS
from orrery.machinery.time import parse_time

MINUTE = 60


def cron_job(schedule: str = "* * * * *", **spec: Any) -> dict[str, Any]:
    template = {"metadata": {"labels": {"app": "hello"}}, "spec": job()["spec"]}
    whole = {"schedule": schedule, "jobTemplate": template, **spec}
    return kube.thing("CronJob", "hello", version="batch/v1", spec=whole)


def lab_of(ends: bool = True, **spec: Any) -> JobLab:
    lab = JobLab(lambda pod: 0 if ends else None)
    lab.apply(cron_job(**spec))
    return lab


def names(lab: JobLab) -> list[str]:
    return sorted(name_of(one) for one in lab.list(JOBS))


def test_a_job_is_created_every_minute_and_the_history_is_limited() -> None:
    lab = lab_of(successfulJobsHistoryLimit=2)
    lab.until(lambda: len(lab.list(JOBS)) == 1, 70)
    (first,) = lab.list(JOBS)
    minute = int(name_of(first).removeprefix("hello-"))
    assert parse_time(annotations_of(first)["batch.kubernetes.io/cronjob-scheduled-timestamp"]) == minute * 60 * 10**9
    owner = controller_of(first)
    assert owner is not None and owner["kind"] == "CronJob" and first["metadata"]["labels"] == {"app": "hello"}
    assert lab.get(CRONJOBS, "hello")["status"]["active"][0]["name"] == name_of(first)
    lab.run(3.2 * MINUTE)
    assert names(lab) == [f"hello-{minute + 2}", f"hello-{minute + 3}"] and len(lab.list(PODS)) == 2
    status = lab.get(CRONJOBS, "hello")["status"]
    assert parse_time(status["lastScheduleTime"]) == (minute + 3) * 60 * 10**9
    assert "active" not in status and status["lastSuccessfulTime"] > status["lastScheduleTime"]
    assert f"Created job hello-{minute}" in lab.messages("SuccessfulCreate")
    assert lab.messages("SawCompletedJob")[0] == f"Saw completed job: hello-{minute}, condition: Complete"
    assert lab.messages("SuccessfulDelete") == [f"Deleted job hello-{minute + number}" for number in (0, 1)]


@pytest.mark.parametrize(("policy", "jobs"), [("Allow", 3), ("Forbid", 1), ("Replace", 1)])
def test_the_concurrency_policy_decides_what_happens_to_a_running_job(policy: str, jobs: int) -> None:
    lab = lab_of(ends=False, concurrencyPolicy=policy)
    lab.until(lambda: len(lab.list(JOBS)) == 1, 70)
    first = names(lab)
    lab.run(2.2 * MINUTE)
    assert len(lab.list(JOBS)) == jobs
    assert (names(lab)[0] == first[0]) == (policy != "Replace")
    if policy == "Forbid":
        assert set(lab.messages("JobAlreadyActive")) == {
            "Not starting job because prior execution is running and concurrency policy is Forbid"
        }


def test_a_suspended_cron_job_creates_nothing() -> None:
    lab = lab_of(suspend=True)
    lab.run(2.5 * MINUTE)
    assert not lab.list(JOBS)


def test_a_time_that_was_missed_is_made_up_for_within_the_deadline() -> None:
    lab = lab_of(startingDeadlineSeconds=100)
    lab.run(1)
    lab.crash_manager()
    lab.run(2.5 * MINUTE)
    lab.restart_manager()
    lab.until(lambda: bool(lab.list(JOBS)), 20)
    assert len(lab.list(JOBS)) == 1  # only the latest of the missed times


def _created(schedule: str, at: str, **spec: Any) -> dict[str, Any]:
    return {**cron_job(schedule, **spec), "metadata": {"name": "hello", "creationTimestamp": at}}


@pytest.mark.parametrize(
    ("schedule", "spec", "latest", "missed", "following"),
    [
        ("0 * * * *", {}, "2026-03-02T10:00:00Z", 11, "2026-03-02T11:00:00Z"),
        ("0 * * * *", {"startingDeadlineSeconds": 60}, None, 0, "2026-03-02T11:00:00Z"),
        ("0 9 * * *", {"timeZone": "Asia/Seoul"}, "2026-03-02T00:00:00Z", 1, "2026-03-03T00:00:00Z"),
        ("0 12 * * *", {}, None, 0, "2026-03-02T12:00:00Z"),
        ("* * * * *", {}, "2026-03-02T10:30:00Z", 660, "2026-03-02T10:31:00Z"),
        ("0 0 31 2 *", {}, None, 0, None),
    ],
)
def test_due_and_next_times(
    schedule: str, spec: dict[str, Any], latest: str | None, missed: int, following: str | None
) -> None:
    """A CronJob of 23:30 in the evening, looked at 11 hours later."""
    created, now_s = _created(schedule, "2026-03-01T23:30:00Z", **spec), parse_time("2026-03-02T10:30:20Z") // 10**9

    def seconds(text: str | None) -> int | None:
        return None if text is None else parse_time(text) // 10**9

    found = due(created, parse_schedule(schedule), now_s, within_deadline=True)
    assert found == (seconds(latest), missed)
    assert next_time(created, parse_schedule(schedule), now_s) == seconds(following)


def test_a_new_schedule_starts_no_job_before_its_next_time() -> None:
    lab = lab_of(schedule="30 * * * *")
    lab.run(MINUTE)
    lab.change({"spec": {"schedule": "* * * * *"}}, CRONJOBS, "hello")
    lab.run(5)
    assert not names(lab)
    lab.until(lambda: len(names(lab)) == 1, MINUTE)


def test_a_job_that_the_history_does_not_keep_is_deleted_without_another_event() -> None:
    lab = lab_of(successfulJobsHistoryLimit=0)
    lab.until(lambda: bool(lab.get(CRONJOBS, "hello").get("status", {}).get("lastSuccessfulTime")), 70)
    assert (len(lab.messages("SuccessfulDelete")), lab.messages("SawCompletedJob")) == (1, [])
