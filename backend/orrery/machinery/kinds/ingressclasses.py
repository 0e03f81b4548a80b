"""IngressClasses."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from orrery.machinery.kinds.ingresses import typed_reference
from orrery.machinery.objects import Document, annotations_of, dig, name_of
from orrery.machinery.resource import Resource
from orrery.machinery.serving.columns import AGE, NAME, NONE, Cells, Column, age
from orrery.machinery.validation import names
from orrery.machinery.validation.causes import forbidden, invalid, not_supported, required, too_long, unchanged
from orrery.machinery.wire import StatusCause
from orrery.machinery.writing.defaults import set_defaults
from orrery.machinery.writing.strategy import Strategy

DEFAULT_ANNOTATION = "ingressclass.kubernetes.io/is-default-class"
_CONTROLLER_LONGEST = 250
_SCOPES = ("Cluster", "Namespace")


def is_default(ingress_class: Mapping[str, Any]) -> bool:
    """Whether Ingresses without a class get this one."""
    return annotations_of(ingress_class).get(DEFAULT_ANNOTATION) == "true"


def _fill_defaults(ingress_class: Document) -> None:
    parameters = dig(ingress_class, "spec", "parameters")
    if parameters is not None:
        set_defaults(parameters, scope="Cluster")


def _validate(obj: Mapping[str, Any]) -> list[StatusCause]:
    controller, causes = dig(obj, "spec", "controller", default=""), list[StatusCause]()
    if len(controller) > _CONTROLLER_LONGEST:
        causes.append(too_long("spec.controller", _CONTROLLER_LONGEST))
    causes += names.domain_path("spec.controller", controller)
    parameters = dig(obj, "spec", "parameters")
    return causes if parameters is None else causes + _parameters(parameters, "spec.parameters")


def _parameters(parameters: Mapping[str, Any], path: str) -> list[StatusCause]:
    causes = typed_reference(parameters, path)
    scope, namespace = parameters.get("scope"), parameters.get("namespace")
    if scope not in _SCOPES:
        return [*causes, not_supported(f"{path}.scope", scope, _SCOPES)]
    if scope == "Cluster" and namespace is not None:
        causes.append(forbidden(f"{path}.namespace", "`parameters.scope` is set to 'Cluster'"))
    elif scope == "Namespace" and namespace is None:
        causes.append(required(f"{path}.namespace", "`parameters.scope` is set to 'Namespace'"))
    elif namespace is not None:
        causes += [invalid(f"{path}.namespace", namespace, problem) for problem in names.label(namespace)]
    return causes


def _validate_update(new: Mapping[str, Any], old: Mapping[str, Any]) -> list[StatusCause]:
    return unchanged(new, old, "spec.controller")


def _cells(ingress_class: Mapping[str, Any], now_s: int) -> Cells:
    parameters, shown = dig(ingress_class, "spec", "parameters"), NONE
    if parameters is not None:
        group = f".{parameters['apiGroup']}" if parameters.get("apiGroup") is not None else ""
        shown = f"{parameters.get('kind')}{group}/{parameters.get('name')}"
    controller = dig(ingress_class, "spec", "controller", default="")
    return [name_of(ingress_class), controller, shown, age(ingress_class, now_s)]


_COLUMNS = (
    NAME,
    Column("Controller", "The program that implements Ingresses of this class."),
    Column("Parameters", "The object with the controller's settings."),
    AGE,
)


class IngressClassStrategy(Strategy):
    """A change of the spec raises the generation; forbidden changes are reported before other errors."""

    generation_of = ("spec",)
    changes_first = True


INGRESSCLASSES = Resource(
    group="networking.k8s.io",
    version="v1",
    plural="ingressclasses",
    singular="ingressclass",
    kind="IngressClass",
    namespaced=False,
    defaults=_fill_defaults,
    validate=_validate,
    validate_update=_validate_update,
    columns=_COLUMNS,
    cells=_cells,
    strategy=IngressClassStrategy,
)
