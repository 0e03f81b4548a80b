"""SCHED: kube-scheduler."""

from orrery.kernel import localized
from orrery.teaching.scenes.atlas.entry import AtlasEntry

ENTRIES = (
    AtlasEntry(
        "SCHED-01", "scheduler-decision",
        localized("Places Pods on nodes"),
        localized(
            "Takes Pods without a nodeName from its queue, one at a time, and chooses a node for each. The kubelet "
            "then starts them.",
        ),
    ),
    AtlasEntry(
        "SCHED-02", "scheduler-decision",
        localized("Reads resource requirements"),
        localized(
            "Adds up the containers' requests and compares the total with the node's remaining allocatable resources. "
            "Actual usage is ignored.",
        ),
    ),
    AtlasEntry(
        "SCHED-03", "scheduler-decision",
        localized("The selection algorithm"),
        localized(
            "The scheduler filters the nodes, scores them and picks one. Each plugin's verdict is recorded for every "
            "node. In the Explain view, you can repeat the decision for your own cluster and see the effect of "
            "changing a weight or a label.",
        ),
    ),
    AtlasEntry(
        "SCHED-04", "pod-affinity",
        localized("Affinity and anti-affinity"),
        localized(
            "A Pod can ask to be placed near some Pods or away from others. The topology key defines what counts as "
            "near, such as the same node or zone.",
        ),
    ),
    AtlasEntry(
        "SCHED-05", "taints",
        localized("Taints and tolerations"),
        localized(
            "A taint keeps Pods off a node unless they tolerate it. When the taint is removed, the scheduler "
            "immediately retries the waiting Pods.",
        ),
    ),
    AtlasEntry(
        "SCHED-06", "preemption",
        localized("Priority and preemption"),
        localized(
            "If there is no room for a Pod, the scheduler evicts lower-priority Pods and records the node in "
            "nominatedNodeName. It evicts as few as possible, starts with the least important, and respects "
            "PodDisruptionBudgets if it can.",
        ),
    ),
    AtlasEntry(
        "SCHED-07", "custom-scheduler",
        localized("Custom schedulers"),
        localized(
            "kube-scheduler ignores Pods with a different schedulerName. Any client with permission to create "
            "pods/binding can schedule them, such as a second kube-scheduler running as a Deployment. You can also "
            "customize the existing scheduler with profiles, extenders and plugins. There are separate scenes for "
            "extenders and plugins.",
        ),
    ),
    AtlasEntry(
        "SCHED-08", "scheduler-decision",
        localized("Step 1: filtering (predicates)"),
        localized(
            "Rules out unsuitable nodes and gives a reason for each. Predicates are now called Filter plugins. The "
            "Scheduling view maps the old names to the new ones.",
        ),
    ),
    AtlasEntry(
        "SCHED-09", "scheduler-decision",
        localized("Step 2: scoring (priorities)"),
        localized(
            "Each plugin gives every remaining node a score from 0 to 100. The scores are weighted and added up. "
            "Priorities are now called Score plugins.",
        ),
    ),
    AtlasEntry(
        "SCHED-10", "scheduler-decision",
        localized("Step 3: picking the node"),
        localized("The node with the highest total wins. Ties are broken at random."),
    ),
    AtlasEntry(
        "SCHED-11", "scheduler-decision",
        localized("Step 4: creating the binding"),
        localized(
            "Instead of editing the Pod, the scheduler creates a small object called a Binding. While waiting for "
            "confirmation, it assumes that the Pod is already on the node.",
        ),
    ),
    AtlasEntry(
        "SCHED-12", "scheduler-decision",
        localized("Step 5: sending it to the API server"),
        localized(
            "The scheduler sends one POST to pods/binding and never contacts the node. The kubelet learns of the Pod "
            "through its watch.",
        ),
    ),
    AtlasEntry(
        "SCHED-13", "scheduler-decision",
        localized("Resource-based scheduling"),
        localized(
            "NodeResourcesFit rules out nodes without enough room (Insufficient cpu). Nodes score higher if they have "
            "more free capacity and a better balance of CPU and memory requests.",
        ),
    ),
    AtlasEntry(
        "SCHED-14", "node-affinity",
        localized("Node affinity"),
        localized(
            "Required rules filter nodes, and preferred rules add to their scores. Running Pods are not affected.",
        ),
    ),
    AtlasEntry(
        "SCHED-15", "pod-affinity",
        localized("Pod (anti-)affinity"),
        localized("Anti-affinity works both ways: a running Pod's rule can also keep a new Pod away."),
    ),
    AtlasEntry(
        "SCHED-16", "taints",
        localized("Taint-based policies"),
        localized(
            "If every node has a NoSchedule taint, a Pod without a matching toleration stays Pending. The reason "
            "appears in its conditions and in an Event.",
        ),
    ),
    AtlasEntry(
        "SCHED-17", "topology-spread",
        localized("Topology spread"),
        localized(
            "Spreads Pods evenly across zones, nodes or other domains, either as a strict rule (DoNotSchedule) or as "
            "a preference (ScheduleAnyway).",
        ),
    ),
    AtlasEntry(
        "SCHED-18", "priority-classes",
        localized("Priority classes"),
        localized(
            "A Pod gets its priority from its PriorityClass when it is created, and the queue is sorted by priority. "
            "With preemptionPolicy: Never, a Pod can move ahead in the queue but never evicts other Pods.",
        ),
    ),
)
