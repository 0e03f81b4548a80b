"""The links of a HorizontalPodAutoscaler."""

from orrery.client.reasons import ObjectRef
from orrery.controllers.autoscaling.reasons import MetricsMissing
from orrery.kernel import localized
from orrery.machinery.objects import Object, condition_is_true, dig, labels_of, namespace_of, pod_is_active
from orrery.machinery.resources import APISERVICES, PODS, SERVICES
from orrery.run.diagnosis.chains.inquiry import WhyInquiry
from orrery.run.diagnosis.chains.link import ChainLink, reported, title, unknown
from orrery.run.diagnosis.chains.objects import unmanaged

_RESOURCE_METRICS = "metrics.k8s.io"
_GROUPS = {"Pods": "custom.metrics.k8s.io", "Object": "custom.metrics.k8s.io", "External": "external.metrics.k8s.io"}


def of_autoscaler(inquiry: WhyInquiry, autoscaler: Object) -> list[ChainLink]:
    if idle := unmanaged(inquiry, autoscaler):
        return idle
    if inquiry.report(autoscaler, MetricsMissing) is not None and (absent := _without_api(inquiry, autoscaler)):
        text = localized("{name} gets no metrics, so it leaves the replicas alone", name=title(autoscaler))
        return [ChainLink(text), absent]
    own = [reported(each) for each in inquiry.reports(autoscaler)]
    return [*own, *_foreign_pods(inquiry, autoscaler, own[-1])] if own else [unknown(autoscaler)]


def _foreign_pods(inquiry: WhyInquiry, autoscaler: Object, last: ChainLink) -> list[ChainLink]:
    """Returns the other workloads whose Pods match the selector of the autoscaler's target."""
    namespace, ref = namespace_of(autoscaler), autoscaler["spec"]["scaleTargetRef"]
    for target in inquiry.referred(ObjectRef(ref["kind"], namespace, ref["name"])):
        if not (labels := dig(target, "spec", "selector", "matchLabels")):
            continue
        beside = filter(pod_is_active, inquiry.evidence.all_of(PODS, namespace))
        workloads = inquiry.workloads_of(pod for pod in beside if labels.items() <= labels_of(pod).items())
        if others := [each for each in workloads if each != title(target)]:
            text = localized(
                "it measures every Pod that the selector of {target} matches, and that includes {others}",
                target=title(target), others=others[:2],
            )
            return [ChainLink(text, last.outlook)]
    return []


def _without_api(inquiry: WhyInquiry, autoscaler: Object) -> ChainLink | None:
    """Returns the first of the autoscaler's metrics APIs that nobody serves."""
    registered = {dig(each, "spec", "group"): each for each in inquiry.evidence.all_of(APISERVICES)}
    for metric in dig(autoscaler, "spec", "metrics", default=()):
        group = _GROUPS.get(metric["type"], _RESOURCE_METRICS)
        server = "metrics-server" if group == _RESOURCE_METRICS else localized("a metrics adapter")
        if group not in registered:
            text = localized("it needs {server} for the API {group}, and none is installed", server=server, group=group)
            return ChainLink(text, "blocked")
        if not condition_is_true(registered[group], "Available"):
            service = dig(registered[group], "spec", "service", default={})
            text = localized("the API {group} is not available", group=group)
            behind = inquiry.found(SERVICES, service.get("namespace", ""), service.get("name", ""))
            return ChainLink(text, "blocked", behind)
    return None
