"""Objects that the API server or kubectl would not accept."""

from collections.abc import Iterator

from orrery.check.defects.defect import Defect, certain, doubt
from orrery.check.input.application import OwnApplication
from orrery.check.phrases import NAMED, few, short_name
from orrery.kernel import localized
from orrery.machinery.objects import uid_of
from orrery.machinery.resources import by_kind
from orrery.machinery.validation import validate_create
from orrery.machinery.writing.defaults import apply_defaults
from orrery.run.trials.layout import ClusterLayout


def repeated_keys(application: OwnApplication, layout: ClusterLayout) -> Iterator[Defect]:
    """Lists the values that a repeated key has replaced. Helm accepts such a manifest, but stricter tools do not."""
    for key, (_, origin) in application.given.items():
        for name in origin.overridden[:NAMED]:
            yield doubt(application, key, "", localized(
                "the key {name} appears twice with different values, and only the last one was used", name=name[:100],
            ), f"repeated {name[:100]}")


def _invalid_extras(application: OwnApplication) -> Iterator[tuple[str, str]]:
    """Validates the CronJobs and autoscalers, which never reach the simulated API server, and yields their errors."""
    for key, obj in application.valid_objects("CronJob", "HorizontalPodAutoscaler").items():
        resource = by_kind(obj["apiVersion"], obj["kind"])
        if resource is None or resource.api_version != obj["apiVersion"] or uid_of(obj) or key in application.removed:
            continue
        if causes := validate_create(resource, apply_defaults(resource, obj)):
            yield key, "; ".join(f"{each.field}: {each.message}" for each in causes[:NAMED])


def rejected_objects(application: OwnApplication, layout: ClusterLayout) -> Iterator[Defect]:
    """Reports removed API versions, invalid objects and unknown fields."""
    for key, old in application.removed.items():
        kind, name = key.split("/")[1], short_name(key)
        sentence = localized(
            "{kind} {name} uses API version {version}, which was removed in Kubernetes {release}, so it cannot be "
            "applied.",
            kind=kind, name=name, version=old.version, release=old.release,
        )
        advice = localized(
            "Migrate it to {version}.", version=old.present
        ) if old.present else localized("The kind no longer exists.")
        yield certain(application, "removed-api", key, "apiVersion", sentence, advice)
    for key, message in {**application.invalid, **layout.refused, **dict(_invalid_extras(application))}.items():
        sentence = localized(
            "The API server rejects {kind} {name}: {message}",
            kind=key.split("/")[1], name=short_name(key),
            message=message if message.endswith("?") else f"{message.rstrip('.')[:600]}.",
        )
        advice = localized("The check continued without this object.")
        is_known = by_kind(application.document_of(key).get("apiVersion", ""), key.split("/")[1]) is not None
        yield certain(application, "invalid", key, "" if is_known else "kind", sentence, advice)
    for key, fields in application.unknown.items():
        sentence = localized(
            "{kind} {name} has fields that Kubernetes does not recognize, so kubectl rejects it: {fields}.",
            kind=key.split("/")[1], name=short_name(key), fields=few(fields),
        )
        advice = localized("Check their spelling and indentation. The check continued without these fields.")
        yield certain(application, "unknown-field", key, fields[0], sentence, advice, aspect=", ".join(sorted(fields)))
