"""Gives stand-ins to the programs that may have failed to start only because of what the check did to their input."""

import re
from collections.abc import Collection
from dataclasses import replace
from math import ceil

from orrery.check.input.application import OwnApplication
from orrery.check.input.placeholders import references_in
from orrery.check.input.pod_specs import containers_in, repositories_in, template_of
from orrery.check.input.programs import KILLING_PROBES, needs_the_server
from orrery.check.input.redaction.words import has_placeholder
from orrery.images.catalogue import STAND_IN_VARIABLE
from orrery.machinery.objects import Document, Object, deep_copy, dig, namespace_of
from orrery.machinery.workloads.commands import hook_sleep_s
from orrery.machinery.workloads.references import CONFIG_MAP
from orrery.run.trials.actions import key_with_kind
from orrery.run.trials.layout import ClusterLayout

_MARK = {"name": STAND_IN_VARIABLE, "value": "true"}
_PASSES = {"command": ["true"]}
_ONLY_LOGGED = re.compile(r"""\becho (?:[^|>;&`()\\]|>&2){0,500}+(?=[;&]|\\n)""")  # in the text of a Python list


def with_more_stand_ins(application: OwnApplication, layout: ClusterLayout) -> OwnApplication | None:
    """Returns the application to try next, or None if there is nothing more to replace. Single containers that have
    failed with a placeholder come first. Then come all images of the failing Pods that read a ConfigMap or Secret."""
    failing = {
        each.key: each for each in layout.workloads.values()
        if each.problem and each.key not in application.unchecked and each.nodes and all(each.nodes)
    }
    created = tuple(
        _with_replaced(application, obj, failing[key].failing) if (key := key_with_kind(obj)) in failing else obj
        for obj in application.created
    )
    if keys := [key_with_kind(new) for new, old in zip(created, application.created, strict=True) if new != old]:
        application = replace(application, created=created)
    else:
        plain = dict(application.config.images.assumed.plain)
        images = {
            key: found for key, each in failing.items() if any(references_in(each.template["spec"]))
            and (found := [name for name in repositories_in(each.template["spec"]) if name not in plain])
        }
        application, keys = application.with_stand_ins([name for each in images.values() for name in each]), [*images]
    failed_starts = {key: failing[key] for key in keys} | dict(application.failed_starts)
    return replace(application, failed_starts=failed_starts) if keys else None


def _with_replaced(application: OwnApplication, obj: Document, failing: Collection[str]) -> Document:
    """Returns a copy of a workload in which each failing container that sees a placeholder has lost one more part: its
    postStart command, or else its probes, or else its program. What remains still behaves as the user wrote it."""
    copy: Document = deep_copy(obj)
    plain = dict(application.config.images.assumed.plain)
    for container in containers_in((template_of(copy) or {})["spec"]):
        if container["name"] not in failing or not has_placeholder(_seen_by(application, copy, container)):
            continue
        is_plain = any(name in plain for name in repositories_in({"containers": [container]}))
        if parts := _passing_hook(container) or ({} if is_plain else _passing_probes(container)):
            container |= parts
        elif not is_plain and _MARK not in (variables := container.get("env") or ()):
            container["env"] = [*variables, dict(_MARK)]
    return copy


def _passing_hook(container: Object) -> Document:
    """Returns the field that reduces a postStart command to its delay, unless that is all it is."""
    if not (command := dig(container, "lifecycle", "postStart", "exec", "command")):
        return {}
    delay = ["sleep", str(ceil(hook_sleep_s(container, "postStart")))]
    hooks = container["lifecycle"] | {"postStart": {"exec": {"command": delay}}}
    return {} if command == delay else {"lifecycle": hooks}


def _passing_probes(container: Object) -> Document:
    """Returns the probes that can fail on a value, changed to wait only for the port, or to pass if they need none.
    A probe that names a port which its container lacks is a defect whatever the values are, so it stays."""
    passing, names = {}, [each.get("name") for each in container.get("ports") or ()]
    for field in ("readinessProbe", *KILLING_PROBES):
        probe = container.get(field) or {}
        port = dig(probe, "httpGet", "port") or dig(container, "ports", 0, "containerPort")
        is_defect = isinstance(port, str) and port not in names
        if not is_defect and ("httpGet" in probe or probe.get("exec", _PASSES) != _PASSES):
            handler = {"tcpSocket": {"port": port}} if port and needs_the_server(probe) else {"exec": _PASSES}
            passing[field] = {key: value for key, value in probe.items() if key not in ("httpGet", "exec")} | handler
    return passing


def _seen_by(application: OwnApplication, obj: Object, container: Object) -> str:
    """Returns a container's commands, variables and files as one text. Its files may come from the other containers
    that mount one of its volumes, so theirs are included. What it only prints to its log is left out."""
    def mounted(each: Object) -> set[str]:
        return {mount["name"] for mount in each.get("volumeMounts") or ()}

    template, own = template_of(obj) or {}, mounted(container)
    part = {
        "containers": [each for each in containers_in(template["spec"]) if each is container or own & mounted(each)],
        "volumes": template["spec"].get("volumes") or (),
    }
    maps = [
        application.document_of(f"{namespace_of(obj)}/{each.kind}/{each.name}").get("data")
        for each in references_in(part) if each.kind == CONFIG_MAP
    ]
    annotations = dig(template, "metadata", "annotations") if "metadata.annotations" in str(part) else None
    return _ONLY_LOGGED.sub("", str((part["containers"], maps, annotations)))
