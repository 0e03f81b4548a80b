"""PodCertificateRequests."""

from __future__ import annotations

from orrery.machinery.kinds.podcertificaterequests import state_of
from orrery.machinery.resources import PODCERTIFICATEREQUESTS
from orrery.terminal.kinds.display import Display
from orrery.terminal.kinds.status_rows import only_conditions
from orrery.terminal.kubectl.describe.generic import describe_generic

DISPLAY = Display(PODCERTIFICATEREQUESTS, describe=describe_generic, status_rows=only_conditions, summary=state_of)
