"""KLET: kubelet."""

from orrery.kernel import localized
from orrery.teaching.scenes.atlas.entry import AtlasEntry

ENTRIES = (
    AtlasEntry(
        "KLET-01", "pod-life",
        localized("The node agent"),
        localized(
            "Watches the Pods assigned to its node, starts and stops them according to their specs, and reports their "
            "status.",
        ),
    ),
    AtlasEntry(
        "KLET-02", "pod-life",
        localized("Pod lifecycle"),
        localized(
            "Inside the kubelet, a dedicated worker manages each Pod from startup to cleanup. A deleted Pod is given "
            "a grace period, and its object is removed once all its containers have stopped.",
        ),
    ),
    AtlasEntry(
        "KLET-03", "pod-life",
        localized("Talks to the runtime"),
        localized(
            "The kubelet does not create containers itself. It calls containerd on the same host and waits for the "
            "response.",
        ),
    ),
    AtlasEntry(
        "KLET-04", "worker-crash",
        localized("Reports the node's status"),
        localized(
            "Renews its Lease every ten seconds and patches the Node when something changes. If these reports stop, "
            "the node becomes NotReady.",
        ),
    ),
    AtlasEntry(
        "KLET-05", "csi-hang",
        localized("Mounts volumes"),
        localized(
            "The kubelet does not start containers until all of the Pod's volumes are mounted. If a mount fails, it "
            "reports FailedMount and retries.",
        ),
    ),
    AtlasEntry(
        "KLET-06", "probes",
        localized("Health checks"),
        localized(
            "When a readiness probe fails, the Pod stops receiving traffic. When a liveness probe fails, the "
            "container is restarted.",
        ),
    ),
    AtlasEntry(
        "KLET-07", "resource-limits",
        localized("Monitors resource usage"),
        localized(
            "The kubelet measures each container's usage. It evicts Pods when they exceed a storage limit or when the "
            "node runs low on memory or disk space. The kernel enforces memory limits.",
        ),
    ),
    AtlasEntry(
        "KLET-08", "pod-life",
        localized("Reads and runs Pod specs"),
        localized("Creates and starts the containers listed in the spec, one at a time, in a shared sandbox."),
    ),
    AtlasEntry(
        "KLET-09", "image-pull",
        localized("Pulls images"),
        localized(
            "imagePullPolicy determines whether an image is pulled. A failed pull causes ErrImagePull, followed by "
            "ImagePullBackOff with increasing delays.",
        ),
    ),
    AtlasEntry(
        "KLET-10", "volume-claim",
        localized("Sets up networking and storage"),
        localized(
            "Before the first container starts, the volumes are mounted and the runtime assigns the Pod an IP address.",
        ),
    ),
    AtlasEntry(
        "KLET-11", "exec",
        localized("Collects logs"),
        localized(
            "The runtime writes a container's output to a file on the node. The kubelet rotates the file at 10 MiB, "
            "and kubectl logs shows only the latest file.",
        ),
    ),
    AtlasEntry(
        "KLET-12", "autoscaling",
        localized("Exposes metrics"),
        localized(
            "The kubelet publishes each container's CPU time and memory usage at /metrics/resource, where "
            "metrics-server collects them.",
        ),
    ),
    AtlasEntry(
        "KLET-13", "security-context",
        localized("Applies security contexts"),
        localized(
            "The kubelet passes the user, groups, capabilities and read-only root setting to the runtime, which "
            "applies them.",
        ),
    ),
    AtlasEntry(
        "KLET-14", "kubelet-certificate",
        localized("HTTPS to the API server"),
        localized("Both sides present certificates. The kubelet renews its certificate before it expires."),
    ),
    AtlasEntry(
        "KLET-15", "pod-life",
        localized("CRI (Container Runtime Interface)"),
        localized(
            "The kubelet calls RunPodSandbox, PullImage, CreateContainer and StartContainer, in that order. When the "
            "Pod is deleted, it stops the containers and then the sandbox.",
        ),
    ),
    AtlasEntry(
        "KLET-16", "pod-life",
        localized("CNI (Container Network Interface)"),
        localized(
            "The plugin's ADD command assigns a new sandbox an address from the node's podCIDR, and DEL releases it. "
            "The plugin is now called by the runtime rather than the kubelet.",
        ),
    ),
    AtlasEntry(
        "KLET-17", "volume-claim",
        localized("CSI (Container Storage Interface)"),
        localized(
            "A driver on each node registers with the kubelet. Before a Pod starts, the driver mounts the volume on "
            "the node (NodeStageVolume) and into the Pod (NodePublishVolume). Both mounts are removed when they are "
            "no longer needed.",
        ),
    ),
    AtlasEntry(
        "KLET-18", "device-plugin",
        localized("Device plugins"),
        localized(
            "A plugin advertises devices such as GPUs as a node resource, and each container that requests a device "
            "gets its own. With dynamic resource allocation, Pods claim devices by their properties.",
        ),
    ),
)
