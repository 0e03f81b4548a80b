"""A whole cluster with its workloads, and every stored object as etcd has it."""

from __future__ import annotations

from collections.abc import Callable, Coroutine, Iterable
from dataclasses import replace
from pathlib import Path
from typing import Any

import orjson

from orrery.client import ApiClient, LeadershipChanged
from orrery.cluster import build, default_config
from orrery.cluster.config import CloudConfig, control_plane_hosts
from orrery.etcd.events import EtcdApplied, RaftStateChanged
from orrery.kernel import SECOND, Kernel, RpcError, TraceEvent
from orrery.machinery.objects import Document
from orrery.machinery.resources import (
    DAEMONSETS,
    DEPLOYMENTS,
    ENDPOINTSLICES,
    JOBS,
    NODES,
    PERSISTENTVOLUMECLAIMS,
    PERSISTENTVOLUMES,
    PODDISRUPTIONBUDGETS,
    PODS,
    REPLICASETS,
    SERVICES,
    STATEFULSETS,
    VOLUMEATTACHMENTS,
    Resource,
    by_kind,
)
from orrery.machinery.wire import StatusError
from orrery.machinery.yaml import parse_yaml

Change = Callable[[Resource, Document | None, Document | None], None]

STORED = (
    PODS, NODES, SERVICES, ENDPOINTSLICES, REPLICASETS, DEPLOYMENTS, STATEFULSETS, DAEMONSETS, JOBS,
    PODDISRUPTIONBUDGETS, PERSISTENTVOLUMECLAIMS, PERSISTENTVOLUMES, VOLUMEATTACHMENTS,
)
OBJECTS = Path(__file__).with_name("objects.yaml")
WORKERS = 3


class ClusterWorld:
    """`stored` has the objects by kind and key, as the first etcd member to apply a change wrote them. `on_change` is
    called with each change (kind, old, new), `on_event` with every trace event. `leaders`: the process that was elected
    last, by component."""

    def __init__(self, seed: int, control_planes: int = 3, cloud: CloudConfig | None = None) -> None:
        """A cluster in a cloud is dual-stack."""
        config = default_config()
        if cloud is not None:
            config = config.replace(pod_subnet_ipv6="fd00:10:244::/56", service_subnet_ipv6="fd00:10:96::/112")
        workers = tuple(replace(worker, zone="a") for worker in config.workers[:WORKERS])  # volumes can move
        config = config.replace(control_planes=control_plane_hosts(control_planes), workers=workers, cloud=cloud)
        self.kernel = Kernel(seed)
        self.kernel.trace.hashing = False
        self.cluster = build(self.kernel, config)
        self.stored: dict[Resource, dict[str, Document]] = {kind: {} for kind in STORED}
        self.on_change: list[Change] = []
        self.on_event: list[Callable[[TraceEvent], None]] = []
        self.leaders: dict[str, str] = {}
        self._revision = 0
        self._kinds = {kind.key_prefix(): kind for kind in STORED}
        self.kernel.trace.subscribe(self._see)
        self.cluster.boot()

    def all(self, kind: Resource) -> list[Document]:
        return list(self.stored[kind].values())

    def _see(self, event: TraceEvent) -> None:
        if type(event) is EtcdApplied and event.revision > self._revision:
            self._revision = event.revision
            for key, value, _, _ in event.puts:
                self._change(key, value)
            for key in event.deletes:
                self._change(key, None)
        elif type(event) is LeadershipChanged and event.leads:
            self.leaders[event.source.partition("/")[2]] = event.source
        elif type(event) is RaftStateChanged and event.role == "leader":
            self.leaders["etcd"] = event.member
        for note in self.on_event:
            note(event)

    def _change(self, key: str, value: str | None) -> None:
        kind = next((kind for prefix, kind in self._kinds.items() if key.startswith(prefix)), None)
        if kind is None:
            return
        objects = self.stored[kind]
        old = objects.pop(key, None)
        new = orjson.loads(value) if value is not None else None
        if new is not None:
            objects[key] = new
        for note in self.on_change:
            note(kind, old, new)

    # -- requests

    def connect(self) -> ApiClient:
        """A client of the administrator."""
        cluster = self.cluster
        return ApiClient(cluster.client, cluster.api_address, user="kubernetes-admin", groups=("system:masters",))

    def ask(self, request: Coroutine[Any, Any, Any]) -> Any:
        """Run until the request is answered."""
        return self.kernel.run(self.cluster.client.spawn(request, name="ask").join())

    def install(self) -> None:
        """Create the workloads."""
        self.create(parse_yaml(OBJECTS.read_text("utf-8")))

    def create(self, objects: Iterable[Document]) -> None:
        api = self.connect()
        for obj in objects:
            kind = by_kind(obj["apiVersion"], obj["kind"])
            assert kind is not None
            self.ask(api.create(kind, obj))

    def play(self, inputs: Iterable[tuple[int, str, dict[str, object]]], least_ns: int) -> dict[str, int]:
        """Run with these faults, whose times count from now, for at least ``least_ns``, and repair everything at the
        end; returns how many had an effect, by kind."""
        injected: dict[str, int] = {}
        begins_ns = self.kernel.now_ns
        for at_ns, name, arguments in inputs:
            self.kernel.run_until(begins_ns + at_ns)
            try:
                done = self.kernel.faults.apply(name, **arguments) > 0
            except ValueError:
                continue  # for example a process on a host that is down
            injected[name] = injected.get(name, 0) + done
        self.kernel.run_until(max(begins_ns + least_ns, self.kernel.now_ns))
        self.kernel.faults.apply("heal-all")
        return injected

    def until(self, missing: Callable[[], list[str]], limit_s: int) -> list[str]:
        """Run until nothing is missing, at most ``limit_s``; returns what is still missing."""
        end_ns = self.kernel.now_ns + limit_s * SECOND
        while (found := missing()) and self.kernel.now_ns < end_ns:
            self.kernel.run_for(2 * SECOND)
        return found


async def attempt(request: Coroutine[Any, Any, Any]) -> bool:
    """Whether the request succeeded; during faults it may fail."""
    try:
        await request
    except (StatusError, RpcError):
        return False
    return True
