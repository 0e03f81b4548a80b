"""Traffic between Pods, Services and machines, as opposed to that of the cluster's components.

network     Pod addresses and routes
connection  one connection to a Pod, through the rules of the nodes on its way; ``packets``: what it sends
pages       HTTP answers of containers; ``errands``: what a server asks others for an answer
names       the resolver; ``datagram``: one query, ``dns``: queries and answers
lookups     nslookup, host, getent; ``dig``: dig
fetch       one HTTP request
curl, wget, ping  the commands; ``outcomes``: how their requests end
capture     what tcpdump prints, with ``capture_filter`` and ``wire``; ``tcpdump``: the command in containers
http_text   HTTP as text, for port forwarding; ``proxying``: requests through the API server

A packet is a message of the simulated network, so faults of links affect it. It does not pass kube-proxy, only the
rules that kube-proxy wrote into the nodes' kernels.
"""

from orrery.node.traffic.curl import curl
from orrery.node.traffic.lookups import LOOKUPS
from orrery.node.traffic.network import NodeNetwork, PodNetwork
from orrery.node.traffic.ping import ping
from orrery.node.traffic.proxying import fetch_from_pod
from orrery.node.traffic.wget import wget

__all__ = ["LOOKUPS", "NodeNetwork", "PodNetwork", "curl", "fetch_from_pod", "ping", "wget"]
