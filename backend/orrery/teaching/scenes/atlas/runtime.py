"""RT: the container runtime."""

from orrery.kernel import localized
from orrery.teaching.scenes.atlas.entry import AtlasEntry

ENTRIES = (
    AtlasEntry(
        "RT-01", "pod-life",
        localized("containerd"),
        localized(
            "A process on each node that handles the kubelet's CRI calls. It appears in the Node's status as "
            "containerd://.",
        ),
    ),
    AtlasEntry(
        "RT-02", "container-runtimes",
        localized("CRI-O"),
        localized(
            "A runtime built specifically for Kubernetes. As configured here, it requires full image names that "
            "include the registry.",
        ),
    ),
    AtlasEntry(
        "RT-03", "container-runtimes",
        localized("Docker Engine (legacy)"),
        localized(
            "Up to Kubernetes 1.23, the kubelet talked to Docker through dockershim. By default, Docker's containers "
            "stop when its daemon does.",
        ),
    ),
    AtlasEntry(
        "RT-04", "sandboxed-runtime",
        localized("Other CRI runtimes"),
        localized(
            "A RuntimeClass specifies the handler that starts a Pod's containers, such as runc or gVisor's runsc.",
        ),
    ),
    AtlasEntry(
        "RT-05", "image-pull",
        localized("Image API"),
        localized("ImageStatus checks whether an image is on the node. If not, PullImage fetches it."),
    ),
    AtlasEntry(
        "RT-06", "pod-life",
        localized("Container lifecycle API"),
        localized(
            "The main calls are CreateContainer, StartContainer and StopContainer. Creating a container and starting "
            "it are separate steps.",
        ),
    ),
    AtlasEntry(
        "RT-07", "pod-life",
        localized("Sandbox API"),
        localized("RunPodSandbox creates the Pod's sandbox. StopPodSandbox and RemovePodSandbox tear it down."),
    ),
    AtlasEntry(
        "RT-08", "exec",
        localized("Streaming API"),
        localized("Exec, Attach and PortForward keep a connection open so that either side can send data at any time."),
        step="connect",
    ),
    AtlasEntry(
        "RT-09", "pod-life",
        localized("Runs and manages containers"),
        localized(
            "The runtime tracks each container's state (created, running or exited) and reports it to the kubelet.",
        ),
    ),
    AtlasEntry(
        "RT-10", "image-pull",
        localized("Pulls and caches images"),
        localized(
            "An image's manifest and layers are pulled from the registry once. Later Pods on the same node reuse them.",
        ),
    ),
    AtlasEntry(
        "RT-11", "pod-life",
        localized("Network namespaces"),
        localized("All containers in a Pod share the sandbox's network namespace, so they have the same IP address."),
    ),
    AtlasEntry(
        "RT-12", "volume-claim",
        localized("Storage mounts"),
        localized(
            "The kubelet prepares each volume on the node. The runtime mounts it into the containers that ask for it.",
        ),
    ),
    AtlasEntry(
        "RT-13", "security-context",
        localized("Security contexts"),
        localized("The runtime starts the program with the user, groups and capabilities specified in the Pod."),
    ),
)
