"""MutatingAdmissionPolicies, and the bindings that put them into force."""

from __future__ import annotations

from orrery.machinery.cel.types import CelType, list_of
from orrery.machinery.objects import Object, dig, name_of
from orrery.machinery.policies.admission_rules import expression
from orrery.machinery.policies.policy_rules import (
    BINDING_COLUMNS,
    Names,
    PolicyStrategy,
    binding_causes,
    binding_cells,
    binding_defaults,
    known_names,
    only_changing,
    param_kind,
    policy_defaults,
    policy_head,
    with_variables,
)
from orrery.machinery.resource import Resource
from orrery.machinery.serving.columns import AGE, NAME, UNSET, Cells, Column, age
from orrery.machinery.validation.causes import invalid, not_supported, required
from orrery.machinery.validation.pod_fields import choice
from orrery.machinery.wire import StatusCause

_OBJECT, _OPERATION = CelType("Object"), CelType("JSONPatch")
_REINVOCATION = ("IfNeeded", "Never")
# The field with the expression of each type of patch, and what it must evaluate to.
_PATCHES = {"ApplyConfiguration": ("applyConfiguration", _OBJECT), "JSONPatch": ("jsonPatch", list_of(_OPERATION))}


def _validate_policy(obj: Object) -> list[StatusCause]:
    spec = obj.get("spec") or {}
    causes = policy_head(spec) + only_changing(spec.get("matchConstraints"), "spec.matchConstraints")
    types = {"Object": CelType("message"), "JSONPatch": CelType("message")}
    known, found = with_variables(spec, known_names(spec, **types))
    causes += found
    if not spec.get("mutations"):
        causes.append(required("spec.mutations", "mutations must contain at least one item"))
    for index, mutation in enumerate(spec.get("mutations") or ()):
        causes += _mutation(mutation, f"spec.mutations[{index}]", known)
    return causes + choice(spec.get("reinvocationPolicy") or "", _REINVOCATION, "spec.reinvocationPolicy")


def _mutation(mutation: Object, path: str, known: Names) -> list[StatusCause]:
    kind = mutation.get("patchType")
    if kind not in _PATCHES:
        where = f"{path}.patchType"
        return [not_supported(where, kind, tuple(_PATCHES)) if kind else required(where)]
    field, result = _PATCHES[kind]
    if mutation.get(field) is None:
        causes = [required(f"{path}.{field}", f"must be specified when patchType is {kind}")]
    else:
        text = mutation[field].get("expression") or ""
        causes = expression(text, f"{path}.{field}.expression", (result,), known)
    return causes + [
        invalid(f"{path}.{other}", f"{{{other}}}", f"must not be specified when patchType is {kind}")
        for other, _ in _PATCHES.values() if other != field and mutation.get(other) is not None
    ]


def _validate_binding(obj: Object) -> list[StatusCause]:
    spec = obj.get("spec") or {}
    return binding_causes(spec) + only_changing(spec.get("matchResources"), "spec.matchResources")


def _policy_cells(policy: Object, now_s: int) -> Cells:
    count = len(dig(policy, "spec", "mutations", default=()))
    return [name_of(policy), count, param_kind(policy) or UNSET, age(policy, now_s)]


MUTATINGADMISSIONPOLICIES = Resource(
    group="admissionregistration.k8s.io",
    version="v1",
    plural="mutatingadmissionpolicies",
    singular="mutatingadmissionpolicy",
    kind="MutatingAdmissionPolicy",
    namespaced=False,
    categories=("api-extensions",),
    defaults=policy_defaults,
    validate=_validate_policy,
    columns=(
        NAME,
        Column("Mutations", "How many mutations there are.", "integer"),
        Column("ParamKind", "The kind of the policy's parameters."),
        AGE,
    ),
    cells=_policy_cells,
    strategy=PolicyStrategy,
)

MUTATINGADMISSIONPOLICYBINDINGS = Resource(
    group="admissionregistration.k8s.io",
    version="v1",
    plural="mutatingadmissionpolicybindings",
    singular="mutatingadmissionpolicybinding",
    kind="MutatingAdmissionPolicyBinding",
    namespaced=False,
    categories=("api-extensions",),
    defaults=binding_defaults,
    validate=_validate_binding,
    columns=BINDING_COLUMNS,
    cells=binding_cells,
    strategy=PolicyStrategy,
)
