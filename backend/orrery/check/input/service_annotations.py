"""Annotations that tell the simulation what Secrets and the Check document say about each Service."""

from collections.abc import Iterator, Sequence

from orrery.check.input.placeholders import references_in
from orrery.check.input.pod_specs import selects, template_of
from orrery.check.input.secrets import values_of
from orrery.check.input.settings import CheckSettings
from orrery.machinery.objects import Document, Object, annotations_of, key_of, name_of, namespace_of
from orrery.run.facts.reach.service import NEEDS, NEEDS_NOT
from orrery.run.facts.traffic.named_services import addresses_in, services_at, stores_among
from orrery.run.trials.services import LEAST_READY


def annotate_services(
    objects: Sequence[Document], secrets: Sequence[Object], settings: CheckSettings
) -> list[Document]:
    """Returns the objects with their Services annotated. `secrets` still have their real values. Raises UnusableInput
    if the settings use a name that is not in the input."""
    services = {key_of(obj): obj for obj in objects if obj["kind"] == "Service"}
    said: dict[tuple[str, str], dict[str, None]] = {}
    for key, needed in _named_in_secrets(objects, secrets, services):
        said.setdefault((key, NEEDS), {})[needed] = None
    for annotation, pairs in ((NEEDS, settings.needs), (NEEDS_NOT, settings.does_not_need)):
        for name, other in pairs:
            for key in name.among(services, "Service"):
                said.setdefault((key, annotation), {}).update(dict.fromkeys(other.among(services, "Service")))
    for name, count in settings.least_ready:
        said |= {(key, LEAST_READY): {str(count): None} for key in name.among(services, "Service")}
    for (key, annotation), values in said.items():
        services[key] = annotated(services[key], annotation, ",".join(values))
    return [services[key_of(obj)] if obj["kind"] == "Service" else obj for obj in objects]


def annotated(obj: Object, annotation: str, value: str) -> Document:
    """Returns a copy of an object with one more annotation."""
    return {**obj, "metadata": {**obj["metadata"], "annotations": {**annotations_of(obj), annotation: value}}}


def _named_in_secrets(
    objects: Sequence[Object], secrets: Sequence[Object], services: dict[str, Document]
) -> Iterator[tuple[str, str]]:
    """Yields pairs of Services in which the first one's Pods read a Secret that names the second."""
    named: dict[tuple[str, str], list[tuple[str, str]]] = {}
    for secret in secrets:
        namespace = str(namespace_of(secret))
        for key, value in values_of(secret):
            found = (name for each in addresses_in(f"{key}={value}") for name in services_at(each.host, namespace))
            named.setdefault((namespace, name_of(secret)), []).extend((key, name) for name in found if name in services)
    for obj in objects if any(named.values()) else ():
        if (template := template_of(obj)) is None:
            continue
        needed = [
            (key, name) for each in references_in(template["spec"]) if each.kind == "Secret"
            for key, name in named.get((namespace_of(obj), each.name), ()) if key in each.keys or not each.keys
        ]
        stores = stores_among((setting, services[name]) for setting, name in needed)
        for key in (key for key, service in services.items() if needed and selects(service, obj)):
            yield from ((key, stores.get(name, name)) for _, name in needed)
