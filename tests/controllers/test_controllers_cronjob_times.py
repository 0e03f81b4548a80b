"""When a CronJob starts a Job and when it does not, and which Jobs it remembers."""

from typing import Any

import kube
import pytest
from job_lab import job
from memory_lab import at, at_ns, condition
from sync_lab import SyncLab, deleting, owned_by

from orrery.controllers.workloads.cronjob import SCHEDULED, CronJobController
from orrery.kernel import MINUTE
from orrery.machinery.objects import Document, annotations_of
from orrery.machinery.resources import CRONJOBS, JOBS


def cron(schedule: str = "* * * * *", born_s: float = 0, status: Document | None = None, **spec: Any) -> Document:
    spec = {"schedule": schedule, "jobTemplate": {"metadata": {"labels": {"a": "b"}}, "spec": job()["spec"]}, **spec}
    return kube.thing(
        "CronJob", "web", version="batch/v1", metadata={"creationTimestamp": at(born_s)}, spec=spec, status=status
    )


def name_at(seconds: int) -> str:
    return f"web-{at_ns(seconds) // MINUTE}"


def started(lab: SyncLab) -> list[str]:
    return [annotations_of(each)[SCHEDULED][11:16] for each in lab.all(JOBS)]


def finished(name: str, kind: str, seconds: int) -> Document:
    status = {"conditions": [condition(kind)], "startTime": at(seconds)}
    status |= {"completionTime": at(seconds + 1)} if kind == "Complete" else {}
    return {**job(), "metadata": {"name": name, "namespace": "default", **owned_by(cron())}, "status": status}


@pytest.mark.parametrize(("policy", "jobs", "active"), [
    ("Allow", ["00:01", "00:02"], 2), ("Forbid", ["00:01"], 1), ("Replace", ["00:02"], 1),
])
def test_the_concurrency_policy_decides_about_a_job_that_is_due_while_another_runs(
    policy: str, jobs: Any, active: int
) -> None:
    lab = SyncLab(CronJobController, cron(concurrencyPolicy=policy))
    lab.run_to(130)
    assert started(lab) == jobs and len(lab.status(CRONJOBS)["active"]) == active
    assert lab.times("create jobs") == [60.1, 120.1][: 2 - (policy == "Forbid")]
    assert lab.reports()[0][0] == f"scheduled for {at(60)}" and lab.all(JOBS)[0]["metadata"]["labels"] == {"a": "b"}
    assert not {"MissingJob", "UnexpectedJob", "SawCompletedJob"} & {*lab.events()}


@pytest.mark.parametrize(("schedule", "born_s", "deadline_s", "jobs", "warns"), [
    ("* * * * *", -100 * 60, None, ["00:00"], False), ("* * * * *", -101 * 60, None, ["00:00"], True),
    ("* * * * *", -101 * 60, 200, ["00:00"], False), ("50 * * * *", -7200, 601, ["23:50"], False),
    ("50 * * * *", -7200, 599, [], False), ("0,59 * * * *", -70, None, ["00:00"], False),
    ("10,20 * * * *", -3 * 3600, None, ["23:20"], False), ("58 * * * *", -3600, None, ["23:58"], False),
])
def test_of_missed_times_only_the_last_is_made_up_for_within_the_deadline(
    schedule: str, born_s: int, deadline_s: int | None, jobs: list[str], warns: bool
) -> None:
    lab = SyncLab(CronJobController, cron(schedule, born_s, startingDeadlineSeconds=deadline_s))
    assert (started(lab), "TooManyMissedTimes" in lab.events()) == (jobs, warns)


def test_a_new_schedule_starts_no_job_for_its_earlier_times() -> None:
    lab = SyncLab(CronJobController, cron("0 5 * * *", -3600))
    lab.run_to(10)
    lab.change(CRONJOBS, "web", {"spec": {"schedule": "* * * * *"}})
    lab.run_to(70)
    assert lab.times("create jobs") == [60.1]
    lab.change(CRONJOBS, "web", {"spec": {"schedule": "0 0 31 2 *"}})
    assert "InvalidSchedule" in lab.events()


def test_a_suspended_or_deleted_cron_job_starts_nothing_and_a_resumed_one_at_once() -> None:
    assert SyncLab(CronJobController, deleting(cron(born_s=-60))).writes() == []
    lab = SyncLab(CronJobController, cron(born_s=-60, suspend=True))
    assert lab.writes() == []
    lab.change(CRONJOBS, "web", {"spec": {"suspend": False}})
    assert lab.status(CRONJOBS)["lastScheduleTime"] == at(0)
    lab.remove(CRONJOBS, "web")
    lab.run(100)
    assert started(lab) == ["00:00"]


def test_the_history_keeps_the_newest_jobs_of_each_result() -> None:
    jobs = [finished(name, kind, seconds) for name, kind, seconds in (
        ("a", "Complete", -10), ("b", "Complete", -30), ("c", "Complete", -20), ("d", "Failed", -5),
        ("e", "Failed", -6),
    )]
    active = {"active": [{"name": name, "uid": name} for name in "ab"]}
    lab = SyncLab(
        CronJobController, cron(status=active, successfulJobsHistoryLimit=2), *jobs,
        deleting(finished("f", "Failed", 0))
    )
    assert lab.names(JOBS) == ["a", "c", "d", "f"] and lab.status(CRONJOBS) == {"lastSuccessfulTime": at(-9)}
    assert lab.events("SawCompletedJob") == ["Saw completed job: a, condition: Complete"]
    lab.change(CRONJOBS, "web", {"spec": {"successfulJobsHistoryLimit": 0, "failedJobsHistoryLimit": 5}})
    assert lab.names(JOBS) == ["d", "f"]


def test_jobs_that_vanish_or_appear_are_reported() -> None:
    lab = SyncLab(CronJobController, cron(born_s=-60))
    lab.remove(JOBS, name_at(0))
    lab.put({**finished("stranger", "Complete", 0), "status": {}})
    lab.run(1)
    assert {*lab.events()} == {"SuccessfulCreate", "MissingJob", "UnexpectedJob"}
    assert "active" not in lab.status(CRONJOBS)


@pytest.mark.parametrize("is_own", [True, False])
def test_a_job_that_exists_already_counts_as_started_if_it_is_its_own(is_own: bool) -> None:
    there = {**job(), "metadata": {"name": name_at(0), "namespace": "default", **(owned_by(cron()) if is_own else {})}}
    lab = SyncLab(CronJobController, cron(born_s=-60), there)
    assert ("active" in lab.status(CRONJOBS)) == is_own and not {"SuccessfulCreate", "FailedCreate"} & {*lab.events()}


@pytest.mark.parametrize(("verb", "code", "reasons"), [
    ("create", 500, {"SuccessfulDelete", "FailedCreate"}), ("delete", 500, {"FailedDelete"}),
    ("delete", 404, {"SuccessfulCreate"}),
])
def test_failed_writes_are_reported(verb: str, code: int, reasons: set[str]) -> None:
    lab = SyncLab(CronJobController, finished("old", "Failed", -9))
    lab.fail(f"{verb} jobs", code)
    lab.put(cron(born_s=-60, failedJobsHistoryLimit=0))
    assert {*lab.events()} == reasons and bool(lab.failed_syncs()) == (code == 500)


@pytest.mark.parametrize("slow", [JOBS, CRONJOBS], ids=["jobs", "cronjobs"])
def test_it_waits_for_its_own_writes(slow: Any) -> None:
    lab = SyncLab(CronJobController, cron())
    lab.hold_watches(slow)
    lab.run_to(65)
    lab.release_watches()
    lab.run(1)
    assert lab.events() == ["SuccessfulCreate"]
    assert lab.writes() == [f"create jobs/{name_at(60)}", "update cronjobs/web/status"]
