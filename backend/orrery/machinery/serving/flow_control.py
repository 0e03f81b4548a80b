"""The FlowSchemas and priority levels that the API server creates (``apiserver/pkg/apis/flowcontrol/bootstrap``)."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

Fields = dict[str, Any]

EXEMPT, CATCH_ALL = "exempt", "catch-all"
AUTO_UPDATE = "apf.kubernetes.io/autoupdate-spec"

_BY_USER, _BY_NAMESPACE = "ByUser", "ByNamespace"
_ALL = ("*",)
_EVERYONE = ("system:unauthenticated", "system:authenticated")
_CONTROLLERS, _SCHEDULER = "system:kube-controller-manager", "system:kube-scheduler"


def _object(name: str, spec: Fields) -> Fields:
    return {"metadata": {"name": name, "annotations": {AUTO_UPDATE: "true"}}, "spec": spec}


def _limited(name: str, shares: int, lendable_percent: int, queues: int = 0, hand_size: int = 6) -> Fields:
    """A level with a limit. Without queues, requests beyond it are rejected."""
    response: Fields = {"type": "Reject"}
    if queues:
        response = {"type": "Queue", "queuing": {"queues": queues, "handSize": hand_size, "queueLengthLimit": 50}}
    limited = {"nominalConcurrencyShares": shares, "lendablePercent": lendable_percent, "limitResponse": response}
    return _object(name, {"type": "Limited", "limited": limited})


PRIORITY_LEVELS: dict[str, Fields] = {
    level["metadata"]["name"]: level
    for level in (
        _object(EXEMPT, {"type": "Exempt", "exempt": {"nominalConcurrencyShares": 0, "lendablePercent": 0}}),
        _limited(CATCH_ALL, 5, 0),
        _limited("system", 30, 33, 64),
        _limited("node-high", 40, 25, 64),
        _limited("leader-election", 10, 0, 16, 4),
        _limited("workload-high", 40, 50, 128),
        _limited("workload-low", 100, 90, 128),
        _limited("global-default", 20, 50, 128),
    )
}


def _groups(*names: str) -> list[Fields]:
    return [{"kind": "Group", "group": {"name": name}} for name in names]


def _users(*names: str) -> list[Fields]:
    return [{"kind": "User", "user": {"name": name}} for name in names]


def _accounts(*names: str) -> list[Fields]:
    return [{"kind": "ServiceAccount", "serviceAccount": {"name": name, "namespace": "kube-system"}} for name in names]


def _resources(verbs: Sequence[str], group: str, resources: Sequence[str], *, cluster: bool = False) -> Fields:
    scope: Fields = {"clusterScope": True} if cluster else {}
    return {"verbs": [*verbs], "apiGroups": [group], "resources": [*resources], **scope, "namespaces": ["*"]}


def _schema(
    name: str, level: str, precedence: int, method: str, subjects: list[Fields], *rules: Fields,
    paths: Sequence[str] = (),
) -> Fields:
    """A schema for these subjects: all that they do, unless there are rules or paths."""
    every = not rules and not paths
    rule: Fields = {"subjects": subjects}
    if rules or every:
        rule["resourceRules"] = list(rules) or [_resources(_ALL, "*", _ALL, cluster=True)]
    if paths or every:
        rule["nonResourceRules"] = [{"verbs": ["get"] if paths else ["*"], "nonResourceURLs": [*paths] or ["*"]}]
    spec: Fields = {"priorityLevelConfiguration": {"name": level}, "matchingPrecedence": precedence}
    if method:
        spec["distinguisherMethod"] = {"type": method}
    return _object(name, {**spec, "rules": [rule]})


_ELECTION = ("get", "create", "update")
_ELECTION_LEASES = _resources(_ELECTION, "coordination.k8s.io", ["leases"])

FLOW_SCHEMAS: dict[str, Fields] = {
    schema["metadata"]["name"]: schema
    for schema in (
        _schema(EXEMPT, EXEMPT, 1, "", _groups("system:masters")),
        _schema("probes", EXEMPT, 2, "", _groups(*_EVERYONE), paths=("/healthz", "/readyz", "/livez")),
        _schema(
            "system-leader-election", "leader-election", 100, _BY_USER,
            _users(_CONTROLLERS, _SCHEDULER) + _accounts("*"), _ELECTION_LEASES,
        ),
        _schema(
            "system-node-high", "node-high", 400, _BY_USER, _groups("system:nodes"),
            _resources(_ALL, "", ["nodes", "nodes/status"], cluster=True),
            _resources(_ALL, "coordination.k8s.io", ["leases"]),
        ),
        _schema("system-nodes", "system", 500, _BY_USER, _groups("system:nodes")),
        _schema("kube-controller-manager", "workload-high", 800, _BY_NAMESPACE, _users(_CONTROLLERS)),
        _schema("kube-scheduler", "workload-high", 800, _BY_NAMESPACE, _users(_SCHEDULER)),
        _schema("kube-system-service-accounts", "workload-high", 900, _BY_NAMESPACE, _accounts("*")),
        _schema("service-accounts", "workload-low", 9000, _BY_USER, _groups("system:serviceaccounts")),
        _schema("global-default", "global-default", 9900, _BY_USER, _groups(*_EVERYONE)),
        _schema(CATCH_ALL, CATCH_ALL, 10000, _BY_USER, _groups(*_EVERYONE)),
    )
}


def fixed_spec(objects: dict[str, Fields], name: str) -> Fields | None:
    """The spec that nobody can change: that of ``exempt`` and ``catch-all``."""
    spec: Fields | None = objects[name]["spec"] if name in (EXEMPT, CATCH_ALL) else None
    return spec
