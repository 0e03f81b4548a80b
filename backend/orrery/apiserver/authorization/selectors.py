"""The selectors of a request, as authorizers see them: a webhook, for example, may allow only the Pods of one node.

A requirement that makes no sense is left out. That is safe, because fewer requirements select more.

Source: Kubernetes, ``pkg/registry/authorization/util/helpers.go`` and ``pkg/apis/authorization/validation``.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, NamedTuple

from orrery.machinery.fields import field_terms
from orrery.machinery.objects import Document
from orrery.machinery.selectors import OPERATORS, Requirement, parse_label_selector
from orrery.machinery.validation import names
from orrery.machinery.validation.causes import forbidden, invalid, required
from orrery.machinery.wire import StatusCause

_LIMITED = ("list", "watch", "deletecollection")
_NAMES = {operator: name for name, operator in OPERATORS.items()}
_WITH_VALUES, _WITHOUT = ("In", "NotIn"), ("Exists", "DoesNotExist")
_KNOWN = (*_WITH_VALUES, *_WITHOUT)


class Selectors(NamedTuple):
    """Requirements that all selected objects meet."""

    fields: tuple[Requirement, ...] = ()
    labels: tuple[Requirement, ...] = ()

    def document(self) -> Document:
        """The selectors as fields of a SubjectAccessReview's ``resourceAttributes``."""
        parts = {"fieldSelector": _documents(self.fields), "labelSelector": _documents(self.labels)}
        return {name: {"requirements": listed} for name, listed in parts.items() if listed}


NO_SELECTORS = Selectors()


def of_query(verb: str, query: Mapping[str, str]) -> Selectors:
    """The selectors of a request."""
    fields, labels = query.get("fieldSelector", ""), query.get("labelSelector", "")
    if verb not in _LIMITED or not (fields or labels):
        return NO_SELECTORS
    return Selectors(_parsed(fields, is_field=True) or (), _parsed(labels, is_field=False) or ())


def of_review(wanted: Mapping[str, Any]) -> tuple[Selectors, list[str]]:
    """The selectors in ``resourceAttributes``, and which of them have been ignored."""
    found, problems = [], []
    for name, is_field in (("fieldSelector", True), ("labelSelector", False)):
        given = wanted.get(name) or {}
        requirements = given.get("requirements") or ()
        if requirements:
            kept = tuple(one for one in map(_field if is_field else _label, requirements) if one is not None)
            complete = len(kept) == len(requirements)
        else:
            parsed = _parsed(str(given.get("rawSelector") or ""), is_field=is_field)
            kept, complete = parsed or (), parsed is not None
        found.append(kept)
        if not complete:
            how = "partially ignored" if kept else "ignored"
            problems.append(f"spec.resourceAttributes.{name} {how} due to parse error")
    return Selectors(*found), problems


def review_causes(wanted: Mapping[str, Any]) -> list[StatusCause]:
    """What is wrong with the selectors in ``resourceAttributes``. Unknown operators are allowed: they may be newer."""
    causes: list[StatusCause] = []
    for name in ("fieldSelector", "labelSelector"):
        given, path = wanted.get(name), f"spec.resourceAttributes.{name}"
        if given is None:
            continue
        raw, requirements = given.get("rawSelector") or "", given.get("requirements") or ()
        if raw and requirements:
            causes.append(invalid(f"{path}.rawSelector", raw, "may not specified at the same time as requirements"))
        if not raw and not requirements:
            why = f"when {path} is specified, requirements or rawSelector is required"
            causes.append(required(f"{path}.requirements", why))
        for index, one in enumerate(requirements):
            causes += _causes(one, f"{path}.requirements[{index}]", is_field=name == "fieldSelector")
    return causes


def _causes(one: Mapping[str, Any], path: str, *, is_field: bool) -> list[StatusCause]:
    causes: list[StatusCause] = []
    key, operator, values = one.get("key") or "", one.get("operator"), one.get("values") or ()
    if is_field and not key:
        causes.append(required(f"{path}.key", "must be specified"))
    if operator in _WITH_VALUES and not values:
        causes.append(required(f"{path}.values", "must be specified when `operator` is 'In' or 'NotIn'"))
    if operator in _WITHOUT and values:
        why = "may not be specified when `operator` is 'Exists' or 'DoesNotExist'"
        causes.append(forbidden(f"{path}.values", why))
    if not is_field:
        causes += [invalid(f"{path}.key", key, problem) for problem in names.qualified(key)]
        causes += [invalid(f"{path}.values[{index}]", value, problem)
                   for index, value in enumerate(values) for problem in names.label_value(value)]
    return causes


def _parsed(text: str, *, is_field: bool) -> tuple[Requirement, ...] | None:
    """None if the text is no selector."""
    try:
        if not is_field:
            return parse_label_selector(text).requirements if text else ()
        return tuple(Requirement(key, "in" if equal else "notin", (value,)) for key, value, equal in field_terms(text))
    except ValueError:
        return None


def _field(one: Mapping[str, Any]) -> Requirement | None:
    """Only comparisons with one value exist for fields."""
    values = tuple(map(str, one.get("values") or ()))
    if one.get("operator") not in _WITH_VALUES or len(values) != 1:
        return None
    return Requirement(str(one.get("key", "")), OPERATORS[one["operator"]], values)


def _label(one: Mapping[str, Any]) -> Requirement | None:
    if one.get("operator") not in _KNOWN:
        return None
    return Requirement(str(one.get("key", "")), OPERATORS[one["operator"]], tuple(map(str, one.get("values") or ())))


def _documents(requirements: tuple[Requirement, ...]) -> list[Document]:
    """Without comparisons of numbers, which reviews do not know."""
    return [
        {"key": one.key, "operator": _NAMES[one.operator], **({"values": list(one.values)} if one.values else {})}
        for one in requirements if _NAMES[one.operator] in _KNOWN
    ]
