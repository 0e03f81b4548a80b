"""ValidatingAdmissionPolicy: CEL expressions that a write must satisfy, put into force by bindings.

Source: ``apiserver/pkg/admission/plugin/policy/validating``.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any, NamedTuple

import orjson

from orrery.apiserver.admission import conditions
from orrery.apiserver.admission.bound_policies import Misconfigured, Variables, in_force, params_of
from orrery.apiserver.admission.cel_authorizer import evaluate
from orrery.apiserver.admission.plugin import AdmissionPlugin, Write
from orrery.apiserver.admission.versions import seen_as
from orrery.machinery.cel import CelError
from orrery.machinery.objects import Document, Object, dig, name_of
from orrery.machinery.resources import VALIDATINGADMISSIONPOLICIES, VALIDATINGADMISSIONPOLICYBINDINGS
from orrery.machinery.wire import StatusError

_CODES = {"Unauthorized": 401, "Forbidden": 403, "RequestEntityTooLarge": 413, "Invalid": 422}
_FAILURES = "validation.policy.admission.k8s.io/validation_failure"


class FailedExpression(NamedTuple):
    """An expression that is not satisfied. ``place`` is its place, -1 for an error of the policy itself."""

    message: str
    reason: str = "Invalid"
    place: int = -1


async def _validate(write: Write) -> None:
    exchange, audited = write.exchange, list[Document]()
    for policy, binding, version in in_force(write, VALIDATINGADMISSIONPOLICIES, VALIDATINGADMISSIONPOLICYBINDINGS):
        actions: Sequence[str] = binding["spec"]["validationActions"]
        for failure in await _failures(await seen_as(write, version), policy, binding):
            if "Deny" in actions:
                raise _denied(write, policy, binding, failure)
            if "Warn" in actions:
                exchange.warnings.append(
                    f"Validation failed for ValidatingAdmissionPolicy '{name_of(policy)}' with binding "
                    f"'{name_of(binding)}': {failure.message}"
                )
            if "Audit" in actions:
                audited.append({
                    "message": failure.message, "policy": name_of(policy), "binding": name_of(binding),
                    "expressionIndex": failure.place, "validationActions": list(actions),
                })
    if audited:
        exchange.annotations[_FAILURES] = orjson.dumps(audited).decode()


async def _failures(write: Write, policy: Document, binding: Document) -> list[FailedExpression]:
    """What a policy has against a write, for every object with its parameters."""
    spec = policy["spec"]
    ignored = spec.get("failurePolicy") == "Ignore"
    found: list[FailedExpression] = []
    try:
        for params in params_of(write, spec, binding["spec"].get("paramRef")):
            given = {"params": params} if spec.get("paramKind") is not None else {}
            if await conditions.all_hold(write, spec.get("matchConditions") or (), ignored=ignored, more=given):
                found += await _evaluated(write, policy, {**conditions.variables_of(write), **given}, ignored=ignored)
    except (Misconfigured, CelError) as error:
        return [] if ignored else [FailedExpression(str(error))]
    return found


async def _evaluated(write: Write, policy: Document, names: dict[str, Any], *, ignored: bool) -> list[FailedExpression]:
    spec, found = policy["spec"], list[FailedExpression]()
    names["variables"] = Variables(spec.get("variables") or (), names)
    for index, validation in enumerate(spec.get("validations") or ()):
        text = str(validation["expression"]).strip()
        try:
            if await evaluate(text, names) is True:
                continue
            message = await _message(validation, names) or validation.get("message") or f"failed expression: {text}"
            found.append(FailedExpression(str(message).strip(), validation.get("reason") or "Invalid", index))
        except CelError as error:
            if not ignored:
                found.append(FailedExpression(f"expression '{text}' resulted in error: {error}", place=index))
    for annotation in spec.get("auditAnnotations") or ():
        text = annotation["valueExpression"]
        try:
            value = await evaluate(text, names)
        except CelError as error:
            found += [] if ignored else [FailedExpression(f"expression '{text}' resulted in error: {error}")]
            continue
        if value:
            write.exchange.annotations[f"{name_of(policy)}/{annotation['key']}"] = str(value)
    return found


async def _message(validation: Object, names: Mapping[str, Any]) -> str:
    if not validation.get("messageExpression"):
        return ""
    try:
        text = await evaluate(validation["messageExpression"], names)
    except CelError:
        return ""
    return text.strip() if isinstance(text, str) and "\n" not in text.strip() else ""


def _denied(write: Write, policy: Document, binding: Document, failure: FailedExpression) -> StatusError:
    message = (
        f"ValidatingAdmissionPolicy '{name_of(policy)}' with binding '{name_of(binding)}' denied request: "
        f"{failure.message}"
    )
    named = name_of(write.new or write.old or {}) or write.exchange.info.name
    error = StatusError.forbidden(write.exchange.resource, named, message)
    details = {**dig(error.status, "details", default={}), "causes": [{"message": message}]}
    return StatusError.of(_CODES.get(failure.reason, 422), failure.reason, error.message, details)


PLUGIN = AdmissionPlugin(
    "ValidatingAdmissionPolicy", lambda operation, what: True, validate=_validate,
    needs=VALIDATINGADMISSIONPOLICYBINDINGS.plural,
)
