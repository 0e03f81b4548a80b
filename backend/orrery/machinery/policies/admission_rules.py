"""Which requests a webhook or an admission policy is for: rules, selectors and conditions, checked and matched."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import NamedTuple

from orrery.machinery import selectors
from orrery.machinery.cel import admission
from orrery.machinery.cel.checking import check
from orrery.machinery.cel.types import BOOL, CelType
from orrery.machinery.objects import Document, Object, meta
from orrery.machinery.resource import Resource
from orrery.machinery.validation import names
from orrery.machinery.validation.causes import by_rule, duplicate, invalid, named, not_supported, required, too_many
from orrery.machinery.wire import StatusCause
from orrery.machinery.writing.defaults import set_defaults

OPERATIONS = ("*", "CONNECT", "CREATE", "DELETE", "UPDATE")
_SCOPES = ("*", "Cluster", "Namespaced")
_WORDS = {"operations": "operations", "apiGroups": "API groups", "apiVersions": "API versions"}
_MAX_CONDITIONS = 64
GROUP = "admissionregistration.k8s.io"


def fill_match_defaults(match: Document, *rule_fields: str) -> None:
    """The defaults of rules and selectors."""
    set_defaults(match, matchPolicy="Equivalent", namespaceSelector={}, objectSelector={})
    for field in rule_fields:
        for rule in match.get(field) or ():
            set_defaults(rule, scope="*")


def rules(listed: Sequence[Object], path: str) -> list[StatusCause]:
    """What is wrong with rules."""
    causes: list[StatusCause] = []
    for index, rule in enumerate(listed):
        at, named = f"{path}[{index}]", rule.get("resourceNames") or ()
        for place, name in enumerate(named):
            causes += by_rule(f"{at}.resourceNames[{place}]", name, names.path_segment)
            causes += [duplicate(f"{at}.resourceNames[{place}]", name)] if name in named[:place] else []
        for field, words in _WORDS.items():
            values = rule.get(field) or ()
            if not values:
                causes.append(required(f"{at}.{field}"))
            elif "*" in values and len(values) > 1:
                causes.append(invalid(f"{at}.{field}", values, f"if '*' is present, must not specify other {words}"))
            for place, value in enumerate(values):
                if field == "operations" and value not in OPERATIONS:
                    causes.append(not_supported(f"{at}.operations[{place}]", value, OPERATIONS))
                elif field == "apiVersions" and not value:
                    causes.append(required(f"{at}.apiVersions[{place}]"))
        causes += _resources(rule.get("resources") or (), f"{at}.resources")
        if rule.get("scope", "*") not in _SCOPES:
            causes.append(not_supported(f"{at}.scope", rule["scope"], _SCOPES))
    return causes


def _resources(listed: Sequence[str], path: str) -> list[StatusCause]:
    """Resources and subresources, none of which a wildcard may include already."""
    causes = [] if listed else [required(path)]
    for index, text in enumerate(listed):
        resource, slash, part = text.partition("/")
        causes += [] if text else [required(f"{path}[{index}]")]
        for pattern in (f"{resource}/*", f"*/{part}") if slash else ():
            if pattern in listed[:index]:
                detail = f"if '{pattern}' is present, must not specify {text}"
                causes.append(invalid(f"{path}[{index}]", text, detail))
    if "*/*" in listed and len(listed) > 1:
        causes.append(invalid(path, listed, "if '*/*' is present, must not specify other resources"))
    whole = [text for text in listed if text and "/" not in text]
    if "*" in whole and whole[-1] != "*":  # Kubernetes overlooks those before a last "*"
        detail = "if '*' is present, must not specify other resources without subresources"
        causes.append(invalid(path, listed, detail))
    return causes


def match_conditions(
    listed: Sequence[Object], path: str, variables: Mapping[str, CelType] = admission.NAMES
) -> list[StatusCause]:
    """What is wrong with CEL conditions that see these variables."""
    causes = [too_many(path, len(listed), _MAX_CONDITIONS)] if len(listed) > _MAX_CONDITIONS else []
    seen: list[str] = []
    for index, condition in enumerate(listed):
        at, name = f"{path}[{index}]", condition.get("name") or ""
        causes += expression(condition.get("expression") or "", f"{at}.expression", (BOOL,), variables)
        causes += named(f"{at}.name", name, names.qualified)
        causes += [duplicate(f"{at}.name", name)] if name and name in seen else []
        seen.append(name)
    return causes


def expression(
    text: str, path: str, results: Sequence[CelType], variables: Mapping[str, CelType] = admission.NAMES
) -> list[StatusCause]:
    """What is wrong with one expression, which must have one of these types; without any, it may have every type."""
    if not text.strip():
        return [required(path)]
    checked = check(text, variables)
    if checked.problem:
        return [invalid(path, text, f"compilation failed: {checked.problem}")]
    if results and checked.type not in results:
        wanted = str(results[0]) if len(results) == 1 else f"one of [{' '.join(map(str, results))}]"
        return [invalid(path, text, f"must evaluate to {wanted} but got {checked.type}")]
    return []


class MatchedWrite(NamedTuple):
    """The write that is matched. ``namespace`` is the namespace object, None for cluster-scoped objects.
    ``equivalents`` are the other versions and groups in which the same objects are served."""

    operation: str
    resource: Resource
    subresource: str
    new: Document | None
    old: Document | None
    namespace: Document | None
    equivalents: Sequence[Resource] = ()


def matched(match: Object, target: MatchedWrite, rule_field: str) -> Resource | None:
    """The version of the kind in which rules and selectors select a write; None if they do not. It is the version of
    the request if a rule names that, and otherwise, unless ``matchPolicy`` is Exact, an equivalent one."""
    versions = (target.resource, *(target.equivalents if match.get("matchPolicy") != "Exact" else ()))
    found = _first(match.get(rule_field) or (), target, versions)
    if found is None or _first(match.get("excludeResourceRules") or (), target, versions) is not None:
        return None
    in_namespace = _in_namespace(match.get("namespaceSelector"), target)
    return found if in_namespace and _has_labels(match.get("objectSelector"), target) else None


def _first(listed: Sequence[Object], target: MatchedWrite, versions: Sequence[Resource]) -> Resource | None:
    return next((each for each in versions if any(_rule_matches(rule, target, each) for rule in listed)), None)


def _rule_matches(rule: Object, target: MatchedWrite, resource: Resource) -> bool:
    scope = rule.get("scope", "*")
    named = rule.get("resourceNames")
    return (
        _one_of(rule.get("operations"), target.operation)
        and _one_of(rule.get("apiGroups"), resource.group)
        and _one_of(rule.get("apiVersions"), resource.version)
        and scope in ("*", "Namespaced" if resource.namespaced else "Cluster")
        and any(_names(pattern, resource.plural, target.subresource) for pattern in rule.get("resources") or ())
        and (not named or meta(target.new or target.old or {}).get("name") in named)
    )


def _one_of(allowed: Sequence[str] | None, value: str) -> bool:
    return any(each in ("*", value) for each in allowed or ())


def _names(pattern: str, plural: str, subresource: str) -> bool:
    wanted, _, part = pattern.partition("/")
    return wanted in ("*", plural) and (part == subresource or part == "*")


def _in_namespace(selector: Object | None, target: MatchedWrite) -> bool:
    """A namespace is selected by its own labels; other cluster-scoped objects are always selected."""
    own = target.resource.kind == "Namespace" and not target.resource.group
    where = (target.new or target.old) if own else target.namespace
    return not selector or where is None or selectors.from_object(selector).matches(meta(where).get("labels"))


def _has_labels(selector: Object | None, target: MatchedWrite) -> bool:
    if not selector:
        return True
    wanted = selectors.from_object(selector)
    return any(obj is not None and wanted.matches(meta(obj).get("labels")) for obj in (target.new, target.old))
