"""LeaseCandidates."""

from __future__ import annotations

from orrery.machinery.objects import dig
from orrery.machinery.resources import LEASECANDIDATES
from orrery.terminal.kinds.display import Display
from orrery.terminal.kubectl.describe.generic import describe_generic

DISPLAY = Display(
    LEASECANDIDATES, describe=describe_generic,
    summary=lambda candidate: str(dig(candidate, "spec", "leaseName", default="")),
)
