"""Type checks of a ValidatingAdmissionPolicy against the kinds that it is for.

They find what the check on creation cannot: fields that these kinds do not have. Their results are only warnings in the
policy's status. Source: ``apiserver/pkg/admission/plugin/policy/validating/typechecking.go``.
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import NamedTuple

from orrery.machinery.cel.checking import check
from orrery.machinery.cel.types import CelType, of_schema
from orrery.machinery.objects import Document, Object, dig
from orrery.machinery.policies.policy_rules import known_names, with_variables

_MAX_KINDS = 10


class CheckedKind(NamedTuple):
    """A kind and its published schema."""

    api_version: str
    kind: str
    schema: Object


def targets(policy: Object) -> list[tuple[str, str, str]]:
    """Group, version and plural of what the policy's rules name without wildcards."""
    found: dict[tuple[str, str, str], None] = {}
    for rule in dig(policy, "spec", "matchConstraints", "resourceRules", default=()):
        groups, versions = rule.get("apiGroups") or (), rule.get("apiVersions") or ()
        if any("*" in name for name in (*groups, *versions)):
            continue
        plurals = [name for name in rule.get("resources") or () if "*" not in name and "/" not in name]
        found |= dict.fromkeys((group, version, one) for group in groups for version in versions for one in plurals)
    return sorted(found)[:_MAX_KINDS]


def warnings(policy: Object, kinds: Sequence[CheckedKind], params: CheckedKind | None) -> list[Document]:
    """The ``expressionWarnings``: for each expression its errors, by kind."""
    found: list[Document] = []
    for index, validation in enumerate(dig(policy, "spec", "validations", default=())):
        for field in ("expression", "messageExpression"):
            text = validation.get(field)
            problems = [(kind, _problem(policy["spec"], str(text), kind, params)) for kind in kinds] if text else []
            shown = [f"{kind.api_version}, Kind={kind.kind}: {problem}\n" for kind, problem in problems if problem]
            if shown:
                found.append({"fieldRef": f"spec.validations[{index}].{field}", "warning": "\n".join(shown)})
    return found


def _problem(spec: Object, text: str, kind: CheckedKind, params: CheckedKind | None) -> str:
    types = {"object": _type(kind), "oldObject": _type(kind)} | ({"params": _type(params)} if params else {})
    known, _ = with_variables(spec, known_names(spec, **types))
    return check(text, known).problem


def _type(kind: CheckedKind) -> CelType:
    found = of_schema(kind.schema, kind.kind, root=True)
    assert found is not None  # whole objects always have a type
    return found
