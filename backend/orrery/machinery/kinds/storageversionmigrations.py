"""StorageVersionMigrations: stored objects of one kind are written again, with today's version and encryption."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from orrery.machinery.digits import is_decimal
from orrery.machinery.objects import Document, condition_is_true, conditions_of, dig, name_of
from orrery.machinery.resource import Resource, status_of
from orrery.machinery.serving.columns import NAME, Column
from orrery.machinery.validation import names, statuses
from orrery.machinery.validation.causes import IMMUTABLE, invalid, required, same_spec
from orrery.machinery.wire import StatusCause
from orrery.machinery.writing.strategy import ALL_METADATA, Strategy

RUNNING, SUCCEEDED, FAILED = "Running", "Succeeded", "Failed"


def migrated(obj: Mapping[str, Any]) -> str:
    """The kind whose objects are migrated: ``deployments.apps``."""
    return ".".join(filter(None, (dig(obj, "spec", "resource", part, default="") for part in ("resource", "group"))))


def _state(obj: Mapping[str, Any]) -> str:
    true = [one.get("type") for one in conditions_of(obj) if one.get("status") == "True"]
    return next((str(kind) for kind in reversed(true) if kind in (RUNNING, SUCCEEDED, FAILED)), "Unknown")


def _validate(obj: Mapping[str, Any]) -> list[StatusCause]:
    path, wanted = "spec.resource", dig(obj, "spec", "resource", default={})
    plural, group = str(wanted.get("resource") or ""), str(wanted.get("group") or "")
    if not plural:
        causes = [required(f"{path}.resource", "resource is required to be set")]
    else:
        causes = [invalid(f"{path}.resource", plural, problem) for problem in names.dns_1035(plural)]
    return causes + [invalid(f"{path}.group", group, problem) for problem in names.subdomain(group) if group]


class MigrationStrategy(Strategy):
    """Validates status updates: a migration that has ended cannot change its result."""

    kept_by_status = ALL_METADATA

    def check_status(self, new: Document, old: Document) -> list[StatusCause]:
        causes, conditions = super().check_status(new, old), conditions_of(new)
        known, version = (str(dig(obj, "status", "resourceVersion", default="")) for obj in (old, new))
        if version and not is_decimal(version):
            causes.append(invalid("status.resourceVersion", version, "resource version is not well formed"))
        if known and known != version:
            causes.append(invalid("status.resourceVersion", version, IMMUTABLE))
        if condition_is_true(new, SUCCEEDED) and condition_is_true(new, FAILED):
            why = "Both success and failed conditions cannot be true at the same time"
            causes.append(invalid("status.conditions", conditions, why))
        for kind, word in ((SUCCEEDED, "Success"), (FAILED, "Failed")):
            if condition_is_true(old, kind) and not condition_is_true(new, kind):
                why = f"{word} condition cannot be set to false once it is true"
                causes.append(invalid("status.conditions", conditions, why))
        return causes


STORAGEVERSIONMIGRATIONS = Resource(
    group="storagemigration.k8s.io",
    version="v1",
    plural="storageversionmigrations",
    singular="storageversionmigration",
    kind="StorageVersionMigration",
    namespaced=False,
    subresources=(status_of("StorageVersionMigration"),),
    validate=_validate,
    validate_update=same_spec,
    validate_status=statuses.common_conditions,
    columns=(NAME, Column("Resource", "Fully qualified resource to migrate."), Column("Status", "How far it is.")),
    cells=lambda obj, now_s: [name_of(obj), migrated(obj), _state(obj)],
    strategy=MigrationStrategy,
)
