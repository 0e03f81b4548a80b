"""Rules of RBAC as pure functions: what a rule allows, and which rules cover others.

A rule is a ``PolicyRule``: verbs with groups and resources (``pods/log``), or verbs with paths.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from typing import Any, NamedTuple

from orrery.machinery.objects import Document

GROUP = "rbac.authorization.k8s.io"
ALL = "*"
AUTOUPDATE = "rbac.authorization.kubernetes.io/autoupdate"  # "false": the system leaves a default role alone
USER, GROUP_KIND, SERVICE_ACCOUNT = "User", "Group", "ServiceAccount"
_FIELDS = (
    ("APIGroups", "apiGroups"), ("Resources", "resources"), ("NonResourceURLs", "nonResourceURLs"),
    ("ResourceNames", "resourceNames"), ("Verbs", "verbs"),
)

PolicyRule = Mapping[str, Any]
EVERYTHING: tuple[PolicyRule, ...] = (
    {"apiGroups": [ALL], "resources": [ALL], "verbs": [ALL]}, {"nonResourceURLs": [ALL], "verbs": [ALL]},
)


class RequestedAction(NamedTuple):
    """What somebody wants to do. Without a ``resource`` it is a request for a ``path``."""

    verb: str
    group: str = ""
    resource: str = ""
    subresource: str = ""
    name: str = ""
    path: str = ""

    @property
    def qualified(self) -> str:
        """The resource as rules name it: ``pods/log``."""
        return f"{self.resource}/{self.subresource}" if self.subresource else self.resource


def allows(rule: PolicyRule, action: RequestedAction) -> bool:
    """Whether a rule covers an action."""
    verbs = rule.get("verbs") or ()
    if action.verb not in verbs and ALL not in verbs:
        return False
    if not action.resource:
        return any(_path_matches(path, action.path) for path in rule.get("nonResourceURLs") or ())
    groups, names = rule.get("apiGroups") or (), rule.get("resourceNames")
    if action.group not in groups and ALL not in groups:
        return False
    return _resource_matches(rule.get("resources") or (), action) and (not names or action.name in names)


def _resource_matches(resources: Sequence[str], action: RequestedAction) -> bool:
    if ALL in resources or action.qualified in resources:
        return True
    return bool(action.subresource) and f"*/{action.subresource}" in resources


def _path_matches(pattern: str, path: str) -> bool:
    return path.startswith(pattern.rstrip(ALL)) if pattern.endswith(ALL) else path == pattern


def applies_to(subject: Mapping[str, Any], user: str, groups: Sequence[str], namespace: str = "") -> bool:
    """Whether a binding's subject is this user. ``namespace``: that of the binding."""
    kind, name = subject.get("kind"), subject.get("name", "")
    if kind == USER:
        return bool(name == user)
    if kind == GROUP_KIND:
        return name in groups
    where = subject.get("namespace") or namespace
    return kind == SERVICE_ACCOUNT and bool(where) and user == f"system:serviceaccount:{where}:{name}"


# -- which rules cover others


def missing(owned: Sequence[PolicyRule], wanted: Iterable[PolicyRule]) -> list[Document]:
    """What the wanted rules allow and the owned ones do not, as few rules as possible."""
    return compact(part for part in split_rules(wanted) if not any(_covers(own, part) for own in owned))


def split_rules(rules: Iterable[PolicyRule]) -> Iterable[Document]:
    """The same permissions in rules with one verb, one group, one resource and one name each."""
    for rule in rules:
        yield from _parts(rule)


def _parts(rule: PolicyRule) -> Iterable[Document]:
    verbs, names = rule.get("verbs") or (), rule.get("resourceNames") or ()
    for group in rule.get("apiGroups") or ():
        for resource in rule.get("resources") or ():
            for verb in verbs:
                part: Document = {"apiGroups": [group], "resources": [resource], "verbs": [verb]}
                yield from ({**part, "resourceNames": [name]} for name in names) if names else (part,)
    for path in rule.get("nonResourceURLs") or ():
        yield from ({"nonResourceURLs": [path], "verbs": [verb]} for verb in verbs)


def _covers(owned: PolicyRule, part: PolicyRule) -> bool:
    """Whether a rule covers a part, which may have wildcards itself."""
    if not _has(owned.get("verbs"), part["verbs"][0]):
        return False
    if "nonResourceURLs" in part:
        return any(_path_matches(path, part["nonResourceURLs"][0]) for path in owned.get("nonResourceURLs") or ())
    resources, resource = owned.get("resources") or (), part["resources"][0]
    _, slash, subresource = resource.partition("/")
    if not (_has(resources, resource) or (slash and f"*/{subresource}" in resources)):
        return False
    names = owned.get("resourceNames")
    named = not names or ("resourceNames" in part and part["resourceNames"][0] in names)
    return named and _has(owned.get("apiGroups"), part["apiGroups"][0])


def _has(owned: Sequence[str] | None, wanted: str) -> bool:
    return owned is not None and (wanted in owned or ALL in owned)


def compact(rules: Iterable[PolicyRule]) -> list[Document]:
    """Rules for the same single resource become one with all their verbs."""
    result: list[Document] = []
    simple: dict[tuple[str, str, str | None], Document] = {}
    for rule in rules:
        groups, resources = list(rule.get("apiGroups") or ()), list(rule.get("resources") or ())
        names = list(rule.get("resourceNames") or ())
        if len(groups) != 1 or len(resources) != 1 or len(names) > 1 or rule.get("nonResourceURLs"):
            result.append(dict(rule))
            continue
        key = (str(groups[0]), str(resources[0]), str(names[0]) if names else None)
        known = simple.get(key)
        if known is None:
            simple[key] = merged = {**rule, "verbs": list(rule.get("verbs") or ())}
            result.append(merged)
        else:
            known["verbs"] += [verb for verb in rule.get("verbs") or () if verb not in known["verbs"]]
    return result


def written(rule: PolicyRule) -> str:
    """A rule as Kubernetes' messages show it: ``{APIGroups:[""], Resources:["pods"], Verbs:["get"]}``."""
    parts = (f"{title}:{quoted(rule[field])}" for title, field in _FIELDS if rule.get(field))
    return f"{{{', '.join(parts)}}}"


def quoted(items: Iterable[str]) -> str:
    """A list as Go prints it with ``%q``."""
    return "[" + " ".join(f'"{item}"' for item in items) + "]"
