"""What the page shows inside an open component, host or Pod: one `InteriorRecord` an item.

To show another kind of component, write a file here and add its class in `Interiors`. When a process ends, the items
that it kept only in memory disappear.
"""

from orrery.kernel import HostCrashed, ProcessExited, ProcessStarted
from orrery.run.facts.handlers import Handlers
from orrery.run.facts.interiors.addons import Addons
from orrery.run.facts.interiors.apiserver import ApiServers
from orrery.run.facts.interiors.cloud import CloudInventory
from orrery.run.facts.interiors.containerd import Runtimes
from orrery.run.facts.interiors.controllers import ControllerManagers
from orrery.run.facts.interiors.etcd import EtcdMembers
from orrery.run.facts.interiors.handshakes import Handshakes
from orrery.run.facts.interiors.interior import InteriorProjection
from orrery.run.facts.interiors.kubelet import Kubelets
from orrery.run.facts.interiors.loadbalancer import LoadBalancers
from orrery.run.facts.interiors.pods import PodDetails
from orrery.run.facts.interiors.proxy import Proxies
from orrery.run.facts.objects.stored import Objects
from orrery.run.record_store import RecordStore


class Interiors:
    """All interiors. A process that starts or ends concerns only the class for processes of that name."""

    def __init__(self, store: RecordStore, objects: Objects) -> None:
        self._members = EtcdMembers(store)
        self._loops = ControllerManagers(store)
        self._handshakes = Handshakes(store)
        self._addons = Addons(store, objects)
        self.kinds: tuple[InteriorProjection, ...] = (
            ApiServers(store), self._members, self._loops, self._handshakes, self._addons,
            Kubelets(store, objects), Runtimes(store), Proxies(store), LoadBalancers(store), PodDetails(store, objects),
            CloudInventory(store),
        )
        self._of_process = {name: kind for kind in self.kinds for name in kind.names}

    def handlers(self) -> list[Handlers]:
        own: Handlers = {
            ProcessStarted: self._started, ProcessExited: self._exited, HostCrashed: self._lost_power,
        }
        return [own, *(kind.handlers() for kind in self.kinds)]

    def of_etcd_members(self) -> Handlers:
        """The handlers for the interiors of etcd members."""
        return self._members.handlers()

    def _lost_power(self, event: HostCrashed) -> None:
        for kind in self.kinds:
            kind.lost_power(event)

    def _started(self, event: ProcessStarted) -> None:
        kind = self._of_process.get(event.source.rpartition("/")[2])
        if kind is not None:
            kind.started(event)

    def _exited(self, event: ProcessExited) -> None:
        self._loops.exited(event)
        self._handshakes.exited(event)
        self._addons.exited(event)
        kind = self._of_process.get(event.source.rpartition("/")[2])
        if kind is not None:
            kind.exited(event)
