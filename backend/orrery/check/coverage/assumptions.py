"""The assumptions that a report rests on. Each one is listed only if it applies to the input."""

from collections.abc import Iterator, Sequence

from orrery.check.causes import NOT_CHECKED
from orrery.check.coverage.inventory import InputInventory
from orrery.check.failure_trials import TriedPlacement
from orrery.check.input.application import OwnApplication
from orrery.check.input.default_cluster import placement_text
from orrery.check.input.pod_specs import repositories_in
from orrery.check.input.storage import claims_in
from orrery.check.phrases import few, short_name
from orrery.check.plan import CheckOptions
from orrery.check.report import CheckFinding
from orrery.images.catalogue import USUAL_STARTUP_NS, Catalogue
from orrery.kernel import localized
from orrery.machinery.objects import dig, name_of
from orrery.machinery.storage.volumes import class_of, has_class, is_default_class, volume_name_of
from orrery.machinery.storage.zonal_disks import REACH, ZONAL_DISKS
from orrery.machinery.workloads.image_references import parse_reference
from orrery.run.trials.failures import LOSSES
from orrery.run.trials.layout import ClusterLayout

MOST_NAMED = 30  # objects that share a note about a field


def assumptions_of(
    application: OwnApplication, placements: Sequence[TriedPlacement], options: CheckOptions,
    findings: Sequence[CheckFinding], inventory: InputInventory,
) -> Iterator[str]:
    """Yields the sentences of the report's *Assumed* section."""
    if any(each.outcomes for each in placements):
        yield from _about_cluster(application, placements, options, findings)
        yield from _about_programs(application, placements[0].layout)
        yield from _about_disks(application)
        yield from _about_services(application, placements[0].layout)
    routine = inventory.routine
    for reason in dict.fromkeys(each.reason for each in routine):
        keys = dict.fromkeys(each.key for each in routine if each.reason == reason)
        is_for_all = len(keys) > 2 and keys.keys() == placements[0].layout.workloads.keys()
        names = few([*dict.fromkeys(map(short_name, keys))], MOST_NAMED)
        yield localized(
            "{reason} This applies to {names}.",
            reason=reason, names=localized("every workload") if is_for_all else names,
        )
    yield from application.assumptions
    for each in application.settings.accepted:
        entries = inventory.unchecked if each.cause == NOT_CHECKED else findings
        if not any(one.accepted == each.reason for one in entries):
            yield localized(
                "{place} lists a finding for {name} as accepted, but the check did not report that finding.",
                place=str(each.name.place), name=each.name.text,
            )


def _about_cluster(
    application: OwnApplication, placements: Sequence[TriedPlacement], options: CheckOptions,
    findings: Sequence[CheckFinding],
) -> Iterator[str]:
    """Says what was assumed about the nodes, autoscaling and drains."""
    layout = placements[0].layout
    if options.quick:
        yield localized("Only a sample of the failures was tried (--quick), so a passing result is less conclusive.")
    if not application.has_own_nodes:
        yield localized(
            "The cluster has room for every Pod: {nodes} nodes in {zones} zones, each with {cpu} CPUs and {memory} of "
            "memory to spare. Placements: {placements}.",
            cpu=application.config.workers[0].cpu, memory=application.config.workers[0].memory,
            nodes=len(layout.nodes), zones=len(layout.zones), placements=[
                localized("{number}: {text}", number=each.placement, text=placement_text(each.placement))
                for each in placements[:4]
            ],
        )
    if any(each.cause == "capacity" or not {*LOSSES}.isdisjoint(each.kinds) for each in findings):
        yield localized(
            "Nodes are neither added nor replaced automatically. If your cloud provider replaces dead nodes, that ends "
            "most outages that need manual repair in the simulation.",
        )
    stuck = (each for tried in placements for outcome in tried.outcomes for each in outcome.stuck)
    if any(each.obstacle == "not-evicted" for each in stuck) and any(each.effect.state == "stuck" for each in findings):
        yield localized(
            "A blocked drain waits indefinitely, as kubectl does. A managed upgrade gives up instead: EKS fails it "
            "after 15 minutes, and GKE overrides the budget after an hour.",
        )
    if scaled := [short_name(key) for key in application.autoscalers if not application.has_own_placement]:
        yield localized("These workloads run at their autoscaler's minimum replica count: {names}.", names=few(scaled))


def _about_programs(application: OwnApplication, layout: ClusterLayout) -> Iterator[str]:
    """Names the images whose start-up time was guessed."""
    plain, catalogue = dict(application.config.images.assumed.plain), Catalogue()
    defined = [each.name for each in application.config.images.catalogue if "startup" in each.keys]
    used = (repositories_in({"containers": each.template["spec"]["containers"]}) for each in layout.workloads.values())
    unknown = [
        name for name in dict.fromkeys(name for names in used for name in names) if name not in defined
        and (plain[name] == USUAL_STARTUP_NS if name in plain else catalogue.described(parse_reference(name)) is None)
    ]
    if unknown:
        yield localized(
            "Stand-ins replace the programs in {names}. A stand-in stops immediately and takes about a second to "
            "start. Starting takes longer if the container's probes have a delay (see the startup setting).",
            names=few([*dict.fromkeys(map(short_name, unknown))]),
        )


def _about_disks(application: OwnApplication) -> Iterator[str]:
    """Says what kind of volume the claims of each storage class have got."""
    classes = {name_of(obj): obj for obj in application.created if obj["kind"] == "StorageClass"}
    default = next((obj for obj in classes.values() if is_default_class(obj)), None)
    claims: dict[str, list[str]] = {}
    for obj in application.created:
        for claim in claims_in(obj):
            own = classes.get(class_of(claim)) if has_class(claim) else default
            if own and own.get("provisioner") == ZONAL_DISKS and not volume_name_of(claim):
                is_shared = any(mode.endswith("Many") for mode in dig(claim, "spec", "accessModes", default=()))
                claims.setdefault("shared" if is_shared else own["parameters"][REACH], []).append(name_of(obj))
    for reach, names in claims.items():
        yield localized(
            "The volumes of {names} are {kind}.", names=few([*dict.fromkeys(names)]),
            kind={
                "node": localized("local disks that never leave their node"),
                "zone": localized("zonal disks that attach to one node at a time"),
                "cluster": localized("disks that attach to one node at a time, in any zone"),
                "shared": localized("on a file server that never fails"),
            }[reach],
        )


def _about_services(application: OwnApplication, layout: ClusterLayout) -> Iterator[str]:
    """Says what it means for a Service to be up, and which workloads have none."""
    services = [each for each in layout.services.values() if not each.problem]
    if any(each.least_ready == 1 < sum(layout.workloads[key].wanted for key in each.workloads) for each in services):
        yield localized(
            "A Service counts as up as long as one of its Pods works, regardless of load (see the leastReady setting).",
        )
    if len({each.workloads for each in services}) > 1:
        yield localized(
            "A Service depends on exactly those Services that its Pods refer to (see the needs and doesNotNeed "
            "settings), and the cluster's DNS never fails.",
        )
    if names := [short_name(each.key) for each in services if application.backends_at(each.key)]:
        yield localized(
            "Ingress controllers and gateways never fail, and their own settings are not checked. Some take 30 s "
            "to stop using a Pod, so the Pods of these Services may need a longer preStop hook: {names}.",
            names=few(names),
        )
    if names := [
        each.name for key, each in layout.workloads.items()
        if each.wanted and not each.problem and not layout.services_of(key)
    ]:
        yield localized(
            "These workloads have no Service for clients, so only their drains, rollouts and placement were checked: "
            "{names}.",
            names=few(names),
        )
