"""Objects that the API server creates itself: namespaces, priority classes, flow control, the Service ``kubernetes``
and its endpoints.

Each server keeps a key ``/registry/masterleases/ADDRESS`` alive under a lease of 15 s. Every ten seconds each server
writes the addresses of all such keys into the endpoints of ``default/kubernetes`` if they differ, so a server that
stays down is removed by the others (``reconcilers/lease.go``).
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from orrery.apiserver import flow_control, service_allocation
from orrery.apiserver.policy import startup
from orrery.apiserver.storage.store import Changed, KeyTaken
from orrery.etcd import EtcdError
from orrery.etcd.requests import prefix_end
from orrery.kernel import MINUTE, NO_CAUSE, SECOND, sleep
from orrery.machinery.objects import Document, name_of, namespace_of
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
from orrery.machinery.writing.defaults import apply_defaults

if TYPE_CHECKING:
    from orrery.apiserver.server import ApiServer

SYSTEM_NAMESPACES = ("default", "kube-system", "kube-public", "kube-node-lease")
MASTER_LEASES = f"{STORAGE_ROOT}/masterleases/"
RETRY_NS = 1 * SECOND
_LABELS = {"component": "apiserver", "provider": "kubernetes"}


async def run(server: ApiServer) -> None:
    """Creates what is missing, then keeps the endpoints up to date while the process lives."""
    await server.cacher.ready.wait()
    lease, checked_ns = 0, server.process.now_ns
    while True:
        server.process.kernel.cause = NO_CAUSE
        try:
            if not server.policy_ready.is_set():
                await startup.ensure(server)
                server.policy_ready.set()
            if not server.bootstrapped:
                await _create_missing(server)
            await _create_deleted(server)
            lease = await _renew(server, lease)
            await _reconcile(server)
            server.bootstrapped = True
            if server.process.now_ns - checked_ns >= MINUTE:
                checked_ns = server.process.now_ns
                await _restore_flow_control(server)
            await sleep(server.config.endpoint_interval_ns)
        except EtcdError as error:
            server.process.log(f"bootstrap-controller: {error.message}", "error")
            await sleep(RETRY_NS)


async def _create_missing(server: ApiServer) -> None:
    for name in SYSTEM_NAMESPACES:
        await ensure(server, NAMESPACES, {"metadata": {"name": name}})
    for priority_class in SYSTEM_CLASSES.values():
        await ensure(server, PRIORITYCLASSES, priority_class)
    cidr = {"metadata": {"name": "kubernetes"}, "spec": {"cidrs": [*map(str, server.service_networks)]}}
    await ensure(server, SERVICECIDRS, cidr)
    for kind, default in flow_control.default_objects(server.process.timestamp()):
        await ensure(server, kind, default)
    for upload in server.config.uploads:
        resource = by_kind(upload["apiVersion"], upload["kind"])
        assert resource is not None
        await ensure(server, resource, upload)  # roles and bindings are there already


async def _create_deleted(server: ApiServer) -> None:
    """Objects without which the cluster does not work, also if somebody has deleted them."""
    service = {
        "metadata": {"name": "kubernetes", "namespace": "default", "labels": _LABELS},
        "spec": {
            "type": "ClusterIP",
            "clusterIP": str(server.service_networks[0][1]),
            "ports": [{"name": "https", "protocol": "TCP", "port": 443, "targetPort": server.config.port}],
        },
    }
    await ensure(server, SERVICES, service)
    for service in (*api_services.built_in(), *api_services.optional(server.kinds.optional)):
        await ensure(server, APISERVICES, service)


async def _restore_flow_control(server: ApiServer) -> None:
    """Creates default FlowSchemas and priority levels that were deleted, and restores their changed specifications."""
    for kind, name in flow_control.damaged(server):
        defaults = flow_control.default_objects(server.process.timestamp())
        default = next(one for of, one in defaults if of is kind and name_of(one) == name)
        found = server.cacher.find(kind, "", name)
        if found is None:
            await ensure(server, kind, default)
            continue
        metadata = {**found["metadata"], "generation": found["metadata"].get("generation", 1) + 1}
        new = apply_defaults(kind, {**found, "metadata": metadata, "spec": default["spec"]})
        try:
            await server.storage.replace(kind, "", name, found, new)
        except Changed:
            pass  # another server was faster


async def ensure(server: ApiServer, resource: Resource, wanted: dict[str, Any]) -> None:
    """Creates an object unless it is in the cache or in etcd."""
    if server.cacher.find(resource, namespace_of(wanted), name_of(wanted)) is None:
        try:
            await _create(server, resource, wanted)
        except KeyTaken as taken:
            server.process.log(f"bootstrap-controller: {taken.key} is taken", "error")


async def _create(server: ApiServer, resource: Resource, wanted: dict[str, Any]) -> Document | None:
    process = server.process
    strategy = server.strategy(resource)
    obj = apply_defaults(resource, {"kind": resource.kind, "apiVersion": resource.api_version, **wanted})
    identity = {"uid": process.random.uuid(), "creationTimestamp": process.timestamp()}
    obj = strategy.prepare_for_create({**obj, "metadata": {**obj["metadata"], **identity}})
    obj = service_allocation.allocate(server, resource, obj)
    return await server.storage.create(
        resource, namespace_of(obj), name_of(obj), obj, claims=service_allocation.claims(resource, obj), quiet=True
    )


async def _renew(server: ApiServer, lease: int) -> int:
    """Keeps this server's key alive, or writes it again if it was lost."""
    if lease:
        try:
            await server.etcd.lease_keep_alive(lease)
            return lease
        except EtcdError as error:
            if "lease not found" not in error.message:
                raise
    lease = await server.etcd.lease_grant(server.config.endpoint_ttl_s)
    await server.etcd.put(f"{MASTER_LEASES}{server.address}".encode(), b"{}", lease=lease, quiet=True)
    return lease


async def _reconcile(server: ApiServer) -> None:
    prefix = MASTER_LEASES.encode()
    found = await server.etcd.range(prefix, prefix_end(prefix), serializable=server.bootstrapped, quiet=True)
    addresses = [kv.key.decode().removeprefix(MASTER_LEASES) for kv in found.kvs]
    port = {"name": "https", "port": server.config.port, "protocol": "TCP"}
    subsets = [{"addresses": [{"ip": ip} for ip in addresses], "ports": [port]}]
    await _write(server, ENDPOINTS, {"metadata": _metadata(), "subsets": subsets})
    slice_labels = {"kubernetes.io/service-name": "kubernetes"}
    endpoint_slice = {
        "metadata": _metadata(slice_labels),
        "addressType": "IPv4",
        "endpoints": [{"addresses": [ip], "conditions": {"ready": True}} for ip in addresses],
        "ports": [port],
    }
    await _write(server, ENDPOINTSLICES, endpoint_slice)


def _metadata(labels: dict[str, str] | None = None) -> dict[str, Any]:
    skip = {"endpointslice.kubernetes.io/skip-mirror": "true"} if labels is None else {}
    return {"name": "kubernetes", "namespace": "default", "labels": {**skip, **(labels or {})}}


async def _write(server: ApiServer, resource: Resource, wanted: dict[str, Any]) -> None:
    """Creates or replaces an object. If another server writes it at the same time, the next round corrects it."""
    old = server.cacher.find(resource, "default", "kubernetes")
    if old is None:
        await _create(server, resource, wanted)
        return
    content = {key: value for key, value in wanted.items() if key != "metadata"}
    if all(old.get(key) == value for key, value in content.items()):
        return
    new = server.strategy(resource).prepare_for_update({**old, **content}, old)
    try:
        await server.storage.replace(resource, "default", "kubernetes", old, new, quiet=True)
    except Changed:
        pass
