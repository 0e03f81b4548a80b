"""Which FlowSchema a request belongs to: the first that matches, by ``matchingPrecedence`` and name."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from typing import Any

from orrery.apiserver.identity import ACCOUNT_PREFIX, User
from orrery.apiserver.requests import RequestInfo
from orrery.machinery.objects import Document, dig, name_of
from orrery.machinery.serving.flow_control import CATCH_ALL, EXEMPT, FLOW_SCHEMAS

ALL = "*"
_FIRST, _LAST = 0, 1 << 31
Rule = Mapping[str, Any]


def in_order(schemas: Iterable[Document], levels: Iterable[str]) -> list[Document]:
    """The schemas whose level exists, in the order in which they are tried. ``exempt`` and ``catch-all`` are always
    there."""
    known = dict.fromkeys(levels)
    found = {name_of(schema): schema for schema in schemas if level_of(schema) in known}
    missing = {name: FLOW_SCHEMAS[name] for name in (EXEMPT, CATCH_ALL) if name not in found}
    return sorted([*found.values(), *missing.values()], key=_order)


def _order(schema: Document) -> tuple[int, str]:
    return int(dig(schema, "spec", "matchingPrecedence", default=_LAST)), name_of(schema)


def level_of(schema: Document) -> str:
    """The name of its priority level."""
    return str(dig(schema, "spec", "priorityLevelConfiguration", "name", default=""))


def first_match(schemas: Sequence[Document], user: User, info: RequestInfo) -> Document:
    """The schema of a request; the last one (``catch-all``) takes what no other does."""
    return next((schema for schema in schemas if matches(schema, user, info)), schemas[-1])


def matches(schema: Document, user: User, info: RequestInfo) -> bool:
    """Whether one of a schema's rules covers a request."""
    return any(
        any(_is_subject(subject, user) for subject in rule.get("subjects") or ()) and _covers(rule, info)
        for rule in schema["spec"].get("rules") or ()
    )


def _is_subject(subject: Rule, user: User) -> bool:
    kind = subject.get("kind")
    if kind == "User":
        return subject["user"]["name"] in (ALL, user.name)
    if kind == "Group":
        return subject["group"]["name"] == ALL or subject["group"]["name"] in user.groups
    account = subject["serviceAccount"]
    start = f"{ACCOUNT_PREFIX}{account['namespace']}:"
    return user.name.startswith(start) and account["name"] in (ALL, user.name.removeprefix(start))


def _covers(rule: Rule, info: RequestInfo) -> bool:
    if not info.plural:
        return any(_covers_path(one, info) for one in rule.get("nonResourceRules") or ())
    return any(_covers_resource(one, info) for one in rule.get("resourceRules") or ())


def _covers_resource(rule: Rule, info: RequestInfo) -> bool:
    if not (_has(rule["verbs"], info.verb) and _has(rule["apiGroups"], info.group)):
        return False
    if not _has(rule["resources"], info.qualified):
        return False
    return _has(rule.get("namespaces") or (), info.namespace) if info.namespace else bool(rule.get("clusterScope"))


def _covers_path(rule: Rule, info: RequestInfo) -> bool:
    if not _has(rule["verbs"], info.verb):
        return False
    return any(
        url in (ALL, info.path) or (url.endswith("/*") and info.path.startswith(url[:-1]))
        for url in rule["nonResourceURLs"]
    )


def _has(values: Sequence[str], value: str) -> bool:
    return ALL in values or value in values
