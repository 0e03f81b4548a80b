"""Checks of where Pods run: affinity, tolerations and topology spread (``apis/core/validation/validation.go``)."""

from __future__ import annotations

import re
from collections.abc import Collection, Sequence

from orrery.machinery.objects import Object
from orrery.machinery.validation import names
from orrery.machinery.validation.causes import by_rule, duplicate, forbidden, invalid, not_supported, required
from orrery.machinery.wire import StatusCause
from orrery.machinery.workloads.tolerations import CANONICAL_INTEGER, COMPARISON_GATE, COMPARISONS, number_in

ACTIONS = ("DoNotSchedule", "ScheduleAnyway")
POLICIES = ("Honor", "Ignore")
_COMPARISON = re.compile(r'spec\.tolerations\[\d+\]\.operator: Unsupported value: "[LG]t"')
NODE_OPERATORS = ("In", "NotIn", "Exists", "DoesNotExist", "Gt", "Lt")
TAINT_EFFECTS = ("NoSchedule", "PreferNoSchedule", "NoExecute")
_OPERATORS = ("In", "NotIn", "Exists", "DoesNotExist")
_REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution"
_PREFERRED = "preferredDuringSchedulingIgnoredDuringExecution"
_POSITIVE = "must be greater than zero"


def affinity(given: Object, field: str) -> list[StatusCause]:
    """``affinity``: to nodes, to Pods, and against Pods."""
    nodes, path, causes = given.get("nodeAffinity") or {}, f"{field}.nodeAffinity", list[StatusCause]()
    if nodes.get(_REQUIRED) is not None:
        causes += node_selector(nodes[_REQUIRED], f"{path}.{_REQUIRED}")
    for index, item in enumerate(nodes.get(_PREFERRED) or ()):
        where = f"{path}.{_PREFERRED}[{index}]"
        causes += _weight(item, where)
        causes += node_selector_term(item.get("preference") or {}, f"{where}.preference", values=False)
    for side in ("podAffinity", "podAntiAffinity"):
        part = given.get(side) or {}
        for index, term in enumerate(part.get(_REQUIRED) or ()):
            causes += _term(term, f"{field}.{side}.{_REQUIRED}[{index}]")
        for index, item in enumerate(part.get(_PREFERRED) or ()):
            where = f"{field}.{side}.{_PREFERRED}[{index}]"
            causes += _weight(item, where) + _term(item.get("podAffinityTerm") or {}, f"{where}.podAffinityTerm")
    return causes


def _weight(item: Object, path: str) -> list[StatusCause]:
    weight = item.get("weight", 0)
    return [] if 1 <= weight <= 100 else [invalid(f"{path}.weight", weight, "must be in the range 1-100")]


def _term(term: Object, field: str) -> list[StatusCause]:
    causes = label_selector(term.get("labelSelector"), f"{field}.labelSelector")
    causes += label_selector(term.get("namespaceSelector"), f"{field}.namespaceSelector")
    for name in term.get("namespaces") or ():
        causes += by_rule(f"{field}.namespace", name, names.label)
    causes += _label_keys(term, field)
    key = term.get("topologyKey") or ""
    if not key:
        causes.append(required(f"{field}.topologyKey", "can not be empty"))
    return causes + by_rule(f"{field}.topologyKey", key, names.qualified)


def topology_spread(constraints: Sequence[Object], field: str) -> list[StatusCause]:
    """Validates ``topologySpreadConstraints``."""
    causes: list[StatusCause] = []
    pairs = [(each.get("topologyKey") or "", each.get("whenUnsatisfiable") or "") for each in constraints]
    for index, each in enumerate(constraints):
        path, skew, (key, action) = f"{field}[{index}]", each.get("maxSkew", 0), pairs[index]
        if skew <= 0:
            causes.append(invalid(f"{path}.maxSkew", skew, _POSITIVE))
        if not key:
            causes.append(required(f"{path}.topologyKey", "can not be empty"))
        if action not in ACTIONS:
            causes.append(not_supported(f"{path}.whenUnsatisfiable", action, ACTIONS))
        if (key, action) in pairs[index + 1 :]:
            causes.append(duplicate(f"{path}.{{topologyKey, whenUnsatisfiable}}", f"{{{key}, {action}}}"))
        causes += _min_domains(each.get("minDomains"), action, f"{path}.minDomains")
        for policy in ("nodeAffinityPolicy", "nodeTaintsPolicy"):
            if each.get(policy) is not None and each[policy] not in POLICIES:
                causes.append(not_supported(f"{path}.{policy}", each[policy], POLICIES))
        causes += _label_keys(each, path)
        causes += label_selector(each.get("labelSelector"), f"{path}.labelSelector")
    return causes


def _min_domains(domains: int | None, action: str, path: str) -> list[StatusCause]:
    if domains is None:
        return []
    causes = [invalid(path, domains, _POSITIVE)] if domains <= 0 else []
    if action != ACTIONS[0]:
        detail = f"can only use minDomains if whenUnsatisfiable={ACTIONS[0]}, not {action}"
        causes.append(invalid(path, domains, detail))
    return causes


def _label_keys(term: Object, field: str) -> list[StatusCause]:
    """Checks label keys whose values were already merged into the selector: a key that was there before is a
    duplicate."""
    match, mismatch, selector = (term.get(name) for name in ("matchLabelKeys", "mismatchLabelKeys", "labelSelector"))
    causes: list[StatusCause] = []
    for name, keys in (("matchLabelKeys", match), ("mismatchLabelKeys", mismatch)):
        if keys and selector is None:
            causes.append(forbidden(f"{field}.{name}", "must not be specified when labelSelector is not set"))
        for index, key in enumerate(keys or () if selector is not None else ()):
            causes += by_rule(f"{field}.{name}[{index}]", key, names.qualified)
    seen = dict.fromkeys((selector or {}).get("matchLabels") or {})
    for expression in (selector or {}).get("matchExpressions") or ():
        key = expression.get("key", "")
        if key in seen and key in (match or ()):
            where = f"{field}[{max(index for index, each in enumerate(match or ()) if each == key)}]"
            causes.append(invalid(where, key, "exists in both matchLabelKeys and labelSelector"))
        seen[key] = None
    for index, key in enumerate(match or ()):
        if key in (mismatch or ()):
            detail = "exists in both matchLabelKeys and mismatchLabelKeys"
            causes.append(invalid(f"{field}.matchLabelKeys[{index}]", key, detail))
    return causes


def label_selector(selector: Object | None, field: str) -> list[StatusCause]:
    """A label selector; None is valid."""
    if not selector:
        return []
    causes = names.labels(f"{field}.matchLabels", selector.get("matchLabels"))
    for index, expression in enumerate(selector.get("matchExpressions") or ()):
        path, operator = f"{field}.matchExpressions[{index}]", expression.get("operator", "")
        values = expression.get("values") or ()
        if operator in ("In", "NotIn") and not values:
            causes.append(required(f"{path}.values", "must be specified when `operator` is 'In' or 'NotIn'"))
        elif operator in ("Exists", "DoesNotExist") and values:
            detail = "may not be specified when `operator` is 'Exists' or 'DoesNotExist'"
            causes.append(forbidden(f"{path}.values", detail))
        elif operator not in _OPERATORS:
            causes.append(invalid(f"{path}.operator", operator, "not a valid selector operator"))
        causes += by_rule(f"{path}.key", expression.get("key", ""), names.qualified)
        for place, value in enumerate(values):
            causes += by_rule(f"{path}.values[{place}]", value, names.label_value)
    return causes


def node_selector(selector: Object, field: str) -> list[StatusCause]:
    """A node selector, which needs a term."""
    terms, path = selector.get("nodeSelectorTerms") or (), f"{field}.nodeSelectorTerms"
    if not terms:
        return [required(path, "must have at least one node selector term")]
    return [cause for index, term in enumerate(terms) for cause in node_selector_term(term, f"{path}[{index}]")]


def node_selector_term(term: Object, field: str, *, values: bool = True) -> list[StatusCause]:
    """One term of a node selector. ``values``: they must be valid values of labels."""
    causes: list[StatusCause] = []
    for index, expression in enumerate(term.get("matchExpressions") or ()):
        path = f"{field}.matchExpressions[{index}]"
        causes += _node_expression(expression, path)
        for at, value in enumerate(expression.get("values") or () if values else ()):
            causes += by_rule(f"{path}.values[{at}]", value, names.label_value)
    for index, expression in enumerate(term.get("matchFields") or ()):
        causes += _node_field(expression, f"{field}.matchFields[{index}]")
    return causes


def _node_expression(expression: Object, path: str) -> list[StatusCause]:
    operator, values, causes = expression.get("operator", ""), expression.get("values") or (), list[StatusCause]()
    if operator not in NODE_OPERATORS:
        causes.append(invalid(f"{path}.operator", operator, "not a valid selector operator"))
    elif operator in ("In", "NotIn") and not values:
        causes.append(required(f"{path}.values", "must be specified when `operator` is 'In' or 'NotIn'"))
    elif operator in ("Exists", "DoesNotExist") and values:
        causes.append(forbidden(f"{path}.values", "may not be specified when `operator` is 'Exists' or 'DoesNotExist'"))
    elif operator in ("Gt", "Lt") and len(values) != 1:
        causes.append(required(f"{path}.values", "must be specified single value when `operator` is 'Lt' or 'Gt'"))
    return causes + by_rule(f"{path}.key", expression.get("key", ""), names.qualified)


def _node_field(expression: Object, path: str) -> list[StatusCause]:
    """``metadata.name`` is the only field that selects nodes."""
    key, operator, values = expression.get("key", ""), expression.get("operator", ""), expression.get("values") or ()
    causes: list[StatusCause] = []
    if operator not in ("In", "NotIn"):
        causes.append(invalid(f"{path}.operator", operator, "not a valid selector operator"))
    elif len(values) != 1:
        detail = "must be only one value when `operator` is 'In' or 'NotIn' for node field selector"
        causes.append(required(f"{path}.values", detail))
    if key != "metadata.name":
        return [*causes, invalid(f"{path}.key", key, "not a valid field selector key")]
    return causes + [
        cause for at, value in enumerate(values) for cause in by_rule(f"{path}.values[{at}]", value, names.subdomain)
    ]


def tolerations(tolerated: Sequence[Object], field: str) -> list[StatusCause]:
    """Tolerations of a Pod or of a RuntimeClass. Gt and Lt are refused; see ``with_gates``."""
    causes: list[StatusCause] = []
    for index, toleration in enumerate(tolerated):
        path = f"{field}[{index}]"
        key, operator = toleration.get("key", ""), toleration.get("operator", "")
        effect, value = toleration.get("effect", ""), toleration.get("value", "")
        if key:
            causes += by_rule(f"{path}.key", key, names.qualified)
        elif operator != "Exists":
            detail = 'operator must be Exists when `key` is empty, which means "match all values and all keys"'
            causes.append(invalid(f"{path}.operator", operator, detail))
        if toleration.get("tolerationSeconds") is not None and effect != "NoExecute":
            detail = "effect must be 'NoExecute' when `tolerationSeconds` is set"
            causes.append(invalid(f"{path}.effect", effect, detail))
        if operator in ("", "Equal"):
            causes += value_of_taint(f"{path}.operator", value)
        elif operator == "Exists" and value:
            causes.append(invalid(f"{path}.operator", value, "value must be empty when `operator` is 'Exists'"))
        elif operator != "Exists":
            known = ("Equal", "Exists", *(COMPARISONS if operator in COMPARISONS else ()))
            causes.append(not_supported(f"{path}.operator", operator, known))
            causes += _compared_value(f"{path}.value", value) if operator in COMPARISONS else []
        if effect and effect not in TAINT_EFFECTS:
            causes.append(not_supported(f"{path}.effect", effect, TAINT_EFFECTS))
    return causes


def _compared_value(field: str, value: str) -> list[StatusCause]:
    if number_in(value) is not None:
        return []
    problems = []
    if not CANONICAL_INTEGER.fullmatch(value):
        problems.append("must be a valid decimal integer in canonical form" if value else "must be non-empty")
    digits = re.fullmatch("[+]?(-?)0*([0-9]+)", value)
    if digits is None or (digits[2] != "0" and number_in(digits[1] + digits[2]) is None):
        problems.append(f'strconv.ParseInt: parsing "{value}": {"value out of range" if digits else "invalid syntax"}')
    return [invalid(field, value, problem) for problem in problems]


def with_gates(causes: list[StatusCause], enabled: Collection[str]) -> list[StatusCause]:
    """The errors for an API server with these feature gates. It refuses either the operators Gt and Lt of a Pod's
    tolerations, or their values if these are no numbers."""
    if COMPARISON_GATE in enabled:
        return [cause for cause in causes if not _COMPARISON.search(str(cause))]
    values = [cause.field.removesuffix("operator") + "value" for cause in causes if _COMPARISON.search(str(cause))]
    return [cause for cause in causes if cause.field not in values]


def value_of_taint(field: str, value: str) -> list[StatusCause]:
    """The value of a taint or toleration: one error, whatever is wrong with it."""
    problems = names.label_value(value)
    return [invalid(field, value, ";".join(problems))] if problems else []
