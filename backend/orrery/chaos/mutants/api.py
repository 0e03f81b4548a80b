"""Bugs in the API server and its clients: conditional writes, watches, informers, permissions."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import Any

from orrery.apiserver.authorization import escalation, rbac
from orrery.apiserver.authorization.rbac import RbacAuthorizer
from orrery.apiserver.storage import store as storage
from orrery.apiserver.storage.cacher import Cacher
from orrery.chaos.mutants.mutant import Mutant, Planted, swap
from orrery.client.informer import Informer
from orrery.etcd.requests.kv import Compare
from orrery.etcd.requests.watch import WatchEvent
from orrery.machinery.policies import rbac as machinery_rbac
from orrery.machinery.resources import ROLEBINDINGS


def update_ignores_the_version() -> Planted:
    def compare(key: bytes, target: str, op: str, operand: int) -> Compare:
        return Compare(key, target, ">" if operand else op, 0)

    return swap(storage, Compare=compare)


def api_watch_misses_an_event() -> Planted:
    def apply(self: Cacher, event: WatchEvent) -> None:
        if event.kv.mod_revision % 40:
            applied(self, event)

    applied = Cacher._apply_event
    return swap(Cacher, _apply_event=apply)


def api_watch_resumes_late() -> Planted:
    def since(self: Cacher, resource: Any, revision: int) -> list[Any]:
        return found(self, resource, revision)[1:]

    found = Cacher.since
    return swap(Cacher, since=since)


def informer_ignores_deletions() -> Planted:
    return swap(Informer, _remove=lambda self, key, last=None: None)


def revoked_permissions_remain() -> Planted:
    def version(self: Cacher, resource: Any) -> int:
        return 1

    return swap(Cacher, version=version)


def bindings_apply_in_every_namespace() -> Planted:
    def bindings(self: RbacAuthorizer, namespace: str) -> Iterator[tuple[Any, str]]:
        yield from found(self, namespace)
        for binding in self._source.listed(ROLEBINDINGS):
            yield binding, binding["metadata"]["namespace"]

    found = RbacAuthorizer._bindings
    return swap(RbacAuthorizer, _bindings=bindings)


def resource_names_ignored() -> Planted:
    def allows(rule: Any, action: Any) -> bool:
        return allowed({**rule, "resourceNames": None}, action)

    allowed = machinery_rbac.allows
    return swap(rbac, allows=allows)


def roles_granted_without_having_them() -> Planted:
    def missing(owned: Sequence[Any], wanted: Sequence[Any]) -> list[Any]:
        return []

    return swap(escalation, missing=missing)


_FIRST: dict[Any, int] = {
    bindings_apply_in_every_namespace: 1,
    resource_names_ignored: 2,
    roles_granted_without_having_them: 1,
}
MUTANTS = tuple(
    Mutant(plant, sentence, profile="api", first=_FIRST.get(plant, 0))
    for plant, sentence in (
        (update_ignores_the_version, "an update replaces a version that its client has not read"),
        (api_watch_misses_an_event, "the API server's cache misses one revision in forty"),
        (api_watch_resumes_late, "a resumed watch misses its first event"),
        (informer_ignores_deletions, "an informer keeps deleted objects"),
        (revoked_permissions_remain, "the API server does not notice changed roles and bindings"),
        (bindings_apply_in_every_namespace, "a RoleBinding grants its role in all namespaces"),
        (resource_names_ignored, "a rule for one object covers all objects of its kind"),
        (roles_granted_without_having_them, "a user can bind a role with more permissions than their own"),
    )
)
