"""What Pods use, against their requests and limits."""

from orrery.cluster import Cluster
from orrery.etcd.events import EtcdApplied
from orrery.kernel import SECOND
from orrery.machinery.objects import Object, dig, node_name_of, uid_of
from orrery.machinery.quantity import milli, units
from orrery.machinery.resources import PODS
from orrery.node.containerd.running import Running
from orrery.node.events import ContainerChanged, ContainersMeasured, ProgramFaultChanged
from orrery.records.subjects import ResourceUse, UsageRecord
from orrery.run.facts.handlers import Handlers
from orrery.run.facts.objects.stored import Objects, Stored
from orrery.run.record_store import RecordStore

MOST_MEASURED = 300  # Pods; one that has a fault or was killed is always measured
MIB = 1 << 20


class PodUsage:
    """CPU is the kubelet's latest measurement. Memory is read from the containers, every second if it may grow."""

    def __init__(self, store: RecordStore, cluster: Cluster, objects: Objects) -> None:
        self._store, self._nodes, self._objects = store, cluster.pods.nodes, objects
        self._keys: dict[str, str] = {}  # namespace and name, by uid
        self._cpu_milli: dict[str, int] = {}
        self._growing: dict[str, None] = {}
        self._killed: dict[str, None] = {}
        self._faulty: dict[str, None] = {}  # that have ever had an injected fault, such as a leak
        self._second = 0
        objects.watch(self._changed)
        store.polls.append(self._follow_growth)

    def handlers(self) -> Handlers:
        return {
            ContainersMeasured: self._measured, ProgramFaultChanged: self._fault_changed,
            ContainerChanged: self._container_changed,
        }

    def _measured(self, event: ContainersMeasured) -> None:
        has_room = len(self._keys) < MOST_MEASURED and not event.pod.startswith("kube-system/")
        if (has_room or event.uid in self._keys) and self._pod(event.pod, event.uid) is not None:
            self._keys[event.uid] = event.pod
            self._cpu_milli[event.uid] = sum(cpu for cpu, _ in event.used.values())
            self._touch(event.uid)

    def _fault_changed(self, event: ProgramFaultChanged) -> None:
        if self._pod(event.pod, event.uid) is not None:
            self._keys[event.uid] = event.pod
            self._faulty[event.uid] = None
            self._touch(event.uid)

    def _container_changed(self, event: ContainerChanged) -> None:
        if event.state == "exited" and event.reason == "OOMKilled" and self._pod(event.pod, event.uid) is not None:
            self._keys[event.uid], self._killed[event.uid] = event.pod, None
        elif event.state == "running":
            self._killed.pop(event.uid, None)
        if event.uid in self._keys:
            self._touch(event.uid)

    def _changed(self, event: EtcdApplied, before: Stored | None, after: Stored | None) -> None:
        if before is not None and after is None and (uid := uid_of(before.document)) in self._keys:
            del self._keys[uid]
            self._cpu_milli.pop(uid, None)
            self._killed.pop(uid, None)
            self._faulty.pop(uid, None)
            self._touch(uid)

    def _follow_growth(self) -> None:
        if self._second != (second := self._store.clock() // SECOND):
            self._second = second
            for uid in self._growing:
                self._touch(uid)

    def _touch(self, uid: str) -> None:
        self._store.touch(self._store.clock(), f"usage/{uid}", lambda: self._record(uid))

    def _pod(self, key: str, uid: str) -> Object | None:
        stored = self._objects.get(PODS, *key.partition("/")[::2])
        return stored.document if stored is not None and uid_of(stored.document) == uid else None

    def _containers(self, pod: Object) -> list[Running]:
        node = self._nodes.get(node_name_of(pod))
        return node.machine.containers_of(uid_of(pod)) if node is not None else []

    def _record(self, uid: str) -> UsageRecord | None:
        self._growing.pop(uid, None)
        if (pod := self._pod(self._keys.get(uid, ""), uid)) is None:
            return None
        meters = [each.meter for each in self._containers(pod)]
        if uid in self._faulty or any(each.growth for each in meters):
            self._growing[uid] = None
        used = sum(each.memory_bytes(self._store.clock()) for each in meters)
        request, limit = (sum(map(units, each)) // MIB for each in _amounts(pod, "memory"))
        is_killed = uid in self._killed and not meters
        memory = ResourceUse(used=used // MIB, request=request, limit=limit)
        request, limit = (sum(map(milli, each)) for each in _amounts(pod, "cpu"))
        cpu = ResourceUse(used=self._cpu_milli.get(uid, 0) if meters else 0, request=request, limit=limit)
        return UsageRecord(
            id=f"usage/{uid}", cpu=cpu if uid in self._cpu_milli else None, memory=memory, is_killed=is_killed
        )


def _amounts(pod: Object, resource: str) -> tuple[list[str], list[str]]:
    """Returns the requests and limits of a Pod or its containers. It has a limit only if all of them have one."""
    sidecars = (each for each in dig(pod, "spec", "initContainers") or () if each.get("restartPolicy") == "Always")
    containers = [*dig(pod, "spec", "containers", default=()), *sidecars]

    def of(field: str) -> list[str]:
        whole = dig(pod, "spec", "resources", field, resource)
        return [whole] if whole else [dig(each, "resources", field, resource, default="") for each in containers]

    return [*filter(None, of("requests"))], of("limits") if all(of("limits")) else []
