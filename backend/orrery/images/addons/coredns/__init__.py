"""CoreDNS: the name server of the cluster, with the plugins that kubeadm's configuration uses.

server      the program: receives queries, and runs the plugins on each
corefile    its configuration file
plugins     what each plugin does with a query, in the order of CoreDNS
forward     the plugin that asks other name servers
metrics     what it counts
services    the records of Services, endpoints and Pods: the plugin ``kubernetes``

It follows Services, EndpointSlices and Namespaces with watches, so a query never causes a request to the API.
"""

from orrery.images.addons.coredns.server import CoreDns

__all__ = ["CoreDns"]
