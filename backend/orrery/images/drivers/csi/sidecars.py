"""The sidecars of the CSI driver in ``examples/storage.yaml``.

The programs named csi-… run next to the driver, and call it over the socket that their Pod shares.
"""

from __future__ import annotations

from collections.abc import Awaitable, Callable, Mapping
from functools import partial
from typing import Any

from orrery.client import ApiClient
from orrery.images.building import program_image
from orrery.images.drivers.csi.attacher import attach
from orrery.images.drivers.csi.driver import DRIVER
from orrery.images.drivers.csi.provisioner import Ask, provision
from orrery.images.drivers.csi.registrar import csi_registrar
from orrery.images.drivers.csi.resizer import resize
from orrery.images.drivers.csi.snapshot_controller import snapshots
from orrery.images.drivers.csi.snapshotter import take_snapshots
from orrery.kernel import SECOND, Process, RpcError
from orrery.node.containerd.machine import Machine
from orrery.node.csi import SocketConnection, grpc_error_text, shared_socket
from orrery.userland.container_image import Executable
from orrery.userland.program import Launch, Program

CALL_NS = 15 * SECOND

Sidecar = Callable[[Process, ApiClient, Ask, str], Awaitable[None]]


async def _provisioner(process: Process, launch: Launch) -> int:
    api = launch.client(process, "csi-provisioner")
    elects = any(each in ("--leader-election", "--leader-election=true") for each in launch.arguments)
    namespace = launch.namespace if elects else ""
    ask = _driver(process, launch)
    driver, fs_type = launch.flag("driver-name") or DRIVER, launch.flag("default-fstype") or ""
    await provision(process, api, ask, driver, launch.pod, namespace, fs_type, launch.flag("provisioner") or "")
    return 1  # its lease was lost


async def _sidecar(name: str, work: Sidecar, process: Process, launch: Launch) -> int:
    api = launch.client(process, name)
    ask = _driver(process, launch)
    await work(process, api, ask, launch.flag("driver-name") or DRIVER)
    return 0


async def _snapshot_controller(process: Process, launch: Launch) -> int:
    await snapshots(process, launch.client(process, "snapshot-controller"))
    return 0


def _driver(process: Process, launch: Launch) -> Ask:
    """A channel to the driver in the same Pod."""
    line = SocketConnection(process, launch.parts[Machine].sockets, shared_socket(launch.namespace, launch.pod))

    async def ask(kind: str, body: Mapping[str, Any]) -> Any:
        try:
            return await line.call(kind, body, CALL_NS)
        except RpcError as error:
            raise RpcError(grpc_error_text(error)) from None

    return ask


_FLAGS = "driver-name csi-address v"
IMAGES = tuple(
    program_image(f"registry.k8s.io/sig-storage/{name}", mib, Executable(name, main, ports, flags=flags))
    for name, mib, main, ports, flags in list[tuple[str, int, Program, tuple[int, ...], str]]((
        ("csi-provisioner", 29, _provisioner, (8080,), f"{_FLAGS} leader-election default-fstype provisioner"),
        ("csi-attacher", 28, partial(_sidecar, "csi-attacher", attach), (8081,), _FLAGS),
        ("csi-resizer", 28, partial(_sidecar, "csi-resizer", resize), (8082,), _FLAGS),
        ("csi-snapshotter", 28, partial(_sidecar, "csi-snapshotter", take_snapshots), (8083,), _FLAGS),
        ("snapshot-controller", 26, _snapshot_controller, (8080,), "v"),
        ("csi-node-driver-registrar", 12, csi_registrar, (), "csi-address kubelet-registration-path v"),
    ))
)
