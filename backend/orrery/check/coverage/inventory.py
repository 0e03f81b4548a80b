"""The account of every object in the input: checked, irrelevant to availability, or not checked and why."""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from orrery.check.causes import NOT_CHECKED
from orrery.check.coverage.blind_spots import blind_spots, lucky_passes
from orrery.check.defects.defect import Defect, doubt
from orrery.check.defects.workloads import diagnosis_of
from orrery.check.failure_trials import TriedPlacement
from orrery.check.fields.notes import FieldNote, field_notes
from orrery.check.findings.symptoms import budgets_of
from orrery.check.input.application import OwnApplication, service_key
from orrery.check.input.kinds import RUNS_ONCE, is_hook, treatment_by_kind
from orrery.check.input.places import CoverageEntry, FilePlace, Treatment, UncheckedPart
from orrery.check.input.routes import mappings_at
from orrery.check.phrases import failure_text
from orrery.check.report import CheckFinding, ServiceRow
from orrery.kernel import localized
from orrery.machinery.objects import Object, controller_of, dig, namespace_of
from orrery.run.facts.traffic.named_services import MEMBER_OF
from orrery.run.trials.actions import key_with_kind
from orrery.run.trials.layout import ClusterLayout, PlacedWorkload
from orrery.run.trials.services import PlacedService

_CHECKED = Treatment("checked")
_NO_READY_PODS = Treatment("not-checked", localized("its Pods could not be tested"))


class InputInventory(NamedTuple):
    """`workloads` is the number that were checked. `routine` are notes on fields that most workloads have."""

    objects: tuple[CoverageEntry, ...]
    unchecked: tuple[UncheckedPart, ...]
    workloads: int
    routine: tuple[FieldNote, ...]


def inventory_of(
    application: OwnApplication, placements: Sequence[TriedPlacement], defects: Sequence[Defect],
    findings: Sequence[CheckFinding], rows: Sequence[ServiceRow],
) -> InputInventory:
    """Accounts for every object, and lists the files, objects, fields and failures that were not checked."""
    layout = placements[0].layout
    treatments = _treatments(application, placements, [each for each in defects if isinstance(each, CheckFinding)])
    entries = [CoverageEntry(key, *each, _place(application, layout, key)) for key, each in treatments.items()]
    owners = {key: treatments.get(_owner_of(obj)) for key, obj in application.valid_objects().items()}
    owned = {key for key, owner in owners.items() if owner == treatments[key]}
    checked = [each.subject for each in entries if each.status == "checked" and each.subject in application.given]
    notes = [*field_notes(application.valid_objects(), (k for k in checked if k not in owned), application.startups)]
    reported = {(each.subject, each.path) for each in findings}
    reported |= {(each.subject, each.aspect) for each in defects}
    notes = [each for each in notes if (each.key, each.path) not in reported]
    aspects = (
        *_failed_starts(application, layout),
        *lucky_passes(application, placements, findings),
        *(each for each in defects if isinstance(each, UncheckedPart)), *blind_spots(application, layout, rows),
        *(doubt(application, each.key, each.path, each.reason) for each in notes if not each.is_routine),
    )
    doubted = {each.subject for each in aspects}  # such as a hook, which then counts as partly checked
    entries = [
        CoverageEntry(each.subject, *_CHECKED, each.place) if each.status == "irrelevant" and each.subject in doubted
        else each for each in entries
    ]
    unchecked = (
        *application.unchecked_paths,
        *(UncheckedPart(each.subject, each.reason, each.place) for each in entries
          if each.status == "not-checked" and each.subject not in owned),
        *(UncheckedPart(each.subject, each.reason, each.place, each.place.file * (each.subject in application.given))
          for each in application.not_given if each.status == "not-checked"),
        *_untried_failures(application, placements),
        *aspects,
    )
    return InputInventory(
        (*(each for each in entries if each.subject in application.given), *application.not_given),
        tuple(_with_acceptance(application, each) for each in dict.fromkeys(unchecked)),
        sum(treatments[key].status == "checked" for key in layout.workloads),
        tuple(each for each in notes if each.is_routine),
    )


def _failed_starts(application: OwnApplication, layout: ClusterLayout) -> Iterator[UncheckedPart]:
    """Yields the workloads that became ready only once stand-ins had replaced their programs."""
    for key, failed in application.failed_starts.items():
        if key in layout.workloads and not layout.workloads[key].problem:
            yield doubt(application, key, "", localized(
                "it was checked with stand-ins after it failed to start, possibly only because values were replaced "
                "by placeholders or because of the limits of the simulation: {reason}",
                reason=diagnosis_of(failed, failed.blockage) if failed.blockage else failed.problem,
            ), "start")


def _with_acceptance(application: OwnApplication, part: UncheckedPart) -> UncheckedPart:
    """Marks an entry that the Check document accepts."""
    for each in application.settings.accepted:
        if each.cause == NOT_CHECKED and each.name.matches(part.subject) and each.aspect in (None, part.aspect):
            reason = localized("{reason} (accepted: {why})", reason=part.reason, why=each.reason)
            return part._replace(reason=reason, accepted=each.reason)
    return part


def _place(application: OwnApplication, layout: ClusterLayout, key: str) -> FilePlace:
    """Locates an object. An owner that is missing from a dump is located at one of its Pods."""
    is_missing = key not in application.given and key in layout.workloads
    return application.place_of(key_with_kind(layout.workloads[key].document) if is_missing else key)


def _owner_of(obj: Object) -> str:
    """Returns the key of the owner of an exported Pod or ReplicaSet, which shares that owner's treatment."""
    owner = controller_of(obj) if obj["kind"] in ("Pod", "ReplicaSet") and dig(obj, "metadata", "uid") else None
    return f"{namespace_of(obj)}/{owner.get('kind')}/{owner.get('name')}" if owner else ""


def _treatments(
    application: OwnApplication, placements: Sequence[TriedPlacement], findings: Sequence[CheckFinding]
) -> dict[str, Treatment]:
    """Decides the treatment of each object. Whatever did not work in some placement was not checked, unless a finding
    says why."""
    explained = {
        key for each in findings if each.cause in ("never-works", "volume-deadlock")
        for key in (each.subject, *map(service_key, each.services))
    }
    found: dict[str, Treatment] = {}
    for key, treatment in (each for tried in placements for each in _simulated(application, tried.layout, explained)):
        found[key] = treatment if found.get(key, _CHECKED) == _CHECKED else found[key]
    for key in (*application.invalid, *placements[0].layout.refused):
        found[key] = _not_checked(localized("the API server rejects it"))
    found |= application.left_out
    for key, obj in sorted(application.valid_objects().items(), key=lambda each: each[1]["kind"] == "Pod"):
        found[key] = found.get(key) or found.get(_owner_of(obj)) or _of_other(application, key, obj)
    return found


def _not_checked(reason: str) -> Treatment:
    """Returns the treatment of an object that was not checked for this reason."""
    return Treatment("not-checked", reason)


def _simulated(
    application: OwnApplication, layout: ClusterLayout, explained: set[str]
) -> Iterator[tuple[str, Treatment]]:
    """Yields the treatment of the workloads, Services and budgets of one placement."""
    covered: dict[str, list[PlacedWorkload]] = {}
    for key, workload in layout.workloads.items():
        yield key, _CHECKED if key in explained else _of_workload(application, layout, workload)
        for budget in budgets_of(workload, layout):
            covered.setdefault(key_with_kind(budget), []).append(workload)
    for name, service in layout.services.items():
        is_checked = service_key(name) in explained or not service.problem
        yield service_key(name), _CHECKED if is_checked else _of_silent_service(service, layout)
    yield from ((service_key(name), _of_side_service(each)) for name, each in layout.set_aside.items())
    for key, workloads in covered.items():
        is_tried = application.has_own_placement or not any(each.problem for each in workloads)
        yield key, _CHECKED if is_tried else _NO_READY_PODS


def _of_workload(application: OwnApplication, layout: ClusterLayout, workload: PlacedWorkload) -> Treatment:
    """Returns the treatment of a workload that has no finding about its start."""
    is_simulated = not application.has_own_placement and workload.key not in application.unchecked
    if (found := workload.blockage) and found.kind == "field" and is_simulated:
        return _not_checked(localized(
            "it never became ready, possibly because of a stand-in or missing input. {diagnosis}",
            diagnosis=diagnosis_of(workload, found),
        ))
    is_ordered = dig(workload.document, "spec", "podManagementPolicy") == "OrderedReady"
    if is_simulated and is_ordered and 0 < len(workload.nodes) < workload.wanted:
        return _not_checked(localized(
            "{problem}; with podManagementPolicy: OrderedReady, this Pod's later peers are never created",
            problem=workload.problem,
        ))
    if workload.problem or workload.wanted:
        return _not_checked(workload.problem) if workload.problem else _CHECKED
    if workload.kind == "DaemonSet":
        return _not_checked(localized("no simulated node matches its Pods"))
    if (services := layout.services_of(workload.key)) and not any(each.problem for each in services):
        return Treatment("irrelevant", localized("it is scaled to zero, and other workloads back its Services"))
    return _not_checked(localized("it is scaled to zero"))


def _of_silent_service(service: PlacedService, layout: ClusterLayout) -> Treatment:
    """Returns the treatment of a Service that did not answer even before any failure."""
    if any(layout.workloads[each].problem for each in service.workloads):
        return _NO_READY_PODS
    if service.workloads:
        return _not_checked(service.problem)
    selector = [f"{label}={value}" for label, value in service.spec["selector"].items()]
    return _not_checked(localized("{problem} ({selector})", problem=service.problem, selector=selector))


def _of_side_service(service: PlacedService) -> Treatment:
    """Returns the treatment of a Service that was set aside because it has no clients."""
    if store := dig(service.document, "metadata", "annotations", MEMBER_OF):
        return Treatment("checked", localized("as part of {name}", name=store))
    if service.selects_one_member:
        return _not_checked(localized(
            "it selects only the Pod {pod}, so it is down whenever that Pod restarts, but nothing in the input uses it",
            pod=service.member,
        ))
    if not service.spec.get("ports"):
        return Treatment("irrelevant", localized("it only gives its Pods names"))
    return Treatment("irrelevant", localized("it only exposes metrics"))


def _of_other(application: OwnApplication, key: str, obj: Object) -> Treatment:
    """Returns the treatment of an object for which no placement has a result."""
    kind = obj["kind"]
    if key in application.removed and obj["apiVersion"] == application.removed[key].version:
        return _not_checked(localized("its API version was removed"))
    if key in application.routes or key in application.autoscalers.values():
        return _CHECKED
    if kind == "ReferenceGrant" and all(each.get("kind") == "Service" for each, _ in mappings_at(obj, "spec.to.*")):
        return _CHECKED
    if (by_kind := treatment_by_kind(obj)) != _CHECKED:
        return by_kind
    if kind in ("Job", "CronJob"):
        return RUNS_ONCE if is_hook(obj) else _not_checked(_about_job(obj))
    reason = {
        "Service": localized("it leads to addresses that the simulation does not manage"),
        "PodDisruptionBudget": localized("its selector matches no workload in the input, so it protects nothing here"),
        "HorizontalPodAutoscaler": localized("its scaleTargetRef names no workload that was simulated"),
        "Pod": "" if _owner_of(obj) else localized("it exited before any failure was tried"),
    }.get(kind)
    return _not_checked(reason) if reason else _CHECKED


def _about_job(obj: Object) -> str:
    """Says what was not tested about a Job or CronJob."""
    spec = dig(obj, "spec", "jobTemplate", "spec") or obj.get("spec") or {}
    if spec.get("backoffLimit") == 0 and "DisruptionTarget" not in str(spec.get("podFailurePolicy")):
        return localized(
            "Jobs are not tested, but with backoffLimit: 0, a single eviction makes this one fail for good",
        )
    return localized("the check does not test whether Jobs finish, overlap or survive an eviction")


def _untried_failures(application: OwnApplication, placements: Sequence[TriedPlacement]) -> Iterator[UncheckedPart]:
    """Yields the failures that could not be tried or finished."""
    reasons: dict[str, str] = {
        each.failure.id: localized(
            "the check could not finish simulating what happens when {when}: {problem}",
            when=failure_text(each.failure), problem=each.stopped,
        ) for tried in placements for each in tried.outcomes if each.stopped
    }
    if not application.knows_budgets:
        reasons["drain, upgrade"] = localized(
            "the input was exported without disruption budgets; use the command in the guide to include them",
        )
    if len(placements[0].layout.zones) < 2:
        reasons["lose-zone"] = localized("the nodes do not span multiple zones")
    return (UncheckedPart(name, reason, application.place_of(""), about="failure") for name, reason in reasons.items())
