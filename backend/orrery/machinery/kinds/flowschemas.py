"""FlowSchemas: which requests to the API server belong to which priority level."""

from __future__ import annotations

from collections.abc import Sequence

from orrery.machinery.objects import Document, Object, dig, find_condition, name_of
from orrery.machinery.resource import Resource, status_of
from orrery.machinery.serving.columns import AGE, NAME, NONE, Cells, Column, age
from orrery.machinery.serving.flow_control import EXEMPT, FLOW_SCHEMAS, fixed_spec
from orrery.machinery.validation import names, statuses
from orrery.machinery.validation.causes import by_rule, forbidden, invalid, not_supported, required
from orrery.machinery.wire import StatusCause
from orrery.machinery.writing.defaults import part_of, set_defaults
from orrery.machinery.writing.strategy import ALL_METADATA, Strategy

DANGLING = "Dangling"
_METHODS = ("ByNamespace", "ByUser")
_VERBS = ("create", "delete", "deletecollection", "get", "list", "patch", "proxy", "update", "watch")
_SUBJECTS = {"Group": "group", "ServiceAccount": "serviceAccount", "User": "user"}
_LAST = 10000


def _fill_defaults(schema: Document) -> None:
    set_defaults(part_of(schema, "spec"), matchingPrecedence=1000)


def _validate(obj: Object) -> list[StatusCause]:
    spec, name = obj.get("spec") or {}, name_of(obj)
    precedence, causes = spec.get("matchingPrecedence", 0), list[StatusCause]()
    path = "spec.matchingPrecedence"
    if precedence <= 0:
        causes.append(invalid(path, precedence, "must be a positive value"))
    if precedence > _LAST:
        causes.append(invalid(path, precedence, f"must not be greater than {_LAST}"))
    if precedence == 1 and name != EXEMPT:
        causes.append(invalid(path, precedence, "only the schema named 'exempt' may have matchingPrecedence 1"))
    method = spec.get("distinguisherMethod")
    if method is not None and method.get("type") not in _METHODS:
        causes.append(not_supported("spec.distinguisherMethod.type", method.get("type"), _METHODS))
    level = dig(spec, "priorityLevelConfiguration", "name", default="")
    path = "spec.priorityLevelConfiguration.name"
    if level:
        causes += [invalid(path, level, problem) for problem in names.subdomain(level)]
    else:
        causes.append(required(path, "must reference a priority level"))
    for index, rule in enumerate(spec.get("rules") or ()):
        causes += _rule(rule, f"spec.rules[{index}]")
    fixed = fixed_spec(FLOW_SCHEMAS, name)
    if fixed is not None and spec != fixed:
        causes.append(invalid("spec", spec, f"spec of '{name}' must equal the fixed value"))
    return causes


def _rule(rule: Object, path: str) -> list[StatusCause]:
    causes: list[StatusCause] = []
    if not rule.get("subjects"):
        causes.append(required(f"{path}.subjects", "subjects must contain at least one value"))
    for index, subject in enumerate(rule.get("subjects") or ()):
        causes += _subject(subject, f"{path}.subjects[{index}]")
    if not rule.get("resourceRules") and not rule.get("nonResourceRules"):
        causes.append(required(path, "at least one of resourceRules and nonResourceRules has to be non-empty"))
    for index, one in enumerate(rule.get("resourceRules") or ()):
        causes += _resource_rule(one, f"{path}.resourceRules[{index}]")
    for index, one in enumerate(rule.get("nonResourceRules") or ()):
        causes += _path_rule(one, f"{path}.nonResourceRules[{index}]")
    return causes


def _subject(subject: Object, path: str) -> list[StatusCause]:
    kind = subject.get("kind", "")
    if kind not in _SUBJECTS:
        return [not_supported(f"{path}.kind", kind, tuple(_SUBJECTS))]
    causes: list[StatusCause] = []
    field = _SUBJECTS[kind]
    named = subject.get(field)
    if named is None:
        causes.append(required(f"{path}.{field}", f"{field} is required when subject kind is '{kind}'"))
    elif not named.get("name"):
        causes.append(required(f"{path}.{field}.name"))
    elif kind == "ServiceAccount" and named["name"] != "*":
        causes += by_rule(f"{path}.{field}.name", named["name"], names.subdomain)
    if named is not None and kind == "ServiceAccount":
        space, where = named.get("namespace"), f"{path}.{field}.namespace"
        missing = required(where, "must specify namespace for service account")
        causes += by_rule(where, space, names.label) if space else [missing]
    for other, its_field in _SUBJECTS.items():
        if other != kind and subject.get(its_field) is not None:
            detail = f"{its_field} is forbidden when subject kind is not '{other}'"
            causes.append(forbidden(f"{path}.{its_field}", detail))
    return causes


def _verbs(rule: Object, path: str) -> list[StatusCause]:
    verbs = rule.get("verbs") or ()
    if not verbs:
        return [required(f"{path}.verbs", "verbs must contain at least one value")]
    if "*" not in verbs and any(verb not in _VERBS for verb in verbs):
        return [not_supported(f"{path}.verbs", verbs, _VERBS)]
    return _alone(verbs, f"{path}.verbs", "verbs")


def _alone(values: Sequence[str], path: str, what: str) -> list[StatusCause]:
    """``*`` must be the only value."""
    if "*" not in values or len(values) == 1:
        return []
    return [invalid(path, values, f"if '*' is present, must not specify other {what}")]


def _resource_rule(rule: Object, path: str) -> list[StatusCause]:
    causes = _verbs(rule, path)
    for field, what, one in (("apiGroups", "api groups", "api group"), ("resources", "resources", "resource")):
        if not rule.get(field):
            causes.append(required(f"{path}.{field}", f"resource rules must supply at least one {one}"))
        causes += _alone(rule.get(field) or (), f"{path}.{field}", what)
    namespaces = rule.get("namespaces") or ()
    if not namespaces and not rule.get("clusterScope"):
        detail = "resource rules that are not cluster scoped must supply at least one namespace"
        causes.append(required(f"{path}.namespaces", detail))
    if "*" in namespaces:
        return causes + _alone(namespaces, f"{path}.namespaces", "namespaces")
    for index, name in enumerate(namespaces):
        for problem in names.label(name):
            detail = f"each member of this list must be '*' or a DNS-1123 label; {problem}"
            causes.append(invalid(f"{path}.namespaces[{index}]", name, detail))
    return causes


def _path_rule(rule: Object, path: str) -> list[StatusCause]:
    causes, urls = _verbs(rule, path), rule.get("nonResourceURLs") or ()
    field = f"{path}.nonResourceURLs"
    if not urls:
        causes.append(required(field, "nonResourceURLs must contain at least one value"))
    if "*" in urls:
        return causes + _alone(urls, field, "non-resource URLs")
    for index, url in enumerate(urls):
        problem = _url_problem(url)
        if problem:
            causes.append(invalid(f"{field}[{index}]", url, problem))
    return causes


def _url_problem(url: str) -> str:
    if not url:
        return "must not be empty"
    if not url.startswith("/"):
        return "must start with slash"
    if " " in url:
        return "must not contain white-space"
    if "//" in url:
        return "must not contain double slash"
    return "" if "*" not in url.removesuffix("/*") else "wildcard can only do suffix matching"


def _cells(schema: Object, now_s: int) -> Cells:
    spec = schema.get("spec") or {}
    return [
        name_of(schema), dig(spec, "priorityLevelConfiguration", "name", default=""),
        spec.get("matchingPrecedence", 0), dig(spec, "distinguisherMethod", "type", default=NONE), age(schema, now_s),
        (find_condition(schema, DANGLING) or {}).get("status", "?"),
    ]


_COLUMNS = (
    NAME,
    Column("PriorityLevel", "The priority level of the requests."),
    Column("MatchingPrecedence", "The schema with the lowest number that matches a request applies.", "integer"),
    Column("DistinguisherMethod", "How the requests are divided into flows."),
    AGE,
    Column("MissingPL", "Whether the priority level does not exist."),
)


class FlowSchemaStrategy(Strategy):
    """A change of the spec raises the generation."""

    generation_of = ("spec",)
    kept_by_status = ALL_METADATA


FLOWSCHEMAS = Resource(
    group="flowcontrol.apiserver.k8s.io",
    version="v1",
    plural="flowschemas",
    singular="flowschema",
    kind="FlowSchema",
    namespaced=False,
    subresources=(status_of("FlowSchema"),),
    defaults=_fill_defaults,
    validate=_validate,
    validate_status=statuses.own_conditions,
    columns=_COLUMNS,
    cells=_cells,
    row_key=lambda schema: (dig(schema, "spec", "matchingPrecedence", default=0), name_of(schema)),
    strategy=FlowSchemaStrategy,
)
