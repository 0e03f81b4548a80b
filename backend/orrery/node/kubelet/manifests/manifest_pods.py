"""The static Pods that people put into ``/etc/kubernetes/manifests``, and their mirror Pods.

Each has a worker like any other Pod, whose status goes to the mirror Pod. The folder is read when the kubelet starts
and when a file in it changes, so nothing runs on a node without such Pods.
"""

from __future__ import annotations

from collections.abc import Callable
from typing import TYPE_CHECKING

from orrery.client import Informer
from orrery.kernel import MILLISECOND, SECOND, RpcError, sleep
from orrery.kernel.kernel import Timer
from orrery.machinery.objects import Document, annotations_of, is_deleting, key_of, name_of, namespace_of, uid_of
from orrery.machinery.resources import PODS
from orrery.machinery.wire import StatusError
from orrery.node.containerd.machine import Machine
from orrery.node.kubelet.manifests.component_runner import ComponentRunner, component_pods
from orrery.node.kubelet.manifests.manifest_file import BadManifest, static_pod
from orrery.node.kubelet.manifests.static_pods import SOURCE, is_mirror, mirror_of, uid_on_node
from orrery.node.kubelet.pods.worker import PodWorker
from orrery.node.kubelet.view import Pod

if TYPE_CHECKING:
    from orrery.node.kubelet.kubelet import Kubelet

_SETTLE_NS = 100 * MILLISECOND  # a file is often written in several steps
_PAUSE_NS = 1 * SECOND  # after a mirror Pod was created, so that something that deletes it again causes no storm
_RETRY_NS = 10 * SECOND
_REMIND_NS = 20 * SECOND


class ManifestPods:
    """``runner`` gets those that are components of the control plane. ``watched``: the node's Pods at the API server.
    ``node`` returns the Node, or None if it was deleted."""

    def __init__(
        self, kubelet: Kubelet, machine: Machine, runner: ComponentRunner, watched: Informer,
        node: Callable[[], Document | None],
    ) -> None:
        self._kubelet = kubelet
        self._process = kubelet.process
        self._watched = watched
        self._node = node
        self._machine = machine
        self._runner = runner
        self._component_keys: list[str] = []
        self._complaints: dict[str, str] = {}  # by path: the log line about a file that cannot be used
        self._wanted: dict[str, Pod] = {}  # by namespace and name: what the files say
        self._workers: dict[str, PodWorker] = {}  # likewise: what runs, or has not quite ended
        self._due: dict[str, None] = {}  # likewise: mirror Pods to check
        self._retries: dict[str, None] = {}  # those that are checked again later
        self._reminder: Timer | None = None
        self._will_read = self._has_begun = self._mirroring = False

    # -- files

    def folder_changed(self) -> None:
        if not self._will_read and self._process.alive:
            self._will_read = True
            self._process.call_later(_SETTLE_NS, self.read)

    def read(self) -> None:
        """Starts and ends Pods as the files say. Of two files with the same Pod, the last counts: a backup beside a
        manifest hides it."""
        self._will_read, self._complaints = False, {}
        found: dict[str, Pod] = {}
        disk = self._process.host.disk
        folder = self._kubelet.config.static_pod_path
        for path in disk.list(f"{folder}/") if folder else ():
            name = path.removeprefix(f"{folder}/")
            if name.startswith(".") or "/" in name:
                continue
            try:
                pod = static_pod(disk.read(path) or b"", path, self._kubelet.config.node_name)
            except BadManifest as error:
                escaped = " ".join(str(error).replace('"', '\\"').split())
                self._complaints[path] = f'"Could not process manifest file" err="{escaped}" path="{path}"'
                continue
            found[key_of(pod)] = pod
        self._complain()
        self._runner.wanted = component_pods(found, self._machine)
        before, self._component_keys = self._component_keys, [key_of(pod) for pod in self._runner.wanted.values()]
        self._wanted = {key: pod for key, pod in found.items() if key not in self._component_keys}
        self._due |= dict.fromkeys(key for key in before if key not in self._component_keys)
        self._runner.sync()
        if self._has_begun:
            self.begin()

    def _complain(self) -> None:
        """The real kubelet reads the folder every 20 s, and logs the same errors each time."""
        if self._reminder is not None:
            self._reminder.cancel()
        for line in self._complaints.values():
            self._process.log(line, level="error")
        self._reminder = self._process.call_later(_REMIND_NS, self._complain) if self._complaints else None

    def begin(self) -> None:
        """The kubelet knows the node's Pods now, and can run those that are no components."""
        self._has_begun = True
        for key, worker in [*self._workers.items()]:
            if not worker.removed and (key not in self._wanted or uid_of(self._wanted[key]) != worker.uid):
                self._process.log(f'"SyncLoop REMOVE" source="file" pods=["{key}"]')
                worker.remove()
        self._start_missing()
        self._mirror_soon()

    def _start_missing(self) -> None:
        """A Pod starts when its predecessor of the same name has ended."""
        workers = self._kubelet.workers
        for key, pod in self._wanted.items() if self._has_begun else ():
            if key not in self._workers and uid_of(pod) not in workers:
                self._process.log(f'"SyncLoop ADD" source="file" pods=["{key}"]')
                mirrored = self.mirror(pod) if uid_of(pod) in self._kubelet.runtime.pods else None  # after a restart
                known = {**pod, "status": mirrored.get("status") or {}} if mirrored is not None else pod
                self._workers[key] = workers[uid_of(pod)] = PodWorker(self._kubelet, known)
                self._check(key)

    def forget(self, worker: PodWorker) -> None:
        """A Pod of any kind has gone from the node."""
        if self.runs(worker):
            del self._workers[key_of(worker.pod)]
            self._check(key_of(worker.pod))
        self._start_missing()

    def runs(self, worker: PodWorker) -> bool:
        """Whether a worker is that of a static Pod."""
        return bool(self._workers) and self._workers.get(key_of(worker.pod)) is worker

    # -- mirror Pods

    def mirror(self, pod: Pod) -> Pod | None:
        """The mirror Pod of a static Pod, as last watched."""
        found = self._watched.cache.get(namespace_of(pod), name_of(pod))
        return found if found is not None and uid_on_node(found) == uid_of(pod) else None

    def mirror_changed(self, mirrored: Pod) -> None:
        """A mirror Pod was created, changed or deleted."""
        if key_of(mirrored) not in self._component_keys and annotations_of(mirrored).get(SOURCE) == "file":
            self._kubelet.statuses.reconcile(mirrored, uid_on_node(mirrored))
            self._check(key_of(mirrored))

    def _check(self, key: str) -> None:
        """Soon creates or deletes the mirror Pod of this name, if necessary."""
        self._due[key] = None
        self._mirror_soon()

    def _retry(self, key: str) -> None:
        del self._retries[key]
        self._check(key)

    def _mirror_soon(self) -> None:
        """Before the files are read, every mirror Pod would seem to be left over."""
        if self._due and self._has_begun and not self._mirroring:
            self._mirroring = True
            self._process.spawn(self._keep_mirrors(), name="mirror Pods")

    async def _keep_mirrors(self) -> None:
        while self._due:
            key = next(iter(self._due))
            del self._due[key]
            try:
                await self._sync(key)
            except (StatusError, RpcError) as error:
                self._process.log(f'Failed to sync mirror pod "{key}": {error}', level="warning")
                if key not in self._retries:
                    self._retries[key] = None
                    self._process.call_later(_RETRY_NS, self._retry, key)
        self._mirroring = False

    async def _sync(self, key: str) -> None:
        namespace, _, name = key.partition("/")
        api, worker = self._kubelet.api, self._workers.get(key)
        known, node = self._watched.cache.get(namespace, name), self._node()
        if key in self._component_keys:
            return
        if known is not None and is_mirror(known):
            if worker is None or uid_on_node(known) != worker.uid or is_deleting(known):
                try:
                    await api.delete(PODS, name, namespace, grace_period_s=0, uid=uid_of(known))
                except StatusError as error:
                    if error.code not in (404, 409):  # it is gone already
                        raise
        elif worker is not None and not worker.removed and node is not None:
            await api.create(PODS, mirror_of(worker.pod, node, self._process.timestamp()))
            await sleep(_PAUSE_NS)
