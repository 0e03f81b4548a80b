"""A small cluster for the kubelet: one etcd member, one API server, one worker, a registry. Tests bind the Pods."""

from typing import Any

import kube
from simulation_lab import SimulationLab

from orrery.apiserver import ApiServer, ApiServerConfig
from orrery.apiserver.admission_config import AdmissionConfig
from orrery.client import ApiClient
from orrery.etcd.member import EtcdMember
from orrery.images.catalogue import Catalogue
from orrery.kernel import SECOND, Address, Kernel, Process, TraceEvent
from orrery.machinery.kinds.pods import pod_status
from orrery.machinery.resources import EVENTS, NODES, PODS, SERVICEACCOUNTS
from orrery.machinery.wire import StatusError
from orrery.machinery.workloads.runtimes import RUNTIMES
from orrery.node.containerd.machine import Machine
from orrery.node.containerd.service import Containerd
from orrery.node.kubelet.config import KubeletConfig
from orrery.node.kubelet.kubelet import Kubelet
from orrery.node.proxy import KubeProxy, Netfilter
from orrery.node.registry import ImageRegistry

SERVER = Address("cp-1", 6443)


class KubeletLab(SimulationLab):
    """`pod(...)` creates a Pod on worker-1; `run(seconds)` advances time; `see(name)` returns the Pod from the API."""

    def __init__(
        self, seed: int = 3, runtime: str = "containerd", images: Catalogue | None = None, **config: Any
    ) -> None:
        kind = RUNTIMES[runtime]
        self.kernel = Kernel(seed)
        self.seen: list[TraceEvent] = []
        control = self.kernel.add_host("cp-1", ip="10.0.0.11", role="control-plane")
        self.worker = self.kernel.add_host("worker-1", ip="10.0.0.21", role="worker")
        far = self.kernel.add_host("registry", ip="203.0.113.10", role="outside")
        client = self.kernel.add_host("client", ip="10.0.0.200", role="client")
        api = ApiServerConfig(  # the kubelet itself gets to refuse a resize that is too large
            etcd_endpoints=(Address("cp-1", 2379),), admission=AdmissionConfig(disabled=("PodResizeValidator",))
        )
        control.add_process("etcd", lambda process: EtcdMember(process, ["cp-1"]).run())
        control.add_process("kube-apiserver", lambda process: ApiServer(process, api).run())
        self.machine = Machine(self.worker, images or Catalogue())
        self.machine.parts.add(SERVER)
        far.add_process("registry", lambda process: ImageRegistry(process, self.machine.images).run())
        self.netfilter = Netfilter(self.worker)
        self.kubelet: Kubelet
        self.config = KubeletConfig(
            node_name="worker-1", pod_cidr="10.244.1.0/24", **{"runtime_version": kind.reported, **config}
        )
        self.machine.hardware = self.config.hardware
        self.worker.add_process(
            kind.process,
            lambda process: Containerd(process, self.machine, pod_cidr="10.244.1.0/24", kind=kind).run(),
        )
        self.worker.add_process("kubelet", self._kubelet)
        self.worker.add_process("kube-proxy", self._proxy)
        self.client: Process = client.add_process("kubectl", lambda process: process.event().wait())
        self.api = ApiClient(self.client, SERVER, user="kubernetes-admin", groups=("system:masters",))
        self.kernel.trace.subscribe(self.seen.append)
        self.run(20)
        metadata = {"name": "default", "namespace": "default"}
        self.do(self.api.create(SERVICEACCOUNTS, {"metadata": metadata, "automountServiceAccountToken": False}))

    async def _kubelet(self, process: Process) -> None:
        user = "system:node:worker-1"
        api = ApiClient(process, SERVER, user=user, groups=("system:nodes",), user_agent="kubelet")
        self.kubelet = Kubelet(process, api, self.machine, self.config)
        await self.kubelet.run()

    async def _proxy(self, process: Process) -> None:
        api = ApiClient(process, SERVER, user="system:kube-proxy", user_agent="kube-proxy")
        self.proxy = KubeProxy(process, api, "worker-1", self.netfilter)
        await self.proxy.run()

    # -- actions

    def pod(self, name: str, *containers: dict[str, Any], **spec: Any) -> Any:
        return self.do(self.api.create(PODS, kube.pod(name, *containers, **{"nodeName": "worker-1", **spec})))

    def delete(self, name: str, grace_s: int | None = None) -> None:
        self.do(self.api.delete(PODS, name, "default", grace_period_s=grace_s))

    # -- reading the state

    def see(self, name: str) -> Any:
        """The Pod, or None."""
        try:
            return self.do(self.api.get(PODS, name, "default"))
        except StatusError as error:
            if error.code == 404:
                return None
            raise

    def word(self, name: str) -> str:
        """The Pod's STATUS as kubectl prints it; "gone" if it does not exist."""
        pod = self.see(name)
        return "gone" if pod is None else pod_status(pod)

    def until(self, name: str, word: str, limit_s: int = 120) -> float:
        """Advances time until the Pod's STATUS is this word; returns how many seconds that took."""
        begin_ns = self.kernel.now_ns
        while (now := self.word(name)) != word:
            passed_s = (self.kernel.now_ns - begin_ns) / SECOND
            assert passed_s < limit_s, f"{name} is {now} after {passed_s:g} s, not {word}: {self.events(name)}"
            self.run(0.05)
        return (self.kernel.now_ns - begin_ns) / SECOND

    def events(self, name: str) -> list[str]:
        """"Reason: message" of every event about an object, in order."""
        items, _ = self.do(self.api.list(EVENTS, "default"))
        mine = [e for e in items if e["involvedObject"]["name"] == name]
        return [f"{e['reason']}: {e['message']}" for e in mine]

    def reasons(self, name: str) -> list[str]:
        return [line.partition(":")[0] for line in self.events(name)]

    def node(self) -> Any:
        return self.do(self.api.get(NODES, "worker-1"))

    def container(self, name: str, index: int = 0) -> Any:
        return self.see(name)["status"]["containerStatuses"][index]

    def lines(self, name: str) -> list[str]:
        """What the Pod's first container has printed."""
        log = self.machine.log_of(self.container(name)["containerID"].removeprefix("containerd://"))
        assert log is not None
        return [line for _, line in log.lines()]

    def traced(self, kind: str) -> list[Any]:
        return [event for event in self.seen if kind == event.TYPE]


def output(lab: KubeletLab, script: str, container: dict[str, Any] | None = None, **spec: Any) -> list[str]:
    """What a script prints in a Pod of its own."""
    name = f"pod-{len(lab.seen)}"
    main = kube.container(
        "main", **{"image": "busybox", "command": ["sh", "-c", f"{script}; true"], **(container or {})}
    )
    lab.pod(name, main, restartPolicy="Never", **spec)
    lab.until(name, "Completed")
    return lab.lines(name)
