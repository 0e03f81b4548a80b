"""The reasons of failed syncs, disruption budgets, garbage collection and endpoints."""

from orrery.apiserver.subresources.reasons import EvictionRefused
from orrery.controllers.common.reports import has_pods
from orrery.controllers.garbage import reasons as garbage
from orrery.controllers.network import reasons as network
from orrery.controllers.reasons import SyncFailed
from orrery.controllers.workloads.reasons import BudgetCounted, BudgetReason, BudgetUncountable, NoPodsExpected
from orrery.kernel import localized
from orrery.run.words.names import cut, pod_name, title_of
from orrery.run.words.reasons.parts import clock, quoted


def of_failure(reason: SyncFailed, name: str) -> str:
    return localized(
        "the last request of the {controller} controller for {name} failed with {message}, and it tries again at "
        "{time}",
        controller=reason.controller, name=name, message=quoted(reason.message), time=clock(reason.due_ns),
    )


def with_next_attempt(failed: str, reason: SyncFailed) -> str:
    """Adds when the controller tries again to a clause that says what failed."""
    return localized(
        "{failed}; the controller tries again at {time}, even if the cause is removed earlier",
        failed=failed, time=clock(reason.due_ns),
    )


def of_budget(reason: BudgetReason | EvictionRefused, name: str) -> str:
    match reason:
        case EvictionRefused((budget,)):
            return localized("the budget {budget} has refused the eviction of {name}", budget=cut(budget), name=name)
        case EvictionRefused(budgets):
            return localized(
                "the API server refuses to evict {name}, because more than one budget covers it ({budgets})",
                name=name, budgets=[cut(each) for each in budgets[:3]],
            )
        case BudgetCounted(0):
            return localized("{name} protects nothing, because its selector matches no Pod", name=name)
        case BudgetCounted(_, _, _, 0, "maxUnavailable=0" | "maxUnavailable=0%" | "minAvailable=100%" as setting):
            return localized(
                "{name} never allows an eviction, however many Pods there are ({setting})", name=name, setting=setting,
            )
        case BudgetCounted(_, 0, _, 0, setting):
            return localized(
                "{name} allows no eviction, because none of its Pods is healthy ({setting})",
                name=name, setting=setting,
            )
        case BudgetCounted(_, healthy, needed, 0, setting):
            return localized(
                "{name} allows no eviction until it has more than {needed} healthy ({setting}), and it has {healthy}",
                name=name, needed=has_pods(needed), setting=setting, healthy=healthy,
            )
        case BudgetCounted(_, healthy, needed, allowed, setting):
            return localized(
                "{name} allows the eviction of {allowed}, because {healthy} are healthy and it needs {needed} "
                "({setting})",
                name=name, allowed=has_pods(allowed), healthy=healthy, needed=needed, setting=setting,
            )
        case NoPodsExpected(setting):
            return localized(
                "{name} allows no eviction: {setting} is measured against the replicas that the Pods' controllers "
                "want, and no controller wants these Pods",
                name=name, setting=setting,
            )
        case BudgetUncountable(pod, message):
            return localized(
                "{name} allows no eviction, because it selects Pod {pod}, whose controller does not say how many Pods "
                "there should be: {message}",
                name=name, pod=pod_name(pod), message=quoted(message),
            )


def of_garbage(reason: garbage.GarbageReason, name: str) -> str:
    match reason:
        case garbage.OwnerGone(owners):
            return localized("its owner, {owners}, had been deleted", owners=cut(owners, 80))
        case garbage.OwnerInvalid(owner):
            return localized(
                "{name} is never collected, because an object without a namespace cannot be owned by {owner}",
                name=name, owner=cut(owner),
            )
        case garbage.DependentsAwaited(count, first):
            return localized(
                "{name} is being deleted in the foreground, so it stays until {first} is gone (dependents left: "
                "{count})",
                name=name, first=title_of(first.kind, first.name), count=count,
            )
        case garbage.ContentAwaited(count, first):
            return localized(
                "{name} stays Terminating until it is empty, and it still holds {first} (objects left: {count})",
                name=name, first=title_of(first.kind, first.name), count=count,
            )
        case garbage.ContentUnknown(api):
            return localized(
                "{name} stays Terminating, because a part of the API that may have objects in it does not answer: "
                "{api}",
                name=name, api=quoted(api),
            )
        case garbage.OrphansAwaited(quarantine_s, _, due_ns):
            return localized(
                "the Pod garbage collector deletes the Pods of {name} at {time}, once it has missed that Node for "
                "{seconds} s",
                name=name, time=clock(due_ns), seconds=quarantine_s,
            )
        case garbage.NodeLost(node, False):
            return localized("its Node {node} had been deleted", node=node)
        case garbage.NodeLost(node):
            return localized("its Node {node} was tainted out-of-service", node=node)


def of_endpoints(reason: network.NetworkReason, name: str) -> str:
    name = name or localized("the Service")
    match reason:
        case network.EndpointsUnmanaged(""):
            return localized(
                "{name} has no selector, so no controller gives it endpoints: it has only those written for it",
                name=name,
            )
        case network.EndpointsUnmanaged(alias):
            return localized(
                "{name} is only a DNS alias of {alias}, so it has no endpoints", name=name, alias=cut(alias),
            )
        case network.EndpointsCounted(0):
            return localized("{name} has no endpoints, because its selector matches no Pod in its namespace", name=name)
        case network.EndpointsCounted(_, ready, True):
            return localized(
                "{name} sends requests to {ready}, ready or not, because it has publishNotReadyAddresses",
                name=name, ready=has_pods(ready),
            )
        case network.EndpointsCounted(selected, ready):
            return localized(
                "{name} sends requests only to ready Pods that match its selector: {ready} of {selected}",
                name=name, ready=ready, selected=selected,
            )
