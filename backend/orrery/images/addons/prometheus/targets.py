"""Whom a job asks: addresses from its configuration, and what it finds in the cluster.

The labels ``__meta_kubernetes_…`` describe a target, and ``relabel_configs`` choose by them, as documented for
``kubernetes_sd_config``.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from typing import NamedTuple

from orrery.client import ApiClient, Informer
from orrery.images.addons.prometheus.config import Discovery, Job, relabelled
from orrery.images.addons.prometheus.patterns import PATTERN_ERRORS
from orrery.kernel import Fatal
from orrery.machinery.ip_families import with_port
from orrery.machinery.kinds.ingresses import INGRESSES
from orrery.machinery.objects import Document, annotations_of, dig, labels_of, name_of, namespace_of, pod_is_ready
from orrery.machinery.resource import Resource
from orrery.machinery.resources import ENDPOINTSLICES, NODES, PODS, SERVICES

META = "__meta_kubernetes_"
_RESOURCES = {
    "node": (NODES,), "pod": (PODS,), "service": (SERVICES,), "endpoints": (ENDPOINTSLICES, SERVICES, PODS),
    "endpointslice": (ENDPOINTSLICES, SERVICES, PODS), "ingress": (INGRESSES,),
}
Labels = dict[str, str]


class ScrapeTarget(NamedTuple):
    """``marks`` are the labels of everything that it gives."""

    url: str
    marks: tuple[tuple[str, str], ...]

    @property
    def labels(self) -> dict[str, str]:
        return dict(self.marks)


class Targets:
    """The targets of all jobs, from the caches of informers."""

    def __init__(self, api: ApiClient) -> None:
        self._api = api
        self._informers: dict[Resource, Informer] = {}

    def follow(self, jobs: tuple[Job, ...]) -> None:
        for role in sorted({each.role for job in jobs for each in job.discoveries}):
            for resource in (each for each in _RESOURCES[role] if each not in self._informers):
                self._informers[resource] = Informer(self._api, resource, quiet=True)

    async def start(self) -> None:
        for informer in self._informers.values():
            informer.start()
        for informer in self._informers.values():
            await informer.synced()

    def of(self, job: Job) -> list[ScrapeTarget]:
        usual = {"job": job.name, "__scheme__": job.scheme, "__metrics_path__": job.path}
        found = [{**usual, **fixed.labels, "__address__": address}
                 for fixed in job.fixed for address in fixed.addresses]
        found += [{**usual, **labels} for one in job.discoveries for labels in self._discovered(one)]
        chosen = (relabelled(labels, job.relabels) for labels in found)
        try:
            return sorted({_target(labels) for labels in chosen if labels})
        except PATTERN_ERRORS as error:
            raise Fatal(f'level=ERROR msg="Error relabeling a target" job={job.name} err="{error}"') from None

    def _discovered(self, discovery: Discovery) -> Iterator[Labels]:
        makers = {"node": _node, "pod": _pod, "service": _service, "ingress": _ingress}
        make = makers.get(discovery.role, self._endpoints)
        for document in self._informers[_RESOURCES[discovery.role][0]].cache.list():
            if not discovery.namespaces or namespace_of(document) in discovery.namespaces:
                yield from make(document)

    def _endpoints(self, document: Document) -> Iterator[Labels]:
        namespace, name = namespace_of(document), labels_of(document).get("kubernetes.io/service-name", "")
        service = self._informers[SERVICES].cache.get(namespace, name)
        shared = {f"{META}namespace": namespace, f"{META}endpoints_name": name}
        if service is not None:
            shared |= _described("service", service)
        for endpoint in document.get("endpoints") or ():
            target = endpoint.get("targetRef") or {}
            pod = None
            if target.get("kind") == "Pod":
                pod = self._informers[PODS].cache.get(namespace, target["name"])
            more = _of_pod(pod) if pod is not None else {}
            ready = str(dig(endpoint, "conditions", "ready", default=True)).lower()
            for port in document.get("ports") or ():
                for ip in (endpoint.get("addresses") or ())[:1]:
                    yield {**shared, **more, f"{META}endpoint_ready": ready,
                           "__address__": with_port(ip, port.get("port")),
                           f"{META}endpoint_port_name": port.get("name") or ""}


def _target(labels: Mapping[str, str]) -> ScrapeTarget:
    address, scheme = labels.get("__address__", ""), labels["__scheme__"]
    if ":" not in address:
        address += ":443" if scheme == "https" else ":80"
    kept = {"instance": address, **{label: text for label, text in labels.items() if not label.startswith("__")}}
    return ScrapeTarget(f"{scheme}://{address}{labels['__metrics_path__']}", tuple(sorted(kept.items())))


def _described(kind: str, document: Document) -> Labels:
    found = {f"{META}{kind}_name": name_of(document)}
    for part, values in (("label", labels_of(document)), ("annotation", annotations_of(document))):
        for key, value in values.items():
            found[f"{META}{kind}_{part}_{re.sub('[^A-Za-z0-9_]', '_', key)}"] = value
    return found


def _node(document: Document) -> Iterator[Labels]:
    port = dig(document, "status", "daemonEndpoints", "kubeletEndpoint", "Port", default=10250)
    listed = dig(document, "status", "addresses", default=())
    for ip in [each["address"] for each in listed if each["type"] == "InternalIP"][:1]:
        yield {**_described("node", document), "__address__": with_port(ip, port), "instance": name_of(document)}


def _of_pod(document: Document) -> Labels:
    return {
        **_described("pod", document), f"{META}namespace": namespace_of(document),
        f"{META}pod_node_name": dig(document, "spec", "nodeName", default=""),
        f"{META}pod_ip": dig(document, "status", "podIP", default=""),
        f"{META}pod_phase": dig(document, "status", "phase", default=""),
        f"{META}pod_ready": str(pod_is_ready(document)).lower(),
    }


def _pod(document: Document) -> Iterator[Labels]:
    ip, shared = dig(document, "status", "podIP", default=""), _of_pod(document)
    for container in dig(document, "spec", "containers", default=()) if ip else ():
        named = {**shared, f"{META}pod_container_name": container["name"]}
        for port in container.get("ports") or ():
            yield {**named, "__address__": f"{ip}:{port['containerPort']}",
                   f"{META}pod_container_port_name": port.get("name") or "",
                   f"{META}pod_container_port_number": str(port["containerPort"])}
        if not container.get("ports"):
            yield {**named, "__address__": ip}


def _service(document: Document) -> Iterator[Labels]:
    shared = {**_described("service", document), f"{META}namespace": namespace_of(document)}
    for port in dig(document, "spec", "ports", default=()):
        host = f"{name_of(document)}.{namespace_of(document)}.svc"
        yield {**shared, "__address__": f"{host}:{port['port']}", f"{META}service_port_name": port.get("name") or ""}


def _ingress(document: Document) -> Iterator[Labels]:
    shared = {**_described("ingress", document), f"{META}namespace": namespace_of(document)}
    secure = [host for each in dig(document, "spec", "tls", default=()) for host in each.get("hosts") or ()]
    for rule in dig(document, "spec", "rules", default=()):
        host = rule.get("host") or ""
        for each in dig(rule, "http", "paths", default=[{}]) if host else ():
            yield {**shared, "__address__": host, f"{META}ingress_host": host,
                   f"{META}ingress_path": each.get("path") or "/",
                   f"{META}ingress_scheme": "https" if host in secure else "http"}
