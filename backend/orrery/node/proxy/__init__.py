"""kube-proxy: forwards connections to Services, on one node.

proxy       the process: follows Services and EndpointSlices, and writes the rules at most once a second
config      its modes; ``command_line``: the flags and files that it reads when it starts
rules       turns Services and EndpointSlices into rules (pure functions); ``endpoints``: which endpoints a node uses
netfilter   the node's kernel, which applies the rules; ``conntrack``: the connections that it knows
health      tells load balancers whether the node has endpoints of a Service
schedulers  how IPVS chooses an endpoint; ``hashing``: the tables of sh, dh and mh
naming      what the rules are called in each mode; ``costs``: how long the kernel searches for them
iptables, ipvs, nft, hns   print the rules as the real tools do; ``iptables_list``: as ``iptables -L``
rule_tools  the commands that print or delete them, for the terminal and for debug Pods
matched     sends a packet through the printed rules (``walk``, ``walk_iptables``, ``walk_nft``) and lists its matches
"""

from orrery.node.proxy.config import MODES, SCHEDULERS, ProxyConfig
from orrery.node.proxy.endpoints import Endpoint
from orrery.node.proxy.netfilter import Netfilter, PacketVerdict
from orrery.node.proxy.proxy import KubeProxy
from orrery.node.proxy.rules import RuleTable, build_rules, choose

__all__ = [
    "MODES", "SCHEDULERS", "Endpoint", "KubeProxy", "Netfilter", "PacketVerdict", "ProxyConfig", "RuleTable",
    "build_rules", "choose",
]
