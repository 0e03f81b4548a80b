"""ValidatingAdmissionPolicies, and the bindings that put them into force."""

from __future__ import annotations

from orrery.machinery.cel.types import BOOL, NULL, STRING
from orrery.machinery.expressions.jsonpath import PathError, Template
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
    param_kind,
    policy_defaults,
    policy_head,
    with_variables,
)
from orrery.machinery.resource import Resource, status_of
from orrery.machinery.serving.columns import AGE, NAME, UNSET, Cells, Column, age
from orrery.machinery.validation import names, statuses
from orrery.machinery.validation.causes import by_rule, duplicate, invalid, not_supported, required
from orrery.machinery.wire import StatusCause

ACTIONS = ("Audit", "Deny", "Warn")
_REASONS = ("Forbidden", "Invalid", "RequestEntityTooLarge")
_MAX_ANNOTATIONS, _LONGEST_BYTES = 20, 5 * 1024


def _validate_policy(obj: Object) -> list[StatusCause]:
    spec = obj.get("spec") or {}
    causes = policy_head(spec)
    known, found = with_variables(spec, known_names(spec))
    causes += found
    if not spec.get("validations") and not spec.get("auditAnnotations"):
        detail = "validations or auditAnnotations must contain at least one item"
        causes += [required(f"spec.{field}", detail) for field in ("validations", "auditAnnotations")]
    for index, validation in enumerate(spec.get("validations") or ()):
        causes += _validation(validation, f"spec.validations[{index}]", known)
    keys: list[str] = []
    annotations = spec.get("auditAnnotations") or ()
    if len(annotations) > _MAX_ANNOTATIONS:
        detail = f"must not have more than {_MAX_ANNOTATIONS} auditAnnotations"
        causes.append(invalid("spec.auditAnnotations", annotations, detail))
    for index, annotation in enumerate(annotations):
        path, key = f"spec.auditAnnotations[{index}]", annotation.get("key") or ""
        causes += by_rule(f"{path}.key", f"{name_of(obj)}/{key}", names.qualified)
        text, where = annotation.get("valueExpression") or "", f"{path}.valueExpression"
        if not text.strip():
            causes.append(required(where, "valueExpression is not specified"))
        elif len(text.strip().encode()) > _LONGEST_BYTES:
            causes.append(required(where, f"must not exceed {_LONGEST_BYTES} bytes in length"))
        else:
            causes += expression(text, where, (STRING, NULL), known)
        causes += [duplicate(f"{path}.key", key)] if key in keys else []
        keys.append(key)
    return causes


def _validation(validation: Object, path: str, known: Names) -> list[StatusCause]:
    text, message, more = (validation.get(each) or "" for each in ("expression", "message", "messageExpression"))
    if text.strip():
        causes = expression(text, f"{path}.expression", (BOOL,), known)
    else:
        causes = [required(f"{path}.expression", "expression is not specified")]
    if more and not more.strip():
        causes.append(invalid(f"{path}.messageExpression", more, "must be non-empty if specified"))
    elif more:
        seen = {name: kind for name, kind in known.items() if name != "authorizer"}
        causes += expression(more, f"{path}.messageExpression", (STRING,), seen)
    if message and not message.strip():
        causes.append(invalid(f"{path}.message", message, "must be non-empty if specified"))
    elif "\n" in message.strip() or "\r" in message.strip():
        causes.append(invalid(f"{path}.message", message, "must not contain line breaks"))
    reason = validation.get("reason")
    if reason is not None and reason not in _REASONS:
        causes.append(not_supported(f"{path}.reason", reason, _REASONS))
    return causes


def _validate_binding(obj: Object) -> list[StatusCause]:
    spec = obj.get("spec") or {}
    causes, actions = binding_causes(spec), spec.get("validationActions") or ()
    for index, action in enumerate(actions):
        if action not in ACTIONS:
            causes.append(not_supported(f"spec.validationActions[{index}]", action, ACTIONS))
        if action in actions[:index]:
            causes.append(duplicate(f"spec.validationActions[{index}]", action))
    if "Deny" in actions and "Warn" in actions:
        detail = "must not contain both Deny and Warn (repeating the same validation failure information in the API "
        causes.append(invalid("spec.validationActions", actions, f"{detail}response and headers serves no purpose)"))
    if not actions:
        causes.append(required("spec.validationActions", "at least one validation action is required"))
    return causes


def _validate_status(new: Object, old: Object) -> list[StatusCause]:
    """What the controller says about the types in expressions, and conditions."""
    causes: list[StatusCause] = []
    for index, warning in enumerate(dig(new, "status", "typeChecking", "expressionWarnings", default=())):
        path, field = f"status.typeChecking.expressionWarnings[{index}]", str(warning.get("fieldRef") or "").strip()
        causes += [] if warning.get("warning") else [required(f"{path}.warning")]
        if not field:
            causes.append(required(f"{path}.fieldRef"))
            continue
        try:
            Template(f"{{.{field}}}" if field[0].isalpha() else f"{{{field}}}")
        except PathError as error:
            causes.append(invalid(f"{path}.fieldRef", field, f"invalid JSONPath: {error}"))
    return causes + statuses.common_conditions(new, old)


def _policy_cells(policy: Object, now_s: int) -> Cells:
    count = len(dig(policy, "spec", "validations", default=()))
    return [name_of(policy), count, param_kind(policy) or UNSET, age(policy, now_s)]


VALIDATINGADMISSIONPOLICIES = Resource(
    group="admissionregistration.k8s.io",
    version="v1",
    plural="validatingadmissionpolicies",
    singular="validatingadmissionpolicy",
    kind="ValidatingAdmissionPolicy",
    namespaced=False,
    categories=("api-extensions",),
    subresources=(status_of("ValidatingAdmissionPolicy"),),
    defaults=policy_defaults,
    validate=_validate_policy,
    validate_status=_validate_status,
    columns=(
        NAME,
        Column("Validations", "How many validations there are.", "integer"),
        Column("ParamKind", "The kind of the policy's parameters."),
        AGE,
    ),
    cells=_policy_cells,
    strategy=PolicyStrategy,
)

VALIDATINGADMISSIONPOLICYBINDINGS = Resource(
    group="admissionregistration.k8s.io",
    version="v1",
    plural="validatingadmissionpolicybindings",
    singular="validatingadmissionpolicybinding",
    kind="ValidatingAdmissionPolicyBinding",
    namespaced=False,
    categories=("api-extensions",),
    defaults=binding_defaults,
    validate=_validate_binding,
    columns=BINDING_COLUMNS,
    cells=binding_cells,
    strategy=PolicyStrategy,
)
