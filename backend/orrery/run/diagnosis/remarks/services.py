"""Why requests to a Service that has endpoints do not go where people expect."""

from collections.abc import Iterator

from orrery.kernel import localized
from orrery.machinery.objects import Object, dig, labels_of, namespace_of
from orrery.machinery.resources import PODS
from orrery.run.diagnosis.chains.inquiry import WhyInquiry


def on_service(inquiry: WhyInquiry, service: Object) -> Iterator[str]:
    spec = service["spec"]
    if not (selector := dig(spec, "selector", default={}).items()):
        return
    own = [pod for pod in inquiry.evidence.all_of(PODS, namespace_of(service)) if selector <= labels_of(pod).items()]
    if len(workloads := inquiry.workloads_of(own)) > 1:
        yield localized(
            "its selector matches the Pods of more than one workload ({workloads}), so all of them get requests",
            workloads=workloads[:3],
        )
    if spec.get("clusterIP") == "None":
        yield localized(
            "it is headless, so DNS returns the Pods' own addresses, and nothing balances requests or maps ports",
        )
    for policy in ("externalTrafficPolicy", "internalTrafficPolicy"):
        if spec.get(policy) == "Local":
            yield localized(
                "with {policy}=Local, a node uses only its own Pods, and drops such requests if it has none",
                policy=policy,
            )
    if spec.get("sessionAffinity") == "ClientIP":
        yield localized("with sessionAffinity=ClientIP, all connections from one address go to the same Pod")
    if len(own) > 1:
        yield localized(
            "a Pod is chosen for each connection, not for each request, so an open connection stays with one Pod",
        )
