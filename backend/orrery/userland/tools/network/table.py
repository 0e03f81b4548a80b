"""The network tools by name."""

from collections.abc import Mapping

from orrery.userland.tools.network.curl import curl
from orrery.userland.tools.network.dig import dig
from orrery.userland.tools.network.interfaces import ifconfig, ip, netstat, route, ss
from orrery.userland.tools.network.lookups import getent, host, nslookup
from orrery.userland.tools.network.netcat import nc, telnet
from orrery.userland.tools.network.ping import ping
from orrery.userland.tools.network.tcpdump import tcpdump
from orrery.userland.tools.network.wget import wget
from orrery.userland.tools.tool import Tool

NETWORK_TOOLS: Mapping[str, Tool] = {
    "curl": curl, "wget": wget, "ping": ping, "dig": dig, "nslookup": nslookup, "host": host, "getent": getent,
    "nc": nc, "telnet": telnet, "tcpdump": tcpdump, "ip": ip, "ifconfig": ifconfig, "route": route,
    "netstat": netstat, "ss": ss,
}
