"""CMD: the lecture's commands."""

from orrery.kernel import localized
from orrery.teaching.scenes.atlas.entry import AtlasEntry

ENTRIES = (
    AtlasEntry(
        "CMD-01", "commands",
        localized("kubectl get nodes -o wide"),
        localized("Prints one line per node: status, address, operating system and runtime."),
    ),
    AtlasEntry(
        "CMD-02", "commands",
        localized("kubectl get pods -n kube-system"),
        localized(
            "The control plane components also appear as Pods. These are mirror Pods, which represent static Pods "
            "started directly by the kubelet.",
        ),
    ),
    AtlasEntry(
        "CMD-03", "commands",
        localized("kubectl exec … etcdctl endpoint health"),
        localized(
            "Runs etcdctl in the etcd container, via the API server and the kubelet. An endpoint is healthy only if "
            "etcd has quorum.",
        ),
    ),
    AtlasEntry(
        "CMD-04", "commands",
        localized("kubectl get --raw='/healthz'"),
        localized(
            "Asks the API server whether it is healthy. This endpoint has been superseded by /livez and /readyz.",
        ),
    ),
    AtlasEntry(
        "CMD-05", "commands",
        localized("kubectl get endpoints kube-scheduler"),
        localized(
            "Up to Kubernetes 1.19, the leader was recorded in an annotation on an Endpoints object. It is now "
            "recorded in a Lease, so this command prints NotFound. Use kubectl get lease to see the holderIdentity.",
        ),
    ),
    AtlasEntry(
        "CMD-06", "commands",
        localized('tail -f /var/log/audit.log | grep "Pod"'),
        localized("Follows the audit log that an API server writes on its host. Each server has its own log."),
    ),
    AtlasEntry(
        "CMD-07", "commands",
        localized("journalctl -u kubelet -f"),
        localized(
            "Follows the kubelet's log, which shows SyncLoop ADD for each new Pod and a PLEG event when a container "
            "changes state.",
        ),
    ),
    AtlasEntry(
        "CMD-08", "commands",
        localized("tcpdump -i any port 6443 -n"),
        localized(
            "Prints one line per message on port 6443. The content is encrypted with TLS, so only the sender, "
            "receiver and size are visible.",
        ),
    ),
    AtlasEntry(
        "CMD-09", "commands",
        localized("etcdctl watch --prefix /registry/pods/"),
        localized(
            "Prints the key and value each time a Pod changes in etcd. Values are JSON here, but protobuf in a real "
            "cluster.",
        ),
    ),
)
