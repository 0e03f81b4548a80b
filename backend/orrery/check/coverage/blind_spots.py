"""Aspects of checked objects that the simulation cannot judge. `check.fields` has those that one field gives away."""

from collections.abc import Iterator, Sequence

from orrery.check.defects.defect import doubt
from orrery.check.defects.policies import untested_egress
from orrery.check.failure_trials import TriedPlacement
from orrery.check.findings.symptoms import budgets_of
from orrery.check.input.application import OwnApplication, service_key
from orrery.check.input.places import UncheckedPart
from orrery.check.input.pod_specs import spec_path, template_of
from orrery.check.input.programs import KILLING_PROBES
from orrery.check.input.selection import WEBHOOKS, server_of
from orrery.check.input.storage import reach_of
from orrery.check.input.stores import quorum_store_in
from orrery.check.phrases import failure_text, few
from orrery.check.report import CheckFinding, ServiceRow
from orrery.kernel import localized
from orrery.machinery.objects import annotations_of, dig, name_of
from orrery.machinery.storage.volumes import NO_PROVISIONER
from orrery.machinery.workloads.commands import has_opaque_prestop
from orrery.machinery.workloads.own_data import keeps_data
from orrery.run.trials.layout import ClusterLayout, PlacedWorkload
from orrery.run.trials.services import LEAST_READY


def blind_spots(
    application: OwnApplication, layout: ClusterLayout, rows: Sequence[ServiceRow]
) -> Iterator[UncheckedPart]:
    """Yields an entry for each aspect that a passing result says nothing about."""
    for workload in (each for each in layout.workloads.values() if each.wanted and not each.problem):
        yield from _of_workload(application, layout, workload)
        yield from _delayed_probes(application, workload)
    for service in (each for each in layout.services.values() if each.is_for_discovery and each.clients):
        if not any(keeps_data(layout.workloads[key].document) for key in service.workloads):
            yield doubt(application, service_key(service.key), "spec.publishNotReadyAddresses", localized(
                "with publishNotReadyAddresses, its name also resolves to Pods that do not work; its clients were "
                "assumed to try another address",
            ))
    yield from _of_infrastructure(application)
    yield from untested_egress(application, layout)
    for row in rows:
        unexplained = (cell.occasion for cell in row.cells.values() if cell.effect.state == "down" and not cell.finding)
        if occasion := next(unexplained, None):
            yield doubt(application, service_key(row.service), "", localized(
                "it is down when {when}, but the check found no cause in its manifests",
                when=failure_text(occasion.failure),
            ), "outage")


def lucky_passes(
    application: OwnApplication, placements: Sequence[TriedPlacement], findings: Sequence[CheckFinding]
) -> Iterator[UncheckedPart]:
    """Yields the replicated workloads that survived several placements although their manifests do not ensure it."""
    layout, reported = placements[0].layout, {(each.cause, each.subject) for each in findings}
    for key, workload in layout.workloads.items() if len(placements) > 1 else ():
        if workload.problem or workload.wanted < 2 or workload.kind == "DaemonSet" or not layout.services_of(key):
            continue
        pod = workload.template["spec"]
        rules = (pod.get("topologySpreadConstraints"), dig(pod, "affinity", "podAntiAffinity"))
        is_reported = any((cause, key) in reported for cause in ("not-spread", "pinned", "no-quorum"))
        if "/zone" not in str(rules) and len(layout.zones) > 1 and not is_reported:
            yield doubt(application, key, "spec.replicas", localized(
                "no rule spreads its Pods over zones; they happened to be apart in the placements that were tried",
            ), "spread")
        allowed = (dig(each, "status", "disruptionsAllowed", default=0) for each in budgets_of(workload, layout))
        least = max(each.least_ready for each in layout.services_of(key))
        is_reported = any((cause, key) in reported for cause in ("no-budget", "no-quorum"))
        if all(workload.wanted - count < least for count in allowed) and not is_reported:
            yield doubt(application, key, "spec.replicas", _no_budget(least), "budget")
    yield from _unprotected_groups(application, layout) if len(placements) > 1 else ()


def _unprotected_groups(application: OwnApplication, layout: ClusterLayout) -> Iterator[UncheckedPart]:
    """Yields the Services that are backed by several single replicas, none of which has a disruption budget."""
    for service in (each for each in layout.services.values() if len(each.workloads) > 1 and not each.problem):
        behind = (layout.workloads[key] for key in service.workloads)
        if all(each.wanted == 1 and not budgets_of(each, layout) for each in behind):
            yield doubt(application, service_key(service.key), "", _no_budget(service.least_ready), "budget")


def _no_budget(least: int) -> str:
    """Explains that surviving single drains proves little without a budget."""
    return localized(
        "no disruption budget keeps at least {least} of its Pods running, and draining several nodes at once was not "
        "tried",
        least=least,
    )


def _of_workload(
    application: OwnApplication, layout: ClusterLayout, workload: PlacedWorkload
) -> Iterator[UncheckedPart]:
    """Yields a workload's unmeasured downtime, unknown quorum and unknown preStop hooks."""
    key, services = workload.key, layout.services_of(workload.key)
    if not services and workload.wanted == 1 and workload.kind != "DaemonSet" and not workload.is_pod:
        yield doubt(application, key, "spec.replicas", localized(
            "its only Pod is gone for minutes after a node failure, but without a Service for clients, the check "
            "cannot tell whether that matters",
        ), "downtime")
    is_declared = any(LEAST_READY in annotations_of(each.document) for each in services)
    store = quorum_store_in(workload.document) if workload.kind != "DaemonSet" and not is_declared else ""
    peers = (layout.workloads[name] for name in {key, *(name for each in services for name in each.workloads)})
    if store and (count := sum(each.wanted for each in peers if quorum_store_in(each.document) == store)) > 1:
        yield doubt(application, key, "spec.replicas", localized(
            "{store} may need a quorum of its {count} members, but one was assumed to be enough; set leastReady for "
            "its Service",
            store=store, count=count,
        ), "quorum")
    for index, container in enumerate(workload.template["spec"]["containers"] if services else ()):
        if has_opaque_prestop(container):
            yield doubt(application, key, f"{spec_path(workload.document)}.containers[{index}].lifecycle", localized(
                "the preStop hook of {name} is not a plain sleep; it was assumed to wait until requests stop arriving",
                name=container["name"],
            ))


def _delayed_probes(application: OwnApplication, workload: PlacedWorkload) -> Iterator[UncheckedPart]:
    """Yields the probes that were delayed so that they would not kill a container during its declared start-up."""
    given = dig(template_of(application.document_of(workload.key) or workload.document), "spec", "containers")
    for index, container in enumerate(workload.template["spec"]["containers"]):
        for probe in KILLING_PROBES if container["name"] in application.startups.get(workload.key, ()) else ():
            written, used = (dig(each, probe, "initialDelaySeconds") or 0 for each in (dig(given, index), container))
            if used > written:
                path = f"{spec_path(workload.document)}.containers[{index}].{probe}"
                yield doubt(application, workload.key, path, localized(
                    "the {probe} of {name} gives up before the declared start-up is over; its command was assumed to "
                    "succeed before then",
                    probe=probe, name=container["name"],
                ))


def _of_infrastructure(application: OwnApplication) -> Iterator[UncheckedPart]:
    """Yields unknown storage drivers and external webhooks."""
    for key, obj in application.valid_objects("StorageClass").items():
        if obj.get("provisioner") != NO_PROVISIONER and not reach_of(name_of(obj), obj):
            yield doubt(application, key, "provisioner", localized(
                "the provisioner {name} is unknown, so its disks were assumed to move freely within a zone",
                name=str(obj.get("provisioner")),
            ))
    for key, obj in application.valid_objects(*WEBHOOKS).items():
        if outside := [each for each in obj.get("webhooks") or () if server_of(each) not in application.given]:
            yield doubt(application, key, "webhooks", localized(
                "these webhooks never fail in the simulation, because their servers are not in the input: {names}",
                names=few([str(each.get("name")) for each in outside]),
            ))
