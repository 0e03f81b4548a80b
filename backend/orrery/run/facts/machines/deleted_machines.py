"""Takes a deleted machine off the page once the cluster has neither its Node nor a Pod on it."""

from orrery.etcd.events import EtcdApplied
from orrery.kernel import Kernel
from orrery.machinery.objects import node_name_of
from orrery.machinery.resources import NODES, PODS
from orrery.run.facts.machines.hosts import Machines
from orrery.run.facts.objects.stored import Objects, Stored


class DeletedMachines:
    def __init__(self, kernel: Kernel, objects: Objects, machines: Machines) -> None:
        self._kernel, self._objects, self._machines = kernel, objects, machines
        objects.watch(self._changed)
        machines.on_host_changed = self._update

    def _changed(self, event: EtcdApplied, before: Stored | None, after: Stored | None) -> None:
        either = after or before
        if either is not None and (either.resource is NODES or either.resource is PODS):
            self._update(event.time_ns, either.name if either.resource is NODES else node_name_of(either.document))

    def _update(self, t_ns: int, name: str) -> None:
        host = self._kernel.hosts.get(name)
        if host is not None and host.deleted:
            has_pods = any(node_name_of(pod.document) == name for pod in self._objects.all_of(PODS))
            self._machines.set_gone(t_ns, name, not has_pods and self._objects.get(NODES, "", name) is None)
