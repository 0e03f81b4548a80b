"""The kube-scheduler: chooses a node for every Pod without one, and keeps all reasons.

    watch events                                bindings, Events, conditions
         |                                               ^
   event_handlers --> cache --> snapshot --+             |
         |                                 +--> cycle --> component
         +----------> queue --> next Pod --+

    cycle              ``schedule(pod, snapshot, framework, chance) -> Decision``, a pure function: begin here
    framework          the plugins of a profile, and when each is called
    queue              active, back-off and unschedulable Pods; plugins name the events that move a Pod back
    component          the process
    restoring          follows the placements of a run that another release has stored

    plugins/           Kubernetes' plugins: one file each and one line in its registry
    custom/            plugins from a user's own Python file
    columns/           the same decisions over thousands of nodes, computed in arrays
    state/             the cache: nodes, and Pods that are assigned or assumed
    pod_requirements/  what a Pod requires, read from its spec
    storage/           claims and volumes
    devices/           ResourceClaims and devices
    preemption/        which Pods to evict for another
    binding/           from the decision to the binding, and what happens if that fails
    configuration/     reads a KubeSchedulerConfiguration
    reporting/         a decision as JSON, sentences and trace events
    remedies/          what would let a rejected Pod in
    causes/            why a Pod gets no node, beyond the message of its event
    explainer/         decisions without a cluster, about objects that a user gives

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
from orrery.scheduler.explainer.decisions import explain, explain_all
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
