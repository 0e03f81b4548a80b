"""Checks of Jobs, and of the templates for them in CronJobs (``pkg/apis/batch/validation``)."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

import orjson

from orrery.machinery.encoding.internal_json import internal
from orrery.machinery.objects import Object
from orrery.machinery.validation import job_scheduling, names, pods
from orrery.machinery.validation.causes import (
    bare_invalid,
    duplicate,
    invalid,
    not_supported,
    required,
    too_long,
    too_many,
)
from orrery.machinery.wire import StatusCause
from orrery.machinery.workloads.job_indexes import parse_indexes

INDEXED, NON_INDEXED = "Indexed", "NonIndexed"
REPLACEMENTS = ("Failed", "TerminatingOrFailed")
ACTIONS = ("Count", "FailIndex", "FailJob", "Ignore")
OPERATORS = ("In", "NotIn")
STATUSES = ("False", "True", "Unknown")
MAX_RULES, MAX_VALUES, MAX_CONDITIONS = 20, 255, 20
MAX_INDEXED_PARALLELISM, MANY_COMPLETIONS, MAX_FAILED_OF_MANY = 100_000, 100_000, 10_000
MANAGED_BY_LONGEST, INDEXES_LONGEST = 63, 64 * 1024
_POLICIES = {"podFailurePolicy": "PodFailurePolicy", "successPolicy": "SuccessPolicy"}
_COUNTS = (
    "parallelism", "completions", "activeDeadlineSeconds", "backoffLimit", "ttlSecondsAfterFinished",
    "backoffLimitPerIndex", "maxFailedIndexes",
)


def job_spec(spec: Object, path: str) -> list[StatusCause]:
    """The spec of a Job or of a template for one, without its selector."""
    causes = [cause for field in _COUNTS for cause in names.at_least(f"{path}.{field}", spec.get(field))]
    if spec.get("maxFailedIndexes") is not None and spec.get("backoffLimitPerIndex") is None:
        causes.append(required(f"{path}.backoffLimitPerIndex", "when maxFailedIndexes is specified"))
    manager, mode = spec.get("managedBy"), spec.get("completionMode")
    if manager is not None:
        causes += names.domain_path(f"{path}.managedBy", manager)
        causes += [too_long(f"{path}.managedBy", MANAGED_BY_LONGEST)] if len(manager) > MANAGED_BY_LONGEST else []
    if mode not in (None, INDEXED, NON_INDEXED):
        causes.append(not_supported(f"{path}.completionMode", mode, (NON_INDEXED, INDEXED)))
    if mode == INDEXED:
        causes += _indexed(spec, path)
    elif mode in (None, NON_INDEXED):
        causes += _only_indexed(spec, path, "backoffLimitPerIndex", "maxFailedIndexes")
    allowed: Sequence[str] = REPLACEMENTS
    if spec.get("podFailurePolicy") is not None:
        causes += _failure_policy(spec, f"{path}.podFailurePolicy.rules")
        allowed = ("Failed",)
    if mode != INDEXED:
        causes += _only_indexed(spec, path, "successPolicy")
    elif spec.get("successPolicy") is not None:
        rules = spec["successPolicy"].get("rules") or ()
        causes += _success_policy(rules, spec.get("completions") or 0, f"{path}.successPolicy.rules")
    if spec.get("podReplacementPolicy") not in (None, *allowed):
        causes.append(not_supported(f"{path}.podReplacementPolicy", spec["podReplacementPolicy"], allowed))
    return causes + job_scheduling.check(spec, f"{path}.scheduling") + _template(spec, f"{path}.template")


def _indexed(spec: Object, path: str) -> list[StatusCause]:
    causes: list[StatusCause] = []
    completions, parallelism, failed = (spec.get(each) for each in ("completions", "parallelism", "maxFailedIndexes"))
    if completions is None:
        causes.append(required(f"{path}.completions", f"when completion mode is {INDEXED}"))
    if (parallelism or 0) > MAX_INDEXED_PARALLELISM:
        detail = f"must be less than or equal to {MAX_INDEXED_PARALLELISM} when completion mode is {INDEXED}"
        causes.append(invalid(f"{path}.parallelism", parallelism, detail))
    if failed is not None and completions is not None and failed > completions:
        causes.append(invalid(f"{path}.maxFailedIndexes", failed, "must be less than or equal to completions"))
    if (failed or 0) > MANY_COMPLETIONS:
        causes.append(invalid(f"{path}.maxFailedIndexes", failed, f"must be less than or equal to {MANY_COMPLETIONS}"))
    if (completions or 0) <= MANY_COMPLETIONS or spec.get("backoffLimitPerIndex") is None:
        return causes
    if failed is None:
        detail = f"must be specified when completions is above {MANY_COMPLETIONS}"
        causes.append(required(f"{path}.maxFailedIndexes", detail))
    where = f"when completions are above {MANY_COMPLETIONS} and used with backoff limit per index"
    for field, value in (("parallelism", parallelism), ("maxFailedIndexes", failed)):
        if (value or 0) > MAX_FAILED_OF_MANY:
            detail = f"must be less than or equal to {MAX_FAILED_OF_MANY} {where}"
            causes.append(invalid(f"{path}.{field}", value, detail))
    return causes


def _only_indexed(spec: Object, path: str, *fields: str) -> list[StatusCause]:
    return [
        invalid(f"{path}.{field}", shown(spec, field), "requires indexed completion mode")
        for field in fields if spec.get(field) is not None
    ]


def shown(spec: Object, field: str) -> Any:
    """A field of a Job's spec as errors show it."""
    value = spec.get(field)
    return internal(value, _POLICIES[field]) if value is not None and field in _POLICIES else value


def _template(spec: Object, path: str) -> list[StatusCause]:
    template, field = spec.get("template") or {}, f"{path}.spec.restartPolicy"
    causes = pods.template(template, path)
    policy = (template.get("spec") or {}).get("restartPolicy")
    if policy in (None, "", "Always"):
        causes.append(required(field, 'valid values: "OnFailure", "Never"'))
    elif policy not in ("OnFailure", "Never"):
        causes.append(not_supported(field, policy, ("OnFailure", "Never")))
    elif spec.get("podFailurePolicy") is not None and policy != "Never":
        causes.append(invalid(field, policy, 'only "Never" is supported when podFailurePolicy is specified'))
    return causes


# -- policies


def _choice(value: Any, choices: Sequence[str], path: str) -> list[StatusCause]:
    if not value:
        listed = " ".join(orjson.dumps(choice).decode() for choice in choices)
        return [required(path, f"valid values: [{listed}]")]
    return [] if value in choices else [not_supported(path, value, choices)]


def _failure_policy(spec: Object, path: str) -> list[StatusCause]:
    rules = spec["podFailurePolicy"].get("rules") or ()
    causes = [too_many(path, len(rules), MAX_RULES)] if len(rules) > MAX_RULES else []
    pod = (spec.get("template") or {}).get("spec") or {}
    containers = [each.get("name") for kind in ("containers", "initContainers") for each in pod.get(kind) or ()]
    for index, rule in enumerate(rules):
        where = f"{path}[{index}]"
        causes += _choice(rule.get("action"), ACTIONS, f"{where}.action")
        if rule.get("action") == "FailIndex" and spec.get("backoffLimitPerIndex") is None:
            causes.append(invalid(f"{where}.action", "FailIndex", "requires the backoffLimitPerIndex to be set"))
        codes, conditions = rule.get("onExitCodes"), rule.get("onPodConditions") or ()
        if codes is not None:
            causes += _exit_codes(codes, containers, f"{where}.onExitCodes")
        causes += _conditions(conditions, f"{where}.onPodConditions")
        if (codes is not None) == bool(conditions):
            detail = "specifying both OnExitCodes and OnPodConditions is not supported"
            if codes is None:
                detail = "specifying one of OnExitCodes and OnPodConditions is required"
            causes.append(bare_invalid(where, detail))
    return causes


def _exit_codes(codes: Object, containers: Sequence[str | None], path: str) -> list[StatusCause]:
    causes = _choice(codes.get("operator"), OPERATORS, f"{path}.operator")
    if codes.get("containerName") not in (None, *containers):
        detail = "must be one of the container or initContainer names in the pod template"
        causes.append(invalid(f"{path}.containerName", codes["containerName"], detail))
    values = list(codes.get("values") or ())
    if not values:
        return [*causes, invalid(f"{path}.values", None, "at least one value is required")]
    if len(values) > MAX_VALUES:
        causes.append(too_many(f"{path}.values", len(values), MAX_VALUES))
    for index, value in enumerate(values):
        if codes.get("operator") == "In" and value == 0:
            causes.append(invalid(f"{path}.values[{index}]", value, "must not be 0 for the In operator"))
        if value in values[:index]:
            causes.append(duplicate(f"{path}.values[{index}]", value))
    if values != sorted(values):
        causes.append(invalid(f"{path}.values", values, "must be ordered"))
    return causes


def _conditions(conditions: Sequence[Object], path: str) -> list[StatusCause]:
    causes = [too_many(path, len(conditions), MAX_CONDITIONS)] if len(conditions) > MAX_CONDITIONS else []
    for index, pattern in enumerate(conditions):
        kind, where = str(pattern.get("type") or ""), f"{path}[{index}]"
        causes += [invalid(f"{where}.type", kind, problem) for problem in names.qualified(kind)]
        causes += _choice(pattern.get("status"), STATUSES, f"{where}.status")
    return causes


def _success_policy(rules: Sequence[Object], completions: int, path: str) -> list[StatusCause]:
    causes = [too_many(path, len(rules), MAX_RULES)] if len(rules) > MAX_RULES else []
    if not rules:
        detail = "at least one rules must be specified when the successPolicy is specified"
        causes.append(required(path, detail))
    for index, rule in enumerate(rules):
        causes += _success_rule(rule, completions, f"{path}[{index}]")
    return causes


def _success_rule(rule: Object, completions: int, path: str) -> list[StatusCause]:
    count, indexes = rule.get("succeededCount"), rule.get("succeededIndexes")
    if count is None and indexes is None:
        return [required(path, "at least one of succeededCount or succeededIndexes must be specified")]
    causes: list[StatusCause] = []
    listed = 0
    if indexes is not None:
        field = f"{path}.succeededIndexes"
        causes += [too_long(field, INDEXES_LONGEST)] if len(indexes) > INDEXES_LONGEST else []
        try:
            listed = len(parse_indexes(indexes, completions))
        except ValueError as error:
            causes.append(invalid(field, indexes, f"error parsing succeededIndexes: {error}"))
    if count is not None:
        causes += names.at_least(f"{path}.succeededCount", count)
        limits = [(completions, "the number of specified completions")]
        if indexes is not None:
            limits.append((listed, "the number of indexes in the specified succeededIndexes field"))
        causes += [
            invalid(f"{path}.succeededCount", count, f"must be less than or equal to {most} ({what})")
            for most, what in limits if count > most
        ]
    return causes
