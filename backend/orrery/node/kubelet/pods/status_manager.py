"""Reports changes of Pods' statuses to the API server, and completes deletions when everything of a Pod is removed."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from typing import Any

from orrery.client import ApiClient
from orrery.kernel import SECOND, Cause, Process, RpcError
from orrery.machinery.objects import (
    find_condition,
    is_deleting,
    key_of,
    name_of,
    namespace_of,
    resource_version_of,
    uid_of,
)
from orrery.machinery.resources import PODS
from orrery.machinery.wire import StatusError
from orrery.node.kubelet.resources.allocation import RESIZE_CONDITIONS

RETRY_NS = 10 * SECOND
_KEEP = ("podIP", "podIPs")  # kept after the sandbox is gone

Pod = Mapping[str, Any]
Status = dict[str, Any]


def status_patch(reported: Mapping[str, Any], wanted: Mapping[str, Any]) -> Status:
    """The fields and conditions that differ from the reported status; empty if none does."""
    patch: Status = {
        key: value for key, value in wanted.items() if key != "conditions" and reported.get(key) != value
    }
    old = {"status": reported}
    conditions = []
    for condition in wanted.get("conditions", ()):
        before = find_condition(old, condition["type"]) or {}
        if any(before.get(key) != condition.get(key) for key in ("status", "reason", "message", "observedGeneration")):
            blank = {key: None for key in ("reason", "message") if key in before and key not in condition}
            conditions.append({"lastProbeTime": None, **blank, **condition})
    kept = {condition["type"] for condition in wanted.get("conditions", ())}
    for condition in reported.get("conditions") or ():
        if condition["type"] in RESIZE_CONDITIONS and condition["type"] not in kept:
            conditions.append({"$patch": "delete", "type": condition["type"]})
    if conditions:
        patch["conditions"] = conditions
    for key in ("podIPs", "hostIPs"):  # these lists are merged, too
        kept = {each["ip"] for each in wanted.get(key) or ()}
        gone = [each["ip"] for each in reported.get(key) or () if each["ip"] not in kept]
        if gone and key in patch:
            patch[key] = [*patch[key], *({"$patch": "delete", "ip": ip} for ip in gone)]
    for key in ("resources", "allocatedResources"):
        if key in patch and reported.get(key):
            patch[key] = _replacing(reported[key], patch[key])
    for key in ("reason", "message"):
        if key in reported and key not in wanted:
            patch[key] = None
    return patch


def _replacing(old: Any, new: Any) -> Any:
    """A patch that also removes the keys that only the old mapping has."""
    if not isinstance(old, Mapping) or not isinstance(new, Mapping):
        return new
    return {key: _replacing(old.get(key), new.get(key)) for key in (*old, *new)}


class StatusManager:
    """``set`` stores a Pod's status; one task writes them to the API server, one Pod after another."""

    def __init__(self, process: Process, api: ApiClient, current: Callable[[str], Pod | None]) -> None:
        self._process = process
        self._api = api
        self._current = current  # the newest watched version of a Pod, or of its mirror Pod, by UID
        self._wanted: dict[str, Status] = {}
        self._reported: dict[str, Pod] = {}  # the Pod in the API server's answer to the last report
        self._final: dict[str, bool] = {}  # Pods that are completely removed
        self._due: dict[str, Cause] = {}
        self._wake = process.event()

    def start(self) -> None:
        self._process.spawn(self._run(), name="status manager")

    def status_of(self, uid: str) -> Status | None:
        """The last status that was set."""
        return self._wanted.get(uid)

    def set(self, pod: Pod, status: Status) -> None:
        """Stores a Pod's status; it is reported if it differs from the API server's."""
        uid = uid_of(pod)
        before = self._wanted.get(uid, {})
        kept = {key: before[key] for key in _KEEP if key in before and key not in status}
        status = {**status, **kept} if kept else status
        if status == before:
            return
        self._wanted[uid] = status
        self._enqueue(uid)

    def finish(self, pod: Pod) -> None:
        """The Pod's containers and volumes are removed: completes its deletion, if it is being deleted."""
        self._final[uid_of(pod)] = True
        self._enqueue(uid_of(pod))

    def reconcile(self, pod: Pod, uid: str = "") -> None:
        """Called for each new version of the Pod: if somebody else changed the status, it is reported again. ``uid``:
        that of the static Pod behind a mirror Pod."""
        uid = uid or uid_of(pod)
        wanted, reported = self._wanted.get(uid), self._reported.get(uid)
        if wanted is None or uid in self._due:
            return
        if reported is not None and resource_version_of(pod) < resource_version_of(reported):
            return
        self._reported[uid] = pod
        if status_patch(pod.get("status") or {}, wanted):
            self._enqueue(uid)

    def forget(self, uid: str) -> None:
        self._wanted.pop(uid, None)
        self._reported.pop(uid, None)
        self._final.pop(uid, None)
        self._due.pop(uid, None)

    def _enqueue(self, uid: str) -> None:
        self._due[uid] = self._process.kernel.cause
        self._wake.set()

    async def _run(self) -> None:
        kernel = self._process.kernel
        while True:
            await self._wake.wait()
            if not self._due:
                self._wake.clear()
                continue
            uid = next(iter(self._due))
            kernel.cause = self._due.pop(uid)
            try:
                await self._sync(uid)
            except StatusError as error:
                self._failed(uid, error, again=error.code >= 500 or error.code == 429)
            except RpcError as error:
                self._failed(uid, error, again=True)

    async def _sync(self, uid: str) -> None:
        pod, wanted = self._newest(uid), self._wanted.get(uid)
        if pod is None:
            return
        if wanted is not None:
            patch = status_patch(pod.get("status") or {}, wanted)
            if patch:
                body = {"metadata": {"uid": uid_of(pod)}, "status": patch}
                pod = await self._api.patch(
                    PODS, name_of(pod), body, namespace_of(pod), type="strategic", subresource="status"
                )
                self._reported[uid] = pod
        if self._final.get(uid) and is_deleting(pod):
            await self._api.delete(PODS, name_of(pod), namespace_of(pod), grace_period_s=0, uid=uid_of(pod))

    def _newest(self, uid: str) -> Pod | None:
        """The newer of the last answered and the last watched version; None if the Pod is gone."""
        watched, reported = self._current(uid), self._reported.get(uid)
        if watched is None or reported is None:
            return watched
        return reported if resource_version_of(reported) > resource_version_of(watched) else watched

    def _failed(self, uid: str, error: Exception, *, again: bool) -> None:
        pod = self._current(uid)
        if pod is None:
            return
        self._process.log(f'Failed to update status for pod "{key_of(pod)}": {error}', level="warning")
        if again:
            self._process.call_later(RETRY_NS, self._retry, uid)

    def _retry(self, uid: str) -> None:
        if uid not in self._due and (uid in self._wanted or uid in self._final):
            self._enqueue(uid)
