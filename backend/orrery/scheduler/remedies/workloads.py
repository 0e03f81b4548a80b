"""Remedies that change other Pods through their workloads: the strategy of a rollout, and anti-affinity."""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from orrery.kernel import localized
from orrery.machinery.objects import (
    Document,
    controller_of,
    dig,
    drop,
    name_of,
    namespace_of,
    node_name_of,
    owners_of,
    put,
)
from orrery.scheduler.remedies import Remedy
from orrery.scheduler.remedies.constraints import REQUIRED
from orrery.scheduler.remedies.draft import Draft
from orrery.scheduler.remedies.kind import Arguments, FixTarget, RemedyKind
from orrery.scheduler.remedies.safety import SYSTEM_NAMESPACE, belongs_to_its_node, keeps_data
from orrery.scheduler.state.nodeinfo import PodInfo

_PREFERRED = "preferredDuringSchedulingIgnoredDuringExecution"


def _replica_set_of(pod: PodInfo) -> str:
    owner = controller_of(pod.object) or {}
    return str(owner.get("name") or "") if owner.get("kind") == "ReplicaSet" else ""


def deployment_of(pod: PodInfo) -> str:
    """The name of the Pod's Deployment, which is that of its ReplicaSet without the hash; "" without a ReplicaSet."""
    return _replica_set_of(pod).removesuffix(f"-{pod.labels.get('pod-template-hash', '')}")


def is_old_replica(other: PodInfo, pod: PodInfo) -> bool:
    """Whether ``other`` is of another version of the Pod's Deployment."""
    same = other.namespace == pod.namespace and deployment_of(other) == deployment_of(pod)
    return same and _replica_set_of(other) != _replica_set_of(pod)


def _named(draft: Draft, keys: str) -> Iterator[Document]:
    """The Pods with these keys that have a node."""
    wanted = dict.fromkeys(keys.split(", "))
    return (pod for pod in draft.cluster.pods if node_name_of(pod) and f"{namespace_of(pod)}/{name_of(pod)}" in wanted)


class AwaitTermination(RemedyKind):
    name = "await-termination"
    text = localized("wait until the terminating Pods are gone")
    effort = 40
    ends_pods = True

    def apply(self, draft: Draft, arguments: Arguments) -> bool:
        for pod in _named(draft, arguments["pods"]):
            draft.put("Pod", namespace_of(pod), pod["metadata"]["uid"], None)
        return True


class AwaitRollout(AwaitTermination):
    name = "await-rollout"
    text = localized("wait until the Deployment {deployment} has removed old Pods")


class ReplaceOldFirst(AwaitTermination):
    name = "replace-old-first"
    text = localized(
        "let the Deployment {namespace}/{deployment} stop an old Pod before it starts a new one (maxUnavailable: "
        "{count}, maxSurge: 0)",
    )
    command = (
        "kubectl -n {namespace} patch deployment {deployment} -p "
        """'{{"spec":{{"strategy":{{"rollingUpdate":{{"maxUnavailable":{count},"maxSurge":0}}}}}}}}'"""
    )
    effort = 120

    def strategy(self, arguments: Arguments) -> Document:
        """The Deployment's new strategy."""
        return {"type": "RollingUpdate", "rollingUpdate": {"maxUnavailable": arguments["count"], "maxSurge": 0}}

    def apply(self, draft: Draft, arguments: Arguments) -> bool:
        key = ("Deployment", arguments["namespace"], arguments["deployment"])
        if key in draft.cluster.objects:
            draft.put(*key, put(draft.get(*key), "spec", "strategy", value=self.strategy(arguments)))
        return super().apply(draft, arguments)


class RecreatePods(ReplaceOldFirst):
    name = "recreate"
    text = localized(
        "switch the Deployment {namespace}/{deployment} to the Recreate strategy, if downtime during updates is "
        "acceptable",
    )
    command = (
        "kubectl -n {namespace} patch deployment {deployment} -p "
        """'{{"spec":{{"strategy":{{"type":"Recreate","rollingUpdate":null}}}}}}'"""
    )
    effort = 380

    def strategy(self, arguments: Arguments) -> Document:
        return {"type": "Recreate"}


# -- the anti-affinity of other Pods


def _rejecting(other: Remedy, target: FixTarget) -> list[PodInfo]:
    """Those of a remedy's Pods whose anti-affinity selects the Pod."""
    keys, snapshot, pod = str(dict(other.arguments)["pods"]).split(", "), target.cluster.snapshot(), target.pod
    return [
        each for node in (snapshot.nodes if other.plugin == "InterPodAffinity" else ()) for each in node.affine.values()
        if each.key in keys
        and any(term.picks(pod.namespace, pod.labels, snapshot.namespaces) for term in each.terms.required_anti)
    ]


def _preferring(pod: Document) -> Document:
    """The Pod with its required anti-affinity as a preference."""
    rules = dig(pod, "spec", "affinity", "podAntiAffinity", default={})
    softened = [{"weight": 100, "podAffinityTerm": term} for term in rules.get(REQUIRED) or ()]
    return put(pod, "spec", "affinity", "podAntiAffinity", value={_PREFERRED: [*rules.get(_PREFERRED, ()), *softened]})


class PreferApart(RemedyKind):
    """Replicas reject each other, so the rule has to change in all of them."""

    name = "prefer-apart"
    text = localized("make the required anti-affinity of {pods} a preference, and recreate these Pods")
    effort = 480
    replaces = ("pods-go",)

    def instead_of(self, other: Remedy, target: FixTarget) -> Iterable[Arguments]:
        pod, others = target.pod, _rejecting(other, target)
        changed = [*others, pod] if pod.terms.required_anti else others
        protected = any(
            keeps_data(each) or belongs_to_its_node(each.object) or each.namespace == SYSTEM_NAMESPACE
            or is_old_replica(each, pod) for each in changed
        )
        return [{"pods": ", ".join(each.key for each in changed)}] if others and not protected else ()

    def apply(self, draft: Draft, arguments: Arguments) -> bool:
        if draft.info.terms.required_anti:
            draft.pod = _preferring(draft.pod)
        for pod in _named(draft, arguments["pods"]):
            draft.put("Pod", namespace_of(pod), pod["metadata"]["uid"], _preferring(pod))
        return True


class RemovePodLabel(RemedyKind):
    name = "unlabel-pod"
    text = localized("remove the label {key} from the Pod, if no other selector relies on it")
    effort = 460
    replaces = ("pods-go",)

    def does_harm(self, target: FixTarget, arguments: Arguments) -> bool:
        """Its controller or a Service may find it by that label, and copies of data stay apart."""
        return bool(owners_of(target.pod.object)) or keeps_data(target.pod) or any(
            kind == "Service" and namespace == target.pod.namespace
            and arguments["key"] in dig(each, "spec", "selector", default={})
            for (kind, namespace, _), each in target.cluster.objects.items()
        )

    def instead_of(self, other: Remedy, target: FixTarget) -> Iterable[Arguments]:
        terms = (term for each in _rejecting(other, target) for term in each.terms.required_anti)
        keys = dict.fromkeys(each.key for term in terms for each in term.selector.requirements)
        return [{"key": key} for key in keys if key in target.pod.labels]

    def apply(self, draft: Draft, arguments: Arguments) -> bool:
        draft.pod = drop(draft.pod, "metadata", "labels", arguments["key"])
        return True
