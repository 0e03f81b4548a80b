"""Traffic between Pods, Services and machines, as opposed to that of the cluster's components.

network     Pod addresses and routes
connection  one connection to a Pod, through the rules of the nodes on its way; ``packets``: what it sends
pages       HTTP answers of containers; ``errands``: what a server asks others for an answer
names       the address of a name; ``datagram``: one query to a name server
fetch       one HTTP request; ``outcomes``: how requests end
forecast    what a connection would meet, without sending anything; ``name_forecast``: the same for a name
access      all of this for the tools of userland; also interfaces, routes and sockets
capture     what tcpdump prints, with the ports from ``wire``
http_text   HTTP as text, for port forwarding; ``proxying``: requests through the API server

A packet is a message of the simulated network, so faults of links affect it. It does not pass kube-proxy, only the
rules that kube-proxy wrote into the nodes' kernels.
"""
