"""The reasons of Deployments, ReplicaSets, StatefulSets and DaemonSets."""

from orrery.controllers.common.reports import has_pods
from orrery.controllers.workloads import reasons
from orrery.kernel import localized
from orrery.run.words.names import cut, pod_name
from orrery.run.words.reasons.parts import clock, quoted

DELETED_FIRST: dict[reasons.DeletionRule, str] = {
    "unscheduled": localized("Pods without a node go first", "노드가 없는 Pod부터 삭제합니다"),
    "not-running": localized("Pods that are not running go first", "실행 중이 아닌 Pod부터 삭제합니다"),
    "not-ready": localized("Pods that are not ready go first", "준비되지 않은 Pod부터 삭제합니다"),
    "cost": localized("Pods with a lower pod-deletion-cost go first", "pod-deletion-cost가 낮은 Pod부터 삭제합니다"),
    "crowded": localized(
        "Pods go first from the nodes that have the most of them", "레플리카가 많이 모인 노드의 Pod부터 삭제합니다"
    ),
    "newer": localized("newer Pods go first", "최근에 시작한 Pod부터 삭제합니다"),
    "restarts": localized("Pods with more restarts go first", "재시작이 많은 Pod부터 삭제합니다"),
    "chance": localized(
        "among Pods of a similar age the choice is random", "비슷한 시기의 Pod 중에서는 무작위로 고릅니다"
    ),
}


def of_workload(reason: reasons.WorkloadReason, name: str) -> str:
    match reason:
        case reasons.PodsAwaited(wanted, ready, available, min_ready_s) if min_ready_s and ready > available:
            return localized(
                "{name} has {available} of {wanted} Pods available, because a Pod counts only after it has been ready "
                "for {seconds} s (minReadySeconds)",
                "Pod는 준비 상태가 {seconds}초(minReadySeconds) 이어져야 사용 가능으로 계산되므로 {name}의 Pod "
                "{wanted}개 중 {available}개만 사용 가능합니다",
                name=name, available=available, wanted=wanted, seconds=min_ready_s,
            )
        case reasons.PodsAwaited(wanted, ready):
            return localized(
                "{name} has {ready} of {wanted} Pods ready", "{name}의 Pod {wanted}개 중 {ready}개가 준비되었습니다",
                name=name, ready=ready, wanted=wanted,
            )
        case reasons.CreationRefused(child, message):
            return localized(
                "the API server refused the last attempt to create a {child} for {name}: {message}",
                "{name}의 {child}(을/를) 만들려는 마지막 시도를 API 서버가 거부했습니다: {message}",
                name=name, child=child, message=quoted(message),
            )
        case reasons.TooFewPods(wanted, found) | reasons.TooManyPods(wanted, found, ""):
            return localized(
                "the controller wanted {wanted} and found {found}",
                "컨트롤러가 원하는 것은 {wanted}인데 {found}개가 있었습니다",
                wanted=has_pods(wanted), found=found,
            )
        case reasons.TooManyPods(wanted, found, rule):
            return localized(
                "the controller wanted {wanted} and found {found}, and {rule}",
                "컨트롤러가 원하는 것은 {wanted}인데 {found}개가 있었고, 이때는 {rule}",
                wanted=has_pods(wanted), found=found, rule=DELETED_FIRST[rule],
            )
        case reasons.TemplateChanged():
            return localized("the Pod template had changed", "Pod 템플릿이 바뀌었기 때문입니다")
        case reasons.UpdateHeld(outdated, setting, most):
            return localized(
                "{name} still has {old} to update, but {setting}={most} lets it go on only when its other Pods are "
                "available",
                "{name}에 업데이트할 {old}가 남았지만, {setting}={most} 때문에 다른 Pod가 사용 가능해져야 계속합니다",
                name=name, old=has_pods(outdated), setting=setting, most=most,
            )
        case reasons.UpdateOnDelete(outdated):
            return localized(
                "{name} keeps {old} on the old template, because the update strategy OnDelete replaces a Pod only "
                "when somebody deletes it",
                "업데이트 전략이 OnDelete이면 직접 삭제한 Pod만 교체되므로 {name}의 {old}가 이전 템플릿으로 남아 "
                "있습니다",
                name=name, old=has_pods(outdated),
            )


def of_deployment(reason: reasons.DeploymentReason, name: str) -> str:
    match reason:
        case reasons.ScaledFirst(wanted):
            return localized(
                "the replicas changed to {wanted} too, and the controller scales the existing ReplicaSets before it "
                "rolls out a new template",
                "레플리카 수도 {wanted}개로 바뀌었고, 컨트롤러는 새 템플릿을 롤아웃하기 전에 기존 ReplicaSet부터 "
                "조정합니다",
                wanted=wanted,
            )
        case reasons.RolloutStep(surge, unavailable):
            return localized(
                "a rolling update takes steps within maxSurge={surge} and maxUnavailable={unavailable}",
                "롤링 업데이트는 maxSurge={surge}, maxUnavailable={unavailable} 범위에서 한 단계씩 진행됩니다",
                surge=surge, unavailable=unavailable,
            )
        case reasons.RolloutPaused(0):
            return localized(
                "{name} is paused, so a change of its template starts no rollout until it is resumed",
                "{name}(이/가) 일시 중지되어 있어 재개하기 전에는 템플릿을 바꿔도 롤아웃하지 않습니다", name=name,
            )
        case reasons.RolloutPaused(outdated):
            return localized(
                "{name} is paused, so it keeps {old} on an old template until it is resumed",
                "{name}(이/가) 일시 중지되어 있어 재개할 때까지 {old}가 이전 템플릿으로 남습니다",
                name=name, old=has_pods(outdated),
            )
        case reasons.RolloutHeld():
            return _held(reason, name)
        case reasons.OldPodsAwaited():
            return localized(
                "{name} starts no new Pod until every old one has ended, because its strategy is Recreate",
                "{name}(은/는) 전략이 Recreate여서 이전 Pod가 모두 끝나야 새 Pod를 시작합니다", name=name,
            )
        case reasons.ReplicasAwaited(_, wanted, available):
            return localized(
                "{name} has {available} of {wanted} replicas available",
                "{name}의 레플리카 {wanted}개 중 {available}개가 사용 가능합니다", name=name, available=available,
                wanted=wanted,
            )


def _held(reason: reasons.RolloutHeld, name: str) -> str:
    kept = (
        localized("keeps {old} of the old version serving", "이전 버전의 {old}가 계속 요청을 처리합니다")
        if reason.old_available
        else localized("keeps {old} of the old version", "이전 버전의 {old}를 남겨 둡니다")
    ).filled({"old": has_pods(reason.old_available or reason.old)})
    held = localized(
        "the rollout of {name} is held back by maxUnavailable={most}, which {kept} until more new Pods are available "
        "({available} of {new} so far)",
        "{name}의 롤아웃은 maxUnavailable={most} 때문에 새 Pod(현재 {new}개 중 {available}개)가 더 사용 가능해질 "
        "때까지 기다리고, 그동안 {kept}",
        name=name, most=reason.max_unavailable, kept=kept, available=reason.new_available, new=reason.new,
    )
    if not reason.is_overdue:
        return held
    return localized(
        "{held}, and passing the progress deadline has not rolled it back",
        "{held}. 진행 기한이 지나도 자동으로 롤백되지는 않습니다", held=held,
    )


def _why_left_out(reason: reasons.NodesLeftOut) -> str:
    taints = [
        localized("the taint {taint} on {node}", "{node}의 {taint} 테인트", taint=cut(taint), node=node)
        for taint, node in reason.taints
    ]
    if len(taints) > 1:
        taints = [localized("{first} or {last}", "{first} 및 {last}", first=taints[:-1], last=taints[-1])]
    repelled = localized("it does not tolerate {taints}", "{taints}에 톨러레이션이 없습니다", taints=taints)
    unmatched = localized(
        "its node selector or affinity does not match {node}", "노드 셀렉터나 어피니티가 {node}(과/와) 맞지 않습니다",
        node=reason.unmatched,
    )
    if taints and reason.unmatched:
        return localized("{first}, and {second}", "{first}. 또한 {second}", first=repelled, second=unmatched)
    return repelled if taints else unmatched


def of_set(reason: reasons.SetReason, name: str) -> str:
    match reason:
        case reasons.PodInTurn(pod, False):
            return localized(
                "{name} handles its Pods in order (OrderedReady), and does nothing else until {pod} is available",
                "{name}(은/는) Pod를 순서대로 다루므로(OrderedReady) {pod}(이/가) 사용 가능해질 때까지 기다립니다",
                name=name, pod=cut(pod),
            )
        case reasons.PodInTurn(pod):
            return localized(
                "{name} waits for {pod} to be available before it replaces any Pod (OrderedReady), so that Pod gets "
                "the current template only if you delete it or it recovers",
                "{name}(은/는) {pod}(이/가) 사용 가능해져야 Pod를 교체하므로(OrderedReady), 이 Pod는 회복되거나 직접 "
                "삭제해야 현재 템플릿을 받습니다",
                name=name, pod=cut(pod),
            )
        case reasons.PodEndAwaited(pod):
            return localized(
                "{name} waits until {pod} is gone, because it never runs two Pods with the same identity",
                "{name}(은/는) 같은 이름의 Pod를 둘 실행하지 않으므로 {pod}(이/가) 사라질 때까지 기다립니다",
                name=name, pod=cut(pod),
            )
        case reasons.UpdatePartitioned(partition, outdated):
            return localized(
                "{name} keeps {old} on the old template, because partition={partition} updates only the Pods from "
                "that ordinal on",
                "partition={partition}이면 그 번호 이상의 Pod만 업데이트하므로 {name}의 {old}가 이전 템플릿으로 남아 "
                "있습니다",
                name=name, old=has_pods(outdated), partition=partition,
            )
        case reasons.NodesLeftOut(covered, left_out):
            return localized(
                "{name} has a Pod on only {covered} of {nodes} nodes: {why}",
                "{name}(은/는) 노드 {nodes}개 중 {covered}개에만 Pod를 둡니다. {why}",
                name=name, covered=covered, nodes=covered + left_out, why=_why_left_out(reason),
            )
        case reasons.FailedPodKept(pod, due_ns):
            return localized(
                "{name} delays the replacement of {pod} until {time}, because its Pods keep failing on that node",
                "그 노드에서 Pod가 계속 실패해 {name}(이/가) {pod}의 교체를 {time}까지 미룹니다",
                name=name, pod=pod_name(pod), time=clock(due_ns),
            )
