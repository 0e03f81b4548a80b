"""``kubectl create role``, ``clusterrole``, ``rolebinding`` and ``clusterrolebinding``."""

from __future__ import annotations

from collections.abc import Iterable
from typing import NamedTuple

from orrery.machinery.objects import Document
from orrery.machinery.policies.rbac import ALL, GROUP, GROUP_KIND, SERVICE_ACCOUNT, USER
from orrery.machinery.resources import (
    CLUSTERROLEBINDINGS,
    CLUSTERROLES,
    ROLEBINDINGS,
    ROLES,
    SERVED,
    Resource,
)
from orrery.terminal.kubectl.errors import Failure, error
from orrery.terminal.kubectl.flags import Flag
from orrery.terminal.kubectl.verb import Kubectl, Verb
from orrery.terminal.kubectl.verbs.generators import COMMON, runner

_VERBS = (
    ALL, "get", "delete", "list", "create", "update", "patch", "watch", "proxy", "deletecollection", "use", "bind",
    "escalate", "impersonate",
)
_PATH_VERBS = (ALL, "get", "post", "put", "delete", "patch", "head", "options")
# Verbs that only a few resources have.
_SPECIAL = {
    "use": (("policy", "podsecuritypolicies"), ("extensions", "podsecuritypolicies")),
    "bind": ((GROUP, "roles"), (GROUP, "clusterroles")),
    "escalate": ((GROUP, "roles"), (GROUP, "clusterroles")),
    "impersonate": (
        ("", "users"), ("", "serviceaccounts"), ("", "groups"), ("authentication.k8s.io", "userextras"),
    ),
}


class _Target(NamedTuple):
    """A value of ``--resource``: ``deployments.apps/scale``."""

    group: str
    resource: str
    subresource: str
    known: bool

    @property
    def qualified(self) -> str:
        return f"{self.resource}/{self.subresource}" if self.subresource else self.resource


def _target(text: str) -> _Target:
    whole, _, subresource = text.partition("/")
    name, _, group = whole.partition(".")
    for served in SERVED:
        if name in (served.plural, served.singular, *served.short_names) and group in ("", served.group):
            return _Target(served.group, served.plural, subresource, True)
    return _Target(group, name, subresource, name == ALL)


def _targets(kubectl: Kubectl) -> list[_Target]:
    listed = list(kubectl.flags["resource"])
    return [_target(ALL)] if ALL in listed else [_target(text) for text in listed]


def _verbs(kubectl: Kubectl) -> list[str]:
    verbs = list(dict.fromkeys(kubectl.flags["verb"]))
    if not verbs:
        raise error("at least one verb must be specified")
    return [ALL] if ALL in verbs else verbs


def _check_targets(kubectl: Kubectl, verbs: Iterable[str], targets: Iterable[_Target]) -> None:
    for verb in verbs:
        if verb not in _VERBS:
            kubectl.warn(f"'{verb}' is not a standard resource verb")
    for target in targets:
        if not target.resource:
            raise error("resource must be specified if apiGroup/subresource specified")
        if target.resource == ALL:
            return
        special = [verb for verb in verbs if verb in _SPECIAL]
        for verb in special:
            if (target.group, target.resource) not in _SPECIAL[verb]:
                raise error(f"can not perform '{verb}' on '{target.resource}' in group '{target.group}'")
        if not target.known and not special:
            raise Failure(f'the server doesn\'t have a resource type "{target.resource}"')


def _rules(kubectl: Kubectl, verbs: list[str], targets: Iterable[_Target]) -> list[Document]:
    """One rule for each API group."""
    by_group: dict[str, list[str]] = {}
    for target in targets:
        resources = by_group.setdefault(target.group, [])
        if target.qualified not in resources:
            resources.append(target.qualified)
    names = list(dict.fromkeys(kubectl.flags["resource-name"]))
    named = {"resourceNames": names} if names else {}
    return [
        {"apiGroups": [group], **named, "resources": by_group[group], "verbs": verbs} for group in sorted(by_group)
    ]


def _role(kubectl: Kubectl, name: str) -> Document:
    verbs, targets = _verbs(kubectl), _targets(kubectl)
    if not targets:
        raise error("at least one resource must be specified")
    _check_targets(kubectl, verbs, targets)
    return _object(ROLES, name) | {"rules": _rules(kubectl, verbs, targets)}


def _cluster_role(kubectl: Kubectl, name: str) -> Document:
    flags = kubectl.flags
    paths = list(dict.fromkeys(flags["non-resource-url"]))
    if flags["aggregation-rule"]:
        if paths or flags["verb"] or flags["resource"] or flags["resource-name"]:
            raise error(
                "aggregation rule must be specified without nonResourceURLs, verbs, resources or resourceNames"
            )
        labels = dict(_label(text) for rule in flags["aggregation-rule"] for text in rule.split(",") if text)
        return _object(CLUSTERROLES, name) | {
            "aggregationRule": {"clusterRoleSelectors": [{"matchLabels": labels}]}, "rules": None,
        }
    verbs, targets = _verbs(kubectl), _targets(kubectl)
    if not targets and not paths:
        raise error("one of resource or nonResourceURL must be specified")
    if targets:
        _check_targets(kubectl, verbs, targets)
    rules = _rules(kubectl, verbs, targets)
    if paths:
        _check_paths(verbs, paths)
        rules.append({"nonResourceURLs": paths, "verbs": verbs})
    return _object(CLUSTERROLES, name) | {"rules": rules}


def _label(text: str) -> tuple[str, str]:
    key, equals, value = text.partition("=")
    if not equals:
        raise error(f'invalid argument "{text}" for "--aggregation-rule" flag: malformed pair, expect string=string')
    return key, value


def _check_paths(verbs: Iterable[str], paths: Iterable[str]) -> None:
    for verb in verbs:
        if verb not in _PATH_VERBS:
            raise error(f"invalid verb: '{verb}' for nonResourceURL")
    for path in paths:
        if path != ALL and not path.startswith("/"):
            raise error("nonResourceURL should start with /")
        if ALL in path[:-1]:
            raise error("nonResourceURL only supports wildcard matches when '*' is at the end")


def _binding(kubectl: Kubectl, name: str) -> Document:
    role, cluster_role = kubectl.flags["role"], kubectl.flags["clusterrole"]
    if bool(role) == bool(cluster_role):
        raise error("exactly one of clusterrole or role must be specified")
    kind = "Role" if role else "ClusterRole"
    return _bound(kubectl, ROLEBINDINGS, name, kind, role or cluster_role)


def _cluster_binding(kubectl: Kubectl, name: str) -> Document:
    role = kubectl.flags["clusterrole"]
    if not role:
        raise error("clusterrole must be specified")
    return _bound(kubectl, CLUSTERROLEBINDINGS, name, "ClusterRole", role)


def subjects_of(kubectl: Kubectl) -> list[Document]:
    """Those in the flags. Raises Failure."""
    flags = kubectl.flags
    subjects: list[Document] = [{"apiGroup": GROUP, "kind": USER, "name": user} for user in flags["user"]]
    subjects += [{"apiGroup": GROUP, "kind": GROUP_KIND, "name": group} for group in flags["group"]]
    for account in flags["serviceaccount"]:
        namespace, _, account_name = account.partition(":")
        if not namespace or not account_name or ":" in account_name:
            raise error("serviceaccount must be <namespace>:<name>")
        subjects.append({"kind": SERVICE_ACCOUNT, "name": account_name, "namespace": namespace})
    return subjects


def _bound(kubectl: Kubectl, resource: Resource, name: str, kind: str, role: str) -> Document:
    subjects = subjects_of(kubectl)
    made = _object(resource, name) | {"roleRef": {"apiGroup": GROUP, "kind": kind, "name": role}}
    return made | {"subjects": subjects} if subjects else made


def _object(resource: Resource, name: str) -> Document:
    return {"apiVersion": resource.api_version, "kind": resource.kind, "metadata": {"name": name}}


_RULES = (
    Flag("verb", (), "Verb that applies to the resources contained in the rule", "strings"),
    Flag("resource", (), "Resource that the rule applies to", "strings"),
    Flag("resource-name", (), "Name of an object that the rule applies to; repeat this flag for several.", "array"),
)
SUBJECTS = (
    Flag("user", (), "Usernames to bind to the role.", "array"),
    Flag("group", (), "Groups to bind to the role.", "array"),
    Flag("serviceaccount", (), "Service accounts to bind to the role, in the format <namespace>:<name>", "array"),
)
_CLUSTER_ROLE = Flag("clusterrole", "", "ClusterRole that the binding refers to")

VERBS: tuple[Verb, ...] = (
    Verb("create clusterrole", "Create a cluster role",
         "NAME --verb=verb --resource=resource.group [--resource-name=resourcename] [--dry-run=server|client|none]",
         runner(CLUSTERROLES, _cluster_role, "create clusterrole"),
         (*COMMON, *_RULES, Flag("non-resource-url", (), "A partial url that user should have access to.", "strings"),
          Flag("aggregation-rule", (), "A label of the ClusterRoles to combine.", "array")), writes=True),
    Verb("create clusterrolebinding", "Create a cluster role binding for a particular cluster role",
         "NAME --clusterrole=NAME [--user=username] [--group=groupname] [--serviceaccount=namespace:name]",
         runner(CLUSTERROLEBINDINGS, _cluster_binding, "create clusterrolebinding", "clusterrolebinding"),
         (*COMMON, _CLUSTER_ROLE, *SUBJECTS), writes=True),
    Verb("create role", "Create a role with single rule",
         "NAME --verb=verb --resource=resource.group/subresource [--resource-name=resourcename]",
         runner(ROLES, _role, "create role"), (*COMMON, *_RULES), writes=True, examples="""
# Create a role that allows users to get, watch and list pods
kubectl create role pod-reader --verb=get,list,watch --resource=pods
"""),
    Verb("create rolebinding", "Create a role binding for a particular role or cluster role",
         "NAME --clusterrole=NAME|--role=NAME [--user=username] [--group=groupname] [--serviceaccount=namespace:name]",
         runner(ROLEBINDINGS, _binding, "create rolebinding", "rolebinding"),
         (*COMMON, _CLUSTER_ROLE, Flag("role", "", "Role that the binding refers to"), *SUBJECTS), writes=True),
)
