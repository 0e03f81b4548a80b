"""Checks that workloads share: selector, template, and numbers of Pods."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from orrery.machinery import selectors
from orrery.machinery.digits import is_decimal
from orrery.machinery.validation import names, pods
from orrery.machinery.validation.causes import IMMUTABLE, forbidden, invalid, not_supported, required
from orrery.machinery.validation.placement import label_selector
from orrery.machinery.wire import StatusCause

_NAMES = {
    "daemonset": "DaemonSet", "statefulset": "StatefulSet", "replicationcontroller": "ReplicationController",
}


def selector_update(new: Mapping[str, Any], old: Mapping[str, Any]) -> list[StatusCause]:
    """The selector of a workload never changes."""
    selector = (new.get("spec") or {}).get("selector")
    if selector == (old.get("spec") or {}).get("selector"):
        return []
    return [invalid("spec.selector", _shown(selector), IMMUTABLE)]


def selector_and_template(spec: Mapping[str, Any], kind: str) -> list[StatusCause]:
    """The selector, which must match the template's labels: a missing one matches nothing, an empty one everything."""
    causes: list[StatusCause] = []
    selector, template = spec.get("selector"), spec.get("template") or {}
    if selector is not None:
        causes += label_selector(selector, "spec.selector")
        if causes and kind != "daemonset":
            return [*causes, _unusable(selector, kind)]
    elif kind != "daemonset":
        causes.append(required("spec.selector"))
    labels = (template.get("metadata") or {}).get("labels") or {}
    unmatched = not causes and selector is not None and not selectors.from_object(selector).matches(labels)
    if selector is not None and not selector.get("matchLabels") and not selector.get("matchExpressions"):
        causes.append(invalid("spec.selector", selector, f"empty selector is invalid for {kind}"))
    if selector is None or unmatched:
        causes.append(other_labels(labels))
    return causes + template_of_replicas(template, kind)


def _unusable(selector: Mapping[str, Any], kind: str) -> StatusCause:
    cause = invalid("spec.selector", _shown(selector), "" if kind == "statefulset" else "invalid label selector")
    return cause._replace(message=cause.message.removesuffix(": "))


def _shown(selector: Mapping[str, Any] | None) -> Mapping[str, Any] | None:
    """A selector as errors show it: sorted labels, and a key and an operator in each expression."""
    if not selector:
        return selector
    labels = dict(sorted((selector.get("matchLabels") or {}).items()))
    expressions = [{"key": "", "operator": "", **one} for one in selector.get("matchExpressions") or ()]
    return {field: part for field, part in (("matchLabels", labels), ("matchExpressions", expressions)) if part}


def other_labels(labels: Mapping[str, str]) -> StatusCause:
    """The selector does not match these labels of the template."""
    return invalid("spec.template.metadata.labels", labels or None, "`selector` does not match template `labels`")


def template_of_replicas(template: Mapping[str, Any], kind: str) -> list[StatusCause]:
    """The template of Pods that run until they are deleted."""
    causes = pods.template(template, "spec.template")
    pod = template.get("spec") or {}
    policy = pod.get("restartPolicy")
    if policy not in (None, "Always"):
        causes.append(not_supported("spec.template.spec.restartPolicy", policy, ("Always",)))
    if pod.get("activeDeadlineSeconds") is not None:
        detail = f"activeDeadlineSeconds in {_NAMES.get(kind, 'ReplicaSet')} is not Supported"
        causes.append(forbidden("spec.template.spec.activeDeadlineSeconds", detail))
    return causes


def counts(spec: Mapping[str, Any], *fields: str) -> list[StatusCause]:
    """Numbers that cannot be negative."""
    return [cause for field in fields for cause in names.at_least(f"spec.{field}", spec.get(field))]


def is_zero(value: Any) -> bool:
    """Whether a number of Pods or a percentage is none; so is a text that is neither."""
    if not isinstance(value, str):
        return not value
    return not value.removesuffix("%").lstrip("0") or bool(names.percent(value) and not is_decimal(value))


def shown_rolling(rolling: Mapping[str, Any] | None) -> dict[str, Any] | None:
    """``rollingUpdate`` as errors show it."""
    if rolling is None:
        return None
    return {"MaxUnavailable": rolling.get("maxUnavailable", 0), "MaxSurge": rolling.get("maxSurge", 0)}


def share(field: str, value: Any, *, at_most_all: bool) -> list[StatusCause]:
    """A number of Pods, or a percentage of them."""
    if not isinstance(value, str):
        return names.at_least(field, value)
    causes = [invalid(field, value, problem) for problem in names.percent(value)]
    if not causes and at_most_all and int(value[:-1]) > 100:
        causes.append(invalid(field, value, "must not be greater than 100%"))
    return causes
