"""ETCD: roles, traits, and what it stores."""

from orrery.kernel import localized
from orrery.teaching.scenes.atlas.entry import AtlasEntry

ENTRIES = (
    AtlasEntry(
        "ETCD-01", "etcd-store",
        localized("A distributed key-value store"),
        localized("Keys and values are byte strings. Every member applies the same changes at the same revisions."),
    ),
    AtlasEntry(
        "ETCD-02", "relist",
        localized("Holds the cluster's state"),
        localized("You can restart all the API servers without losing any objects, because the state lives in etcd."),
    ),
    AtlasEntry(
        "ETCD-03", "etcd-store",
        localized("Configuration and metadata"),
        localized(
            "An object such as a ConfigMap is stored together with its metadata as a single value. The format is JSON "
            "here and protobuf in a real cluster.",
        ),
    ),
    AtlasEntry(
        "ETCD-04", "lease-expiry",
        localized("Supports service discovery"),
        localized(
            "Each API server registers itself with a key attached to a lease. When the key expires, the server is "
            "removed from the kubernetes Service's endpoints.",
        ),
    ),
    AtlasEntry(
        "ETCD-05", "unsafe-lock",
        localized("Distributed locks"),
        localized(
            "A lock is a key attached to a lease. A client that hangs until the lease expires loses the lock without "
            "noticing, so a lock alone is not safe. If each write checks the lock's revision (a fencing token), late "
            "writes are rejected.",
        ),
    ),
    AtlasEntry(
        "ETCD-06", "watch",
        localized("Watch"),
        localized(
            "An API server shares each of its etcd watches among many clients, forwarding the events to all of them.",
        ),
    ),
    AtlasEntry(
        "ETCD-07", "etcd-backup",
        localized("Snapshot and backup"),
        localized(
            "Every Kubernetes object is stored in etcd, so one snapshot backs them all up. It does not include the "
            "data in volumes.",
        ),
    ),
    AtlasEntry(
        "ETCD-08", "leader-crash",
        localized("Raft"),
        localized(
            "Elections, log replication and commits follow the Raft paper. When the leader crashes, a new one is "
            "elected in a higher term.",
        ),
    ),
    AtlasEntry(
        "ETCD-09", "partition",
        localized("Strong consistency"),
        localized(
            "A write succeeds once a majority of members have saved it to disk. By default, a read is not served "
            "until a majority has confirmed the leader, so members in a minority fail the request rather than return "
            "stale data.",
        ),
    ),
    AtlasEntry(
        "ETCD-10", "four-members",
        localized("Odd sizes: 3, 5, 7"),
        localized(
            "With four members, a majority is three, so the cluster tolerates only one failure, just like a "
            "three-member cluster. The fourth member adds no fault tolerance.",
        ),
        page="/raft/sizes",
    ),
    AtlasEntry(
        "ETCD-11", "etcd-store",
        localized("Leader and followers"),
        localized(
            "The leader decides the order of entries and sends them to the followers. Followers forward any writes "
            "they receive to the leader.",
        ),
    ),
    AtlasEntry(
        "ETCD-12", "leader-crash",
        localized("Automatic failover"),
        localized(
            "After one to two seconds without a heartbeat, a follower starts an election. Pending writes resume under "
            "the new leader.",
        ),
    ),
    AtlasEntry(
        "ETCD-13", "mutual-tls",
        localized("Mutual TLS"),
        localized(
            "Members, API servers and etcdctl all need a certificate signed by the etcd CA. Other certificates are "
            "rejected. The simulation verifies identities but does not encrypt traffic.",
        ),
    ),
    AtlasEntry(
        "ETCD-14", "cluster-settings",
        localized("Stores the cluster's configuration"),
        localized(
            "kubeadm saves its configuration in the kubeadm-config ConfigMap in kube-system. New nodes read it when "
            "they join.",
        ),
    ),
    AtlasEntry(
        "ETCD-15", "etcd-store",
        localized("Object state"),
        localized(
            "Each object, including both its spec and its status, is stored under one key. The key's revision is the "
            "object's resourceVersion.",
        ),
    ),
    AtlasEntry(
        "ETCD-16", "cluster-settings",
        localized("Network policy and settings"),
        localized(
            "A NetworkPolicy is stored under one key, like any other object. Enforcing it is the network plugin's job.",
        ),
    ),
    AtlasEntry(
        "ETCD-17", "sealed-secret",
        localized("Secrets and ConfigMaps"),
        localized(
            "Each Secret or ConfigMap is stored under one key. Secrets are unencrypted by default, but the API server "
            "can encrypt them (with aescbc or aesgcm) before storing them.",
        ),
    ),
    AtlasEntry(
        "ETCD-18", "service",
        localized("Service endpoints"),
        localized("The addresses of ready Pods are stored in EndpointSlices, which replace the older Endpoints API."),
    ),
    AtlasEntry(
        "ETCD-19", "etcd-store",
        localized("Node and Pod metadata"),
        localized(
            "Nodes were once called minions and are still stored under /registry/minions/. Pods are stored under "
            "/registry/pods/NAMESPACE/.",
        ),
    ),
)
