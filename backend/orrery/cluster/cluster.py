"""A running cluster: its components, and how it boots."""

from __future__ import annotations

from collections.abc import Awaitable
from typing import Protocol

from orrery.cluster.cloud.provider import Cloud
from orrery.cluster.config import ClusterConfig, WorkerConfig
from orrery.cluster.readiness import Readiness
from orrery.images.catalogue import Catalogue
from orrery.kernel import MILLISECOND, SECOND, Address, Host, Kernel, Process
from orrery.node.traffic.network import PodNetwork
from orrery.raft.timing import RaftTiming
from orrery.userland.files.folders import Folder

BOOT_LIMIT_NS = 120 * SECOND
_STEP_NS = 100 * MILLISECOND


class BootFailure(RuntimeError):
    """The cluster did not come up; the message says what is missing."""


class Component(Protocol):
    """What runs in a process."""

    def run(self) -> Awaitable[object]: ...


class Cluster:
    """The hosts and processes of one configuration in one kernel.

    ``api_address`` is where clients reach the API: the load balancer, by the name of the control-plane endpoint.
    ``booted_ns`` is when everything was ready for the first time; None: not yet. ``etcd_timings`` are heartbeat
    intervals and election timeouts that were changed during the run. ``pods`` is the network of the Pods,
    ``network_storage`` the data of volumes that all nodes can mount. ``parts`` has the component that runs, or ran
    last, in each process; callers must not change it. ``joined``: the workers that were added during the run.
    ``node_labels``: the labels that Nodes may register with, as pairs of name and key.
    """

    def __init__(self, kernel: Kernel, config: ClusterConfig, images: Catalogue) -> None:
        self.kernel = kernel
        self.config = config
        self.api_address: Address = config.endpoint
        self.booted_ns: int | None = None
        self.images = images
        self.pods = PodNetwork()
        self.network_storage: dict[str, Folder] = {}
        self.parts: dict[str, Component] = {}
        self.etcd_timings: dict[str, RaftTiming] = {}
        self.joined: dict[str, WorkerConfig] = {}
        self.node_labels: set[tuple[str, str]] = set()
        self.cloud: Cloud | None = None
        self._readiness = Readiness(kernel, config, self.parts)

    @property
    def workers(self) -> tuple[WorkerConfig, ...]:
        """Also those that have joined, and those that are deleted."""
        return (*self.config.workers, *self.joined.values())

    @property
    def present_workers(self) -> list[WorkerConfig]:
        """The workers that are not deleted, whether they are on or off."""
        return [worker for worker in self.workers if not self.kernel.hosts[worker.name].deleted]

    @property
    def hosts(self) -> list[Host]:
        """All hosts, in the order in which they were added."""
        return list(self.kernel.hosts.values())

    @property
    def processes(self) -> list[Process]:
        """Every process, host by host."""
        return [process for host in self.hosts for process in host.processes.values()]

    @property
    def client(self) -> Process:
        """The process that sends people's requests."""
        return self.kernel.process(f"{self.config.client.name}/kubectl")

    def is_ready(self) -> bool:
        """Whether everything is ready; from the first time on, the cluster counts as booted."""
        if self.booted_ns is None and not self._readiness.missing():
            self.booted_ns = self.kernel.now_ns
            self._readiness.close()
        return self.booted_ns is not None

    def boot(self, *, limit_ns: int = BOOT_LIMIT_NS) -> None:
        """Run the kernel until etcd has a leader, every API server is behind the load balancer, scheduler and
        controller manager have leaders, and every node is Ready. Raises BootFailure after a limit of virtual time."""
        end_ns = self.kernel.now_ns + limit_ns
        while not self.is_ready():
            if self.kernel.now_ns >= end_ns:
                lacking = "; ".join(self._readiness.missing())
                bugs = "".join(f"; {name}: {error!r}" for name, error in self.kernel.faults.bugs[-3:])
                raise BootFailure(f"the cluster did not boot in {limit_ns / SECOND:g} virtual seconds: {lacking}{bugs}")
            self.kernel.run_for(_STEP_NS)
