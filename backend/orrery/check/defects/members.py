"""Clients that seem to need particular Pods of a StatefulSet, such as shards or a primary."""

from collections.abc import Iterator

from orrery.check.defects.defect import Defect, doubt
from orrery.check.defects.references import own_settings
from orrery.check.input.application import OwnApplication
from orrery.check.input.pod_specs import spec_path
from orrery.check.phrases import few, short_name
from orrery.kernel import localized
from orrery.machinery.objects import annotations_of, dig, namespace_of
from orrery.run.facts.traffic.named_services import addresses_in, member_at, services_at
from orrery.run.trials.layout import ClusterLayout
from orrery.run.trials.services import LEAST_READY, PlacedService


def particular_members(application: OwnApplication, layout: ClusterLayout) -> Iterator[Defect]:
    """Lists the clients that name missing Pods, or that single out Pods which the check treated as interchangeable. A
    setting that lists several Pods is taken to offer alternatives, unless its name mentions shards."""
    for service in (each for each in layout.services.values() if not each.member and not each.problem):
        pods = [*_member_names(service, layout)]
        for client in (each for each in service.clients if pods and each.workload in layout.workloads):
            workload = layout.workloads[client.workload]
            path, name = f"{spec_path(workload.document)}.containers", short_name(service.key)
            needed, listed = {client.need.member} - {""}, set[str]()
            for _, text in own_settings(application, layout, workload.document):
                named = {*_members_in(text, namespace_of(workload.document), service, layout)}
                (needed if len(named) == 1 or "shard" in text.partition("=")[0].lower() else listed).update(named)
            is_declared = len(needed) > 1 and LEAST_READY in annotations_of(service.document)
            if missing := sorted((needed | listed).difference(pods)):
                yield doubt(application, workload.key, path, localized(
                    "it is configured with Pods that {service} does not have: {pods}",
                    service=name, pods=few(missing, 3),
                ), f"{service.key} {missing[0]}")
            elif needed and not is_declared and len(pods) > service.least_ready:
                yield doubt(application, workload.key, path, localized(
                    "it connects to {pods} by name, but the check assumed that any Pod of {service} will do; if each "
                    "Pod is needed, set leastReady for that Service to {count}",
                    pods=few(sorted(needed), 3), service=name, count=len(pods),
                ), service.key)


def _member_names(service: PlacedService, layout: ClusterLayout) -> Iterator[str]:
    """Yields the names of the StatefulSet Pods behind a Service."""
    for each in (layout.workloads[key] for key in service.workloads if layout.workloads[key].kind == "StatefulSet"):
        first = dig(each.document, "spec", "ordinals", "start", default=0)
        yield from (f"{each.name}-{first + number}" for number in range(each.wanted))


def _members_in(text: str, namespace: str, service: PlacedService, layout: ClusterLayout) -> Iterator[str]:
    """Yields the Service's Pods that a text names, either as db-0.db or through a Service for that one Pod."""
    for address in addresses_in(text):
        for key in services_at(address.host, namespace):
            if key == service.key and (member := member_at(address.host, key)):
                yield member
            elif (own := layout.set_aside.get(key)) and own.workloads == service.workloads and own.member:
                yield own.member
