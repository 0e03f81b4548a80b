"""The steps that turn texts into an application. Each step returns a new application."""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace

from orrery.check.input import dump, storage
from orrery.check.input.application import OwnApplication, in_order
from orrery.check.input.applied_fixes import (
    has_patches,
    saved_fixes,
    with_patched_dump,
    with_patched_manifests,
)
from orrery.check.input.clusters import check_size, with_cluster
from orrery.check.input.documents import GivenObject, SourceText, UnusableInput, read_texts
from orrery.check.input.given_objects import in_present_version, with_objects
from orrery.check.input.kinds import unread_kind
from orrery.check.input.placeholders import placeholders_for
from orrery.check.input.places import CoverageEntry, FilePlace
from orrery.check.input.pod_specs import (
    WORKLOAD_KINDS,
    adapt,
    for_stand_ins,
    longest_wait_s,
    repositories_in,
    template_of,
)
from orrery.check.input.programs import with_defined_images, with_patient_probes, with_startups
from orrery.check.input.redaction.redactor import Redactor
from orrery.check.input.routes import routes_in
from orrery.check.input.selection import SelectedObjects, select_objects
from orrery.check.input.service_annotations import annotate_services
from orrery.check.input.settings import CHECK_TYPE, CheckSettings, check_acceptances, read_settings
from orrery.check.input.stores import with_stores
from orrery.check.phrases import few
from orrery.cluster import ClusterConfig, default_config
from orrery.kernel import SECOND, localized
from orrery.machinery.objects import Object, dig, name_of, namespace_of, put, uid_of
from orrery.records.checks import FixToApply
from orrery.run.trials.actions import key_with_kind

LONGEST_WAIT_S = 2 * 3600  # a longer delay in a Pod's spec is not waited for


def prepare(
    name: str, texts: Iterable[SourceText], config: ClusterConfig | None = None, applied: Sequence[FixToApply] = ()
) -> OwnApplication:
    """Reads an input and prepares it for simulation. `config` is the cluster for an input without Nodes. Raises
    UnusableInput."""
    saved: list[SourceText] = []

    def manifests() -> Iterator[SourceText]:
        for source in texts:
            if has_patches(source):
                saved.append(source)
            else:
                yield source

    reading = read_texts(manifests())
    patches = [each.document for each in read_texts(saved).objects]
    checks, images, found, unread = _by_purpose(reading.objects)
    check_size([each.document for each in found])
    application = OwnApplication(
        name, config or default_config(), read_settings(checks), assumptions=(*reading.assumptions,),
        files=(*reading.files, *(CoverageEntry(each.name, "checked", "", FilePlace(each.name, 1)) for each in saved)),
        unchecked_paths=(*reading.unchecked,), not_given=(*unread,),
    )
    definitions = map(str, (*(each.document for each in images), *application.config.images.catalogue))
    redactor = Redactor([*(in_present_version(obj) for obj, _ in found), *patches], definitions)
    application = with_objects(application, found, redactor)
    applied = (*saved_fixes((*map(redactor.redacted, patches),)), *applied)
    application = with_patched_manifests(application, applied)
    check_acceptances(application.settings, application.given)
    application, selected = select_objects(application, reading.kinds)
    if not any(obj["kind"] in WORKLOAD_KINDS for obj in selected.main):
        application = _without_workloads(application)
    application, main = with_stores(application, selected.main)
    secrets = [
        put(obj, "metadata", "namespace", value=namespace_of(obj) or application.usual_namespace)
        for obj, _ in found if obj["kind"] == "Secret"
    ]
    selected = selected._replace(main=annotate_services(main, secrets, application.settings))
    application = _deployable(application, selected, is_configured=config is not None)
    application = replace(application, routes=routes_in(application.valid_objects(), application.usual_namespace))
    if saved:
        application = application.assuming(localized(
            "The patches in {files} were applied for this check. The patches will not reach your cluster until you "
            "add them to your manifests.",
            files=few([each.name for each in saved]),
        ))
    return with_patched_dump(with_defined_images(application, images), applied)


def _by_purpose(
    objects: Sequence[GivenObject],
) -> tuple[list[GivenObject], list[GivenObject], list[GivenObject], list[CoverageEntry]]:
    """Separates Check documents, Orrery's other documents, objects to decode, and objects that are only counted."""
    checks, images, found, unread = list[GivenObject](), list[GivenObject](), [], []
    for each in objects:
        obj = each.document
        if obj["apiVersion"].startswith("orrery.dev/"):
            (checks if (obj["apiVersion"], obj["kind"]) == CHECK_TYPE else images).append(each)
        elif treatment := unread_kind(obj):
            key = f"{namespace_of(obj) or ''}/{obj['kind']}/{dig(obj, 'metadata', 'name', default='')}"
            unread.append(CoverageEntry(key, *treatment, each.origin.place_of()))
        else:
            found.append(each)
    return checks, images, found, unread


def _without_workloads(application: OwnApplication) -> OwnApplication:
    """Prepares for a report that only says what is wrong or was left out. Raises UnusableInput if there is nothing to
    say."""
    if not application.given and not application.unchecked_paths:
        raise UnusableInput(localized(
            "{name} has no Deployment, StatefulSet, DaemonSet or Pod, so there is nothing to check",
            name=application.name,
        ))
    return replace(application, has_workloads=False, settings=CheckSettings(severities=application.settings.severities))


def _deployable(application: OwnApplication, selected: SelectedObjects, *, is_configured: bool) -> OwnApplication:
    """Adapts the selected copies to the simulated cluster and adds what they lack. Objects with a UID are stored from
    the start, and the others are created."""
    objects, late, extras = selected
    known = {key_with_kind(obj): obj for obj in objects}
    added = placeholders_for([*objects, *extras], known)
    application = application.assuming(*_placeholder_notes(added))
    profiles = dig(application.config.scheduler, "profiles", default=())
    schedulers = ["default-scheduler", *(each.get("schedulerName", "") for each in profiles)]
    wait_s = 0
    for obj in (*objects, *extras):
        storage.use_own_storage(obj)
        if (template := template_of(obj)) is not None:
            spec = template["spec"]
            adapt(spec, schedulers)
            wait_s = max(wait_s, longest_wait_s(obj, spec))
    application = replace(application, longest_wait_ns=min(LONGEST_WAIT_S, wait_s) * SECOND)
    added += storage.missing_storage(objects, known)
    nodes = [obj for obj in objects if obj["kind"] == "Node"]
    objects = [obj for obj in objects if obj["kind"] != "Node"]
    application = with_cluster(application, nodes, [*objects, *late], is_configured=is_configured)
    application = with_startups(application, objects)
    objects = [with_patient_probes(application, obj) for obj in objects]
    stored, replaced = [obj for obj in objects if uid_of(obj)], list[str]()
    if application.has_own_placement:
        for template in filter(None, map(template_of, objects)):
            for_stand_ins(template["spec"])
            replaced += repositories_in(template["spec"])
        stored, added = [*stored, *added], []
    return replace(
        application, config=application.config.replace(objects=(*dump.as_stored(stored),)), late=(*late,),
        created=(*in_order(dump.without_state(obj) for obj in (*added, *objects) if not uid_of(obj)),),
        extras=(*extras,),
    ).with_stand_ins(replaced)


def _placeholder_notes(added: Sequence[Object]) -> Iterator[str]:
    """Yields an assumption that names the objects replaced by placeholders, if there are any."""
    if names := [
        f"{obj['kind']} {name_of(obj)}" for obj in added if obj["kind"] in ("ConfigMap", "Secret", "PriorityClass")
    ]:
        yield localized(
            "The input lacks {names}. The check uses placeholders instead, so it misses any references to Services in "
            "the real objects.",
            names=few(names),
        )
