"""All default roles and bindings as objects."""

from __future__ import annotations

from collections.abc import Iterator
from functools import cache

from orrery.apiserver.policy.components import COMPONENTS
from orrery.apiserver.policy.controllers import CONTROLLER_ROLES
from orrery.apiserver.policy.people import AGGREGATED, PART_OF, PEOPLE
from orrery.apiserver.policy.rules import EVENTS, READ, Rules, rule
from orrery.machinery.objects import Document
from orrery.machinery.policies.rbac import AUTOUPDATE, GROUP, GROUP_KIND, SERVICE_ACCOUNT, USER
from orrery.machinery.resources import CLUSTERROLEBINDINGS, CLUSTERROLES, ROLEBINDINGS, ROLES, Resource

_SYSTEM, _PUBLIC = "kube-system", "kube-public"
_AUTHENTICATED, _UNAUTHENTICATED = "group system:authenticated", "group system:unauthenticated"

# role: its subjects
_CLUSTER_BINDINGS = {
    "cluster-admin": ("group system:masters",),
    "system:monitoring": ("group system:monitoring",),
    "system:discovery": (_AUTHENTICATED,),
    "system:basic-user": (_AUTHENTICATED,),
    "system:public-info-viewer": (_AUTHENTICATED, _UNAUTHENTICATED),
    "system:node-proxier": ("user system:kube-proxy",),
    "system:kube-controller-manager": ("user system:kube-controller-manager",),
    "system:kube-dns": ("account kube-system/kube-dns",),
    "system:kube-scheduler": ("user system:kube-scheduler",),
    "system:volume-scheduler": ("user system:kube-scheduler",),
    "system:node": (),
    "system:service-account-issuer-discovery": ("group system:serviceaccounts",),
    "system:cluster-trust-bundle-discovery": ("group system:serviceaccounts",),
}

_MANAGER, _SCHEDULER = "system::leader-locking-kube-controller-manager", "system::leader-locking-kube-scheduler"
_READER = "extension-apiserver-authentication-reader"
_SIGNER, _CLOUD = "system:controller:bootstrap-signer", "system:controller:cloud-provider"
_CLEANER = "system:controller:token-cleaner"
_ELECTION = tuple(
    rule("create get list update watch", kind, "coordination.k8s.io") for kind in ("leases", "leasecandidates")
)
_NAMESPACED: tuple[tuple[str, str, Rules], ...] = (
    (_SYSTEM, _READER, (rule(READ, "configmaps", names="extension-apiserver-authentication"),)),
    (_SYSTEM, _SIGNER, (rule(READ, "secrets"),)),
    (_SYSTEM, _CLOUD, (rule("create get list watch", "configmaps"),)),
    (_SYSTEM, _CLEANER, (rule("delete get list watch", "secrets"), EVENTS)),
    (_SYSTEM, _MANAGER, _ELECTION),
    (_SYSTEM, _SCHEDULER, _ELECTION),
    (_PUBLIC, _SIGNER, (rule(READ, "configmaps"), rule("update", "configmaps", names="cluster-info"), EVENTS)),
)
_NAMESPACED_BINDINGS = (
    (_SYSTEM, f"system::{_READER}", _READER, ("user system:kube-controller-manager", "user system:kube-scheduler")),
    (_SYSTEM, _MANAGER, _MANAGER, (
        "user system:kube-controller-manager", "account kube-system/kube-controller-manager",
        "account kube-system/leader-election-controller",
    )),
    (_SYSTEM, _SCHEDULER, _SCHEDULER, ("user system:kube-scheduler", "account kube-system/kube-scheduler")),
    (_SYSTEM, _SIGNER, _SIGNER, ("account kube-system/bootstrap-signer",)),
    (_SYSTEM, _CLOUD, _CLOUD, ("account kube-system/cloud-provider",)),
    (_SYSTEM, _CLEANER, _CLEANER, ("account kube-system/token-cleaner",)),
    (_PUBLIC, _SIGNER, _SIGNER, ("account kube-system/bootstrap-signer",)),
)


@cache
def default_objects() -> tuple[tuple[Resource, Document], ...]:
    """Every default role and binding, roles first. Callers must not change them."""
    return (*_cluster_roles(), *_roles(), *_cluster_role_bindings(), *_role_bindings())


def _cluster_roles() -> Iterator[tuple[Resource, Document]]:
    for name, label in AGGREGATED.items():
        selectors = [{"matchLabels": {f"{GROUP}/{label}": "true"}}]
        yield CLUSTERROLES, {
            "metadata": _metadata(name), "aggregationRule": {"clusterRoleSelectors": selectors}, "rules": None,
        }
    controllers = {f"system:controller:{name}": rules for name, rules in CONTROLLER_ROLES.items()}
    for name, rules in (PEOPLE | COMPONENTS | controllers).items():
        yield CLUSTERROLES, {"metadata": _metadata(name), "rules": list(rules)}


def _roles() -> Iterator[tuple[Resource, Document]]:
    for namespace, name, rules in _NAMESPACED:
        yield ROLES, {"metadata": _metadata(name, namespace), "rules": list(rules)}


def _cluster_role_bindings() -> Iterator[tuple[Resource, Document]]:
    controllers = {f"system:controller:{name}": (f"account kube-system/{name}",) for name in CONTROLLER_ROLES}
    for name, subjects in (_CLUSTER_BINDINGS | controllers).items():
        yield CLUSTERROLEBINDINGS, _binding(_metadata(name), "ClusterRole", name, subjects)


def _role_bindings() -> Iterator[tuple[Resource, Document]]:
    for namespace, name, role, subjects in _NAMESPACED_BINDINGS:
        yield ROLEBINDINGS, _binding(_metadata(name, namespace), "Role", role, subjects)


def _binding(metadata: Document, kind: str, role: str, subjects: tuple[str, ...]) -> Document:
    made: Document = {"metadata": metadata, "roleRef": {"apiGroup": GROUP, "kind": kind, "name": role}}
    return made | {"subjects": [_subject(text) for text in subjects]} if subjects else made


def _subject(text: str) -> Document:
    kind, _, name = text.partition(" ")
    if kind == "account":
        namespace, _, name = name.partition("/")
        return {"kind": SERVICE_ACCOUNT, "name": name, "namespace": namespace}
    return {"apiGroup": GROUP, "kind": USER if kind == "user" else GROUP_KIND, "name": name}


def _metadata(name: str, namespace: str = "") -> Document:
    labels = {"kubernetes.io/bootstrapping": "rbac-defaults"}
    if name in PART_OF:
        labels[f"{GROUP}/{PART_OF[name]}"] = "true"
    metadata: Document = {"name": name, "annotations": {AUTOUPDATE: "true"}, "labels": labels}
    return metadata | {"namespace": namespace} if namespace else metadata
