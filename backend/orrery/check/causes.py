"""The causes that a finding can have. Their ids are public, because Check documents and baselines refer to them."""

from collections.abc import Collection
from typing import NamedTuple, get_args

from orrery.kernel import localized
from orrery.records.checks import Severity

NOT_CHECKED = "not-checked"  # stands in for a cause in --fail-on, `accept` and reports
SEVERITIES: tuple[Severity, ...] = get_args(Severity)  # the worst first
UNKNOWN_FIELD = "unknown-field"
DEFAULT_GATE = ("error", UNKNOWN_FIELD, NOT_CHECKED)


class FindingCause(NamedTuple):
    """The title of a cause, and the usual severity of its findings."""

    title: str
    severity: Severity = "error"


CAUSES = {
    "never-works": FindingCause(localized("The manifests cannot work as written", "매니페스트대로는 동작할 수 없음")),
    "policy-blocks": FindingCause(localized("A NetworkPolicy blocks a client", "NetworkPolicy가 클라이언트를 차단함")),
    "webhook-deadlock": FindingCause(localized("A webhook blocks its own recovery", "웹훅이 자신의 복구를 막음")),
    "control-plane": FindingCause(
        localized("One failure stops the control plane", "장애 한 번에 컨트롤 플레인이 멈춤")
    ),
    "capacity": FindingCause(localized("The other nodes have no room", "남은 노드에 여유가 없음")),
    "pinned": FindingCause(localized("Pods are tied to one node or zone", "Pod가 한 노드나 존에 묶여 있음")),
    "bare-pod": FindingCause(localized("A Pod is never replaced", "Pod를 다시 만들어 줄 컨트롤러가 없음")),
    "one-replica": FindingCause(localized("Only one replica", "레플리카가 하나뿐임")),
    "no-quorum": FindingCause(localized("Too few replicas to lose one", "레플리카를 하나도 잃을 수 없음")),
    "named-pod": FindingCause(localized("Clients address one Pod by name", "클라이언트가 특정 Pod만 찾음")),
    "not-spread": FindingCause(localized("The replicas run in one place", "레플리카가 한곳에 모여 있음")),
    "budget-blocks": FindingCause(localized("A disruption budget blocks drains", "중단 예산이 드레인을 막음")),
    "no-budget": FindingCause(localized("Drains evict too many Pods", "드레인이 Pod를 너무 많이 축출함")),
    "volume-deadlock": FindingCause(
        localized("A Pod waits for a disk that is in use", "Pod가 사용 중인 디스크를 기다림")
    ),
    "rollout-blocked": FindingCause(
        localized("A rollout has no room for its new Pod", "롤아웃의 새 Pod가 들어갈 자리가 없음")
    ),
    "rollout-strategy": FindingCause(localized("A rollout stops all Pods", "롤아웃이 모든 Pod를 중지함")),
    "no-readiness-probe": FindingCause(
        localized("Pods get requests before they are listening", "Pod가 준비되기 전에 요청을 받음")
    ),
    "unready-endpoints": FindingCause(
        localized("A Service sends requests to unready Pods", "Service가 준비되지 않은 Pod로 요청을 보냄")
    ),
    "local-traffic": FindingCause(localized("Clients have no Pod on their node", "클라이언트의 노드에 Pod가 없음")),
    "no-recovery": FindingCause(localized("A workload does not recover", "워크로드가 복구되지 않음")),
    "removed-api": FindingCause(localized("An API version was removed", "제거된 API 버전")),
    "invalid": FindingCause(localized("The API server rejects an object", "API 서버가 오브젝트를 거부함")),
    "unknown-field": FindingCause(localized("Unknown field", "알 수 없는 필드"), "warning"),
    "preempted": FindingCause(localized("Pods are preempted", "Pod가 선점됨"), "warning"),
    "no-place": FindingCause(localized("A Pod's own rules exclude every node",
                                       "Pod의 규칙에 맞는 노드가 없음"), "warning"),
    "probe-follows": FindingCause(
        localized("Probes fail because of another outage", "다른 중단 때문에 프로브가 실패함"), "warning"
    ),
    "no-prestop": FindingCause(
        localized("Pods stop before their routes are removed", "라우팅 규칙이 지워지기 전에 Pod가 종료됨"), "warning"
    ),
}
_CLUSTER_WIDE = ("capacity", "control-plane")


def gate_of(fail_on: Collection[str]) -> tuple[str, ...]:
    """Returns everything that the words of --fail-on count. A severity below error includes the default gate."""
    return (*fail_on, *DEFAULT_GATE) if any(each in fail_on for each in SEVERITIES[1:]) else (*fail_on,)


def stable_subject(cause: str, subject: str) -> str:
    """Returns the subject that identifies a finding from one check to the next. It is empty for a problem of the whole
    cluster, where the subject is only an example of what is affected."""
    return "" if cause in _CLUSTER_WIDE else subject
