"""Whether the requests of each Service's clients would succeed, along the path that real ones take.

    endpoints  what the EndpointSlices of a Service list
    callers    the running Pods that need a Service, and the imagined client of one that has none
    derived    the rules that kube-proxy and the network plugin would write for the stored objects
    service    one Service: the routes of its clients, and the servers at their ends
    services   all of them, and what makes them look again: begin here
    standing   follows the calls from Service to Service, and gives each its state
    shares     where the requests to a Service go, and how many of them get an answer there

The path itself is `orrery.node.traffic.forecast`.
"""
