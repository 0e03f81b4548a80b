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
        "{name}에 대한 {controller} 컨트롤러의 마지막 요청이 {message} 오류로 실패했고, {time}에 다시 시도합니다",
        controller=reason.controller, name=name, message=quoted(reason.message), time=clock(reason.due_ns),
    )


def with_next_attempt(failed: str, reason: SyncFailed) -> str:
    """Adds when the controller tries again to a clause that says what failed."""
    return localized(
        "{failed}; the controller tries again at {time}, even if the cause is removed earlier",
        "{failed}. 원인이 그 전에 없어져도 컨트롤러는 {time}에 다시 시도합니다",
        failed=failed, time=clock(reason.due_ns),
    )


def of_budget(reason: BudgetReason | EvictionRefused, name: str) -> str:
    match reason:
        case EvictionRefused((budget,)):
            return localized(
                "the budget {budget} has refused the eviction of {name}",
                "PodDisruptionBudget {budget}(이/가) {name}의 축출을 거부했습니다", budget=cut(budget), name=name,
            )
        case EvictionRefused(budgets):
            return localized(
                "the API server refuses to evict {name}, because more than one budget covers it ({budgets})",
                "{name}에 PodDisruptionBudget이 여러 개({budgets}) 적용되어 API 서버가 축출을 거부합니다",
                name=name, budgets=[cut(each) for each in budgets[:3]],
            )
        case BudgetCounted(0):
            return localized(
                "{name} protects nothing, because its selector matches no Pod",
                "셀렉터에 맞는 Pod가 없어 {name}(은/는) 아무것도 보호하지 않습니다", name=name,
            )
        case BudgetCounted(_, _, _, 0, "maxUnavailable=0" | "maxUnavailable=0%" | "minAvailable=100%" as setting):
            return localized(
                "{name} never allows an eviction, however many Pods there are ({setting})",
                "{name}(은/는) Pod가 몇 개든 축출을 허용하지 않습니다({setting})", name=name, setting=setting,
            )
        case BudgetCounted(_, 0, _, 0, setting):
            return localized(
                "{name} allows no eviction, because none of its Pods is healthy ({setting})",
                "정상인 Pod가 하나도 없어 {name}(은/는) 축출을 허용하지 않습니다({setting})",
                name=name, setting=setting,
            )
        case BudgetCounted(_, healthy, needed, 0, setting):
            return localized(
                "{name} allows no eviction until it has more than {needed} healthy ({setting}), and it has {healthy}",
                "{name}(은/는) 정상인 {needed}를 유지해야 하는데({setting}) 지금 {healthy}개여서 축출을 허용하지 "
                "않습니다",
                name=name, needed=has_pods(needed), setting=setting, healthy=healthy,
            )
        case BudgetCounted(_, healthy, needed, allowed, setting):
            return localized(
                "{name} allows the eviction of {allowed}, because {healthy} are healthy and it needs {needed} "
                "({setting})",
                "정상 Pod가 {healthy}개이고 {needed}개만 유지하면 되므로({setting}) {name}(은/는) {allowed}의 축출을 "
                "허용합니다",
                name=name, allowed=has_pods(allowed), healthy=healthy, needed=needed, setting=setting,
            )
        case NoPodsExpected(setting):
            return localized(
                "{name} allows no eviction: {setting} is measured against the replicas that the Pods' controllers "
                "want, and no controller wants these Pods",
                "{setting}(은/는) Pod의 컨트롤러가 원하는 레플리카 수를 기준으로 하는데 이 Pod를 원하는 컨트롤러가 "
                "없어 {name}(은/는) 축출을 허용하지 않습니다",
                name=name, setting=setting,
            )
        case BudgetUncountable(pod, message):
            return localized(
                "{name} allows no eviction, because it selects Pod {pod}, whose controller does not say how many Pods "
                "there should be: {message}",
                "셀렉터에 맞는 Pod {pod}의 컨트롤러에서 필요한 Pod 수를 알 수 없어 {name}(은/는) 축출을 허용하지 "
                "않습니다: {message}",
                name=name, pod=pod_name(pod), message=quoted(message),
            )


def of_garbage(reason: garbage.GarbageReason, name: str) -> str:
    match reason:
        case garbage.OwnerGone(owners):
            return localized(
                "its owner, {owners}, had been deleted", "소유자({owners})가 삭제되었기 때문입니다",
                owners=cut(owners, 80),
            )
        case garbage.OwnerInvalid(owner):
            return localized(
                "{name} is never collected, because an object without a namespace cannot be owned by {owner}",
                "네임스페이스가 없는 오브젝트는 {owner}의 소유가 될 수 없어 {name}(은/는) 가비지 컬렉션되지 않습니다",
                name=name, owner=cut(owner),
            )
        case garbage.DependentsAwaited(count, first):
            return localized(
                "{name} is being deleted in the foreground, so it stays until {first} is gone (dependents left: "
                "{count})",
                "{name}(은/는) 포그라운드로 삭제 중이어서 {first}(이/가) 사라질 때까지 남습니다(남은 종속 오브젝트 "
                "{count}개)",
                name=name, first=title_of(first.kind, first.name), count=count,
            )
        case garbage.ContentAwaited(count, first):
            return localized(
                "{name} stays Terminating until it is empty, and it still holds {first} (objects left: {count})",
                "{name}(은/는) 비워질 때까지 Terminating에 머무는데 아직 {first}(이/가) 있습니다(남은 오브젝트 "
                "{count}개)",
                name=name, first=title_of(first.kind, first.name), count=count,
            )
        case garbage.ContentUnknown(api):
            return localized(
                "{name} stays Terminating, because a part of the API that may have objects in it does not answer: "
                "{api}",
                "오브젝트가 남아 있을 수 있는 API가 응답하지 않아 {name}(은/는) Terminating에 머뭅니다: {api}",
                name=name, api=quoted(api),
            )
        case garbage.OrphansAwaited(quarantine_s, _, due_ns):
            return localized(
                "the Pod garbage collector deletes the Pods of {name} at {time}, once it has missed that Node for "
                "{seconds} s",
                "Pod 가비지 컬렉터는 {name}(이/가) 없어진 것을 보고 {seconds}초가 지난 {time}에 그 Pod를 삭제합니다",
                name=name, time=clock(due_ns), seconds=quarantine_s,
            )
        case garbage.NodeLost(node, False):
            return localized("its Node {node} had been deleted", "노드 {node}(이/가) 삭제되었기 때문입니다", node=node)
        case garbage.NodeLost(node):
            return localized(
                "its Node {node} was tainted out-of-service", "노드 {node}에 out-of-service 테인트가 붙었기 때문입니다",
                node=node,
            )


def of_endpoints(reason: network.NetworkReason, name: str) -> str:
    name = name or localized("the Service", "해당 Service")
    match reason:
        case network.EndpointsUnmanaged(""):
            return localized(
                "{name} has no selector, so no controller gives it endpoints: it has only those written for it",
                "{name}에는 셀렉터가 없어 컨트롤러가 엔드포인트를 만들지 않고, 직접 작성한 것만 사용합니다", name=name,
            )
        case network.EndpointsUnmanaged(alias):
            return localized(
                "{name} is only a DNS alias of {alias}, so it has no endpoints",
                "{name}(은/는) {alias}의 DNS 별칭일 뿐이어서 엔드포인트가 없습니다", name=name, alias=cut(alias),
            )
        case network.EndpointsCounted(0):
            return localized(
                "{name} has no endpoints, because its selector matches no Pod in its namespace",
                "같은 네임스페이스에 셀렉터에 맞는 Pod가 없어 {name}에는 엔드포인트가 없습니다", name=name,
            )
        case network.EndpointsCounted(_, ready, True):
            return localized(
                "{name} sends requests to {ready}, ready or not, because it has publishNotReadyAddresses",
                "publishNotReadyAddresses가 켜져 있어 {name}(은/는) 준비 여부와 관계없이 {ready}에 요청을 보냅니다",
                name=name, ready=has_pods(ready),
            )
        case network.EndpointsCounted(selected, ready):
            return localized(
                "{name} sends requests only to ready Pods that match its selector: {ready} of {selected}",
                "{name}(은/는) 셀렉터에 맞는 Pod {selected}개 중 준비된 {ready}개에만 요청을 보냅니다",
                name=name, ready=ready, selected=selected,
            )
