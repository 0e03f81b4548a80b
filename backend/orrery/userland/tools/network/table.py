"""The network tools by name."""

from collections.abc import Mapping

from orrery.userland.tools.network.interfaces import INTERFACE_TOOLS
from orrery.userland.tools.network.netcat import NETCAT_TOOLS
from orrery.userland.tools.tool import Tool

NETWORK_TOOLS: Mapping[str, Tool] = {**INTERFACE_TOOLS, **NETCAT_TOOLS}
