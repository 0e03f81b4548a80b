"""CM: kube-controller-manager."""

from orrery.kernel import localized
from orrery.teaching.scenes.atlas.entry import AtlasEntry

ENTRIES = (
    AtlasEntry(
        "CM-01", "self-healing",
        localized("Watches and reconciles"),
        localized(
            "A controller tracks the current state through watches. If that differs from the desired state, the "
            "controller sends changes to the API server.",
        ),
    ),
    AtlasEntry(
        "CM-02", "self-healing",
        localized("Desired versus actual state"),
        localized(
            "You simply declare that you want three Pods. If there are only two, the controller creates another.",
        ),
    ),
    AtlasEntry(
        "CM-03", "self-healing",
        localized("Runs many controllers"),
        localized(
            "Many controllers run in one process, each with its own queue. They coordinate through API objects "
            "instead of calling each other.",
        ),
    ),
    AtlasEntry(
        "CM-04", "self-healing",
        localized("Reacts to events"),
        localized(
            "A watch event just adds a key to a queue. The controller then acts on the current state, not on the "
            "event.",
        ),
    ),
    AtlasEntry(
        "CM-05", "self-healing",
        localized("Self-healing"),
        localized("If you delete one of a Deployment's Pods, a replacement soon appears with a new name and UID."),
    ),
    AtlasEntry(
        "CM-06", "garbage-collection",
        localized("Garbage collection"),
        localized(
            "Follows ownerReferences and deletes objects whose owner is gone: first ReplicaSets, then their Pods.",
        ),
    ),
    AtlasEntry(
        "CM-07", "rolling-update",
        localized("Deployment controller"),
        localized(
            "Creates one ReplicaSet per Pod template. It scales the new one up and the old one down, within the "
            "limits set by maxSurge and maxUnavailable.",
        ),
    ),
    AtlasEntry(
        "CM-08", "self-healing",
        localized("ReplicaSet controller"),
        localized(
            "Counts a ReplicaSet's Pods, then creates or deletes Pods until the count matches the replicas field.",
        ),
    ),
    AtlasEntry(
        "CM-09", "service",
        localized("Service endpoints controller"),
        localized("Records the addresses of ready Pods in EndpointSlices and updates them as Pods come and go."),
    ),
    AtlasEntry(
        "CM-10", "worker-crash",
        localized("Node controller"),
        localized(
            "If a node stops renewing its Lease, it is marked Unknown and tainted. By default, its Pods are evicted "
            "300 seconds later.",
        ),
    ),
    AtlasEntry(
        "CM-11", "namespace-deletion",
        localized("Namespace controller"),
        localized(
            "Deletes everything in a terminating namespace, then removes the finalizer so that the namespace itself "
            "can be deleted.",
        ),
    ),
    AtlasEntry(
        "CM-12", "volume-claim",
        localized("PersistentVolume controller"),
        localized(
            "Binds a claim to the smallest suitable volume. If there is none, it waits for the StorageClass's "
            "provisioner to create one.",
        ),
    ),
    AtlasEntry(
        "CM-13", "job",
        localized("Job controller"),
        localized(
            "Runs Pods until the required number have succeeded. The parallelism field limits how many run at a time, "
            "and backoffLimit caps the number of retries.",
        ),
        step="reaction",
    ),
    AtlasEntry(
        "CM-14", "self-healing",
        localized("The loop: observe"),
        localized("The controller reads the existing Pods from its informer cache."),
    ),
    AtlasEntry(
        "CM-15", "self-healing",
        localized("The loop: diff"),
        localized("The controller compares the desired state with the current state. If they match, it does nothing."),
    ),
    AtlasEntry(
        "CM-16", "self-healing",
        localized("The loop: act"),
        localized(
            "The controller corrects each difference with a write to the API server. Failed writes are retried with "
            "increasing delays.",
        ),
    ),
    AtlasEntry(
        "CM-17", "self-healing",
        localized("The loop: keep watching"),
        localized("The loop never ends. If you delete another Pod, the controller replaces that one too."),
    ),
)
