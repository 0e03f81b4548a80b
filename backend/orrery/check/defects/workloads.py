"""Workloads that their own manifests keep from becoming ready."""

import re
from collections.abc import Iterator
from dataclasses import replace

from orrery.check.defects.defect import NEVER_RECOVERS, Defect, certain, doubt
from orrery.check.input.application import OwnApplication
from orrery.check.input.kinds import HELM_HOOK, deleted_by
from orrery.check.input.pod_specs import spec_path
from orrery.check.input.programs import KILLING_PROBES, needs_the_server
from orrery.check.phrases import duration_text
from orrery.kernel import localized
from orrery.machinery.objects import Object, annotations_of, dig, name_of, namespace_of
from orrery.machinery.workloads.commands import command_line
from orrery.machinery.workloads.references import CONFIG_MAP, SECRET, config_references
from orrery.run.diagnosis.blockages.blockage import Blockage
from orrery.run.trials.layout import ClusterLayout, PlacedWorkload

_NAMESPACE_OPTION = re.compile(r" (?:-n[ =]?|--namespace[ =])([a-z0-9][-a-z0-9]*)")
_GIVES_UP = re.compile(r"\|\| exit [1-9]\d*$")
_RETRIES = re.compile(r"[;\n]\s{0,80}do\s+(?:(?:sleep|echo) [^;\n|&]*[;\n]\s*){1,4}done$")
_CORRECT_IT = localized("Correct this and check again. Until then, no failure can be tried on this workload.")


def never_ready(application: OwnApplication, layout: ClusterLayout) -> Iterator[Defect]:
    """Reports the workloads whose diagnosis holds whatever their real programs do."""
    for key, workload in layout.workloads.items():
        if (found := workload.blockage) is None or key in application.unchecked:
            continue
        down = [each.key for each in layout.services_of(key) if each.workloads == (key,) and not workload.ready]
        if found.kind == "disk-attached":
            yield certain(application, "volume-deadlock", key, f"{spec_path(workload.document)}.volumes", localized(
                "{name} shares a ReadWriteOnce disk with a Pod on another node, so it never starts: {problem}.",
                name=workload.name, problem=workload.problem,
            ), localized("No fix was tried. Put the containers into one Pod, or use a ReadWriteMany volume."))
        elif "NodePorts" in found.refused_by and (rivals := port_rivals(workload, layout)):
            yield certain(application, "never-works", rivals[-1].key, "spec.template.spec.containers", localized(
                "The DaemonSets {names} need the same host port on the same nodes, so only one of them can run there.",
                names=[each.name for each in rivals],
            ), _CORRECT_IT)
        elif killed := killed_at_start(application, workload):
            container, probe, startup_ns = killed
            yield certain(application, "never-works", key, found.field.partition(probe)[0] + probe, localized(
                "The {probe} of {name} kills the container {container} before its declared start-up of {span} is "
                "over, so it restarts forever.",
                probe=probe, name=workload.name, container=container["name"], span=duration_text(startup_ns),
            ), localized("Give it a startupProbe that allows enough time."), down=down)
        elif not application.has_own_placement and _is_own_fault(application, workload, found):
            quota = f"{namespace_of(workload.document)}/ResourceQuota/{found.name}"  # it may refuse any of its users
            subject, path = (quota, "spec.hard") if found.kind == "quota" else (key, found.field)
            sentence = diagnosis_of(workload, found)
            yield certain(application, "never-works", subject, path, sentence, _CORRECT_IT, down=down)


def port_rivals(workload: PlacedWorkload, layout: ClusterLayout) -> list[PlacedWorkload]:
    """Returns the DaemonSets, including this one, that compete for a host port whatever labels the nodes have."""
    def claims(each: PlacedWorkload) -> set[str]:
        spec = each.template["spec"] if each.kind == "DaemonSet" else {}
        field = "containerPort" if spec.get("hostNetwork") else "hostPort"
        return {
            str((port[field], port.get("protocol"), port.get("hostIP"), spec.get("nodeSelector"), spec.get("affinity")))
            for container in spec.get("containers", ()) for port in container.get("ports") or () if port.get(field)
        }

    own = claims(workload)
    rivals = [each for each in layout.workloads.values() if own and own & claims(each)]
    return rivals if len(rivals) > 1 else []


def diagnosis_of(workload: PlacedWorkload, found: Blockage) -> str:
    """Words a diagnosis as a sentence about the workload, since the names of its Pods mean nothing to the user."""
    owner = workload.document if found.owner["kind"] == "Pod" else found.owner
    stuck = localized("has a Pod that never starts: {why}", why=workload.problem)
    return replace(found, owner=owner, path=(), text=found.text or stuck).sentence()


def killed_at_start(application: OwnApplication, workload: PlacedWorkload) -> tuple[Object, str, int] | None:
    """Returns the container that a probe kills during its declared start-up, the probe's field and that time."""
    found = workload.blockage
    for probe in KILLING_PROBES:
        if found is not None and probe in found.path and not _is_port_name(found):
            container = dig(found.owner, *found.path[: found.path.index(probe)])
            startup_ns = application.startups.get(workload.key, {}).get(container["name"])
            return (container, probe, startup_ns) if startup_ns and needs_the_server(container[probe]) else None
    return None


def _is_port_name(found: Blockage) -> bool:
    """Tells whether the diagnosis blames a probe for naming a port that its container does not have."""
    if found.path[-1:] != ("port",) or not isinstance(name := dig(found.owner, *found.path), str):
        return False
    return all(each.get("name") != name for each in dig(found.owner, *found.path[:-3], "ports", default=()))


def _is_own_fault(application: OwnApplication, workload: PlacedWorkload, found: Blockage) -> bool:
    """Tells whether a diagnosis depends neither on a stand-in nor on the cluster that the check has made up."""
    if found.kind in ("refused", "quota"):
        return found.kind == "refused" or application.has_own_nodes or not application.valid_objects("DaemonSet")
    if found.path[-1:] == ("image",):  # any other invalid name may be a placeholder for a build tool
        return str(dig(found.owner, *found.path)).endswith(":")
    if found.path[-1:] == ("key",):
        return _lacks_key(application, workload, found)
    is_unprobed = _is_port_name(found) and "livenessProbe" not in found.path  # that probe's error is ignored
    return is_unprobed or found.path[-1:] == ("runAsUser",) or "VolumeRestrictions" in found.refused_by


def _lacks_key(application: OwnApplication, workload: PlacedWorkload, found: Blockage) -> bool:
    """Tells whether a key is missing from the only definition of an object. An object that is empty, or that an
    operator manages, may be filled in later."""
    spec, path = workload.template["spec"], found.path[1 if found.owner["kind"] == "Pod" else 3 :]
    for each in (*config_references(spec, CONFIG_MAP), *config_references(spec, SECRET)):
        key = f"{namespace_of(workload.document)}/{each.kind}/{each.name}"
        if path[: len(each.path)] == each.path and application.document_of(key).get("data"):
            is_managed = any(repr(each.name) in str(obj) for obj in application.extras if "Secret" in obj["kind"])
            return not is_managed and all(other.subject != key for other in application.not_given)
    return False


def awaiting_deleted_jobs(application: OwnApplication, layout: ClusterLayout) -> Iterator[Defect]:
    """Reports init containers that wait for a Job which deletes itself or comes too late. The simulation cannot show
    this, because their stand-ins succeed."""
    jobs = [(job, deleted_by(job)) for job in application.valid_objects("Job").values()]
    for key, workload in layout.workloads.items() if jobs else ():
        for index, container in enumerate(workload.template["spec"].get("initContainers") or ()):
            line, path = command_line(container), f"{spec_path(workload.document)}.initContainers[{index}]"
            for job, how in (each for each in jobs if namespace_of(each[0]) == namespace_of(workload.document)):
                names_it = re.search(rf"\bjob[-\w.]*[/ ]{re.escape(name_of(job))}(?![-\w.])", line)
                is_elsewhere = any(each != namespace_of(job) for each in _NAMESPACE_OPTION.findall(line))
                if not names_it or is_elsewhere or "delete" in line or "wait" not in f"{container.get('image')} {line}":
                    continue
                if not how:
                    if "post-install" in annotations_of(job).get(HELM_HOOK, ""):
                        yield doubt(application, key, path, localized(
                            "its Pods wait for the hook {job}, which helm install --wait runs only once they are ready",
                            job=name_of(job),
                        ), name_of(job))
                    continue
                text = localized(
                    "the init container {container} waits for the Job {job}, which is deleted once it ends ({how})",
                    container=container["name"], job=name_of(job), how=how,
                )
                if _may_cope(line):
                    yield doubt(application, key, path, text)
                    continue
                finding = certain(application, "never-works", key, path, localized(
                    "Replacement Pods of {name} never start: {text}.", name=workload.name, text=text,
                ), localized("Keep the Job, or wait for its result instead."), aspect=container["name"])
                services = tuple(each.key for each in layout.services_of(key) if not each.problem)
                yield replace(finding, services=services, effect=NEVER_RECOVERS)


def _may_cope(line: str) -> bool:
    """Tells whether a script may get by without a Job, by carrying on or by creating the Job itself."""
    ending = _RETRIES if re.search(r"\b(?:until|while !) ", line) else _GIVES_UP
    return re.search(r"[|;\n]| (?:apply|create) ", ending.sub("", line.strip())) is not None
