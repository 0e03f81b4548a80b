"""The reasons of verdicts, as sentences for the page. They are made only for requests that are traced."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from functools import lru_cache
from typing import Any

from orrery.apiserver.authorization.decision import AuthorizationDecision
from orrery.apiserver.authorization.rbac import RBAC
from orrery.apiserver.identity import MASTERS, User
from orrery.apiserver.requests import RequestInfo
from orrery.kernel import MILLISECOND, localized
from orrery.machinery.custom.kind import CustomKind
from orrery.machinery.objects import Document
from orrery.machinery.resource import Resource

KEPT = 1024  # sentences: the same users send most requests
NOT_LIMITED = localized("not limited: the request stays open as long as the client needs it")
FROM_CACHE = localized("from the watch cache")
FROM_ETCD = localized("from etcd, using a linearizable read")
_PATH = localized("a non-resource path served by the API server itself")
_UNKNOWN = localized("no handler serves this path")


@lru_cache(maxsize=KEPT)
def authenticated(method: str, user: User, acts_as: str) -> str:
    """Who the user is, and how that was proved. ``acts_as``: whom they impersonate, or their own name."""
    text = localized('{method}: user "{name}", groups {groups}', method=method, name=user.name, groups=user.groups)
    if acts_as == user.name:
        return text
    return localized('{text}, acts as "{name}"', text=text, name=acts_as)


@lru_cache(maxsize=KEPT)
def seated(schema: str, level: str, waited_ns: int) -> str:
    """Where flow control has put a request."""
    text = localized("FlowSchema {schema}, priority level {level}", schema=schema, level=level)
    if not waited_ns:
        return text
    return localized("{text}, waited {ms} ms", text=text, ms=f"{waited_ns / MILLISECOND:.3g}")


def authorized(decision: AuthorizationDecision, modes: Sequence[str]) -> str:
    """Which authorizer allowed a request and why, and which were asked before it."""
    if decision.by == RBAC and decision.reason:
        return decision.reason
    if decision.by == MASTERS:
        return localized("the group {group} has full access", group=MASTERS)
    text = localized("allowed by {mode}", mode=decision.by)
    if why := decision.reason or decision.rule:
        text = localized("{text}: {why}", text=text, why=why)
    before = modes[: modes.index(decision.by)] if decision.by in modes else ()
    if not before:
        return text
    return localized("{text} (no opinion: {modes})", text=text, modes=before)


def undecided(error: str) -> str:
    """Why authorization has failed with an error."""
    return localized("no authorizer allows the request, and the webhook has failed: {error}", error=error)


def handler(info: RequestInfo, silent: Sequence[tuple[str, ...]]) -> str:
    """What serves a request: a built-in group, the handler of custom resources, or an aggregated server.
    ``silent``: the groups and versions of aggregated servers that have not answered this API server."""
    resource = info.resource
    if resource is None:
        group_version = tuple(info.path.strip("/").split("/")[1:3])
        if group_version in silent:
            api = ".".join(reversed(group_version))
            return localized("aggregation: the APIService {api}", api=api)
        return _PATH if info.known else _UNKNOWN
    if resource.served_by is not None:
        return localized(
            "aggregation: the APIService {api} points to the Service {namespace}/{name}, port {port}",
            api=f"{resource.version}.{resource.group}", namespace=resource.served_by[0], name=resource.served_by[1],
            port=resource.served_by[2],
        )
    if resource.custom is None:
        return _built_in(resource.api_version, info.qualified)
    text = localized(
        "custom resource: the CustomResourceDefinition {name}, version {version}",
        name=resource.group_resource, version=resource.version,
    )
    stored = resource.custom.stored_version
    if stored == resource.api_version:
        return text
    if resource.custom.webhook is None:
        return localized("{text}; stored as {stored}", text=text, stored=stored)
    return localized("{text}; converted by a webhook and stored as {stored}", text=text, stored=stored)


@lru_cache(maxsize=KEPT)
def _built_in(api_version: str, plural: str) -> str:
    return localized("built in: {plural} of {api}", plural=plural, api=api_version)


def decoded(kind: CustomKind, sent: Document, pruned: Document) -> tuple[bool, str]:
    """Whether the schema of a custom resource changes what was sent, and how."""
    filled = dict(pruned)
    kind.fill(filled)
    dropped, defaults = list(_only_in(sent, pruned, "")), list(_only_in(filled, pruned, ""))
    none = [localized("none")]
    return bool(dropped or defaults), localized(
        "unknown fields pruned: {dropped}; defaults set: {defaults}",
        dropped=dropped or none, defaults=defaults or none,
    )


def _only_in(one: Any, other: Any, path: str) -> Iterator[str]:
    """The paths of the fields outside of metadata that ``one`` has and ``other`` has not."""
    if isinstance(one, dict) and isinstance(other, dict):
        for key, value in one.items():
            field = f"{path}.{key}" if path else str(key)
            if field != "metadata":
                yield from _only_in(value, other[key], field) if key in other else (field,)
    elif isinstance(one, list) and isinstance(other, list):
        for at, pair in enumerate(zip(one, other, strict=False)):
            yield from _only_in(*pair, f"{path}[{at}]")


def inserted(key: str, encrypted: str) -> str:
    """The condition of a creation in etcd. ``encrypted``: with what; "" if it is not."""
    return _encrypted(localized("if {key} does not exist", key=key), encrypted)


def replaced(revision: str, encrypted: str) -> str:
    """The condition of a change in etcd."""
    text = localized("if still at revision {revision}", revision=revision)
    return _encrypted(text, encrypted)


def _encrypted(text: str, how: str) -> str:
    return localized("{text}, encrypted with {how}", text=text, how=how) if how else text


def valid(resource: Resource) -> str:
    """What an object was checked against."""
    kind = resource.custom
    if kind is None:
        return _valid(f"{resource.api_version} {resource.kind}")
    if kind.has_rules:
        return localized("matches the schema and the CEL rules of {kind}", kind=kind.kind)
    return localized("matches the schema of {kind}", kind=kind.kind)


@lru_cache(maxsize=KEPT)
def _valid(kind: str) -> str:
    return localized("a valid {kind}", kind=kind)
