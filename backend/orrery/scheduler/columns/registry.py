"""The columnar versions of plugins: one file and one line each. Other plugins are called node by node (``per_node``).

They are found by the exact class of the plugin: a subclass may decide differently.
"""

from __future__ import annotations

from collections.abc import Mapping

from orrery.machinery.storage.volumes import uses_storage
from orrery.scheduler.columns.column import PluginColumns
from orrery.scheduler.columns.image_locality import ImageLocalityColumns
from orrery.scheduler.columns.inter_pod_affinity import InterPodAffinityColumns
from orrery.scheduler.columns.node_affinity import NodeAffinityColumns
from orrery.scheduler.columns.node_name import NodeNameColumns
from orrery.scheduler.columns.node_ports import NodePortsColumns
from orrery.scheduler.columns.node_resources_balanced_allocation import NodeResourcesBalancedAllocationColumns
from orrery.scheduler.columns.node_resources_fit import NodeResourcesFitColumns
from orrery.scheduler.columns.node_unschedulable import NodeUnschedulableColumns
from orrery.scheduler.columns.pod_topology_spread import PodTopologySpreadColumns
from orrery.scheduler.columns.seldom import SeldomUsed
from orrery.scheduler.columns.taint_toleration import TaintTolerationColumns
from orrery.scheduler.framework import Plugin
from orrery.scheduler.plugins.dynamic_resources import DynamicResources
from orrery.scheduler.plugins.node_volume_limits import NodeVolumeLimits
from orrery.scheduler.plugins.volume_binding import VolumeBinding
from orrery.scheduler.plugins.volume_restrictions import VolumeRestrictions
from orrery.scheduler.plugins.volume_zone import VolumeZone

PLUGIN_COLUMNS: Mapping[type[Plugin], PluginColumns] = {
    each.plugin: each
    for each in (
        NodeUnschedulableColumns(),
        NodeNameColumns(),
        TaintTolerationColumns(),
        NodeAffinityColumns(),
        NodePortsColumns(),
        NodeResourcesFitColumns(),
        PodTopologySpreadColumns(),
        InterPodAffinityColumns(),
        NodeResourcesBalancedAllocationColumns(),
        ImageLocalityColumns(),
        *(
            SeldomUsed(each, uses_storage)
            for each in (VolumeBinding, VolumeRestrictions, VolumeZone, NodeVolumeLimits)
        ),
        SeldomUsed(DynamicResources, lambda spec: bool(spec.get("resourceClaims"))),
    )
}
