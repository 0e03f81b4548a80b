"""Checks the node affinity of a profile (``addedAffinity``) as the scheduler does.

Source: Kubernetes ``component-helpers/scheduling/corev1/nodeaffinity``.
"""

from __future__ import annotations

import re

from orrery.machinery.validation.names import label_value, qualified
from orrery.scheduler.configuration.document import Value

_WITH_VALUES, _WITHOUT, _NUMBERS = ("In", "NotIn"), ("Exists", "DoesNotExist"), ("Gt", "Lt")
_INTEGER = re.compile(r"[+-]?[0-9]+")


def check_added_affinity(affinity: Value) -> None:
    """Raises ConfigurationError if it is invalid."""
    required = affinity.get("requiredDuringSchedulingIgnoredDuringExecution")
    preferred = affinity.get("preferredDuringSchedulingIgnoredDuringExecution")
    affinity.done()
    if required is not None:
        terms = required.need("nodeSelectorTerms", "[{matchExpressions: [{key: disk, operator: In, values: [ssd]}]}]")
        required.done()
        for term in terms.list():
            _check_term(term)
    for each in preferred.list() if preferred is not None else ():
        each.need("weight", "weight: 1").integer(1, 100)
        _check_term(each.need("preference", "{matchExpressions: [{key: disk, operator: Exists}]}"))
        each.done()


def _check_term(term: Value) -> None:
    expressions, fields = term.get("matchExpressions"), term.get("matchFields")
    term.done()
    for each in expressions.list() if expressions is not None else ():
        _check_expression(each)
    for each in fields.list() if fields is not None else ():
        _check_field(each)


def _check_expression(expression: Value) -> None:
    key, operator = expression.need("key", "key: disk"), expression.need("operator", "operator: Exists")
    values = expression.get("values")
    expression.done()
    for problem in qualified(key.text()):
        raise key.error(f"{key.value!r} is not a valid label name: {problem}")
    given = [each.text() if each.value != "" else "" for each in values.list()] if values is not None else []
    chosen = operator.choice(*_WITH_VALUES, *_WITHOUT, *_NUMBERS)
    if chosen in _WITH_VALUES and not given:
        raise expression.error(f"{chosen} needs values; for example, add values: [ssd]")
    if chosen in _WITHOUT and given:
        raise expression.error(f"{chosen} takes no values; remove them")
    if chosen in _NUMBERS and (len(given) != 1 or not _INTEGER.fullmatch(given[0])):
        raise expression.error(f'{chosen} takes one whole number, in quotes; for example, write values: ["4"]')
    for value in given:
        for problem in label_value(value):
            raise expression.error(f"{value!r} is not a valid label value: {problem}")


def _check_field(field: Value) -> None:
    key, operator = field.need("key", "key: metadata.name"), field.need("operator", "operator: In")
    values = field.need("values", "values: [worker-1]")
    field.done()
    key.choice("metadata.name")
    operator.choice(*_WITH_VALUES)
    if len(values.list()) != 1:
        raise values.error(f"must contain exactly one name, not {len(values.list())}; write one term for each node")
    values.list()[0].text()
