"""Rules and bindings of RBAC (``pkg/apis/rbac/validation``)."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from orrery.machinery.objects import Document
from orrery.machinery.policies.rbac import GROUP, GROUP_KIND, SERVICE_ACCOUNT, USER
from orrery.machinery.validation import names
from orrery.machinery.validation.causes import IMMUTABLE, invalid, named, not_supported, required
from orrery.machinery.wire import StatusCause
from orrery.machinery.writing.defaults import part_of

ROLE_KINDS = ("Role", "ClusterRole")
SUBJECT_KINDS = (SERVICE_ACCOUNT, USER, GROUP_KIND)


def rules(role: Mapping[str, Any], *, namespaced: bool) -> list[StatusCause]:
    """The rules of a role."""
    causes: list[StatusCause] = []
    for index, rule in enumerate(role.get("rules") or ()):
        causes += _rule(rule, f"rules[{index}]", namespaced)
    return causes


def _rule(rule: Mapping[str, Any], path: str, namespaced: bool) -> list[StatusCause]:
    causes = [] if rule.get("verbs") else [required(f"{path}.verbs", "verbs must contain at least one value")]
    urls = rule.get("nonResourceURLs")
    if urls:
        field = f"{path}.nonResourceURLs"
        if namespaced:
            causes.append(invalid(field, urls, "namespaced rules cannot apply to non-resource URLs"))
        if rule.get("apiGroups") or rule.get("resources") or rule.get("resourceNames"):
            why = "rules cannot apply to both regular resources and non-resource URLs"
            causes.append(invalid(field, urls, why))
        return causes
    if not rule.get("apiGroups"):
        causes.append(required(f"{path}.apiGroups", "resource rules must supply at least one api group"))
    if not rule.get("resources"):
        causes.append(required(f"{path}.resources", "resource rules must supply at least one resource"))
    return causes


def fill_binding(binding: Document) -> None:
    """The API groups that a binding may leave out."""
    reference = part_of(binding, "roleRef")
    if not reference.get("apiGroup"):
        reference["apiGroup"] = GROUP
    for subject in binding.get("subjects") or ():
        if not subject.get("apiGroup") and subject.get("kind") in (USER, GROUP_KIND):
            subject["apiGroup"] = GROUP


def binding(obj: Mapping[str, Any], *, namespaced: bool) -> list[StatusCause]:
    """A binding's role and subjects."""
    role = obj.get("roleRef") or {}
    causes: list[StatusCause] = []
    if role.get("apiGroup") != GROUP:
        causes.append(not_supported("roleRef.apiGroup", role.get("apiGroup", ""), (GROUP,)))
    kinds = ROLE_KINDS if namespaced else ROLE_KINDS[1:]
    if role.get("kind") not in kinds:
        causes.append(not_supported("roleRef.kind", role.get("kind", ""), kinds))
    name = str(role.get("name") or "")
    causes += named("roleRef.name", name, names.path_segment)
    for index, subject in enumerate(obj.get("subjects") or ()):
        causes += _subject(subject, f"subjects[{index}]", namespaced)
    return causes


def _subject(subject: Mapping[str, Any], path: str, namespaced: bool) -> list[StatusCause]:
    kind, name, group = subject.get("kind", ""), str(subject.get("name") or ""), subject.get("apiGroup") or ""
    causes = [] if name else [required(f"{path}.name")]
    if kind not in SUBJECT_KINDS:
        return [*causes, not_supported(f"{path}.kind", kind, SUBJECT_KINDS)]
    if kind != SERVICE_ACCOUNT:
        return causes if group == GROUP else [*causes, not_supported(f"{path}.apiGroup", group, (GROUP,))]
    if name:
        causes += [invalid(f"{path}.name", name, problem) for problem in names.subdomain(name)]
    if group:
        causes.append(not_supported(f"{path}.apiGroup", group, ("",)))
    if not namespaced and not subject.get("namespace"):
        causes.append(required(f"{path}.namespace"))
    return causes


def binding_update(new: Mapping[str, Any], old: Mapping[str, Any]) -> list[StatusCause]:
    """A binding keeps its role: with another one, the same subjects could get other permissions unnoticed."""
    role = new.get("roleRef") or {}
    if role == (old.get("roleRef") or {}):
        return []
    shown = {"APIGroup": role.get("apiGroup", ""), "Kind": role.get("kind", ""), "Name": role.get("name", "")}
    return [invalid("roleRef", shown, IMMUTABLE)]
