"""Objects that the API server creates itself: namespaces, priority classes, flow control, the Service ``kubernetes``
and its endpoints.

Each server keeps a key ``/registry/masterleases/ADDRESS`` alive under a lease of 15 s. Every ten seconds each server
writes the addresses of all such keys into the endpoints of ``default/kubernetes`` if they differ, so a server that
stays down is removed by the others (``reconcilers/lease.go``).
"""

from __future__ import annotations

from typing import Any

from orrery.apiserver.background.restoring import restore
from orrery.apiserver.config import ApiServerConfig
from orrery.apiserver.flow_control import conditions as flow_control
from orrery.apiserver.policy import startup
from orrery.apiserver.storage.registry import ObjectRegistry
from orrery.apiserver.storage.store import Changed
from orrery.etcd.client import Client
from orrery.etcd.errors import EtcdError
from orrery.etcd.requests.kv import prefix_end
from orrery.kernel import MINUTE, NO_CAUSE, SECOND, Event, sleep
from orrery.machinery.encoding.byte_text import text_of
from orrery.machinery.objects import Document, name_of
from orrery.machinery.priorities import SYSTEM_CLASSES
from orrery.machinery.resources import (
    APISERVICES,
    ENDPOINTS,
    ENDPOINTSLICES,
    NAMESPACES,
    PRIORITYCLASSES,
    SERVICECIDRS,
    SERVICES,
    STORAGE_ROOT,
    Resource,
    by_kind,
)
from orrery.machinery.serving import api_services
from orrery.machinery.wire import StatusError
from orrery.machinery.writing.defaults import apply_defaults

SYSTEM_NAMESPACES = ("default", "kube-system", "kube-public", "kube-node-lease")
MASTER_LEASES = f"{STORAGE_ROOT}/masterleases/"
RETRY_NS = 1 * SECOND
_LABELS = {"component": "apiserver", "provider": "kubernetes"}


async def run(
    registry: ObjectRegistry, config: ApiServerConfig, address: str, policy_ready: Event, done: Event
) -> None:
    """Creates what is missing, then keeps the endpoints up to date while the process lives. Sets ``policy_ready`` when
    the default roles exist, and ``done`` after the first round."""
    await registry.cacher.ready.wait()
    lease, checked_ns = 0, registry.process.now_ns
    while True:
        registry.process.kernel.cause = NO_CAUSE
        try:
            if not policy_ready.is_set():
                await restore(registry, config.restored)
                await startup.ensure(registry, config.uploads)
                policy_ready.set()
            if not done.is_set():
                await _create_missing(registry, config.uploads)
            await _create_deleted(registry, config.port)
            lease = await _renew(registry.storage.etcd, lease, address, config.endpoint_ttl_s)
            await _reconcile(registry, config.port, serializable=done.is_set())
            done.set()
            if registry.process.now_ns - checked_ns >= MINUTE:
                checked_ns = registry.process.now_ns
                await _restore_flow_control(registry)
            await registry.process.kernel.parking.pause(config.endpoint_interval_ns)
        except (EtcdError, StatusError) as error:
            registry.process.log(f"bootstrap-controller: {error.message}", "error")
            await sleep(RETRY_NS)


async def _create_missing(registry: ObjectRegistry, uploads: tuple[Document, ...]) -> None:
    for name in SYSTEM_NAMESPACES:
        await registry.ensure(NAMESPACES, {"metadata": {"name": name}})
    for priority_class in SYSTEM_CLASSES.values():
        await registry.ensure(PRIORITYCLASSES, priority_class)
    cidr = {"metadata": {"name": "kubernetes"}, "spec": {"cidrs": [*map(str, registry.allocator.networks)]}}
    await registry.ensure(SERVICECIDRS, cidr)
    for kind, default in flow_control.default_objects(registry.process.timestamp()):
        await registry.ensure(kind, default)
    for upload in uploads:
        resource = by_kind(upload["apiVersion"], upload["kind"])
        assert resource is not None
        await registry.ensure(resource, upload)  # roles and bindings are there already


async def _create_deleted(registry: ObjectRegistry, port: int) -> None:
    """Objects without which the cluster does not work, also if somebody has deleted them."""
    service = {
        "metadata": {"name": "kubernetes", "namespace": "default", "labels": _LABELS},
        "spec": {
            "type": "ClusterIP",
            "clusterIP": str(registry.allocator.networks[0][1]),
            "ports": [{"name": "https", "protocol": "TCP", "port": 443, "targetPort": port}],
        },
    }
    await registry.ensure(SERVICES, service)
    for service in (*api_services.built_in(), *api_services.optional(registry.kinds.optional)):
        await registry.ensure(APISERVICES, service)


async def _restore_flow_control(registry: ObjectRegistry) -> None:
    """Creates default FlowSchemas and priority levels that were deleted, and restores their changed specifications."""
    for kind, name in flow_control.damaged(registry.cacher):
        defaults = flow_control.default_objects(registry.process.timestamp())
        default = next(one for of, one in defaults if of is kind and name_of(one) == name)
        found = registry.cacher.find(kind, "", name)
        if found is None:
            await registry.ensure(kind, default)
            continue
        metadata = {**found["metadata"], "generation": found["metadata"].get("generation", 1) + 1}
        new = apply_defaults(kind, {**found, "metadata": metadata, "spec": default["spec"]})
        try:
            await registry.storage.replace(kind, "", name, found, new)
        except Changed:
            pass  # another server was faster


async def _renew(etcd: Client, lease: int, address: str, ttl_s: int) -> int:
    """Keeps this server's key alive, or writes it again if it was lost."""
    if lease:
        try:
            await etcd.lease_keep_alive(lease)
            return lease
        except EtcdError as error:
            if "lease not found" not in error.message:
                raise
    lease = await etcd.lease_grant(ttl_s)
    await etcd.put(f"{MASTER_LEASES}{address}".encode(), b"{}", lease=lease, quiet=True)
    return lease


async def _reconcile(registry: ObjectRegistry, port_number: int, *, serializable: bool) -> None:
    prefix = MASTER_LEASES.encode()
    found = await registry.storage.etcd.range(prefix, prefix_end(prefix), serializable=serializable, quiet=True)
    addresses = [text_of(kv.key).removeprefix(MASTER_LEASES) for kv in found.kvs]
    port = {"name": "https", "port": port_number, "protocol": "TCP"}
    subsets = [{"addresses": [{"ip": ip} for ip in addresses], "ports": [port]}]
    await _write(registry, ENDPOINTS, {"metadata": _metadata(), "subsets": subsets})
    slice_labels = {"kubernetes.io/service-name": "kubernetes"}
    endpoint_slice = {
        "metadata": _metadata(slice_labels),
        "addressType": "IPv4",
        "endpoints": [{"addresses": [ip], "conditions": {"ready": True}} for ip in addresses],
        "ports": [port],
    }
    await _write(registry, ENDPOINTSLICES, endpoint_slice)


def _metadata(labels: dict[str, str] | None = None) -> dict[str, Any]:
    skip = {"endpointslice.kubernetes.io/skip-mirror": "true"} if labels is None else {}
    return {"name": "kubernetes", "namespace": "default", "labels": {**skip, **(labels or {})}}


async def _write(registry: ObjectRegistry, resource: Resource, wanted: dict[str, Any]) -> None:
    """Creates or replaces an object. If another server writes it at the same time, the next round corrects it."""
    old = registry.cacher.find(resource, "default", "kubernetes")
    if old is None:
        await registry.create(resource, wanted)
        return
    content = {key: value for key, value in wanted.items() if key != "metadata"}
    if all(old.get(key) == value for key, value in content.items()):
        return
    new = registry.strategy(resource).prepare_for_update({**old, **content}, old)
    try:
        await registry.storage.replace(resource, "default", "kubernetes", old, new, quiet=True)
    except Changed:
        pass
