"""Prepares the ResourceClaims of Pods: asks the drivers of their devices before the first container starts, and again
after the last one has ended.

Source: Kubernetes, pkg/kubelet/cm/dra (manager.go, plugin/dra_plugin_manager.go).
"""

from __future__ import annotations

from collections.abc import Callable, Mapping
from typing import Any

import orjson

from orrery.client import ApiClient
from orrery.kernel import SECOND, DiskFull, RpcError, sleep
from orrery.kernel.kept_json import kept_json
from orrery.machinery.objects import key_of, namespace_of, uid_of
from orrery.machinery.resources import RESOURCECLAIMS, RESOURCESLICES
from orrery.machinery.wire import StatusError
from orrery.machinery.workloads.resource_claims import (
    ClaimProblem,
    PodClaim,
    check_owner,
    claims_of,
    is_reserved_for,
    results_of,
)
from orrery.node.csi import SocketConnection, grpc_error_text
from orrery.node.events import DraDevicesChanged
from orrery.node.kubelet.view import Container, Pod

CALL_NS = 45 * SECOND
RETRY_NS = 10 * SECOND
WIPE_NS = 30 * SECOND
CHECKPOINT = "/var/lib/kubelet/dra_manager_state"

Prepared = dict[str, Any]
"""A claim: ``uid``; ``pods`` that use it, by uid, and how they call it; ``drivers`` with their devices, None until
these are prepared."""


class ResourceClaims:
    """Claims by ``namespace/name``. ``on_health(uid)`` is called if the health of a Pod's devices may have changed."""

    def __init__(self, api: ApiClient, node: str, on_health: Callable[[str], object]) -> None:
        self._api = api
        self._process = api.process
        self._node = node
        self._on_health = on_health
        self._drivers: dict[str, SocketConnection] = {}
        self._health: dict[str, dict[str, bool]] = {}  # by driver, and pool/device
        self._claims: dict[str, Prepared] = orjson.loads(self._process.disk.read(CHECKPOINT) or b"{}")
        self._shown: list[tuple[str, str, bool | None, str]] = []
        self._show()

    @property
    def pods(self) -> list[str]:
        """The UIDs of Pods that use claims."""
        return list(dict.fromkeys(uid for claim in self._claims.values() for uid in claim["pods"]))

    # -- drivers

    def register(self, name: str, driver: SocketConnection) -> None:
        """A driver runs on this node. If it ends and does not return, its devices are no longer offered."""
        self._drivers[name] = driver
        self._process.spawn(self._follow(name, driver), name=f"dra {name}")

    async def _follow(self, name: str, driver: SocketConnection) -> None:
        try:
            stream = await driver.stream("NodeWatchResources", {})
            while True:
                self._health[name] = dict((await stream.next())["devices"])
                self._tell_users(name)
        except RpcError as error:
            self._process.log(f'"WatchResources health stream has ended" driverName="{name}" err="{error}"')
        if self._drivers.get(name) is not driver:
            return
        del self._drivers[name]
        self._health.pop(name, None)
        self._tell_users(name)
        await sleep(WIPE_NS)
        while name not in self._drivers:
            query = {"fieldSelector": f"spec.nodeName={self._node},spec.driver={name}"}
            try:
                await self._api.ask("DELETE", RESOURCESLICES.path(""), query)
                return
            except (StatusError, RpcError) as error:
                self._process.log(f'"Deleting ResourceSlices failed" driverName="{name}" err="{error}"', "error")
                await sleep(RETRY_NS)

    def _show(self) -> None:
        """Traces the devices that drivers report or Pods still have, if something has changed."""
        users = {
            (driver, f"{device['pool']}/{device['device']}"): next(iter(claim["pods"]), "")
            for claim in self._claims.values() for driver, devices in claim["drivers"].items()
            for device in devices or ()
        }
        health = {(driver, name): works for driver, known in self._health.items() for name, works in known.items()}
        found = [
            (driver, name.rpartition("/")[2], health.get((driver, name)), users.get((driver, name), ""))
            for driver, name in health | users
        ]
        if found != self._shown:
            self._shown = found
            self._process.emit(DraDevicesChanged(devices=found), follow=False)

    def _tell_users(self, driver: str) -> None:
        self._show()
        for claim in self._claims.values():
            for uid in claim["pods"] if driver in claim["drivers"] else ():
                self._on_health(uid)

    # -- before the containers

    async def prepare(self, pod: Pod) -> None:
        """Prepares all claims of the Pod. Raises ClaimProblem."""
        if not (pod.get("spec") or {}).get("resourceClaims"):
            return
        wanted: dict[str, dict[str, dict[str, str]]] = {}  # by driver and uid: the claims to prepare
        for each, claim in [(each, await self._checked(pod, each)) for each in claims_of(pod)]:
            key = f"{namespace_of(pod)}/{each.claim}"
            known = self._claims.setdefault(key, claim)
            if known["uid"] != claim["uid"]:
                raise ClaimProblem(
                    f"old ResourceClaim with same name {each.claim} and different UID {known['uid']} still "
                    "exists (previous pod force-deleted?!)"
                )
            entries = known["pods"].setdefault(uid_of(pod), [])
            entries += [each.entry] if each.entry not in entries else []
            for driver, devices in known["drivers"].items():
                if devices is None:
                    wanted.setdefault(driver, {})[known["uid"]] = _reference(key, known)
        self._save()
        for driver, claims in wanted.items():
            answer = await self._call(driver, "NodePrepareResources", claims)
            for uid, result in answer.items():
                key = f"{claims[uid]['namespace']}/{claims[uid]['name']}"
                self._claims[key]["drivers"][driver] = result["devices"]
        if wanted:
            self._save()

    async def _checked(self, pod: Pod, wanted: PodClaim) -> Prepared:
        """A claim that this Pod may use, and whose drivers all run."""
        name = wanted.claim
        try:
            claim = await self._api.get(RESOURCECLAIMS, name, namespace_of(pod))
        except (StatusError, RpcError) as error:
            raise ClaimProblem(f"fetch ResourceClaim {name}: {error}") from None
        if wanted.is_generated:
            check_owner(pod, claim)
        if not is_reserved_for(claim, pod):
            who = f"pod {key_of(pod).partition('/')[2]} ({uid_of(pod)})"
            raise ClaimProblem(f"{who} is not allowed to use ResourceClaim {name} ({uid_of(claim)})")
        drivers = {str(result["driver"]): None for result in results_of(claim)}
        for driver in drivers:
            self._driver(driver)
        return {"uid": uid_of(claim), "pods": {}, "drivers": drivers}

    def _driver(self, name: str) -> SocketConnection:
        if name not in self._drivers:
            raise ClaimProblem(f"DRA driver {name} is not registered")
        return self._drivers[name]

    async def _call(self, driver: str, kind: str, claims: Mapping[str, Mapping[str, str]]) -> dict[str, Any]:
        """The driver's result for each claim, by uid. Raises ClaimProblem."""
        try:
            answer = await self._driver(driver).call(kind, {"claims": [*claims.values()]}, CALL_NS)
        except RpcError as error:
            raise ClaimProblem(f"{kind}: {grpc_error_text(error)}") from None
        for uid, result in answer["claims"].items():
            if result.get("error"):
                raise ClaimProblem(f"{kind} failed for ResourceClaim {claims[uid]['name']}: {result['error']}")
        found: dict[str, Any] = answer["claims"]
        return found

    # -- for a container

    def devices_of(self, pod: Pod, container: Container) -> tuple[str, ...]:
        """The CDI devices that the container uses."""
        entries = [_Entry(each) for each in (container.get("resources") or {}).get("claims") or ()]
        return tuple(dict.fromkeys(
            name for entry in entries for device in self._devices(pod, entry) for name in device["cdi"]
        ))

    def health_of(self, pod: Pod, container: Container) -> list[dict[str, Any]]:
        """The container's ``allocatedResourcesStatus``."""
        found = []
        for entry in map(_Entry, (container.get("resources") or {}).get("claims") or ()):
            resources = [
                {"resourceID": device["cdi"][0], "health": self._health_of(device)}
                for device in self._devices(pod, entry)
            ]
            if resources:
                found.append({"name": entry.resource, "resources": resources})
        return found

    def _health_of(self, device: Mapping[str, Any]) -> str:
        works = self._health.get(device["driver"], {}).get(f"{device['pool']}/{device['device']}")
        return "Unknown" if works is None else "Healthy" if works else "Unhealthy"

    def _devices(self, pod: Pod, entry: _Entry) -> list[dict[str, Any]]:
        return [
            {**device, "driver": driver} for claim in self._claims.values()
            if entry.name in claim["pods"].get(uid_of(pod), ())
            for driver, devices in claim["drivers"].items()
            for device in devices or () if not entry.request or entry.request in device["requests"]
        ]

    # -- after the containers

    async def unprepare(self, uid: str) -> None:
        """Releases the claims of a Pod whose containers have ended; retries until that succeeds."""
        while mine := [key for key, claim in self._claims.items() if uid in claim["pods"]]:
            try:
                for key in mine:
                    await self._unprepare(key, uid)
            except ClaimProblem as problem:
                self._process.log(f'"Failed to unprepare dynamic resources" podUID="{uid}" err="{problem}"', "error")
                await sleep(RETRY_NS)

    async def _unprepare(self, key: str, uid: str) -> None:
        claim = self._claims[key]
        if len(claim["pods"]) == 1:
            for driver in claim["drivers"]:
                await self._call(driver, "NodeUnprepareResources", {claim["uid"]: _reference(key, claim)})
            del self._claims[key]
        else:
            del claim["pods"][uid]
        self._save()

    def _save(self) -> None:
        """Keeps the claims for the next kubelet."""
        self._show()
        try:
            self._process.disk.write(CHECKPOINT, kept_json(self._claims))
        except DiskFull:
            raise ClaimProblem("checkpoint ResourceClaim cache: no space left on device") from None


class _Entry:
    """An item of a container's ``resources.claims``."""

    def __init__(self, claim: Mapping[str, Any]) -> None:
        self.name = str(claim.get("name"))
        self.request = str(claim.get("request") or "").partition("/")[0]
        self.resource = f"claim:{self.name}" + (f"/{claim['request']}" if claim.get("request") else "")


def _reference(key: str, claim: Prepared) -> dict[str, str]:
    namespace, _, name = key.partition("/")
    return {"namespace": namespace, "name": name, "uid": claim["uid"]}
