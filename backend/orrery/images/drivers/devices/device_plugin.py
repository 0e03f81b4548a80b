"""A device plugin, as a program in a container: offers simulated GPUs to the kubelet of its node.

It puts a socket into the folder that the kubelet watches, lists its devices there, and reports changes of their health.
Flags: ``--resource`` (orrery.dev/gpu), ``--count`` (2).

Source: k8s.io/kubelet/pkg/apis/deviceplugin/v1beta1.
"""

from __future__ import annotations

from typing import Any

from orrery.images.drivers.devices.gpus import name_cause, names_of, working
from orrery.kernel import SECOND, Call, Process, RpcFailure, sleep
from orrery.node.containerd.machine import Machine
from orrery.node.csi import PROTOCOL, registration_socket
from orrery.userland.program import Launch

RESOURCE = "orrery.dev/gpu"
CHECK_NS = 5 * SECOND


async def device_plugin(process: Process, launch: Launch) -> int:
    machine = launch.parts[Machine]
    resource, count = launch.flag("resource") or RESOURCE, int(launch.flag("count") or 2)
    kind = resource.rpartition("/")[2]
    names = names_of(kind, count)
    socket = registration_socket(resource.replace("/", "_"))

    async def answer(call: Call) -> object:
        body: Any = call.body
        if call.kind == "GetInfo":
            return {"type": "DevicePlugin", "name": resource, "endpoint": socket, "supported_versions": ["v1beta1"]}
        if call.kind == "Allocate":
            process.log(f'"Allocate" devices={sorted(body["devices"])}')
            return {"envs": {f"{kind.upper()}_VISIBLE_DEVICES": ",".join(sorted(body["devices"]))}}
        if call.kind == "NotifyRegistrationStatus":
            return {}
        if call.kind != "ListAndWatch":
            raise RpcFailure("Unimplemented", f"unknown method {call.kind}")
        shown: dict[str, bool] = {}
        while True:
            if (now := working(machine, names)) != shown:
                shown = now
                name_cause(process)
                call.push("devices", {"devices": now})
            await sleep(CHECK_NS)

    process.serve(machine.sockets.bind(process, socket), answer, protocol=PROTOCOL)
    process.log(f'"Offering devices" resource="{resource}" count={count}')
    machine.sockets.announce(socket)
    await process.event().wait()
    return 0
