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
    "never-works": FindingCause(localized("The manifests cannot work as written")),
    "policy-blocks": FindingCause(localized("A NetworkPolicy blocks a client")),
    "webhook-deadlock": FindingCause(localized("A webhook blocks its own recovery")),
    "control-plane": FindingCause(
        localized("One failure stops the control plane")
    ),
    "capacity": FindingCause(localized("The other nodes have no room")),
    "pinned": FindingCause(localized("Pods are tied to one node or zone")),
    "bare-pod": FindingCause(localized("A Pod is never replaced")),
    "one-replica": FindingCause(localized("Only one replica")),
    "no-quorum": FindingCause(localized("Too few replicas to lose one")),
    "named-pod": FindingCause(localized("Clients address one Pod by name")),
    "not-spread": FindingCause(localized("The replicas run in one place")),
    "budget-blocks": FindingCause(localized("A disruption budget blocks drains")),
    "no-budget": FindingCause(localized("Drains evict too many Pods")),
    "volume-deadlock": FindingCause(
        localized("A Pod waits for a disk that is in use")
    ),
    "rollout-blocked": FindingCause(
        localized("A rollout has no room for its new Pod")
    ),
    "rollout-strategy": FindingCause(localized("A rollout stops all Pods")),
    "no-readiness-probe": FindingCause(
        localized("Pods get requests before they are listening")
    ),
    "unready-endpoints": FindingCause(
        localized("A Service sends requests to unready Pods")
    ),
    "local-traffic": FindingCause(localized("Clients have no Pod on their node")),
    "no-recovery": FindingCause(localized("A workload does not recover")),
    "removed-api": FindingCause(localized("An API version was removed")),
    "invalid": FindingCause(localized("The API server rejects an object")),
    "unknown-field": FindingCause(localized("Unknown field"), "warning"),
    "preempted": FindingCause(localized("Pods are preempted"), "warning"),
    "no-place": FindingCause(localized("A Pod's own rules exclude every node"), "warning"),
    "probe-follows": FindingCause(
        localized("Probes fail because of another outage"), "warning"
    ),
    "no-prestop": FindingCause(
        localized("Pods stop before their routes are removed"), "warning"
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
