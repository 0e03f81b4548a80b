"""The devices of a node, such as GPUs, which device plugins offer (``pkg/kubelet/cm/devicemanager``)."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from typing import Any

import orjson

from orrery.kernel import MINUTE, SECOND, DiskFull, Process, RpcError
from orrery.kernel.kept_json import kept_json
from orrery.machinery import quantity
from orrery.machinery.objects import dig, uid_of
from orrery.node.csi import SocketConnection
from orrery.node.events import DevicesChanged
from orrery.node.kubelet.pods.admission import claimed_resources
from orrery.node.kubelet.view import Container, Pod, init_containers, is_sidecar

CALL_NS = 10 * SECOND
LOST_NS = 5 * MINUTE  # after which the devices of a plugin that has ended no longer count as capacity
CHECKPOINT = "/var/lib/kubelet/device-plugins/kubelet_internal_checkpoint"


class NoDevices(Exception):
    """A container cannot have the devices that it requests; the message is the kubelet's."""


class DeviceManager:
    """By resource: its devices, and who has them. ``on_change`` is called when devices or their health have changed."""

    def __init__(self, process: Process, on_change: Callable[[], object]) -> None:
        self._process = process
        self._on_change = on_change
        self._plugins: dict[str, SocketConnection] = {}
        self._known: dict[str, dict[str, bool]] = {}  # by resource and device: whether it is healthy
        self._given: dict[str, dict[str, list[str]]] = {}  # by Pod and container: devices by resource
        self._given |= orjson.loads(process.disk.read(CHECKPOINT) or b"{}")

    @property
    def amounts(self) -> dict[str, tuple[int, int]]:
        """By resource: how many devices there are, and how many are healthy."""
        return {
            resource: (len(devices), sum(devices.values()) if resource in self._plugins else 0)
            for resource, devices in self._known.items()
        }

    def register(self, resource: str, plugin: SocketConnection) -> None:
        """Follows a plugin's list of devices, until the plugin ends."""
        self._plugins[resource] = plugin
        self._process.spawn(self._follow(resource, plugin), name=f"devices {resource}")

    async def _follow(self, resource: str, plugin: SocketConnection) -> None:
        try:
            stream = await plugin.stream("ListAndWatch", {})
            while True:
                self._known[resource] = dict((await stream.next())["devices"])
                self._show()
                self._on_change()
        except RpcError as error:
            self._process.log(f'"ListAndWatch ended unexpectedly" err="{error}" resource="{resource}"', level="error")
            if self._plugins.get(resource) is plugin:
                del self._plugins[resource]
                self._show()
                self._on_change()
                self._process.call_later(LOST_NS, self._lose, resource, self._known.get(resource))

    def _lose(self, resource: str, listed: dict[str, bool] | None) -> None:
        if resource not in self._plugins and self._known.get(resource) is listed:
            self._known[resource] = {}
            self._show()
            self._on_change()

    def health_of(self, pod: Pod, container: Container) -> list[dict[str, Any]]:
        """The container's devices for its status."""
        given = self._given.get(f"{uid_of(pod)}/{container['name']}", {}) if self._given else {}
        return [
            {"name": name, "resources": [{"resourceID": each, "health": self._health(name, each)} for each in devices]}
            for name, devices in given.items()
        ]

    def _health(self, resource: str, device: str) -> str:
        if device not in self._known.get(resource, {}):
            return "Unknown"
        return "Healthy" if self._known[resource][device] and resource in self._plugins else "Unhealthy"

    @property
    def pods(self) -> list[str]:
        """The UIDs of the Pods that have devices."""
        return [*dict.fromkeys(key.partition("/")[0] for key in self._given)]

    async def allocate(self, pod: Pod, container: Container) -> dict[str, str]:
        """Gives a container its devices; returns environment variables that name them. Raises NoDevices."""
        key, variables = f"{uid_of(pod)}/{container['name']}", dict[str, str]()
        wanted = {
            name: quantity.units(amount) for name, amount in dig(container, "resources", "limits", default={}).items()
            if (name in self._known or name in self._given.get(key, {}))
            and name not in claimed_resources(pod, container)
        }
        for resource, count in wanted.items():
            given = self._given.get(key, {})
            if resource not in given:
                self._given[key] = {**given, resource: self._free(resource, count, pod)}
                self._save()
            variables |= await self._ask(resource, self._given[key][resource])
        return variables

    def _show(self) -> None:
        holders = {
            (resource, device): key
            for key, given in self._given.items() for resource, devices in given.items() for device in devices
        }
        self._process.emit(DevicesChanged(devices=[
            (resource, device, healthy and resource in self._plugins, holders.get((resource, device), ""))
            for resource, devices in self._known.items() for device, healthy in devices.items()
        ]), follow=False)

    def _save(self) -> None:
        """Keeps who has which device, for the next kubelet."""
        self._show()
        try:
            self._process.disk.write(CHECKPOINT, kept_json(self._given))
            self._process.spawn(self._process.disk.sync(CHECKPOINT), name="device checkpoint")
        except DiskFull:
            self._process.log('"Failed to write device plugin checkpoint" err="no space left on device"', level="error")

    def _free(self, resource: str, wanted: int, pod: Pod) -> list[str]:
        """Devices for a container: first those of its Pod's init containers, which have ended by now."""
        ended = [f"{uid_of(pod)}/{each['name']}" for each in init_containers(pod) if not is_sidecar(each)]
        taken = {device for holder, given in self._given.items() if holder not in ended
                 for device in given.get(resource, ())}
        earlier = [device for holder in ended for device in self._given.get(holder, {}).get(resource, ())]
        healthy = [device for device, works in self._known[resource].items() if works]
        free = [device for device in dict.fromkeys((*earlier, *healthy)) if device not in taken]
        if len(free) < wanted:
            raise NoDevices(
                f"requested number of devices unavailable for {resource}. Requested: {wanted}, Available: {len(free)}"
            )
        return free[:wanted]

    async def _ask(self, resource: str, devices: list[str]) -> Mapping[str, str]:
        plugin = self._plugins.get(resource)
        if plugin is None:
            raise NoDevices(f"can't allocate unregistered device {resource}")
        try:
            answer = await plugin.call("Allocate", {"devices": tuple(devices)}, CALL_NS)
        except RpcError as error:
            raise NoDevices(f"device plugin Allocate rpc failed with err: {error}") from None
        variables: Mapping[str, str] = answer["envs"]
        return variables

    def forget(self, pod: Pod) -> None:
        """Takes the devices of a Pod back."""
        gone = [key for key in self._given if key.startswith(f"{uid_of(pod)}/")]
        for key in gone:
            del self._given[key]
        if gone:
            self._save()
