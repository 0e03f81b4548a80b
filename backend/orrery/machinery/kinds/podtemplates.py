"""PodTemplates: templates that are stored for others to use."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from orrery.machinery.objects import labels_of, name_of
from orrery.machinery.resource import Resource
from orrery.machinery.serving.columns import NAME, Cells, Column, container_cells, labels_cell
from orrery.machinery.validation.pods import template
from orrery.machinery.wire import StatusCause
from orrery.machinery.writing.defaults import fill_template
from orrery.machinery.writing.strategy import Strategy


def _validate(obj: Mapping[str, Any]) -> list[StatusCause]:
    return template(obj.get("template") or {}, "template")


def _cells(obj: Mapping[str, Any], now_s: int) -> Cells:
    template = obj.get("template") or {}
    return [name_of(obj), *container_cells(template), labels_cell(labels_of(template))]


class PodTemplateStrategy(Strategy):
    """A change of the template raises the generation."""

    generation_of = ("template",)


PODTEMPLATES = Resource(
    group="",
    version="v1",
    plural="podtemplates",
    singular="podtemplate",
    kind="PodTemplate",
    namespaced=True,
    defaults=fill_template,
    validate=_validate,
    columns=(
        NAME,
        Column("Containers", "The names of the template's containers."),
        Column("Images", "The images of the template's containers."),
        Column("Pod Labels", "The labels of Pods that are made from the template."),
    ),
    cells=_cells,
    strategy=PodTemplateStrategy,
)
