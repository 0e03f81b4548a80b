"""ValidatingAdmissionPolicies and their bindings."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from orrery.machinery.objects import dig
from orrery.machinery.resources import VALIDATINGADMISSIONPOLICIES, VALIDATINGADMISSIONPOLICYBINDINGS
from orrery.terminal.kinds.display import Display
from orrery.terminal.kinds.status_rows import only_conditions
from orrery.terminal.kubectl.describe.generic import describe_generic


def _expressions(document: Mapping[str, Any]) -> str:
    return ", ".join(str(each.get("expression")) for each in dig(document, "spec", "validations", default=()))


def _binding(document: Mapping[str, Any]) -> str:
    actions = ", ".join(dig(document, "spec", "validationActions", default=()))
    return f"{dig(document, 'spec', 'policyName', default='')}: {actions}"


DISPLAY = Display(
    VALIDATINGADMISSIONPOLICIES, describe=describe_generic, status_rows=only_conditions, summary=_expressions
)
BINDING_DISPLAY = Display(VALIDATINGADMISSIONPOLICYBINDINGS, describe=describe_generic, summary=_binding)
