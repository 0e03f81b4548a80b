"""The plugins that have registered with a kubelet through a socket in its registration folder: CSI drivers, device
plugins (``devices``) and DRA drivers (``resource_claims``).

Source: Kubernetes, pkg/kubelet/pluginmanager; pkg/volume/csi (csi_plugin.go, nodeinfomanager).
"""

from __future__ import annotations

from collections.abc import Callable, Mapping
from typing import Any

from orrery.client import ApiClient
from orrery.kernel import MILLISECOND, SECOND, Process, RpcError, sleep
from orrery.machinery.wire import StatusError
from orrery.node.csi import REGISTRY, SocketConnection, Sockets
from orrery.node.kubelet.resources.devices import DeviceManager
from orrery.node.kubelet.resources.resource_claims import ResourceClaims
from orrery.node.kubelet.volumes import csi_node

CALL_NS = 120 * SECOND
GREET_NS = 10 * SECOND
RETRY_FIRST_NS, MAX_RETRY_NS = 500 * MILLISECOND, 122 * SECOND


class NotRegistered(Exception):
    """This node has no driver of that name; the message is the kubelet's own."""

    def __init__(self, driver: str) -> None:
        super().__init__(f"driver name {driver} not found in the list of registered CSI drivers")


class Plugins:
    """Drivers by name. ``node``: the Node as the kubelet knows it."""

    def __init__(
        self, process: Process, api: ApiClient, sockets: Sockets, node: Callable[[], Mapping[str, Any]],
        devices: DeviceManager, claims: ResourceClaims,
    ) -> None:
        self._others = {"DevicePlugin": devices.register, "DRAPlugin": claims.register}
        self._process = process
        self._api = api
        self._sockets = sockets
        self._node = node
        self._drivers: dict[str, SocketConnection] = {}
        self._names: dict[str, str] = {}  # by registration socket

    def start(self) -> None:
        """Registers the existing drivers, and follows the folder."""
        self._sockets.on_change = self._changed
        for path in self._sockets.below(REGISTRY):
            self._on_socket_change(path)

    async def call(self, driver: str, kind: str, body: Mapping[str, Any]) -> Any:
        """Calls a driver. Raises NotRegistered, RpcError."""
        line = self._drivers.get(driver)
        if line is None:
            raise NotRegistered(driver)
        return await line.call(kind, body, CALL_NS)

    def has(self, driver: str) -> bool:
        """Whether a driver of this name is registered."""
        return driver in self._drivers

    # -- registration

    def _changed(self, path: str) -> None:
        if not path.startswith(REGISTRY):
            return
        if self._process.state == "running":
            self._process.guard(self._on_socket_change, path)
        elif self._process.frozen is not None:
            self._process.frozen.append((self._on_socket_change, path))

    def _on_socket_change(self, path: str) -> None:
        there = self._sockets.at(path) is not None
        self._process.spawn(self._register(path) if there else self._forget(path), name=f"plugin {path}")

    async def _register(self, path: str) -> None:
        address, wait_ns = self._sockets.at(path), RETRY_FIRST_NS
        while address is not None and self._sockets.at(path) == address:
            try:
                await self._try(path)
                return
            except (StatusError, RpcError) as error:
                text = f'"RegisterPlugin error -- failed to register plugin" socketPath="{path}" err="{error}"'
                self._process.log(text, level="error")
                await sleep(wait_ns)
                wait_ns = min(2 * wait_ns, MAX_RETRY_NS)

    async def _try(self, path: str) -> None:
        registrar = SocketConnection(self._process, self._sockets, path)
        info = await registrar.call("GetInfo", {}, GREET_NS)
        name, endpoint = str(info["name"]), str(info["endpoint"])
        if (register := self._others.get(str(info.get("type")))) is not None:
            register(name, SocketConnection(self._process, self._sockets, endpoint))
            await registrar.call("NotifyRegistrationStatus", {"plugin_registered": True}, GREET_NS)
            return
        driver = self._drivers.get(name)
        if driver is None or driver.path != endpoint:
            driver = SocketConnection(self._process, self._sockets, endpoint)
        try:
            about = await driver.call("NodeGetInfo", {}, CALL_NS)
        except RpcError as error:
            why = f"RegisterPlugin error -- plugin registration failed with err: {error}"
            await registrar.call("NotifyRegistrationStatus", {"plugin_registered": False, "error": why}, GREET_NS)
            raise
        await csi_node.write(self._api, self._node(), name, about)
        self._names[path] = name
        self._drivers[name] = driver
        self._process.log(f'"Register new plugin with name" name="{name}" endpoint="{endpoint}"')
        await registrar.call("NotifyRegistrationStatus", {"plugin_registered": True}, GREET_NS)
        registrar.close()

    async def _forget(self, path: str) -> None:
        name = self._names.pop(path, "")
        driver = self._drivers.pop(name, None)
        if driver is None:
            return
        driver.close()
        self._process.log(f'"DeRegisterPlugin" socketPath="{path}" name="{name}"')
        wait_ns = RETRY_FIRST_NS
        while name not in self._drivers:
            try:
                await csi_node.write(self._api, self._node(), name, None)
                return
            except (StatusError, RpcError) as error:
                self._process.log(f"Failed to uninstall CSI driver {name}: {error}", level="error")
                await sleep(wait_ns)
                wait_ns = min(2 * wait_ns, MAX_RETRY_NS)
