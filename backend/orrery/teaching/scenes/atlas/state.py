"""STATE: how Kubernetes keeps state."""

from orrery.kernel import localized
from orrery.teaching.scenes.atlas.entry import AtlasEntry

ENTRIES = (
    AtlasEntry(
        "STATE-01", "rolling-update",
        localized("Desired state"),
        localized(
            "Users declare what they want in the spec. Each change to the spec increments the object's generation.",
        ),
    ),
    AtlasEntry(
        "STATE-02", "rolling-update",
        localized("Current state"),
        localized(
            "Controllers record what they observe in the status, such as how many Pods are updated and ready. The "
            "status lags behind the spec.",
        ),
    ),
    AtlasEntry(
        "STATE-03", "rolling-update",
        localized("Observed state"),
        localized(
            "observedGeneration shows which version of the spec the controller has seen. If it equals the generation, "
            "the status refers to the current spec.",
        ),
    ),
    AtlasEntry(
        "STATE-04", "rolling-update",
        localized("Transitions"),
        localized(
            "Conditions describe state transitions. A rollout is complete when the Progressing condition has the "
            "reason NewReplicaSetAvailable.",
        ),
    ),
    AtlasEntry(
        "STATE-05", "self-healing",
        localized("Event-driven updates"),
        localized("When a Pod is deleted, a watch event wakes the controller. It does not need to poll."),
    ),
    AtlasEntry(
        "STATE-06", "slow-link",
        localized("Eventual consistency"),
        localized(
            "The desired, actual and reported states may differ for a while. etcd is strongly consistent, but the "
            "cluster as a whole is only eventually consistent.",
        ),
    ),
    AtlasEntry(
        "STATE-07", "watch",
        localized("Real-time change detection"),
        localized("An event arrives each time an object is created, updated or deleted."),
    ),
    AtlasEntry(
        "STATE-08", "watch",
        localized("Event streams"),
        localized("Events arrive in revision order, which is the order in which etcd applied the changes."),
    ),
    AtlasEntry(
        "STATE-09", "watch",
        localized("No need to poll"),
        localized("Clients do not have to keep fetching the Pod list to find out whether anything has changed."),
    ),
    AtlasEntry(
        "STATE-10", "watch",
        localized("Bandwidth savings"),
        localized("Only the changed object is sent, which takes far less bandwidth than sending the whole list."),
    ),
    AtlasEntry(
        "STATE-11", "scheduler-decision",
        localized("Client caches (informers)"),
        localized(
            "The scheduler makes its decisions without querying the API server. It reads Nodes and Pods from a cache "
            "that is kept up to date by watches.",
        ),
    ),
    AtlasEntry(
        "STATE-12", "relist",
        localized("Reconnect and resync"),
        localized(
            "An interrupted watch resumes from the last resourceVersion it saw. If that version is too old (410 "
            "Gone), the client fetches the list again.",
        ),
    ),
    AtlasEntry(
        "STATE-13", "two-writers",
        localized("Optimistic concurrency"),
        localized(
            "Reading an object does not lock it. Instead, a write checks that the object's version has not changed "
            "since it was read.",
        ),
    ),
    AtlasEntry(
        "STATE-14", "two-writers",
        localized("Conflict detection and resolution"),
        localized(
            "The second writer gets 409 Conflict, so it rereads the object, reapplies its change and tries again.",
        ),
    ),
    AtlasEntry(
        "STATE-15", "two-writers",
        localized("resourceVersion"),
        localized(
            "Every change gives an object a new resourceVersion, which is its etcd revision. Clients compare versions "
            "to tell whether the object has changed.",
        ),
    ),
    AtlasEntry(
        "STATE-16", "two-writers",
        localized("Conditional updates"),
        localized("A PUT with a resourceVersion or a DELETE with preconditions is rejected if the object has changed."),
    ),
    AtlasEntry(
        "STATE-17", "atomic-claim",
        localized("Atomic operations"),
        localized(
            "A transaction writes either all of its keys or none of them. In the simulation, one transaction stores a "
            "Service and reserves its address. A real API server uses two separate writes.",
        ),
    ),
    AtlasEntry(
        "STATE-18", "two-writers",
        localized("No lost updates"),
        localized(
            "Two simultaneous PATCH requests both take effect, because the API server retries its conditional write "
            "after a conflict.",
        ),
    ),
)
