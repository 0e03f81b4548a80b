"""The kube-scheduler: chooses a node for every Pod without one, and keeps all reasons.

    watch events                                bindings, Events, conditions
         |                                               ^
   event_handlers --> cache --> snapshot --+             |
         |                                 +--> cycle --> component
         +----------> queue --> next Pod --+

- ``framework``: the plugins of a profile, and when each is called; ``plugin_interfaces``: what they implement;
  ``plugins/``: one file each and one line in its registry; ``custom/``: plugins from a user's own Python file.
- ``cycle``: ``schedule(pod, snapshot, framework, chance) -> Decision``, a pure function; ``filtering``, ``scoring`` and
  ``post_filtering`` are its parts; ``plugin_timer`` measures plugins.
- ``columns/``: the same decisions over thousands of nodes, computed in arrays.
- ``state/``: the scheduler's cache: nodes, and Pods that are assigned or assumed. ``pod_requirements/``: what a Pod
  requires, read from its spec. ``storage/``: claims and volumes; ``devices/``: devices.
- ``queue``: active, back-off and unschedulable Pods; plugins name the events that move a Pod back (``changes``);
  ``nominator``: Pods that wait for room on a node. ``event_handlers``: what each watch event changes.
- ``preemption/``: which Pods to evict for another. ``binding/``: from the decision to the binding, and what happens if
  that fails.
- ``remedies/``: what would let a rejected Pod in; ``diagnosis`` asks the plugins for it.
- ``decision``: everything known about a decision; ``reporting/``: that as JSON, sentences and trace events.
  ``explainer/``: decisions without a cluster, about objects that a user gives.
- ``component``: the process; ``config``: its settings; ``configuration/``: those from a KubeSchedulerConfiguration;
  ``events``: its trace events.
- ``extenders``: webhooks that filter, score and bind; ``extender_client`` calls them.

Rules: only ``component``, ``extender_client`` and ``binding/`` know the time; other code takes ``now`` as a parameter.
Formulas, weights and messages are Kubernetes' own; each file names its source. Some formulas depend on the release,
which is the cluster's ``kubernetesVersion`` (``release``). Only plugins reject Pods, and every rejection keeps its
plugin, code and reasons. Of nodes with equal totals one is drawn from a random stream of the seed.

This package knows nothing of who created a Pod, of etcd or of the network. Plugins keep no state between cycles.
"""

from orrery.scheduler.component import Scheduler
from orrery.scheduler.config import SchedulerConfig
from orrery.scheduler.cycle import schedule
from orrery.scheduler.decision import Decision
from orrery.scheduler.events import QueueChanged, SchedulingDecision
from orrery.scheduler.explainer import explain, explain_all
from orrery.scheduler.framework import Framework
from orrery.scheduler.node_verdict import FilterVerdict, NodeVerdict, PluginScore
from orrery.scheduler.plugins import default_framework

__all__ = [
    "Decision",
    "FilterVerdict",
    "Framework",
    "NodeVerdict",
    "PluginScore",
    "QueueChanged",
    "Scheduler",
    "SchedulerConfig",
    "SchedulingDecision",
    "default_framework",
    "explain",
    "explain_all",
    "schedule",
]
