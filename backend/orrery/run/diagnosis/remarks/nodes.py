"""Why a node that is Ready keeps its Pods, or gets none."""

from collections.abc import Iterator

from orrery.kernel import localized
from orrery.machinery.objects import Object, dig, name_of, node_name_of, pod_is_active, uid_of
from orrery.machinery.workloads.tolerations import NO_EXECUTE, NO_SCHEDULE
from orrery.node.kubelet.manifests.static_pods import is_mirror
from orrery.run.diagnosis.chains.inquiry import WhyInquiry
from orrery.run.diagnosis.remarks.pods import is_of_daemon_set, why_not_drained
from orrery.run.words.names import cut

_CLOSING = (NO_SCHEDULE, NO_EXECUTE)


def _written(taint: Object) -> str:
    value = f"={cut(taint['value'])}" if taint.get("value") else ""
    return f"{cut(taint['key'])}{value}:{taint['effect']}"


def on_node(inquiry: WhyInquiry, node: Object) -> Iterator[str]:
    if not uid_of(node):
        return
    own = [pod for pod in inquiry.pods if node_name_of(pod) == name_of(node) and pod_is_active(pod)]
    movable = [pod for pod in own if not is_mirror(pod) and not is_of_daemon_set(pod)]
    if dig(node, "spec", "unschedulable"):
        yield from filter(None, map(why_not_drained, movable))
        if own and not movable:
            yield localized("only DaemonSet Pods and static Pods are left, which even a drain does not evict")
        return
    if taints := [_written(each) for each in dig(node, "spec", "taints", default=()) if each["effect"] in _CLOSING]:
        yield localized(
            "only Pods that tolerate {taints} are scheduled there, and only a NoExecute taint evicts those that "
            "already run",
            taints=taints[:2],
        )
    yield localized(
        "Kubernetes never moves running Pods to even out the nodes, so a new or recovered node gets only Pods that "
        "are created later",
    )
