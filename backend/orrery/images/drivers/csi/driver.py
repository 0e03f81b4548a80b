"""A CSI driver, as a program in a container: creates, attaches, stages and publishes volumes.

    args: [node]          on every node, beside node-driver-registrar: the kubelet has it mount and unmount
    args: [controller]    next to csi-provisioner, csi-attacher and csi-resizer: they make it create, attach and expand

Mounts are in the machine's mount table and survive the driver. Every call may be repeated. Flags: ``--driver-name``,
``--volume-limit``.
"""

from __future__ import annotations

import hashlib
from collections.abc import Awaitable, Callable, Mapping
from typing import Any

from orrery.kernel import MILLISECOND, Call, Fatal, Process, RpcFailure, sleep
from orrery.machinery.digits import is_decimal
from orrery.machinery.objects import Object
from orrery.machinery.storage.csi_migration import disk_of
from orrery.node.containerd.machine import NETWORK, Machine
from orrery.node.csi import PROTOCOL, TOKENS, node_socket, shared_socket
from orrery.userland.files.folders import Folder
from orrery.userland.program import Launch

Segments = Mapping[str, str]
Topology = Callable[[Process, Launch], Awaitable[Segments]]
"""From where a driver learns which part of the cluster its node is in: a label and its value."""

DRIVER = "csi.orrery.dev"
MAX_VOLUMES = 25  # on one node
MAX_BYTES = 64 << 40  # to which a volume can grow
SMALL_FILE_SYSTEM_BYTES = 16 << 40  # one that was made smaller has 32-bit block numbers, and cannot grow further
MUTABLE = ("iops", "throughput")  # what a VolumeAttributesClass may set
_TAKES_NS = {
    "CreateVolume": 600 * MILLISECOND, "DeleteVolume": 300 * MILLISECOND,
    "ControllerPublishVolume": 400 * MILLISECOND, "ControllerUnpublishVolume": 200 * MILLISECOND,
    "ControllerExpandVolume": 500 * MILLISECOND, "ControllerModifyVolume": 500 * MILLISECOND,
    "CreateSnapshot": 400 * MILLISECOND, "DeleteSnapshot": 200 * MILLISECOND,
    "ListSnapshots": 50 * MILLISECOND, "NodeExpandVolume": 300 * MILLISECOND,
    "NodeStageVolume": 250 * MILLISECOND, "NodeUnstageVolume": 60 * MILLISECOND,
    "NodePublishVolume": 30 * MILLISECOND, "NodeUnpublishVolume": 20 * MILLISECOND,
}


async def csi_driver(topology: Topology, process: Process, launch: Launch) -> int:
    machine = launch.parts[Machine]
    parts = {"node": _serve_node, "controller": _serve_controller}
    part = parts.get(launch.arguments[0] if launch.arguments else "")
    if part is None:
        raise Fatal(f"usage: csi-driver ({' | '.join(parts)}) [--driver-name={DRIVER}]")
    await part(process, launch, machine, topology)
    await process.event().wait()
    return 0


# -- on the node


async def _serve_node(process: Process, launch: Launch, machine: Machine, topology: Topology) -> None:
    name = launch.flag("driver-name") or DRIVER
    segments = await topology(process, launch)
    about = {
        "node_id": process.host.name, "max_volumes_per_node": int(launch.flag("volume-limit") or MAX_VOLUMES),
        "accessible_topology": {"segments": dict(segments)},
    }
    capabilities = [{"rpc": {"type": kind}} for kind in ("STAGE_UNSTAGE_VOLUME", "EXPAND_VOLUME")]

    async def answer(call: Call) -> object:
        body: Any = call.body
        match call.kind:
            case "GetPluginInfo":
                return {"name": name, "vendor_version": "v1.0.0"}
            case "NodeGetInfo":
                return about
            case "NodeGetCapabilities":
                return {"capabilities": capabilities}
        await _work(process, call.kind, body)
        return _mount(machine, call.kind, body)

    port = machine.sockets.bind(process, node_socket(name))
    process.serve(port, answer, protocol=PROTOCOL)
    process.log(f'"Listening for connections" address="{node_socket(name)}"')


def _mount(machine: Machine, kind: str, body: Object) -> dict[str, Any]:
    """Changes the machine's mount table, or a mounted file system, as the call requires."""
    volume = disk_of(str(body["volume_id"]))
    staged, target = str(body.get("staging_target_path", "")), str(body.get("target_path", ""))
    match kind:
        case "NodeStageVolume":
            machine.mounts[staged] = volume
        case "NodePublishVolume":
            if staged and machine.mounts.get(staged) != volume:  # a volume in a Pod's spec is not staged
                raise RpcFailure("FailedPrecondition", f"volume {volume} is not staged at {staged}")
            machine.mounts[target] = volume
        case "NodeExpandVolume":
            if machine.mounts.get(body["volume_path"]) != volume:
                raise RpcFailure("NotFound", f"volume {volume} is not mounted at {body['volume_path']}")
            folder = machine.network_storage.get(NETWORK + volume)
            if folder is not None and folder.grown_bytes:
                if folder.capacity_bytes <= SMALL_FILE_SYSTEM_BYTES < folder.grown_bytes:
                    raise RpcFailure("OutOfRange", "resize2fs: New size too large to be expressed in 32 bits")
                folder.capacity_bytes, folder.grown_bytes = folder.grown_bytes, 0
        case "NodeUnpublishVolume":
            machine.mounts.pop(target, None)
        case "NodeUnstageVolume":
            machine.mounts.pop(staged, None)
    return {}


# -- beside the sidecars


async def _serve_controller(process: Process, launch: Launch, machine: Machine, topology: Topology) -> None:
    async def answer(call: Call) -> object:
        body: Any = call.body
        await _work(process, call.kind, body)
        storage = machine.network_storage
        if call.kind in ("DeleteVolume", "DeleteSnapshot"):
            storage.pop(_key(body.get("volume_id") or body["snapshot_id"]), None)
        if call.kind == "CreateSnapshot":
            snapshot = _handle("snap", body["name"])
            found = storage.setdefault(NETWORK + snapshot, _copy(storage, body["source_volume_id"]))
            return {"snapshot_id": snapshot, "size_bytes": found.capacity_bytes}
        if call.kind == "ListSnapshots":
            if (known := storage.get(f"{NETWORK}{body['snapshot_id']}")) is None:
                raise RpcFailure("NotFound", f"can not find snapshot for snapshotID {body['snapshot_id']}")
            return {"snapshot_id": body["snapshot_id"], "size_bytes": known.capacity_bytes}
        if call.kind in ("CreateVolume", "ControllerModifyVolume"):
            _check_parameters(body.get("mutable_parameters") or {})
        if call.kind == "ControllerExpandVolume":
            return _expand(storage, body)
        if call.kind != "CreateVolume":
            return {}
        handle, source = _handle("vol", body["name"]), body.get("volume_content_source")
        volume = storage.setdefault(NETWORK + handle, Folder() if source is None else _copy(storage, source))
        volume.capacity_bytes = int(body["capacity_range"]["required_bytes"])
        wanted = body.get("accessibility_requirements") or {}
        return {"volume": {
            "volume_id": handle, "capacity_bytes": body["capacity_range"]["required_bytes"],
            "accessible_topology": list(wanted.get("preferred") or ())[:1],
        }}

    port = machine.sockets.bind(process, shared_socket(launch.namespace, launch.pod))
    process.serve(port, answer, protocol=PROTOCOL)
    process.log('"Listening for connections" address="/csi/csi.sock"')


def _expand(storage: dict[str, Folder], body: Object) -> dict[str, Any]:
    """Makes a device larger. Its file system, if it has one, is resized on a node."""
    size_bytes, has_files = int(body["capacity_range"]["required_bytes"]), "mount" in body["volume_capability"]
    if size_bytes > MAX_BYTES:
        raise RpcFailure("OutOfRange", f"requested size {size_bytes} exceeds the maximum of {MAX_BYTES} bytes")
    volume = storage.setdefault(_key(body["volume_id"]), Folder())
    if has_files:
        volume.grown_bytes = size_bytes
    else:
        volume.capacity_bytes = size_bytes
    return {"capacity_bytes": size_bytes, "node_expansion_required": has_files}


def _check_parameters(parameters: Mapping[str, str]) -> None:
    """Raises RpcFailure for settings that the driver does not know."""
    for name, value in parameters.items():
        if name not in MUTABLE or not is_decimal(value):
            known = ", ".join(MUTABLE)
            raise RpcFailure("InvalidArgument", f"invalid parameter {name}={value}: {known} are numbers")


def _handle(kind: str, name: object) -> str:
    """An id derived from the name, so that repeated calls are idempotent."""
    return f"{kind}-{hashlib.sha256(str(name).encode()).hexdigest()[:17]}"


def _key(handle: object) -> str:
    """Where the data of a volume or snapshot is."""
    return NETWORK + disk_of(str(handle))


def _copy(storage: Mapping[str, Folder], handle: object) -> Folder:
    """The data of a volume or snapshot, as it is now."""
    source = storage.get(_key(handle), Folder())
    made = source.copy()
    made.capacity_bytes = source.grown_bytes or source.capacity_bytes
    return made


async def _work(process: Process, kind: str, body: Object) -> None:
    """Waits for the duration of the call. Raises RpcFailure for an unknown call."""
    took_ns = _TAKES_NS.get(kind)
    if took_ns is None:
        raise RpcFailure("Unimplemented", f"unknown method {kind}")
    context = "".join(f' {name}="{"***" if name == TOKENS else value}"'
                      for name, value in (body.get("volume_context") or {}).items())
    secrets = f' secrets="{",".join(body["secrets"])}"' if body.get("secrets") else ""
    process.log(f'"{kind}" volume="{body.get("volume_id") or body.get("name")}"{context}{secrets}')
    await sleep(took_ns + process.random.below(took_ns // 4))
