"""ResourceSlices: the devices of a node, or of several, as their driver publishes them."""

from __future__ import annotations

from collections.abc import Callable

from orrery.machinery.objects import Document, Object, deep_copy, dig, name_of
from orrery.machinery.resource import Resource
from orrery.machinery.serving.columns import AGE, NAME, Cells, Column, age
from orrery.machinery.validation import device_slices
from orrery.machinery.writing.defaults import set_defaults
from orrery.machinery.writing.strategy import Strategy


def _fill_defaults(resource_slice: Document) -> None:
    pool = dig(resource_slice, "spec", "pool")
    if pool is not None:
        set_defaults(pool, generation=0)  # the field is required, and Go sends no zero


def _cells(resource_slice: Object, now_s: int) -> Cells:
    spec = resource_slice.get("spec") or {}
    pool = dig(spec, "pool", "name", default="")
    driver_name = spec.get("driver", "")
    return [name_of(resource_slice), spec.get("nodeName") or "", driver_name, pool, age(resource_slice, now_s)]


_COLUMNS = (
    NAME,
    Column("Node", "The node that has the devices, if it is one."),
    Column("Driver", "The driver that manages them."),
    Column("Pool", "The pool that the slice belongs to."),
    AGE,
)


class ResourceSliceStrategy(Strategy):
    """A change of the spec raises the generation."""

    generation_of = ("spec",)

    def with_times(self, new: Document, old: Document | None, now: Callable[[], str]) -> Document:
        if all(taint.get("timeAdded") for taint in _taints(new)):
            return new
        timed: Document = deep_copy(new)
        for taint in _taints(timed):
            set_defaults(taint, timeAdded=now())
        return timed


def _taints(resource_slice: Document) -> list[Document]:
    return [taint for one in dig(resource_slice, "spec", "devices", default=()) for taint in one.get("taints") or ()]


RESOURCESLICES = Resource(
    group="resource.k8s.io",
    version="v1",
    plural="resourceslices",
    singular="resourceslice",
    kind="ResourceSlice",
    namespaced=False,
    defaults=_fill_defaults,
    validate=device_slices.check,
    validate_update=device_slices.changes,
    columns=_COLUMNS,
    cells=_cells,
    selectable_fields={
        "spec.nodeName": lambda obj: str(dig(obj, "spec", "nodeName", default="")),
        "spec.driver": lambda obj: str(dig(obj, "spec", "driver", default="")),
        "spec.pool.name": lambda obj: str(dig(obj, "spec", "pool", "name", default="")),
    },
    strategy=ResourceSliceStrategy,
)
