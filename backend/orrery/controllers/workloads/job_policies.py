"""Which rule of a Job's policies applies: ``podFailurePolicy`` to a failed Pod, ``successPolicy`` to finished indexes.

Source: Kubernetes, pkg/controller/job (pod_failure_policy.go, success_policy.go).
"""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping
from typing import Any, NamedTuple

from orrery.machinery.objects import conditions_of, dig, name_of, namespace_of
from orrery.machinery.workloads.job_indexes import parse_indexes


class Match(NamedTuple):
    """The action of the first rule that matches a failed Pod; ``failure`` is why the Job fails, if it does."""

    action: str = ""
    failure: str = ""

    @property
    def counts(self) -> bool:
        """Whether the failure counts towards the Job's limits."""
        return self.action != "Ignore"


def match_failure(job: Mapping[str, Any], pod: Mapping[str, Any]) -> Match:
    """The rule for a failed Pod; no action if none matches."""
    for index, rule in enumerate(dig(job, "spec", "podFailurePolicy", "rules", default=())):
        found = _by_exit_code(rule["onExitCodes"], pod) if rule.get("onExitCodes") else _by_condition(rule, pod)
        if found:
            action = str(rule["action"])
            why = f"{found} matching {action} rule at index {index}"
            return Match(action, why if action == "FailJob" else "")
    return Match()


def _by_exit_code(wanted: Mapping[str, Any], pod: Mapping[str, Any]) -> str:
    for name, code in _exits(pod):
        if code and wanted.get("containerName") in (None, name):
            listed = code in (wanted.get("values") or ())
            if listed == (wanted["operator"] == "In"):
                return f"Container {name} for pod {namespace_of(pod)}/{name_of(pod)} failed with exit code {code}"
    return ""


def _exits(pod: Mapping[str, Any]) -> Iterator[tuple[str, int]]:
    for kind in ("containerStatuses", "initContainerStatuses"):
        for status in dig(pod, "status", kind, default=()):
            yield str(status.get("name")), int(dig(status, "state", "terminated", "exitCode", default=0))


def _by_condition(rule: Mapping[str, Any], pod: Mapping[str, Any]) -> str:
    for pattern in rule.get("onPodConditions") or ():
        for condition in conditions_of(pod):
            if (condition["type"], condition["status"]) == (pattern["type"], pattern.get("status", "True")):
                return f"Pod {namespace_of(pod)}/{name_of(pod)} has condition {condition['type']}"
    return ""


def match_success(job: Mapping[str, Any], done: Collection[int]) -> str:
    """Why the finished indexes are enough; ``""`` if they are not."""
    completions = int(dig(job, "spec", "completions", default=0))
    for index, rule in enumerate(dig(job, "spec", "successPolicy", "rules", default=())):
        listed = rule.get("succeededIndexes")
        wanted = {*parse_indexes(listed, completions)} if listed is not None else range(completions)
        reached = sum(1 for each in done if each in wanted)
        if done and reached >= (rule.get("succeededCount") if rule.get("succeededCount") is not None else len(wanted)):
            return f"Matched rules at index {index}"
    return ""
