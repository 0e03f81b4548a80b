"""The base class of controllers of Services: which Pods belong to a Service, and on which ports."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from orrery.controllers.common.lookups import SelectorIndex, selected
from orrery.controllers.controller import Controller
from orrery.machinery.objects import (
    Document,
    dig,
    is_deleting,
    labels_of,
    name_of,
    namespace_of,
    node_name_of,
    pod_is_ready,
    pod_is_terminal,
)
from orrery.machinery.resources import PODS, SERVICES
from orrery.machinery.selectors import NOTHING, LabelSelector, from_labels

HEADLESS = "service.kubernetes.io/headless"


class ServicePodsController(Controller):
    """Keys are Services. A Service is synced when it changes, or a Pod that it selects or selected."""

    def start(self) -> None:
        self.services = self.informers.of(SERVICES)
        self._pods = self.informers.of(PODS)
        self.services.add_handlers(self.enqueue, lambda _, new: self.enqueue(new), self.enqueue)
        self._pods.add_handlers(self._pod_changed, self._pod_updated, self._pod_changed)

    def pods_of(self, service: Document) -> list[Document]:
        return selected(self._pods.cache, namespace_of(service), service_selector(service))

    def _pod_changed(self, pod: Document) -> None:
        for service in _SERVICES.selecting(self.services.cache, pod):
            self.enqueue(service)

    def _pod_updated(self, old: Document, new: Document) -> None:
        if _relevant_parts(old) == _relevant_parts(new):
            return
        self._pod_changed(new)
        if labels_of(old) != labels_of(new):
            self._pod_changed(old)


def has_endpoints(service: Mapping[str, Any]) -> bool:
    """Whether this controller manages the Service's endpoints: without a selector users do."""
    return bool(dig(service, "spec", "selector")) and dig(service, "spec", "type") != "ExternalName"


def is_headless(service: Mapping[str, Any]) -> bool:
    return str(dig(service, "spec", "clusterIP", default="")) in ("", "None")


def service_selector(service: Document) -> LabelSelector:
    """A Service's selector; an empty one matches nothing."""
    labels = dig(service, "spec", "selector")
    return from_labels(labels) if labels else NOTHING


_SERVICES = SelectorIndex(service_selector)


def hostname_of(service: Mapping[str, Any], pod: Mapping[str, Any]) -> Document:
    """The field ``hostname`` of an endpoint: only a Pod whose subdomain is the Service has it."""
    hostname = dig(pod, "spec", "hostname")
    return {"hostname": hostname} if hostname and dig(pod, "spec", "subdomain") == name_of(service) else {}


def ports_of(service: Mapping[str, Any], pod: Mapping[str, Any]) -> list[Document]:
    """The Service's ports on one Pod: a named target port is looked up in its containers and sidecars."""
    ports = []
    sidecars = (c for c in dig(pod, "spec", "initContainers", default=()) if c.get("restartPolicy") == "Always")
    containers = (*dig(pod, "spec", "containers", default=()), *sidecars)
    for port in dig(service, "spec", "ports", default=[]):
        number = port.get("targetPort", port["port"])
        if isinstance(number, str):
            number = next(
                (
                    declared["containerPort"]
                    for container in containers
                    for declared in container.get("ports") or ()
                    if declared.get("name") == number
                    and declared.get("protocol", "TCP") == port.get("protocol", "TCP")
                ),
                None,
            )
        if number is not None:
            extra = {"appProtocol": port["appProtocol"]} if port.get("appProtocol") else {}
            ports.append(
                {"name": port.get("name", ""), "port": number, "protocol": port.get("protocol", "TCP"), **extra}
            )
    return ports


def _relevant_parts(pod: Document) -> tuple[Any, ...]:
    """The parts of a Pod that matter to its Services."""
    return (
        labels_of(pod), dig(pod, "status", "podIP"), dig(pod, "status", "podIPs"), node_name_of(pod),
        pod_is_ready(pod), is_deleting(pod), pod_is_terminal(pod),
    )
