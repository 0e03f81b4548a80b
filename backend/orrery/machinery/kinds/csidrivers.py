"""CSIDrivers."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from orrery.machinery.objects import Document, name_of
from orrery.machinery.resource import Resource
from orrery.machinery.serving.columns import AGE, NAME, UNKNOWN, UNSET, Cells, Column, age
from orrery.machinery.validation.causes import duplicate, invalid, not_supported, unchanged
from orrery.machinery.wire import StatusCause
from orrery.machinery.writing.defaults import part_of, set_defaults
from orrery.machinery.writing.strategy import Strategy

FS_GROUP_POLICIES = ("File", "None", "ReadWriteOnceWithFSType")
LIFECYCLE_MODES = ("Persistent", "Ephemeral")
SHORTEST_TOKEN_S, LONGEST_TOKEN_S = 600, 1 << 32
SHORTEST_UPDATE_S = 10


def _fill_defaults(driver: Document) -> None:
    set_defaults(
        part_of(driver, "spec"),
        attachRequired=True,
        podInfoOnMount=False,
        storageCapacity=False,
        fsGroupPolicy="ReadWriteOnceWithFSType",
        volumeLifecycleModes=["Persistent"],
        requiresRepublish=False,
        seLinuxMount=False,
        preventPodSchedulingIfMissing=False,
    )


def _validate(obj: Mapping[str, Any]) -> list[StatusCause]:
    spec = obj.get("spec") or {}
    policy, modes = spec.get("fsGroupPolicy"), spec.get("volumeLifecycleModes") or ()
    causes = [] if policy in FS_GROUP_POLICIES else [not_supported("spec.fsGroupPolicy", policy, FS_GROUP_POLICIES)]
    audiences: list[str] = []
    for index, request in enumerate(spec.get("tokenRequests") or ()):
        path, audience = f"spec.tokenRequests[{index}]", request.get("audience", "")
        if audience in audiences:
            causes.append(duplicate(f"{path}.audience", audience))
            continue
        audiences.append(audience)
        lasts_s = request.get("expirationSeconds")
        if lasts_s is not None and lasts_s < SHORTEST_TOKEN_S:
            detail = "may not specify a duration less than 10 minutes"
            causes.append(invalid(f"{path}.expirationSeconds", lasts_s, detail))
        elif lasts_s is not None and lasts_s > LONGEST_TOKEN_S:
            detail = "may not specify a duration larger than 2^32 seconds"
            causes.append(invalid(f"{path}.expirationSeconds", lasts_s, detail))
    causes += [
        not_supported("spec.volumeLifecycleModes", mode, LIFECYCLE_MODES)
        for mode in modes if mode not in LIFECYCLE_MODES
    ]
    period_s = spec.get("nodeAllocatableUpdatePeriodSeconds")
    if period_s is not None and period_s < SHORTEST_UPDATE_S:
        detail = f"must be greater than or equal to {SHORTEST_UPDATE_S} seconds"
        causes.append(invalid("spec.nodeAllocatableUpdatePeriodSeconds", period_s, detail))
    in_secrets = spec.get("serviceAccountTokenInSecrets")
    if in_secrets is not None and not spec.get("tokenRequests"):
        detail = "serviceAccountTokenInSecrets is set but no tokenRequests are specified"
        causes.append(invalid("spec.serviceAccountTokenInSecrets", in_secrets, detail))
    return causes


def _validate_update(new: Mapping[str, Any], old: Mapping[str, Any]) -> list[StatusCause]:
    """Two fields are immutable. Kubernetes' error misspells the first."""
    causes = unchanged(new, old, "spec.attachRequired", "spec.volumeLifecycleModes")
    return [cause._replace(field=cause.field.replace("attachRequired", "attachedRequired")) for cause in causes]


def _cells(obj: Mapping[str, Any], now_s: int) -> Cells:
    spec = obj.get("spec") or {}
    audiences = [request.get("audience", "") for request in spec.get("tokenRequests") or ()]
    return [
        name_of(obj), spec.get("attachRequired", True), bool(spec.get("podInfoOnMount")),
        bool(spec.get("storageCapacity")), ",".join(audiences) if audiences else UNSET,
        bool(spec.get("requiresRepublish")), ",".join(spec.get("volumeLifecycleModes") or ()) or UNKNOWN,
        age(obj, now_s),
    ]


_COLUMNS = (
    NAME,
    Column("AttachRequired", "Whether volumes are attached to nodes first.", "boolean"),
    Column("PodInfoOnMount", "Whether the driver gets information about the Pod.", "boolean"),
    Column("StorageCapacity", "Whether the driver reports free capacity by topology.", "boolean"),
    Column("TokenRequests", "The audiences of the tokens that the driver needs."),
    Column("RequiresRepublish", "Whether NodePublishVolume is called periodically.", "boolean"),
    Column("Modes", "Persistent, Ephemeral or both."),
    AGE,
)


class DriverStrategy(Strategy):
    """A change of the spec raises the generation; an update must name its version; a deletion returns the object."""

    generation_of = ("spec",)
    unconditional_update = False
    returns_deleted = True


CSIDRIVERS = Resource(
    group="storage.k8s.io",
    version="v1",
    plural="csidrivers",
    singular="csidriver",
    kind="CSIDriver",
    namespaced=False,
    defaults=_fill_defaults,
    validate=_validate,
    validate_update=_validate_update,
    columns=_COLUMNS,
    cells=_cells,
    strategy=DriverStrategy,
)
