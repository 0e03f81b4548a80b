"""ARCH: the whole."""

from orrery.kernel import localized
from orrery.teaching.scenes.atlas.entry import AtlasEntry

ENTRIES = (
    AtlasEntry(
        "ARCH-01", "first-deployment",
        localized("API server"),
        localized(
            "Handles every API request. Components coordinate through it instead of calling each other directly.",
        ),
    ),
    AtlasEntry(
        "ARCH-02", "leader-crash",
        localized("etcd cluster"),
        localized("Stores the cluster's state, which is replicated by Raft. If one member fails, the others carry on."),
    ),
    AtlasEntry(
        "ARCH-03", "scheduler-decision",
        localized("Scheduler"),
        localized("Picks a node for each new Pod and binds the Pod to it."),
    ),
    AtlasEntry(
        "ARCH-04", "self-healing",
        localized("Controller manager"),
        localized(
            "Runs the controllers, which compare the desired state with the current state and correct any difference.",
        ),
    ),
    AtlasEntry(
        "ARCH-05", "load-balancer",
        localized("Cloud controller manager"),
        localized(
            "Provisions cloud load balancers and routes, labels Nodes with their zones, and removes a Node when its "
            "machine is deleted.",
        ),
    ),
    AtlasEntry(
        "ARCH-06", "worker-crash",
        localized("kubelet"),
        localized(
            "The agent on each node. It runs Pods, reports their status and renews a Lease to show that the node is "
            "alive.",
        ),
    ),
    AtlasEntry(
        "ARCH-07", "service",
        localized("kube-proxy"),
        localized(
            "Runs on every node, watches Services and EndpointSlices, and writes the rules that route Service traffic "
            "to Pods.",
        ),
    ),
    AtlasEntry(
        "ARCH-08", "pod-life",
        localized("Container runtime"),
        localized("Handles the kubelet's CRI calls to create sandboxes, pull images and start containers."),
    ),
    AtlasEntry(
        "ARCH-09", "cluster-dns",
        localized("DNS add-on"),
        localized(
            "CoreDNS resolves Service names. It runs as a Deployment in kube-system, behind the kube-dns Service.",
        ),
    ),
    AtlasEntry(
        "ARCH-10", "dashboard",
        localized("Dashboard add-on"),
        localized("A web interface that shows the API objects its user has permission to see."),
    ),
    AtlasEntry(
        "ARCH-11", "monitoring",
        localized("Monitoring add-on"),
        localized(
            "Prometheus collects metrics from all components and raises alerts. Alertmanager sends the notifications.",
        ),
    ),
)
