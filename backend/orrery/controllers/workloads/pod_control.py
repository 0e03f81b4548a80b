"""Creates and deletes Pods for a controller, several at once, and emits an event on their owner for each.

Source: Kubernetes, pkg/controller/controller_utils.go (RealPodControl, slowStartBatch).
"""

from __future__ import annotations

from collections.abc import Sequence

from orrery.client import Informer
from orrery.controllers.common.own_writes import OwnWrites
from orrery.controllers.controller import Controller, is_of_terminating_namespace
from orrery.kernel import RpcError
from orrery.machinery.objects import Document, is_deleting, name_of, namespace_of, uid_of
from orrery.machinery.resources import PODS
from orrery.machinery.wire import StatusError


class PodControl:
    """For one controller. ``written``: Pods that it created, by their owner's key. ``deleted``: uids of Pods that it
    deleted and that are still in the cache. Owners have their apiVersion and kind."""

    def __init__(self, controller: Controller, pods: Informer) -> None:
        self.written = OwnWrites(pods)
        self.deleted: dict[str, None] = {}
        self._process, self._api, self._recorder = controller.process, controller.api, controller.recorder
        pods.add_handlers(on_update=self._updated, on_delete=self._pod_deleted)

    async def create(self, key: str, owner: Document, pods: Sequence[Document]) -> Exception | None:
        """Creates in batches of 1, 2, 4 …, so that a general failure happens only once. Gives the first failure."""
        failures: list[Exception] = []
        done, batch = 0, 1
        while done < len(pods) and not failures:
            async with self._process.task_group() as group:
                for number, pod in enumerate(pods[done : done + batch], start=done):
                    group.spawn(self._create(key, owner, pod, failures), name=f"create {number}")
            done, batch = done + batch, batch * 2
        return failures[0] if failures else None

    async def delete(self, owner: Document, pods: Sequence[Document]) -> Exception | None:
        """All at once; gives the first failure."""
        failures: list[Exception] = []
        async with self._process.task_group() as group:
            for pod in pods:
                group.spawn(self._delete(owner, pod, failures), name=f"delete {name_of(pod)}")
        return failures[0] if failures else None

    async def _create(self, key: str, owner: Document, pod: Document, failures: list[Exception]) -> None:
        try:
            made = await self._api.create(PODS, pod)
        except (StatusError, RpcError) as error:
            if not is_of_terminating_namespace(error):
                failures.append(error)
                self.report(owner, "create", name_of(pod), error)
            return
        self.written.note(key, made)
        self.report(owner, "create", name_of(made))

    async def _delete(self, owner: Document, pod: Document, failures: list[Exception]) -> None:
        self.deleted[uid_of(pod)] = None
        try:
            await self._api.delete(PODS, name_of(pod), namespace_of(pod), uid=uid_of(pod))
        except (StatusError, RpcError) as error:
            self.deleted.pop(uid_of(pod), None)
            if not (isinstance(error, StatusError) and error.code == 404):
                failures.append(error)
                self.report(owner, "delete", name_of(pod), error)
            return
        self.report(owner, "delete", name_of(pod))

    def report(self, owner: Document, verb: str, pod: str, error: Exception | None = None) -> None:
        """Emits the event for something that was done to a Pod, or has failed."""
        if error is None:
            self._recorder.event(owner, "Normal", f"Successful{verb.title()}", self.success_text(owner, verb, pod))
        else:
            self._recorder.event(owner, "Warning", f"Failed{verb.title()}", self.failure_text(owner, verb, pod, error))

    def success_text(self, owner: Document, verb: str, pod: str) -> str:
        """The message of the event for a Pod that was created or deleted."""
        return f"{verb.title()}d pod: {pod}"

    def failure_text(self, owner: Document, verb: str, pod: str, error: Exception) -> str:
        """The event message when creating or deleting a Pod has failed."""
        return f"Error {verb[:-1]}ing: {error}"

    def _updated(self, _: Document, pod: Document) -> None:
        if is_deleting(pod):
            self._pod_deleted(pod)

    def _pod_deleted(self, pod: Document) -> None:
        self.deleted.pop(uid_of(pod), None)
