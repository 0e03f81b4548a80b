"""MutatingAdmissionPolicies and their bindings."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from orrery.machinery.objects import dig
from orrery.machinery.resources import MUTATINGADMISSIONPOLICIES, MUTATINGADMISSIONPOLICYBINDINGS
from orrery.terminal.kinds.display import Display
from orrery.terminal.kubectl.describe.generic import describe_generic


def _expressions(document: Mapping[str, Any]) -> str:
    mutations = dig(document, "spec", "mutations", default=())
    return ", ".join(
        str(dig(one, field, "expression")) for one in mutations for field in ("applyConfiguration", "jsonPatch")
        if one.get(field)
    )


def _policy(document: Mapping[str, Any]) -> str:
    return str(dig(document, "spec", "policyName", default=""))


DISPLAY = Display(MUTATINGADMISSIONPOLICIES, describe=describe_generic, summary=_expressions)
BINDING_DISPLAY = Display(MUTATINGADMISSIONPOLICYBINDINGS, describe=describe_generic, summary=_policy)
