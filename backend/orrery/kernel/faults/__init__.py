"""Faults: everything that can be broken or repaired by name.

A fault has one definition (`Fault`): its name, its target, its arguments with their ranges, what it does, how to see
whether it is there, and what undoes it. Requests, scripts, chaos and the page's menus, sliders and undo all use it.

arguments    the kinds of arguments, and what a bad one is answered
targets      processes, hosts, links, zones: found by name, with the help of `cluster_targets`
definition   Fault and Repair
processes    the faults themselves ...
hosts        ... of power, clocks and disks
links        ... of links and the whole network
containers   ... of the programs in containers
zones        ... of all machines of a zone
repairs      what repairs several faults at once
catalog      all by name
injector     applies them

To add one, write it in the file of its target. Its texts in both languages stand in `orrery.run.words.fault_texts`.
"""

from orrery.kernel.faults.arguments import Argument, BadArgument, Share, Time
from orrery.kernel.faults.catalog import ENDS, FAULTS, MENDS, find_fault, undo_of
from orrery.kernel.faults.cluster_targets import ClusterTargets, ContainerFault, TargetContainer
from orrery.kernel.faults.definition import Fault, Operation, Repair, Values
from orrery.kernel.faults.injector import FaultInjector
from orrery.kernel.faults.targets import Ends, Target, find_host, find_target, partition_groups, partition_name

__all__ = [
    "ENDS", "FAULTS", "MENDS", "Argument", "BadArgument", "Ends", "Fault", "FaultInjector", "Operation", "Repair",
    "Share", "Target", "Time", "Values", "find_fault", "find_host", "find_target", "partition_groups",
    "partition_name", "undo_of", "ClusterTargets", "ContainerFault", "TargetContainer",
]
