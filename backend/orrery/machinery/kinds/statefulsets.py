"""StatefulSets."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from orrery.machinery.objects import Document, dig, name_of
from orrery.machinery.resource import SCALE, Resource, status_of
from orrery.machinery.serving.columns import AGE, CONTAINERS, IMAGES, NAME, Cells, Column, age, container_cells
from orrery.machinery.validation import names, statuses
from orrery.machinery.validation.causes import by_rule, invalid, not_supported, required, unchanged
from orrery.machinery.validation.volumes import claim_spec
from orrery.machinery.validation.workloads import counts, is_zero, selector_and_template, share
from orrery.machinery.wire import StatusCause
from orrery.machinery.writing.defaults import fill_claim_spec, fill_template, part_of, set_defaults
from orrery.machinery.writing.strategy import Strategy

ORDERED, PARALLEL = "OrderedReady", "Parallel"
ROLLING, ON_DELETE = "RollingUpdate", "OnDelete"
RETAIN, DELETE = "Retain", "Delete"
_FIXED = ("spec.selector", "spec.volumeClaimTemplates", "spec.serviceName", "spec.podManagementPolicy")


def _fill_defaults(stateful_set: Document) -> None:
    spec = part_of(stateful_set, "spec")
    set_defaults(spec, podManagementPolicy=ORDERED, replicas=1, revisionHistoryLimit=10)
    strategy = part_of(spec, "updateStrategy")
    if not strategy.get("type"):  # who names the type gets no ``rollingUpdate``
        strategy["type"] = ROLLING
        part_of(strategy, "rollingUpdate")
    if strategy["type"] == ROLLING and strategy.get("rollingUpdate") is not None:
        set_defaults(strategy["rollingUpdate"], partition=0, maxUnavailable=1)
    set_defaults(part_of(spec, "persistentVolumeClaimRetentionPolicy"), whenDeleted=RETAIN, whenScaled=RETAIN)
    for claim in spec.get("volumeClaimTemplates") or ():
        claim.update(apiVersion="v1", kind="PersistentVolumeClaim")
        fill_claim_spec(part_of(claim, "spec"))
        set_defaults(part_of(claim, "status"), phase="Pending")
    fill_template(spec)


def _validate(obj: Mapping[str, Any]) -> list[StatusCause]:
    spec = obj.get("spec") or {}
    management = spec.get("podManagementPolicy")
    causes = [] if management else [required("spec.podManagementPolicy")]
    if management and management not in (ORDERED, PARALLEL):
        causes.append(invalid("spec.podManagementPolicy", management, f"must be '{ORDERED}' or '{PARALLEL}'"))
    causes += _strategy(spec.get("updateStrategy") or {})
    for field, policy in (spec.get("persistentVolumeClaimRetentionPolicy") or {}).items():
        if policy not in (RETAIN, DELETE):
            path = f"spec.persistentVolumeClaimRetentionPolicy.{field}"
            causes.append(not_supported(path, policy, (RETAIN, DELETE)))
    for index, claim in enumerate(spec.get("volumeClaimTemplates") or ()):
        causes += claim_spec(claim.get("spec") or {}, f"spec.volumeClaimTemplates[{index}].spec")
    causes += counts(spec, "replicas", "minReadySeconds")
    causes += names.at_least("spec.ordinals.start", dig(spec, "ordinals", "start"))
    service = spec.get("serviceName")
    causes += by_rule("spec.serviceName", service, names.label) if service else []
    return causes + selector_and_template(_with_claims(spec), "statefulset")


def _strategy(strategy: Mapping[str, Any]) -> list[StatusCause]:
    kind, rolling, path = strategy.get("type"), strategy.get("rollingUpdate"), "spec.updateStrategy"
    if not kind:
        return [required(path)]
    seen = None
    if rolling is not None:
        seen = {"Partition": rolling.get("partition", 0), "MaxUnavailable": rolling.get("maxUnavailable")}
    if kind not in (ROLLING, ON_DELETE):
        shown = {"Type": kind, "RollingUpdate": seen}
        return [invalid(path, shown, f"must be '{ROLLING}' or '{ON_DELETE}'")]
    if rolling is None:
        return []
    if kind == ON_DELETE:
        return [invalid(f"{path}.rollingUpdate", seen, f"only allowed for updateStrategy '{ROLLING}'")]
    most, field = rolling.get("maxUnavailable"), f"{path}.rollingUpdate.maxUnavailable"
    causes = names.at_least(f"{path}.rollingUpdate.partition", rolling.get("partition"))
    causes += share(field, most, at_most_all=True)
    return [*causes, invalid(field, most, "cannot be 0")] if most is not None and is_zero(most) else causes


def _with_claims(spec: Mapping[str, Any]) -> Mapping[str, Any]:
    """The spec with the template as its Pods will have it: with a volume for each claim; the controller sets the
    names."""
    pod = dig(spec, "template", "spec")
    if pod is None:
        return spec
    claimed = [str(dig(claim, "metadata", "name", default="")) for claim in spec.get("volumeClaimTemplates") or ()]
    volumes = [{"name": name, "persistentVolumeClaim": {"claimName": name}} for name in dict.fromkeys(claimed)]
    others = [volume for volume in pod.get("volumes") or () if volume.get("name") not in claimed]
    whole = {key: value for key, value in pod.items() if key not in ("hostname", "subdomain")}
    return {**spec, "template": {**spec["template"], "spec": {**whole, "volumes": [*volumes, *others]}}}


def _validate_update(new: Mapping[str, Any], old: Mapping[str, Any]) -> list[StatusCause]:
    """Identity and storage never change."""
    fresh, stored = ({"spec": {"serviceName": "", **(each.get("spec") or {})}} for each in (new, old))
    return unchanged(fresh, stored, *_FIXED)


def _cells(stateful_set: Mapping[str, Any], now_s: int) -> Cells:
    spec, status = stateful_set.get("spec") or {}, stateful_set.get("status") or {}
    return [
        name_of(stateful_set),
        f"{status.get('readyReplicas', 0)}/{spec.get('replicas', 0)}",
        age(stateful_set, now_s),
        *container_cells(spec.get("template")),
    ]


_COLUMNS = (NAME, Column("Ready", "Pods that are ready, of those wanted."), AGE, CONTAINERS, IMAGES)


class StatefulSetStrategy(Strategy):
    """A change of the spec raises the generation; a new object gets an initial status."""

    generation_of = ("spec",)

    def initial_status(self, obj: Document) -> Document:
        return {**obj, "status": {"replicas": 0, "availableReplicas": 0}}


STATEFULSETS = Resource(
    group="apps",
    version="v1",
    plural="statefulsets",
    singular="statefulset",
    kind="StatefulSet",
    namespaced=True,
    short_names=("sts",),
    categories=("all",),
    subresources=(SCALE, status_of("StatefulSet")),
    name_rule=names.label,
    defaults=_fill_defaults,
    validate=_validate,
    validate_update=_validate_update,
    validate_status=statuses.of_replicas(
        "readyReplicas", "currentReplicas", "updatedReplicas", "availableReplicas", ready="status.readyReplicas"
    ),
    columns=_COLUMNS,
    cells=_cells,
    strategy=StatefulSetStrategy,
)
