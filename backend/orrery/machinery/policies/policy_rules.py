"""What ValidatingAdmissionPolicies and MutatingAdmissionPolicies, and their bindings, have in common."""

from __future__ import annotations

from collections.abc import Mapping

from orrery.machinery.cel import admission
from orrery.machinery.cel.checking import check
from orrery.machinery.cel.types import DYN, RESERVED, CelType, object_of
from orrery.machinery.objects import Document, Object, dig, name_of
from orrery.machinery.policies.admission_rules import expression, fill_match_defaults, match_conditions, rules
from orrery.machinery.serving.columns import AGE, NAME, UNSET, Cells, Column, age
from orrery.machinery.validation import names
from orrery.machinery.validation.causes import by_rule, forbidden, invalid, named, not_supported, required
from orrery.machinery.validation.placement import label_selector
from orrery.machinery.validation.pod_fields import choice
from orrery.machinery.wire import StatusCause
from orrery.machinery.writing.defaults import part_of, set_defaults
from orrery.machinery.writing.strategy import ALL_METADATA, Strategy

Names = Mapping[str, CelType]

_NOT_FOUND = ("Deny", "Allow")
_CHANGING = ("*", "CONNECT", "CREATE", "UPDATE")


class PolicyStrategy(Strategy):
    """For admission policies and bindings: a change of the spec raises the generation; updates need a
    resourceVersion."""

    generation_of = ("spec",)
    unconditional_update = False
    kept_by_status = ALL_METADATA


def policy_defaults(policy: Document) -> None:
    """The defaults of a policy."""
    spec = part_of(policy, "spec")
    set_defaults(spec, failurePolicy="Fail")
    if spec.get("matchConstraints") is not None:
        fill_match_defaults(spec["matchConstraints"], "resourceRules", "excludeResourceRules")


def binding_defaults(binding: Document) -> None:
    """The defaults of a binding."""
    match = dig(binding, "spec", "matchResources")
    if match is not None:
        fill_match_defaults(match, "resourceRules", "excludeResourceRules")


def policy_head(spec: Object) -> list[StatusCause]:
    """What is wrong with the parts that come before a policy's own expressions."""
    causes: list[StatusCause] = []
    if spec.get("failurePolicy") not in ("Fail", "Ignore"):
        causes.append(not_supported("spec.failurePolicy", spec.get("failurePolicy"), ("Fail", "Ignore")))
    kind = spec.get("paramKind")
    causes += [] if kind is None else _param_kind(kind, "spec.paramKind")
    constraints = spec.get("matchConstraints")
    if constraints is None:
        causes.append(required("spec.matchConstraints"))
    else:
        causes += match(constraints, "spec.matchConstraints")
        causes += [] if constraints.get("resourceRules") else [required("spec.matchConstraints.resourceRules")]
    return causes + match_conditions(spec.get("matchConditions") or (), "spec.matchConditions", known_names(spec))


def _param_kind(kind: Object, path: str) -> list[StatusCause]:
    """A group, version and kind that could be served."""
    version, name = kind.get("apiVersion") or "", kind.get("kind") or ""
    group, _, number = version.rpartition("/")
    causes = [] if version else [required(f"{path}.apiVersion")]
    if version.count("/") > 1:
        causes.append(invalid(f"{path}.apiVersion", version, f"unexpected GroupVersion string: {version}"))
    elif version:
        problems = [(group, names.subdomain(group) if group else [])]
        problems.append((number, names.dns_1035(number)) if number else (version, ["version must be specified"]))
        causes += [invalid(f"{path}.apiVersion", part, ",".join(found)) for part, found in problems if found]
    if not name:
        return [*causes, required(f"{path}.kind")]
    wrong = names.dns_1035(name.lower())
    detail = f"may have mixed case, but should otherwise match: {','.join(wrong)}"
    return [*causes, invalid(f"{path}.kind", name, detail)] if wrong else causes


def known_names(spec: Object, **types: CelType) -> dict[str, CelType]:
    """The types of the variables that a policy's conditions see; ``types`` are better known ones."""
    return {**admission.NAMES, **({"params": DYN} if spec.get("paramKind") is not None else {}), **types}


def with_variables(spec: Object, known: Names) -> tuple[dict[str, CelType], list[StatusCause]]:
    """The ``known`` CEL types plus the policy's ``variables``, and the errors in these. Each may use those before
    it."""
    types: dict[str, CelType] = {}
    causes: list[StatusCause] = []
    for index, variable in enumerate(spec.get("variables") or ()):
        path, name, text = f"spec.variables[{index}]", variable.get("name") or "", variable.get("expression") or ""
        if not name.strip():
            causes.append(required(f"{path}.name", "name is not specified"))
        elif not name.isidentifier() or not name.isascii() or name in RESERVED:
            causes.append(invalid(f"{path}.name", name, "must be a valid CEL identifier"))
        seen = {**known, "variables": object_of("kubernetes.variables", dict(types))}
        missing = [] if text.strip() else [required(f"{path}.expression", "expression is not specified")]
        found = missing or expression(text, f"{path}.expression", (), seen)
        causes += found
        types[name] = DYN if found else check(text, seen).type
    return {**known, "variables": object_of("kubernetes.variables", types)}, causes


def match(given: Object, path: str) -> list[StatusCause]:
    """What is wrong with rules and selectors."""
    causes = choice(given.get("matchPolicy"), ("Equivalent", "Exact"), f"{path}.matchPolicy")
    for field in ("namespaceSelector", "objectSelector"):
        causes += label_selector(given.get(field), f"{path}.{field}")
    causes += rules(given.get("resourceRules") or (), f"{path}.resourceRules")
    return causes + rules(given.get("excludeResourceRules") or (), f"{path}.excludeResourceRules")


def only_changing(given: Object | None, path: str) -> list[StatusCause]:
    """Nothing can be changed in what is deleted."""
    return [
        not_supported(f"{path}.resourceRules.operations", operation, _CHANGING)
        for rule in (given or {}).get("resourceRules") or () for operation in rule.get("operations") or ()
        if operation not in _CHANGING
    ]


def binding_causes(spec: Object) -> list[StatusCause]:
    """What is wrong with a binding of either kind."""
    name, reference, selected = spec.get("policyName") or "", spec.get("paramRef"), spec.get("matchResources")
    causes = named("spec.policyName", name, names.subdomain)
    causes += [] if reference is None else _reference(reference, "spec.paramRef")
    return causes + ([] if selected is None else match(selected, "spec.matchResources"))


def _reference(reference: Object, path: str) -> list[StatusCause]:
    action, name, selector = (reference.get(each) for each in ("parameterNotFoundAction", "name", "selector"))
    causes = by_rule(f"{path}.name", name, names.path_segment) if name else []
    if name and selector is not None:
        causes.append(forbidden(f"{path}.name", "name and selector are mutually exclusive"))
    causes += label_selector(selector, f"{path}.selector")
    if name and selector is not None:
        causes.append(forbidden(f"{path}.selector", "name and selector are mutually exclusive"))
    elif not name and selector is None:
        causes.append(required(path, "one of name or selector must be specified"))
    return causes + choice(action or "", _NOT_FOUND, f"{path}.parameterNotFoundAction")


def param_kind(policy: Object) -> str:
    """The kind of a policy's parameters, as its column shows it."""
    kind = dig(policy, "spec", "paramKind")
    return f"{kind['apiVersion']}/{kind['kind']}" if kind is not None else ""


def param_ref(binding: Object) -> str:
    """The object with a binding's parameters, as its column shows it."""
    reference = dig(binding, "spec", "paramRef")
    return "" if reference is None else "/".join(
        filter(None, (reference.get("namespace") or "*", reference.get("name") or ""))
    )


def binding_cells(binding: Object, now_s: int) -> Cells:
    """The columns of a binding in a table."""
    name = dig(binding, "spec", "policyName", default="")
    return [name_of(binding), name, param_ref(binding) or UNSET, age(binding, now_s)]


BINDING_COLUMNS = (
    NAME,
    Column("PolicyName", "The policy that is put into force."),
    Column("ParamRef", "The object with its parameters."),
    AGE,
)
