"""The programs of the CSI driver in ``examples/storage.yaml``.

The programs named csi-… run next to the driver, and call it over the socket that their Pod shares.
"""

from __future__ import annotations

from collections.abc import Awaitable, Callable, Mapping
from typing import Any

from orrery.client import ApiClient
from orrery.images.drivers.csi.attacher import attach
from orrery.images.drivers.csi.driver import DRIVER, csi_driver
from orrery.images.drivers.csi.placement import HOSTNAME
from orrery.images.drivers.csi.provisioner import Ask, provision
from orrery.images.drivers.csi.registrar import csi_registrar
from orrery.images.drivers.csi.resizer import resize
from orrery.images.drivers.csi.snapshot_controller import snapshots
from orrery.images.drivers.csi.snapshotter import take_snapshots
from orrery.kernel import SECOND, Address, Process, RpcError, sleep
from orrery.machinery.objects import labels_of
from orrery.machinery.resources import NODES
from orrery.machinery.storage.csi_migration import ZONE, zone_key_of
from orrery.machinery.wire import StatusError
from orrery.node import Machine
from orrery.node.csi import SocketConnection, grpc_error_text, shared_socket
from orrery.userland.program import Launch, Program, account_client

CALL_NS = 15 * SECOND

Sidecar = Callable[[Process, ApiClient, Ask, str], Awaitable[None]]


def storage_programs(machine: Machine, endpoint: Address) -> dict[str, Program]:
    """The programs by name, for the containers of one host."""

    async def topology(process: Process, launch: Launch) -> dict[str, str]:
        api = account_client(process, endpoint, launch, "csi-driver")
        return await _topology(process, api, launch.flag("driver-name") or DRIVER)

    return {
        "csi-provisioner": _provisioner(machine, endpoint),
        "csi-attacher": _sidecar(machine, endpoint, "csi-attacher", attach),
        "csi-resizer": _sidecar(machine, endpoint, "csi-resizer", resize),
        "csi-snapshotter": _sidecar(machine, endpoint, "csi-snapshotter", take_snapshots),
        "snapshot-controller": _snapshot_controller(endpoint),
        "csi-driver": csi_driver(machine, topology), "csi-node-driver-registrar": csi_registrar(machine),
    }


def _provisioner(machine: Machine, endpoint: Address) -> Program:
    """csi-provisioner, with the permissions of its Pod's ServiceAccount. Flags: ``--driver-name``,
    ``--leader-election``, ``--default-fstype``, ``--provisioner``."""

    async def main(process: Process, launch: Launch) -> int:
        api = account_client(process, endpoint, launch, "csi-provisioner")
        elects = any(each in ("--leader-election", "--leader-election=true") for each in launch.arguments)
        namespace = launch.namespace if elects else ""
        ask = _driver(process, machine, launch)
        driver, fs_type = launch.flag("driver-name") or DRIVER, launch.flag("default-fstype") or ""
        await provision(process, api, ask, driver, launch.pod, namespace, fs_type, launch.flag("provisioner") or "")
        return 1  # its lease was lost

    return main


def _sidecar(machine: Machine, endpoint: Address, name: str, work: Sidecar) -> Program:
    """Another program, likewise. Flag: ``--driver-name``."""

    async def main(process: Process, launch: Launch) -> int:
        api = account_client(process, endpoint, launch, name)
        ask = _driver(process, machine, launch)
        await work(process, api, ask, launch.flag("driver-name") or DRIVER)
        return 0

    return main


def _snapshot_controller(endpoint: Address) -> Program:
    async def main(process: Process, launch: Launch) -> int:
        await snapshots(process, account_client(process, endpoint, launch, "snapshot-controller"))
        return 0

    return main


def _driver(process: Process, machine: Machine, launch: Launch) -> Ask:
    """A channel to the driver in the same Pod."""
    line = SocketConnection(process, machine.sockets, shared_socket(launch.namespace, launch.pod))

    async def ask(kind: str, body: Mapping[str, Any]) -> Any:
        try:
            return await line.call(kind, body, CALL_NS)
        except RpcError as error:
            raise RpcError(grpc_error_text(error)) from None

    return ask


async def _topology(process: Process, api: ApiClient, driver: str) -> dict[str, str]:
    """The zone of the driver's node, also under the label that a real driver of this name has for it; without zones
    each node is its own."""
    while True:
        try:
            labels = labels_of(await api.get(NODES, process.host.name))
        except (StatusError, RpcError) as error:
            process.log(f'"Failed to get the node" err="{error}"', level="error")
            await sleep(SECOND)
            continue
        if ZONE not in labels:
            return {HOSTNAME: labels.get(HOSTNAME, process.host.name)}
        return dict.fromkeys((ZONE, zone_key_of(driver)), labels[ZONE])
