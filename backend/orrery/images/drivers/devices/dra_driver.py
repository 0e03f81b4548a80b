"""A driver for dynamic resource allocation, as a program in a container: offers the simulated GPUs of its node.

It publishes them in a ResourceSlice, with their model, memory and driver version. A broken GPU gets a taint, and the
kubelet learns of its health. For each claim of a Pod the kubelet asks it to prepare the devices; it describes them for
the container runtime (``containerd.cdi``), and refuses a device that another claim still has.
``dra_offer`` reads its arguments. Containers also get a file about their devices (``dra_metadata``).

Source: k8s.io/dynamic-resource-allocation/kubeletplugin; k8s.io/kubelet/pkg/apis/dra.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from orrery.client import ApiClient, Informer
from orrery.images.drivers.devices.dra_metadata import container_path, metadata_folder, metadata_text
from orrery.images.drivers.devices.dra_offer import DeviceOffer, with_arguments
from orrery.images.drivers.devices.gpus import name_cause, names_of, working
from orrery.kernel import SECOND, Call, Process, RpcError, RpcFailure, sleep
from orrery.machinery.objects import dig, key_of, owner_reference, put, uid_of
from orrery.machinery.resources import NODES, RESOURCECLAIMS, RESOURCESLICES
from orrery.machinery.wire import StatusError
from orrery.machinery.workloads.resource_claims import device_of, results_of
from orrery.node.containerd.cdi import FOLDER, description, device_file
from orrery.node.containerd.host_root import root_of
from orrery.node.containerd.machine import Machine
from orrery.node.csi import PROTOCOL, registration_socket
from orrery.userland.program import Launch

CHECK_NS = 5 * SECOND


async def dra_driver(offer: DeviceOffer, process: Process, launch: Launch) -> int:
    machine = launch.parts[Machine]
    api = launch.client(process, "dra-driver")
    await _Driver(process, api, machine, with_arguments(offer, launch)).run()
    return 0


class _Driver:
    def __init__(self, process: Process, api: ApiClient, machine: Machine, offer: DeviceOffer) -> None:
        self._driver, self._variable = offer.driver, offer.variable
        self._kind = f"{offer.driver}/gpu"
        self._process = process
        self._api = api
        self._machine = machine
        self._node = process.host.name
        self._names = names_of(offer.prefix, offer.amount)
        self._offer = offer
        selector = f"spec.nodeName={self._node},spec.driver={offer.driver}"
        self._slices = Informer(api, RESOURCESLICES, field_selector=selector)
        self._tainted: dict[str, str] = {}  # broken devices, and since when

    async def run(self) -> None:
        socket = registration_socket(self._driver)
        self._process.serve(self._machine.sockets.bind(self._process, socket), self._answer, protocol=PROTOCOL)
        self._slices.start()
        await self._slices.synced()
        self._machine.sockets.announce(socket)
        self._process.log(f'"Offering devices" driver="{self._driver}" count={len(self._names)}')
        while True:
            try:
                await self._publish()
            except (StatusError, RpcError) as error:
                self._process.log(f'"Failed to publish the devices" err="{error}"', level="error")
            await sleep(CHECK_NS)

    # -- the ResourceSlice

    async def _publish(self) -> None:
        """Creates or updates the slice of this node, if it is not as it should be."""
        broken = [name for name, works in working(self._machine, self._names).items() if not works]
        self._tainted = {name: self._tainted.get(name) or self._process.timestamp() for name in broken}
        devices = [self._device(name) for name in self._names]
        there = next(iter(self._slices.cache.list()), None)
        if there is None:
            await self._create(devices)
        elif dig(there, "spec", "devices", default=[]) != devices:
            generation = dig(there, "spec", "pool", "generation", default=0) + 1
            name_cause(self._process)
            changed = put(there, "spec", "devices", value=devices)
            await self._api.update(RESOURCESLICES, put(changed, "spec", "pool", "generation", value=generation))

    async def _create(self, devices: list[dict[str, Any]]) -> None:
        node = await self._api.get(NODES, self._node)
        owner = {**owner_reference(node), "apiVersion": "v1", "kind": "Node"}
        pool = {"name": self._node, "generation": 1, "resourceSliceCount": 1}
        await self._api.create(RESOURCESLICES, {
            "apiVersion": RESOURCESLICES.api_version, "kind": RESOURCESLICES.kind,
            "metadata": {"generateName": f"{self._node}-{self._driver}-", "ownerReferences": [owner]},
            "spec": {"driver": self._driver, "nodeName": self._node, "pool": pool, "devices": devices},
        })

    def _device(self, name: str) -> dict[str, Any]:
        device: dict[str, Any] = {
            "name": name,
            "attributes": {"index": {"int": self._names.index(name)}, **self._offer.attributes},
            "capacity": {key: {"value": amount} for key, amount in self._offer.capacity.items()},
        }
        if name in self._tainted:
            since, key = self._tainted[name], f"{self._driver}/unhealthy"
            device["taints"] = [{"key": key, "value": "true", "effect": "NoExecute", "timeAdded": since}]
        return device

    # -- calls of the kubelet

    async def _answer(self, call: Call) -> object:
        body: Any = call.body
        if call.kind == "GetInfo":
            socket = registration_socket(self._driver)
            versions = ["v1.DRAPlugin"]
            return {"type": "DRAPlugin", "name": self._driver, "endpoint": socket, "supported_versions": versions}
        if call.kind == "NotifyRegistrationStatus":
            return {}
        if call.kind == "NodePrepareResources":
            self._process.log(f"PrepareResourceClaims is called: number of claims: {len(body['claims'])}")
            return {"claims": {claim["uid"]: await self._prepare(claim) for claim in body["claims"]}}
        if call.kind == "NodeUnprepareResources":
            self._process.log(f"UnprepareResourceClaims is called: number of claims: {len(body['claims'])}")
            return {"claims": {claim["uid"]: self._unprepare(claim) for claim in body["claims"]}}
        if call.kind != "NodeWatchResources":
            raise RpcFailure("Unimplemented", f"unknown method {call.kind}")
        shown: dict[str, bool] = {}
        while True:
            if (now := working(self._machine, self._names)) != shown:
                shown = now
                name_cause(self._process)
                call.push("devices", {"devices": {f"{self._node}/{name}": works for name, works in now.items()}})
            await sleep(CHECK_NS)

    async def _prepare(self, asked: Mapping[str, str]) -> dict[str, Any]:
        """Describes the devices of a claim for the runtime. Their names end with the claim's uid."""
        try:
            claim = await self._api.get(RESOURCECLAIMS, asked["name"], asked["namespace"])
        except (StatusError, RpcError) as error:
            return {"error": f"retrieve claim {asked['namespace']}/{asked['name']}: {error}"}
        results = [each for each in results_of(claim) if each["driver"] == self._driver]
        if uid_of(claim) != asked["uid"]:
            return {"error": f"claim {key_of(claim)} was replaced"}
        files, prepared = root_of(self._machine), []
        described: dict[str, list[dict[str, Any]]] = {}  # by request
        for result in results:
            name = device_of(result)[2]
            if name not in self._names:
                return {"error": f"requested device is not allocatable: {name}"}
            if not result.get("adminAccess") and (other := self._user_of(files, name, uid_of(claim))):
                return {"error": f"device {name} is still prepared for claim {other}"}
            unique = f"{name}-{uid_of(claim)}" + ("-admin" if result.get("adminAccess") else "")
            variable = self._variable.format(self._names.index(name))
            request = result["request"].partition("/")[0]
            own = f"{metadata_folder(self._driver)}{uid_of(claim)}/{request}/metadata.json"
            described.setdefault(request, []).append({
                "driver": self._driver, "pool": result["pool"], "name": name,
                "attributes": self._device(name)["attributes"],
            })
            files[own] = metadata_text(claim, result["request"], described[request])
            files[device_file(self._kind, unique)] = description(
                self._kind, unique, {variable: name}, [f"/dev/{name}"],
                {container_path(claim, request, self._driver): own},
            )
            prepared.append({
                "requests": [request], "pool": result["pool"], "device": name, "cdi": [f"{self._kind}={unique}"],
            })
        self._process.log(f'"Prepared claim" claim="{key_of(claim)}" devices={[each["device"] for each in prepared]}')
        return {"devices": prepared}

    def _user_of(self, files: Mapping[str, str | None], device: str, claim: str) -> str:
        """The uid of another claim that has the device, or ""."""
        begin = device_file(self._kind, f"{device}-").removesuffix(".json")
        users = [path.removeprefix(begin).removesuffix(".json") for path in files if path.startswith(begin)]
        return next((user for user in users if user != claim and not user.endswith("-admin")), "")

    def _unprepare(self, asked: Mapping[str, str]) -> dict[str, Any]:
        files, folders = root_of(self._machine), (FOLDER, metadata_folder(self._driver))
        gone: Sequence[str] = [path for path in files if path.startswith(folders) and asked["uid"] in path]
        for path in gone:
            del files[path]
        self._process.log(f'"Unprepared claim" claim="{asked["namespace"]}/{asked["name"]}"')
        return {}
