"""Defaults, validation and table cells of workloads. Messages are those of pkg/apis/apps and pkg/apis/batch."""

from __future__ import annotations

from typing import Any

import kube
import pytest

from orrery.machinery import resources as r
from orrery.machinery.objects import put
from orrery.machinery.validation import validate_create, validate_update
from orrery.machinery.writing.defaults import apply_defaults

CLAIM: dict[str, Any] = {
    "metadata": {"name": "www"},
    "spec": {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}},
}
MOUNTED = kube.container(volumeMounts=[{"name": "www", "mountPath": "/data"}])


def problems(resource: r.Resource, obj: dict[str, Any]) -> list[str]:
    return [str(cause) for cause in validate_create(resource, apply_defaults(resource, obj))]


def stateful_set(*containers: dict[str, Any], **spec: Any) -> dict[str, Any]:
    return kube.workload("StatefulSet", "web", *containers, **spec)


def test_a_stateful_set_gets_its_defaults() -> None:
    spec = apply_defaults(r.STATEFULSETS, stateful_set(volumeClaimTemplates=[CLAIM]))["spec"]
    assert {key: spec[key] for key in spec if key not in ("selector", "template", "volumeClaimTemplates")} == {
        "podManagementPolicy": "OrderedReady", "replicas": 1, "revisionHistoryLimit": 10,
        "updateStrategy": {"type": "RollingUpdate", "rollingUpdate": {"partition": 0, "maxUnavailable": 1}},
        "persistentVolumeClaimRetentionPolicy": {"whenDeleted": "Retain", "whenScaled": "Retain"},
    }
    (claim,) = spec["volumeClaimTemplates"]
    assert (claim["kind"], claim["spec"]["volumeMode"], claim["status"]) == (
        "PersistentVolumeClaim", "Filesystem", {"phase": "Pending"}
    )


@pytest.mark.parametrize(
    ("spec", "complaint"),
    [
        (
            {"podManagementPolicy": "Any"},
            "spec.podManagementPolicy: Invalid value: \"Any\": must be 'OrderedReady' or 'Parallel'",
        ),
        (
            {"updateStrategy": {"type": "Recreate"}},
            'spec.updateStrategy: Invalid value: {"Type":"Recreate","RollingUpdate":null}: '
            "must be 'RollingUpdate' or 'OnDelete'",
        ),
        (
            {"updateStrategy": {"rollingUpdate": {"partition": -1}}},
            "spec.updateStrategy.rollingUpdate.partition: Invalid value: -1: must be greater than or equal to 0",
        ),
        (
            {"updateStrategy": {"rollingUpdate": {"maxUnavailable": 0}}},
            "spec.updateStrategy.rollingUpdate.maxUnavailable: Invalid value: 0: cannot be 0",
        ),
        (
            {"persistentVolumeClaimRetentionPolicy": {"whenScaled": "Keep"}},
            'spec.persistentVolumeClaimRetentionPolicy.whenScaled: Unsupported value: "Keep": supported values: '
            '"Retain", "Delete"',
        ),
        ({"selector": {}}, "spec.selector: Invalid value: {}: empty selector is invalid for statefulset"),
        (
            {"volumeClaimTemplates": [put(CLAIM, "spec", "accessModes", value=[])]},
            "spec.volumeClaimTemplates[0].spec.accessModes: Required value: at least 1 access mode is required",
        ),
        ({"replicas": -1}, "spec.replicas: Invalid value: -1: must be greater than or equal to 0"),
    ],
)
def test_wrong_stateful_sets_are_refused(spec: dict[str, Any], complaint: str) -> None:
    assert problems(r.STATEFULSETS, stateful_set(**spec)) == [complaint]


def test_containers_may_mount_the_claims_of_a_stateful_set() -> None:
    assert problems(r.STATEFULSETS, stateful_set(MOUNTED, volumeClaimTemplates=[CLAIM])) == []
    assert problems(r.STATEFULSETS, stateful_set(MOUNTED)) == [
        'spec.template.spec.containers[0].volumeMounts[0].name: Not found: "www"'
    ]


def test_identity_and_storage_of_a_stateful_set_never_change() -> None:
    old = apply_defaults(r.STATEFULSETS, stateful_set(serviceName="a"))
    changed = put(put(old, "spec", "serviceName", value="b"), "spec", "replicas", value=5)
    assert [str(cause) for cause in validate_update(r.STATEFULSETS, changed, old)] == [
        'spec.serviceName: Invalid value: "b": field is immutable'
    ]


def test_the_name_of_a_stateful_set_is_a_label_because_hosts_are_called_so() -> None:
    assert "must not contain dots" in problems(r.STATEFULSETS, kube.workload("StatefulSet", "a.b"))[0]


def test_kubectl_prints_ready_and_wanted_pods_of_a_stateful_set() -> None:
    shown = r.STATEFULSETS.cells(stateful_set(replicas=3, status={"readyReplicas": 2}), 0)
    assert shown == ["web", "2/3", "<unknown>", "main", "nginx:1.27"]


def job(**spec: Any) -> dict[str, Any]:
    """A Job with labels of its own, as the server stores it."""
    labels = {
        "batch.kubernetes.io/controller-uid": "1", "batch.kubernetes.io/job-name": "pi", "controller-uid": "1",
        "job-name": "pi",
    }
    pod = {"restartPolicy": spec.pop("restart", "Never"), "containers": [kube.container()]}
    whole = {"selector": {"matchLabels": labels}, "template": {"metadata": {"labels": labels}, "spec": pod}, **spec}
    return kube.thing("Job", "pi", version="batch/v1", metadata={"uid": "1"}, spec=whole)


INDEXED = {"completionMode": "Indexed", "completions": 3}


def test_a_job_gets_its_defaults() -> None:
    spec = apply_defaults(r.JOBS, job())["spec"]
    assert {key: spec[key] for key in spec if key not in ("selector", "template")} == {
        "completions": 1, "parallelism": 1, "backoffLimit": 6, "completionMode": "NonIndexed", "suspend": False,
        "manualSelector": False, "podReplacementPolicy": "TerminatingOrFailed",
    }
    assert "completions" not in apply_defaults(r.JOBS, job(parallelism=2))["spec"]
    assert apply_defaults(r.JOBS, job(backoffLimitPerIndex=1))["spec"]["backoffLimit"] == 2**31 - 1


@pytest.mark.parametrize(
    ("spec", "complaint"),
    [
        ({"restart": "Always"}, 'spec.template.spec.restartPolicy: Required value: valid values: "OnFailure", "Never"'),
        ({"completionMode": "Indexed", "parallelism": 1},
         "spec.completions: Required value: when completion mode is Indexed"),
        ({"backoffLimitPerIndex": 1}, "spec.backoffLimitPerIndex: Invalid value: 1: requires indexed completion mode"),
        ({"ttlSecondsAfterFinished": -1},
         "spec.ttlSecondsAfterFinished: Invalid value: -1: must be greater than or equal to 0"),
        ({"podFailurePolicy": {"rules": [{"action": "Ignore", "onExitCodes": {"operator": "In", "values": [0]}}]}},
         "spec.podFailurePolicy.rules[0].onExitCodes.values[0]: Invalid value: 0: must not be 0 for the In operator"),
        ({"podFailurePolicy": {"rules": [{"action": "Ignore"}]}},
         "spec.podFailurePolicy.rules[0]: Invalid value: specifying one of OnExitCodes and OnPodConditions is "
         "required"),
        ({"restart": "OnFailure", "podFailurePolicy": {"rules": []}},
         'spec.template.spec.restartPolicy: Invalid value: "OnFailure": only "Never" is supported when '
         "podFailurePolicy is specified"),
        ({**INDEXED, "successPolicy": {"rules": [{"succeededIndexes": "1-5"}]}},
         'spec.successPolicy.rules[0].succeededIndexes: Invalid value: "1-5": error parsing succeededIndexes: '
         'too large index: "5"'),
        ({**INDEXED, "successPolicy": {"rules": [{"succeededCount": 4}]}},
         "spec.successPolicy.rules[0].succeededCount: Invalid value: 4: must be less than or equal to 3 (the number of "
         "specified completions)"),
    ],
)
def test_wrong_jobs_are_refused(spec: dict[str, Any], complaint: str) -> None:
    assert problems(r.JOBS, job(**spec)) == [complaint]


def test_only_some_fields_of_a_job_can_change() -> None:
    old = apply_defaults(r.JOBS, job(completions=3))
    image = {**old["spec"]["template"], "spec": {**old["spec"]["template"]["spec"], "containers": []}}

    def changed(**spec: Any) -> list[str]:
        new = {**old, "spec": {**old["spec"], **spec}}
        return [cause.field for cause in validate_update(r.JOBS, new, old)]

    assert changed(parallelism=5, suspend=True, activeDeadlineSeconds=9) == []
    assert changed(completions=4) == ["spec.completions"]
    assert changed(template=image)[-1] == "spec.template"


@pytest.mark.parametrize(
    ("spec", "complaint"),
    [
        ({"schedule": "* * *"},
         'spec.schedule: Invalid value: "* * *": expected exactly 5 fields, found 3: [* * *]'),
        ({"schedule": "TZ=UTC 0 0 * * *"},
         'spec.schedule: Invalid value: "TZ=UTC 0 0 * * *": cannot use TZ or CRON_TZ in schedule, use timeZone field '
         "instead"),
        ({"timeZone": "Mars/Base"}, 'spec.timeZone: Invalid value: "Mars/Base": unknown time zone Mars/Base'),
        ({"concurrencyPolicy": "Never"},
         'spec.concurrencyPolicy: Unsupported value: "Never": supported values: "Allow", "Forbid", "Replace"'),
    ],
)
def test_wrong_cron_jobs_are_refused(spec: dict[str, Any], complaint: str) -> None:
    pod = {"restartPolicy": "Never", "containers": [kube.container()]}
    whole = {"schedule": "@daily", "jobTemplate": {"spec": {"template": {"spec": pod}}}, **spec}
    assert problems(r.CRONJOBS, kube.thing("CronJob", "tick", version="batch/v1", spec=whole)) == [complaint]


@pytest.mark.parametrize(
    ("spec", "status", "shown"),
    [
        ({"completions": 3}, {"succeeded": 1, "startTime": "1970-01-01T00:00:00Z"}, ["Running", "1/3", "90s"]),
        ({"parallelism": 2}, {}, ["Running", "0/1 of 2", ""]),
        ({"completions": 1}, {"succeeded": 1, "startTime": "1970-01-01T00:00:00Z",
                              "completionTime": "1970-01-01T00:00:08Z",
                              "conditions": [{"type": "Complete", "status": "True"}]}, ["Complete", "1/1", "8s"]),
    ],
)
def test_kubectl_prints_state_and_duration_of_a_job(
    spec: dict[str, Any], status: dict[str, Any], shown: list[str]
) -> None:
    assert r.JOBS.cells({**job(**spec), "status": status}, 90)[1:4] == shown
