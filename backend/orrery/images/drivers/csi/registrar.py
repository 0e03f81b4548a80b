"""node-driver-registrar as a program in a container: registers a CSI driver with the kubelet.

It asks the driver for its name and puts a socket into the folder that the kubelet watches. Over this socket the kubelet
asks for the driver's address and reports whether the registration succeeded. Its flag: ``--kubelet-registration-path``,
the driver's socket.

Source: kubernetes-csi/node-driver-registrar.
"""

from __future__ import annotations

from typing import Any

from orrery.kernel import SECOND, Call, Fatal, Process, RpcError, RpcFailure, sleep
from orrery.node.containerd.machine import Machine
from orrery.node.csi import PROTOCOL, SocketConnection, registration_socket
from orrery.userland.program import Launch

_ASK_NS = SECOND


async def csi_registrar(process: Process, launch: Launch) -> int:
    machine = launch.parts[Machine]
    endpoint = launch.flag("kubelet-registration-path")
    if not endpoint:
        raise Fatal('"kubelet-registration-path is a required parameter"')
    name = await _name(process, SocketConnection(process, machine.sockets, endpoint))
    failed = process.event()

    async def answer(call: Call) -> object:
        body: Any = call.body
        process.log(f'"Received {call.kind} call"')
        match call.kind:
            case "GetInfo":
                return {"type": "CSIPlugin", "name": name, "endpoint": endpoint, "supported_versions": ["1.0.0"]}
            case "NotifyRegistrationStatus":
                if not body.get("plugin_registered"):
                    text = f'"Registration process failed with error" err="{body.get("error")}"'
                    process.log(text, level="error")
                    failed.set()
                return {}
        raise RpcFailure("Unimplemented", f"unknown method {call.kind}")

    path = registration_socket(name)
    process.serve(machine.sockets.bind(process, path), answer, protocol=PROTOCOL)
    process.log(f'"Registration Server started" socketPath="{path}"')
    machine.sockets.announce(path)
    await failed.wait()
    return 1


async def _name(process: Process, driver: SocketConnection) -> str:
    """The driver's name, as soon as it answers."""
    while True:
        try:
            return str((await driver.call("GetPluginInfo", {}, _ASK_NS))["name"])
        except RpcError as error:
            process.log(f'"Still connecting to the CSI driver" err="{error}"', level="warning")
            await sleep(SECOND)
