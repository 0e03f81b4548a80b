"""The part of a settled cluster that the report is about."""

import re
from collections import Counter
from dataclasses import replace

from orrery.check.input.application import OwnApplication, service_key
from orrery.check.input.pod_specs import template_of
from orrery.check.input.stores import quorum_store_in
from orrery.check.phrases import short_name
from orrery.kernel import localized
from orrery.machinery.objects import dig, labels_of
from orrery.machinery.workloads.commands import command_line
from orrery.machinery.workloads.own_data import keeps_data
from orrery.run.diagnosis.blockages.services import unknown_port_names
from orrery.run.trials.layout import ClusterLayout, PlacedWorkload
from orrery.run.trials.services import MEMBER_LABELS, PlacedService

_METRICS_PORT = re.compile(r"(\w+-)?(metrics|prometheus|telemetry|monitoring)(-.*)?")
_METRICS_SERVICE = re.compile(r".+-metrics(-service|-svc)?")
_EXPORTER = re.compile(r"(node|blackbox|snmp|statsd|prometheus|metrics).*[-_]exporter|kube-state-metrics")
CONTROLLER = re.compile(r"controller|operator|leader-elect")
_ADDED_LATER = localized(
    "it relies on a label or port that is not in its Pods' template, and nothing adds that to new Pods here",
)
_SEPARATE_MEMBER = localized(
    "it stands for one member of a store that is split over several workloads, whose quorum the check cannot judge",
)


def own_part(layout: ClusterLayout, application: OwnApplication) -> ClusterLayout:
    """Removes Orrery's own workloads from a layout, and sets aside the Services whose downtime harms no client.
    Whatever the input lacks for a workload becomes that workload's problem."""
    workloads = {
        key: replace(each, problem=application.unchecked.get(key) or each.problem)
        for key, each in layout.workloads.items() if key in application.given or key in application.unchecked
    }
    own = {
        key: each for key, each in layout.services.items()
        if service_key(key) in application.given or key in application.added_services
    }
    set_aside = {key: each for key, each in own.items() if _is_side_service(each, own, application)}
    services, members = {}, _separate_members(workloads)
    for key, service in (each for each in own.items() if each[0] not in set_aside):
        behind = tuple(name for name in service.workloads if name in workloads)
        problem = _SEPARATE_MEMBER if len(behind) == 1 and behind[0] in members else service.problem
        problem = _ADDED_LATER if any(_outgrows_template(service, workloads[name]) for name in behind) else problem
        problem = next((workloads[name].problem for name in behind if workloads[name].problem), problem)
        needs = tuple(name for name in service.needs if name in own and name not in set_aside)
        for_peers = service.is_for_discovery and not application.backends_at(key)
        services[key] = replace(service, workloads=behind, needs=needs, problem=problem, is_for_discovery=for_peers)
    return replace(layout, workloads=workloads, services=services, set_aside=set_aside)


def _outgrows_template(service: PlacedService, workload: PlacedWorkload) -> bool:
    """Tells whether a Service reaches a dump's Pods only through something that was added to them at run time."""
    selector = {label: value for label, value in service.spec["selector"].items() if label not in MEMBER_LABELS}
    lacking = [*unknown_port_names(service.document, [workload.template])] if len(service.workloads) == 1 else []
    return len(lacking) > len(service.blockages) or not selector.items() <= labels_of(workload.template).items()


def _is_side_service(service: PlacedService, services: dict[str, PlacedService], application: OwnApplication) -> bool:
    """Tells whether a Service has no clients and is only for metrics, Pod names or one member of a store."""
    def is_exposed(each: PlacedService) -> bool:
        return each.spec.get("type") in ("LoadBalancer", "NodePort") or bool(application.backends_at(each.key))

    siblings = [each for each in services.values() if each.workloads == service.workloads and each is not service]
    if service.clients:
        return False
    if service.selects_one_member:  # outside clients that are given every member can do without one
        return not is_exposed(service) or any(each.selects_one_member and is_exposed(each) for each in siblings)
    if is_exposed(service) or any(each.matches(service.key) for each, _ in application.settings.least_ready):
        return False
    documents = [*filter(None, map(application.document_of, service.workloads))]
    containers = [one for each in documents for one in dig(template_of(each), "spec", "containers", default=())]
    if not service.spec.get("ports"):
        return bool(documents) and not any("ports" in each for each in containers) and not keeps_data(documents[0])
    name = short_name(service.key)
    if _EXPORTER.search(name) or (_METRICS_SERVICE.fullmatch(name) and name not in map(short_name, service.workloads)):
        return True
    # Some servers, such as Loki, take all their requests on a port that is named for metrics.
    is_controller = any(CONTROLLER.search(f"{each.get('image')} {command_line(each)}") for each in containers)
    return _has_only_metrics_ports(service) and (is_controller or not all(map(_has_only_metrics_ports, siblings)))


def _has_only_metrics_ports(service: PlacedService) -> bool:
    """Tells whether the name of every port suggests metrics."""
    return all(_METRICS_PORT.fullmatch(each.get("name", "")) for each in service.spec.get("ports") or ())


def _separate_members(workloads: dict[str, PlacedWorkload]) -> list[str]:
    """Finds stores that have one workload for each member, such as zookeeper-1 and zookeeper-2."""
    stems = {
        key: key.rstrip("0123456789") for key, each in workloads.items()
        if each.wanted == 1 and key[-1].isdigit() and quorum_store_in(each.document)
    }
    counts = Counter(stems.values())
    return [key for key, stem in stems.items() if counts[stem] > 1]
