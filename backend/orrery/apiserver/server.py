"""kube-apiserver as a process: its parts, and its background tasks."""

from __future__ import annotations

import ipaddress
from collections.abc import Callable
from functools import partial
from typing import Any

from orrery.apiserver import chain, flow_control
from orrery.apiserver.audit.auditor import Auditor
from orrery.apiserver.authentication import Authenticator
from orrery.apiserver.authorization import Authorizer
from orrery.apiserver.background import bootstrap, coordinated_election
from orrery.apiserver.background import tasks as background_tasks
from orrery.apiserver.config import ApiServerConfig
from orrery.apiserver.extensions import conversion
from orrery.apiserver.extensions.aggregation import AggregatedApis
from orrery.apiserver.extensions.custom_kinds import CustomKinds
from orrery.apiserver.extensions.remote import Fetch, no_pod_network
from orrery.apiserver.extensions.static_manifests import StaticManifests
from orrery.apiserver.identity import User
from orrery.apiserver.metrics import ServerMetrics
from orrery.apiserver.storage.cacher import Cacher
from orrery.apiserver.storage.encryption import Encryption
from orrery.apiserver.storage.object_budget import ObjectBudget
from orrery.apiserver.storage.store import Storage
from orrery.apiserver.verbs.watching import Watcher
from orrery.client.tls import TlsEndpoint
from orrery.etcd import Client
from orrery.kernel import MILLISECOND, SECOND, Process, TimeoutExpired
from orrery.machinery.resource import Resource
from orrery.machinery.resources import PODS, optional_kinds
from orrery.machinery.serving.served import BUILT_IN, ServedKinds
from orrery.machinery.writing.strategy import Strategy

POLICY_WAIT_NS = 3 * SECOND
START_NS = 100 * MILLISECOND  # that etcd, started beside it, may need until it listens


class ApiServer:
    """One API server. ``run`` is the main coroutine of its process. All state is in etcd. ``fetch`` sends HTTP requests
    to Pods."""

    def __init__(
        self, process: Process, config: ApiServerConfig, *, dial_etcd: Callable[[Process], Client] | None = None,
        fetch: Fetch = no_pod_network,
    ) -> None:
        self.fetch = fetch
        self.process = process
        self.config = config
        self.etcd = dial_etcd(process) if dial_etcd is not None else Client(
            process, config.etcd_endpoints, patience_ns=START_NS
        )
        self.storage = Storage(
            self.etcd, Encryption(config.encryption, process.random.bits), partial(conversion.convert, self)
        )
        self.cacher = Cacher(process, self.storage, window=config.watch_window)
        self.budget = ObjectBudget(self)
        self.authenticator = Authenticator(self)
        self.authorizer = Authorizer(self)
        self.impersonation_modes: dict[str, str] = {}  # the one that last worked, by user
        self.admission_state: dict[str, Any] = {}  # what admission plugins remember, by name
        optional = optional_kinds(config.versions)
        self.kinds = ServedKinds(optional=optional) if optional else BUILT_IN
        self._strategies: dict[str, Strategy] = {}
        self.service_networks = [ipaddress.ip_network(cidr) for cidr in config.service_cidr.split(",")]
        self.address = config.advertise_address or process.host.ip
        self.tls = TlsEndpoint(process, (lambda: config.certificate) if config.certificate else None, config.tls)
        self.watchers: dict[int, Watcher] = {}
        self.started_wall_ns = process.wall_ns()
        self.metrics = ServerMetrics(self)
        self.static_manifests = StaticManifests(self)
        self.auditor = Auditor(self)
        self.flow_control = flow_control.FlowControl(self)
        self.bootstrapped = False
        self.policy_ready = process.event()
        self._custom_kinds = CustomKinds(self)
        self._aggregation = AggregatedApis(self)
        self._expiry = background_tasks.ExpiryLeases(self)
        self._health = background_tasks.EtcdHealth(self)

    async def run(self) -> None:
        """Serves until the process ends."""
        process = self.process
        self.static_manifests.start()
        process.serve(self.config.port, partial(chain.serve, self), protocol="api")
        process.log(f"Serving securely on [::]:{self.config.port}")
        async with process.task_group() as group:
            group.spawn(self.cacher.run(), name="watch cache")
            group.spawn(bootstrap.run(self), name="bootstrap-controller")
            group.spawn(background_tasks.send_bookmarks(self), name="bookmarks")
            group.spawn(background_tasks.compact(self), name="compaction")
            group.spawn(self._custom_kinds.run(), name="custom kinds")
            group.spawn(self._custom_kinds.finalize(), name="custom kinds that are deleted")
            group.spawn(self._aggregation.run(), name="aggregation")
            group.spawn(self._aggregation.check(), name="checks of other servers")
            group.spawn(flow_control.follow_changes(self), name="flow control")
            group.spawn(self.flow_control.lend_seats(), name="lending of seats")
            if coordinated_election.GATE in self.config.features:
                group.spawn(coordinated_election.run(self), name="coordinated leader election")

    def strategy(self, resource: Resource) -> Strategy:
        """How objects of a kind are written."""
        strategy = self._strategies.get(resource.group_resource)
        if strategy is None or strategy.resource is not resource:
            strategy = self._strategies[resource.group_resource] = resource.strategy(resource)
        return strategy

    async def etcd_answers(self) -> bool:
        """Whether etcd is there, for the health checks."""
        return await self._health.check()

    async def refresh_policy(self, user: User) -> None:
        """Waits for what a refusal may be missing: default roles that are still being created, and, for a kubelet, Pods
        that have just been bound to its Node."""
        if not self.policy_ready.is_set():
            try:
                with self.process.timeout(POLICY_WAIT_NS):
                    await self.policy_ready.wait()
            except TimeoutExpired:
                return
        if user.node:
            await self.cacher.wait_fresh(await self.storage.revision(PODS, quiet=True))

    async def ttl_lease(self, strategy: Strategy) -> int:
        """The etcd lease under which objects of a kind are stored; 0 for none."""
        return await self._expiry.lease(self.config.event_ttl_s) if strategy.expires else 0
