"""Reads the metrics of a HorizontalPodAutoscaler from aggregated APIs: that of metrics-server (``metrics.k8s.io``), or
those of an adapter (``custom.metrics.k8s.io``, ``external.metrics.k8s.io``)."""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from orrery.client import ApiClient
from orrery.controllers.autoscaling.plan import NoProposal, UsageSample
from orrery.kernel import SECOND, RpcError
from orrery.machinery import quantity, selectors
from orrery.machinery.objects import Object, name_of
from orrery.machinery.resources import by_kind
from orrery.machinery.time import parse_go_duration, parse_time
from orrery.machinery.wire import StatusError

RESOURCE, CUSTOM, EXTERNAL = "resource metrics API", "custom metrics API", "external metrics API"
_GENERIC = {
    404: "the server could not find the requested resource",
    503: "the server is currently unable to handle the request",
}


async def usage(
    api: ApiClient, namespace: str, selector: str, resource: str, container: str = ""
) -> dict[str, UsageSample]:
    """The usage of each Pod, or of one of its containers. NoProposal if nothing is known."""
    items = await _items(api, RESOURCE, f"metrics.k8s.io/v1beta1/namespaces/{namespace}/pods",
                         "pods.metrics.k8s.io", {"labelSelector": selector})
    found: dict[str, UsageSample] = {}
    for item in items:
        used = [one["usage"].get(resource) for one in item["containers"] if container in ("", one["name"])]
        if used and None not in used:
            value = sum(quantity.milli(each) for each in used)
            found[name_of(item)] = UsageSample(value, parse_time(item["timestamp"]), parse_go_duration(item["window"]))
    return found


async def of_pods(api: ApiClient, namespace: str, selector: str, metric: Object) -> dict[str, UsageSample]:
    """A custom metric of each Pod."""
    items = await _custom(api, f"namespaces/{namespace}/pods/*", metric, "pods", selector)
    return {
        item["describedObject"]["name"]: UsageSample(
            quantity.milli(item["value"]), parse_time(item["timestamp"]), int(item.get("windowSeconds") or 60) * SECOND
        )
        for item in items
    }


async def of_object(api: ApiClient, namespace: str, target: Object, metric: Object) -> int:
    """A custom metric of one object, in thousandths."""
    resource = by_kind(target.get("apiVersion", "v1"), target["kind"])
    if resource is None:
        raise NoProposal(f'unable to fetch metrics from {CUSTOM}: no matches for kind "{target["kind"]}"')
    plural = f"{resource.plural}.{resource.group}" if resource.group else resource.plural
    where = f"namespaces/{namespace}/metrics" if plural == "namespaces" else (
        f"namespaces/{namespace}/{plural}/{target['name']}"
    )
    items = await _custom(api, where, metric, plural, is_one=True)
    return quantity.milli(items[0]["value"])


async def external(api: ApiClient, namespace: str, metric: Object) -> int:
    """The sum of an external metric, in thousandths."""
    name, selector = metric["name"], _selector_of(metric)
    items = await _items(api, EXTERNAL, f"external.metrics.k8s.io/v1beta1/namespaces/{namespace}/{name}",
                         f"{name}.external.metrics.k8s.io", {"labelSelector": selector})
    return sum(quantity.milli(item["value"]) for item in items)


def _selector_of(metric: Object) -> str:
    """The API server does not check it. NoProposal if it is invalid."""
    try:
        return str(selectors.from_object(metric.get("selector")))
    except ValueError as error:
        raise NoProposal(str(error)) from None


async def _custom(
    api: ApiClient, where: str, metric: Object, plural: str, selector: str = "", *, is_one: bool = False
) -> Sequence[Object]:
    query = {"labelSelector": selector}
    if metric.get("selector"):
        query["metricLabelSelector"] = _selector_of(metric)
    path = f"custom.metrics.k8s.io/v1beta2/{where}/{metric['name']}"
    return await _items(api, CUSTOM, path, f"{plural}.custom.metrics.k8s.io", query, is_one=is_one)


async def _items(
    api: ApiClient, name: str, path: str, resource: str, query: Mapping[str, str], *, is_one: bool = False
) -> Sequence[Object]:
    start = f"unable to fetch metrics from {name}"
    try:
        answer = await api.ask("GET", f"/apis/{path}", {key: value for key, value in query.items() if value})
    except StatusError as error:
        text = _GENERIC.get(error.code)
        raise NoProposal(f"{start}: {error if text is None else f'{text} (get {resource})'}") from None
    except RpcError as error:
        raise NoProposal(f"{start}: {error}") from None
    items: Sequence[Object] = answer.get("items") or ()
    if is_one and len(items) != 1:
        raise NoProposal(f"{start}: the {name} server returned {len(items)} results when we asked for exactly one")
    if not items:
        raise NoProposal(f"no metrics returned from {name}")
    return items
