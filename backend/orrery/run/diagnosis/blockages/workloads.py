"""What blocks a workload: the API server refuses its Pods, no node is meant for them, or one of them is blocked."""

from collections.abc import Iterator, Sequence
from dataclasses import replace

from orrery.apiserver.admission.webhooks import failed_call
from orrery.kernel import localized
from orrery.machinery.objects import Document, Object, dig, name_of, namespace_of, pod_is_ready
from orrery.machinery.resources import (
    LIMITRANGES,
    MUTATINGWEBHOOKCONFIGURATIONS,
    NAMESPACES,
    RESOURCEQUOTAS,
    RUNTIMECLASSES,
    SERVICEACCOUNTS,
    VALIDATINGWEBHOOKCONFIGURATIONS,
)
from orrery.run.diagnosis.blockages import placement
from orrery.run.diagnosis.blockages.blockage import Blockage, missing
from orrery.run.diagnosis.blockages.evidence import Evidence
from orrery.run.diagnosis.blockages.pods import of_pod
from orrery.run.words.names import cut
from orrery.scheduler.explainer.cluster import read_cluster
from orrery.scheduler.state.nodeinfo import PodInfo

KINDS = ("Deployment", "ReplicaSet", "StatefulSet", "DaemonSet", "Job")
TEMPLATE = ("spec", "template")
MOST_PODS = 10  # that are examined for one answer: replicas fail alike


def of_pods(evidence: Evidence, pods: Sequence[Object]) -> tuple[Object, Blockage] | None:
    """The first that is blocked. Pods that are not ready come first."""
    for pod in sorted(pods, key=pod_is_ready)[:MOST_PODS]:
        if (found := of_pod(evidence, pod)) is not None and found.text:
            return pod, found
    return None


def in_template(workload: Object, found: Blockage) -> Blockage:
    """The template's field instead of the Pod's, unless they differ: the Pod may be older, or changed on admission."""
    path = (*TEMPLATE, *found.path)
    if not found.path or found.owner["kind"] != "Pod" or dig(workload, *path) != dig(found.owner, *found.path):
        return found
    return replace(found, owner=workload, path=path)


def without_nodes(evidence: Evidence, daemon_set: Object) -> Blockage | None:
    found = placement.of_template(evidence, _next_pod(daemon_set))
    return found and replace(found, owner=daemon_set, path=found.path and (*TEMPLATE, *found.path))


def of_refusal(evidence: Evidence, workload: Object, message: str) -> Blockage | None:
    """`message`: the API server's answer to the creation of a Pod. Only it tells which webhook has not answered."""
    return next(_refusals(evidence, workload, message), None)


def _refusals(evidence: Evidence, workload: Object, message: str) -> Iterator[Blockage]:
    for resource in (MUTATINGWEBHOOKCONFIGURATIONS, VALIDATINGWEBHOOKCONFIGURATIONS):
        for name in (one["name"] for each in evidence.all_of(resource) for one in each.get("webhooks") or ()):
            if failed_call(name) in message:
                text = localized("cannot create Pods while the webhook {name} is not responding", name=cut(name))
                yield Blockage(workload, (), text, "webhook", name=name, needs_edit=False)
    namespace, path = namespace_of(workload), (*TEMPLATE, "spec", "serviceAccountName")
    if (account := dig(workload, *path)) and evidence.get(SERVICEACCOUNTS, namespace, account) is None:
        yield Blockage(workload, path, missing("ServiceAccount", account, evidence.all_of(SERVICEACCOUNTS, namespace)))
    cluster = read_cluster([
        *evidence.all_of(LIMITRANGES, namespace), *evidence.all_of(RESOURCEQUOTAS, namespace),
        *evidence.all_of(RUNTIMECLASSES), *filter(None, [evidence.get(NAMESPACES, "", namespace)]),
    ])
    for refusal in cluster.checks.refusals(PodInfo(cluster.read_pod(_next_pod(workload)))):
        found = refusal.diagnosis
        text = localized("is missing Pods. {why}", why=found.sentence)
        field = found.path and (*TEMPLATE, *found.path)
        if found.quota is None:
            yield Blockage(workload, field, text, "refused")
        else:
            if dig(workload, *field) is None:
                field = ("spec", "replicas") if dig(workload, "spec", "replicas", default=1) > 1 else ()
            yield Blockage(workload, field, text, "quota", name=found.quota.name, amounts=found.quota.asked)


def _next_pod(workload: Object) -> Document:
    template = dig(workload, *TEMPLATE, default={})
    labels = dig(template, "metadata", "labels", default={})
    metadata = {"name": name_of(workload), "namespace": namespace_of(workload), "labels": labels}
    return {"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": template.get("spec") or {}}
