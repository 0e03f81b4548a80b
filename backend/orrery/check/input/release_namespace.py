"""The namespace of the objects that name none. `helm template -n` writes it into only some objects, if any."""

import re
from collections.abc import Iterator, Mapping, Sequence

from orrery.check.input.application import OwnApplication
from orrery.check.input.documents import GivenObject
from orrery.check.input.placeholders import account_of, references_in
from orrery.check.input.pod_specs import WORKLOAD_KINDS, template_of
from orrery.check.input.routes import routes_in
from orrery.check.input.secrets import values_of
from orrery.machinery.objects import Object, dig, labels_of, namespace_of

_FULL_NAME = re.compile(r"(?<![-\w])([-a-z0-9]{1,63})\.([a-z0-9][-a-z0-9]{0,62})\.svc\b")


def guessed_namespace(application: OwnApplication, found: Sequence[GivenObject]) -> str:
    """Returns the namespace that the first conclusive clue points to, or "" to keep the objects in "default".
    `application` has them in "default", and `found` has them as they were written."""
    objects = application.valid_objects()
    keys = (f"default/{obj['kind']}/{dig(obj, 'metadata', 'name')}" for obj, _ in found if not namespace_of(obj))
    bare = {key: objects[key] for key in keys if key in objects}
    if not bare and not any(key[0] == "/" for key in routes_in(objects, "")):
        return ""
    workloads = application.valid_objects(*WORKLOAD_KINDS)
    clues = (
        map(namespace_of, workloads.values()), _by_references(objects, bare), _by_release(workloads, bare),
        _by_addresses(objects, bare, found),
    )
    return next((each.pop() for each in map(set, clues) if len(each) == 1 and "default" not in each), "")


def _by_references(objects: Mapping[str, Object], bare: Mapping[str, Object]) -> Iterator[str]:
    """Yields the namespaces that have something which the Pods need and "default" lacks."""
    specs = (template["spec"] for template in map(template_of, bare.values()) if template is not None)
    needed = {f"{each.kind}/{each.name}" for spec in specs for each in (*references_in(spec), account_of(spec))}
    for namespace, _, path in (key.partition("/") for key in objects):
        if path in needed and path != "ServiceAccount/default" and f"default/{path}" not in objects:
            yield namespace


def _by_release(workloads: Mapping[str, Object], bare: Mapping[str, Object]) -> Iterator[str]:
    """Yields the namespaces of the other workloads that are labelled with the same Helm release."""
    def release_of(obj: Object) -> str:
        return labels_of(obj).get("app.kubernetes.io/instance") or labels_of(obj).get("release", "")

    releases = {release_of(obj) for key, obj in workloads.items() if key in bare} - {""}
    others = (namespace_of(obj) for key, obj in workloads.items() if key not in bare and release_of(obj) in releases)
    yield from (each for each in others if each != "kube-system")


def _by_addresses(
    objects: Mapping[str, Object], bare: Mapping[str, Object], found: Sequence[GivenObject]
) -> Iterator[str]:
    """Yields the namespaces in addresses such as db.shop.svc, where db is a Service without a namespace."""
    secrets = (value for obj, _ in found if obj["kind"] == "Secret" for _, value in values_of(obj))
    written = (str(obj) for obj, _ in found if f"default/{obj['kind']}/{dig(obj, 'metadata', 'name')}" in bare)
    for text in (each for each in (*written, *secrets) if ".svc" in each):
        for name, namespace in _FULL_NAME.findall(text):
            is_elsewhere = namespace != "default" and f"{namespace}/Service/{name}" in objects
            is_alias = dig(bare.get(f"default/Service/{name}"), "spec", "externalName")
            if f"default/Service/{name}" in bare and not is_elsewhere and not is_alias:
                yield namespace
