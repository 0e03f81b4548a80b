"""PROXY: kube-proxy."""

from orrery.kernel import localized
from orrery.teaching.scenes.atlas.entry import AtlasEntry

ENTRIES = (
    AtlasEntry(
        "PROXY-01", "service",
        localized("Implements Services"),
        localized(
            "A Service is just an API object. Its address works because kube-proxy writes forwarding rules on every "
            "node.",
        ),
    ),
    AtlasEntry(
        "PROXY-02", "traffic",
        localized("Balances and routes traffic"),
        localized(
            "Requests to one address are spread across several Pods. kube-proxy just writes the rules, and the kernel "
            "on the sending node picks the Pod.",
        ),
    ),
    AtlasEntry(
        "PROXY-03", "service",
        localized("Maintains network rules"),
        localized("kube-proxy updates the rules when endpoints change, but no more than once a second."),
    ),
    AtlasEntry(
        "PROXY-04", "cluster-dns",
        localized("Service discovery"),
        localized(
            "A Pod finds a Service by querying the cluster's name server. The query itself goes to a Service address, "
            "so it also depends on kube-proxy's rules.",
        ),
    ),
    AtlasEntry(
        "PROXY-05", "traffic",
        localized("Traffic inside the cluster"),
        localized(
            "Before a packet sent to a cluster IP leaves the node, its destination is rewritten to a Pod's address "
            "(DNAT).",
        ),
    ),
    AtlasEntry(
        "PROXY-06", "traffic",
        localized("External traffic"),
        localized(
            "An external request can arrive at the NodePort on any node. That node forwards it to a Pod, which may "
            "add an extra hop.",
        ),
    ),
    AtlasEntry(
        "PROXY-07", "service",
        localized("iptables mode"),
        localized(
            "kube-proxy creates one KUBE-SVC chain per Service port and one KUBE-SEP chain per endpoint. This is the "
            "default mode on Linux.",
        ),
    ),
    AtlasEntry(
        "PROXY-08", "ipvs",
        localized("IPVS mode"),
        localized(
            "Each Service is a virtual server that the kernel finds in a single lookup. An algorithm such as round "
            "robin (rr) or least connections (lc) picks the Pod.",
        ),
    ),
    AtlasEntry(
        "PROXY-09", "userspace",
        localized("Userspace mode (legacy)"),
        localized(
            "Up to Kubernetes 1.25, kube-proxy could forward every connection itself. This was slow, and traffic "
            "stopped whenever kube-proxy crashed.",
        ),
    ),
    AtlasEntry(
        "PROXY-10", "windows-node",
        localized("Kernelspace mode"),
        localized("On Windows nodes, kube-proxy configures load balancers in the Windows kernel."),
    ),
    AtlasEntry(
        "PROXY-11", "service",
        localized("Virtual service IPs"),
        localized("A cluster IP does not belong to any host. It exists only in the nodes' forwarding rules."),
    ),
    AtlasEntry(
        "PROXY-12", "service",
        localized("Load balancing across endpoints"),
        localized(
            "With three endpoints, the rules match with probabilities of 1/3, 1/2 and 1. Each rule sees only the "
            "connections that earlier rules did not match, so each endpoint gets a third.",
        ),
    ),
    AtlasEntry(
        "PROXY-13", "session-affinity",
        localized("Session affinity"),
        localized(
            "With sessionAffinity: ClientIP, a client keeps reaching the same Pod until it has been idle for three "
            "hours (the default timeout).",
        ),
    ),
    AtlasEntry(
        "PROXY-14", "service",
        localized("External IPs and NodePort"),
        localized(
            "Every node has rules for a Service's NodePort (a port from 30000 to 32767) and for its external IPs.",
        ),
    ),
    AtlasEntry(
        "PROXY-15", "network-policy",
        localized("Network policy"),
        localized(
            "A NetworkPolicy specifies which connections are allowed for the Pods it selects. The network plugin "
            "drops all other connections. kube-proxy is not involved.",
        ),
    ),
)
