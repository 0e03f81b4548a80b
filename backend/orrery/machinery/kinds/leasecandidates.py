"""LeaseCandidates: who wants to hold a Lease whose holder the API servers choose (coordinated leader election)."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import replace
from typing import Any

from orrery.machinery.cel.kubernetes import Semver
from orrery.machinery.cel.values import CelError
from orrery.machinery.fields import readers
from orrery.machinery.kinds.leases import OLDEST, strategy_problems
from orrery.machinery.objects import Document, dig, name_of
from orrery.machinery.resource import Conversion, Resource
from orrery.machinery.serving.columns import AGE, NAME, Cells, Column, age
from orrery.machinery.validation import names
from orrery.machinery.validation.causes import invalid, required, unchanged
from orrery.machinery.wire import StatusCause
from orrery.machinery.writing.strategy import Strategy

_VERSIONS, _NONE = ("emulationVersion", "binaryVersion"), Semver("0.0.0")


def _validate(obj: Mapping[str, Any]) -> list[StatusCause]:
    spec = obj.get("spec") or {}
    causes = [] if spec.get("leaseName") else [required("spec.leaseName")]
    texts = [spec.get(field) or "" for field in _VERSIONS]
    emulated, binary = (_version(text) for text in texts)
    for field, text, version in zip(_VERSIONS, texts, (emulated, binary), strict=True):
        if text and version is None:
            causes.append(invalid(f"spec.{field}", text, "must be a valid semantic version"))
        elif not text and field == "binaryVersion":
            causes.append(required(f"spec.{field}"))
    if all(texts) and (binary or _NONE).key < (emulated or _NONE).key:
        causes.append(invalid("spec.binaryVersion", texts[1], "must be greater than or equal to `emulationVersion`"))
    strategy = spec.get("strategy")
    if not strategy:
        return [*causes, required("spec.strategy")]
    if strategy == OLDEST and (emulated or _NONE).key == _NONE.key:
        causes.append(required("spec.emulationVersion", f"must be specified when `strategy` is '{OLDEST}'"))
    return causes + strategy_problems(strategy)


def _version(text: str) -> Semver | None:
    try:
        return Semver(text)
    except CelError:
        return None


def _validate_update(new: Mapping[str, Any], old: Mapping[str, Any]) -> list[StatusCause]:
    return unchanged(new, old, "spec.leaseName")


def _cells(candidate: Mapping[str, Any], now_s: int) -> Cells:
    fields = ("leaseName", "binaryVersion", "emulationVersion")
    return [name_of(candidate), *(dig(candidate, "spec", field, default="") for field in fields), age(candidate, now_s)]


class CandidateStrategy(Strategy):
    """An update must name the version that it changes, or creates the candidate."""

    unconditional_update = False
    create_on_update = True


def _in(version: str) -> Callable[[Document], Document]:
    return lambda candidate: {**candidate, "apiVersion": f"coordination.k8s.io/{version}"}


LEASECANDIDATES = Resource(
    group="coordination.k8s.io",
    version="v1beta1",
    plural="leasecandidates",
    singular="leasecandidate",
    kind="LeaseCandidate",
    namespaced=True,
    name_rule=names.config_key,
    validate=_validate,
    validate_update=_validate_update,
    columns=(
        NAME,
        Column("LeaseName", "The Lease that it wants to hold."),
        Column("BinaryVersion", ""),
        Column("EmulationVersion", ""),
        AGE,
    ),
    cells=_cells,
    selectable_fields=readers("spec.leaseName"),
    strategy=CandidateStrategy,
)
LEASECANDIDATES_V1ALPHA2 = replace(
    LEASECANDIDATES, version="v1alpha2", conversion=Conversion(_in("v1beta1"), _in("v1alpha2"))
)
