"""The network configuration in /etc/cni/net.d. The runtime uses the first file by name, and notices changes at once."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from typing import Any

import orjson

from orrery.kernel import Host

FOLDER = "/etc/cni/net.d"
PROGRAMS = "/opt/cni/bin"
PLUGINS = ("bandwidth", "bridge", "flannel", "host-local", "loopback", "portmap", "ptp")
NOT_INITIALIZED = "cni plugin not initialized"
NOT_READY_REASON, NOT_READY_MESSAGE = "NetworkPluginNotReady", f"Network plugin returns error: {NOT_INITIALIZED}"
_CONNECTING = ("bridge", "ptp", "flannel")


class CniConfiguration:
    """Until ``install``, a machine's network needs no file. ``has_program``: whether a path exists on the machine."""

    def __init__(self, host: Host, has_program: Callable[[str], bool]) -> None:
        self._disk, self._has_program = host.disk, has_program
        self._cidrs: Sequence[str] = ()
        self._path, self._written = "", b""
        self._plugins: list[dict[str, Any]] = [{"type": "bridge"}, {"type": "portmap"}]

    def install(self, plugin: str, pod_cidrs: Sequence[str]) -> None:
        """Writes the file of the cluster's network plugin."""
        ranges = [[{"subnet": cidr}] for cidr in pod_cidrs]
        first = {"type": "flannel", "delegate": {"isDefaultGateway": True}} if plugin == "flannel" else {
            "type": "bridge", "bridge": "cni0", "isGateway": True, "ipam": {"type": "host-local", "ranges": ranges},
        }
        plugins = [first, {"type": "portmap", "capabilities": {"portMappings": True}}]
        document = {"cniVersion": "1.0.0", "name": "cbr0", "plugins": plugins}
        self._cidrs, self._path = pod_cidrs, f"{FOLDER}/10-{plugin}.conflist"
        self._written = orjson.dumps(document, option=orjson.OPT_INDENT_2 | orjson.OPT_APPEND_NEWLINE)
        self._disk.watch(f"{FOLDER}/", lambda path: self._load())
        self.restore()

    def restore(self) -> None:
        """The network plugin writes its file whenever it starts."""
        if self._path and self._disk.read(self._path) != self._written and not self._disk.full:
            self._disk.install(self._path, self._written)

    def _load(self) -> None:
        names = (path for path in self._disk.list(f"{FOLDER}/") if "/" not in path[len(FOLDER) + 1:])
        path = next((path for path in names if path.endswith((".conf", ".conflist", ".json"))), "")
        try:
            document = orjson.loads(self._disk.read(path) or b"")
        except orjson.JSONDecodeError:
            document = None
        plugins = document.get("plugins") if path.endswith(".conflist") and isinstance(document, dict) else [document]
        is_valid = isinstance(plugins, list) and all(isinstance(each, dict) and each.get("type") for each in plugins)
        self._plugins = plugins if is_valid and plugins else []

    @property
    def is_loaded(self) -> bool:
        return bool(self._plugins)

    @property
    def maps_ports(self) -> bool:
        """Whether host ports work."""
        return any(each["type"] == "portmap" for each in self._plugins)

    def problem(self) -> str:
        """Why no sandbox can be connected; "" if one can."""
        if not self._plugins:
            return NOT_INITIALIZED
        for plugin in self._plugins:
            if why := next(self._problems(plugin), ""):
                return f'plugin type="{plugin["type"]}" failed (add): {why}'
        is_connected = any(each["type"] in _CONNECTING for each in self._plugins)
        return "" if is_connected else "failed to find network info for sandbox"

    def _problems(self, plugin: dict[str, Any]) -> Iterator[str]:
        ipam = plugin["ipam"] if isinstance(plugin.get("ipam"), dict) else {}
        for name in map(str, filter(None, (plugin["type"], ipam.get("type")))):
            if not self._has_program(f"{PROGRAMS}/{name}"):
                yield f'failed to find plugin "{name}" in path [{PROGRAMS}]'
            if name not in PLUGINS:
                yield f'the plugin "{name}" is not simulated'
        subnets = [*_subnets(ipam)]
        if self._cidrs and plugin["type"] in ("bridge", "ptp") and not subnets:
            yield "no IP ranges specified"
        if other := [subnet for subnet in subnets if subnet not in self._cidrs]:
            yield f"{other[0]} is not this node's Pod CIDR ({', '.join(self._cidrs)}); other ranges are not simulated"


def _subnets(ipam: dict[str, Any]) -> Iterator[object]:
    sets = ipam["ranges"] if isinstance(ipam.get("ranges"), list) else []
    for each in (ipam, *(one for ranges in sets if isinstance(ranges, list) for one in ranges)):
        if isinstance(each, dict) and "subnet" in each:
            yield each["subnet"]
