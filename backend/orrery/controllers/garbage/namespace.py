"""Deletes the contents of a namespace that is being deleted, then the namespace.

Pods are deleted first, so that they keep what they depend on; then the rest, kind by kind. While anything is left, or
an aggregated API server does not answer, the conditions say so, and the namespace is synced again. Finally the
finalizer "kubernetes" is removed.

Source: Kubernetes, pkg/controller/namespace (deletion/namespaced_resources_deleter.go, status_condition_utils.go).
"""

from __future__ import annotations

from orrery.client.reasons import ObjectRef, Reason, brief
from orrery.controllers.common import reports
from orrery.controllers.common.custom_kinds import namespaced_kinds, unavailable_groups
from orrery.controllers.controller import Controller, cached
from orrery.controllers.garbage import reasons
from orrery.kernel import MILLISECOND, MINUTE, SECOND, localized
from orrery.machinery.objects import Document, conditions_of, dig, is_deleting, meta, pod_is_terminal, set_condition
from orrery.machinery.resources import NAMESPACES, PODS, RESOURCES, Resource
from orrery.machinery.time import parse_time
from orrery.machinery.wire import StatusError

FINALIZER = "kubernetes"
DELAY_NS = 5 * SECOND  # until every API server refuses new objects in it
SYNC_PERIOD_NS = 5 * MINUTE
PATIENCE_S = 15  # expected duration of finalizers


class NamespaceController(Controller):
    """Keys are namespaces."""

    name = "namespace"
    resource = NAMESPACES
    compares = localized("terminating namespaces vs. the objects left in them")
    workers = 10
    backoff_ns = (5 * MILLISECOND, MINUTE)

    def start(self) -> None:
        self._namespaces = self.informers.of(NAMESPACES)
        self._namespaces.add_handlers(self._changed, lambda _, new: self._changed(new), self.withdraw)
        self.process.call_later(SYNC_PERIOD_NS, self._resync)

    def _resync(self) -> None:
        for namespace in self._namespaces.cache.list():
            self._changed(namespace)
        self.process.call_later(SYNC_PERIOD_NS, self._resync)

    def _changed(self, namespace: Document) -> None:
        if is_deleting(namespace):
            self.queue.add_after(namespace["metadata"]["name"], DELAY_NS)

    async def sync(self, key: str) -> None:
        namespace = cached(self._namespaces.cache, key)
        if namespace is None or FINALIZER not in dig(namespace, "spec", "finalizers", default=[]):
            return
        left: dict[Resource, list[Document]] = {}
        actions: list[str] = []
        silent, errors = await unavailable_groups(self.api), []
        for resource in (*_kinds(), *self.config.optional_kinds, *await namespaced_kinds(self.api)):
            if PODS in left:
                break
            try:
                there, action = await self._empty(key, resource)
            except StatusError as error:
                errors.append(str(error))
                continue
            actions.extend(action)
            if there:
                left[resource] = there
        if is_overdue(namespace, left, self.process.wall_ns()):
            errors.append(f"unexpected items still remain in namespace: {key} for gvr: /v1, Resource=pods")
        if left or silent or errors:
            listed = ", ".join([*(f"{len(items)} {resource.plural}" for resource, items in left.items()), *silent])
            self.acted(
                key,
                observed=localized("terminating, with {objects} left", objects=listed),
                difference=localized("it is not empty"),
                actions=actions,
            )
            self.waits(key, ObjectRef.of(NAMESPACES, namespace), _holdup(left, [*silent, *errors]))
            await self._update_conditions(namespace, left, silent, errors)
            self.queue.add_after(key, (expected_s(left) // 2 + 1) * SECOND)
            return
        others = [f for f in dig(namespace, "spec", "finalizers", default=[]) if f != FINALIZER]
        self.acted(
            key,
            observed=localized("terminating and empty"),
            difference=localized("it can be deleted"),
            actions=[*actions, localized("finalized it")],
        )
        namespace = await self._update_conditions(namespace, {}, [], [])  # other finalizers may keep it
        await self.api.update(NAMESPACES, {**namespace, "spec": {"finalizers": others}}, "finalize")

    async def _empty(self, key: str, resource: Resource) -> tuple[list[Document], list[str]]:
        """Deletes the objects of a kind; gives what is left, and what was done."""
        items, _ = await self.api.list(resource, key)
        if all(is_deleting(item) for item in items):
            return items, []
        await self.api.delete_collection(resource, key)
        left, _ = await self.api.list(resource, key)
        return left, [reports.deleted(f"{len(items)} {resource.plural}")]

    async def _update_conditions(
        self, namespace: Document, left: dict[Resource, list[Document]], silent: list[str], errors: list[str]
    ) -> Document:
        conditions = deletion_conditions(namespace, left, silent, errors, self.process.timestamp())
        if conditions == conditions_of(namespace):
            return namespace
        status = {**(namespace.get("status") or {}), "conditions": conditions}
        return await self.api.update(NAMESPACES, {**namespace, "status": status}, "status")


def _holdup(left: dict[Resource, list[Document]], failures: list[str]) -> Reason:
    for resource, items in left.items():
        return reasons.ContentAwaited(sum(map(len, left.values())), ObjectRef.of(resource, items[0]))
    return reasons.ContentUnknown(brief(failures[0]))


def expected_s(left: dict[Resource, list[Document]]) -> int:
    """How long the rest is expected to take: the grace period of Pods, a fixed time for finalizers."""
    pods = left.get(PODS)
    if pods is None:
        return PATIENCE_S
    waited_for = (pod for pod in pods if not pod_is_terminal(pod))
    return max((int(dig(pod, "spec", "terminationGracePeriodSeconds", default=0)) for pod in waited_for), default=0)


def is_overdue(namespace: Document, left: dict[Resource, list[Document]], now_ns: int) -> bool:
    """Whether Pods are left after their grace period although no finalizer holds them: their node does not answer."""
    if PODS not in left or any(meta(pod).get("finalizers") for pod in left[PODS]):
        return False
    return now_ns >= parse_time(meta(namespace)["deletionTimestamp"]) + expected_s(left) * SECOND


def deletion_conditions(
    namespace: Document, left: dict[Resource, list[Document]], silent: list[str], errors: list[str], now: str
) -> list[Document]:
    """The namespace's conditions: what is left in it, which finalizers hold it, which groups do not answer, and what
    could not be deleted."""
    finalizers: dict[str, int] = {}
    for items in left.values():
        for item in items:
            for finalizer in meta(item).get("finalizers") or ():
                finalizers[finalizer] = finalizers.get(finalizer, 0) + 1
    counts = {f"{resource.plural}.{resource.group}": len(items) for resource, items in left.items()}
    remaining = ", ".join(sorted(f"{kind} has {count} resource instances" for kind, count in counts.items()))
    held = ", ".join(sorted(f"{name} in {count} resource instances" for name, count in finalizers.items()))
    groups = ", ".join(f"{group}: stale GroupVersion discovery: {group}" for group in silent)
    undiscovered = (
        f"Discovery failed for some groups, {len(silent)} failing: unable to retrieve the complete list of server "
        f"APIs: {groups}"
    )
    undeleted = f"Failed to delete all resource types, {len(errors)} remaining: {', '.join(sorted(errors))}"
    conditions = conditions_of(namespace)
    for kind, is_true, (reason, message), (usual_reason, usual_message) in (
        (
            "NamespaceDeletionDiscoveryFailure", bool(silent), ("DiscoveryFailed", undiscovered),
            ("ResourcesDiscovered", "All resources successfully discovered"),
        ),
        (
            "NamespaceDeletionGroupVersionParsingFailure", False, ("", ""),
            ("ParsedGroupVersions", "All legacy kube types successfully parsed"),
        ),
        (
            "NamespaceDeletionContentFailure", bool(errors), ("ContentDeletionFailed", undeleted),
            ("ContentDeleted", "All content successfully deleted, may be waiting on finalization"),
        ),
        (
            "NamespaceContentRemaining", bool(left),
            ("SomeResourcesRemain", f"Some resources are remaining: {remaining}"),
            ("ContentRemoved", "All content successfully removed"),
        ),
        (
            "NamespaceFinalizersRemaining", bool(held),
            ("SomeFinalizersRemain", f"Some content in the namespace has finalizers remaining: {held}"),
            ("ContentHasNoFinalizers", "All content-preserving finalizers finished"),
        ),
    ):
        conditions = set_condition(conditions, {
            "type": kind, "status": "True" if is_true else "False",
            "reason": reason if is_true else usual_reason, "message": message if is_true else usual_message,
        }, now)
    return conditions


def _kinds() -> list[Resource]:
    """The kinds to delete, Pods first."""
    kinds = [kind for kind in RESOURCES if kind.namespaced and "deletecollection" in kind.verbs]
    return [PODS, *(kind for kind in kinds if kind is not PODS)]
